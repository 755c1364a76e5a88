"""What every chart is drawn on. In a page its paints are classes of plots.css; in a file they are colours."""

from __future__ import annotations

import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import lru_cache
from html import escape

from tequio.kit.tones import TONE_COLOURS
from tequio.lab.plots.queries.columns import Series

NARROW, WIDE = 320, 640
SIZE, LINE = 14, 17  # of letters, and of a line of them
DYES = ("#3f6aa6", "#bf820f", "#8f2438", "#3a9c84", "#33291f", "#9a9084")
COLOURS = {"paper": "#ffffff", "ink": "#211c18", "soft": "#544b43", "grid": "#e4dccf", "edge": "#8d8376"}
COLOURS |= {f"d{n}": one for n, one in enumerate(DYES)} | {f"t{n}": one for n, one in enumerate(TONE_COLOURS)}
# A series has a shape as well as a dye: circle, triangle, square, rhombus, cross, and a triangle on its head.
_SHAPES = (
    "m-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0z",
    "m0-6.5 6 11h-12z",
    "m-4.5-4.5h9v9h-9z",
    "m0-6 5.5 6-5.5 6-5.5-6z",
    "m-2-5.5h4v3.5h3.5v4h-3.5v3.5h-4v-3.5h-3.5v-4h3.5z",
    "m0 6 5.5-10h-11z",
)
# How wide the letters of our text font are at most, as a part of their size.
_LETTERS = {
    0.29: " !'(),.:;ijl\N{NO-BREAK SPACE}¡·",
    0.38: "-I[]ftr/“”",
    0.52: 'cszJ"?_*aekvxy«»–',
    0.58: "$+0123456789<=>EFLSTYZbdghnopqu−",
    0.66: "#ABCKPRVX",
    0.78: "&DGHUNOQw…",
    0.9: "%@MWm",
}
_WIDTHS = {letter: width for width, letters in _LETTERS.items() for letter in letters}
BOLDER = 1.07
Point = tuple[float, float]


@lru_cache(maxsize=1024)
def _measure_letter(letter: str) -> float:
    return SIZE * _WIDTHS.get(unicodedata.normalize("NFD", letter)[0], 1.25)


@lru_cache(maxsize=1024)
def measure_text(text: str) -> float:
    """Return about how wide a text is, rather more than less."""
    return sum(map(_measure_letter, text))


def _count_fitting(text: str, room: float) -> int:
    for count, letter in enumerate(text):
        room -= _measure_letter(letter)
        if room < -0.01:
            return max(count, 1)
    return len(text)


def wrap_text(text: str, room: float, most: int = 2) -> list[str]:
    """Break a text into so many lines at most. The last loses its middle: long names often differ at their end."""
    lines: list[str] = []
    while (count := _count_fitting(text, room)) < len(text):
        if len(lines) == most - 1:
            head, tail = (_count_fitting(one, (room - SIZE) / 2) for one in (text, text[::-1]))
            return [*lines, f"{text[:head].rstrip()}…{text[-tail:].lstrip()}"]
        end = space if (space := text.rfind(" ", 0, count + 1)) > 0 else count
        lines.append(text[:end])
        text = text[end:].lstrip()
    return [*lines, text] if text else lines


def trace_points(points: Iterable[Point]) -> str:
    """Return the path through some points."""
    return "M" + " ".join(f"{x:.1f},{y:.1f}" for x, y in points)


