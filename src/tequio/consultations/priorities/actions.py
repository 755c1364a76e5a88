"""Every change of rankings."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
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
    State,
)
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.vocab import LONGEST_TEXT, LONGEST_TITLE, Mechanism
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit, record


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
    ranking = _lock_ranking(ranking)
    require(policies.can_change_ranking(actor, ranking))
    _fill_ranking(ranking, title, purpose, weights)
    _trace_draft(ranking, actor, at)
    return ranking


@transaction.atomic
def delete_ranking(*, ranking: Ranking, actor: Actor, at: datetime) -> None:
    """Delete a ranking that was never public, with its topics."""
    ranking = _lock_ranking(ranking)
    require(policies.can_delete_ranking(actor, ranking))
    trace = events.RankingDeleted(**_name_ranking(ranking), before={"title": ranking.title})
    ranking.delete()
    audit(trace, actor=actor, at=at)


@transaction.atomic
def bring_needs(*, ranking: Ranking, needs: Collection[str], actor: Actor, at: datetime) -> list[Candidate]:
    """Make topics of some needs of published results, by their ids, with the demand that their mentions suggest.

    A need that the ranking has already, or a topic of the same name, stays as it is.
    """
    ranking = _lock_ranking(ranking)
    require(policies.can_change_ranking(actor, ranking))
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
    ranking = _lock_ranking(ranking)
    require(policies.can_change_ranking(actor, ranking))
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
    ranking = _lock_ranking(topic.ranking)
    require(policies.can_change_ranking(actor, ranking))
    _find_topic(ranking, topic).delete()
    _trace_draft(ranking, actor, at)


@transaction.atomic
def publish_ranking(*, ranking: Ranking, actor: Actor, at: datetime) -> Ranking:
    """Freeze a ranking and make it public. Once more changes nothing.

    Raises Refused with fewer than two topics, or while one lacks a score.
    """
    ranking = _lock_ranking(ranking)
    require(policies.can_keep_rankings(actor, ranking.jurisdiction))
    if ranking.is_public:
        return ranking
    topics = list(ranking.candidates.all())
    if lacking := queries.say_what_lacks(topics):
        raise Refused(None, lacking)
    ranking.state, ranking.published_on = State.PUBLISHED, ranking.jurisdiction.day_of(at)
    ranking.save()
    text = queries.write_text(ranking)[1]
    record(events.RankingPublished(**_name_ranking(ranking), topics=len(topics), text=text), actor=actor, at=at)
    return ranking


@transaction.atomic
def withdraw_ranking(*, ranking: Ranking, reason: str, actor: Actor, at: datetime) -> Ranking:
    """Say that a ranking no longer holds; its page stays, with the reason."""
    ranking = _lock_ranking(ranking)
    require(policies.can_withdraw_ranking(actor, ranking))
    ranking.state, ranking.reason = State.WITHDRAWN, take_reason(reason)
    ranking.save()
    record(events.RankingWithdrawn(**_name_ranking(ranking), why=hash_text(ranking.reason)), actor=actor, at=at)
    return ranking


def _lock_ranking(ranking: Ranking) -> Ranking:
    return lock_row(queries.rankings(), ranking.pk)


def _name_ranking(ranking: Ranking) -> dict[str, Any]:
    return {"tenant": ranking.jurisdiction.urn, "subject": ranking.urn}


def _trace_draft(ranking: Ranking, actor: Actor, at: datetime) -> None:
    after = {"title": ranking.title, "weights": ranking.weights}
    audit(events.RankingDrafted(**_name_ranking(ranking), after=after), actor=actor, at=at)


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
