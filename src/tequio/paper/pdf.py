"""The words of a PDF, page by page: enough to search them, not to set them again.

Programs place words, and often letters, one by one. So what is a space, a cell of a table or a new line is told from
where the pen stands (ISO 32000-2, 9.4). A page that is a photograph has no words.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from math import hypot
from typing import Any, BinaryIO

import pikepdf
from pikepdf import Name

from tequio.paper.package import Unreadable
from tequio.paper.pdffont import Font, read_font

MOST_PAGE = 8_000_000  # bytes of what one page draws, unpacked
_DEEPEST = 5  # drawings inside drawings
_OPERATORS = "q Q cm BT Tf Tc Tw Tz TL Tj TJ ' \" Td TD Tm T* Do"
# All in parts of the letter's size.
_GAP = 0.18  # beyond it, a space was meant
_CELL = 1.0  # beyond it, another cell
_LINE = 0.5  # higher or lower than that is another line
_BESIDE = 0.8  # so much higher or lower than a row, something on the right still belongs to it
_NEXT = 1.8  # the next line of the same cell is no further
_MOST_WRAPPED = 4  # lines of a first cell; more are a text beside another

Matrix = tuple[float, float, float, float, float, float]
Place = tuple[float, float]
_PLAIN: Matrix = (1, 0, 0, 1, 0, 0)


def read_pages(file: BinaryIO) -> Iterator[str]:
    """Yield the text of each page, line by line as it is drawn, TAB between cells; empty where it has none.

    Raises Unreadable.
    """
    file.seek(0)
    try:
        with pikepdf.open(file) as pdf:
            for page in pdf.pages:
                lines = _Lines()
                _draw(page.obj, page.obj, _Pen(lines), _DEEPEST)
                yield lines.text
    except pikepdf.PasswordError as error:
        raise Unreadable("encrypted") from error
    except (
        pikepdf.PdfError,
        ValueError,
        TypeError,
        AttributeError,
        LookupError,
        OverflowError,
        RecursionError,
    ) as error:
        raise Unreadable("broken") from error


def find_words(page: Any) -> list[tuple[float, float, float, float]]:
    """Return the box (left, bottom, right, top) of each piece of level text on a page that pikepdf opened."""
    boxes = _Boxes()
    _draw(page.obj, page.obj, _Pen(boxes), _DEEPEST)
    return boxes.found


@dataclass
class _Lines:
    """The words of a page. A place is how far along the line that is written it lies, and how high."""

    pieces: list[str] = field(default_factory=list)
    draws_spaces: bool = False  # then an empty place between two words is the edge of a cell
    end: Place | None = None  # where the last words ended
    cell: Place = (0, 0)  # where the last cell began
    top: float = 0  # of the row
    bottom: float = 0
    has_cells: bool = False  # the row has a second one
    breaks: list[int] = field(default_factory=list)  # between the lines of what may be a first cell

    @property
    def text(self) -> str:
        return "".join(self.pieces)

    def write(self, text: str, start: Place, end: Place, size: float) -> None:
        """Write words that begin and end at a place, in letters of a size."""
        if not text:
            return
        if self.end is None:
            self._begin_row(start)
        else:
            self.pieces.append(self._separate(self.end, start, size))
        self.pieces.append(text)
        self.draws_spaces |= " " in text
        self.end = end

    def _separate(self, last: Place, start: Place, size: float) -> str:
        """Return what stands between the last words and those that begin here."""
        gap, down = (start[0] - last[0]) / size, (last[1] - start[1]) / size
        if abs(down) < _LINE:
            if abs(gap) <= _GAP or (abs(gap) < _CELL and self.pieces[-1].endswith(" ")):
                return ""
            if 0 < gap < _CELL and not self.draws_spaces:
                return " "
            return self._begin_cell(last, start, size)
        is_beside = self.bottom - _BESIDE * size < start[1] < self.top + _BESIDE * size
        if is_beside and start[0] > self.cell[0] + _CELL * size:
            return self._begin_cell(last, start, size)
        if 0 < down < _NEXT and abs(start[0] - self.cell[0]) < _LINE * size:
            self.bottom = start[1]
            if self.has_cells:
                return self._space_after(len(self.pieces) - 1)
            self.breaks.append(len(self.pieces))
            return "\n"
        self._begin_row(start)
        return "\n"

    def _begin_row(self, start: Place) -> None:
        self.cell, self.top, self.bottom, self.has_cells, self.breaks = start, start[1], start[1], False, []

    def _begin_cell(self, last: Place, start: Place, size: float) -> str:
        """Begin another cell of the row. If it is higher than the last line, the lines before it were one cell."""
        if not self.has_cells and start[1] - last[1] < _GAP * size:
            self.top = last[1]
        elif len(self.breaks) < _MOST_WRAPPED:
            for place in self.breaks:
                self.pieces[place] = self._space_after(place - 1)
        self.cell, self.has_cells, self.breaks = start, True, []
        self.top, self.bottom = max(self.top, start[1]), min(self.bottom, start[1])
        return "\t"

    def _space_after(self, place: int) -> str:
        return "" if self.pieces[place].endswith(" ") else " "


@dataclass
class _Boxes(_Lines):
    """Where the words of a page stand."""

    found: list[tuple[float, float, float, float]] = field(default_factory=list)

    def write(self, text: str, start: Place, end: Place, size: float) -> None:
        """Keep the box of some words, with the tails of their letters."""
        self.found.append((start[0], start[1] - size / 4, end[0], end[1] + size * 3 / 4))


@dataclass(frozen=True)
class _Style:
    """How text is drawn until a page says otherwise, and where its paper lies."""

    paper: Matrix = _PLAIN
    font: Font = field(default_factory=lambda: read_font(None))
    size: float = 1
    letter: float = 0  # added to each letter
    space: float = 0  # added to each space
    stretch: float = 1
    leading: float = 0


class _Pen:
    """Follows the operators of a page, and writes what they draw."""

    def __init__(self, lines: _Lines) -> None:
        self.lines = lines
        self.style, self.kept = _Style(), list[_Style]()
        self.line: Matrix = _PLAIN  # where the line of text begins
        self.along = 0.0  # how far the pen is on it

    def follow(self, operator: str, operands: Any) -> None:
        """Follow one operator that draws no other drawing and chooses no font."""
        match operator:
            case "q":
                self.kept.append(self.style)
            case "Q":
                self.style = self.kept.pop() if self.kept else self.style
            case "cm":
                self.move_paper(operands)
            case "BT":
                self._begin_line(_PLAIN)
            case "Tm":
                self._begin_line(_matrix(operands))
            case "Td" | "TD":
                across, up = float(operands[0]), float(operands[1])
                if operator == "TD":
                    self.style = replace(self.style, leading=-up)
                self._begin_line(_multiply((1, 0, 0, 1, across, up), self.line))
            case "T*":
                self._begin_line(_multiply((1, 0, 0, 1, 0, -self.style.leading), self.line))
            case "Tc" | "Tw" | "TL" | "Tz":
                self.style = _set_spacing(self.style, operator, float(operands[0]))
            case _:
                self._draw_text(operator, operands)

    def move_paper(self, operands: Any) -> None:
        self.style = replace(self.style, paper=_multiply(_matrix(operands), self.style.paper))

    def _begin_line(self, matrix: Matrix) -> None:
        self.line, self.along = matrix, 0.0

    def _draw_text(self, operator: str, operands: Any) -> None:
        if operator == '"':
            self.style = replace(self.style, space=float(operands[0]), letter=float(operands[1]))
        if operator in "'\"":
            self.follow("T*", ())
        drawn, style = operands[-1], self.style
        a, b, _c, _d, e, f = _multiply(self.line, style.paper)
        unit = hypot(a, b) or 1.0
        size = unit * abs(style.size) or 1.0
        # Along the line and across it, whichever way it runs.
        start, height = (e * a + f * b) / unit, (f * a - e * b) / unit
        for piece in drawn if isinstance(drawn, pikepdf.Array) else [drawn]:
            if not isinstance(piece, pikepdf.String):
                self.along -= float(piece) / 1000 * style.size * style.stretch
                continue
            codes, begin = bytes(piece), start + self.along * unit
            width, letters, spaces = style.font.measure(codes)
            self.along += (width * style.size + letters * style.letter + spaces * style.space) * style.stretch
            self.lines.write(style.font.decode(codes), (begin, height), (start + self.along * unit, height), size)


def _set_spacing(style: _Style, operator: str, number: float) -> _Style:
    match operator:
        case "Tc":
            return replace(style, letter=number)
        case "Tw":
            return replace(style, space=number)
        case "TL":
            return replace(style, leading=number)
    return replace(style, stretch=number / 100)


def _matrix(numbers: Any) -> Matrix:
    a, b, c, d, e, f = (float(one) for one in numbers)
    return a, b, c, d, e, f


def _multiply(one: Matrix, other: Matrix) -> Matrix:
    a, b, c, d, e, f = one
    g, h, i, j, k, m = other
    return a * g + b * i, a * h + b * j, c * g + d * i, c * h + d * j, e * g + f * i + k, e * h + f * j + m


def _draw(drawn: Any, resources_of: Any, pen: _Pen, depth: int) -> None:
    """Follow the pen over a page, or over a drawing that it uses."""
    resources = resources_of.get(Name.Resources, {})
    fonts, drawings = resources.get(Name.Font, {}), resources.get(Name.XObject, {})
    known: dict[str, Font] = {}
    for step in pikepdf.parse_content_stream(_bounded(drawn), _OPERATORS):
        operator, operands = str(step.operator), step.operands
        if operator == "Tf":
            name = str(operands[0])
            font = known[name] = known.get(name) or read_font(fonts.get(name))
            pen.style = replace(pen.style, font=font, size=float(operands[1]))
        elif operator != "Do":
            pen.follow(operator, operands)
        elif depth and (inner := drawings.get(str(operands[0]))) is not None and inner.get(Name.Subtype) == Name.Form:
            style, kept, pen.kept = pen.style, pen.kept, []
            pen.move_paper(inner.get(Name.Matrix, _PLAIN))
            _draw(inner, inner if Name.Resources in inner else resources_of, pen, depth - 1)
            pen.style, pen.kept = style, kept


def _bounded(drawn: Any) -> Any:
    """Return what is drawn; raise Unreadable if it unpacks to more than any page needs."""
    contents = drawn if isinstance(drawn, pikepdf.Stream) else drawn.get(Name.Contents, [])
    parts = list(contents) if isinstance(contents, pikepdf.Array) else [contents]
    if sum(len(one.read_bytes()) for one in parts if isinstance(one, pikepdf.Stream)) > MOST_PAGE:
        raise Unreadable("too-big")
    return drawn if isinstance(drawn, pikepdf.Stream) else pikepdf.Page(drawn)
