"""One visit to a server: all its requests share a budget, and pass the house's guard."""

from __future__ import annotations

import json
import re
import zlib
from collections.abc import Collection
from dataclasses import dataclass, field
from time import monotonic
from typing import Any
from urllib.parse import parse_qsl, quote, urlencode, urlsplit

from tequio.catalogue.machines.vocab import Outcome
from tequio.catalogue.maps.queries import Box
from tequio.jobs.actions import give_way
from tequio.kit import reach
from tequio.lab.maps import vocab
from tequio.lab.maps.vocab import Trouble, Unread
from tequio.paper import package

_HEADERS = {
    "User-Agent": "TequioMaps/1 (it copies an open layer once, for whoever gave this address)",
    "Accept": "application/geo+json, application/json;q=0.9, */*;q=0.1",
}
# 498 and 499 are ArcGIS's, about tokens.
_STATUSES = dict.fromkeys((401, 403, 498, 499), Trouble.CLOSED) | dict.fromkeys((404, 410), Outcome.MISSING)
_DOCTYPE = re.compile(rb"<!DOCTYPE[^>\[]*(\[[^\]]*\])?\s*>")  # WMS 1.1.1 has one; it is cut out unread
_PROLOGUE = 4_000


@dataclass
class Visit:
    """What is wanted of an address: the layer of a name, if one was chosen, and only within a box, if there is one."""

    url: str
    name: str = ""
    box: Box | None = None
    spent: int = 0
    requests: int = 0
    began: float = field(default_factory=monotonic)

    @property
    def given(self) -> dict[str, str]:
        """The parameters of the address, whose names have no case."""
        return {name.lower(): value for name, value in parse_qsl(urlsplit(self.url).query)}

    def fetch(self, url: str) -> bytes:
        """Return what an address answers. Raises Unread."""
        self.requests += 1
        if self.requests > vocab.MOST_REQUESTS:
            raise Unread(Trouble.LARGE)
        give_way()
        come, most, left = bytearray(), vocab.MOST_BYTES - self.spent, vocab.LONGEST_READING + self.began - monotonic()
        try:
            status, _ = reach.download(
                url, come.extend, most=most, seconds=left, headers=_HEADERS, allowed=reach.is_public
            )
        except reach.Unreached as why:
            raise Unread(str(why)) from None
        if status != 200:
            raise Unread(_STATUSES.get(status, Trouble.REFUSED), f"HTTP {status}")
        is_packed = come.startswith(b"\x1f\x8b")  # as stores of files answer, asked or not
        body = zlib.decompressobj(31).decompress(come, most + 1) if is_packed else bytes(come)
        if len(body) > most:
            raise Unread(Trouble.LARGE)
        self.spent += len(body)
        return body

    def read(self, url: str) -> Any:
        """Return the document at an address."""
        return read_document(self.fetch(url))

    def choose(self, choices: Collection[str], named: str = "") -> str:
        """Return the layer that was chosen, that the address names, or the only one; else somebody must choose."""
        if not choices:
            raise Unread(Trouble.STRANGE)
        if self.name:
            return self.name if self.name in choices else ""
        fitting = [one for one in choices if len(choices) == 1 or named in (one, one.partition(":")[2] or one)]
        return fitting[0] if len(fitting) == 1 else ""


def read_document(body: bytes) -> Any:
    """Return an object of JSON, or the root of XML. Servers of maps tell their errors in both, with a 200."""
    if body.lstrip(b"\xef\xbb\xbf \t\r\n").startswith(b"<"):
        return _read_markup(body)
    try:
        text = body.decode(json.detect_encoding(body))
    except UnicodeDecodeError:
        text = body.decode("cp1252", errors="replace")
    try:
        told = json.loads(text, strict=False)
    except ValueError:
        raise Unread(Trouble.STRANGE) from None
    if not isinstance(told, dict):
        raise Unread(Trouble.STRANGE)
    if isinstance(error := told.get("error"), dict):
        raise Unread(_STATUSES.get(error.get("code", 0), Trouble.REFUSED), str(error.get("message", "")))
    return told


def _read_markup(body: bytes) -> Any:
    try:
        root = package.parse(_DOCTYPE.sub(b"", body[:_PROLOGUE], count=1).lstrip() + body[_PROLOGUE:])
    except package.Unreadable:
        raise Unread(Trouble.STRANGE) from None
    if package.local_name(root).endswith("ExceptionReport"):
        raise Unread(Trouble.REFUSED, " ".join(map(str, root.itertext())))
    return root


def set_parameters(url: str, *, without: Collection[str] = (), **parameters: Any) -> str:
    """Return an address with some parameters; its others stay, as MapServer's `map` must."""
    parts, gone = urlsplit(url), {one.lower() for one in (*without, *parameters)}
    kept = [pair for pair in parse_qsl(parts.query, keep_blank_values=True) if pair[0].lower() not in gone]
    added = [pair for pair in parameters.items() if pair[1] is not None]
    return parts._replace(query=urlencode(kept + added, safe=":,/", quote_via=quote), fragment="").geturl()


def write_box(box: Box, *, is_north_first: bool = False) -> str:
    """Return a box as a parameter."""
    west, south, east, north = box
    return ",".join(f"{one:.6f}" for one in ((south, west, north, east) if is_north_first else box))
