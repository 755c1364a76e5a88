"""Paragraphs as a page shows them: each with its own footnotes below it, so that they are commented on with it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from django.utils.html import format_html_join

from tequio.drafting.shapes import find_picture, parse_cells
from tequio.drafting.vocab import Line, Style
from tequio.files.models import File
from tequio.web.richtext import Notes, render_line, render_picture


class Cell(NamedTuple):
    """Some words and the footnotes that they call, both safe to put on a page."""

    words: str
    notes: str = ""


def show_cells(line: Line, notes: Notes, pictures: Mapping[str, File]) -> list[Cell]:
    """Return the cells of a line; only a row has several. `pictures` are those that this reader may see."""
    if not line.shaped:
        return [Cell(words) for words in line.text.split("\t")]
    if picture := find_picture(line):
        return [Cell(render_picture(picture, pictures.get(picture.reference)))]
    return [Cell(render_line(words, notes), notes.render()) for words in line.shaped.split("\t")]


def show_line(line: Line, notes: Notes, pictures: Mapping[str, File]) -> str:
    """Return a line by itself: its cells, and below them their footnotes."""
    cells = show_cells(line, notes, pictures)
    return format_html_join("\t", "{}", ((one,) for part in zip(*cells, strict=True) for one in part if one))


def count_notes(lines: Iterable[Line]) -> int:
    """Count the footnotes of some lines: those that follow go on from there."""
    noted = (line for line in lines if "^[" in line.shaped and line.style != Style.PICTURE)
    return sum(bool(run.footnote) for line in noted for cell in parse_cells(line) for run in cell)
