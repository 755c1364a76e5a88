"""The number formats of an OpenDocument workbook (ODF 1.3 part 3, 16.29), said again as the codes of formats.py."""

from __future__ import annotations

from dataclasses import dataclass, field

from tequio.kit.superscripts import LEVEL, Position, parse_text_position
from tequio.tables.reading import formats
from tequio.tables.reading.formats import Format
from tequio.tables.reading.package import attribute, too_big

_MOST = 200_000  # styles
_LONGEST = 255  # characters of a code
_DEEPEST = 10  # styles that inherit from each other
_SECTIONS = 3  # of a format, before its last
_DATA = {"number-style", "currency-style", "percentage-style", "text-style"}


@dataclass
class Styles:
    """Takes the XML of styles, and tells the format of a cell by its style's name."""

    codes: dict[str, str] = field(default_factory=dict)
    positive: dict[str, str] = field(default_factory=dict)  # the data style that another one names for numbers above 0
    cells: dict[str, tuple[str, str]] = field(default_factory=dict)  # its data style, its parent
    known: dict[str, Format] = field(default_factory=dict)
    name: str = ""  # of the data style that is being read
    digits: list[str] = field(default_factory=list)
    place: int = 0  # of a text among the digits, from the right
    words: str | None = None
    parents: dict[tuple[str, str], str] = field(default_factory=dict)  # by family and name
    positions: dict[tuple[str, str], Position] = field(default_factory=dict)
    style: tuple[str, str] = ("", "")  # that is being read
    may_shift: bool = False
    conditions: dict[str, dict[str, str]] = field(default_factory=dict)  # the data style for each, of another one
    lines: dict[tuple[str, str], bool] = field(default_factory=dict)  # whether a style strikes its text out
    may_strike: bool = False
    backgrounds: dict[str, str] = field(default_factory=dict)  # of cell styles
    texts: set[str] = field(default_factory=set)  # data styles whose own section is that of texts

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Take the beginning of an element."""
        if len(self.codes) + len(self.parents) > _MOST:
            raise too_big()
        self._start_look(name, attributes)
        if name in _DATA:
            self.name = attribute(attributes, "name")
            self.conditions.pop(self.name, None)
            (self.texts.add if name == "text-style" else self.texts.discard)(self.name)
            self.codes[self.name] = ""
        elif name == "style" and attribute(attributes, "family") == "table-cell":
            inherited = attribute(attributes, "data-style-name"), attribute(attributes, "parent-style-name")
            self.cells[attribute(attributes, "name")] = inherited
        elif self.name:
            self._start_inside(name, attributes)

    def _start_look(self, name: str, attributes: dict[str, str]) -> None:
        if name in {"style", "default-style"}:
            self.style = attribute(attributes, "family"), attribute(attributes, "name")
            self.parents[self.style] = attribute(attributes, "parent-style-name")
            self.positions.pop(self.style, None)
            self.lines.pop(self.style, None)
        elif name == "text-properties" and (written := attribute(attributes, "text-position")):
            self.positions[self.style] = parse_text_position(written)
            self.may_shift = self.may_shift or self.positions[self.style] != LEVEL
        if name == "table-cell-properties" and (colour := attribute(attributes, "background-color").lower()):
            self.backgrounds[self.style[1]] = "" if colour in {"transparent", "#ffffff"} else colour[:20]
        if name == "text-properties" and (
            line := attribute(attributes, "text-line-through-style") or attribute(attributes, "text-line-through-type")
        ):
            self.lines[self.style] = line != "none"
            self.may_strike = self.may_strike or line != "none"

    def _start_inside(self, name: str, attributes: dict[str, str]) -> None:
        if name == "number":
            self.digits = ["0"] * _read_small(attribute(attributes, "min-integer-digits")) or ["#"]
            if _read_small(attribute(attributes, "decimal-places")) or attribute(attributes, "grouping") == "true":
                self.digits[-1] += "."
            if attribute(attributes, "display-factor") not in {"", "1"}:
                self.digits[-1] += "0,"
        elif name == "text-properties" and attribute(attributes, "color"):
            self.codes[self.name] = f"[Color1]{self.codes[self.name]}"[:_LONGEST]
        elif name in {"text", "embedded-text", "currency-symbol"}:
            self.words, self.place = "", _read_small(attribute(attributes, "position"))
        elif name == "map" and len(known := self.conditions.setdefault(self.name, {})) < _SECTIONS:
            condition = attribute(attributes, "condition").replace(" ", "").removeprefix("value()")
            known[condition] = attribute(attributes, "apply-style-name")
            if condition in {">=0", ">0"}:
                self.positive[self.name] = known[condition]

    def text(self, text: str) -> None:
        """Take a piece of the words that a format adds."""
        if self.words is not None:
            self.words = (self.words + text.replace('"', ""))[:_LONGEST]

    def end(self, name: str) -> None:
        """Take the end of an element."""
        if name == "style":
            self.style = ("", "")
        if not self.name:
            return
        words, self.words = self.words, None
        if name in _DATA:
            self.name = ""
        elif name == "embedded-text":
            self.digits[:0] = ["#"] * (self.place + 1 - len(self.digits))
            self.digits[-self.place - 1] = f'{self.digits[-self.place - 1]}"{words}"'[:_LONGEST]
        else:
            added = {"number": "".join(self.digits), "text": f'"{words}"', "currency-symbol": f"[${words}]"}
            added |= {"text-content": "@", "scientific-number": "0.0E+0", "fraction": "?/?"}
            self.codes[self.name] = (self.codes[self.name] + added.get(name, ""))[:_LONGEST]

    def format_of(self, style: str, cell: dict[str, str]) -> Format:
        """Return the format of a cell that holds a number; its own attributes tell a percentage and a currency."""
        if cell.get("value-type") == "percentage":
            return Format(unit=formats.PERCENT)
        if style in self.cells and style not in self.known:
            self.known[style] = formats.read_format(self._find_code(style))
        shown, currency = self.known.get(style, formats.PLAIN), formats.name_currency(cell.get("currency", ""))
        if currency and shown.unit in {"", "$"}:
            return Format(unit=f"$ ({currency})" if shown.unit else currency)
        return shown

    def find_position(self, family: str, style: str, around: Position = LEVEL) -> Position:
        """Return how high a style sets its text; where it does not say, as the text around it."""
        for _each in range(_DEEPEST):
            if (family, style) in self.positions:
                return self.positions[family, style]
            if not (style := self.parents.get((family, style), "")):
                break
        return around

    def is_struck(self, family: str, style: str) -> bool:
        """Say whether a style strikes its text out."""
        for _each in range(_DEEPEST):
            if (family, style) in self.lines or not style:
                break
            style = self.parents.get((family, style), "")
        return bool(style) and self.lines.get((family, style), False)

    def _join_sections(self, data: str) -> str:
        """Return a code whole: a data style is its last section, and names the others with their conditions."""
        own = self.codes.get(data, "")
        others = {when: self.codes.get(name, "") for when, name in self.conditions.get(data, {}).items()}
        if data in self.texts and not others:
            return ""
        if data in self.positive and list(others)[1:] in ([], ["<0"], ["<0", "=0"]):
            sections = list(others.values())
        else:
            sections = [f"[{when}]{code}" for when, code in others.items()]
        return ";".join([*sections, own])

    def _find_code(self, style: str) -> str:
        for _each in range(_DEEPEST):
            data, style = self.cells.get(style, ("", ""))
            if data:
                return self._join_sections(data)
        return ""


def _read_small(text: str) -> int:
    return int(text) if text.isascii() and text.isdecimal() and len(text) < 3 else 0
