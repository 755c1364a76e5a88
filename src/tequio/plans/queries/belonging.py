"""What lies inside a plan, for whoever follows it; and what hangs on a milestone."""

from __future__ import annotations

from collections.abc import Iterable

from django.db.models import PROTECT, Exists, ManyToOneRel, OuterRef, Q

from tequio.kit import urn
from tequio.plans.models import Commitment, Milestone
from tequio.plans.vocab import State
from tequio.record.queries import urn as named


def urns_within(urns: Iterable[str]) -> dict[str, list[str]]:
    """Return, for each plan among some urns, the urns of its public commitments; one query."""
    plans = {name.id: text for text in urns if (name := urn.parse(text)).kind == "plan"}
    if not plans:
        return {}
    found: dict[str, list[str]] = {text: [] for text in plans.values()}
    public = Commitment.objects.filter(
        plan__public_id__in=plans, state=State.PUBLISHED, plan__state=State.PUBLISHED
    ).order_by("pk")
    for plan, commitment in public.values_list("plan__public_id", "public_id"):
        found[plans[plan]].append(named("commitment", commitment))
    return found


def list_reported_on(commitment: Commitment) -> list[Milestone]:
    """Return the milestones of a commitment that a report, a move or anything else keeps from being deleted."""
    held = Q()
    for one in Milestone._meta.get_fields(include_hidden=True):
        if isinstance(one, ManyToOneRel) and one.on_delete is PROTECT:
            held |= Q(Exists(one.field.model._base_manager.filter(**{one.field.name: OuterRef("pk")})))
    return list(Milestone.with_dropped.filter(held, commitment=commitment).select_related("key_action"))
