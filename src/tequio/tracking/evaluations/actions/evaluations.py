"""An evaluation by several sectors: drafted, opened, scored, published."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.clock import now
from tequio.kit.days import write_day
from tequio.kit.locking import lock_row
from tequio.kit.policy import Decision, Refused, no, require
from tequio.kit.row import has_changes
from tequio.kit.text import tidy
from tequio.people.actions import Workflow
from tequio.people.vocab import Sector
from tequio.plans.models import Commitment
from tequio.record.actions import audit, record
from tequio.tracking.actions import _telling
from tequio.tracking.evaluations import policies, queries
from tequio.tracking.evaluations.events import (
    EvaluationDeleted,
    EvaluationDrafted,
    EvaluationOpened,
    EvaluationPublished,
    EvaluationScored,
    EvaluationWithdrawn,
)
from tequio.tracking.evaluations.models import Criterion, Evaluation, Evaluator, Score
from tequio.tracking.evaluations.queries.obstacles import count_sectors
from tequio.tracking.evaluations.vocab import EvaluationState

MOST_CRITERIA = 40
COLUMNS = ("title", "thing", "starts_on", "ends_on")


class EvaluationWorkflow(Workflow[Evaluation]):
    """The life of an evaluation up to its report: publishing opens it, and its criteria no longer change."""

    model = Evaluation
    drafted, deleted, published, withdrawn = EvaluationDrafted, EvaluationDeleted, EvaluationOpened, EvaluationWithdrawn

    def can_keep(self, actor: Actor, item: Evaluation) -> Decision:
        return policies.can_manage_evaluations(actor, item.commitment)

    def can_change(self, actor: Actor, item: Evaluation) -> Decision:
        return policies.can_edit_evaluation(actor, item)

    def can_delete(self, actor: Actor, item: Evaluation) -> Decision:
        return policies.can_delete_evaluation(actor, item)

    def can_withdraw(self, actor: Actor, item: Evaluation) -> Decision:
        """Never for its scores: only while it has none, or once it ended with too few sectors for a report."""
        if not (allowed := super().can_withdraw(actor, item)):
            return allowed
        if item.is_open:
            heard, place = len({one.sector for one in item.evaluators.all()}), item.jurisdiction
            is_over = item.ends_on < place.day_of(now())
            if not heard or (is_over and heard < queries.evaluation_rules_of(place).least_sectors):
                return allowed
        return no(_("It has scores, so it stays, unless it ends with too few sectors for a report."))

    def lock(self, item: Evaluation) -> Evaluation:
        return lock_row(Evaluation.objects.select_related("commitment__plan__jurisdiction"), item.pk)

    def hash_words(self, item: Evaluation) -> str:
        return queries.hash_document(queries.opening_document(item))

    def describe_facts(self, item: Evaluation) -> dict[str, Any]:
        return {"evaluation": item.urn, "criteria": item.criteria.count, "first": item.starts_on, "last": item.ends_on}

    def list_warnings(self, item: Evaluation, step: str) -> Iterable[Any]:
        if step == "publish":
            said = _("It opens to its evaluators, until %(day)s. Its criteria and its days can no longer be changed.")
            return [said % {"day": write_day(item.ends_on)}]
        return item.criteria.all() if step == "delete" else ()

    def prepare(self, item: Evaluation, step: str, actor: Actor, at: datetime) -> None:
        if step == "publish":
            item.opened_at = at


WORKFLOW = EvaluationWorkflow()


@transaction.atomic
def draft_evaluation(
    *,
    commitment: Commitment,
    values: Mapping[str, Any],
    criteria: Sequence[Mapping[str, Any]],
    actor: Actor,
    at: datetime,
) -> Evaluation:
    """Write an evaluation, private until it opens. `criteria`: name, explanation, and a scale where not the usual."""
    require(policies.can_manage_evaluations(actor, commitment))
    evaluation = Evaluation(commitment=commitment)
    _save_evaluation(evaluation, values, criteria)
    audit(EvaluationDrafted(**evaluation.envelope, evaluation=evaluation.urn), actor=actor, at=at)
    return evaluation


@transaction.atomic
def change_evaluation(
    *,
    evaluation: Evaluation,
    values: Mapping[str, Any],
    criteria: Sequence[Mapping[str, Any]],
    revision: int,
    actor: Actor,
    at: datetime,
) -> Evaluation:
    """Change what is evaluated and by what criteria, before it opens. Raises Refused if somebody else saved since."""
    evaluation = WORKFLOW.lock(evaluation)
    require(policies.can_edit_evaluation(actor, evaluation))
    evaluation.check_revision(revision)
    before = queries.opening_document(evaluation)
    evaluation.revision += 1
    _save_evaluation(evaluation, values, criteria)
    after = queries.opening_document(evaluation)
    trace = EvaluationDrafted(**evaluation.envelope, evaluation=evaluation.urn, before=before, after=after)
    audit(trace, actor=actor, at=at)
    return evaluation


@transaction.atomic
def score_evaluation(
    *, evaluation: Evaluation, scores: Mapping[int, tuple[int, str]], comment: str = "", actor: Actor, at: datetime
) -> Evaluator:
    """Give the scores of one's own institution, again as often as needed until the report; the same change nothing.

    `scores` says (score, reason) for the order of each criterion. Raises Refused for what is off the scale.
    """
    evaluation = WORKFLOW.lock(evaluation)
    require(policies.can_score_evaluation(actor, evaluation))
    body = _telling.officer(actor).office.institution
    # What was copied from its paper gives way to what it says itself.
    same = evaluation.evaluators.filter(Q(institution=body) | Q(name=body.name))
    evaluator = same.order_by("is_assisted", "pk").first() or Evaluator(evaluation=evaluation, institution=body)
    if not evaluator.is_assisted and evaluator.institution_id != body.pk:
        raise Refused(
            None, _("Another institution of the same name has evaluated: ask the coordination to rename one.")
        )
    evaluator.sector, evaluator.name = body.sector, body.name
    evaluator.institution, evaluator.is_assisted, evaluator.comment = body, False, tidy(comment)
    if _has_scores(evaluator, scores):
        return evaluator
    _save_scores(evaluator, scores, actor=actor, at=at)
    record(_scores_event(evaluator), actor=actor, at=at)
    return evaluator


@transaction.atomic
def copy_scores(
    *,
    evaluation: Evaluation,
    sector: str,
    name: str,
    scores: Mapping[int, tuple[int, str]],
    comment: str = "",
    actor: Actor,
    at: datetime,
) -> Evaluator:
    """Copy the paper of an organisation without an office, and say so; the same name again corrects the copy.

    Raises Denied for the paper of a public body, and Refused where the organisation evaluated by itself.
    """
    evaluation = WORKFLOW.lock(evaluation)
    require(policies.can_copy_scores(actor, evaluation, sector))
    name = tidy(name)
    if sector not in Sector.values:
        raise Refused("sector", _("Choose its sector."))
    if not name:
        raise Refused("name", _("Write which organisation it is; never a person’s name."))
    evaluator = evaluation.evaluators.filter(name=name).first() or Evaluator(evaluation=evaluation, is_assisted=True)
    if not evaluator.is_assisted:
        raise Refused("name", _("This organisation evaluated directly on the site: its scores stay as it gave them."))
    evaluator.sector, evaluator.name, evaluator.comment = sector, name, tidy(comment)
    if _has_scores(evaluator, scores):
        return evaluator
    _save_scores(evaluator, scores, actor=actor, at=at)
    record(_scores_event(evaluator), actor=actor, at=at)
    return evaluator


@transaction.atomic
def publish_evaluation(*, evaluation: Evaluation, findings: str, actor: Actor, at: datetime) -> Evaluation:
    """Publish the report with its findings, for ever. Raises Refused while too few sectors have evaluated (R050)."""
    evaluation = WORKFLOW.lock(evaluation)
    require(policies.can_publish_evaluation(actor, evaluation))
    heard = count_sectors(evaluation)
    evaluation.findings = tidy(findings)
    if not evaluation.findings:
        raise Refused("findings", _("Write what was found: figures alone say little."))
    evaluation.state, evaluation.published_at = EvaluationState.PUBLISHED, at
    evaluation.save()
    fact = EvaluationPublished(
        **evaluation.envelope,
        evaluation=evaluation.urn,
        evaluators=evaluation.evaluators.count(),
        sectors=heard,
        text=queries.hash_document(queries.report_document(evaluation)),
    )
    record(fact, actor=actor, at=at)
    return evaluation


def _save_evaluation(evaluation: Evaluation, values: Mapping[str, Any], criteria: Sequence[Mapping[str, Any]]) -> None:
    """Save an evaluation and write its criteria anew: nobody has scored them yet."""
    for name in COLUMNS:
        value = values.get(name)
        setattr(evaluation, name, tidy(value) if isinstance(value, str) else value)
        if not getattr(evaluation, name):
            raise Refused(name, _("Write something here."))
    if evaluation.ends_on < evaluation.starts_on:
        raise Refused("ends_on", _("It cannot end before it starts."))
    rows = [row for row in criteria if tidy(row.get("name") or "")]
    if not 1 <= len(rows) <= MOST_CRITERIA:
        raise Refused(None, _("Write from 1 to 40 criteria."))
    rules = queries.evaluation_rules_of(evaluation.commitment.plan.jurisdiction)
    evaluation.save()
    evaluation.criteria.all().delete()
    for order, row in enumerate(rows, start=1):
        least, most = row.get("least"), row.get("most")
        least = rules.scale_from if least is None else least
        most = rules.scale_to if most is None else most
        if not 0 <= least < most <= 100:
            raise Refused(None, _("The highest score must be above the lowest, and at most 100."))
        name, why = tidy(row["name"]), tidy(row.get("explanation") or "")
        Criterion.objects.create(evaluation=evaluation, order=order, name=name, explanation=why, least=least, most=most)


def _has_scores(evaluator: Evaluator, scores: Mapping[int, tuple[int, str]]) -> bool:
    """Tell whether who evaluates stands there already, with these scores."""
    if has_changes(evaluator):
        return False
    kept = {one.criterion.order: (one.value, one.reason) for one in evaluator.scores.select_related("criterion")}
    return kept == {order: (value, tidy(reason)) for order, (value, reason) in scores.items()}


def _save_scores(evaluator: Evaluator, scores: Mapping[int, tuple[int, str]], *, actor: Actor, at: datetime) -> None:
    """Save who evaluates with their scores: one for each criterion, on its scale."""
    officer = _telling.officer(actor)
    evaluator.at = at
    evaluator.office, evaluator.person = officer.office, officer.user
    evaluator.save()
    evaluator.scores.all().delete()
    for criterion in evaluator.evaluation.criteria.all():
        value, reason = scores.get(criterion.order, (None, ""))
        if value is None or not criterion.least <= value <= criterion.most:
            said = _("“%(name)s” takes a score from %(least)s to %(most)s.")
            about = {"name": criterion.name, "least": criterion.least, "most": criterion.most}
            raise Refused(f"score-{criterion.order}", said % about)
        Score.objects.create(evaluator=evaluator, criterion=criterion, value=value, reason=tidy(reason))


def _scores_event(evaluator: Evaluator) -> EvaluationScored:
    return EvaluationScored(
        **evaluator.evaluation.envelope,
        evaluation=evaluator.evaluation.urn,
        evaluator=evaluator.urn,
        sector=evaluator.sector,
        institution=evaluator.institution.urn if evaluator.institution else None,
        by_hand=evaluator.is_assisted,
        scores=queries.hash_document(queries.scores_document(evaluator)),
    )
