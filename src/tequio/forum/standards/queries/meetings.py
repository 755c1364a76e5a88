"""What a forum proves of the minimum requirements, worked out at each look from what is public."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date, datetime, time
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Value
from django.db.models.functions import TruncDate
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.forum.approvals.queries import select_approving
from tequio.forum.charter.models import Charter
from tequio.forum.charter.queries import rules_in_force
from tequio.forum.floor.models import Step
from tequio.forum.floor.vocab import StepKind
from tequio.forum.models import Body, Holder
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import SessionState
from tequio.forum.standards import vocab
from tequio.forum.standards.verdict import Pace, add_months, judge_pace
from tequio.gatherings.models import Attendance, Gathering
from tequio.gatherings.vocab import State
from tequio.kit.cache import is_empty, unless_empty
from tequio.kit.figures import write_part
from tequio.kit.part import list_off
from tequio.kit.requirement import MOST_SHOWN, WARNING_DAYS, Light, Requirement, Showing, Standing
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
    if is_empty("forum") and is_empty("gatherings"):
        return []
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
    found = (Meeting(*row) for row in sessions.union(gatherings, all=True).order_by())
    off = list_off(place.unused_parts)
    kept = (one for one in found if (vocab.FORUM_PART if one.body else vocab.GATHERINGS_PART) not in off)
    return sorted((one for one in kept if one.on <= today), reverse=True)


def _list_spaces(today: date) -> QuerySet[Body]:
    standing = Q(dissolved_on__isnull=True) | Q(dissolved_on__gt=today)
    return Body.objects.filter(standing, is_public=True, kind__in=vocab.SPACES)


def judge_meetings(meetings: Sequence[Meeting], asked: Requirement, today: date) -> Pace:
    """Hold some meetings against a requirement."""
    return judge_days((one.on for one in meetings), asked, today)


def judge_days(days: Iterable[date], asked: Requirement, today: date) -> Pace:
    """Hold the days on which something happened against a requirement."""
    return judge_pace(days, times=asked.times, months=asked.months, today=today, warning=WARNING_DAYS)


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
    shown = _show_meetings([*sessions[:MOST_SHOWN], *talks[:MOST_SHOWN]])
    space = _find_space(place, sessions, today)

    def stand(asked: Requirement, says: str) -> Standing:
        pace, evidence = judge_meetings(counted[asked], asked, today), counted[asked][:MOST_SHOWN]
        gap = _("It lapsed before: a meeting was due by %(due)s, and the next was on %(held)s.")
        notes = [gap % {"due": day(pace.gap[0]), "held": day(pace.gap[1])}] if pace.gap else []
        return Standing(asked, pace.light, says, [shown[one] for one in evidence], pace.due, notes)

    count = judge_meetings(talks, vocab.IMPLEMENTATION, today).count
    talked = ngettext(
        "%(n)s meeting in the last twelve months, as far as is published here.",
        "%(n)s meetings in the last twelve months, as far as is published here.",
        count,
    )
    meets, rules = stand(vocab.SPACE, _describe_space(space, sessions)), _stand_rules(space, today)
    recent = [one for one in sessions if today <= add_months(one.on, 12)]
    return [
        meets,
        rules,
        stand(vocab.IMPLEMENTATION, talked % {"n": count}),
        _stand_forum(meets, rules, has_met=bool(recent)),
        _stand_stakeholders(space, today),
        _stand_informed(place, recent, has_begun=bool(sessions)),
    ]


def find_endorsement(plan: str) -> Showing | None:
    """Return the first agreement that approved the plan of a urn with a seat of civil society present; one query."""
    if is_empty("forum"):
        return None
    held = Session.objects.filter(_has_seat_of(vocab.CIVIL_SECTORS), body__is_public=True, state=SessionState.CLOSED)
    found = select_approving([plan]).filter(session__in=held).select_related("session__body__jurisdiction")
    if (agreement := found.order_by("session__starts_at").first()) is None:
        return None
    return replace(_show_session(agreement.session, agreement.session.on), url=agreement.get_absolute_url())


def _find_space(place: Jurisdiction, sessions: Sequence[Meeting], today: date) -> Body | None:
    """Return the body that met; before any did, one that has seats of both sides."""
    spaces = unless_empty(_list_spaces(today)).filter(jurisdiction=place).select_related("jurisdiction")
    if sessions:
        return spaces.filter(pk=sessions[0].body).first()
    return spaces.filter(seats__sector__in=vocab.STATE_SECTORS).filter(seats__sector__in=vocab.CIVIL_SECTORS).first()


def _describe_space(space: Body | None, sessions: Sequence[Meeting]) -> str:
    if space is None:
        return _("No body with seats of the government and of civil society is published here.")
    if not sessions:
        return _("No session of %(body)s with both government and civil society present is published here.") % {
            "body": space.name
        }
    says = _("%(body)s last met on %(day)s with government and civil society, as far as is published here.")
    return says % {"body": space.name, "day": day(sessions[0].on)}


def _stand_rules(space: Body | None, today: date) -> Standing:
    rules = rules_in_force(space, today) if space else None
    if space is None or rules is None or rules.in_force_on is None:
        return Standing(vocab.RULES, Light.UNMET, _("No rules in force of such a space are published here."))
    says = _("The rules of %(body)s are in force, and anybody can read them.") % {"body": space.name}
    named = [space.jurisdiction.slug, rules.public_id]
    files = [rules.file.get_absolute_url()] if rules.file and not rules.file.is_private else []
    files += [reverse("forum:charter_file", args=[*named, one]) for one in ("pdf", "json")[not rules.clauses :]]
    shown = Showing(rules.title, rules.get_absolute_url(), rules.in_force_on, rules.urn, tuple(files))
    return Standing(vocab.RULES, Light.MET, says, [shown])


def _stand_forum(meets: Standing, rules: Standing, *, has_met: bool) -> Standing:
    light = Light.MET if has_met and rules.light == Light.MET else Light.UNMET
    asked = vocab.FORUM
    if has_met != (rules.light == Light.MET):  # ask only for the half that is missing
        asked = replace(asked, step=(vocab.RULES if has_met else vocab.SPACE).step)
    return Standing(asked, light, f"{meets.says} {rules.says}", [*rules.evidence, *meets.evidence[:1]])


def _stand_stakeholders(space: Body | None, today: date) -> Standing:
    if space is None:
        return Standing(vocab.STAKEHOLDERS, Light.UNMET, _describe_space(None, ()))
    seats = [one for one in _list_seats(space, today) if one.stands_on(today)]
    sectors, vacant = [one.sector for one in seats], sum(not one.is_held for one in seats)
    state, civil = (sum(one in side for one in sectors) for side in (vocab.STATE_SECTORS, vocab.CIVIL_SECTORS))
    says = _("Seats of %(body)s: %(all)s. Of the government: %(state)s. Of civil society: %(civil)s.")
    says %= {"body": space.name, "all": len(sectors), "state": state, "civil": civil}
    shown = Showing(space.name, space.get_absolute_url(), today, space.urn)
    notes = (
        [_("Seats with no holder on record: %(part)s.") % {"part": write_part(vacant, len(seats))}] if vacant else []
    )
    return Standing(vocab.STAKEHOLDERS, Light.MET if state and civil else Light.UNMET, says, [shown], notes=notes)


def _list_seats(space: Body, today: date) -> QuerySet[Any]:
    """Return the seats of a body, each with whether it `is_held` when a day ends."""
    end = datetime.combine(today, time.max, ZoneInfo(space.jurisdiction.time_zone))
    holders = Holder.objects.filter(seat=OuterRef("pk"), since__lte=end).exclude(ended_at__lte=end)
    return space.seats.annotate(is_held=Exists(holders.exclude(term_ends_on__lt=today)))


def _stand_informed(place: Jurisdiction, recent: Sequence[Meeting], *, has_begun: bool) -> Standing:
    if not recent:
        light = Light.UNMET if has_begun else Light.WAITING
        return Standing(vocab.INFORMED, light, _("No session of the last twelve months is published here."))
    rows = Session.objects.select_related("body__jurisdiction").in_bulk([one.pk for one in recent])
    called = {one: place.day_of(at) for one in recent if (at := rows[one.pk].called_at) and not rows[one.pk].is_retold}
    ahead = sum(on < one.on for one, on in called.items())
    light = Light.UNMET if ahead < len(called) else Light.UNKNOWN if len(called) < len(recent) else Light.MET
    says = _("Sessions in the last twelve months: %(all)s. Called before their day: %(ahead)s.")
    retold = _("Written down after they took place, so that their call is not here: %(n)s.")
    shown = [
        Showing(_name_session(row), row.get_absolute_url(), on, row.urn, (row.address("call_pdf"),))
        for one, on in called.items()
        for row in [rows[one.pk]]
    ]
    notes = [retold % {"n": len(recent) - len(called)}] if len(called) < len(recent) else []
    return Standing(vocab.INFORMED, light, says % {"all": len(recent), "ahead": ahead}, shown[:MOST_SHOWN], notes=notes)


def _name_session(session: Session) -> str:
    return f"{session}, {session.body}"


def _show_session(session: Session, on: date) -> Showing:
    """Show a session with its act, and the package that has the act's signatures, annexes and addenda."""
    files = tuple(map(session.address, ("act_pdf", "act_package") if session.sealed_at else ("session_text",)))
    return Showing(_name_session(session), session.get_absolute_url(), on, session.urn, files)


def show_gathering(met: Gathering, on: date) -> Showing:
    """Show a gathering, with its report if it has one."""
    files = (met.address("report_pdf"),) if met.is_reported else ()
    return Showing(met.title, met.get_absolute_url(), on, met.urn, files)


def _show_meetings(meetings: Sequence[Meeting]) -> dict[Meeting, Showing]:
    sessions = Session.objects.select_related("body__jurisdiction").in_bulk({one.pk for one in meetings if one.body})
    others = Gathering.objects.select_related("jurisdiction").in_bulk({one.pk for one in meetings if not one.body})
    return {
        one: _show_session(sessions[one.pk], one.on) if one.body else show_gathering(others[one.pk], one.on)
        for one in meetings
    }
