"""Two texts side by side: which paragraph is which, which words changed, and where a quoted passage went.

Nothing here reads the database, and no paragraph is ever held against all the others: only against its neighbours and
the few that share its rarest words.
"""

from __future__ import annotations

import re
from bisect import bisect_left
from collections import Counter, defaultdict, deque
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from difflib import SequenceMatcher
from functools import cached_property
from itertools import pairwise
from typing import NamedTuple

from tequio.drafting.shapes import spell_with_addresses
from tequio.drafting.vocab import HEADINGS, Line
from tequio.kit.text import fold

SAME, ADDED, REMOVED, CHANGED = "same", "added", "removed", "changed"
CARRIED, EDITED, ORPHANED = "carried", "edited", "orphaned"

_WORD = re.compile(r"\w+")
_TOKEN = re.compile(r"\s*\w+|\s*[^\w\s]|\s+")
_SENTENCE = re.compile(r"[^.;:?!\n]+[.;:?!\n]*|[.;:?!\n]+")
_ALIKE = 0.5  # of the words of two paragraphs, shared, for one to be the other
_ALIKE_IN_PLACE = 0.2  # the same, where one took the very place of the other
_WITHIN = 0.75  # of the words of the shorter, found in the longer: it was split, or merged
_FEWEST_WITHIN = 3  # words
_RAREST, _COMMON, _CANDIDATES = 12, 24, 6  # keys looked up; paragraphs past which a key tells nothing; those weighed
_MOST_PAIRS = 160_000  # of tokens, held against each other in one paragraph
_ISLAND = 5  # characters that stayed between two changes, and read better as part of them


class Run(NamedTuple):
    """Words that stayed, were added or were removed."""

    kind: str
    text: str


class Change(NamedTuple):
    """What became of a paragraph. `line` is the new one, or the one removed; `before` the old one, if both exist."""

    kind: str
    line: Line
    before: Line | None = None
    is_moved: bool = False

    @property
    def runs(self) -> list[Run]:
        """Its words, with what became of each."""
        if self.before is None:
            return [Run(self.kind, spell_with_addresses(self.line))]
        return compare_words(spell_with_addresses(self.before), spell_with_addresses(self.line))

    @property
    def is_reshaped(self) -> bool:
        """Whether it says the same in another shape, or of another picture."""
        if self.before is None or self.before.shaped == self.line.shaped:
            return False
        return spell_with_addresses(self.before) == spell_with_addresses(self.line)


class Place(NamedTuple):
    """What became of a passage, and the paragraph that has it now; none for an orphan."""

    fate: str
    anchor: str = ""


def align(old: Sequence[Line], new: Sequence[Line]) -> list[Line]:
    """Return the new lines, each with the anchor of the old one that it continues; without any if it is new.

    An anchor that a new line brings is kept, unless an earlier line brought it too. Of a paragraph that was split, and
    of several that were merged, the anchor goes with most of the words.
    """
    pairs = _Pairs(old, new)
    pairs.join_unique()
    pairs.join_neighbours()
    pairs.join_alike(with_repeated=False)
    pairs.join_neighbours()
    pairs.join_repeated()
    pairs.join_alike(with_repeated=True)
    pairs.join_in_place()
    anchors = {at: old[source].anchor for at, source in pairs.source.items()} | pairs.given
    return [replace(line, anchor=anchors.get(at, "")) for at, line in enumerate(new)]


