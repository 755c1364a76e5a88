"""The accountability sessions and the reports of evaluations that a commitment owes (R048, R050)."""

from __future__ import annotations

from datetime import datetime

from django.db.models import QuerySet

from tequio.plans.models import Commitment
from tequio.tracking.evaluations.models import Evaluation
from tequio.tracking.evaluations.queries.evaluations import evaluations_page
from tequio.tracking.evaluations.queries.occasions import accountability_page, overdue_sessions
from tequio.tracking.evaluations.vocab import EvaluationState
from tequio.tracking.queries import OwedAlert
from tequio.tracking.queries.lists import public
from tequio.tracking.vocab import Alert


def owed_alerts(found: QuerySet[Commitment], at: datetime) -> list[OwedAlert]:
    """Flag the public commitments, of one place, that owe a session or the report of an evaluation; four queries."""
    found = found.filter(public(), plan__reported_until=None)
    commitments = list(found.select_related("plan__jurisdiction").order_by("order", "pk"))
    if not commitments:
        return []
    place = commitments[0].plan.jurisdiction
    owed = [
        OwedAlert(one, Alert.NO_SESSION, due, accountability_page(one))
        for one, due in overdue_sessions(commitments, at)
    ]
    by_key = {one.pk: one for one in commitments}
    over = Evaluation.objects.filter(commitment__in=commitments, state=EvaluationState.OPEN)
    for key, ends_on in over.filter(ends_on__lt=place.day_of(at)).values_list("commitment", "ends_on"):
        owed.append(OwedAlert(by_key[key], Alert.UNTOLD_EVALUATION, ends_on, evaluations_page(by_key[key])))
    return owed
