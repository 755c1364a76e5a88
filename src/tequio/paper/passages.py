"""People's words, taken back from a Word file or an OpenDocument text of ours that somebody edited.

How a passage is marked: `editable/marks.py`. Whatever else the file says is only handed over, to be compared.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import accumulate, pairwise

from tequio.kit.tongue import Tongue, gettext_noop, sentence, spoken
from tequio.paper import richtext
from tequio.paper.editable import looks, marks
from tequio.paper.manuscripts import parts, shaping
from tequio.paper.manuscripts.flow import DELETED, Flow, Track, find_level
from tequio.paper.manuscripts.reading import read_text
from tequio.paper.package import Package, Unreadable, attribute, relations
from tequio.paper.reading import OLD_OFFICE
from tequio.paper.writing import POINT, tidy_passage

MOST_PASSAGES = 2_000
_LONGEST_PLACE = 80  # letters of the heading by which a note says where
_BOOKMARK = re.compile(rf"(?:{marks.OPENS}|{marks.CLOSES}|{marks.HEADING})[0-9]+")
_LANGUAGE = re.compile(r"[a-z]{2,3}")
_OWN = marks.OWN_WORDS.lower()
_GENERATED = {name.lower() for name in looks.LOOKS} - {looks.NORMAL.lower(), looks.GAP.lower(), _OWN}
_OBJECT = gettext_noop("In “%(where)s” there is a picture or an object. It was not taken.")
# What a passage cannot hold, by what the readers call it.
_NOTES = {
    "comment": gettext_noop("In “%(where)s” there is a comment in the margin. It was not taken."),
    "picture-not-read": _OBJECT,
    "embedded-not-read": _OBJECT,
    parts.ROW: gettext_noop("In “%(where)s” there is a table among your words. It was not taken."),
    "formula-as-text": gettext_noop("In “%(where)s” there is a formula. Only its letters were taken: check it."),
    "note": gettext_noop("In “%(where)s” there is a footnote. It was not taken."),
    "hidden-words": gettext_noop("In “%(where)s” there are hidden or crossed-out words. They were not taken."),
    "emphasis": gettext_noop("In “%(where)s” the words in bold or italics were taken as plain text."),
    "nested-list": gettext_noop("In “%(where)s” a list inside another was taken as one list."),
    parts.HEADING: gettext_noop("In “%(where)s” a heading among your words was taken as a paragraph."),
    "cropped-picture": gettext_noop("In “%(where)s” there is a picture that was cropped. It was taken whole."),
    "nothing": gettext_noop("In “%(where)s” all the paragraphs of your text were deleted, so it comes back empty."),
}


@dataclass(frozen=True)
class Returned:
    """What came back. A passage that can no longer be told from its neighbours is not among `passages`.

    `pictures` are the unchecked bytes of those that rich passages name, each by a reference that begins with "new-".
    Whoever keeps the text calls `match_pictures`, keeps those that are left, and then calls `rename_pictures`.
    """

    mark: str
    passages: dict[str, str]
    outside: tuple[str, ...]
    notes: tuple[str, ...]
    pictures: Mapping[str, bytes] = field(default_factory=dict, repr=False)

    def match_pictures(self, kept: Mapping[str, bytes]) -> Returned:
        """Return it with their own references for the pictures that went out: `kept` has their bytes by those."""
        return self.rename_pictures(shaping.match_pictures(self.pictures, kept))

    def rename_pictures(self, references: Mapping[str, str]) -> Returned:
        """Return it with other references for some of its pictures, which are no longer among `pictures`."""
        return replace(
            self,
            passages={key: shaping.rename_pictures(text, references) for key, text in self.passages.items()},
            pictures={name: image for name, image in self.pictures.items() if name not in references},
        )


def read_passages(data: bytes, tongue: Tongue | None = None, *, is_rich: bool = False) -> Returned:
    """Read a .docx or an .odt, whatever it is called. Raises Unreadable, and nothing else.

    Its notes are said by `tongue`, or else in the language of the paper. If it `is_rich`, its passages are in the
    notation of `richtext.py`. What stands `outside` is always plain, but compare it only with that of a like reading.
    """
    package, flow = _open_package(data), _Noting(is_rich=is_rich)
    try:
        read_text(package, flow)
    except Unreadable as error:
        raise (Unreadable("no-text") if error.code == "unknown" else error) from None
    told = _read_properties(package)
    mark, keys = marks.read_property(told, "mark"), _list_keys(told)
    if not (mark or keys):
        raise Unreadable("foreign")
    found = list(_list_paragraphs(flow))
    places = _Places(found).find_all(list(keys), marks.read_property(told, "last"))
    language = _LANGUAGE.match(marks.read_property(told, "language").lower())
    tongue = tongue or spoken(language[0] if language else "es")
    inside = {at for place in places.values() for at in place}
    texts = (cell for at, one in enumerate(found) if at not in inside for cell in re.split("[\t\n]", one.text))
    levels = (0 if at in inside else one.level for at, one in enumerate(found))
    above = list(accumulate(levels, lambda last, level: level or last, initial=0))
    passages = {
        keys[n]: _join_words(found[at.start : at.stop], marks.read_property(told, f"prompt{n}"), above[at.start])
        for n, at in places.items()
    }
    named = (one.reference for text in passages.values() if is_rich for one in richtext.list_pictures(text))
    return Returned(
        mark,
        passages,
        tuple(filter(None, map(tidy_passage, texts))),
        tuple(dict.fromkeys(note for place in places.values() for note in _word_notes(found, place, tongue))),
        {name: flow.pictures[name] for name in named if name in flow.pictures},
    )


def _open_package(data: bytes) -> Package:
    if data.startswith(b"PK\x03\x04"):
        return Package(data)
    raise Unreadable("old-word" if data.startswith(OLD_OFFICE) else "pdf" if b"%PDF-" in data[:1024] else "no-text")


def _read_properties(package: Package) -> dict[str, str]:
    """Return the custom properties, wherever its format keeps them."""
    related = relations(package, "").values()
    name = next(
        (target for kind, target, _ in related if kind in ("custom-properties", "customProperties")), "meta.xml"
    )
    told = package.xml(name).iter("{*}property", "{*}user-defined") if package.has(name) else ()
    return {attribute(one, "name") or "": "".join(map(str, one.itertext())).strip() for one in told}


def _list_keys(told: Mapping[str, str]) -> dict[int, str]:
    keys = ((n, marks.read_property(told, f"key{n}")) for n in range(1, min(len(told), MOST_PASSAGES) + 1))
    return {n: key[1:] for n, key in keys if key}


@dataclass
class _Noting(Flow):
    """A flow that also says of each paragraph which styles it has, and what was lost in it."""

    _counted: Counter[str] = field(default_factory=Counter)

    def choose_style(self, names: Sequence[str], outline: int) -> str:
        if not self.depth:
            ours = (name for name in map(str.lower, names) if name in _GENERATED or name.startswith(_OWN))
            self.mark("style", next(ours, ""))
            self.mark("level", str(find_level(names, outline)))
        return super().choose_style(names, outline)

    def end_paragraph(self, style: str, number: str, track: Track) -> None:
        if track.kind != DELETED:
            for lost in [name for name, count in self.losses.items() if count > self._counted[name]]:
                self.mark("lost", lost)
            if style == parts.ROW:
                self.mark("lost", parts.ROW)
        self._counted.update(self.losses - self._counted)
        super().end_paragraph(style, number, track)


@dataclass(frozen=True)
class _Paragraph:
    """A paragraph or a row as it stands once the tracked changes are accepted."""

    kind: str
    text: str
    style: str  # if it is one of ours
    bookmarks: frozenset[str]
    lost: frozenset[str]
    heading: str  # the nearest above
    level: int  # of a heading
    shaped: str | None  # in the notation, if it is rich


def _list_paragraphs(flow: Flow) -> Iterator[_Paragraph]:
    heading = ""
    for laid in shaping.list_paragraphs(flow, DELETED):
        part, pieces = shaping.shape_part(laid), [one for _, one in laid.placed]
        if not (part or pieces):
            continue
        kind, text = (part.style, part.text) if part else (parts.TEXT, "")
        lost = {one.value for one in pieces if one.kind == "lost"}
        lost |= {"comment" for one in pieces if one.kind in ("start", "end")}
        is_heading = kind in (parts.TITLE, *parts.HEADINGS)
        # Of paragraphs that were joined, the style of the first words holds.
        styles = [one.value for at, one in laid.placed if one.kind == "style" and not at]
        levels = [int(one.value) for at, one in laid.placed if one.kind == "level" and not at]
        yield _Paragraph(
            parts.ROW if parts.ROW in lost else parts.HEADING if is_heading else kind,
            text,
            styles[-1] if styles else "",
            frozenset(one.value for one in pieces if one.kind == "bookmark" and _BOOKMARK.fullmatch(one.value)),
            frozenset(lost),
            heading,
            levels[-1] if levels and is_heading else 0,
            shaping.write_line(laid) if flow.is_rich else None,
        )
        heading = text[:_LONGEST_PLACE] if is_heading else heading


class _Places:
    """Which paragraphs are of which passage; none is of two."""

    def __init__(self, found: Sequence[_Paragraph]) -> None:
        self.found = found
        self.taken: set[int] = set()
        self.marked: dict[str, int] = {}
        for at, one in enumerate(found):
            for name in one.bookmarks:
                self.marked.setdefault(name, at)
        carriers = sorted(set(self.marked.values()))
        self.following = dict(zip(carriers, [*carriers[1:], len(found)], strict=False))

    def find_all(self, numbers: Sequence[int], last: str) -> dict[int, range]:
        """Return the place of each passage that has one; `last` names the one that ends with the text."""
        places = {n: self._find_between(n, is_last=str(n) == last) for n in numbers}
        self.taken = {at for place in places.values() for at in place or ()}
        styled = defaultdict(list)
        for at, one in enumerate(self.found):
            if at not in self.taken:
                styled[one.style].append(at)
        for n in [n for n, place in places.items() if place is None]:
            places[n] = self._find_styled(styled[marks.name_own_style(n).lower()])
            self.taken.update(places[n] or ())
        return {n: place for n, place in places.items() if place is not None}

    def _find_between(self, number: int, *, is_last: bool) -> range | None:
        """Return what stands between its bookmarks, unless one is gone or was moved: then others stand between."""
        start = self.marked.get(f"{marks.OPENS}{number}")
        end = len(self.found) if is_last else self.marked.get(f"{marks.CLOSES}{number}")
        if start is None or end is None or self.following.pop(start, None) != end:
            return None
        own = marks.name_own_style(number).lower()
        if any(one.style == own for one in (self.found[start], *self.found[end : end + 1])):
            return None  # a neighbour was joined to it
        is_table = self.found[start].kind == parts.ROW
        start += 1
        while is_table and start < end and self.found[start].kind == parts.ROW:
            start += 1
        return range(start, end)

    def _find_styled(self, own: Sequence[int]) -> range | None:
        """Return the paragraphs of its style, with all that was typed around them, if they still stand together."""
        if not own or not all(self._may_part(at) for one, other in pairwise(own) for at in range(one + 1, other)):
            return None
        start, end = own[0], own[-1] + 1
        while start > 0 and self._is_free(start - 1):
            start -= 1
        while end < len(self.found) and self._is_free(end):
            end += 1
        return range(start, end)

    def _may_part(self, at: int) -> bool:
        """Say whether a paragraph may stand between two of one passage."""
        one = self.found[at]
        is_shaped = one.shaped is not None and one.kind in (parts.HEADING, parts.PICTURE)
        return self._is_free(at) or (is_shaped and not one.bookmarks and at not in self.taken)

    def _is_free(self, at: int) -> bool:
        one = self.found[at]
        is_text = one.kind not in (parts.HEADING, parts.ROW)
        return is_text and one.style in ("", _OWN) and not one.bookmarks and at not in self.taken


def _join_words(found: Sequence[_Paragraph], prompt: str, above: int) -> str:
    """Return paragraphs in the notation of a passage, without its prompt if that was left standing.

    Its headings count from the level of ours `above` it.
    """
    lines, step = [], 0
    for one in found:
        text = one.text if one.shaped is None else one.shaped
        if prompt and one.text in (prompt, f"[{prompt}]", f"<{prompt}>"):  # Writer drops or changes the brackets
            text = ""
        for left in (f"[{prompt}]", f"<{prompt}>"):
            if prompt and left in one.text:
                text = text.replace(left, "") if one.shaped is None else _remove_words(text, left)
        if text.strip() and one.shaped is not None and one.kind == parts.HEADING:
            text = richtext.write_heading(one.level - above, " ".join(text.split("\n")))
        if text.strip() and one.kind != parts.ROW:
            step = step + 1 if one.kind == parts.STEP else 0
            lines.append({parts.ITEM: POINT, parts.STEP: f"{step}. "}.get(one.kind, "") + text)
    return tidy_passage("\n".join(lines))


def _remove_words(line: str, words: str) -> str:
    return richtext.write_runs(replace(run, text=run.text.replace(words, "")) for run in richtext.parse_line(line))


def _word_notes(found: Sequence[_Paragraph], place: range, tongue: Tongue) -> Iterator[str]:
    lost = {name for at in place for name in (found[at].kind, *found[at].lost)} if place else {"nothing"}
    if place and found[place.start].shaped is not None:
        lost.discard(parts.HEADING)
    before = found[max(place.start - 1, 0)]
    where = before.text[:_LONGEST_PLACE] if before.kind == parts.HEADING else before.heading
    return (sentence(says, {"where": where}, tongue) for name, says in _NOTES.items() if name in lost)
