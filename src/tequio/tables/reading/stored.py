"""From what a workbook stores in a cell to its text: one cell with all that is to be said of it, or many at once."""

from __future__ import annotations

import os
import re
from array import array
from bisect import bisect_left
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import compress, repeat

from tequio.kit import serial
from tequio.tables.reading import skimming
from tequio.tables.reading.formats import Format
from tequio.tables.reading.grid import GridSeen
from tequio.tables.reading.marks import STRUCK
from tequio.tables.reading.package import Package, refuse_long, too_big
from tequio.tables.reading.richtext import TAGS, RichText

_HELD = 80_000_000  # bytes of shared texts that stay in memory
_KNOWN = 50_000  # days and codes that are remembered as they are shown
_MOST_WAYS = 6  # of storing the cells of a column, beyond which they are read one by one
_TRUTHS = {"1": "true", "0": "false"}
_WHOLE = re.compile(r"(?:[1-9][0-9]{0,14}+\0|0\0)*")
_SHORT = re.compile(r"(?:-?[0-9]{1,15}+(?:\.[0-9]{1,22}+|)(?:[Ee]-0?[0-9]|)\0)*")
_SHARED = re.compile(r'\s*+<si><t(?: xml:space="preserve"|)>([^<]*+)</t></si>|(.+)', re.DOTALL)
_ESCAPED = re.compile("_x([0-9A-Fa-f]{4})_")


def unescape(text: str) -> str:
    """Return a text with its _x000D_ and the like as the characters that they stand for."""
    if "_x" not in text:
        return text
    return _ESCAPED.sub(lambda found: _unescape_character(int(found[1], 16)) or found[0], text)


def _unescape_character(code: int) -> str:
    return "" if 0xD800 <= code <= 0xDFFF else chr(code)


def join_rich_text(rich: RichText, pieces: Sequence[str]) -> tuple[str, int | None]:
    """Return a text, and how many letters stand before its first run with a font; None if it has no such run."""
    plain = None if rich.plain is None else len(unescape("".join(pieces[: rich.plain])))
    return rich.spell(pieces, unescape), plain


class SharedTexts:
    """The texts that cells share. A stranger decides how many they are: the later ones lie in a temporary file."""

    def __init__(self, package: Package, part: str) -> None:
        self.held: list[str] = []
        self.struck: set[int] = set()  # the texts of which a part is struck out
        self._room = _HELD
        self._file = package.scratch()
        self._ends = array("Q", [0])
        self._parts: list[str] = []
        self._rich = RichText()
        self._formatted, self._plain = array("Q"), array("Q")  # the texts that have fonts, and count_plain of each
        self._is_text = False
        self._spoken = self._ended = 0
        self._most = package.limits.most_cells
        if part and package.has(part):
            pieces = skimming.skim(package.chunks(part), package.limits, "si", self._count_ended, self._take_many)
            for _piece in package.parse(pieces, start=self._start, end=self._end, text=self._take_text, is_long=True):
                refuse_long(self._parts, package.limits)
        self._file.flush()

    def _start(self, name: str, attributes: dict[str, str]) -> None:
        name = name.rpartition(":")[2]  # some programs give a prefix to the runs of a text alone
        self._is_text = name == "t" and not self._spoken
        self._spoken += name == "rPh"  # how a word is pronounced, in Japanese
        if name in TAGS:
            self._rich.start(name, attributes, len(self._parts))

    def _take_text(self, text: str) -> None:
        if self._is_text:
            self._parts.append(text)

    def _end(self, name: str) -> None:
        name, self._is_text = name.rpartition(":")[2], False
        if name == "rPh":
            self._spoken -= 1
        elif name == "si":
            self._ended += 1
            if self._rich.is_struck:
                self.struck.add(len(self.held) + len(self._ends) - 1)
            text, plain = join_rich_text(self._rich, self._parts)
            if plain is not None:
                self._formatted.append(len(self.held) + len(self._ends) - 1)
                self._plain.append(plain)
            self._keep_texts([text])
            self._parts.clear()

    def count_plain(self, index: int) -> int | None:
        """Return how many letters of a text have the font of their cell; None for all."""
        at = bisect_left(self._formatted, index)
        return self._plain[at] if index in self._formatted[at : at + 1] else None

    def _count_ended(self) -> int:
        return -1 if self._spoken or self._parts else self._ended

    def _take_many(self, block: str) -> bool:
        texts, rests = zip(*_SHARED.findall(block), strict=True)
        if rests[-1]:
            return False
        plain = skimming.resolve(texts)
        self._keep_texts(list(map(unescape, plain)) if "_x" in "".join(plain) else plain)
        return True

    def _keep_texts(self, texts: Sequence[str]) -> None:
        if len(self.held) + len(self._ends) + len(texts) > self._most + 1:
            raise too_big()
        if self._room > 0:
            self._room -= sum(map(str.__sizeof__, texts)) + 16 * len(texts)
            self.held += texts
            return
        for text in texts:
            self._ends.append(self._ends[-1] + self._file.write(text.encode()))

    def __getitem__(self, index: int) -> str:
        """Return a text by its number, IndexError if there is none."""
        if index < 0:
            raise IndexError
        if index < len(self.held):
            return self.held[index]
        begin, end = self._ends[index - len(self.held)], self._ends[index - len(self.held) + 1]
        return os.pread(self._file.fileno(), end - begin, begin).decode()


