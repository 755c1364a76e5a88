"""A workbook that is a text: a web page, one saved whole (MHTML, RFC 2557), or the XML of Excel 2003.

Portals export all three as .xls, and spreadsheets open them. Each table of a page is a sheet, the largest first.
"""

from __future__ import annotations

import codecs
import email
import io
import os
import posixpath
import re
import tempfile
import weakref
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from functools import partial
from itertools import islice
from pathlib import Path
from typing import IO

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.limits import DEFAULT, Limits, Unreadable
from tequio.tables.reading import sniffing
from tequio.tables.reading.encoding import Encoding, decode_lines, detect_mark, guess_encoding
from tequio.tables.reading.formats import Format
from tequio.tables.reading.grid import MOST_SURVEYED, Grid, GridSeen, Tab, Top, narrow
from tequio.tables.reading.layout import Span
from tequio.tables.reading.marks import PAGE_CELL, PAGE_TEXT
from tequio.tables.reading.package import too_big
from tequio.tables.reading.pagetables import read_tables
from tequio.tables.reading.runs import Stretch
from tequio.tables.reading.spool import Line, Spool, Table
from tequio.tables.reading.stored import Stored
from tequio.tables.reading.xmlsheets import read_worksheets

_CHUNK = 1 << 16
_LARGEST_MAIL = 50_000_000  # bytes: it is taken apart in memory
_CHARSET = re.compile(rb"(?:charset|encoding)\s*=\s*[\"']?([\w-]{1,30})", re.IGNORECASE)
_DECLARED = re.compile(r"mac-roman|cp\d+|iso8859-(?!1$)\d+")  # what is believed; “Latin-1” and “UTF-8” often lie
_SHEET = re.compile(r"<x:Name>([^<]{1,200})</x:Name>\s*<x:WorksheetSource\s+HRef=\"([^\"<]{1,300})\"", re.IGNORECASE)


class Page:
    """A workbook that was read to its end; close it."""

    def __init__(self, path: Path, limits: Limits = DEFAULT) -> None:
        self.limits = limits
        self._open = ExitStack()
        weakref.finalize(self, self._open.close)  # for those who look at a header and never read the rows
        self._spool = Spool(self._open.enter_context(tempfile.TemporaryFile()), limits)  # noqa: SIM115
        try:
            with path.open("rb") as file:
                self._tables = self._read_file(file, os.fstat(file.fileno()).st_size)
        except BaseException:
            self.close()
            raise
        self.tabs = [Tab(at, one.name or f"Tabla {at}", one.is_hidden) for at, one in enumerate(self._tables, start=1)]

    def close(self) -> None:
        """Remove the rows."""
        self._open.close()

    def _read_file(self, file: IO[bytes], size: int) -> list[Table]:
        head = sniffing.decode_head(file.read(_CHUNK))
        is_mail = sniffing.is_saved_page(head)
        if size > min(self.limits.most_unpacked, _LARGEST_MAIL if is_mail else size):
            raise too_big()
        if sniffing.is_xml_workbook(head):
            return read_worksheets(_decode(file), self._spool)
        found = self._read_mail(file) if is_mail else read_tables(_decode(file), self._spool)
        if found:
            return found
        if "worksheetsource" in head.casefold():
            says = _(
                "This file is only the frame of a workbook that was saved as a web page: its sheets are in a folder "
                "beside it. Open it where that folder is, and save it as .xlsx."
            )
            raise Unreadable("web-page", says)
        raise sniffing.no_table()

    def _read_mail(self, file: IO[bytes]) -> list[Table]:
        file.seek(0)
        found: list[Table] = []
        names: dict[str, str] = {}
        try:
            parts = list(email.message_from_bytes(file.read().removeprefix(codecs.BOM_UTF8).lstrip()).walk())
        except RecursionError:
            raise too_big() from None
        for part in parts:
            name = posixpath.basename(str(part.get("Content-Location", "")).strip())
            body = part.get_payload(decode=True) if part.get_content_type() == "text/html" else None
            if not isinstance(body, bytes) or name == "tabstrip.htm":
                continue
            pieces = list(_decode(io.BytesIO(body), part.get_content_charset("")))
            names |= {posixpath.basename(where): title for title, where in _SHEET.findall("".join(pieces[:4]))}
            for at, table in enumerate(read_tables(iter(pieces), self._spool)):
                table.name = "" if at else names.get(name, "")
                found.append(table)
        return found

    def tops(self, count: int) -> dict[Tab, Top | None]:
        """Return the first rows of each sheet; None for those that are not looked at."""
        found: dict[Tab, Top | None] = dict.fromkeys(self.tabs)
        for tab in self.tabs[:MOST_SURVEYED]:
            found[tab] = [(number, narrow(cells)) for number, cells in islice(self.rows(tab, GridSeen()), count)]
        return found

    def rows(self, tab: Tab, seen: GridSeen) -> Grid:
        """Yield the rows of a sheet that hold something, below the lines that stand above it in its page."""
        table = self._tables[tab.number - 1]
        seen.marks.hidden_columns |= table.hidden_columns
        seen.marks.counts.update({PAGE_TEXT: table.texts_around, PAGE_CELL: table.cells_below})
        seen.links.is_expected = table.has_links
        yield from ((number, {0: title}) for number, title in enumerate(table.titles, start=1))
        stored = Stored(seen, table.from_1904)
        for line in self._spool.read_lines(table):
            if cells := _read_line(line, line[0] + len(table.titles), stored):
                yield line[0] + len(table.titles), cells

    def stretches(self, tab: Tab, seen: GridSeen) -> Iterator[Stretch]:
        """Yield the same rows."""
        return self.rows(tab, seen)


