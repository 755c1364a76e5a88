"""Bring what addresses hold as a polite robot does: by name, by robots.txt (RFC 9309), with pauses, within bounds."""

from __future__ import annotations

import re
import time
import zlib
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC
from email.utils import parsedate_to_datetime
from urllib.parse import urljoin, urlsplit

from protego import Protego

from tequio.kit import clock, link, reach
from tequio.kit.reach import Reply, Unreached

TOKEN = "TequioCopy"  # noqa: S105 — what robots.txt calls it
PAUSE = 1.0  # seconds between two requests to one host
ROBOTS_BYTES = 500 * 1024  # RFC 9309, 2.5
USUAL_REST, LONGEST_REST = 3600, 30 * 24 * 3600
_COOKIE = re.compile(r"([-\w.]{1,100})=[ -:<-~]{0,4000}", re.ASCII)
_STATUS_WORDS = {404: "missing", 410: "missing"}


@dataclass(frozen=True)
class Brought:
    """What an address held, and where that was after its redirects."""

    url: str
    body: bytes
    media_type: str = ""
    charset: str = ""
    name: str = ""  # of its file, as the server says


@dataclass
class Crawler:
    """One round of visits. `site` says who asks; `resting` has the hosts that asked to be left alone, with seconds."""

    site: str
    wait: Callable[[float], object] = time.sleep
    resting: dict[str, float] = field(default_factory=dict)
    _robots: dict[str, Protego] = field(default_factory=dict)
    _asked_at: dict[str, float] = field(default_factory=dict)

    def bring(
        self,
        url: str,
        *,
        most: int,
        until: float,
        may_cut: bool = False,
        onward: Callable[[Brought], str] | None = None,
    ) -> Brought:
        """Bring at most so many bytes before an instant of `time.monotonic`; what `may_cut`, only its beginning.

        `onward` reads where a page only leads on to. Cookies last for this call: some sites loop without them.
        Raises Unreached with one of its words, or: secret, robots, busy, closed, missing, broken, unreadable.
        """
        jars: dict[tuple[str, ...], dict[str, str]] = {}
        for _hop in range(reach.MOST_HOPS + 1):
            rules = self._read_robots(url, until)
            if not rules.can_fetch(url, TOKEN):
                raise Unreached("robots")
            jar = jars.setdefault(urlsplit(url)[:2], {})
            reply = self._ask_host(url, most, until, may_cut, rules.crawl_delay(TOKEN) or 0, "; ".join(jar.values()))
            cookies = (_COOKIE.match(str(one)) for one in reply.headers.get_all("Set-Cookie", ()))
            jar |= {one[1]: one[0] for one in cookies if one}
            if reply.status == 200:
                said = reply.headers.get_content_type() if "Content-Type" in reply.headers else ""
                body = _decompress_body(reply, most, may_cut)
                brought = Brought(
                    url, body, said, reply.headers.get_content_charset(""), reply.headers.get_filename("")
                )
                if not (to := onward(brought) if onward else ""):
                    return brought
            elif not (to := reply.location):
                raise Unreached(_name_status(reply.status))
            url = join_address(url, to)
        raise Unreached("loop")

    def _read_robots(self, url: str, until: float) -> Protego:
        _require_host(url)
        here = origin = urljoin(url, "/robots.txt")
        if origin not in self._robots:
            for _hop in range(reach.MOST_HOPS + 1):
                reply = self._ask_host(here, ROBOTS_BYTES, until, True, 0)
                if not reply.location:
                    break
                here = join_address(here, reply.location)
            # 2.3.1: a file that is not there allows everything; one that cannot be reached, nothing.
            if reply.status >= 500:
                raise Unreached("broken")
            text = _decompress_body(reply, ROBOTS_BYTES, True).decode("utf-8-sig", "replace")
            self._robots[origin] = Protego.parse(text)
        return self._robots[origin]

    def _ask_host(self, url: str, most: int, until: float, may_cut: bool, delay: float, cookie: str = "") -> Reply:
        if (host := _require_host(url)) in self.resting:
            raise Unreached("busy")
        left = self._asked_at[host] + max(PAUSE, delay) - time.monotonic() if host in self._asked_at else 0
        if time.monotonic() + max(left, 0) >= until:
            raise Unreached("slow")
        if left > 0:
            self.wait(left)
        headers = {"User-Agent": f"{TOKEN}/1 (+{self.site})", "Accept-Encoding": "gzip", "Accept-Language": "es, *"}
        if cookie:
            headers["Cookie"] = cookie
        try:
            reply = reach.ask_once(url, most=most, until=until, headers=headers, may_cut=may_cut)
        finally:
            self._asked_at[host] = time.monotonic()
        if reply.status == 429 or (reply.status == 503 and "Retry-After" in reply.headers):
            self.resting[host] = read_retry_after(str(reply.headers.get("Retry-After", "")))
            raise Unreached("busy")
        return reply


def join_address(base: str, address: str) -> str:
    """Return an address as it is meant where it stands; nothing if it is none."""
    try:
        return urljoin(base, address.strip()).replace(" ", "%20")
    except ValueError:
        return ""


def read_retry_after(said: str) -> float:
    """Return the seconds that a Retry-After asks for, as a number or as a date (RFC 9110, 10.2.3)."""
    try:
        if said.strip().isdecimal():
            return min(int(said), LONGEST_REST)
        then = parsedate_to_datetime(said)
        return min(max((then.replace(tzinfo=then.tzinfo or UTC) - clock.now()).total_seconds(), 0), LONGEST_REST)
    except ValueError, OverflowError:
        return USUAL_REST


def _require_host(url: str) -> str:
    if not (host := link.host_of(url)):
        raise Unreached("scheme")
    if urlsplit(url).username is not None:
        raise Unreached("secret")
    return host


def _name_status(status: int) -> str:
    return _STATUS_WORDS.get(status, "broken" if 500 <= status < 600 else "closed")


def _decompress_body(reply: Reply, most: int, may_cut: bool) -> bytes:
    coding = str(reply.headers.get("Content-Encoding", "")).strip().lower()
    if coding in ("", "identity") or not reply.body:
        return reply.body
    packed = zlib.decompressobj(zlib.MAX_WBITS | 32)
    try:
        body = packed.decompress(reply.body, most + 1)
    except zlib.error:
        raise Unreached("unreadable") from None
    if not may_cut and (len(body) > most or not packed.eof):
        raise Unreached("large" if len(body) > most else "unreadable")
    return body[:most]
