"""How much a file of plans would hold, asked within the query that finds what it is about."""

from __future__ import annotations

from django.db.models import Func, IntegerField, Q, Subquery

from tequio.plans.models import Milestone

MOST_AT_ONCE = 400  # milestones whose files are written within a request: about a second


def count_steps(*among: Q) -> Subquery:
    """Return the number of some milestones, as an annotation."""
    counted = Func("pk", function="COUNT", output_field=IntegerField())
    return Subquery(Milestone.objects.filter(*among).order_by().values(n=counted))


def are_many(steps: int) -> bool:
    """Tell whether a file about so many milestones is a large download."""
    return steps > MOST_AT_ONCE