@dataclass
class Canvas:
    """A drawing that grows downwards: `y` is where it ends. At each of its `stops` the script tells one of `tips`."""

    width: float
    is_file: bool = False
    y: float = 0
    parts: list[str] = field(default_factory=list)
    stops: list[list[int]] = field(default_factory=list)
    tips: list[list[str]] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)

    def paint(self, fill: str, stroke: str = "") -> str:
        """Return the attributes that give an element its colours."""
        if self.is_file:
            return f'fill="{COLOURS.get(fill, "none")}"' + (f' stroke="{COLOURS[stroke]}"' if stroke else "")
        return f'class="f-{fill or "none"}' + (f' s-{stroke}"' if stroke else '"')

    def add_path(self, path: str, fill: str = "", stroke: str = "", more: str = "") -> None:
        """Draw a path; `more` holds further attributes."""
        self.parts.append(f'<path d="{path}" {self.paint(fill, stroke)} {more}/>')

    def add_rule(self, start: Point, end: Point, stroke: str = "grid", more: str = "") -> None:
        """Draw a straight line."""
        self.add_path(trace_points((start, end)), "", stroke, more)

    def add_box(self, x: float, y: float, width: float, height: float, fill: str) -> None:
        """Draw a bar."""
        box = f'x="{x:.1f}" y="{y:.1f}" width="{width:.1f}" height="{height:.1f}"'
        self.parts.append(f"<rect {box} {self.paint(fill)}/>")

    def add_mark(self, x: float, y: float, number: int, fill: str = "", more: str = "") -> None:
        """Draw the shape of a series."""
        self.add_path(f"M{x:.1f},{y:.1f}{_SHAPES[number]}", fill or f"d{number}", "" if fill else "paper", more)

    def add_text(self, x: float, y: float, text: str, fill: str = "ink", anchor: str = "", more: str = "") -> None:
        """Write a line whose middle is at the height `y`."""
        more += f' text-anchor="{anchor}"' if anchor else ""
        self.parts.append(f'<text x="{x:.1f}" y="{y + 4.6:.1f}" {self.paint(fill)} {more}>{escape(text)}</text>')

    def add_lines(self, text: str, fill: str = "soft", most: int = 2, *, size: int = SIZE, bold: bool = False) -> None:
        """Write a paragraph at the end."""
        more = ('font-weight="600"' if bold else "") + (f' font-size="{size}"' if size != SIZE else "")
        for line in wrap_text(text, self.width * SIZE / size / (BOLDER if bold else 1), most):
            self.add_text(1, self.y + size - 4, line, fill, more=more)
            self.y += size + 4

    def add_callout(self, x: float, y: float, text: str) -> None:
        """Write over the drawing, with a halo that keeps lines away from the letters."""
        half = measure_text(text) * BOLDER / 2
        at = f'x="{min(max(x, half), self.width - half):.1f}" y="{y + 4.6:.1f}" text-anchor="middle" font-weight="600"'
        halo = f'{self.paint("ink", "paper")} stroke-width="3" paint-order="stroke"'
        self.parts.append(f"<text {at} {halo}>{escape(text)}</text>")

    def add_stop(self, tip: list[str], x: float, y: float, width: float = 0, height: float = 0) -> None:
        """Name a point, a line or a box that the script can tell about."""
        self.stops.append([round(x), round(y), round(width), round(height)])
        self.tips.append(tip)

    @contextmanager
    def group_series(self, number: int, *, is_key: bool = False) -> Iterator[None]:
        """Hold together what is drawn of a series; pointing at its key highlights it."""
        self.parts.append(f'<g data-series="{number}"' + (' data-key="">' if is_key else ">"))
        yield
        self.parts.append("</g>")

    def add_legend(self, series: Sequence[Series]) -> None:
        """Name each of several series beside its shape."""
        if len(series) < 2:
            return
        x = 0.0
        for number, one in enumerate(series):
            if x and x + 18 + measure_text(one.name) > self.width:
                x, self.y = 0, self.y + 24
            with self.group_series(number, is_key=True):
                self.add_mark(x + 6, self.y + 14, number)
                for n, line in enumerate(wrap_text(one.name, self.width - 18, 3)):
                    self.y += LINE if n else 0
                    self.add_text(x + 17, self.y + 14, line)
            x += measure_text(one.name) + 30
        self.y += 28

    def add_canvas(self, other: Canvas, x: float, y: float) -> None:
        """Lay another drawing on this one."""
        self.parts += [f'<g transform="translate({x:.0f} {y:.0f})">', *other.parts, "</g>"]
        self.stops += [[left + round(x), top + round(y), *size] for left, top, *size in other.stops]
        self.tips += other.tips
        self.y = max(self.y, y + other.y)
