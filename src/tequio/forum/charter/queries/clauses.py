"""Rules as they are typed or pasted: which lines are headings and articles, and what differs between two versions."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher

from tequio.plans.queries import Piece, compare_words

_ORDINAL = r"(?:[uú]nic|primer|segund|tercer|cuart|quint|sext|s[eé]ptim|octav|noven|(?:un|duo)?d[eé]cim|\w+[eé]sim)[oa]"
_NUMBER = rf"(?:\d+\s?[oº°]?|[ivxlc]+|{_ORDINAL}(?: {_ORDINAL})?)"
_HEADING = re.compile(
    rf"(?:(?:cap[ií]tulo|t[ií]tulo|secci[oó]n|chapter) {_NUMBER}\b|(?:art[ií]culos )?transitori[oa]s?\W*$)",
    re.IGNORECASE,
)
_LABEL = re.compile(
    rf"(?:(?:art[ií]culo|art\.|cl[aá]usula|regla|article) {_NUMBER}|{_ORDINAL}(?: {_ORDINAL})?)"
    r"(?: (?:bis|ter))?\s?[.:–-]+(?!\d)",
    re.IGNORECASE,
)
_LONGEST_HEADING = 160


@dataclass(frozen=True)
class Clause:
    """A line of the rules. `label` is how it begins if it opens an article: “Artículo 3.”, “SEGUNDA.-”."""

    text: str
    label: str = ""
    is_heading: bool = False


def read_clauses(text: str) -> list[Clause]:
    """Return each line that says something, with what it is."""
    found = []
    for line in _split_lines(text):
        if len(line) <= _LONGEST_HEADING and _HEADING.match(line):
            found.append(Clause(line, is_heading=True))
        elif label := _LABEL.match(line):
            found.append(Clause(line[label.end() :].strip(), label[0]))
        else:
            found.append(Clause(line))
    return found


def compare_clauses(before: str, after: str) -> Iterator[list[Piece]]:
    """Yield each run of lines that is not what it was, word by word; nothing where one version is only a file."""
    if not (before and after):
        return
    old, new = _split_lines(before), _split_lines(after)
    for kind, start, end, new_start, new_end in SequenceMatcher(None, old, new).get_opcodes():
        was, now = old[start:end], new[new_start:new_end]
        if kind == "equal":
            continue
        if len(was) == len(now):
            yield from (compare_words(one, other) for one, other in zip(was, now, strict=True) if one != other)
        else:
            yield compare_words("\n".join(was), "\n".join(now))


def _split_lines(text: str) -> list[str]:
    return [words for line in text.splitlines() if (words := " ".join(line.split()))]
