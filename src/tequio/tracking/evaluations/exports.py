"""The scores of a published evaluation as open data."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.kit.dictionary import column
from tequio.people.vocab import Sector
from tequio.plans.models import ActionPlan
from tequio.tracking.evaluations import queries
from tequio.tracking.evaluations.models import Evaluation
from tequio.tracking.exports.dataset import table_of_plans
from tequio.web.downloads import Record

SCORE_FIELDS = (
    column("evaluation", "id", "Identificador de la evaluación", "Evaluation's id"),
    column("criterion", "integer", "Número del criterio", "Number of the criterion"),
    column("criterion_name", "text", "Criterio", "Criterion"),
    column("least", "integer", "Calificación más baja posible", "Lowest possible score"),
    column("most", "integer", "Calificación más alta posible", "Highest possible score"),
    column("sector", "code", "Sector de quien evalúa", "Sector of the evaluator", codes=Sector.choices),
    column("evaluator", "text", "Organización o institución que evalúa", "Organisation or institution that evaluates"),
    column("by_hand", "boolean", "La coordinación la copió de su papel", "The coordination copied it from its paper"),
    column("score", "integer", "Calificación", "Score"),
    column("reason", "text", "Por qué", "Why"),
)


def scores(evaluation: Evaluation) -> list[Record]:
    """Return every score as records of SCORE_FIELDS."""
    return [
        {
            "evaluation": evaluation.public_id,
            "criterion": one.criterion.order,
            "criterion_name": one.criterion.name,
            "least": one.criterion.least,
            "most": one.criterion.most,
            "sector": evaluator.sector,
            "evaluator": evaluator.name,
            "by_hand": evaluator.is_assisted,
            "score": one.value,
            "reason": one.reason,
        }
        for evaluator in queries.evaluators_of(evaluation)
        for one in evaluator.scores.all()
    ]


def _read_scores(plan: ActionPlan, _at: datetime) -> Iterator[Record]:
    for one in queries.published_evaluations().filter(commitment__plan=plan).order_by("pk"):
        yield from ({**score, "commitment": one.commitment.public_id} for score in scores(one))


SCORES = table_of_plans(
    "evaluaciones",
    _("The scores of each evaluation"),
    (column("commitment", "id", "Identificador del compromiso", "Commitment's id"), *SCORE_FIELDS),
    _read_scores,
    part="evaluations",
)
