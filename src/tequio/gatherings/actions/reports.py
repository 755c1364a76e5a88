"""What happened: participants in figures, moments, and what everybody takes away."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.gatherings import events, policies, queries
from tequio.gatherings.actions._writing import lock_gathering, note_change
from tequio.gatherings.actions.gatherings import WORKFLOW
from tequio.gatherings.actions.lessons import assign_recommendation
from tequio.gatherings.models import Attendance, Gathering, Lesson, Moment
from tequio.gatherings.vocab import COUNTED_SECTORS, COUNTS, MINUTE, MOST_PEOPLE, LessonKind, State
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.text import split_points, tidy
from tequio.record.actions import record


@transaction.atomic
def report_gathering(
    *,
    gathering: Gathering,
    summary: str,
    attendance: Sequence[Mapping[str, Any]],
    moments: Sequence[Mapping[str, str]],
    lessons: Sequence[Mapping[str, Any]],
    links: str = "",
    minute: Mapping[str, str] | None = None,
    tasks: Sequence[Mapping[str, Any]] = (),
    revision: int,
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> Gathering:
    """Publish what happened, or correct it with a reason. A reason alone changes nothing.

    `attendance` has a sector and its counts in each row; `lessons` that bring their `pk` stay what they were, with
    whoever has to see to them. `minute` has parties, decisions and practices, one on each line; what it leaves out
    stays. Each of `tasks` (text, owner, due_on) becomes one more recommendation, given to its owner.
    Raises Refused for the future, without participants, or if somebody else saved since.
    """
    gathering = lock_gathering(gathering, revision)
    require(policies.can_edit_gathering(actor, gathering))
    if gathering.on > gathering.jurisdiction.day_of(at):
        raise Refused(None, _("It has not taken place yet."))
    was_reported, before = gathering.is_reported, queries.gathering_document(gathering)
    gathering.summary, gathering.links = tidy(summary), tidy(links)
    gathering.state = State.REPORTED
    _keep_attendance(gathering, attendance)
    _keep_moments(gathering, moments)
    _keep_minute(gathering, minute or {})
    _keep_lessons(gathering, lessons)
    given = _add_tasks(gathering, tasks)
    if was_reported:
        if queries.gathering_document(gathering) == before:
            return gathering
        note_change(gathering, reason, at)
    gathering.revision += 1
    gathering.changed_at = at
    gathering.save()
    fact = events.GatheringCorrected if was_reported else events.GatheringReported
    counts = {"people": lambda: queries.headcount(gathering).total, "lessons": gathering.lessons.count}
    record(WORKFLOW.build_event(fact, gathering, **counts), actor=actor, at=at)
    for lesson, task in given:
        assign_recommendation(lesson=lesson, owner=task["owner"], due_on=task.get("due_on"), actor=actor, at=at)
    return gathering


@transaction.atomic
def withdraw_report(*, gathering: Gathering, reason: str, actor: Actor, at: datetime) -> Gathering:
    """Take a report off the wrong event, which can then be reported or cancelled. Its page says that it had one."""
    gathering = lock_gathering(gathering, None)
    require(policies.can_withdraw_report(actor, gathering))
    if obstacle := policies.find_withdrawal_obstacle(gathering):
        raise Refused(None, obstacle)
    note_change(gathering, reason, at, reported_people=str(queries.headcount(gathering).total))
    for rows in (gathering.attendance, gathering.moments, gathering.lessons):
        rows.all().delete()
    for name in ("summary", "links", *MINUTE):
        setattr(gathering, name, "")
    gathering.state, gathering.changed_at = State.ANNOUNCED, at
    gathering.revision += 1
    gathering.save()
    record(WORKFLOW.build_event(events.GatheringReportWithdrawn, gathering), actor=actor, at=at)
    return gathering


def _keep_minute(gathering: Gathering, minute: Mapping[str, str]) -> None:
    for name in minute.keys() & MINUTE:
        setattr(gathering, name, "\n".join(split_points(minute[name])))


def _add_tasks(gathering: Gathering, rows: Sequence[Mapping[str, Any]]) -> list[tuple[Lesson, Mapping[str, Any]]]:
    """Write down each task after the lessons, and return it with its row."""
    written = [row for row in rows if tidy(row.get("text", ""))]
    made = []
    for order, row in enumerate(written, start=gathering.lessons.count() + 1):
        if not row.get("owner"):
            raise Refused(None, _("Say who has to see to each task."))
        lesson = Lesson(gathering=gathering, jurisdiction=gathering.jurisdiction, order=order, said_on=gathering.on)
        lesson.kind, lesson.text = LessonKind.RECOMMENDATION, tidy(row["text"])
        lesson.save()
        made.append((lesson, row))
    return made


def _keep_attendance(gathering: Gathering, rows: Sequence[Mapping[str, Any]]) -> None:
    gathering.attendance.all().delete()
    made = []
    for row in rows:
        counts = {name: int(row.get(name) or 0) for name in COUNTS}
        if row.get("sector") not in COUNTED_SECTORS or min(counts.values()) < 0 or max(counts.values()) > MOST_PEOPLE:
            raise Refused(None, _("Count the people of each sector with whole numbers."))
        if any(counts.values()):
            made.append(Attendance(gathering=gathering, sector=row["sector"], **counts))
    if not made:
        raise Refused(None, _("Say how many people took part: at least one."))
    Attendance.objects.bulk_create(made)


def _keep_moments(gathering: Gathering, rows: Sequence[Mapping[str, str]]) -> None:
    gathering.moments.all().delete()
    told = [(tidy(row.get("title", "")), tidy(row.get("text", ""))) for row in rows]
    Moment.objects.bulk_create(
        Moment(gathering=gathering, order=order, title=title, text=text)
        for order, (title, text) in enumerate([one for one in told if one[0]], start=1)
    )


def _keep_lessons(gathering: Gathering, rows: Sequence[Mapping[str, Any]]) -> None:
    kept: dict[Any, Lesson] = {one.pk: one for one in gathering.lessons.all()}
    for order, row in enumerate([row for row in rows if tidy(row.get("text", ""))], start=1):
        if row.get("kind") not in LessonKind.values:
            raise Refused(None, _("Say of each lesson what it is: achievement, challenge, learning, recommendation."))
        lesson = kept.pop(row.get("pk"), None) or Lesson(gathering=gathering, jurisdiction=gathering.jurisdiction)
        lesson.order, lesson.kind, lesson.text = order, row["kind"], tidy(row["text"])
        lesson.addressee, lesson.said_on = tidy(row.get("addressee", "")), gathering.on
        lesson.save()
    for gone in kept.values():
        if gone.owner_id is not None:
            raise Refused(None, _("“%(text)s” is somebody's task: it cannot be removed.") % {"text": gone.short})
        gone.delete()
