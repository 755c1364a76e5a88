"""What both writers share: where each comment stands in its paragraph, how rows make tables, and the zip."""

from __future__ import annotations

import zipfile
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from io import BytesIO
from itertools import groupby
from xml.sax.saxutils import escape

from tequio.paper.manuscripts.flow import LABEL
from tequio.paper.manuscripts.parts import BOOKMARK, PICTURE, TITLE, Manuscript, Note, Part
from tequio.paper.package import writable
from tequio.paper.richtext import Run, join_words, link_runs, parse_line, parse_picture
from tequio.paper.writing import Photo

DECLARATION = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
INK, FAINT, ACCENT, LINE, SHADE = "221C17", "5A5047", "1F3F6E", "B9AC9C", "F4EFE6"


@dataclass(frozen=True)
class Numbered:
    """A comment or a reply, with its number in the file and that of the comment that it answers."""

    number: int
    note: Note
    parent: int | None = None


@dataclass(frozen=True)
class Edge:
    """Where a comment begins or ends."""

    one: Numbered
    is_start: bool


@dataclass(frozen=True)
class Placed:
    """A part with the name of its bookmark, and the words and edges of each of its cells; only a row has several.

    Of a `photo`, the words are its caption.
    """

    style: str
    bookmark: str
    cells: list[list[str | Run | Edge]]
    photo: Photo | None = None

    @property
    def pieces(self) -> list[str | Run | Edge]:
        """Those of all its cells, as one line."""
        return [piece for cell in self.cells for piece in (" ", *cell)][1:]


def number_notes(manuscript: Manuscript) -> list[Numbered]:
    """Return each comment, followed by its replies."""
    found: list[Numbered] = []
    for note in manuscript.notes:
        first = len(found) + 1
        found.append(Numbered(first, note))
        for reply in note.replies:
            beside = replace(reply, anchor=note.anchor, quote=note.quote, is_resolved=note.is_resolved)
            found.append(Numbered(len(found) + 1, beside, first))
    return found


def group_parts(manuscript: Manuscript, notes: Sequence[Numbered]) -> Iterator[tuple[str, list[Placed]]]:
    """Yield the title, and then the parts in runs of one style: a run of rows is a table, one of items a list."""
    anchors = {part.anchor for part in manuscript.parts}
    beside: dict[str, list[Numbered]] = {}
    for one in notes:
        beside.setdefault(one.note.anchor if one.note.anchor in anchors else "", []).append(one)
    label = manuscript.label and LABEL + manuscript.label
    yield TITLE, [_place_notes(Part(TITLE, manuscript.title), label, beside.pop("", []))]
    for style, run in groupby(manuscript.parts, lambda part: part.style):
        yield style, [_place_part(one, beside.get(one.anchor, []), manuscript.pictures) for one in run]


def _place_part(part: Part, notes: Sequence[Numbered], pictures: Mapping[str, bytes]) -> Placed:
    """A picture whose bytes are not at hand leaves its words."""
    bookmark = part.anchor and BOOKMARK + part.anchor
    if part.style != PICTURE:
        return _place_notes(part, bookmark, notes)
    if (line := parse_picture(part.shaped)) and line.reference in pictures:
        photo = Photo(pictures[line.reference], line.text, line.text, line.credit)
        return replace(_place_notes(Part(PICTURE, line.text), bookmark, notes), photo=photo)
    return _place_notes(Part(PICTURE, f"[{part.text}]"), bookmark, notes)


def _place_notes(part: Part, bookmark: str, notes: Sequence[Numbered]) -> Placed:
    """Cut a part at the edges of its comments: each covers its quote, or all, as far as the end of a cell.

    One on a footnote covers the paragraph that calls it: word processors hold none at the foot of a page.
    """
    shaped = [run for cell in part.shaped.split("\t") for run in (Run("\t"), *link_runs(parse_line(cell)))][1:]
    runs = shaped if part.shaped else [Run(part.text)]
    text, edges = join_words(runs), []
    for one in notes:
        start = text.find(one.note.quote) if one.note.quote else -1
        start, end = (start, start + len(one.note.quote)) if start >= 0 else (0, len(text))
        end = start + len(text[start:end].split("\t")[0])
        edges += [(start, 0, Edge(one, True)), (end, 1, Edge(one, False))]
    cells: list[list[str | Run | Edge]] = [[]]
    for piece in _cut_runs(runs, deque((at, edge) for at, _, edge in sorted(edges, key=lambda each: each[:2]))):
        if isinstance(piece, Run) and piece == Run(piece.text):
            first, *more = piece.text.split("\t")
            cells[-1].append(first)
            cells += [[words] for words in more]
        else:
            cells[-1].append(piece)
    return Placed(part.style, bookmark, cells)


def _cut_runs(runs: Sequence[Run], edges: deque[tuple[int, Edge]]) -> Iterator[Run | Edge]:
    """Yield runs, and each edge before the letter that it counts."""
    start = 0
    for run in runs:
        done = 0
        while edges and edges[0][0] < start + len(run.text):
            at, edge = edges.popleft()
            yield from [replace(run, text=run.text[done : at - start])] * (at - start > done)
            yield edge
            done = at - start
        yield replace(run, text=run.text[done:])
        start += len(run.text)
    yield from (edge for _at, edge in edges)


def escape_words(words: str) -> str:
    """Return words as XML holds them, in an element or between double quotes."""
    return escape(writable(words), {'"': "&quot;"})


def write_zip(files: Mapping[str, str | bytes]) -> bytes:
    """Return a package, the same bytes each time; OpenDocument wants its `mimetype` as it is.

    Text is XML that lacks its declaration; bytes are a whole part.
    """
    held = BytesIO()
    with zipfile.ZipFile(held, "w") as package:
        for name, body in files.items():
            if name == "mimetype" or name.endswith((".png", ".jpeg")):
                package.writestr(zipfile.ZipInfo(name), body, zipfile.ZIP_STORED)
            else:
                whole = DECLARATION + body if isinstance(body, str) else body
                package.writestr(zipfile.ZipInfo(name), whole, zipfile.ZIP_DEFLATED)
    return held.getvalue()
