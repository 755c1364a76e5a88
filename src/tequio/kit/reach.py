"""Follow a public web address, politely and never into a private network; say what was found, or bring its file.

Each host's addresses are resolved once and the connection is made to the one that was judged, so that a name cannot
mean one machine when it is asked about and another when it is opened. Every redirect is judged again.
"""

from __future__ import annotations

import base64
import http.client
import ipaddress
import socket
import ssl
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager, suppress
from dataclasses import dataclass
from email.message import Message
from enum import StrEnum
from string import punctuation
from urllib.parse import SplitResult, quote, unquote, urljoin, urlsplit

from tequio.kit import link

TIMEOUT, LONGEST, MOST_HOPS, MOST_BYTES = 8.0, 25.0, 5, 64 * 1024
SILENCE = 30.0  # seconds that a server may think before it sends more of a file
AGENT = "TequioLinkCheck/1 (it asks now and then whether a public link still works)"
_CARRIERS = tuple(map(ipaddress.ip_network, ("64:ff9b::/96", "::/96")))
# What a server answers that does not want robots, or is busy: a person may well get in.
_CLOSED = {401, 403, 405, 406, 407, 429, 451, 503}
_MOVED = {301, 302, 303, 307, 308}

Judge = Callable[[str], bool]


class Outcome(StrEnum):
    """What came of following an address."""

    OK = "ok"
    REDIRECTED = "redirected"
    FAILED = "failed"
    CLOSED = "closed"
    MALFORMED = link.MALFORMED


@dataclass(frozen=True)
class Visit:
    """What came of following an address: the last status, and where it led."""

    outcome: Outcome
    status: int | None = None
    final: str = ""
    why: str = ""


@dataclass(frozen=True)
class Reply:
    """One answer of a server: its body if it is a 200, and where it sends on to."""

    status: int
    headers: Message
    body: bytes
    location: str


class _Forbidden(Exception):
    """The address leads into a private network, or to something that is no web page."""


class Unreached(Exception):
    """No file came. Its one word says why: private, scheme, unknown, certificate, silent, slow, loop or large."""


def is_public(address: str) -> bool:
    """Tell whether an IP address is one of the open internet: not private, loopback, link-local or reserved."""
    found = ipaddress.ip_address(address.split("%")[0])
    inner = getattr(found, "ipv4_mapped", None) or getattr(found, "sixtofour", None)
    # An IPv6 address that carries an IPv4 one, by 6to4, Teredo, NAT64 or as once written, may carry a private one.
    carried = [inner] if inner else []
    if isinstance(found, ipaddress.IPv6Address):
        carried += list(found.teredo or ())
        if any(found in network for network in _CARRIERS):
            carried.append(ipaddress.IPv4Address(int(found) & 0xFFFFFFFF))
    return all(one.is_global and not one.is_multicast for one in (found, *carried))


def visit(url: str, *, allowed: Judge = is_public) -> Visit:
    """Follow an address and its redirects; `allowed` judges the IP address of every machine before it is asked."""
    deadline = time.monotonic() + LONGEST
    here = url.strip()
    has_moved = False
    for _hop in range(MOST_HOPS + 1):
        try:
            status, to = _ask_head_then_get(here, allowed, deadline)
            if to and 300 <= status < 400:
                here, has_moved = urljoin(here, to), True
                continue
        except _Forbidden as no:
            return Visit(Outcome.MALFORMED, None, here, str(no))
        except (OSError, http.client.HTTPException, ValueError) as error:
            return Visit(Outcome.FAILED, None, here, type(error).__name__)
        if status in _CLOSED:
            return Visit(Outcome.CLOSED, status, here)
        if status >= 300:
            return Visit(Outcome.FAILED, status, here)
        return Visit(Outcome.REDIRECTED if has_moved else Outcome.OK, status, here)
    return Visit(Outcome.FAILED, None, here, "TooManyRedirects")


def _ask_head_then_get(url: str, allowed: Judge, deadline: float) -> tuple[int, str]:
    """Ask with HEAD and, where that is not answered well, once more with GET; return the status and where to go."""
    parts = urlsplit(url)
    if parts.scheme.lower() not in ("http", "https") or not parts.hostname:
        raise _Forbidden("scheme")
    status, to = _send_request("HEAD", parts, allowed, deadline)
    if status >= 400:
        status, to = _send_request("GET", parts, allowed, deadline)
    return status, to


def _send_request(method: str, parts: SplitResult, allowed: Judge, deadline: float) -> tuple[int, str]:
    left = min(TIMEOUT, deadline - time.monotonic())
    if left <= 0:
        raise TimeoutError
    host = (parts.hostname or "").encode("idna").decode()
    port = parts.port or (443 if parts.scheme.lower() == "https" else 80)
    connection = http.client.HTTPConnection(host, port, timeout=left)
    try:
        connection.sock = _open_socket(host, port, parts.scheme.lower(), allowed, left)
        headers = {"User-Agent": AGENT, "Accept": "*/*", "Connection": "close"}
        connection.request(method, _write_target(parts), headers=headers)
        answer = connection.getresponse()
        if method == "GET":
            answer.read(MOST_BYTES)
        return answer.status, answer.getheader("Location") or ""
    finally:
        connection.close()


def _write_target(parts: SplitResult) -> str:
    return quote(parts.path or "/", safe="/%:@!$&'()*+,;=~-._") + (
        f"?{quote(parts.query, safe='/%:@!$&()*+,;=~-._?')}" if parts.query else ""
    )


