"""A drawing and the words around it, as an SVG that needs no other file."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterable, Sequence
from typing import Any

from django.template.loader import render_to_string

TITLE, TEXT, NOTE = 28, 20, 15  # sizes of letters
_WIDTH, _LETTER, _MARGIN = 952, 0.62, 24  # a letter is at most about so wide, as a part of its size
_UNWRITABLE = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")  # in XML


class Lines:
    """Lines of text, one below the other: SVG breaks none by itself."""

    def __init__(self) -> None:
        self.written: list[dict[str, Any]] = []
        self.y, self.top, self.room = _MARGIN // 2, 0, 0

    def add(self, text: str, size: int, tone: str = "") -> None:
        """Write a text, behind a square of its tone if it has one."""
        for line in textwrap.wrap(text, int(_WIDTH / size / _LETTER)):
            self.y += size * 7 // 5
            told = {"text": line, "size": size, "tone": tone, "is_title": size == TITLE}
            self.written.append(told | {"x": _MARGIN + 30 * bool(tone), "y": self.y})

    def add_row(self, marks: Iterable[tuple[str, str, int]]) -> None:
        """Write a legend side by side: of each mark its text, its tone, and its width if it is a dot."""
        x = _WIDTH
        for text, tone, dot in marks:
            length = round(len(text) * NOTE * _LETTER) + 44
            if x + length > _WIDTH:
                x, self.y = 0, self.y + 32
            self.written.append(
                {"text": text, "size": NOTE, "tone": tone, "dot": dot, "x": x + _MARGIN + 30, "y": self.y}
            )
            x += length
        self.skip()

    def skip(self) -> None:
        """Leave half a line empty."""
        self.y += _MARGIN // 2

    def leave_room(self, height: int) -> None:
        """Let the drawing stand here."""
        self.skip()
        self.top, self.room, self.y = self.y, height, self.y + height

    def write_svg(self, title: str, drawing: dict[str, Any], paths: Sequence[dict[str, Any]]) -> str:
        """Return the file. Each of `paths` has its `colour`, or is a picture (`href`) or a name (`text`)."""
        told = {"title": title, "drawing": drawing, "paths": paths, "lines": self.written, "top": self.top}
        told |= {"room": self.room, "height": self.y + _MARGIN}
        return _UNWRITABLE.sub(" ", render_to_string("catalogue/maps/picture.svg", told))
