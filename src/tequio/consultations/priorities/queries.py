"""Reads of rankings. Whoever works on what was chosen begins with `find_winners`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Prefetch, QuerySet
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from tequio.catalogue import vocab as catalogue
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.citing import Citation
from tequio.consultations.models import Consultation
from tequio.consultations.priorities.models import Candidate, Ranking
from tequio.consultations.priorities.verdict import count_points, give_places
from tequio.consultations.priorities.vocab import Factor, State
from tequio.consultations.proposals import queries as proposals
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.vocab import State as CallState
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.finding import Document, Source
from tequio.kit.slot import Slot
from tequio.kit.text import fold
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.record.queries.names import resolves_only
from tequio.web.ways import Link

# Filled from above: the ways to what was begun on the topics of a ranking.
sequels: Slot[[Ranking, Actor], Sequence[Link]] = Slot("consultations.ranking_sequels")


@dataclass(frozen=True)
class Standing:
    """A topic in its ranking. One that lacks a score has neither points nor place."""

    topic: Candidate
    points: int | None = None
    place: int | None = None
    is_tied: bool = False

    @property
    def lines(self) -> list[tuple[Factor, int | None, str]]:
        """Each factor with its score and the reason."""
        return [
            (one, self.topic.scores.get(one), self.topic.reasons.get(one, "")) for one in self.topic.ranking.factors
        ]

    @property
    def product(self) -> str:
        """The sum written out, each score as many times as it counts."""
        weights, scores = self.topic.ranking.weights, self.topic.scores
        written = (str(scores[one]) for one in self.topic.ranking.factors for _time in range(weights[one]))
        return " \N{MULTIPLICATION SIGN} ".join(written)

    @property
    def public_datasets(self) -> list[Dataset]:
        """What it cites of the catalogue and is still published."""
        return [one for one in self.topic.datasets.all() if one.state == catalogue.State.PUBLISHED]


def rankings() -> QuerySet[Ranking]:
    """Return every ranking, with its topics and all that they cite."""
    datasets = Prefetch("datasets", Dataset.objects.select_related("jurisdiction").order_by("pk"))
    topics = Candidate.objects.select_related("consultation__jurisdiction", "proposal").prefetch_related(datasets)
    return Ranking.objects.select_related("jurisdiction").prefetch_related(Prefetch("candidates", topics))


def published_rankings() -> QuerySet[Ranking]:
    """Return the rankings that hold, the newest first."""
    return rankings().filter(state=State.PUBLISHED)


def rankings_for(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[Ranking]:
    """Return the rankings of a place whose page an actor may see."""
    found = rankings().filter(jurisdiction=jurisdiction)
    return found if coordinates(actor, jurisdiction) else found.exclude(state=State.DRAFT)


def rank_topics(ranking: Ranking) -> list[Standing]:
    """Return the topics from first to last; those that tie by the alphabet, and then what lacks a score."""
    topics = sorted(ranking.candidates.all(), key=lambda one: fold(one.title))
    scored = [one for one in topics if one.is_scored]
    points = [count_points(one.scores, ranking.weights) for one in scored]
    rows = sorted(zip(scored, points, give_places(points), strict=True), key=lambda row: row[2])
    ranked = [Standing(topic, count, place, points.count(count) > 1) for topic, count, place in rows]
    return ranked + [Standing(one) for one in topics if not one.is_scored]


def say_what_lacks(topics: Sequence[Candidate]) -> str:
    """Say why a ranking of these topics cannot be published yet; empty if it can."""
    if len(topics) < 2:
        return gettext("A ranking compares at least two topics: add another one.")
    if lacking := next((one for one in topics if not one.is_scored), None):
        return gettext("“%(name)s” lacks a score: give it all of them, or remove it.") % {"name": lacking}
    return ""


def find_winners(jurisdiction: Jurisdiction, ranking: Ranking | None = None) -> list[Standing]:
    """Return what came first in a published ranking of a place, its newest unless one is named; in a tie, several."""
    found = published_rankings().filter(jurisdiction=jurisdiction)
    chosen = (found.filter(pk=ranking.pk) if ranking else found).first()
    return [one for one in rank_topics(chosen) if one.place == 1] if chosen else []


def find_standing(topic: Candidate) -> Standing:
    """Return the place of a topic in its ranking."""
    return next(one for one in rank_topics(rankings().get(pk=topic.ranking_id)) if one.topic == topic)


def rankings_fed_by(consultation: Consultation) -> QuerySet[Ranking]:
    """Return the published rankings that weigh a need or a proposal of a call."""
    return published_rankings().filter(pk__in=Candidate.objects.filter(consultation=consultation).values("ranking"))


def offer_calls(ranking: Ranking) -> list[Consultation]:
    """Return the calls of its place whose published results have needs."""
    found = Consultation.objects.filter(jurisdiction=ranking.jurisdiction_id, state=CallState.CONCLUDED)
    return [one for one in found if one.results["needs"]]


def offer_proposals(ranking: Ranking) -> QuerySet[Proposal]:
    """Return the proposals of its place that everybody reads and it lacks, the most supported of each call first."""
    found = (
        proposals.shown_proposals().prefetch_related(None).filter(consultation__jurisdiction=ranking.jurisdiction_id)
    )
    taken = [one.proposal_id for one in ranking.candidates.all() if one.proposal_id]
    return found.filter(merged_into=None).exclude(pk__in=taken).order_by("-consultation", "-weight", "number")


def describe_topics(ranking: Ranking) -> list[dict[str, Any]]:
    """Return what the record's text and programs are told of its topics; of a proposal, only its urn."""
    return [
        {
            "id": (topic := one.topic).public_id,
            "place": one.place,
            "points": one.points,
            "title": topic.title,
            "scores": {factor: score for factor, score in topic.scores.items() if factor in ranking.weights},
            "reasons": {factor: reason for factor, reason in topic.reasons.items() if factor in ranking.weights},
            "consultation": topic.consultation.urn if topic.consultation else None,
            "need": topic.need or None,
            "proposal": topic.proposal.urn if topic.proposal else None,
            "datasets": [dataset.urn for dataset in topic.datasets.all()],
        }
        for one in rank_topics(ranking)
    ]


