"""Entries as sentences that a person reads."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass
from datetime import date, datetime
from itertools import groupby
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.kit.articles import fill_sentence
from tequio.kit.cache import cached_in_pages
from tequio.kit.days import write_day
from tequio.kit.event import BY_NAME
from tequio.kit.figures import write_amount
from tequio.kit.ids import made_at
from tequio.kit.route import address_of
from tequio.record.leaf import Stated
from tequio.record.models import Entry
from tequio.record.queries.names import Resolved, recall
from tequio.record.queries.truth import State, judge_entries
from tequio.tlog import merkle

# A day in the data of a fact; a sentence says it as pages do.
_DAY = re.compile(r"\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])", re.ASCII)

_HEADLINES = {
    State.SIGNED: "",
    State.ALTERED: gettext_lazy("This entry was changed"),
    State.DAMAGED: gettext_lazy("This entry is damaged"),
    State.DELETED: gettext_lazy("This entry is missing from the database"),
}


@dataclass(frozen=True)
class Line:
    """An entry as a person reads it: what was signed, whatever the database says. Its sentence says if that differs."""

    id: int
    event_id: str
    type: str
    at: datetime
    seq: int
    idx: int | None
    subject: Resolved | None
    subject_urn: str
    actor: str
    sentence: str
    evidence: tuple[Mapping[str, Any], ...]
    leaf_hash: str
    tenant: str = ""
    is_damaged: bool = False  # nobody can tell here what was signed
    state: State = State.SIGNED
    fact: str = ""  # the sentence of what was signed, without a word on what became of it here
    actor_url: str = ""  # the page of the institution for which it acted

    link = ""  # a timeline then has its usual words for the address

    @property
    def headline(self) -> str:
        """What became of the entry in this site's database; empty where it stands as it was signed."""
        return str(_HEADLINES[self.state])

    @property
    def has_copy(self) -> bool:
        """Whether it cites a file and then the copy made of it for the public; an address is no copy."""
        return len(self.evidence) == 2 and self.evidence[1]["type"] != "text/uri-list"

    @property
    def url(self) -> str:
        """The page of this entry."""
        return address_of("record:entry", str(self.event_id))


_recall = cached_in_pages(recall)


def lines(entries: Iterable[Entry]) -> list[Line]:
    """Tell entries as sentences, resolving every urn in them at once."""
    rows = list(entries)
    truths = judge_entries(rows)
    urns = sorted({urn for truth in truths if truth.statement for urn in _urns_in(truth.statement)})
    known: dict[str, Resolved] = {}
    for _kind, alike in groupby(urns, lambda urn: urn.rpartition(":")[0]):  # a new entry leaves the others cached
        known |= _recall(list(alike))
    return [
        _make_line(row, truth.state, truth.statement, known)
        if truth.statement
        else _make_unknown_line(row, truth.state)
        for row, truth in zip(rows, truths, strict=True)
    ]


def _urns_in(stated: Stated) -> Iterable[str]:
    yield from (stated.subject, stated.actor)
    for value in stated.data.values():
        if isinstance(value, str) and value.startswith("urn:tequio:"):
            yield value


def _make_line(row: Entry, state: State, stated: Stated, known: Mapping[str, Resolved]) -> Line:
    actor = _actor_name(stated.actor, known)
    fact = _sentence(stated, known, actor)
    marked = _("%(headline)s. What was signed: %(fact)s") % {"headline": _HEADLINES[state], "fact": fact}
    return Line(
        id=row.pk,
        event_id=str(row.event_id),
        type=stated.type,
        at=stated.moment or made_at(row.event_id),
        seq=stated.seq,
        idx=row.idx,
        subject=known.get(stated.subject),
        subject_urn=stated.subject,
        actor=actor,
        sentence=fact if state is State.SIGNED else marked,
        evidence=tuple(asdict(one) for one in stated.evidence),
        leaf_hash=stated.hash.hex(),
        tenant=stated.tenant,
        state=state,
        fact=fact,
        actor_url=known[stated.actor].url if stated.actor in known else "",
    )


def _make_unknown_line(row: Entry, state: State) -> Line:
    """Say that nobody can tell what was signed, and repeat nothing of what the database says instead."""
    state = State.DAMAGED if state is State.SIGNED else state
    says = _("%(headline)s. What it said cannot be known here: no copy of it was found in the public log.")
    return Line(
        id=row.pk,
        event_id=str(row.event_id),
        type="",
        at=made_at(row.event_id),
        seq=0,
        idx=row.idx,
        subject=None,
        subject_urn="",
        actor="",
        sentence=says % {"headline": _HEADLINES[state]},
        evidence=(),
        leaf_hash=merkle.leaf_hash(bytes(row.entry)).hex(),
        is_damaged=True,
        state=state,
    )


def _actor_name(handle: str, known: Mapping[str, Resolved]) -> str:
    if handle in known:
        return known[handle].title
    if handle.endswith(":system"):
        return _("the platform")
    return _("somebody")


def _sentence(stated: Stated, known: Mapping[str, Resolved], actor: str) -> str:
    event = BY_NAME.get(stated.type)
    if event is None:
        return stated.type
    subject = known.get(stated.subject)
    who = {"actor": actor, "subject": subject.title if subject else _("something no longer public")}
    try:
        values = {key: _value_in_words(event, key, value, known) for key, value in stated.data.items()} | who
        return fill_sentence(event.sentence, values)
    except KeyError, TypeError, ValueError:  # altered bytes may lack what the sentence needs
        return stated.type


def _value_in_words(event: Any, key: str, value: Any, known: Mapping[str, Resolved]) -> Any:
    """Show a value in words: the event may bring a table of labels (`labels = {"field": {code: lazy text}}`).

    Or a function that tells one (`tellers = {"field": function}`).
    """
    if tell := getattr(event, "tellers", {}).get(key):
        return tell(value)
    labels = getattr(event, "labels", {}).get(key, {})
    if isinstance(value, str) and value in labels:
        return labels[value]
    if isinstance(value, str) and value in known:
        return known[value].title
    if isinstance(value, str) and value.startswith("urn:tequio:"):
        # A draft, or a page that was withdrawn: a bare identifier helps nobody, and its title is nobody's business.
        return _("something that is not public")
    if isinstance(value, str) and _DAY.fullmatch(value):
        with suppress(ValueError):  # the 31st of February, in altered bytes
            return write_day(date.fromisoformat(value))
    if isinstance(value, int) and value > date.max.year:  # what is smaller may be a year
        return write_amount(value)
    return "" if value is None else value
