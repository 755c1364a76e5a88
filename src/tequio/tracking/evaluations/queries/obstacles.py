"""What stands in the way of a report, whatever is typed: its page says so, and its action refuses."""

from __future__ import annotations

from django.utils.translation import ngettext

from tequio.kit.policy import Refused
from tequio.tracking.evaluations import queries
from tequio.tracking.evaluations.models import Evaluation, EvaluationRules


def count_sectors(evaluation: Evaluation, rules: EvaluationRules | None = None) -> int:
    """Return how many sectors have evaluated. Raises Refused while they are too few for a report."""
    heard = len(queries.sectors_heard(evaluation))
    least = (rules or queries.evaluation_rules_of(evaluation.commitment.plan.jurisdiction)).least_sectors
    if heard < least:
        said = ngettext(
            "Only %(n)s sector has evaluated: %(least)s or more are needed.",
            "Only %(n)s sectors have evaluated: %(least)s or more are needed.",
            heard,
        )
        raise Refused(None, said % {"n": heard, "least": least})
    return heard
