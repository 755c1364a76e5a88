"""Where each comment stands in a draft, and what became of its passage. Worked out at each reading, so none is lost."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from typing import NamedTuple

from tequio.contributions import queries as contributions
from tequio.contributions.models import Contribution
from tequio.contributions.vocab import LONGEST_QUOTE, Purpose, State
from tequio.drafting import difference
from tequio.drafting.margins.queries.passages import document_named, read_lines, shorten
from tequio.drafting.margins.vocab import Fate
from tequio.drafting.models import Document, Draft
from tequio.drafting.queries import issued_drafts
from tequio.drafting.vocab import Line
from tequio.kit.actor import Actor
from tequio.kit.slot import Slot
from tequio.web.ways import Link

# Filled by the focus groups: given a document and what a browser was invited with, the public name of its group.
guests: Slot[[Document, str], str] = Slot("drafting.guests")
# Filled by the subjects above: the ways from a document's page to theirs, for whoever reads.
more_ways: Slot[[Document, Actor], list[Link]] = Slot("drafting.more_ways")

_AT_ONCE = 2000  # contributions read with all their details


class Note(NamedTuple):
    """A contribution's place in a draft, without its words.

    `anchor` is the paragraph that it stands beside: none for an orphan, nor for a comment on the whole. `origin` is the
    one that it was written on, in the draft `number`. It has no `fate` in that very draft.
    """

    key: int
    anchor: str
    fate: str
    origin: str
    number: int
    quote: str
    is_shown: bool
    is_answered: bool


@dataclass(frozen=True)
class Comment:
    """A contribution with its points and answers, where it stands in a draft, and the words that it was about."""

    contribution: Contribution
    anchor: str
    fate: str
    quote: str
    number: int  # of the draft that it was written on
    position: int | None  # of its paragraph

    @property
    def fate_words(self) -> str:
        return str(Fate(self.fate).label) if self.fate else ""


@dataclass(frozen=True)
class Margins:
    """A draft with the place of all that was said until it, the oldest first; and the texts that were read for that."""

    draft: Draft
    texts: dict[int, list[Line]]
    notes: list[Note]

    @property
    def lines(self) -> list[Line]:
        return self.texts[self.draft.number]

    @property
    def counts(self) -> Counter[str]:
        """How many comments that everybody reads stand beside each paragraph."""
        return Counter(note.anchor for note in self.notes if note.is_shown)

    @property
    def total(self) -> int:
        return count_shown(self.notes)

    @property
    def total_general(self) -> int:
        return count_shown(self.general)

    @property
    def total_orphans(self) -> int:
        return count_shown(self.orphans)

    @property
    def total_answered(self) -> int:
        return sum(note.is_shown and note.is_answered for note in self.notes)

    @property
    def orphans(self) -> list[Note]:
        return [note for note in self.notes if note.fate == Fate.ORPHANED]

    @property
    def general(self) -> list[Note]:
        """Those about the whole document."""
        return [note for note in self.notes if not note.origin]


def count_shown(notes: Sequence[Note]) -> int:
    """Count comments as every page does: without those that were hidden or withdrawn."""
    return sum(note.is_shown for note in notes)


def find_guests(document: Document, invitation: str) -> str:
    """Name the focus group that an invitation belongs to; nothing if it opens none of this document."""
    return next(filter(None, guests.ask(document, invitation)), "") if invitation else ""


def key_in_session(document: Document) -> str:
    """Say under which name a browser keeps its invitation to comment on a document."""
    return f"drafting.invitation.{document.public_id}"


def read_margins(
    draft: Draft, issued: Sequence[Draft], *, keys: Collection[int] | None = None, also: Collection[Draft] = ()
) -> Margins:
    """Place what was said of a draft and of those before it, or some of it; `also` are more texts to have at hand."""
    said = Contribution.objects.filter(thread__thing=draft.document.urn, thread__purpose=Purpose.REVIEW)
    said = said if keys is None else said.filter(pk__in=keys)
    columns = ("pk", "remark__draft__number", "passage", "quote", "submitted_at", "state", "answered_at")
    rows = list(said.order_by("submitted_at", "pk").values_list(*columns))
    numbers = {row[1] for row in rows if row[2]}
    texts = read_lines([draft, *also, *(one for one in issued if one.number in numbers or None in numbers)])
    trail = cache(lambda number: difference.Trail(texts.get(number, ()), texts[draft.number]))
    follow = cache(lambda number, anchor, quote: trail(number).follow(anchor, quote))
    worded = cache(lambda number: {line.anchor: line.text for line in texts.get(number, ())})

    def guess_draft(anchor: str, quote: str, at: datetime) -> int:
        """Return the newest draft that had some words by then; else the newest with their paragraph."""
        then = [one.number for one in issued if one.issued_at and one.issued_at <= at] or [[*issued, draft][0].number]
        having = [number for number in then if anchor in worded(number)]
        quoting = [number for number in having if quote and difference.find_quote(quote, worded(number)[anchor])]
        return max(quoting or having or then)

    notes = []
    for key, written_on, passage, quote, at, state, answered_at in rows:
        origin = passage.rpartition(":")[2]
        if (number := written_on or guess_draft(origin, quote, at)) > draft.number and draft != issued[-1]:
            continue
        if origin and number not in texts:  # its draft was withdrawn: only its paragraph is known
            fate, anchor = ("", origin) if origin in worded(draft.number) else (Fate.ORPHANED, "")
        else:
            fate, anchor = follow(number, origin, quote) if origin else (Fate.CARRIED, "")
        fate = "" if number == draft.number and fate == Fate.CARRIED else fate
        if not quote and fate in (Fate.EDITED, Fate.ORPHANED):
            quote = worded(number).get(origin, "")
        notes.append(Note(key, anchor, fate, origin, number, quote, state == State.SHOWN, answered_at is not None))
    return Margins(draft, texts, notes)


def join_comments(margins: Margins, notes: Sequence[Note]) -> list[Comment]:
    """Join some places with their contributions. What was hidden or withdrawn quotes nothing."""
    found: dict[int, Contribution] = {}
    for start in range(0, len(notes), _AT_ONCE):
        keys = [note.key for note in notes[start : start + _AT_ONCE]]
        rows = contributions.name_parts(contributions.contributions_with_details().filter(pk__in=keys))
        found |= {one.pk: one for one in rows}
    at = {line.anchor: position for position, line in enumerate(margins.lines, start=1)}
    return [
        Comment(found[key], anchor, fate, shorten(quote, LONGEST_QUOTE) if is_shown else "", number, at.get(anchor))
        for key, anchor, fate, _origin, number, quote, is_shown, _is_answered in notes
    ]


def tell_fates(thing: str, keys: Collection[int]) -> dict[int, str]:
    """Say in words what the newest draft of a document did with the passages of some of its contributions."""
    document = document_named(thing) if keys else None
    if document is None or not (issued := list(issued_drafts(document))):
        return {}
    words = {one.value: str(one.label) for one in Fate}
    notes = read_margins(issued[-1], issued, keys=keys).notes
    return {note.key: words[note.fate] for note in notes if note.fate and note.origin}