@dataclass
class Stored:
    """Reads the cells of one sheet. A cell's `kind` is text, or its type in XLSX: n, s, str, inlineStr, b, e, d."""

    seen: GridSeen
    from_1904: bool = False
    texts: SharedTexts | None = None
    known: dict[Format, dict[str, str]] = field(default_factory=dict)
    learnt: int = 0

    def read_cell(self, text: str, kind: str, shown: Format, row: int, column: int) -> str:
        """Return a cell's text, "" if it has none."""
        if kind == "s":
            return self._shared_text(text, row, column)
        if kind in {"str", "inlineStr"}:
            return unescape(text)
        if kind == "n":
            return self._number_text(text.strip(), shown, row, column)
        if kind == "b":
            return _TRUTHS.get(text.strip(), text)
        if kind == "e":
            self.seen.add("formula-error", row, column, text)
            return ""
        return text  # a text, an ISO date, or a kind that is not known

    def _shared_text(self, text: str, row: int, column: int) -> str:
        try:
            if self.texts and int(text) in self.texts.struck:
                self.seen.marks.add(STRUCK, row, column)
            return (self.texts or ())[int(text)]
        except IndexError, ValueError:
            self.seen.add("broken-cell", row, column)
            return ""

    def _number_text(self, text: str, shown: Format, row: int, column: int) -> str:
        if shown.kind:
            moment = serial.as_iso(text, shown.kind, from_1904=self.from_1904)
            if moment is not None:
                return moment
            self.seen.add("date-out-of-range", row, column)
        number, is_long = serial.plain_number(text) if text else ("", False)
        if is_long:
            self.seen.add("long-number", row, column)
        if number not in {"", "0"} and not shown.kind:
            self.seen.units.add(column, shown.for_number(number), (row,))
        return shown.pad(number)

    def read_column(
        self, texts: Sequence[str], ways: Sequence[tuple[str, Format]], rows: Sequence[int], column: int
    ) -> Sequence[str]:
        """Return what read_cell would for each cell; `ways` has the kind and format of each, or one for all."""
        if len(ways) == 1 and all(texts):
            groups = [(ways[0], texts, rows)]
        else:
            ways = list(ways) * len(texts) if len(ways) == 1 else ways
            groups, distinct = [], set(compress(ways, texts))
            for way in distinct if len(distinct) <= _MOST_WAYS else ():
                chosen = list(map(min, map(way.__eq__, ways), map(bool, texts), strict=False))
                groups.append((way, list(compress(texts, chosen)), list(compress(rows, chosen))))
        read = [self._read_alike(some, *way) for way, some, _rows in groups]
        if not read or not all(read):
            each = zip(texts, ways if len(ways) > 1 else repeat(ways[0]), rows, strict=False)
            return [text and self.read_cell(text, *way, row, column) for text, way, row in each]
        by_row: dict[int, str] = {}
        for ((kind, shown), _texts, numbers), values in zip(groups, read, strict=True):
            if kind == "n" and not shown.kind:
                counted = list(compress(numbers, map("0".__ne__, values))) if "0" in values else numbers
                self.seen.units.add(column, shown, counted)
                values = list(map(shown.pad, values)) if shown.zeros else values
            if len(numbers) == len(rows):
                return values
            by_row.update(zip(numbers, values, strict=True))
        return list(map(by_row.get, rows, repeat("")))

    def _read_alike(self, texts: Sequence[str], kind: str, shown: Format) -> Sequence[str]:
        """Return the texts of filled cells of one kind and format; none where one of them has to be looked at."""
        if shown.negative and "-" in "".join(texts):
            return ()
        if kind == "n":
            return self._read_days(texts, shown) if shown.kind else _read_numbers(texts)
        if kind == "s" and self.texts is not None and "".join(texts).isdecimal():
            try:
                if self.texts.struck and not self.texts.struck.isdisjoint(map(int, texts)):
                    return ()
                return list(map(self.texts.held.__getitem__, map(int, texts)))
            except IndexError, ValueError:
                return ()
        return texts if kind in {"str", "inlineStr", "d", "text"} and "_x" not in "".join(texts) else ()

    def _read_days(self, texts: Sequence[str], shown: Format) -> Sequence[str]:
        if self.learnt > _KNOWN:
            self.known, self.learnt = {}, 0
        known = self.known.setdefault(shown, {})
        for text in set(texts).difference(known):
            day = serial.as_iso(text, shown.kind, from_1904=self.from_1904) if len(text) < 30 else None
            if day is None:
                return ()
            known[text] = day
            self.learnt += 1
        return list(map(known.__getitem__, texts))


def _read_numbers(texts: Sequence[str]) -> Sequence[str]:
    joined = "\0".join(texts) + "\0"
    if _WHOLE.fullmatch(joined):
        return texts
    if not _SHORT.fullmatch(joined):
        return ()
    shown = ("%.15g\0" * len(texts)) % tuple(map(float, texts))
    return () if "e" in shown or "-0\0" in shown else shown.split("\0")[:-1]
