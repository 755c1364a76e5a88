"""How a place stands with the minimum requirements, worked out at each look from what is public."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Value
from django.db.models.functions import TruncDate
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.forum.charter.models import Charter
from tequio.forum.charter.queries import rules_in_force
from tequio.forum.floor.models import Step
from tequio.forum.floor.vocab import StepKind
from tequio.forum.models import Body
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import SessionState
from tequio.forum.standards import vocab
from tequio.forum.standards.verdict import Pace, judge_pace
from tequio.gatherings.models import Attendance, Gathering
from tequio.gatherings.vocab import State
from tequio.kit.requirement import Light, Requirement, Showing, Standing, standings
from tequio.kit.text import natural
from tequio.people.models import Jurisdiction
from tequio.web.templatetags.tequio import day


class Meeting(NamedTuple):
    """A day on which civil society was there: a session of a `body`, or a gathering (whose body is 0)."""

    on: date
    body: int
    pk: int
    is_of_space: bool
    has_rules: bool
    on_implementation: bool


def _has_seat_of(sectors: Sequence[str]) -> Exists:
    """Ask whether somebody came who filled a seat of some sectors, then or before the session closed."""
    came = Step.objects.filter(session=OuterRef("pk"), kind=StepKind.ARRIVAL, is_struck=False)
    seated = Q(is_accredited=True) | Q(attendee__holder__since__range=(OuterRef("opened_at"), OuterRef("closed_at")))
    return Exists(came.filter(seated, attendee__holder__seat__sector__in=sectors))


def _select_meeting(rows: QuerySet[Any], *columns: Any) -> Any:
    named = {f"its_{name}": one for name, one in zip(Meeting._fields, columns, strict=True)}
    return rows.annotate(**named).order_by().values_list(*named)


def read_meetings(place: Jurisdiction, today: date) -> list[Meeting]:
    """Return the meetings with civil society that took place, the newest first; one query."""
    held = Session.objects.filter(body__jurisdiction=place, body__is_public=True, state=SessionState.CLOSED)
    sessions = _select_meeting(
        held.filter(_has_seat_of(vocab.CIVIL_SECTORS)),
        TruncDate("opened_at", tzinfo=ZoneInfo(place.time_zone)),
        F("body_id"),
        F("pk"),
        Exists(_list_spaces(today).filter(pk=OuterRef("body_id"))) & _has_seat_of(vocab.STATE_SECTORS),
        Exists(Charter.objects.enacted().filter(body=OuterRef("body_id"), in_force_on__lte=today)),
        F("on_implementation"),
    )
    counted = Attendance.objects.filter(gathering=OuterRef("pk"), sector__in=vocab.CIVIL_SECTORS)
    somebody = Exists(counted.exclude(women=0, men=0, other=0, unsaid=0))
    reported = Gathering.objects.filter(somebody, jurisdiction=place, state=State.REPORTED, on_implementation=True)
    gatherings = _select_meeting(reported, F("on"), Value(0), F("pk"), Value(False), Value(False), Value(True))
    found = (Meeting(*row) for row in sessions.union(gatherings, all=True))
    return sorted((one for one in found if one.on <= today), reverse=True)


def _list_spaces(today: date) -> QuerySet[Body]:
    standing = Q(dissolved_on__isnull=True) | Q(dissolved_on__gt=today)
    return Body.objects.filter(standing, is_public=True, kind__in=vocab.SPACES)


def judge_meetings(meetings: Sequence[Meeting], asked: Requirement, today: date) -> Pace:
    """Hold some meetings against a requirement."""
    days = (one.on for one in meetings)
    return judge_pace(days, times=asked.times, months=asked.months, today=today, warning=vocab.WARNING_DAYS)


def sort_meetings(meetings: Sequence[Meeting], today: date) -> dict[Requirement, list[Meeting]]:
    """Return the meetings that count for each requirement. Of several spaces, one must do it all: the best."""
    spaces: dict[int, list[Meeting]] = defaultdict(list)
    for one in meetings:
        if one.is_of_space:
            spaces[one.body].append(one)

    def rank(own: list[Meeting]) -> tuple[bool, bool, date]:
        return judge_meetings(own, vocab.SPACE, today).light != Light.UNMET, own[0].has_rules, own[0].on

    best = max(spaces.values(), key=rank, default=[])
    return {vocab.SPACE: best, vocab.IMPLEMENTATION: [one for one in meetings if one.on_implementation]}


def read_standings(place: Jurisdiction, today: date) -> list[Standing]:
    """Say how a place stands with what a forum proves."""
    counted = sort_meetings(read_meetings(place, today), today)
    sessions, talks = counted[vocab.SPACE], counted[vocab.IMPLEMENTATION]
    shown = _show_meetings([*sessions[: vocab.MOST_SHOWN], *talks[: vocab.MOST_SHOWN]])
    space = _find_space(place, sessions, today)

    def stand(asked: Requirement, says: str) -> Standing:
        pace, evidence = judge_meetings(counted[asked], asked, today), counted[asked][: vocab.MOST_SHOWN]
        gap = _("It lapsed before: a meeting was due by %(due)s, and the next was on %(held)s.")
        notes = [gap % {"due": day(pace.gap[0]), "held": day(pace.gap[1])}] if pace.gap else []
        return Standing(asked, pace.light, says, [shown[one] for one in evidence], pace.due, notes)

    count = judge_meetings(talks, vocab.IMPLEMENTATION, today).count
    talked = ngettext("%(n)s meeting in the last twelve months.", "%(n)s meetings in the last twelve months.", count)
    return [
        stand(vocab.SPACE, _describe_space(space, sessions)),
        _stand_rules(space, today),
        stand(vocab.IMPLEMENTATION, talked % {"n": count}),
    ]


def list_standings(place: Jurisdiction, today: date) -> list[Standing]:
    """Return what all rooms say, by the numbers of the requirements."""
    found = [one for answer in standings.ask(place, today) for one in answer]
    return sorted(found, key=lambda one: natural(one.requirement.code))


def _find_space(place: Jurisdiction, sessions: Sequence[Meeting], today: date) -> Body | None:
    """Return the body that met; before any did, one that has seats of both sides."""
    spaces = _list_spaces(today).filter(jurisdiction=place).select_related("jurisdiction")
    if sessions:
        return spaces.filter(pk=sessions[0].body).first()
    return spaces.filter(seats__sector__in=vocab.STATE_SECTORS).filter(seats__sector__in=vocab.CIVIL_SECTORS).first()


def _describe_space(space: Body | None, sessions: Sequence[Meeting]) -> str:
    if space is None:
        return _("No body with seats of the government and of civil society is published here.")
    if not sessions:
        return _("%(body)s has held no session yet with both sides present.") % {"body": space.name}
    return _("%(body)s last met on %(day)s.") % {"body": space.name, "day": day(sessions[0].on)}


def _stand_rules(space: Body | None, today: date) -> Standing:
    rules = rules_in_force(space, today) if space else None
    if space is None or rules is None or rules.in_force_on is None:
        return Standing(vocab.RULES, Light.UNMET, _("No rules in force of such a space are published here."))
    says = _("The rules of %(body)s are in force, and anybody can read them.") % {"body": space.name}
    return Standing(vocab.RULES, Light.MET, says, [Showing(rules.title, rules.get_absolute_url(), rules.in_force_on)])


def _show_meetings(meetings: Sequence[Meeting]) -> dict[Meeting, Showing]:
    sessions = Session.objects.select_related("body__jurisdiction").in_bulk({one.pk for one in meetings if one.body})
    others = Gathering.objects.select_related("jurisdiction").in_bulk({one.pk for one in meetings if not one.body})
    found = {}
    for one in meetings:
        row = sessions[one.pk] if one.body else others[one.pk]
        title = f"{row}, {row.body}" if isinstance(row, Session) else str(row)
        found[one] = Showing(title, row.get_absolute_url(), one.on)
    return found
