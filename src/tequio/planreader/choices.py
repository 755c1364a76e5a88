"""Fields that are answered with words of a list: areas, values, and whether there are resources."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from tequio.paper.text import Passage
from tequio.planreader import lexicon
from tequio.planreader.draft import Coded, DraftValue
from tequio.planreader.notes import Notes, bullets
from tequio.planreader.ticks import pick_ticked

_TITLE = re.compile(r"\s*valor(?:es)?\s*$|\s*¿?por que\b.{0,80}valor")
_FIRST_WORD = re.compile(r"\s*(\w+)\s*(?:[:;,.(–-]|$)")
_MOST_COMMAS = 3  # in one name


def areas(content: Passage, field: str, notes: Notes) -> tuple[Coded, ...]:
    """Return the areas that are named, in a list or a line; the form asks for two."""
    words = lexicon.POLICY_AREAS if field == "policy_areas" else lexicon.THEMATIC_AREAS
    pieces = [piece for option in pick_ticked([content], notes) for piece in bullets(option)]
    parts = (part for piece in pieces for part in _split_names(piece, words))
    found = tuple(said for part in parts if (said := notes.read_code(part, words, field)))
    if len(found) != 2:
        notes.doubt("areas-count", content, field=field, count=len(found))
    return found


def values(cells: Sequence[Passage], notes: Notes) -> tuple[DraftValue, ...]:
    """Return the values with their reasons, which stand in the next cell or behind a colon."""
    found: list[DraftValue] = []
    for cell in pick_ticked(cells, notes):
        if _TITLE.match(cell.flat):
            notes.heading(cell)
        elif named := [value for piece in bullets(cell) for value in _read_values(piece, notes)]:
            found += named
        elif found and found[-1].why is None:
            found[-1] = DraftValue(found[-1].value, notes.prose(cell))
    return tuple(found)


def assured(content: Passage, notes: Notes) -> Coded | None:
    """Return whether the resources are there; what is said besides stays beside the answer."""
    ticked = pick_ticked([content], notes)
    if len(ticked) != 1:
        return None
    content = ticked[0]
    said, first = notes.words(content), _FIRST_WORD.match(content.flat)
    code = lexicon.ASSURED.get(first[1]) if first else None
    if said and code:
        return Coded(said.text, said.place, said.raw, code=code)
    return notes.read_code(content, lexicon.ASSURED, "resources_assured")


def _read_values(piece: Passage, notes: Notes) -> Iterator[DraftValue]:
    """Yield the values that a line names: one and its reason, or several with a comma between them."""
    colon = piece.text.find(":")
    parts = [piece.cut(0, colon)] if colon > 0 else _split_names(piece, lexicon.VALUES)
    parts = [each for part in parts for each in _split_pair(part, notes)]
    if all(lexicon.code_of(lexicon.VALUES, part.flat) for part in parts):
        why = notes.prose(piece.cut(colon + 1)) if colon > 0 else None
        said = (notes.read_code(part, lexicon.VALUES, "ogp_values") for part in parts)
        yield from (DraftValue(value, why) for value in said if value)


def _split_pair(part: Passage, notes: Notes) -> list[Passage]:
    """Split two values with "y" between them, unless both are the name of one."""
    sign = None if lexicon.code_of(lexicon.VALUES, part.flat) else re.search(r"\s[ye]\s", part.flat)
    if sign is None:
        return [part]
    notes.heading(part.cut(*sign.span()))
    return [part.cut(0, sign.start()), part.cut(sign.end())]


def _split_names(piece: Passage, words: Mapping[str, str]) -> list[Passage]:
    """Split at semicolons, and at the commas beside a known name; a name may have commas of its own."""
    found: list[Passage] = []
    for part in (piece.cut(*match.span()) for match in re.finditer(r"[^;]+", piece.text)):
        ends = [match.span() for match in re.finditer(r"[^,]+", part.text)]
        at, names, is_known = 0, [], False
        while at < len(ends):
            spans = (part.cut(ends[at][0], end) for _, end in reversed(ends[at : at + _MOST_COMMAS + 1]))
            known = next((span for span in spans if lexicon.code_of(words, span.flat)), None)
            names.append(known or part.cut(*ends[at]))
            is_known = is_known or known is not None
            at += 1 + (known.text.count(",") if known else 0)
        found += names if is_known else [part]
    return [part for part in found if not part.is_blank]
