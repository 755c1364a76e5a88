"""A Word or OpenDocument text that comes back, with its comments and tracked changes, and without anybody's name."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from tequio.kit.text import fold
from tequio.paper import reading
from tequio.paper.manuscripts import from_docx, from_odt, from_pdf
from tequio.paper.manuscripts.edits import Stretch, cut_paragraphs, find_stretches, widen_to_words
from tequio.paper.manuscripts.flow import DELETED, INSERTED, LABEL, Flow, Laid, Remark
from tequio.paper.manuscripts.parts import Comment, Copy, Edit
from tequio.paper.manuscripts.shaping import list_paragraphs, shape_part
from tequio.paper.package import Package, Unreadable
from tequio.paper.pdfs import reader as pdfs
from tequio.paper.pdfs.stored import read_content

MOST_REMARKS = 10_000  # comments, and as many changes
NO_NAME = "[…]"
_LONGEST_NAME = 8  # words
_SHORTEST_NAME = 3  # letters
_LONGEST_QUOTE = 1_000
_MINUTE = re.compile(r"[1-9]\d{3}-\d\d-\d\dT\d\d:\d\d")
_WORD = re.compile(r"\w+")


def read_copy(data: bytes, *, is_rich: bool = False) -> Copy:
    """Read a .docx or an .odt, whatever it is called. Raises Unreadable, and nothing else: "unknown" for any other.

    If it `is_rich`, its parts keep their shape, and it has its pictures.
    """
    if not data.startswith(b"PK\x03\x04"):
        raise Unreadable("encrypted" if data.startswith(reading.OLD_OFFICE) else "unknown")
    return _make_copy(*read_text(Package(data), Flow(is_rich=is_rich)))


def read_pdf_copy(data: bytes, *, seconds: int = pdfs.SECONDS) -> Copy:
    """Read the text of a PDF, and none of its notes in the margin. Raises Unreadable, also after so many seconds."""
    return _make_copy(from_pdf.read_flow(read_content(pdfs.extract(data, seconds=seconds))[0]), [])


def read_text(package: Package, flow: Flow | None = None) -> tuple[Flow, list[Remark]]:
    """Read the flow of either, and its comments."""
    kind = reading.kind_of(package)
    if kind not in ("docx", "odt"):
        raise Unreadable("unknown")
    try:
        return from_docx.read_flow(package, flow) if kind == "docx" else from_odt.read_flow(package, flow)
    except RecursionError as error:
        raise Unreadable("too-deep") from error


def _make_copy(flow: Flow, remarks: Sequence[Remark]) -> Copy:
    laid = list_paragraphs(flow, INSERTED)
    found = [shape_part(each) for each in laid]
    numbers, count = [], 0
    for part in found:
        count += part is not None
        numbers.append((count - 1 if count else None, part is not None))
    stretches = [(n, stretch) for n, each in enumerate(laid) for stretch in find_stretches(each)]
    if max(len(remarks), len(stretches)) > MOST_REMARKS:
        raise Unreadable("too-big")
    before = tuple(filter(None, found))
    authors = [*(each.author for each in remarks), *(each.track.author for _, each in stretches)]
    people = _People(authors, "\n".join(part.text for part in before))
    edits: list[Edit] = []
    for n, stretch in stretches:
        made = list(_word_edits(laid[n].words if numbers[n][1] else "", stretch, numbers[n][0], people))
        flow.losses["blank-change"] += not made
        edits += made
    labels = (each.value for each in flow.pieces if each.kind == "bookmark" and each.value.startswith(LABEL))
    return Copy(
        before,
        tuple(filter(None, map(shape_part, list_paragraphs(flow, DELETED)))),
        _place_comments(remarks, _find_ranges(laid, numbers), people),
        tuple(edits),
        dict(sorted((+flow.losses).items())),
        next(labels, "").removeprefix(LABEL),
        flow.pictures,
    )


class _People:
    """Who wrote in a file: each is a number, and their names are struck from what they say, as in "Reply to …".

    A name that the text itself has, such as that of an office, stays.
    """

    def __init__(self, authors: Sequence[str], text: str) -> None:
        self.voices = {name: number for number, name in enumerate(dict.fromkeys(authors), 1)}
        names = (tuple(_WORD.findall(fold(each))[:_LONGEST_NAME]) for each in self.voices)
        self._names = {each for each in names if len("".join(each)) >= _SHORTEST_NAME}
        self._firsts = {each[0] for each in self._names}
        self._names -= {name for name, _start, _end in self._find_names(text)}

    def strike_names(self, text: str) -> str:
        """Return words without the names."""
        kept, at = [], 0
        for _name, start, end in self._find_names(text):
            kept += [text[at:start], NO_NAME] if start >= at else []
            at = max(at, end)
        return "".join(kept) + text[at:]

    def _find_names(self, text: str) -> Iterator[tuple[tuple[str, ...], int, int]]:
        """Yield each name with its place, whatever its case and accents."""
        found = list(_WORD.finditer(text)) if self._names else []
        words = [fold(each[0]) for each in found]
        for at in (at for at, word in enumerate(words) if word in self._firsts):
            for end in range(at + 1, min(at + _LONGEST_NAME, len(words)) + 1):
                if (name := tuple(words[at:end])) in self._names:
                    yield name, found[at].start(), found[end - 1].end()


def _word_edits(words: str, stretch: Stretch, part: int | None, people: _People) -> Iterator[Edit]:
    above, inside, below = cut_paragraphs(words, stretch)
    base = Edit(part, "", "", people.voices[stretch.track.author], _to_minute(stretch.track.dated))
    if above.strip():
        higher = part if not words else part - 1 if part else None
        yield replace(base, part=higher, new=people.strike_names(_break_lines(above)), is_paragraph=True)
    lead, old, new = widen_to_words(words, stretch.start, stretch.end, inside)
    if old.split() != new.split():
        yield replace(base, old=old, new=people.strike_names(_break_lines(new)), lead=lead)
    if below.strip():
        yield replace(base, new=people.strike_names(_break_lines(below)), is_paragraph=True)


def _break_lines(words: str) -> str:
    lines = (line.strip() for line in re.sub(r"\n?\t", " | ", words).replace("\f", "\n").split("\n"))
    return "\n".join(filter(None, lines))


def _find_ranges(laid: Sequence[Laid], numbers: Sequence[tuple[int | None, bool]]) -> dict[str, tuple[int | None, str]]:
    """Return the part and the words of each comment; of one over several paragraphs, those of the first with any."""
    marks: dict[tuple[str, str], tuple[int, int]] = {}
    for n, each in enumerate(laid):
        for at, piece in each.placed:
            marks.setdefault((piece.kind, piece.value), (n, at))
    ranges = {}
    for name in {value for kind, value in marks if kind in ("start", "end")}:
        n, start = marks.get(("start", name)) or marks["end", name]
        last, end = marks.get(("end", name), (n, start))
        if n < last and not laid[n].words[start : start + _LONGEST_QUOTE].strip() and (last > n + 1 or end):
            n, start = n + 1, 0
        quote = laid[n].words[start : min(end if n >= last else len(laid[n].words), start + _LONGEST_QUOTE)]
        ranges[name] = (numbers[n][0], quote.replace("\n\t", "\t").strip() if numbers[n][1] else "")
    return ranges


def _place_comments(
    remarks: Sequence[Remark], ranges: dict[str, tuple[int | None, str]], people: _People
) -> tuple[Comment, ...]:
    """Return the comments; a reply stands where the comment that it answers does."""
    said = [each for each in remarks if each.text]
    numbers = {each.name: n for n, each in enumerate(said)}
    comments = []
    for each in said:
        parent = numbers.get(each.parent) if each.parent != each.name else None
        first = each if parent is None else said[parent]
        part, quote = ranges.get(first.name, (None, ""))
        text, voice = people.strike_names(each.text), people.voices[each.author]
        is_resolved = each.is_resolved or first.is_resolved
        comments.append(Comment(text, voice, _to_minute(each.dated), part, quote, parent, is_resolved))
    return tuple(comments)


def _to_minute(dated: str) -> str:
    found = _MINUTE.match(dated)
    return found[0] if found else ""
