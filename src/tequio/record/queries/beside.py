"""What stands beside the entries and may be erased: personal values, their public copies, what says that they went."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, BinaryIO

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.slot import Slot
from tequio.record.leaf import Disclosure
from tequio.record.models import Entry, Withheld
from tequio.record.queries.lines import Line, lines
from tequio.record.queries.truth import judge_entries
from tequio.record.vocab import FIELDS


@dataclass(frozen=True)
class PublicFile:
    """A file that everybody may download. Whoever calls `open` closes what it gives."""

    size: int
    open: Callable[[], BinaryIO]


# All filled by the rooms above. Of some entries (ids), the names of the withheld values that everybody may read now.
disclosable: Slot[[Collection[str]], Mapping[str, Collection[str]]] = Slot("record.disclosable")
# Of some hashes, the files that everybody may have.
copies: Slot[[Collection[str]], Mapping[str, PublicFile]] = Slot("record.copies")
# Told of each fact (type, body) that came back after a restore: rooms with personal data of their own erase it again.
returned: Slot[[str, dict[str, Any]], None] = Slot("record.returned")
# Told once of all the entries that came back, when it is safe to state new facts.
rebuilt: Slot[[QuerySet[Entry], datetime], None] = Slot("record.rebuilt")
# Of an entry, the words that it cites by their hash and that can still be erased.
cited: Slot[[Entry], list[Kept]] = Slot("record.cited")
# What whoever asks may do with an entry that keeps personal values apart: words and an address.
offered: Slot[[Actor, Entry], list[tuple[str, str]]] = Slot("record.offered")
# Filled by the record itself, for a room that packs its own proof: the files of the offline bundle of some subjects,
# each with its path; none while nothing of them is published.
bundlers: Slot[[Collection[str]], Iterable[tuple[str, bytes | BinaryIO]]] = Slot("record.bundlers")


@dataclass(frozen=True)
class Kept:
    """A personal value that an entry keeps apart, or kept. `value` is empty unless everybody may read it now."""

    name: str
    erased_at: datetime | None = None
    value: str = ""
    is_cited: bool = False  # an office's words, of which the entry holds the hash

    @property
    def said(self) -> str:
        """What it is, in words."""
        return field_said(self.name)


@dataclass(frozen=True)
class Erasure:
    """Values of an entry that were erased together: which, in words, when, and the entry that says why."""

    fields: tuple[str, ...]
    at: datetime
    line: Line | None


def field_said(name: str) -> str:
    """Say what a withheld value is; a room's own name where no word is known for it."""
    kind, _hyphen, number = name.partition("-")
    if number.isdecimal() and kind in FIELDS:
        return _("%(what)s %(number)s") % {"what": FIELDS[kind], "number": number}
    return str(FIELDS.get(name, name))


def kept_of(row: Entry) -> list[Kept]:
    """Return the personal values of an entry, also the erased ones, by their names; then the words that it cites."""
    event_id = str(row.event_id)
    public = {name for answer in disclosable.ask([event_id]) for name in answer.get(event_id, ())}
    return [
        Kept(one.name, one.erased_at, one.value if one.name in public else "") for one in row.withheld.order_by("name")
    ] + list_cited(row)


def list_cited(row: Entry) -> list[Kept]:
    """Return the words that an entry cites by their hash and that can still be erased."""
    return [replace(one, is_cited=True) for answer in cited.ask(row) for one in answer]


def disclosures_in(public: Mapping[str, Collection[str]]) -> dict[str, list[str]]:
    """Return what proves personal values that everybody may read now: each with its salt (RFC 9901), by its entry.

    `public` names them by their entry, as the slot `disclosable` does.
    """
    found: dict[str, list[str]] = {entry: [] for entry in public}
    rows = Withheld.objects.filter(entry__event_id__in=public, erased_at=None).select_related("entry").order_by("name")
    for one in rows:
        entry = str(one.entry.event_id)
        if one.name in public[entry] and one.salt:
            found[entry].append(Disclosure(one.name, one.value, one.salt).text)
    return found


def read_sealed(subjects: Collection[str], type: str) -> dict[str, dict[str, str]]:
    """Return, by subject, the values that its newest entry of a kind withholds: those that its signed bytes prove."""
    rows = list(Entry.objects.filter(subject__in=subjects, type=type).order_by("id").prefetch_related("withheld"))
    return {
        stated.subject: {
            one.name: one.value
            for one in row.withheld.all()
            if Disclosure(one.name, one.value, one.salt).digest in stated.digests
        }
        for row, truth in zip(rows, judge_entries(rows), strict=True)
        if (stated := truth.statement)
    }


def erasures_of(row: Entry) -> list[Erasure]:
    """Return what was erased of an entry, the oldest first, each with the later entry that says so.

    That entry tells of the same thing. It is known by its instant, the erased values' own, and by its naming this one.
    """
    erased: dict[datetime, list[str]] = {}
    for one in row.withheld.filter(erased_at__isnull=False).order_by("erased_at", "name"):
        if one.erased_at:
            erased.setdefault(one.erased_at, []).append(field_said(one.name))
    later = Entry.objects.filter(subject=row.subject, seq__gt=row.seq, at__in=list(erased))
    naming = [one for one in later if one.stated and one.stated.corrects == str(row.event_id)]
    said = {one.at: line for one, line in zip(naming, lines(naming), strict=True)}
    return [Erasure(tuple(fields), at, said.get(at)) for at, fields in erased.items()]
