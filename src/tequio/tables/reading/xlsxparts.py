"""What XLSX keeps of a sheet apart from its rows: merged cells, links, comments, text boxes and pictures."""

from __future__ import annotations

import html
import posixpath
import re
from collections.abc import Iterator
from typing import IO

from tequio.tables.reading.grid import GridSeen
from tequio.tables.reading.layout import Span
from tequio.tables.reading.links import MOST_LINKS
from tequio.tables.reading.marks import COMMENT, PICTURE, TEXT_BOX, Marks
from tequio.tables.reading.package import Package, too_big

LAST_COLUMN = 16_384
_MOST_SPANS = 200_000
_MOST_LETTERS = 100_000_000  # of the addresses of one sheet
_LONGEST_TAG = 1 << 16
_TAG = re.compile(rb"<(?:[\w.-]+:)?(mergeCell|hyperlink)\s((?:[^<>\"']|\"[^<\"]*+\"|'[^<']*+')*+)>")
_ATTRIBUTE = re.compile(r"""(?<![\w.-])(ref|id|location|tooltip)\s*+=\s*+(?:"([^"]*+)"|'([^']*+)')""")
_RANGE = re.compile(r"\$?([A-Z]+)\$?(\d+)(?::\$?([A-Z]+)\$?(\d+))?")
_ANCHORS = {"twoCellAnchor", "oneCellAnchor", "absoluteAnchor"}

Relations = dict[str, tuple[str, str]]
"""By id: the kind, and the part; of a link, its address."""


def read_relations(package: Package, part: str) -> Relations:
    """Return what a part refers to. Links to elsewhere are not followed."""
    folder, name = posixpath.split(part)
    found: Relations = {}
    letters = 0

    def start(tag: str, attributes: dict[str, str]) -> None:
        nonlocal letters
        kind, target = attributes.get("Type", ""), attributes.get("Target", "")
        letters += len(target) + len(kind)
        if len(found) > MOST_LINKS or letters > _MOST_LETTERS:
            raise too_big()
        if kind.endswith("/hyperlink"):
            found[attributes.get("Id", "")] = ("/hyperlink", target)
        elif tag == "Relationship" and attributes.get("TargetMode", "") != "External":
            found[attributes.get("Id", "")] = (
                kind,
                posixpath.normpath(posixpath.join("/", folder, target)).lstrip("/"),
            )

    where = posixpath.join(folder, "_rels", f"{name}.rels")
    if package.has(where):
        package.read(where, start=start)
    return found


def survey_sheet(package: Package, part: str, seen: GridSeen, copy: IO[bytes]) -> None:
    """Note all of it before the rows are read: merged cells and links stand at the end of a sheet."""
    relations = read_relations(package, part) if seen.marks.is_kept else {}
    merged = 0
    for tag, said in _find_tags(package.chunks(part), seen, copy):
        if (span := _parse_range(said.get("ref", ""))) is None:
            continue
        if tag == b"mergeCell":
            merged += 1
            if merged > _MOST_SPANS:
                raise too_big()
            if ":" in said["ref"]:
                seen.spans.setdefault(span.top, []).append(span)
        elif address := relations.get(said.get("id", ""), ("", ""))[1]:
            place = html.unescape(said.get("location", ""))
            seen.links.is_expected = True
            seen.links.add(span, (address, f"#{place}") if place else (address,))
        elif said.get("tooltip") and not said.get("location"):  # it leads nowhere: INEGI tells a figure's error so
            seen.marks.add(COMMENT, span.top, span.left)
    _read_overlays(package, relations, seen.marks)


def _read_overlays(package: Package, relations: Relations, marks: Marks) -> None:
    commented: set[tuple[int, int]] = set()
    for kind, target in sorted(set(relations.values())):
        if kind.endswith(("/comments", "/threadedComment")) and package.has(target):
            _read_comments(package, target, commented)
        elif kind.endswith("/drawing") and package.has(target):
            drawing = _Drawing(marks)
            package.read(target, start=drawing.start, end=drawing.end, text=drawing.text)
    for row, column in commented:
        marks.add(COMMENT, row, column)


