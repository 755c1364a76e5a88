"""What each step of a launch asks about, and what the public would read at its end."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from copy import copy
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from django.db.models import F, Q, QuerySet
from django.db.models.functions import Coalesce

from tequio.evidence.queries import reviewing_roles
from tequio.people import queries as people
from tequio.people.models import Institution, Invitation, Jurisdiction, Office
from tequio.people.vocab import COORDINATION
from tequio.plans.models import ActionPlan, Commitment, Milestone, Party
from tequio.plans.vocab import PLAIN, Section, State
from tequio.portal.launch.vocab import MOST_PERIODS, Step
from tequio.portal.models import Launch
from tequio.tracking import queries as tracking


@dataclass(frozen=True)
class Duplicate:
    """Two institutions that may be one. It `is_likely` where a name is short for the other, and for no third."""

    kept: Institution
    merged: Institution
    is_likely: bool

    @property
    def key(self) -> str:
        return f"{self.kept.public_id}-{self.merged.public_id}"


@dataclass(frozen=True)
class PriorReport:
    """What the coordination noted of a milestone."""

    milestone: Milestone
    status: str
    finished_on: date | None = None


@dataclass(frozen=True)
class Verifier:
    """Who is invited to verify; the `sector` counts only for an institution that the directory lacks."""

    email: str
    institution: str
    sector: str
    reviews_all: bool


def get_launch(plan: ActionPlan) -> Launch:
    """Return what was answered of a plan; before the first answer, a row that is not saved."""
    launch = Launch.objects.filter(plan=plan).first() or Launch()
    launch.plan = plan
    return launch


def list_drafts(plan: ActionPlan) -> QuerySet[Commitment]:
    """Return the commitments that were never public."""
    return plan.commitments.filter(state=State.DRAFT).order_by("order", "pk")


def list_steps(plan: ActionPlan, at: datetime) -> list[Step]:
    """Return the steps that apply: a plan that has not begun has no progress, and a public one has its rules."""
    skipped = {Step.PROGRESS: plan.start > plan.jurisdiction.day_of(at), Step.RULES: plan.is_published}
    return [one for one in Step if not skipped.get(one)]


def list_milestones(plan: ActionPlan) -> QuerySet[Milestone]:
    """Return the milestones of the drafts, in order."""
    found = Milestone.objects.filter(commitment__plan=plan, commitment__state=State.DRAFT)
    found = found.select_related("commitment__plan__jurisdiction", "key_action")
    return found.order_by("commitment__order", "commitment_id", "order", "pk")


def list_institutions(plan: ActionPlan) -> list[Institution]:
    """Return the institutions that the drafts name."""
    parties = Party.objects.filter(commitment__in=list_drafts(plan))
    named = parties.values(current=Coalesce("institution__merged_into", "institution"))
    return list(Institution.objects.with_unlisted().filter(pk__in=named, jurisdiction=plan.jurisdiction_id))


def find_duplicates(place: Jurisdiction, named: Sequence[Institution]) -> list[Duplicate]:
    """Return the look-alikes of some institutions. The one with offices stays, else the public, else the longer."""
    staffed = set(Office.objects.filter(institution__jurisdiction=place).values_list("institution", flat=True))
    found = []
    for one in people.suggestions_of(place):
        pair: list[Any] = [one.kept, one.merged]
        if not one.is_post and any(body in named for body in pair):
            merged, kept = sorted(pair, key=lambda body: (body.pk in staffed, body.is_listed, len(body.name)))
            if merged.pk not in staffed:
                found.append(Duplicate(kept, merged, one.is_likely and not merged.is_listed))
    # Of three spellings of one name, two go into the third.
    leaving = {one.merged for one in found if one.is_likely}
    found = [one for one in found if not (one.kept in leaving and one.merged in leaving)]
    meanings = Counter(one.merged for one in found if one.is_likely)
    return [Duplicate(one.kept, one.merged, one.is_likely and meanings[one.merged] == 1) for one in found]


def find_misnamed(plan: ActionPlan) -> set[int]:
    """Return the keys of the drafts that name a merged institution, or one by a name that is not the directory's.

    An official form keeps its own words for an institution that is public already.
    """
    is_ours = Q(commitment__template__code=PLAIN) | Q(institution__is_listed=False)
    differs = Q(institution__merged_into__isnull=False) | (is_ours & ~Q(name=F("institution__name")))
    parties = Party.objects.filter(differs, commitment__in=list_drafts(plan), institution__isnull=False)
    return set(parties.values_list("commitment", flat=True))


def list_unassigned(plan: ActionPlan) -> list[Commitment]:
    """Return the drafts that name nobody who answers, though their form asks."""
    answering = (Section.GOVERNMENT, Section.KEY_ACTION, Section.MILESTONE)
    found = list_drafts(plan).exclude(parties__section__in=answering).filter(shares=None).select_related("template")
    return [one for one in found if one.template.section(Section.GOVERNMENT)]


def list_prior_reports(launch: Launch, commitments: Sequence[Commitment]) -> list[PriorReport]:
    """Return what publishing some drafts would report of their milestones."""
    chosen = {one.pk for one in commitments}
    return [
        PriorReport(one, status, date.fromisoformat(day) if day else None)
        for one in list_milestones(launch.plan)
        for status, day in [launch.progress.get(one.public_id, ("", ""))]
        if status and one.commitment_id in chosen
    ]


def list_periods(plan: ActionPlan, months: int, at: datetime) -> list[tracking.Span]:
    """Return the periods from today on, so that nobody owes reports of the past; of a plan that is over, its last."""
    spans = tracking.suggested_periods(plan, at, months=months) if months else []
    return [one for one in spans if one.ends_on >= plan.jurisdiction.day_of(at)][:MOST_PERIODS] or spans[-1:]


def list_verifiers(place: Jurisdiction, at: datetime) -> list[Office]:
    """Return the offices, held or offered, that review what the coordination hands in."""
    roles = reviewing_roles(place, COORDINATION)
    held = people.bench_of(place, at).offices(roles=roles, bodies=(), since=place.day_of(at))
    offered = Invitation.objects.open(at=at).filter(office__institution__jurisdiction=place, office__role__in=roles)
    return list(dict.fromkeys([*held, *(one.office for one in offered.select_related("office"))]))


def preview_plan(
    plan: ActionPlan, chosen: Sequence[Commitment], reports: Sequence[PriorReport], at: datetime
) -> list[tracking.Verdict]:
    """Judge a plan's commitments as its public page would, once some drafts are published."""
    shown = [*plan.commitments.filter(state=State.PUBLISHED), *map(copy, chosen)]
    for one in shown:
        one.state, one.plan = State.PUBLISHED, plan
    return tracking.preview_verdicts(shown, {one.milestone.pk: one.status for one in reports}, at=at)
