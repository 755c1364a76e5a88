"""Which pieces of a cell's text are raised, lowered or struck out, noted while its XML streams by."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from itertools import pairwise

from tequio.kit.superscripts import LEVEL, SHIFTS, Position, spell_runs

_MOST_STYLES = 200_000  # three times what Excel allows
TAGS = frozenset({"r", "rPr", "vertAlign", "strike"})


class RichText:
    """The positions in one cell, each by the number of the piece with which it begins."""

    def __init__(self) -> None:
        self.positions: dict[int, Position] = {}
        self.plain: int | None = None  # pieces before the first run that has a font of its own
        self.is_struck = False

    def start(self, name: str, attributes: Mapping[str, str], at: int) -> None:
        """Take the beginning of one of XLSX's TAGS, after so many pieces."""
        if name == "vertAlign":
            self.positions[at] = Position(SHIFTS.get(attributes.get("val", ""), 0))
        elif name == "strike":
            self.is_struck = self.is_struck or _is_on(attributes)
        elif name == "r" and self.positions:
            self.positions[at] = LEVEL
        elif name == "rPr" and self.plain is None:
            self.plain = at

    def spell(self, pieces: Sequence[str], decode: Callable[[str], str] = str) -> str:
        """Return the text of the cell, and be ready for the next."""
        self.plain, self.is_struck = None, False
        if not self.positions:
            return decode("".join(pieces))
        edges = pairwise([0, *self.positions, len(pieces)])
        runs = [(decode("".join(pieces[begin:end])), self.positions.get(begin, LEVEL)) for begin, end in edges]
        self.positions.clear()
        return "".join(spell_runs(runs))


def _is_on(attributes: Mapping[str, str]) -> bool:
    return attributes.get("val", "1") not in {"0", "false"}


class CellFonts:
    """Takes the XML of XLSX's styles; `shifts` has the cell styles whose font is raised or lowered."""

    def __init__(self) -> None:
        self.shifts: dict[int, int] = {}
        self.struck: set[int] = set()
        self._struck_fonts: set[str] = set()
        self._fonts: dict[str, int] = {}
        self._inside, self._number = "", -1

    def start(self, name: str, attributes: Mapping[str, str]) -> None:
        """Take the beginning of an element."""
        if name in {"fonts", "cellXfs", "cellStyleXfs", "dxfs"}:
            self._inside, self._number = name, -1
        self._number += name in {"font", "xf"}
        if self._number > _MOST_STYLES:
            return
        if name == "vertAlign" and self._inside == "fonts":
            self._fonts[str(self._number)] = SHIFTS.get(attributes.get("val", ""), 0)
        elif name == "strike" and self._inside == "fonts" and _is_on(attributes):
            self._struck_fonts.add(str(self._number))
        elif name == "xf" and self._inside == "cellXfs":
            font = attributes.get("fontId", "0")
            if shift := self._fonts.get(font):
                self.shifts[self._number] = shift
            if font in self._struck_fonts:
                self.struck.add(self._number)
