"""Criteria, zips and answers of other sites that cannot be used are refused."""

from __future__ import annotations

import threading
import time
import zipfile
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from io import BytesIO

import pytest

from tequio.kit import reach, zips
from tequio.kit.crawl import Crawler
from tequio.kit.criteria import take_criteria
from tests.refusals import refused
from tests.waiting import HANG

ANSWERS = {
    "/rota": b"200 OK\r\nContent-Encoding: gzip\r\n\r\nno es gzip",
    "/ocupada": b"429 Too Many Requests\r\n\r\n",
    "/perdida": b"302 Found\r\nLocation: http://[\r\n\r\n",
}
is_here = "127.0.0.1".__eq__


class Site(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.wfile.write(b"HTTP/1.0 " + ANSWERS.get(self.path, b"200 OK\r\n\r\n"))

    def do_HEAD(self) -> None:
        self.do_GET()


@pytest.fixture
def url(monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    monkeypatch.setattr(reach, "is_public", is_here)
    with HTTPServer(("127.0.0.1", 0), Site) as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def test_criteria_that_are_lacking_repeated_or_badly_weighed() -> None:
    assert take_criteria([("a" * 120, 1), ("Costo", 100)])
    for criteria, words in (
        ([], "from 1 to 30 criteria"),
        ([(str(n), 1) for n in range(31)], "from 1 to 30 criteria"),
        ([("a" * 121, 1)], "up to 120 characters"),
        ([("Inclusión", 1), ("inclusion ", 2)], "are the same"),
        ([("Costo", 0)], "from 1 to 100"),
        ([("Costo", 101)], "from 1 to 100"),
    ):
        with refused(words, "criteria"):
            take_criteria(criteria)


def test_a_member_of_a_zip_that_was_cut_short() -> None:
    with zipfile.ZipFile(BytesIO(), "w", zipfile.ZIP_BZIP2) as package:
        package.writestr("t.csv", "a,b\n1,2\n")
        entry = package.getinfo("t.csv")
        entry.compress_size //= 2
        with zips.open_member(package, entry) as member, pytest.raises(EOFError):
            member.read()


def test_a_page_that_is_badly_packed_and_every_page_of_a_site_that_asked_for_a_rest(url: str) -> None:
    crawler = Crawler(url, wait=lambda _seconds: None)
    for path, why in (("/rota", "unreadable"), ("/ocupada", "busy"), ("/", "busy")):
        with pytest.raises(reach.Unreached, match=why):
            crawler.bring(url + path, most=100, until=time.monotonic() + HANG)


def test_a_link_fails_if_it_leads_to_no_address_or_the_time_is_up(url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    assert reach.visit(f"{url}/perdida", allowed=is_here).outcome == reach.Outcome.FAILED
    monkeypatch.setattr(reach, "LONGEST", 0)
    assert reach.visit(url, allowed=is_here).why == "TimeoutError"
