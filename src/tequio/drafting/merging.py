"""Two people changed the same text at once: one text with the work of both.

The editor's form carries a fingerprint of each paragraph that it showed, so nothing is kept of what was opened.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from difflib import SequenceMatcher
from hashlib import sha256
from typing import NamedTuple

from tequio.drafting.vocab import Line


class Merged(NamedTuple):
    """The text with the changes of both. Where both changed one paragraph it has both wordings: those are `clashes`."""

    lines: list[Line]
    clashes: list[Line]


def take_fingerprints(lines: Iterable[Line]) -> list[str]:
    """Name each line by what it is and says."""
    return [sha256(f"{one.style} {one.text}{one.shaped}".encode()).hexdigest()[:12] for one in lines]


class _Edits:
    """What one person did to the lines that both saw, by the positions of those."""

    def __init__(self, seen: Sequence[str], lines: Sequence[Line]) -> None:
        self.kept: dict[int, Line] = {}
        self.added: dict[int, Sequence[Line]] = {}  # before that position
        self.replaced: dict[int, int] = {}  # where what took its place was added
        for what, start, end, first, last in SequenceMatcher(None, seen, take_fingerprints(lines)).get_opcodes():
            if what == "equal":
                self.kept |= zip(range(start, end), lines[first:last], strict=True)
            else:
                self.added[start] = lines[first:last]
                self.replaced |= dict.fromkeys(range(start, end), start)


def merge_texts(seen: Sequence[str], saved: Sequence[Line], typed: Sequence[Line]) -> Merged:
    """Join what somebody typed over the lines that were `seen` with what another `saved` meanwhile."""
    if list(seen) == take_fingerprints(saved):
        return Merged(list(typed), [])
    theirs, mine = _Edits(seen, saved), _Edits(seen, typed)
    lines: list[Line] = []
    for at in range(len(seen) + 1):
        added = theirs.added.get(at, ())
        same = set(take_fingerprints(added))
        own = mine.added.get(at, ())
        lines += [*added, *(one for one, key in zip(own, take_fingerprints(own), strict=True) if key not in same)]
        if at in theirs.kept and at in mine.kept:
            lines.append(theirs.kept[at])
    clashes: dict[Line, None] = {}
    for there, here in sorted(
        {(theirs.replaced[at], mine.replaced[at]) for at in theirs.replaced.keys() & mine.replaced}
    ):
        if take_fingerprints(theirs.added[there]) != take_fingerprints(mine.added[here]):
            clashes |= dict.fromkeys([*theirs.added[there], *mine.added[here]])
    return Merged(lines, list(clashes))
