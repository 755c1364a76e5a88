"""Every change of rankings."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.datasets import published_datasets
from tequio.consultations.actions._locking import take_words
from tequio.consultations.priorities import events, policies, queries
from tequio.consultations.priorities.models import Candidate, Ranking
from tequio.consultations.priorities.verdict import suggest_demand
from tequio.consultations.priorities.vocab import (
    BEST,
    LONGEST_REASON,
    MOST_DATASETS,
    MOST_TOPICS,
    WEIGHTS,
    Factor,
)
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.vocab import LONGEST_TEXT, LONGEST_TITLE, Mechanism
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Decision, Refused, no, require
from tequio.kit.text import fold
from tequio.people.actions import Workflow
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit


class RankingWorkflow(Workflow[Ranking]):
    """The life of a ranking. It is never corrected: another begins from a copy."""

    model = Ranking
    drafted, deleted = events.RankingDrafted, events.RankingDeleted
    published, withdrawn = events.RankingPublished, events.RankingWithdrawn

    def can_keep(self, actor: Actor, item: Ranking) -> Decision:
        return policies.can_keep_rankings(actor, item.jurisdiction_id)

    def can_change(self, actor: Actor, item: Ranking) -> Decision:
        if item.is_public:
            return no(_("A published ranking cannot be changed: begin another from a copy."))
        return self.can_keep(actor, item)

    def lock(self, item: Ranking) -> Ranking:
        return lock_row(queries.rankings(), item.pk)

    def hash_words(self, item: Ranking) -> str:
        return queries.write_text(item)[1]

    def describe_facts(self, item: Ranking) -> dict[str, Any]:
        return {"topics": item.candidates.count}

    def check_ready(self, item: Ranking, at: datetime) -> None:
        if lacking := queries.say_what_lacks(list(item.candidates.all())):
            raise Refused(None, lacking)

    def list_warnings(self, item: Ranking, step: str) -> Iterable[Any]:
        if step == "publish":
            return [_("Its weights, scores and reasons go into the public record, and never change again.")]
        return item.candidates.all() if step == "delete" else ()

    def prepare(self, item: Ranking, step: str, actor: Actor, at: datetime) -> None:
        if step == "publish":
            item.published_on = item.jurisdiction.day_of(at)


WORKFLOW = RankingWorkflow()


@transaction.atomic
def draft_ranking(
    *,
    jurisdiction: Jurisdiction,
    title: str,
    purpose: str,
    weights: Mapping[str, int],
    copy_of: Ranking | None = None,
    actor: Actor,
    at: datetime,
) -> Ranking:
    """Begin a ranking, private until it is published; with the topics and scores of another, if one is given."""
    require(policies.can_keep_rankings(actor, jurisdiction))
    ranking = Ranking(jurisdiction=jurisdiction)
    _fill_ranking(ranking, title, purpose, weights)
    if copy_of:
        require(policies.can_keep_rankings(actor, copy_of.jurisdiction_id))
        for one in queries.rank_topics(reload_row(queries.rankings(), copy_of.pk)):
            same = ("title", "consultation", "need", "proposal", "scores", "reasons")
            copy = ranking.candidates.create(**{name: getattr(one.topic, name) for name in same})
            copy.datasets.set(one.public_datasets)
    _trace_draft(ranking, actor, at)
    return ranking


@transaction.atomic
def change_ranking(
    *, ranking: Ranking, title: str, purpose: str, weights: Mapping[str, int], actor: Actor, at: datetime
) -> Ranking:
    """Change the words and the weights of a draft."""
    ranking = WORKFLOW.lock(ranking)
    require(WORKFLOW.can_change(actor, ranking))
    _fill_ranking(ranking, title, purpose, weights)
    _trace_draft(ranking, actor, at)
    return ranking


@transaction.atomic
def bring_needs(*, ranking: Ranking, needs: Collection[str], actor: Actor, at: datetime) -> list[Candidate]:
    """Make topics of some needs of published results, by their ids, with the demand that their mentions suggest.

    A need that the ranking has already, or a topic of the same name, stays as it is.
    """
    ranking = WORKFLOW.lock(ranking)
    require(WORKFLOW.can_change(actor, ranking))
    before = list(ranking.candidates.all())
    taken, brought = {one.need for one in before} | {fold(one.title) for one in before}, []
    for call in queries.offer_calls(ranking):
        for need in call.results["needs"]:
            if need["id"] in needs and taken.isdisjoint({need["id"], fold(need["title"])}):
                topic = Candidate(ranking=ranking, title=need["title"], consultation=call, need=need["id"])
                _score_demand(topic, need, call.results["needs"])
                taken.add(fold(topic.title))
                brought.append(topic)
    if not brought:
        raise Refused("needs", _("Choose a need whose name is not a topic here yet."))
    _check_room(len(before) + len(brought))
    Candidate.objects.bulk_create(brought)
    _trace_draft(ranking, actor, at)
    return brought


@transaction.atomic
def save_topic(
    *,
    ranking: Ranking,
    topic: Candidate | None = None,
    title: str,
    scores: Mapping[str, tuple[int | None, str]],
    datasets: Sequence[Dataset] = (),
    proposal: Proposal | None = None,
    actor: Actor,
    at: datetime,
) -> Candidate:
    """Add a topic to a draft, or change the given one. `scores` holds, by factor, a score and its reason.

    Only a new one takes a `proposal`. Raises Refused for a score without its reason.
    """
    ranking = WORKFLOW.lock(ranking)
    require(WORKFLOW.can_change(actor, ranking))
    kept = _find_topic(ranking, topic) if topic else _begin_topic(ranking, proposal)
    kept.title = " ".join(take_words("title", title, LONGEST_TITLE).split())
    if fold(kept.title) in {fold(one.title) for one in ranking.candidates.all() if one.pk != kept.pk}:
        raise Refused("title", _("This ranking has a topic of that name already."))
    kept.scores, kept.reasons = {}, {}
    for factor in Factor.values:
        score, reason = scores.get(factor, (None, ""))
        if score is not None and score not in range(1, BEST + 1):
            raise Refused(factor, _("Choose one from the list."))
        if reason := take_words(f"{factor}_reason", reason, LONGEST_REASON, is_needed=False):
            kept.reasons[factor] = reason
        if score is not None:
            if not reason:
                raise Refused(f"{factor}_reason", _("Say why it gets this score: the reason is published beside it."))
            kept.scores[factor] = score
    keys = {one.pk for one in datasets}
    if len(keys) > MOST_DATASETS or published_datasets().filter(pk__in=keys).count() < len(keys):
        raise Refused("datasets", _("Choose at most %(most)s published datasets.") % {"most": MOST_DATASETS})
    kept.save()
    kept.datasets.set(keys)
    _trace_draft(ranking, actor, at)
    return kept


@transaction.atomic
def remove_topic(*, topic: Candidate, actor: Actor, at: datetime) -> None:
    """Take a topic out of a draft."""
    ranking = WORKFLOW.lock(topic.ranking)
    require(WORKFLOW.can_change(actor, ranking))
    _find_topic(ranking, topic).delete()
    _trace_draft(ranking, actor, at)


def _trace_draft(ranking: Ranking, actor: Actor, at: datetime) -> None:
    after = {"title": ranking.title, "weights": ranking.weights}
    audit(events.RankingDrafted(**ranking.envelope, after=after), actor=actor, at=at)


def _fill_ranking(ranking: Ranking, title: str, purpose: str, weights: Mapping[str, int]) -> None:
    ranking.title = " ".join(take_words("title", title, LONGEST_TITLE).split())
    ranking.purpose = take_words("purpose", purpose, LONGEST_TEXT)
    ranking.weights = {factor: weights.get(factor, 1) for factor in Factor.values}
    if not weights.get(Factor.PRIORITY):
        del ranking.weights[Factor.PRIORITY]
    for factor, weight in ranking.weights.items():
        if weight not in WEIGHTS:
            raise Refused(factor, _("Choose one from the list."))
    ranking.save()


def _find_topic(ranking: Ranking, topic: Candidate) -> Candidate:
    if (found := next((one for one in ranking.candidates.all() if one.pk == topic.pk), None)) is None:
        raise Refused(None, _("This topic was removed."))
    return found


def _begin_topic(ranking: Ranking, proposal: Proposal | None) -> Candidate:
    _check_room(len(ranking.candidates.all()) + 1)
    if proposal and not queries.offer_proposals(ranking).filter(pk=proposal.pk).exists():
        raise Refused("proposal", _("Choose one from the list."))
    return Candidate(ranking=ranking, proposal=proposal, consultation=proposal.consultation if proposal else None)


def _check_room(topics: int) -> None:
    if topics > MOST_TOPICS:
        raise Refused(None, _("A ranking has at most %(most)s topics.") % {"most": MOST_TOPICS})


def _score_demand(topic: Candidate, need: Mapping[str, Any], needs: Sequence[Mapping[str, Any]]) -> None:
    """Suggest a demand from what is published, so that no score tells a count that is not."""
    if need["mentions"] is None:
        return
    most = max(one["mentions"] or 0 for one in needs)
    with translation.override(settings.LANGUAGE_CODE):
        told = {"mentions": f"{need['mentions']:,}", "most": f"{most:,}", "source": Mechanism(need["mechanism"]).label}
        reason = (
            _("About %(mentions)s mentions; the most mentioned need had about %(most)s. Source: %(source)s.") % told
        )
    topic.scores = {Factor.DEMAND.value: suggest_demand(need["mentions"], most)}
    topic.reasons = {Factor.DEMAND.value: reason}
