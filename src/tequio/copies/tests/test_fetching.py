"""Fetching is polite, bounded, and reaches public addresses only."""

from __future__ import annotations

import gzip
import time
from datetime import datetime
from itertools import repeat
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.copies.tests.worlds import PAGE, URL
from tequio.kit import clock, crawl
from tequio.kit.reach import Unreached

ROBOTS, INSIDE, PACKED = "http://sitio.example/robots.txt", "http://dentro.example/", {"Content-Encoding": "gzip"}


def bring(url: str = URL, wait: Any = lambda _seconds: None) -> bytes:
    return crawl.Crawler("https://nl.example", wait).bring(url, most=10_000, until=time.monotonic() + 600).body


def moved(to: str) -> tuple[int, dict[str, str], bytes]:
    return 302, {"Location": to}, b""


def test_it_says_who_it_is_and_keeps_to_its_own_rules(web: Any) -> None:
    web.pages[ROBOTS] = moved("http://otro.example/reglas")
    rules = b"User-agent: *\nDisallow: /\n\nUser-agent: tequiocopy\nDisallow: /\nAllow: /inf*\nCrawl-delay: 300"
    web.pages |= {"http://otro.example/reglas": rules, URL: (200, PACKED, gzip.compress(PAGE))}
    waited: list[float] = []

    assert bring(wait=waited.append) == PAGE
    assert web.agent == "TequioCopy/1 (+https://nl.example)"
    assert 200 < sum(waited) <= 300


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pages", "why", "requests"),
    [
        ({ROBOTS: b"\xef\xbb\xbfUser-agent: *\nDisallow: /informe"}, "robots", 1),
        ({ROBOTS: b"User-agent: *\nDisallow: /\n" + b"#" * 600_000}, "robots", 1),
        ({ROBOTS: b"User-agent: *\nDisallow: /no", URL: moved("/no")}, "robots", 2),
        ({ROBOTS: b"User-agent: *\nCrawl-delay: 9000"}, "slow", 1),
        ({ROBOTS: (500, {}, b"")}, "broken", 1),
        ({ROBOTS: moved(INSIDE)}, "private", 1),
        ({URL: moved(INSIDE)}, "private", 2),
        ({URL: moved("ftp://otro.example/")}, "scheme", 2),
        ({URL: moved("http://[")}, "scheme", 2),
        ({URL: moved("http://ana:clave@otro.example/")}, "secret", 2),
        ({URL: moved(URL)}, "loop", 7),
        ({URL: (403, {}, b"")}, "closed", 2),
        ({URL: (200, {}, repeat(b"a" * 999))}, "large", 2),
        ({URL: (200, PACKED, gzip.compress(b"a" * 5_000_000))}, "large", 2),
        ({URL: (200, PACKED, gzip.compress(PAGE)[:-20])}, "unreadable", 2),
        ({URL: (200, {"Content-Length": "9000"}, PAGE)}, "silent", 2),
    ],
)
def test_it_stops_and_says_why(web: Any, pages: dict[str, Any], why: str, requests: int) -> None:
    web.pages |= pages

    with pytest.raises(Unreached, match=why):
        bring()
    assert len(web.asked) == requests


def test_a_cookie_goes_back_to_its_own_site_only(web: Any) -> None:
    own, other = "http://sitio.example/b", "http://otro.example/"
    web.pages |= {URL: (302, {"Location": own, "Set-Cookie": "a=1; path=/"}, b""), own: moved(other), other: PAGE}

    assert bring() == PAGE
    assert [web.cookies[one] for one in (URL, own, other)] == [None, "a=1", None]


@pytest.mark.slow
def test_an_answer_that_never_ends_is_cut(web: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(crawl, "PAUSE", 0)
    web.pages[URL] = 200, {}, repeat(b"a")

    with pytest.raises(Unreached, match="slow"):
        crawl.Crawler("").bring(URL, most=10**9, until=time.monotonic() + 0.2)


def test_retry_after_is_a_number_or_a_date(at: datetime) -> None:
    with clock.frozen(at):
        assert [crawl.read_retry_after(one) for one in ("120", "Mon, 12 Jun 2023 15:02:00 GMT", "")] == [120, 120, 3600]


@given(st.text() | st.integers().map(str))
def test_whatever_it_says_the_rest_is_bounded(said: str) -> None:
    assert 0 <= crawl.read_retry_after(said) <= crawl.LONGEST_REST
