"""Reads of calls."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, time, timedelta
from typing import Any

from django.db.models import Q, QuerySet
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.queries import Panel
from tequio.kit.actor import Actor
from tequio.kit.aspect import Invitation, take_first
from tequio.kit.canonical import encode_document
from tequio.kit.clock import now
from tequio.kit.event import json_value
from tequio.kit.finding import Document, Source
from tequio.kit.locking import lock_row
from tequio.kit.policy import Denied
from tequio.kit.slot import Slot
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, Request, institution_and_merged
from tequio.practices.events import CallCancelled, CallCorrected, CallExtended, CallPublished
from tequio.practices.models import Call
from tequio.practices.vocab import RETURN_DAYS, RULES, WORDS, CallPhase, CallState
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.web.process import Process, Status, say_day, say_last_day, say_span, say_weekday

HEAD = 10  # up to this order a panel stands in the head of the page: what there is to do
BASES = 50  # the order of a call's own words among the panels of its page
# All filled by this room's subjects. More sections of a call's page.
panels: Slot[[Call, Actor, datetime], Panel | None] = Slot("practices.panels")
# Whether its jury has begun to score: who was admitted no longer changes.
is_scored: Slot[[Call], bool] = Slot("practices.is_scored")
# Whether its jury is long overdue with its final scores: it may be cancelled after all.
is_stalled: Slot[[Call, datetime], bool] = Slot("practices.is_stalled")
# Whether it has its ruling: nothing is withdrawn, corrected or cancelled any more.
is_ruled: Slot[[Call], bool] = Slot("practices.is_ruled")


def calls() -> QuerySet[Call]:
    """Return every call, with what its page and its list show."""
    return Call.objects.select_related("jurisdiction", "convener", "heir")


def public_calls() -> QuerySet[Call]:
    """Return the calls that everybody sees."""
    return calls().exclude(state=CallState.DRAFT)


def calls_for(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[Call]:
    """Return the calls of a place whose page an actor may see."""
    found = calls().filter(jurisdiction=jurisdiction)
    if coordinates(actor, jurisdiction):
        return found
    return found.filter(~Q(state=CallState.DRAFT) | convened_by(actor))


def convened_by(actor: Actor) -> Q:
    """Keep the calls of the institution for which somebody acts."""
    return Call.answered_by(institution_and_merged(actor.institution_id) if isinstance(actor, Officer) else [])


def find_call(request: Request, public_id: str) -> Call:
    """Return the call of an address, if whoever asks may see it."""
    return get_object_or_404(calls_for(request.actor, request.jurisdiction), public_id=public_id)


def find_signed_call(request: Request, public_id: str) -> Call:
    """Return the same with its signed term, as policies take it."""
    return hold_to_record(find_call(request, public_id))


def lock_call(call: Call) -> Call:
    """Lock a call and return it with its signed term. Whatever is judged by its phase takes this lock first."""
    return refuse_altered(hold_to_record(lock_row(calls(), call.pk)))


def refuse_altered(call: Call) -> Call:
    """Return a call that was held to the record. Raises Denied if it was altered: nothing is judged by such rules."""
    if call.is_altered:
        raise Denied(_("This call does not match the public record. Work cannot continue until its data are restored."))
    return call


def hold_to_record(call: Call) -> Call:
    """Give a call the state and the term that were signed, whatever its columns say; one query, nothing is saved.

    A call that claims to be public and has no publication in the record receives nothing.
    """
    hold_all_to_record([call])
    return call


def hold_all_to_record(many: Sequence[Call]) -> None:
    """Do the same with the calls of a list, in as many queries."""
    kinds = [one.name for one in (CallPublished, CallCorrected, CallExtended, CallCancelled)]
    entries = list(record.entries_of(*(one.urn for one in many)).filter(type__in=kinds))
    judged = list(zip(entries, record.judge_entries(entries), strict=True))
    for call in many:
        _hold_to_entries(call, [truth for entry, truth in judged if entry.subject == call.urn])


def _hold_to_entries(call: Call, truths: Sequence[record.Truth]) -> None:
    stated = [one.statement for one in truths if one.statement and one.statement.subject == call.urn]
    stated.sort(key=lambda one: one.seq)
    if not stated or (stated[0].type, stated[0].seq) != (CallPublished.name, 1):
        call.state = CallState.CANCELLED if call.is_public or truths else CallState.DRAFT
        return
    first = stated[0].data
    call.state, call.time_zone, call.is_extensible = CallState.PUBLISHED, first["time_zone"], first["is_extensible"]
    call.opens_at, call.closes_at = (datetime.fromisoformat(first[name]) for name in ("opens_at", "closes_at"))
    for one in stated[1:]:
        if one.type == CallCancelled.name:
            call.state, call.cancelled_at = CallState.CANCELLED, datetime.fromisoformat(one.at)
        elif one.type == CallPublished.name:  # it returns, with the term that it had
            call.state, call.cancelled_at = CallState.PUBLISHED, None
        elif one.type == CallExtended.name and call.is_extensible:
            call.closes_at = datetime.fromisoformat(one.data["closes_at"])
    call.is_altered = write_text(call)[1] != stated[-1].data.get("text")


def find_return_due(call: Call, cancelled_at: datetime) -> datetime:
    """Return until when a cancellation can be taken back: applicants keep at least half of the time that they had."""
    if cancelled_at > call.closes_at:
        return cancelled_at + timedelta(days=RETURN_DAYS)
    since = max(cancelled_at, call.opens_at)
    return since + (call.closes_at - since) / 2


def find_phase(call: Call, at: datetime) -> CallPhase:
    """Say where a call stands, by the record; one query."""
    return hold_to_record(call).phase_at(at)


def panels_of(call: Call, actor: Actor, at: datetime) -> dict[str, list[Panel]]:
    """Return the sections that stand in the `head` of its page, `before` a call's own words, and `after` them."""
    sides: dict[str, list[Panel]] = {"head": [], "before": [], "after": []}
    for one in sorted(filter(None, panels.ask(call, actor, at)), key=lambda one: one.order):
        sides["head" if one.order <= HEAD else "before" if one.order < BASES else "after"].append(one)
    return sides


