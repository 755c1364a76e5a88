"""The cells of a column by their ways of writing, and what a guess says of them.

The shape of a cell has 9 for every digit but a zero that begins a number: “$1,204.50” is “$9,999.99”, “01 020” is
“09 099”. Thousands of cells have a handful of shapes, and each is judged once.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from functools import cached_property

from tequio.tables.kinds.reading import TEXT, Order, Reading
from tequio.tables.patterns import compile_lazily

LONGEST = 80  # characters of a number or a day
_PART = b"\xfe"  # neither this byte nor the next stands in UTF-8
_ZERO = b"\xff"
_FIRST_ZERO = compile_lazily(rb"0(?<![0-9.,]0)")
_NINES = bytes.maketrans(b"012345678" + _ZERO, b"9999999990")


@dataclass(frozen=True)
class Remark:
    """What somebody must hear of a column. `pattern` finds the cells that it concerns; `said` fills its sentence."""

    code: str
    pattern: str = ""
    said: str = ""


@dataclass(frozen=True)
class Habits:
    """What cells show beyond doubt of whoever wrote them: the mark before decimals, and the order of day and month."""

    decimal: str = ""
    order: Order | None = None


@dataclass(frozen=True)
class Guess:
    """What a column seems to be. `ambiguous` says what its cells leave open: “order”, “years”, “marks”, or nothing."""

    reading: Reading
    ambiguous: frozenset[str] = frozenset()
    remarks: tuple[Remark, ...] = ()
    shows: Habits = field(default_factory=Habits)


def as_text(*remarks: Remark) -> Guess:
    """Return the guess that a column is text."""
    return Guess(TEXT, remarks=remarks)


@dataclass
class Written:
    """The different cells of a column by their shapes, in the order of the file, and how often each stands in it."""

    times: Mapping[str, int]
    shapes: dict[str, list[str]]

    @classmethod
    def from_counts(cls, times: Mapping[str, int]) -> Written:
        """Gather cells by their shapes; all that are too long for a value have one."""
        cells = [cell for cell in times if len(cell) <= LONGEST]
        joined = _PART.join([cell.encode(errors="replace") for cell in cells])
        found = defaultdict[bytes, list[str]](list)
        for shape, cell in zip(_FIRST_ZERO.sub(_ZERO, joined).translate(_NINES).split(_PART), cells, strict=False):
            found[shape].append(cell)
        shapes = {shape.decode(): alike for shape, alike in found.items()}
        if len(cells) < len(times):
            shapes["…" * (LONGEST + 1)] = [cell for cell in times if len(cell) > LONGEST]
        return cls(times, shapes)

    def only(self, shapes: Iterable[str]) -> Written:
        """Return the cells of some shapes."""
        return Written(self.times, {shape: self.shapes[shape] for shape in shapes})

    def cells(self, shapes: Iterable[str] | None = None) -> list[str]:
        """Return the different cells of some shapes, or of all."""
        return [cell for shape in (self.shapes if shapes is None else shapes) for cell in self.shapes[shape]]

    def count(self, shapes: Iterable[str] | None = None) -> int:
        """Return how many cells have some shapes, or any."""
        return sum(map(self._counts.__getitem__, self.shapes if shapes is None else shapes))

    @cached_property
    def _counts(self) -> Counter[str]:
        return Counter({shape: sum(map(self.times.__getitem__, cells)) for shape, cells in self.shapes.items()})


def escape(text: str) -> str:
    """Return the pattern of a text, as Python, RE2 and Java read it alike."""
    return re.sub(r"[][\\.^$|?*+(){}]", r"\\\g<0>", text)
