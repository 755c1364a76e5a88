"""The addresses behind the text of cells. They are kept in a column beside it: «Contrato», «Contrato (liga)».

A column whose texts are their addresses gets none, and a link to a place in the same file is no data.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from urllib.parse import unquote

from tequio.kit.ordinal import name_column
from tequio.kit.tongue import gettext_noop as _
from tequio.tables.finding import Finding, note
from tequio.tables.reading.cells import kind_of
from tequio.tables.reading.layout import Span
from tequio.tables.reading.marks import AROUND, UNREAD_LINK, Marks
from tequio.tables.reading.package import too_big
from tequio.tables.reading.runs import Run, as_rows
from tequio.tables.reading.sheet import Row

Address = tuple[str | int, ...]
"""Texts, and columns of the same row, which are joined; empty if it is calculated in any other way."""

_Over = dict[int, tuple[int, Address]]  # by column: the last row of a link, and its address
MOST_LINKS = 500_000  # that wait for their rows; Excel allows 65,530
_MOST_SHARED = 20_000
_LONGEST = 8_192  # characters of a formula, and of an address that it makes
_TEXT = r'"(?:[^"]|"")*+"'
_CALL = re.compile(r"\bHYPERLINK\(", re.IGNORECASE)
_TOKEN = re.compile(rf"\s*+({_TEXT}|\[?\.?\$?[A-Z]{{1,3}}\$?\d+\]?(?![\w(])|[\w.]+\(|.)", re.DOTALL)
_REFERENCE = re.compile(r"\[?\.?\$?([A-Z]{1,3})(\d{1,9})\]?")
_NO_ADDRESS = re.compile(r"#|javascript:|about:|\Z", re.IGNORECASE)
_SCHEME = re.compile(r"^(?:https?:/*|mailto:|tel:|file:/*)")
_COLUMNS = {name_column(column + 1): column for column in range(702)}


def has_link(formula: str) -> bool:
    """Say whether a formula makes a link."""
    return bool(_CALL.search(formula))


def parse_link(formula: str, row: int) -> tuple[Address | None, str]:
    """Return the address that a formula of a row links to, None if it hides none; and its text, if that is written."""
    call = _CALL.search(formula)
    if call is None or len(formula) > _LONGEST:
        return (() if call else None), ""
    arguments: list[list[str]] = [[]]
    depth = 0
    for token in _TOKEN.findall(formula, call.end()):
        depth += token.endswith("(") - token.startswith(")")
        if depth < 0:
            break
        if not depth and token in {",", ";"}:
            arguments.append([])
        elif token.upper().removeprefix("_XLFN.") not in {"&", ",", ";", ")", "CONCATENATE(", "CONCAT("}:
            arguments[-1].append(token)
    label = "".join(map(_unquote, arguments[-1])) if all(one[0] == '"' for one in arguments[-1]) else ""
    if len(arguments) == 1 or "".join(arguments[0]).startswith('"#'):
        return None, label
    parts: list[str | int] = []
    for token in arguments[0]:
        if token.startswith('"'):
            parts.append(_unquote(token))
        elif (cell := _REFERENCE.fullmatch(token)) and int(cell[2]) == row and cell[1] in _COLUMNS:
            parts.append(_COLUMNS[cell[1]])
        else:
            return (), label
    is_whole = not formula[: call.start()].removeprefix("of:").strip("=+ ") and len(_CALL.findall(formula)) == 1
    return (tuple(parts), label) if is_whole else ((), "")


def _unquote(token: str) -> str:
    return token[1:-1].replace('""', '"')


def is_address(text: str) -> bool:
    """Say whether a link leads out of its file."""
    return not _NO_ADDRESS.match(text.strip())


def _fold(address: str) -> str:
    return "".join(_SCHEME.sub("", unquote(address).strip().casefold()).replace("\\", "/").rstrip("/").split())


@dataclass
class Links:
    """The links of a sheet, until their rows come. A reader says `is_expected` before it gives its first row."""

    marks: Marks
    is_expected: bool = False
    waiting: dict[int, _Over] = field(default_factory=dict)  # by their first row
    count: int = 0
    columns: Sequence[int] = ()  # of the table, which get one beside them
    hiding: dict[int, int] = field(default_factory=dict)  # how many texts of each column are not their address

    def add(self, span: Span, address: Address) -> None:
        """Remember the link of some cells."""
        if not self.marks.is_kept or (address and isinstance(address[0], str) and not is_address(address[0] or "?")):
            return
        self.count += max(0, span.right + 1 - span.left)
        if self.count > MOST_LINKS:
            raise too_big()
        here = self.waiting.setdefault(span.top, {})
        here |= dict.fromkeys(range(span.left, span.right + 1), (span.bottom, address))

    def extend_link(self, merged: Span) -> None:
        """Let the link of a merged cell hold for all of its rows."""
        if link := self.waiting.get(merged.top, {}).get(merged.left):
            self.waiting[merged.top][merged.left] = (max(link[0], merged.bottom), link[1])

    def widen_header(self, header: Sequence[str]) -> list[str]:
        """Return the names of the table's columns, with those of its addresses."""
        return self._insert(header, {at: f"{header[at].strip()} (liga)".lstrip() for at in self.columns})

    def _insert[T](self, cells: Sequence[T], beside: dict[int, T]) -> list[T]:
        wider = list(cells)
        for at in reversed(self.columns):
            wider.insert(at + 1, beside[at])
        return wider

    def widen_rows(self, rows: Iterator[Row | Run], aside: list[Row], padded: Collection[int]) -> Iterator[Row | Run]:
        """Yield rows with their addresses; those set `aside` get them at the end. Formats add zeros to `padded`."""
        if not self.is_expected:
            yield from rows
            return
        above = [link for row, some in self.waiting.items() if row < self.marks.first for link in some.items()]
        under = {column: link for column, link in above if link[0] >= self.marks.first and column in self.marks.columns}
        for number, cells in as_rows(rows):
            begun = self.waiting.pop(number, {})
            self.count -= len(begun)
            under = {column: link for column, link in under.items() if link[0] >= number}
            under |= {column: link for column, link in begun.items() if column in self.marks.columns}
            beside = self._find_addresses(number, cells, under, padded)
            for column in [
                one for one in begun if one not in self.marks.columns or not cells[one - self.marks.columns.start]
            ]:
                self.marks.add(AROUND, number, column)
            yield number, self._insert(cells, beside)
        aside[:] = [(number, self._insert(cells, dict.fromkeys(self.columns))) for number, cells in aside]
        for number, some in self.waiting.items():
            for column in some:
                self.marks.add(AROUND, number, column)

    def _find_addresses(
        self, number: int, cells: Sequence[str | None], under: _Over, padded: Collection[int]
    ) -> dict[int, str | None]:
        beside: dict[int, str | None] = dict.fromkeys(self.columns)
        for column, (_last, parts) in under.items():
            if not (text := cells[at := column - self.marks.columns.start]):
                continue
            if (address := self._join_address(parts, cells, padded)) is None:
                self.marks.add(UNREAD_LINK, number, column)
            elif is_address(address):
                beside[at] = address
                if address not in cells and _fold(address) != _fold(text):
                    self.hiding[at] = self.hiding.get(at, 0) + 1
        return beside

    def _join_address(self, parts: Address, cells: Sequence[str | None], padded: Collection[int]) -> str | None:
        """Return None where a formula takes what is stored in a cell, and the table has what is shown."""
        texts = []
        for part in parts:
            if isinstance(part, str):
                texts.append(part)
                continue
            if part not in self.marks.columns or part in padded:
                return None
            texts.append(cells[part - self.marks.columns.start] or "")
            if kind_of(texts[-1]) == "date":
                return None
        return "".join(texts).strip() if parts and (len(parts) == 1 or sum(map(len, texts)) <= _LONGEST) else None

    def findings(self, header: Sequence[str]) -> Iterator[Finding]:
        """Say which columns were added."""
        says = _("Column “%(column)s”: its cells are links. Their addresses are kept in a new column beside it.")
        return (note("links-kept", says, count=self.hiding.get(at, 0), column=header[at]) for at in self.columns)


