"""How the demo tells rankings."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.catalogue.queries.datasets import published_datasets
from tequio.consultations.priorities import actions, queries
from tequio.plans.models import ActionPlan


def tell_ranking(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Bring the needs that have the name of a topic, add the other topics by hand, score all, and publish."""
    place, topics = plan.jurisdiction, told["topics"]
    words = {name: told[name] for name in ("title", "purpose", "weights")}
    ranking = actions.draft_ranking(jurisdiction=place, **words, **who)
    needs = [
        one["id"] for call in queries.offer_calls(ranking) for one in call.results["needs"] if one["title"] in topics
    ]
    brought = {one.title: one for one in actions.bring_needs(ranking=ranking, needs=needs, **who)} if needs else {}
    for title, said in topics.items():
        topic = brought.get(title)
        scores = {factor: (score, topic.reasons[factor]) for factor, score in topic.scores.items()} if topic else {}
        scores |= said["scores"]
        datasets = list(published_datasets().filter(jurisdiction=place, title__in=said.get("datasets", ())))
        actions.save_topic(ranking=ranking, topic=topic, title=title, scores=scores, datasets=datasets, **who)
    actions.WORKFLOW.publish(item=ranking, **who)


TELLERS = {"ranking": tell_ranking}