def _find_tags(chunks: Iterator[bytes], seen: GridSeen, copy: IO[bytes]) -> Iterator[tuple[bytes, dict[str, str]]]:
    rest = b""
    for piece in chunks:
        copy.write(piece)  # to unpack it again would take longer
        text = rest + piece
        end = 0
        has_word = b"yperlink" in text
        if b"HYPERLINK(" in text or (has_word and b"yperlink(" in text):
            seen.links.is_expected = True
        for match in _TAG.finditer(text) if has_word or b"mergeCell" in text else ():
            end = match.end()
            yield (
                match[1],
                {name: one or other for name, one, other in _ATTRIBUTE.findall(match[2].decode(errors="replace"))},
            )
        rest = text[max(end, text.rfind(b"<"), len(text) - _LONGEST_TAG) :]


def _parse_range(text: str) -> Span | None:
    if not (found := _RANGE.fullmatch(text)):
        return None
    first, top, last, bottom = found.groups()
    span = Span(read_whole(top), column_of(first), read_whole(bottom or top), column_of(last or first))
    return span if 0 <= span.left <= span.right and 0 < span.top <= span.bottom else None


def _read_comments(package: Package, part: str, cells: set[tuple[int, int]]) -> None:
    """Add the cells that have one. A threaded comment also stands among the old ones, for older programs."""

    def start(name: str, attributes: dict[str, str]) -> None:
        if name in {"comment", "threadedComment"} and (span := _parse_range(attributes.get("ref", ""))):
            cells.add((span.top, span.left))
            if len(cells) > MOST_LINKS:
                raise too_big()

    package.read(part, start=start)


class _Drawing:
    """Takes the XML of a drawing. A chart says nothing that the cells do not, and neither does a line."""

    def __init__(self, marks: Marks) -> None:
        self.marks = marks
        self.corner: dict[str, int] = {}
        self.code = self.inside = ""
        self.fallbacks = 0  # what older programs show in place of a slicer or a new kind of chart

    def start(self, name: str, _attributes: dict[str, str]) -> None:
        self.inside = name
        self.fallbacks += name == "Fallback"
        if name in _ANCHORS:
            self.corner, self.code = {}, ""
        elif name in {"pic", "compatExt"} and not self.fallbacks:
            self.code = self.code or PICTURE

    def text(self, text: str) -> None:
        if self.inside in {"row", "col"}:
            self.corner.setdefault(self.inside, read_whole(text.strip()))
        elif self.inside == "t" and text.strip() and not self.fallbacks:
            self.code = TEXT_BOX

    def end(self, name: str) -> None:
        self.inside = ""
        self.fallbacks -= name == "Fallback"
        if name in _ANCHORS and self.code:
            self.marks.add(self.code, self.corner.get("row", 0) + 1, min(self.corner.get("col", 0), LAST_COLUMN - 1))


def column_of(letters: str) -> int:
    """Return the place of a column that is called by letters, from 0; -1 if there is none."""
    place = 0
    if not letters or len(letters) > 3:
        return -1
    for letter in letters:
        if not "A" <= letter <= "Z":
            return -1
        place = place * 26 + ord(letter) - 64
    return place - 1 if place <= LAST_COLUMN else -1


def read_whole(text: str | None) -> int:
    """Return a whole number that an attribute holds, 0 for anything else."""
    return int(text) if text and text.isascii() and text.isdecimal() and len(text) < 12 else 0


def is_hidden(attributes: dict[str, str], size: str) -> bool:
    """Say whether a row or a column is hidden, or has no `size`: ht, or width."""
    return attributes.get("hidden") in {"1", "true"} or attributes.get(size) in {"0", "0.0"}
