"""The one sentence of public commitments, plans, institutions and places, by their urns."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from datetime import datetime

from tequio.kit.urn import parse
from tequio.people.models import Institution, Jurisdiction
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.vocab import State
from tequio.tracking.queries.glance import glance_at_place, glance_at_plans, score_plans
from tequio.tracking.queries.lists import public
from tequio.tracking.queries.verdicts import verdicts_of
from tequio.tracking.queries.word import words_of


def summarise_things(urns: Iterable[str], at: datetime) -> dict[str, str]:
    """Return the sentence of each thing that is public and has one."""
    ids = defaultdict(list)
    for name in map(parse, urns):
        ids[name.kind].append(name.id)
    commitments = Commitment.objects.filter(public(), public_id__in=ids["commitment"])
    verdicts = verdicts_of(commitments.select_related("plan__jurisdiction"), at=at).values()
    found = {one.commitment.urn: one.summary for one in verdicts}
    if ids["plan"]:
        plans = ActionPlan.objects.filter(state=State.PUBLISHED, public_id__in=ids["plan"])
        found |= {
            one.plan.urn: one.score.summary for one in glance_at_plans(plans.select_related("jurisdiction"), at=at)
        }
    if bodies := list(Institution.objects.listed().filter(public_id__in=ids["institution"])):
        words = words_of(bodies, at=at)
        found |= {one.urn: words[one.pk].summary for one in bodies if words[one.pk].stakes}
    for place in Jurisdiction.objects.filter(public_id__in=ids["jurisdiction"]):
        found[place.urn] = score_plans(glance_at_place(place, at=at)).summary
    return {urn: said for urn, said in found.items() if said}