class _Pairs:
    """Which new line continues which old one, by their positions; found from the surest sign to the weakest."""

    def __init__(self, old: Sequence[Line], new: Sequence[Line]) -> None:
        self.old, self.new = old, new
        self.was, self.now = [fold(one.text) for one in old], [fold(one.text) for one in new]
        first = {line.anchor: at for at, line in reversed(list(enumerate(new))) if line.anchor}
        self.given = {at: anchor for anchor, at in first.items()}
        self.source = {first[line.anchor]: at for at, line in enumerate(old) if line.anchor in first}
        self.free_old = {at for at, line in enumerate(old) if line.anchor not in first}
        self.free_new = set(range(len(new))) - set(self.given)

    def join(self, source: int, at: int) -> None:
        if source in self.free_old and at in self.free_new:
            self.source[at] = source
            self.free_old.remove(source)
            self.free_new.remove(at)

    def join_unique(self) -> None:
        before, after = _group(self.was, self.free_old), _group(self.now, self.free_new)
        for text, found in after.items():
            if len(found) == 1 and len(before.get(text, ())) == 1:
                self.join(before[text][0], found[0])

    def join_neighbours(self) -> None:
        """Tell repeated paragraphs apart by the one that they follow, or else by the one that follows them."""
        for step, edge in ((1, (-1, -1)), (-1, (len(self.new), len(self.old)))):
            for start, origin in [*sorted(self.source.items()), edge]:
                at, source = start + step, origin + step
                while at in self.free_new and source in self.free_old and self.now[at] == self.was[source]:
                    self.join(source, at)
                    at, source = at + step, source + step

    def join_repeated(self) -> None:
        before = _group(self.was, self.free_old)
        for at in sorted(self.free_new):
            if waiting := before.get(self.now[at]):
                self.join(waiting.popleft(), at)

    def join_alike(self, *, with_repeated: bool) -> None:
        twins = {self.was[at] for at in self.free_old} & {self.now[at] for at in self.free_new}
        left_out = set() if with_repeated else twins
        index = _Index({at: self.was[at] for at in sorted(self.free_old) if self.was[at] not in left_out})
        scored, expected = [], -1
        for at, text in enumerate(self.now if index.words else ()):
            expected = self.source.get(at, expected + 1)
            if at not in self.free_new or text in left_out:
                continue
            words = _Words(text)
            near = (one for one in range(expected - 2, expected + 3) if one in index.words)
            for source in {*index.find(words), *near}:
                other = index.words[source]
                if (score := words.likeness(other)) >= _ALIKE or words.is_part(other):
                    scored.append((-score, abs(source - expected), at, source))
        for _score, _distance, at, source in sorted(scored):
            self.join(source, at)

    def join_in_place(self) -> None:
        """Join the one line that stands where one other stood, if they share a little or both are short titles."""
        known = {-1: -1, len(self.new): len(self.old)} | self.source
        for at in sorted(self.free_new):
            source = known.get(at - 1, -3) + 1
            if source not in self.free_old or known.get(at + 1) != source + 1:
                continue
            was, now = self.old[source], self.new[at]
            is_title = was.style == now.style and now.style in HEADINGS
            if is_title or _Words(self.now[at]).likeness(_Words(self.was[source])) >= _ALIKE_IN_PLACE:
                self.join(source, at)


def _group(texts: Sequence[str], positions: Iterable[int]) -> dict[str, deque[int]]:
    found: defaultdict[str, deque[int]] = defaultdict(deque)
    for at in sorted(positions):
        found[texts[at]].append(at)
    return found


class _Words:
    """The words of a folded text that tell it from others, alone and two by two."""

    def __init__(self, folded: str) -> None:
        every = _WORD.findall(folded)
        telling = [one for one in every if len(one) > 3 or one.isdecimal()] or every
        self.single = frozenset(telling)
        self.double = frozenset(map(" ".join, pairwise(telling)))

    def likeness(self, other: _Words) -> float:
        return 2 * len(self.single & other.single) / (len(self.single) + len(other.single) or 1)

    def is_part(self, other: _Words) -> bool:
        """Tell whether the shorter of two texts stands in the longer, nearly as it is."""
        fewest = min(len(self.double), len(other.double))
        return fewest >= _FEWEST_WITHIN - 1 and len(self.double & other.double) >= _WITHIN * fewest


class _Index:
    """Some folded texts by their positions, found by their rarest words."""

    def __init__(self, texts: Mapping[int, str]) -> None:
        self.words = {at: _Words(text) for at, text in texts.items()}
        self.holders: defaultdict[str, list[int]] = defaultdict(list)
        for at, words in self.words.items():
            for key in words.single | words.double:
                self.holders[key].append(at)

    def find(self, words: _Words, *, keys: int | None = _RAREST) -> list[int]:
        known = sorted((len(self.holders[key]), key) for key in words.single | words.double if key in self.holders)
        votes = Counter(at for count, key in known[:keys] if count <= _COMMON for at in self.holders[key])
        return [at for at, _votes in votes.most_common(_CANDIDATES)]


def compare(old: Sequence[Line], new: Sequence[Line]) -> list[Change]:
    """Tell what became of each paragraph, by their anchors: in the new order, what was removed where it stood."""
    positions = {line.anchor: at for at, line in enumerate(old)}
    kept = {line.anchor for line in new}
    still = _longest_rise([positions[line.anchor] for line in new if line.anchor in positions])
    removed: defaultdict[int, list[Change]] = defaultdict(list)
    last = -1
    for at, line in enumerate(old):
        last = at if at in still else last
        if line.anchor not in kept:
            removed[last].append(Change(REMOVED, line))
    changes = removed[-1]
    for line in new:
        if (source := positions.get(line.anchor)) is None:
            changes.append(Change(ADDED, line))
            continue
        before = old[source]
        kind = SAME if before == line else CHANGED
        changes += [Change(kind, line, before, source not in still), *removed.get(source, ())]
    return changes


def _longest_rise(numbers: Sequence[int]) -> set[int]:
    """Return the most of some different numbers that stand in rising order: the others are the ones that moved."""
    ends: list[int] = []
    previous: dict[int, int | None] = {}
    for number in numbers:
        at = bisect_left(ends, number)
        previous[number] = ends[at - 1] if at else None
        ends[at : at + 1] = [number]
    found, last = set(), ends[-1] if ends else None
    while last is not None:
        found.add(last)
        last = previous[last]
    return found


