"""What happened to what somebody follows since they were last told."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence, Set
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from django.conf import settings
from django.db.models import Q

from tequio.copies.events import LinkCopyPublished
from tequio.kit.slot import Slot
from tequio.notices.models import Follow, Reader
from tequio.notices.vocab import MORNING, MOST_LINES, NEWEST, READERS_AT_ONCE, SETTLED, SIX_DAYS, Rhythm
from tequio.record import queries as record

# Filled by the rooms above: which subjects of the record lie inside some followed ones (a plan's commitments).
within: Slot[[Iterable[str]], Mapping[str, Iterable[str]]] = Slot("notices.within")
# Filled by the rooms above: how some things stand at an instant, each in its sentence.
sentences: Slot[[Iterable[str], datetime], Mapping[str, str]] = Slot("notices.sentences")


@dataclass(frozen=True)
class Summary:
    """An entry that is told instead of those that it `covers`, also to whoever follows one of its `subjects`."""

    entry: int
    covers: Q
    subjects: Set[str]


# Filled by the rooms above: what happened in many facts at once, between two entries.
summaries: Slot[[int, int], Iterable[Summary]] = Slot("notices.summaries")


@dataclass(frozen=True)
class News:
    """What happened to one thing, oldest first."""

    thing: record.Resolved
    lines: Sequence[record.Line]


def newest_stable_entry(at: datetime) -> int:
    """Return the newest entry before which none can still appear; 0 if there is none.

    Facts may commit in another order than their numbers: one that is as old as the longest transaction has no elder
    on its way.
    """
    newest = list(record.feed().values_list("id", "at")[:NEWEST])
    fresh = [id for id, said in newest if said > at - SETTLED]
    old = [id for id, said in newest if said <= at - SETTLED and (not fresh or id < min(fresh))]
    return max(old, default=0)


def readers_due(at: datetime, *, until: int) -> list[int]:
    """Return the readers whose digest may be closed now, some at a time, whoever waited longest first.

    Those of a day or a week are told in the morning only; what a stopped server missed waits for the next one.
    """
    local = at.astimezone(ZoneInfo(settings.TIME_ZONE))
    when = Q(rhythm=Rhythm.AT_ONCE)
    if MORNING[0] <= local.time() < MORNING[1]:
        midnight = local.replace(hour=0, minute=0, second=0, microsecond=0)
        when |= Q(rhythm=Rhythm.DAILY, told_at__lt=midnight)
        when |= Q(rhythm=Rhythm.WEEKLY, told_at__lt=midnight - SIX_DAYS)
    rows = (
        Reader.objects.with_confirmed_follows()
        .filter(when, told_at__lt=at, told_entry__lt=until)
        .order_by("told_at", "pk")
    )
    return list(rows.values_list("pk", flat=True)[:READERS_AT_ONCE])


def subjects_of(follows: Iterable[Follow]) -> dict[str, set[str]]:
    """Return, for each followed urn, the subjects whose facts are its news: its own, and what lies inside it."""
    followed = {one.subject for one in follows}
    found = {urn: {urn} for urn in followed}
    for answer in within.ask(followed):
        for urn, inside in answer.items():
            found[urn] |= set(inside)
    return found


def news_filter(follows: Iterable[Follow], after: int) -> Q:
    """Keep the entries that are news of what is followed: also all that happens in a followed place."""
    rows = list(follows)
    inside = subjects_of(rows)
    wanted = Q(pk__in=[])
    for one in rows:
        since = max(after, one.since_entry)
        wanted |= Q(id__gt=since) & (Q(subject__in=inside[one.subject]) | Q(tenant=one.subject))
    return wanted & ~Q(type=LinkCopyPublished.name)  # what cites the link was the news


def _summed_filter(follows: Sequence[Follow], after: int, until: int) -> Q:
    """Keep the news, with one entry for all that a summary covers."""
    wanted = news_filter(follows, after)
    for one in (one for answer in summaries.ask(after, until) for one in answer):
        wanted &= ~one.covers
        inside = subjects_of(follow for follow in follows if max(after, follow.since_entry) < one.entry)
        if any(subjects & one.subjects for subjects in inside.values()):
            wanted |= Q(id=one.entry)
    return wanted


def news_of(reader: Reader, *, after: int, until: int) -> tuple[list[News], int]:
    """Return what happened between two entries to what somebody follows, and how many lines were left out.

    Only what is public. What was withdrawn meanwhile is left out: nothing in a mail tells of it.
    """
    follows = list(reader.follows.filter(confirmed_at__isnull=False))
    entries = record.feed().filter(_summed_filter(follows, after, until), id__lte=until).order_by("id")
    lines = [line for line in record.lines(entries[: MOST_LINES * 5]) if line.subject]
    told: dict[str, list[record.Line]] = {}
    for line in lines[:MOST_LINES]:
        told.setdefault(line.subject_urn, []).append(line)
    news = [News(rows[0].subject, rows) for rows in told.values() if rows[0].subject]
    return news, max(0, len(lines) - MOST_LINES)


def list_sentences(reader: Reader, news: Iterable[News], at: datetime) -> list[tuple[record.Resolved, str]]:
    """Return how the things stand that somebody follows, and those that have news."""
    followed = reader.follows.filter(confirmed_at__isnull=False).order_by("pk").values_list("subject", flat=True)
    urns = list(dict.fromkeys([*followed[:MOST_LINES], *(one.lines[0].subject_urn for one in news)]))
    said = {urn: words for answer in sentences.ask(urns, at) for urn, words in answer.items()}
    things = record.resolve(list(said))
    return [(things[urn], said[urn]) for urn in urns if urn in things]
