"""What this subject says on the desk."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from django.utils.translation import gettext as _

from tequio.kit.duty import Duty
from tequio.people.queries import Officer
from tequio.tracking.evaluations import policies
from tequio.tracking.evaluations.models import Evaluation
from tequio.tracking.evaluations.vocab import EvaluationState

MOST = 12  # evaluations that a desk asks about: who may judge each takes some queries


def evaluation_duties(officer: Officer, at: datetime) -> Sequence[Duty]:
    """Say which evaluations wait for the scores of an office, and which are over and wait for their report."""
    today = officer.office.institution.jurisdiction.day_of(at)
    here = Evaluation.objects.filter(commitment__plan__jurisdiction=officer.jurisdiction_id)
    here = here.filter(commitment__plan__reported_until=None)
    found = here.filter(state=EvaluationState.OPEN).select_related("commitment__plan__jurisdiction")
    owed: list[Duty] = []
    waiting = found.exclude(ends_on__gte=today, evaluators__institution=officer.institution_id)
    for one in waiting.order_by("ends_on", "pk")[:MOST]:
        if one.ends_on < today:
            if policies.can_publish_evaluation(officer, one):
                owed.append(_duty(one, "report", _("Publish the report of “%(title)s”"), _("Publish")))
        elif policies.can_score_evaluation(officer, one):
            owed.append(_duty(one, "score", _("Evaluate “%(title)s”"), _("Evaluate")))
    return owed


def _duty(one: Evaluation, verb: str, what: str, step: str) -> Duty:
    return Duty(
        uid=f"{one.urn}#{verb}",
        kind="evaluation",
        what=what % {"title": one.title},
        url=one.get_absolute_url(),
        due=one.ends_on,
        about=one.commitment.title,
        step=step,
        is_awaited=True,
    )