def _read_line(line: Line, number: int, stored: Stored) -> dict[int, str]:
    _row, cells, extras = line
    seen = stored.seen
    for what, column, value in extras:
        if what == "span":
            seen.spans.setdefault(number, []).append(Span(number, column, number + value[0], column + value[1]))
        elif what == "link":
            seen.links.add(Span(number, column, number, column), value)
        elif what == "stored":
            cells[column] = stored.read_cell(cells[column], value[0], Format(*value[1]), number, column)
        elif what in seen.words:
            seen.add(what, number, column if value else -1)
        else:
            seen.marks.add(what, number, column)
    return {column: text for column, text in cells.items() if text}


def _decode(file: IO[bytes], declared: str = "") -> Iterator[str]:
    """Yield a text in pieces. A page may be in UTF-8 and its cells in another encoding, as a database gave them."""
    file.seek(0)
    head = file.read(_CHUNK)
    mark = detect_mark(head)
    start = len(mark.mark) if mark else 0
    file.seek(start)
    if mark and not mark.is_utf8:
        yield from codecs.iterdecode(iter(partial(file.read, _CHUNK), b""), mark.name, "replace")
        return
    encoding = _choose_encoding(file, declared or (found[1].decode() if (found := _CHARSET.search(head)) else ""))
    file.seek(start)
    for piece in _cut_at_tags(file):
        is_whole = encoding.is_utf8 or not encoding.other
        yield "<".join(text for text, _is_other in decode_lines([piece] if is_whole else piece.split(b"<"), encoding))


def _choose_encoding(file: IO[bytes], declared: str) -> Encoding:
    sample: list[bytes] = []
    foreign = 0
    for piece in _cut_at_tags(file):
        is_foreign = "\ufffd" in piece.decode(errors="replace")
        foreign += is_foreign
        if is_foreign or len(sample) < 1000:
            sample += (one for one in piece.split(b"<") if not one.isascii())
        if foreign > 10:
            break
    if not foreign:
        return Encoding("utf-8")
    guessed = guess_encoding(sample)
    with suppress(LookupError, ValueError):
        if not guessed.other and _DECLARED.fullmatch(name := codecs.lookup(declared).name):
            return Encoding(name)
    return guessed


def _cut_at_tags(file: IO[bytes]) -> Iterator[bytes]:
    """Yield pieces that end between two characters."""
    rest = b""
    while chunk := file.read(_CHUNK):
        data = rest + chunk
        cut = max(data.rfind(b"<"), data.rfind(b" "))
        cut = cut if cut > 0 else len(data)
        yield data[:cut]
        rest = data[cut:]
    yield rest
