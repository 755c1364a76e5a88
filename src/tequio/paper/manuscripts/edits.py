"""Tracked changes as people would say them: whole words for whole words, and new paragraphs."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field

from tequio.paper.manuscripts.flow import DELETED, INSERTED, Laid, Track

_LONGEST_WORD = 40
_LEAD_WORDS, _LEAD_LETTERS = 5, 200


@dataclass
class Stretch:
    """The letters of a paragraph from `start` to `end`, and what would stand there."""

    start: int
    end: int
    track: Track
    pieces: list[str] = field(default_factory=list)

    @property
    def new(self) -> str:
        return "".join(self.pieces)


def find_stretches(laid: Laid) -> Iterator[Stretch]:
    """Yield what each person changed in a paragraph; changes inside one word, or with only a blank between, are one."""
    last: Stretch | None = None
    for at, piece in laid.placed:
        if piece.track.kind not in (INSERTED, DELETED) or (piece.kind, piece.track.kind) == ("break", DELETED):
            continue
        if piece.kind in ("note", "picture"):
            continue
        between = laid.words[last.end : at] if last else ""
        if last and last.track.author == piece.track.author and (not between.strip() or between.isalnum()):
            last.pieces.append(between)
        else:
            yield from [last] if last else []
            last = Stretch(at, at, piece.track)
        last.end = at + len(piece.value) if piece.track.kind == DELETED else at
        if piece.track.kind == INSERTED:
            last.pieces.append("\f" if piece.kind == "break" else piece.value)
    yield from [last] if last else []


def cut_paragraphs(words: str, stretch: Stretch) -> tuple[str, str, str]:
    """Return the whole paragraphs that a change puts above the words, what it puts in them, and those below."""
    above, inside, below = "", stretch.new, ""
    if not words.strip():
        return inside, "", ""
    if not words[: stretch.start].strip():
        above, _, inside = inside.rpartition("\f")
    if not words[stretch.end :].strip():
        inside, _, below = inside.partition("\f")
    return above, inside, below


def widen_to_words(words: str, start: int, end: int, new: str) -> tuple[str, str, str]:
    """Return the words that lead up to a change, those that it takes away, and those that it puts."""
    old, left, right = words[start:end], start, end
    behind, before = words[end : end + 1], words[max(start - 1, 0) : start]
    if (old + behind)[:1].isalnum() or (new + behind)[:1].isalnum():
        while left > max(start - _LONGEST_WORD, 0) and words[left - 1].isalnum():
            left -= 1
    if (before + old)[-1:].isalnum() or (before + new)[-1:].isalnum():
        while right < min(end + _LONGEST_WORD, len(words)) and words[right].isalnum():
            right += 1
    lead = words[max(left - _LEAD_LETTERS, 0) : left].split()[-_LEAD_WORDS:]
    return " ".join(lead), words[left:right].strip(), (words[left:start] + new + words[end:right]).strip()
