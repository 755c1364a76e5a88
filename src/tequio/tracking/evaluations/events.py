"""The facts of gatherings about a commitment, and of its evaluation by several sectors."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import SUBJECT, Shown, Sources, Text, at
from tequio.kit.topic import Topic
from tequio.people.vocab import Sector

_OCCASION: Sources = {"commitment": SUBJECT, "gathering": "gathering"}


class GatheringLinked(Fact):
    """A gathering was about a commitment. `gathering` is a urn that says nothing until the gathering is public."""

    name = "tracking.gathering-linked"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s linked an event to this commitment: %(gathering)s.")
    # It is listed as soon as the gathering is public too.
    shown = (Shown("occasions", key=_OCCASION),)

    gathering: str


class GatheringUnlinked(Fact):
    """A gathering was not about a commitment after all."""

    name = "tracking.gathering-unlinked"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s unlinked an event from this commitment: %(gathering)s.")
    shown = (Shown("occasions", key=_OCCASION, is_listed=False),)

    gathering: str


class EvaluationDrafted(Trace):
    """Somebody wrote an evaluation by several sectors that is not open yet, or words of its report."""

    name = "tracking.evaluation-drafted"
    sentence = _("%(actor)s drafted an evaluation.")

    evaluation: str


class EvaluationDeleted(Trace):
    """An evaluation was deleted before it opened."""

    name = "tracking.evaluation-deleted"
    sentence = _("%(actor)s deleted an evaluation that was not open yet.")

    evaluation: str


class EvaluationOpened(Fact):
    """Evaluators may score; `text` is the SHA-256 of what is evaluated and by what criteria."""

    name = "tracking.evaluation-opened"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s opened an evaluation by several sectors, from %(first)s to %(last)s.")
    shown = ()

    evaluation: str
    criteria: int
    first: date
    last: date
    text: str


class EvaluationScored(Fact):
    """An evaluator gave its scores. `scores` is the SHA-256 of its document, salted until the report shows both.

    `by_hand` tells that the office copied them from the evaluator's paper.
    """

    name = "tracking.evaluation-scored"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s handed in the scores of an evaluator (%(sector)s).")
    shown = ()
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"sector": {one.value: one.label for one in Sector}}

    evaluation: str
    evaluator: str
    sector: str
    institution: str | None
    by_hand: bool
    scores: str


class EvaluationWithdrawn(Fact):
    """An open evaluation will have no report; its page stays, with the reason that `why` is the SHA-256 of."""

    name = "tracking.evaluation-withdrawn"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s withdrew an evaluation that had no report.")
    shown = ()

    evaluation: str
    why: str


class EvaluationPublished(Fact):
    """The report is public, for ever; `text` is the SHA-256 of its JSON."""

    name = "tracking.evaluation-published"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s published an evaluation: %(evaluators)s evaluators of %(sectors)s sectors.")
    shown = (
        Shown(
            "evaluations",
            key={"urn": "evaluation"},
            is_listed=True,
            says={"commitment": SUBJECT, "published_at": at, "evaluators.#": "evaluators"},
            text=Text(
                at="{document_url}",
                says={**{name: name for name in ("title", "starts_on", "ends_on", "findings")}, "thing": "evaluated"},
            ),
        ),
    )

    evaluation: str
    evaluators: int
    sectors: int
    text: str


class EvaluationRulesChanged(Fact):
    """A place decided how many sectors an evaluation needs, its usual scale, and how often it gives account."""

    name = "tracking.evaluation-rules-changed"
    topic = Topic.RULES
    sentence = _(
        "%(actor)s changed the rules of evaluations: %(least_sectors)s sectors, "
        "scores from %(scale_from)s to %(scale_to)s, a session every %(session_months)s months."
    )
    shown = ()

    least_sectors: int
    scale_from: int
    scale_to: int
    session_months: int
