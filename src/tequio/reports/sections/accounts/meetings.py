"""Where people met in a period, what they agreed and learned, and what that proves to the Partnership."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from tequio.consultations import queries as consultations
from tequio.forum.floor.models import Agreement
from tequio.forum.followup import queries as followup
from tequio.forum.followup.vocab import AgreementState
from tequio.forum.sessions.queries import public_sessions
from tequio.forum.sessions.vocab import SessionState
from tequio.forum.standards.queries import list_standings
from tequio.forum.standards.vocab import LIGHTS
from tequio.gatherings import queries as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import State
from tequio.kit.part import keep_used
from tequio.paper.writing import Heading, Items, Paragraph, Table, table
from tequio.people.queries import Visitor
from tequio.reports.sections.accounts.days import count_figure, read_days
from tequio.reports.sections.saying import (
    days_of,
    join_lines,
    uses_part,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Proof, Scope, Told
from tequio.web.templatetags.tequio import day, period


def tell_gatherings(scope: Scope) -> Iterator[Told]:
    """Tell the gatherings and the consultations of the place in the period."""
    if uses_part(scope, "gatherings"):
        yield from _tell_held(scope)
    if uses_part(scope, "consultations"):
        yield from _tell_consultations(scope)


def tell_sessions(scope: Scope) -> Iterator[Told]:
    """Tell the sessions that were called for the period, and the agreements of those that were held."""
    if not uses_part(scope, "forum"):
        return
    days = read_days(scope)
    within = (days.since, days.until)
    found = public_sessions().filter(body__jurisdiction=scope.place, body__is_public=True, starts_at__range=within)
    sessions = list(found.order_by("starts_at", "pk"))
    agreements = list(recall_agreements(scope).filter(session__starts_at__gte=days.since))
    held = sum(one.state == SessionState.CLOSED for one in sessions)
    yield count_figure("sessions", _("Sessions held"), held, is_shown=bool(sessions))
    yield count_figure("agreements", _("Agreements of sessions"), len(agreements), is_shown=bool(sessions))
    if not sessions:
        yield Paragraph(_("No session was called for this period."))
        return
    rows = (
        (day(one.on), join_lines(one.title, write_address(one.get_absolute_url())), one.get_state_display())
        for one in sessions
    )
    yield table((_("Day"), _("Session"), _("Status")), rows, (1.4, 6, 1.6))
    if agreements:
        yield Heading(_("Agreements of sessions"))
        yield lay_agreements(scope, agreements)


def tell_requirements(scope: Scope) -> Iterator[Told]:
    """Tell how the place stood with the minimum requirements; not with those that only an unused part proves."""
    every = list_standings(scope.place, read_days(scope).last)
    found = [one for one in every if keep_used(one.evidence) or not one.evidence]
    if not found:
        return
    met = sum(one.is_met for one in found)
    yield Figure("met", _("Requirements met"), _("%(some)s of %(all)s") % {"some": met, "all": len(found)})
    said = _("Each is judged for the last day of the period, by what is public on the day of the data.")
    yield Paragraph(said, "note")
    rows = (
        (
            f"{one.requirement.code} {one.requirement.title}",
            str(LIGHTS[one.light][0]),
            join_lines(one.says, *one.notes),
        )
        for one in found
    )
    yield table((_("Minimum requirement"), _("Status"), _("Why")), rows, (3, 1.6, 5.4))
    proofs = tuple(
        join_lines(f"{one.requirement.code} {one.requirement.title}", write_address(each.url))
        for one in found
        for each in keep_used(one.evidence)[:1]
    )
    if proofs:
        yield Proof(_("What proves each minimum requirement"), (Items(proofs),))


def tell_lessons(scope: Scope) -> Iterator[Told]:
    """List what the place said that it learned in the period."""
    if not uses_part(scope, "gatherings"):
        return
    days = read_days(scope)
    own = Q(gathering__in=_find_gatherings(scope)) | Q(gathering=None, said_on__range=(days.first, days.last))
    found = gatherings.lessons_of(scope.place).filter(own)
    for heading, lessons in gatherings.group_by_kind(found.order_by("said_on", "gathering_id", "order", "pk")):
        yield Heading(str(heading))
        yield Items(tuple(f"{one.text} ({one.addressee})" if one.addressee else one.text for one in lessons))


def recall_agreements(scope: Scope) -> QuerySet[Any]:
    """Return the agreements of the place's sessions until the end of the period, each with its `state` of then."""
    until = read_days(scope).until
    held = Q(session__state=SessionState.CLOSED, session__starts_at__lte=until, session__body__is_public=True)
    found = Agreement.objects.standing().filter(held, session__body__jurisdiction=scope.place)
    found = found.select_related("session__body__jurisdiction", "responsible", "heir")
    found = found.order_by("session__starts_at", "session_id", "number")
    return followup.with_state(found if uses_part(scope, "forum") else found.none(), until)


