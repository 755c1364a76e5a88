"""What this room adds to the pages of a plan and a commitment in one line, and what its periods and moves owe."""

from __future__ import annotations

from datetime import date, datetime

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.actor import Actor
from tequio.kit.aspect import Aspect
from tequio.kit.cache import cached
from tequio.kit.days import write_day
from tequio.kit.duty import Duty
from tequio.kit.prepared import prepared
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.plans.vocab import State
from tequio.tracking.models import Assessment, MoveProposal, Period
from tequio.tracking.queries.moves import proposals_to_decide
from tequio.tracking.queries.periods import periods_due, periods_to_close
from tequio.tracking.vocab import Completion, ProposalState, Track

REPORT, CLOSE, DECIDE = "period", "close", "move"


def sides_aspect(commitment: Commitment, actor: Actor, at: datetime) -> Aspect | None:
    """Tell what others than the government say of it, in one query."""
    if not commitment.is_published:
        return None
    said = Assessment.objects.filter(commitment=commitment, successor__isnull=True).exclude(track=Track.GOVERNMENT)
    told = [
        f"{Track(track).label}: {str(Completion(completion).label).lower()}"
        for track, completion in said.order_by("track").values_list("track", "completion")
    ]
    sentence = "; ".join(told) if told else _("Only the government has assessed its progress.")
    return Aspect(_("Three assessments"), sentence, _page_address("assessments", commitment))


def plan_sides_aspect(plan: ActionPlan, actor: Actor, at: datetime) -> Aspect | None:
    """Tell of how many commitments somebody else than the government has spoken, in one query."""
    if not plan.is_published:
        return None
    count = len(_select_assessed(plan.pk))
    sentence = ngettext(
        "Society or the independent review assessed %(n)s commitment.",
        "Society or the independent review assessed %(n)s commitments.",
        count,
    ) % {"n": count}
    return Aspect(_("Three assessments"), sentence, _page_address("plan_assessments", plan))


@prepared
def _select_assessed(plan: int) -> QuerySet[Assessment, int]:
    said = Assessment.objects.filter(commitment__plan=plan, commitment__state=State.PUBLISHED)
    return said.exclude(track=Track.GOVERNMENT).order_by().values_list("commitment", flat=True).distinct()


def moves_aspect(commitment: Commitment, actor: Actor, at: datetime) -> Aspect | None:
    """Tell how many of its dates moved, and whether somebody asks for other ones, in one query."""
    return (
        _build_moves_aspect(_select_moves(commitment.pk), _page_address("commitment_moves", commitment))
        if commitment.is_published
        else None
    )


def plan_moves_aspect(plan: ActionPlan, actor: Actor, at: datetime) -> Aspect | None:
    """Tell how many dates moved in a plan, in one query."""
    return (
        _build_moves_aspect(_select_moves_of_plan(plan.pk), _page_address("plan_moves", plan))
        if plan.is_published
        else None
    )


def workload_aspect(commitment: Commitment, actor: Actor, at: datetime) -> Aspect | None:
    """Lead to the progress of each party."""
    sentence = _("The progress of each responsible party, and how punctual it has been.")
    return Aspect(_("Progress by responsible party"), sentence, _page_address("commitment_workload", commitment))


def plan_workload_aspect(plan: ActionPlan, actor: Actor, at: datetime) -> Aspect | None:
    """Lead to the load of each institution."""
    sentence = _("What each institution is responsible for, what is past its date and how punctual it has been.")
    return Aspect(_("Progress by responsible party"), sentence, _page_address("plan_workload", plan))


