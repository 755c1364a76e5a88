"""Plans as anybody sees them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from itertools import chain
from typing import Any

from django.core.paginator import Page, Paginator
from django.db.models import Q, QuerySet
from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.kit import clock
from tequio.kit.part import keep_used
from tequio.kit.policy import require
from tequio.kit.prepared import prepared
from tequio.kit.route import address_of
from tequio.people.queries import Officer, Request
from tequio.plans import policies as plan_policies
from tequio.plans import queries as plan_queries
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.plans.vocab import State
from tequio.record import queries as record
from tequio.tracking import exports, queries
from tequio.tracking.forms import AlertSearch, CommitmentSearch, TextSearch
from tequio.tracking.views.asked import plan_of
from tequio.tracking.views.downloads import csv_address, hand_over_records
from tequio.web.page import canonical, page, sharing
from tequio.web.views.choosing import answer_choice
from tequio.web.ways import Link

PER_PAGE = 12
ALERTS_PER_PAGE = 25


def plans(request: Request) -> HttpResponse:
    """List the plans of a place, the newest first."""
    search = TextSearch(request.GET)
    found = search.narrow(plan_queries.plans_of(request.jurisdiction, request.actor), "name", "description")
    shown: Page[ActionPlan] = Paginator(found.order_by("-start", "-pk"), PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "tracking/plans.html",
        shown=shown,
        rows=queries.glance_at_plans(shown, at=clock.now()),
        search=search,
        is_narrowed=search.is_narrowed,
        may_manage=plan_policies.can_manage_plans(request.actor, request.jurisdiction),
    )


@require_safe
def choose_periods(request: Request) -> HttpResponse:
    """Lead to the reporting periods of a public plan."""
    place = request.jurisdiction
    require(plan_policies.can_manage_plans(request.actor, place))
    found = ActionPlan.objects.filter(jurisdiction=place, state=State.PUBLISHED).order_by("-start", "-pk")
    return answer_choice(
        request,
        [Link(one.name, address_of("tracking:periods", place.slug, one.public_id, one.slug)) for one in found],
        title=_("Open or close a reporting period"),
        question=_("Of which plan?"),
        empty=_("Periods are set once a plan is public."),
        first=Link(_("Plans"), address_of("tracking:plans", place.slug)),
    )


def plan(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show a plan: what was promised and how far it is."""
    found = plan_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    at = clock.now()
    search = _open_search(request, found)
    (glance,) = queries.glance_at_plans([found], at=at)
    return page(
        request,
        "tracking/plan.html",
        plan=found,
        glance=glance,
        shown=Paginator(_find_verdicts(request, glance, search, at), PER_PAGE).get_page(request.GET.get("page")),
        course=queries.trace_course(found, glance.verdicts, at=at),
        unproven=queries.count_unproven(found),
        search=search,
        aspects=queries.aspects_of_plan(found, request.actor, at),
        may_manage=plan_policies.can_manage_plans(request.actor, request.jurisdiction),
        mark=record.about(found.urn),
        description=f"{found.name}. {glance.score.summary}",
        **_neighbour_plans(found, request) | sharing(found.get_absolute_url(), is_public=found.is_published),
    )


def plan_progress(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Explain a plan's percentage."""
    found = plan_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    progress = queries.plan_progress(found)
    more: dict[str, Any] = {"course": queries.course_of(found, at=clock.now()), "mark": record.about(found.urn)}
    return page(request, "tracking/plan_progress.html", plan=found, progress=progress, **more)


def alerts(request: Request, public_id: str, slug: str) -> HttpResponse:
    """List what is worth a second look in a plan, the gravest first."""
    found = plan_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    search = AlertSearch(request.GET)
    quiet_days = queries.rules_of(found.jurisdiction).quiet_days
    alerts = _find_alerts(found, search, quiet_days)
    if request.GET.get("formato") == "csv":
        asked = search.narrow_alerts(alerts)
        return hand_over_records("csv", f"{found.slug}-alertas", exports.ALERT_FIELDS, exports.alerts(asked))
    rows = [flags for flags in queries.group_alerts(alerts) if search.narrow_alerts(flags)]
    shown = Paginator(rows, ALERTS_PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "tracking/alerts.html",
        plan=found,
        shown=shown,
        search=search,
        is_narrowed=search.is_narrowed,
        quiet_days=quiet_days,
        csv_url=csv_address(request),
        mark=record.about(found.urn),
    )


def _find_alerts(plan: ActionPlan, search: AlertSearch, quiet_days: int) -> list[queries.AnyAlert]:
    at = clock.now()
    leaves = Milestone.objects.filter(commitment__plan=plan, commitment__state=State.PUBLISHED)
    rows = queries.leaves(search.narrow(leaves, "title", "commitment__title"), at=at)
    moved, unlinked = queries.last_moved(leaves), set[int]().union(*queries.unlinked_milestones.ask(plan))
    found = queries.alerts_of(rows, quiet_days=quiet_days, moved=moved, unlinked=unlinked)
    owed = queries.commitment_alerts.ask(search.narrow(Commitment.objects.filter(plan=plan), "title"), at)
    return queries.gravest_first([*found, *keep_used(chain(*owed))])


def _open_search(request: Request, plan: ActionPlan) -> CommitmentSearch | None:
    """Return the filters of a plan's commitments, to whoever asks for them: most readers never do."""
    return CommitmentSearch(request.GET, plan=plan) if request.GET.keys() & CommitmentSearch.base_fields else None


def _neighbour_plans(plan: ActionPlan, request: Request) -> dict[str, Any]:
    """Return the plan before this one and those after it, where the actor may see them."""
    keys = _select_neighbours(plan.pk)
    rows = list(plan_queries.plans_of(request.jurisdiction, request.actor).filter(pk__in=keys)) if keys else []
    before = next((one for one in rows if one.pk == plan.predecessor_id), None)
    return {"before": before, "after": [one for one in rows if one is not before]}


@prepared
def _select_neighbours(plan: int) -> QuerySet[ActionPlan, int]:
    return ActionPlan.objects.filter(Q(successors=plan) | Q(predecessor=plan)).order_by().values_list("pk", flat=True)


def _find_verdicts(
    request: Request, glance: queries.Glance, search: CommitmentSearch | None, at: datetime
) -> Sequence[queries.Verdict]:
    """Return the commitments of a plan that were asked for, in the order asked for; to an office, also its drafts."""
    if search is None and not isinstance(request.actor, Officer):
        return glance.verdicts
    found = plan_queries.commitments_visible_to(request.actor).filter(plan=glance.plan)
    if search:
        found = search.narrow_commitments(found, late=queries.late_milestones(at=at, jurisdiction=request.jurisdiction))
    known = {one.commitment.pk: one for one in glance.verdicts}
    known |= queries.verdicts_of((one for one in found if one.pk not in known), at=at)
    verdicts = [known[one.pk] for one in found]
    if search and search.is_valid() and search.cleaned_data["order"]:
        return verdicts
    private = [one for one in verdicts if not one.commitment.is_published]  # which cannot be late
    return [*queries.sort_by_delay(one for one in verdicts if one.commitment.is_published), *private]