def compare_words(old: str, new: str) -> list[Run]:
    """Tell which words stayed, went and came. Without what was added it is the old text; without the removed, the new.

    What changed from end to end of a very long text is told by sentences, and past that as a whole.
    """
    if old == new:
        return [Run(SAME, new)]
    runs: list[Run] = []
    gone = come = ""
    steps = _match_tokens(old, new)
    for at, (was, now) in enumerate(steps):
        is_island = 0 < at < len(steps) - 1 and len(was) <= _ISLAND
        if was == now and not is_island:
            runs += [Run(REMOVED, gone), Run(ADDED, come), Run(SAME, now)]
            gone = come = ""
        else:
            gone, come = gone + was, come + now
    return [run for run in (*runs, Run(REMOVED, gone), Run(ADDED, come)) if run.text]


def _match_tokens(old: str, new: str) -> list[tuple[str, str]]:
    """Cut two texts in as many pieces each: those that face each other are equal, or one took the other's place."""
    was, now = _TOKEN.findall(old), _TOKEN.findall(new)
    head = _count_equal(was, now)
    tail = _count_equal(was[head:][::-1], now[head:][::-1])
    start, end = "".join(was[:head]), "".join(was[len(was) - tail :])
    was, now = was[head : len(was) - tail], now[head : len(now) - tail]
    if len(was) * len(now) > _MOST_PAIRS:
        was, now = _SENTENCE.findall("".join(was)), _SENTENCE.findall("".join(now))
    if len(was) * len(now) > _MOST_PAIRS:
        was, now = ["".join(was)], ["".join(now)]
    steps = SequenceMatcher(None, was, now, autojunk=False).get_opcodes()
    middle = [("".join(was[a:b]), "".join(now[c:d])) for _what, a, b, c, d in steps]
    return [pair for pair in ((start, start), *middle, (end, end)) if any(pair)]


def _count_equal(one: Sequence[str], other: Sequence[str]) -> int:
    return next((at for at, (a, b) in enumerate(zip(one, other, strict=False)) if a != b), min(len(one), len(other)))


def find_quote(quote: str, text: str) -> str:
    """Return the words of a text that somebody quoted, as the text writes them; nothing if it does not have them.

    Case, accents, spaces and punctuation may differ, as they do when words are typed again or pasted from a file.
    """
    wanted = _spell(quote)
    if not wanted:
        return ""
    found = list(_WORD.finditer(text))
    spelled = ["".join(_spell(one[0]).split()) or "_" for one in found]
    whole = f" {' '.join(spelled)} "
    if (at := whole.find(wanted)) < 0:
        return ""
    first = whole.count(" ", 0, at)
    exact = " ".join(quote.split())
    return exact if exact in text else text[found[first].start() : found[first + wanted.count(" ") - 2].end()]


def _spell(text: str) -> str:
    """Return the bare words of a text, each between spaces."""
    words = _WORD.findall(fold(text))
    return f" {' '.join(words)} " if words else ""


class Trail:
    """Follows passages of one draft into another."""

    def __init__(self, old: Sequence[Line], new: Sequence[Line]) -> None:
        self.was = {line.anchor: line.text for line in old}
        self.now = {line.anchor: line.text for line in new}
        self.fresh = [line for line in new if self.was.get(line.anchor) != line.text]
        self.heirs: dict[str, list[tuple[str, str]]] = {}

    def follow(self, anchor: str, quote: str = "") -> Place:
        """Say where some words of a paragraph, or all of it, stand now: as they were, rewritten, or nowhere."""
        text = self.was.get(anchor, "")
        if self.now.get(anchor) == text:
            return Place(CARRIED, anchor)
        wanted = _spell(quote)
        if anchor not in self.heirs:
            self.heirs[anchor] = [(one, _spell(self.now[one])) for one in self._find_heirs(anchor, text)]
        for heir, words in self.heirs[anchor]:
            # A paragraph that grew was edited; one that went whole into another was not.
            if (wanted in words) if wanted else (heir != anchor and text in self.now[heir]):
                return Place(CARRIED, heir)
        return Place(EDITED, self.heirs[anchor][0][0]) if self.heirs[anchor] else Place(ORPHANED)

    @cached_property
    def _index(self) -> _Index:
        return _Index({at: fold(line.text) for at, line in enumerate(self.fresh)})

    def _find_heirs(self, anchor: str, text: str) -> list[str]:
        """Name the paragraphs that have a paragraph's words now: itself, and those that it was split or merged into."""
        words = _Words(fold(text))
        others = [at for at in self._index.find(words, keys=None) if words.is_part(self._index.words[at])]
        own = [anchor] if anchor in self.now else []
        return list(dict.fromkeys([*own, *(self.fresh[at].anchor for at in others)]))