def describe_process(call: Call, head: Iterable[Panel]) -> Process:
    """Return the head of a call's page; one of the panels there tells of its ruling."""
    ruling: Any = next((one.told["ruling"] for one in head if one.told.get("ruling")), None)
    ruled_on, today = ruling and ruling.published_on, call.on_its_clock(now()).date()
    status = Status.CONCLUDED if ruled_on else Status(call.phase_at(now()))
    first, last = (call.on_its_clock(one).date() for one in (call.opens_at, call.closes_at))
    due = _("By %(day)s") % {"day": say_day(call.results_by, today)}
    phases = [
        (_("Applications"), say_span(first, last, today)),
        (_("The jury evaluates"), ""),
        (_("Results"), say_day(ruled_on, today) if ruled_on else due),
    ]
    done = {Status.CLOSED: 1, Status.CONCLUDED: 3}.get(status, 0)
    if awarded_on := (ruled_on and ruling.ceremony_on) or call.ceremony_on:
        phases.append((_("Award ceremony"), say_day(awarded_on, today)))
        done += bool(ruled_on and awarded_on < today)
    sentences = {
        Status.COMING: _("It opens on %(day)s.") % {"day": say_weekday(first, today)},
        Status.OPEN: say_last_day(last, today),
        Status.CLOSED: _("It closed on %(day)s.") % {"day": say_day(last, today)},
    }
    return Process(
        what=_("Call for practices"),
        title=call.title,
        subject=call.urn,
        status=status,
        sentence=sentences.get(Status(call.phase_at(now())), ""),
        lede=call.objective,
        phases=() if status == Status.CANCELLED else phases,
        done=done,
        calendar_url=reverse("practices:call_calendar", args=[call.jurisdiction.slug, call.public_id]),
    )


def write_text(call: Call) -> tuple[str, str]:
    """Return the public text of a call as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    told = {name: getattr(call, name) for name in (*WORDS, *RULES, "time_zone", "changes")}
    told |= {name: call.on_its_clock(told[name]) for name in ("opens_at", "closes_at")}
    named = {"type": "call", "id": call.urn, "jurisdiction": call.jurisdiction.urn, "convener": call.convener.urn}
    return encode_document(json_value(told | named))


def write_rules(call: Call) -> dict[str, Any]:
    """Return what never changes of a public call; of one that will not be extended, that is its closing too."""
    text = json.loads(write_text(call)[0])
    return {name: text[name] for name in RULES if name != "closes_at" or not call.is_extensible}


def invite_to_calls(place: Jurisdiction | None, _day: date) -> list[Invitation]:
    """Return the calls of a place that receive applications now."""
    return [_invite(one) for one in _list_unclosed(place, now().date()) if one.phase_at(now()) == CallPhase.OPEN]


def list_coming_calls(place: Jurisdiction | None, day: date) -> list[Invitation]:
    """Put those that have not opened yet in the agenda."""
    return [_invite(one) for one in _list_unclosed(place, day) if one.phase_at(now()) == CallPhase.COMING]


def _list_unclosed(place: Jurisdiction | None, day: date) -> QuerySet[Call]:
    since = datetime.combine(day - timedelta(days=1), time(), UTC)
    return take_first(Call.objects.filter(state=CallState.PUBLISHED, closes_at__gte=since), place, "closes_at", "pk")


def _invite(call: Call) -> Invitation:
    return Invitation(
        _("Call for practices"),
        call.title,
        call.get_absolute_url(),
        call.on_its_clock(call.closes_at).date(),
        call.urn,
        place=call.jurisdiction,
        verb=_("Put a practice forward"),
        takes=_("With an account, which anybody can open"),
        on=call.on_its_clock(call.opens_at).date(),
    )


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what calls some urns name: the public ones."""
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in _calls_by_urn(urns)
    }


def findable_calls() -> Source:
    """Return how calls are found by the site search."""
    return Source(
        kinds={"call": (_("Calls for practices"), 6)},
        read=_read_documents,
        under=lambda subject: iter([subject] if parse(subject).kind == "call" else []),
        every=lambda: (one.urn for one in public_calls().order_by("pk")),
    )


def _calls_by_urn(urns: Iterable[str]) -> Iterable[Call]:
    prefix = record.urn("call", "")
    asked = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return public_calls().filter(public_id__in=asked) if asked else ()


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    for one in _calls_by_urn(urns):
        text, place = "\n".join((one.objective, *one.objectives, *one.bases)), one.jurisdiction
        until = place.day_of(one.closes_at) if one.state == CallState.PUBLISHED else None
        yield Document(one.urn, "call", one.urn, one.title, text, one.get_absolute_url(), place.pk, place.name, until)
