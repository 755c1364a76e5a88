"""The tally of all places: what orders and counts their commitments without reading them all (decision 0025).

It repeats what is public and states nothing, so no action writes it. Whoever reads it calls `catch_up` first, or
`read_sums`. Facts are taken from the outbox in the transaction that counts them: a crash leaves them there.
"""

from __future__ import annotations

import logging
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from datetime import UTC, date, datetime, timedelta

from django.conf import settings
from django.db import InternalError, OperationalError, connection, transaction
from django.db.models import Count, Q, QuerySet, Sum
from django.utils import translation

from tequio.kit.clock import find_day
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Level
from tequio.plans.models import ActionPlan, Commitment, Party, Share
from tequio.portal import states
from tequio.portal.models import NEVER, CommitmentTally, PlaceTally, StateTally
from tequio.portal.queries import answerers
from tequio.portal.queries.cloth import STRIPS, Strip
from tequio.record import actions as outbox
from tequio.record import queries as record
from tequio.tracking import queries as tracking

log = logging.getLogger("tequio.web")

REACTION = "tequio.portal.reactions.refresh_tally"
BATCH = 200
_FEW, _MANY = 10, 5_000  # subjects that are judged under the lock, and that one query may name
PATIENCE = 500  # milliseconds that a page waits for other writers: meanwhile its thread answers nobody
# When every date has passed: how late a commitment would be then says since when, by the one rule that judges it.
_AT_LAST = datetime(9999, 6, 1, tzinfo=UTC)

_Judged = Mapping[int, CommitmentTally | None]  # by commitment; None for one that is not public
_Group = tuple[str, str]  # a state and a time zone


def catch_up(at: datetime) -> list[StateTally]:
    """Count whatever happened since the last time, a fact or a midnight; return the sums. Else, two queries."""
    unheard = record.list_unheard(REACTION)
    sums = list(StateTally.objects.all())
    if sums and not unheard and not _find_outdated(sums, at):
        return sums
    newest, judged = _judge_ahead(unheard if sums else None)
    with transaction.atomic(), translation.override(settings.LANGUAGE_CODE):
        _wait_for_turn()
        if judged and record.newest_number() != newest:
            judged = {}
        sums = list(StateTally.objects.all())
        moved = _find_outdated(sums, at)
        while subjects := outbox.take_unheard(REACTION, most=BATCH):
            if sums:
                moved |= _count(*_find_touched(subjects), judged)
        if not sums:  # never made, or left out of a backup
            moved = _count(Jurisdiction.objects.all(), Commitment.objects.all(), judged)
        for state, zone in moved:
            _sum_state(state, zone, _day_in(zone, at))
        return list(StateTally.objects.all())


def _judge_ahead(subjects: Collection[str] | None) -> tuple[int, _Judged]:
    """Judge many commitments, or all, before SQLite's write lock is taken. That is right until the next fact."""
    is_short = subjects is not None and len(subjects) <= _FEW and all(":commitment:" in one for one in subjects)
    if is_short or connection.vendor != "sqlite":
        return 0, {}
    newest = record.newest_number()
    touched = Commitment.objects.all() if subjects is None or len(subjects) > _MANY else _find_touched(subjects)[1]
    with translation.override(settings.LANGUAGE_CODE):
        return newest, {key: row for keys in _cut_keys(touched) for key, row in _judge_commitments(keys).items()}


def read_sums(at: datetime) -> tuple[list[StateTally], bool]:
    """Catch up for a page; return the sums, and whether some facts are missing in them.

    They are while the database is locked, full or read-only. A midnight never is: that is counted without writing.
    """
    is_behind = record.has_unheard(REACTION)
    sums = list(StateTally.objects.all())
    if not sums:
        return catch_up(at), False
    outdated = _find_outdated(sums, at)
    if not is_behind and not outdated:
        return sums, False
    try:
        with _write_without_waiting():
            return catch_up(at), False
    except (OperationalError, InternalError) as error:  # the latter: a PostgreSQL that only reads
        log.warning("the tally of all places is shown as it stands, for it cannot be saved: %s", error)
    for one in sums:
        if (one.state, one.time_zone) in outdated:
            one.counted_on = _day_in(one.time_zone, at)
            one.late, one.unreported = _count_late(one.state, one.time_zone, one.counted_on)
    return sums, is_behind