def download(
    url: str,
    write: Callable[[bytes], object],
    *,
    most: int,
    seconds: float,
    headers: Mapping[str, str],
    allowed: Judge = is_public,
) -> tuple[int, Message]:
    """Hand the file of an address to `write`, if the last answer is a 200; return that answer's status and headers.

    A name and password in the address go to its own server only, and https never leads on to http. Raises Unreached;
    what `write` raises is left as it is.
    """
    deadline, here = time.monotonic() + seconds, url
    with ExitStack() as opened:
        for _hop in range(MOST_HOPS + 1):
            with _naming_failures(deadline):
                parts = urlsplit(here)
                sent = {**headers, **_write_credentials(urlsplit(url), parts)}
                answer = opened.enter_context(_open_answer(parts, sent, allowed, deadline))
                if answer.status not in _MOVED or not (to := answer.getheader("Location")):
                    break
                here = urljoin(here, _read_location(to))
                if parts.scheme == "https" and urlsplit(here).scheme != "https":
                    raise Unreached("scheme")
        else:
            raise Unreached("loop")
        for some in _read_body(answer, most, deadline) if answer.status == 200 else ():
            write(some)
        return answer.status, answer.headers


def ask_once(url: str, *, most: int, until: float, headers: Mapping[str, str], may_cut: bool = False) -> Reply:
    """Ask a public address, and follow no redirect. Raises Unreached, also past `most` bytes unless it `may_cut`."""
    with _naming_failures(until), _open_answer(urlsplit(url), headers, is_public, until) as answer:
        body = b""
        if answer.status == 200:
            body = answer.read(most) if may_cut else b"".join(_read_body(answer, most, until))
        if time.monotonic() >= until:
            raise TimeoutError
        to = answer.getheader("Location", "") if answer.status in _MOVED else ""
        return Reply(answer.status, answer.headers, body, _read_location(to))


def _read_location(said: str) -> str:
    """Read a Location as UTF-8; other bytes are asked for as they came."""
    try:
        return said.encode("latin-1").decode()
    except UnicodeDecodeError:
        return quote(said, safe=punctuation, encoding="latin-1")


def _write_credentials(first: SplitResult, here: SplitResult) -> dict[str, str]:
    # The same server: by the same way, or by https where the address said http.
    is_same = (first.hostname, first.port) == (here.hostname, here.port)
    if first.username is None or not is_same:
        return {}
    pair = f"{unquote(first.username)}:{unquote(first.password or '')}"
    return {"Authorization": f"Basic {base64.b64encode(pair.encode()).decode()}"}


@contextmanager
def _open_answer(
    parts: SplitResult, headers: Mapping[str, str], allowed: Judge, deadline: float
) -> Iterator[http.client.HTTPResponse]:
    """Ask with GET, on a line that is cut at the deadline, however slowly its answer drips."""
    if parts.scheme not in ("http", "https") or not parts.hostname:
        raise _Forbidden("scheme")
    host, usual = parts.hostname.encode("idna").decode(), 443 if parts.scheme == "https" else 80
    connection = http.client.HTTPConnection(host, parts.port or usual)
    connection.default_port = usual  # or the Host of https would name its port, and no signed address would hold
    with closing(connection):
        left = max(0.01, min(SILENCE, deadline - time.monotonic()))
        line = connection.sock = _open_socket(host, connection.port, parts.scheme, allowed, left)
        cut = threading.Timer(deadline - time.monotonic(), _cut_line, [line])
        cut.start()
        try:
            connection.request("GET", _write_target(parts), headers={"Accept": "*/*", "Connection": "close", **headers})
            with connection.getresponse() as answer:
                yield answer
        finally:
            cut.cancel()


def _cut_line(line: socket.socket) -> None:
    with suppress(OSError):
        socket.socket.shutdown(line, socket.SHUT_RDWR)  # below TLS, which another thread is in


def _read_body(answer: http.client.HTTPResponse, most: int, deadline: float) -> Iterator[bytes]:
    with _naming_failures(deadline):
        while (answer.length or 0) <= most and (some := answer.read(MOST_BYTES)):
            if (most := most - len(some)) >= 0:
                yield some
        if (answer.length or 0) > most:
            raise Unreached("large")
        if answer.length or time.monotonic() >= deadline:
            raise ConnectionError


@contextmanager
def _naming_failures(deadline: float) -> Iterator[None]:
    """Say in a word what went wrong; the errors themselves may hold the address, and its secrets."""
    try:
        yield
    except _Forbidden as no:
        raise Unreached(str(no)) from None
    except socket.gaierror:
        raise Unreached("unknown") from None
    except ssl.SSLCertVerificationError:
        raise Unreached("certificate") from None
    except OSError, http.client.HTTPException:
        raise Unreached("slow" if time.monotonic() >= deadline else "silent") from None
    except ValueError:
        raise Unreached("scheme") from None


def _open_socket(host: str, port: int, scheme: str, allowed: Judge, left: float) -> socket.socket:
    found = [str(row[4][0]) for row in socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)]
    if not found or not all(allowed(address) for address in found):
        raise _Forbidden("private")
    made = socket.create_connection((found[0], port), timeout=left)
    if scheme != "https":
        return made
    try:
        return ssl.create_default_context().wrap_socket(made, server_hostname=host)
    except BaseException:
        made.close()
        raise