def write_text(ranking: Ranking) -> tuple[str, str]:
    """Return the public text of a ranking as canonical JSON, and its SHA-256 in hex: what its fact cites."""
    told = {"type": "ranking", "id": ranking.urn, "jurisdiction": ranking.jurisdiction.urn}
    said = {"title": ranking.title, "purpose": ranking.purpose, "weights": ranking.weights}
    return encode_document(
        told | said | {"published_on": json_value(ranking.published_on), "topics": describe_topics(ranking)}
    )


def cite_dataset(dataset: Dataset) -> list[Citation]:
    """Return the topics of published rankings that count on a dataset."""
    found = Candidate.objects.filter(datasets=dataset, ranking__state=State.PUBLISHED)
    return [
        Citation(_("A topic of a ranking"), f"{one.title} ({one.ranking})", one.ranking.get_absolute_url())
        for one in found.select_related("ranking__jurisdiction")
    ]


@resolves_only("ranking")
def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what public rankings some urns name."""
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in _rankings_by_urn(urns).exclude(state=State.DRAFT)
    }


def findable_rankings() -> Source:
    """Return how rankings are found by the site search."""
    return Source({"ranking": (_("Priorities"), 6)}, read=_read_documents, under=_urns_under, every=_all_urns)


def _rankings_by_urn(urns: Iterable[str]) -> QuerySet[Ranking]:
    prefix = record.urn("ranking", "")
    ids = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return Ranking.objects.filter(public_id__in=ids).select_related("jurisdiction")


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    for one in _rankings_by_urn(urns).filter(state=State.PUBLISHED).prefetch_related("candidates"):
        text, place = "\n".join([one.purpose, *map(str, one.candidates.all())]), one.jurisdiction
        yield Document(one.urn, "ranking", one.urn, one.title, text, one.get_absolute_url(), place.pk, place.name)


def _urns_under(subject: str) -> Iterator[str]:
    return iter([subject] if parse(subject).kind == "ranking" else [])


def _all_urns() -> Iterator[str]:
    return (one.urn for one in Ranking.objects.filter(state=State.PUBLISHED).order_by("pk").iterator())
