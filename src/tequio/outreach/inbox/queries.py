"""Reads of the inbox."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from datetime import date
from math import ceil
from statistics import median
from typing import Any

from django.db import models
from django.db.models import Count, Q, QuerySet
from django.urls import reverse

from tequio.catalogue.queries.datasets import pick_ids
from tequio.kit.actor import Actor
from tequio.kit.listening import HeardTopic
from tequio.kit.suppression import LEAST
from tequio.kit.text import fold
from tequio.outreach.inbox.models import Inbox, Message, MessageBatch, ReplyTally
from tequio.outreach.inbox.vocab import Dismissal, Fate
from tequio.people.models import Jurisdiction, Office
from tequio.people.queries import Officer
from tequio.record.queries import Resolved


def inbox_of(place: Jurisdiction) -> Inbox:
    """Return the rules of a place; the defaults, unsaved, where it has none."""
    return Inbox.objects.filter(jurisdiction=place).first() or Inbox(jurisdiction=place)


def team_of(place: int) -> QuerySet[Office]:
    """Return the offices that answer: those that were chosen, and the coordination."""
    chosen = Inbox.team.through.objects.filter(inbox__jurisdiction=place).values("office")
    found = Office.objects.existing().filter(Q(pk__in=chosen) | Q(role="coordination"), institution__jurisdiction=place)
    return found.select_related("institution")


def all_messages() -> QuerySet[Message]:
    """Return every message, for the team alone."""
    return Message.objects.select_related("jurisdiction", "office__institution")


def messages_owed(officer: Officer) -> QuerySet[Message]:
    """Return what waits for an office of the team: its own, and what is nobody's, yet or any more."""
    mine = team_of(officer.jurisdiction_id).filter(pk=officer.office.pk)
    found = all_messages().filter(models.Exists(mine), jurisdiction=officer.jurisdiction_id, fate=Fate.WAITING)
    unowned = Q(office=None) | Q(office__institution__ended_on__isnull=False)
    return found.filter(Q(office=officer.office) | unowned).order_by("due_on", "received_at", "pk")


def find_next(actor: Actor, after: Message) -> Message | None:
    """Return what follows a message in somebody's queue; after the last, the first."""
    if not isinstance(actor, Officer):
        return None
    others = messages_owed(actor).exclude(pk=after.pk)
    later = Q(received_at__gt=after.received_at) | Q(received_at=after.received_at, pk__gt=after.pk)
    return others.filter(Q(due_on__gt=after.due_on) | Q(later, due_on=after.due_on)).first() or others.first()


def batches_of(place: Jurisdiction) -> QuerySet[MessageBatch]:
    """Return the imports of which something can be undone, the newest first, each with its `size`."""
    found = MessageBatch.objects.filter(jurisdiction=place).annotate(size=Count("messages"))
    return found.filter(size__gt=0).order_by("-pk")


def topics_of(place: Jurisdiction) -> dict[str, str]:
    """Return the topics in use, by how they are compared."""
    found = Message.objects.filter(jurisdiction=place).exclude(topic="").order_by("topic")
    return {fold(one): one for one in found.values_list("topic", flat=True).distinct()}


def list_heard_topics(place: int) -> list[HeardTopic]:
    """Return what published messages were about, in whole steps of five: a rare topic may tell of one person."""
    found = Message.objects.filter(jurisdiction=place, is_counted=True, dismissal__in=("", Dismissal.NO_QUESTION))
    rows = found.exclude(topic="").values_list("topic", "jurisdiction__slug").annotate(size=Count("pk"))
    topics = [
        HeardTopic(topic, size // LEAST * LEAST, reverse("outreach:replies", args=[slug]))
        for topic, slug, size in rows.filter(size__gte=LEAST)
    ]
    return sorted(topics, key=lambda one: (-one.messages, fold(one.name)))


def tallies() -> QuerySet[ReplyTally]:
    """Return all published figures."""
    return ReplyTally.objects.select_related("jurisdiction")


def resolve_tallies(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what figures some urns name."""
    found = tallies().filter(public_id__in=ids) if (ids := pick_ids("replies", urns)) else ()
    return {one.urn: Resolved(str(one), one.get_absolute_url(), one.jurisdiction.urn, one.urn) for one in found}


def total_of(place: Jurisdiction) -> ReplyTally | None:
    """Return the published figures of all the messages of a place."""
    return tallies().filter(jurisdiction=place, month="").first()


def count_replies(place: Jurisdiction, on: date) -> dict[tuple[str, str], dict[str, Any]]:
    """Work out the figures of each month and network, and of the whole, from what erasure leaves."""
    read = ("network", "received_at", "answered_at", "due_on", "answer_days", "fate", "dismissal", "is_backdated")
    groups: defaultdict[tuple[str, str], list[Any]] = defaultdict(list)
    rows: Iterable[Any] = Message.objects.filter(jurisdiction=place).values_list(*read, named=True)
    for one in rows:
        groups[f"{place.day_of(one.received_at):%Y-%m}", one.network].append(one)
        groups["", ""].append(one)
    return {key: _sum_replies(place, groups[key], on) for key in sorted(groups, reverse=True)}


def _sum_replies(place: Jurisdiction, rows: Sequence[Any], on: date) -> dict[str, Any]:
    answered, waiting = ([one for one in rows if one.fate == fate] for fate in (Fate.ANSWERED, Fate.WAITING))
    waits = [(one.answered_at - one.received_at).total_seconds() / 60 for one in answered]
    reasons = Counter(one.dismissal for one in rows if one.dismissal)
    return {
        "received": len(rows),
        "answered": len(answered),
        "in_time": sum(place.day_of(one.answered_at) <= one.due_on for one in answered),
        "backdated": sum(one.is_backdated for one in answered),
        "waiting": len(waiting),
        "overdue": sum(one.due_on < on for one in waiting),
        "set_aside": reasons.total(),
        "reasons": dict(reasons),
        "median_minutes": ceil(median(waits)) if waits else None,
        "answer_days": max(one.answer_days for one in rows),
    }