def find_late_agreements(scope: Scope) -> list[Any]:
    """Return those of them whose day had passed."""
    on = read_days(scope).judged_at.date()
    return [one for one in recall_agreements(scope).filter(due_on__lt=on) if followup.is_late(one, on)]


def lay_agreements(scope: Scope, agreements: Iterable[Any]) -> Table:
    """Lay out some of `recall_agreements`."""
    on = read_days(scope).judged_at.date()
    rows = (
        (
            join_lines(f"{one.ordinal}, {one.session.name}", day(one.session.on)),
            one.text,
            join_lines(one.answerer),
            day(one.due_on),
            join_lines(AgreementState(one.state).label, _("Overdue") if followup.is_late(one, on) else ""),
        )
        for one in agreements
    )
    columns = (_("Agreement and session"), _("What was agreed"), _("Responsible"), _("Ends on"), _("Status"))
    return table(columns, rows, (2, 4.6, 2, 1.5, 1.6))


def _find_gatherings(scope: Scope) -> list[Gathering]:
    """Return the public gatherings that may have been on a day of the period, the oldest first."""
    days = read_days(scope)
    found = gatherings.gatherings_of(scope.place, Visitor()).filter(on__year__gte=days.first.year, on__lte=days.last)
    found = found.exclude(state=State.CANCELLED).prefetch_related("attendance").order_by("on", "pk")
    return [one for one in found if days_of(one)[1] >= days.first]


def _tell_held(scope: Scope) -> Iterator[Told]:
    days, every = read_days(scope), _find_gatherings(scope)
    people = {one.pk: gatherings.headcount(one).total for one in every if one.is_reported}
    yield count_figure("gatherings", _("Events with a report"), len(people), is_shown=bool(people))
    yield count_figure("people", _("Attendances"), sum(people.values()), is_shown=any(people.values()))
    if not every:
        yield Paragraph(_("No event of this period is published."))
        return
    rows = (
        (
            period(one.on, one.precision),
            one.title,
            one.get_kind_display(),
            (f"{people[one.pk]:,}" if people[one.pk] else "–") if one.is_reported else _("No report"),
        )
        for one in every
    )
    yield table((_("Day"), _("Event"), _("Kind"), _("Attendances")), rows, (1.6, 5, 2.2, 1.4))
    if any(first < days.first or last > (scope.last or last) for first, last in map(days_of, every)):
        yield Paragraph(
            _("An event of which only the month or the year is known may belong to another period."), "note"
        )
    for one in every:
        if not one.is_reported and days_of(one)[1] < scope.today:
            yield Gap(
                _("“%(title)s” was announced, and has no report.") % {"title": one.title},
                write_address(one.get_absolute_url()),
            )


def _tell_consultations(scope: Scope) -> Iterator[Told]:
    days = read_days(scope)
    open_then = Q(jurisdiction=scope.place, opens_on__lte=days.last, closes_on__gte=days.first)
    calls = list(consultations.public_consultations().filter(open_then).order_by("opens_on", "pk"))
    if not calls:
        return
    yield Heading(_("Consultations"))
    yield count_figure("consultations", _("Consultations"), len(calls), is_shown=False)
    rows = (
        (
            join_lines(one.call, write_address(one.call.get_absolute_url())),
            day(one.call.opens_on),
            day(one.call.closes_on),
            one.in_words,
        )
        for one in consultations.count_turnouts(calls)
    )
    yield table((_("Consultation"), _("First day"), _("Last day"), _("Answers")), rows, (5.6, 1.4, 1.4, 1.6))
    yield Paragraph(_("Answers are counted until the day of the data."), "note")