@contextmanager
def _write_without_waiting() -> Iterator[None]:
    """Give up on other writers after PATIENCE."""
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            with transaction.atomic():
                cursor.execute(f"SET LOCAL lock_timeout = {PATIENCE}")
                yield
            return
        (usual,) = cursor.execute("PRAGMA busy_timeout").fetchone()
        cursor.execute(f"PRAGMA busy_timeout = {PATIENCE}")
        try:
            yield
        finally:
            cursor.execute(f"PRAGMA busy_timeout = {usual}")


def fill_if_empty(at: datetime) -> None:
    """Count everything where nothing is counted. The outbox stays as it is: a restore changes no row of its backup."""
    with transaction.atomic(), translation.override(settings.LANGUAGE_CODE):
        _wait_for_turn()
        if not StateTally.objects.exists():
            for state, zone in _count(Jurisdiction.objects.all(), Commitment.objects.all(), {}):
                _sum_state(state, zone, _day_in(zone, at))


def _wait_for_turn() -> None:
    """Let one count at a time; on SQLite every transaction waits for that."""
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_advisory_xact_lock(hashtextextended(%s, 0))", [REACTION])


def _day_in(zone: str, at: datetime) -> date:
    return find_day(at, zone)


def _find_outdated(sums: Iterable[StateTally], at: datetime) -> set[_Group]:
    return {(one.state, one.time_zone) for one in sums if one.counted_on != _day_in(one.time_zone, at)}


def _find_touched(subjects: Collection[str]) -> tuple[QuerySet[Jurisdiction], QuerySet[Commitment]]:
    """Return what facts about some subjects may have changed. Those of an institution are told of its place."""
    urns = [subject.rpartition(":") for subject in subjects]  # not parsed: a damaged one must not stop the count
    own, plans, named = (
        [key for before, _colon, key in urns if before.endswith(f":{kind}")]
        for kind in ("commitment", "plan", "jurisdiction")
    )
    touched = Q(public_id__in=own) | Q(plan__in=ActionPlan.objects.filter(public_id__in=plans))
    places = []
    for place in Jurisdiction.objects.filter(public_id__in=named):
        places.append(place.pk)
        if place.level == Level.STATE:  # by another name it may be another state, and so its municipalities
            inside = PlaceTally.objects.filter(Q(jurisdiction__parent=place) | Q(jurisdiction__parent__parent=place))
            places += inside.exclude(state=states.find_key(place)).values_list("pk", flat=True)
    if places:
        touched |= Q(plan__in=ActionPlan.objects.filter(jurisdiction__in=places))
        for rows in (Party.objects, Share.objects):
            touched |= Q(pk__in=rows.filter(institution__jurisdiction__in=places).values("commitment"))
        touched |= Q(pk__in=Share.objects.filter(jurisdiction__in=places).values("commitment"))
    commitments = Commitment.objects.filter(touched)
    around = Q(pk__in=places) | Q(pk__in=commitments.values("plan__jurisdiction"))
    return Jurisdiction.objects.filter(around), commitments


def _count(places: QuerySet[Jurisdiction], commitments: QuerySet[Commitment], judged: _Judged) -> set[_Group]:
    """Count some commitments and then their places; return the groups that these were in, and are in now."""
    moved: set[_Group] = set()
    for keys in _cut_keys(commitments):
        moved |= _forget_rows(CommitmentTally.objects.filter(pk__in=keys))
        rows = judged if all(key in judged for key in keys) else _judge_commitments(keys)
        CommitmentTally.objects.bulk_create(row for key in keys if (row := rows[key]))
    for keys in _cut_keys(places):
        moved |= _forget_rows(PlaceTally.objects.filter(pk__in=keys))
        moved |= {(one.state, one.time_zone) for one in PlaceTally.objects.bulk_create(_tally_places(keys))}
    return moved


def _judge_commitments(keys: Collection[int]) -> _Judged:
    found = Commitment.objects.filter(pk__in=keys).select_related("plan__jurisdiction__parent__parent")
    verdicts = tracking.verdicts_of([one for one in found if tracking.is_public(one)], at=_AT_LAST)
    names = answerers.write_answerers(verdicts)
    return {key: _tally_commitment(verdicts[key], names[key]) if key in verdicts else None for key in keys}


