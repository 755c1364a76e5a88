"""Deleting drafts that were never public: a commitment, or a plan with all that stands in it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial
from itertools import chain

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.plans import actions, policies, queries
from tequio.plans.models import Commitment
from tequio.plans.views.asked import commitment_of, plan_of
from tequio.plans.views.workshop import overview_url
from tequio.web.views.forms import ask_to_delete
from tequio.web.ways import Link


def delete_plan(request: Request, public_id: str) -> HttpResponse:
    """Delete a plan with its drafts, after saying which."""
    plan = plan_of(request, public_id)
    require(policies.can_delete_plan(request.actor, plan))
    drafts = plan.commitments.all()
    return ask_to_delete(
        request,
        partial(actions.delete_plan, plan=plan),
        name=plan.name,
        goes=chain([_("The original PDF")] if plan.original_id else [], drafts, _list_named(drafts)),
        back=Link(plan.name, reverse("plans:edit_plan", args=[request.jurisdiction.slug, public_id])),
        then=reverse("tracking:plans", args=[request.jurisdiction.slug]),
    )


def delete_draft(request: Request, public_id: str) -> HttpResponse:
    """Delete the draft of a commitment, after saying which milestones, institutions and posts go with it."""
    found = commitment_of(request, public_id)
    require(policies.can_delete_draft(request.actor, found))
    is_manager = policies.can_manage_plans(request.actor, request.jurisdiction)
    plan = reverse("plans:edit_plan", args=[request.jurisdiction.slug, found.plan.public_id])
    return ask_to_delete(
        request,
        partial(actions.delete_draft, commitment=found),
        name=found.title,
        goes=chain((one.short for one in found.milestones.filter(is_single_step=False)), _list_named([found])),
        back=Link(found.title, overview_url(found)),
        then=plan if is_manager else found.plan.get_absolute_url(),
    )


def _list_named(drafts: Iterable[Commitment]) -> Iterator[object]:
    """Yield the institutions and posts that go with some drafts; nothing is asked until a page shows them."""
    for rows in queries.named_only_by(list(drafts)):
        yield from rows