def periods_aspect(plan: ActionPlan, actor: Actor, at: datetime) -> Aspect | None:
    """Tell which reporting period is open, and how many have closed, in one query."""
    if not plan.is_published:
        return None
    rows = _select_periods(plan.pk)
    today = plan.jurisdiction.day_of(at)
    running = [one for one in rows if one.is_open(on=today)]
    if running:
        first = min(running, key=lambda one: one.closes_on)
        said = {"name": first.name, "day": write_day(first.closes_on)}
        if first.closes_on < today:
            sentence = _("%(name)s: reports were due by %(day)s.") % said
        else:
            sentence = _("%(name)s: reports until %(day)s.") % said
    elif not rows:
        sentence = _("None is set yet.")
    else:
        closed = sum(one.is_closed for one in rows)
        sentence = ngettext("%(n)s period has closed.", "%(n)s periods have closed.", closed) % {"n": closed}
    url, is_unfolded = _page_address("periods", plan), bool(rows) or coordinates(actor, plan.jurisdiction_id)
    return Aspect(_("Reporting periods"), sentence, url, is_urgent=bool(running), is_unfolded=is_unfolded)


@prepared
def _select_periods(plan: int) -> QuerySet[Period]:
    return Period.objects.filter(plan=plan).only("name", "opens_on", "closes_on", "closed_at", "plan")


def period_duties(officer: Officer, at: datetime) -> list[Duty]:
    """Say which reports an office owes, which periods it must close and which dates it must decide."""
    return cached(_list_period_duties, officer, at) + [_decision_duty(one) for one in proposals_to_decide(officer)]


def _list_period_duties(officer: Officer, at: datetime) -> list[Duty]:
    today = officer.office.institution.jurisdiction.day_of(at)
    place = officer.jurisdiction_id
    found = [
        Duty(
            uid=f"{one.urn}#report",
            kind=REPORT,
            what=_("Report on the period “%(name)s”") % {"name": one.name},
            url=_period_address(one),
            due=one.closes_on,
            about=one.plan.name,
            step=_("Write the report"),
        )
        for one in periods_due(officer.institution_id, on=today, jurisdiction=place)
    ]
    if not coordinates(officer, place):
        return found
    return found + [
        Duty(
            uid=f"{one.urn}#close",
            kind=CLOSE,
            what=_("Close the period “%(name)s”") % {"name": one.name},
            url=_period_address(one),
            about=one.plan.name,
            step=_("Close the period"),
        )
        for one in periods_to_close(place, on=today)
    ]


def _decision_duty(one: MoveProposal) -> Duty:
    return Duty(
        uid=f"{one.milestone.urn}#move-{one.public_id}",
        kind=DECIDE,
        what=_("Answer the dates proposed for “%(title)s”") % {"title": one.milestone.short},
        url=_page_address("milestone_dates", one.milestone),
        about=one.milestone.commitment.title,
        step=_("Decide"),
        is_awaited=True,
    )


def _find_moves(within: Q) -> QuerySet[Milestone, tuple[int, date | None, str | None]]:
    touched = Q(original_ends_on__isnull=False) | Q(move_proposals__state=ProposalState.WAITING)
    return Milestone.objects.filter(within, touched).values_list("pk", "original_ends_on", "move_proposals__state")


_select_moves = prepared(lambda key: _find_moves(Q(commitment=key)))
_select_moves_of_plan = prepared(lambda key: _find_moves(Q(commitment__plan=key, commitment__state=State.PUBLISHED)))


def _build_moves_aspect(rows: list[tuple[int, date | None, str | None]], url: str) -> Aspect | None:
    moved = len({key for key, first_end, _state in rows if first_end})
    is_asked = any(state == ProposalState.WAITING for _key, _end, state in rows)
    if not moved and not is_asked:
        return None
    told = ngettext("%(n)s date changed.", "%(n)s dates changed.", moved) % {"n": moved}
    if is_asked:
        told += " " + _("Other dates are proposed.")
    return Aspect(_("Dates that changed"), told, url, is_urgent=is_asked)


def _page_address(name: str, thing: ActionPlan | Commitment | Milestone) -> str:
    plan = thing if isinstance(thing, ActionPlan) else None
    if isinstance(thing, Commitment):
        plan = thing.plan
    elif isinstance(thing, Milestone):
        plan = thing.commitment.plan
    assert plan is not None  # noqa: S101 - one of the three
    return reverse(f"tracking:{name}", args=[plan.jurisdiction.slug, thing.public_id, thing.slug])


def _period_address(one: Period) -> str:
    plan = one.plan
    return reverse("tracking:period", args=[plan.jurisdiction.slug, plan.public_id, plan.slug, one.public_id])