def _forget_rows(rows: QuerySet[CommitmentTally] | QuerySet[PlaceTally]) -> set[_Group]:
    groups = set(rows.values_list("state", "time_zone"))
    rows.delete()
    return groups


def _cut_keys(rows: QuerySet[Jurisdiction] | QuerySet[Commitment]) -> list[list[int]]:
    keys = list(rows.order_by("pk").values_list("pk", flat=True))
    return [keys[start : start + BATCH] for start in range(0, len(keys), BATCH)]


def _tally_commitment(verdict: tracking.Verdict, names: str) -> CommitmentTally:
    commitment, strip = verdict.commitment, Strip(verdict)
    plan, place, score = commitment.plan, commitment.plan.jurisdiction, tracking.score_verdicts([verdict])
    return CommitmentTally(
        commitment_id=commitment.pk,
        jurisdiction_id=place.pk,
        state=states.find_key(place),
        time_zone=place.time_zone,
        due_on=strip.due_on if strip.days else NEVER,
        reported_due_on=verdict.on - timedelta(days=verdict.reported_delay) if verdict.reported_delay else NEVER,
        is_kept=verdict.is_kept,
        is_amended=any(verdict.caveat),
        **{name: getattr(score, name) for name in PlaceTally.SUMMED},
        reported_until=verdict.until,
        place_words=_fold_name(place),
        plan_words=fold(plan.name),
        answerer_words=names,
        words=fold(f"{commitment.title} {commitment.lede}"),
    )


def _fold_name(place: Jurisdiction) -> str:
    return fold(place.name)[:240]  # a letter may fold into several


def _tally_places(keys: Collection[int]) -> Iterable[PlaceTally]:
    found = {
        place.pk: PlaceTally(
            jurisdiction=place,
            state=states.find_key(place),
            time_zone=place.time_zone,
            words=_fold_name(place),
            due_on=NEVER,
            commitments=0,
            kept=0,
        )
        for place in Jurisdiction.objects.filter(pk__in=keys).select_related("parent__parent")
    }
    counted = CommitmentTally.objects.filter(jurisdiction__in=keys).order_by(
        "due_on", "-reported_due_on", "is_kept", "commitment_id"
    )
    columns = ("jurisdiction", "commitment", "due_on", "reported_due_on", "is_kept", "is_amended", "reported_until")
    for place, key, due_on, reported_due_on, is_kept, is_amended, until, *more in counted.values_list(
        *columns, *PlaceTally.SUMMED
    ):
        row = found[place]
        row.reported_until = tracking.find_until([until, row.reported_until]) if row.commitments else until
        for name, count in zip(PlaceTally.SUMMED, more, strict=True):
            setattr(row, name, getattr(row, name) + count)
        row.due_on = min(row.due_on, due_on)
        row.reported_due_on = min(row.reported_due_on, reported_due_on)
        row.commitments += 1
        row.kept += is_kept
        row.amended += is_amended
        if len(row.first) < STRIPS:
            row.first.append(key)
    return found.values()


def _sum_state(state: str, zone: str, today: date) -> None:
    here = {"state": state, "time_zone": zone}
    StateTally.objects.filter(**here).delete()
    sums = PlaceTally.objects.filter(**here).aggregate(
        places=Count("pk"),
        commitments=Sum("commitments"),
        kept=Sum("kept"),
        amended=Sum("amended"),
        unknown=Sum("unknown"),
    )
    if sums["places"]:
        late, unreported = _count_late(state, zone, today)
        StateTally.objects.create(**here, **sums, late=late, unreported=unreported, counted_on=today)


def _count_late(state: str, zone: str, today: date) -> tuple[int, int]:
    """Count the commitments that are past a date, and the unreported among them."""
    found = CommitmentTally.objects.filter(state=state, time_zone=zone, due_on__lt=today)
    counts = found.aggregate(late=Count("pk"), unreported=Count("pk", filter=Q(reported_due_on__gte=today)))
    return counts["late"], counts["unreported"]
