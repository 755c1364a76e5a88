"""Whoever may open a format finds it in the lists, and nobody else does."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from tequio.people.queries import Officer, Visitor
from tequio.plans.models import ActionPlan
from tequio.tracking.formats import policies, queries
from tequio.tracking.formats.models import FilledFormat, IndicatorFormat

pytestmark = pytest.mark.django_db
PEOPLE = ("anonymous", "citizen", "liaison", "other_liaison", "civil_society", "monitoring", "coordination", "foreign")


def actor_of(world: SimpleNamespace, role: str) -> Officer | Visitor:
    found: Any = getattr(world, role)
    return found if isinstance(found, Officer) else Visitor(getattr(found, "user", None))


@pytest.mark.postgres
@pytest.mark.parametrize("state", ["published", "draft"])
def test_the_lists_hold_what_the_policies_allow(standing: SimpleNamespace, db: None, state: str) -> None:
    ActionPlan.objects.filter(pk=standing.plan.pk).update(state=state)
    formats, filled = IndicatorFormat.objects.all(), FilledFormat.objects.all()
    assert formats.count() > 1

    for role in PEOPLE:
        actor = actor_of(standing, role)

        allowed = {one for one in formats if policies.can_view_format(actor, one)}
        assert set(queries.formats_visible_to(actor)) == allowed, role
        readable = {one for one in filled if policies.can_view_filled(actor, one)}
        assert set(queries.filled_visible_to(actor)) == readable, role