@dataclass
class Formula:
    """The formula of the XLSX cell that is being read. Cells below each other may share the first one's."""

    is_open: bool = False
    text: str = ""
    key: str | None = None
    shared: dict[str, tuple[Address | None, str, int]] = field(default_factory=dict)  # address, text, column

    def begin(self, attributes: dict[str, str]) -> None:
        """Take the beginning of its element."""
        self.is_open, self.text, self.key = True, "", attributes.get("si")

    def add(self, text: str) -> None:
        """Take a piece of it."""
        self.text = (self.text + text)[: _LONGEST + 1]

    def may_link(self, rows: str) -> bool:
        """Say whether the XML of some rows may have a formula that makes a link."""
        return has_link(rows) or (bool(self.shared) and " si=" in rows)

    def keep_link(self, links: Links, row: int, column: int) -> str:
        """Remember the link that it makes, if any; return the text that it gives the cell, if that is written in it."""
        if has_link(self.text):
            address, label = parse_link(self.text, row)
            if self.key is not None and len(self.shared) < _MOST_SHARED:
                self.shared[self.key] = (address, label, column)
            elif self.key is not None:
                raise too_big()
        elif not self.text and self.key in self.shared:
            address, label, first = self.shared[self.key]
            address = () if address and first != column else address
        else:
            return ""
        if address is not None:
            links.add(Span(row, column, row, column), address)
        return label
