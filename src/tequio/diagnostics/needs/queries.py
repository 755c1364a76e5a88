"""What people ask for, read only from what public pages tell: so the crossing can give nothing else away."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any

from django.db.models import QuerySet

from tequio.catalogue.inventory.queries import published_lines, shown_wants
from tequio.catalogue.inventory.vocab import Outcome
from tequio.consultations.queries import bound_mentions, public_consultations
from tequio.diagnostics.models import Diagnosis
from tequio.diagnostics.needs.models import Candidate, NeedRules
from tequio.diagnostics.needs.verdict import Signal
from tequio.diagnostics.needs.vocab import DEFAULT_WEIGHTS, CandidateVerdict, SignalKind
from tequio.diagnostics.queries.briefs import standing_briefs
from tequio.diagnostics.requests.queries import rank_topics
from tequio.diagnostics.vocab import DiagnosisState
from tequio.kit.bounds import Bounds
from tequio.kit.canonical import hash_text
from tequio.kit.listening import heard_topics
from tequio.kit.part import keep_used
from tequio.kit.proactive import pledged_practices
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.questionnaires.queries import rules_of


def read_weights(place: Jurisdiction) -> dict[str, int]:
    """Return the weights of a place's board."""
    rules = NeedRules.objects.filter(jurisdiction=place).first()
    return DEFAULT_WEIGHTS | (rules.weights if rules else {})


def read_signals(place: Jurisdiction) -> dict[str, Signal]:
    """Return every topic of a place's public sources, by a key that outlasts its count."""
    found: dict[str, Signal] = {}
    for source in map(keep_used, _read_sources(place)):
        most = max((one.count or 0 for one in source), default=0)
        for one in source:
            key = hash_text(f"{one.kind} {fold(one.key)}")[:12]
            found.setdefault(key, replace(one, key=key, kind=str(one.kind), most=most))
    return found


def judged_needs(place: Jurisdiction) -> QuerySet[Candidate]:
    """Return the needs of a place that were confirmed or dismissed, drafts too: their topics have left the board."""
    return standing_briefs(Candidate).filter(jurisdiction=place).order_by("-weight", "pk")


def list_candidates(diagnosis: Diagnosis) -> list[Candidate]:
    """Return the confirmed public candidates of a diagnosis, the heaviest first."""
    found = published_lines(Candidate).filter(diagnosis=diagnosis, verdict=CandidateVerdict.CONFIRMED)
    return list(found.order_by("-weight", "pk")) if diagnosis.is_published else []


def published_diagnoses(place: Jurisdiction) -> QuerySet[Diagnosis]:
    """Return the diagnoses of a place whose topics are public."""
    return place.diagnoses.filter(state=DiagnosisState.PUBLISHED)


def list_lost_diagnoses(need: Candidate) -> list[Diagnosis]:
    """Return the withdrawn diagnoses that a need belongs to, or that gave it a topic."""
    pages = " ".join(one.url for one in need.signals.values() if one.kind == SignalKind.DIAGNOSIS)
    gone = need.jurisdiction.diagnoses.filter(state=DiagnosisState.WITHDRAWN) if pages or need.diagnosis_id else ()
    return [one for one in gone if one.pk == need.diagnosis_id or f"/{one.public_id}-" in pages]


def pledged_in(place: Jurisdiction) -> QuerySet[Any]:
    """Return the practices of a place's public pledges."""
    (found,) = pledged_practices.ask()
    return found.filter(pledge__jurisdiction=place)


def _read_sources(place: Jurisdiction) -> Iterator[Iterable[Signal]]:
    """Yield the topics of each source whose counts can be held against each other."""
    yield [
        _add_ends(
            Signal(one.name, SignalKind.REQUESTS, one.name, one.count, one.url, words=" ".join(one.words)), one.people
        )
        for one in rank_topics(place)
    ]
    least = rules_of(place).least
    for call in public_consultations().filter(jurisdiction=place):
        url = call.get_absolute_url()
        yield [
            _add_ends(
                Signal(one["id"], SignalKind.CONSULTATION, one["title"], one["mentions"], url, call.title), people
            )
            for one, people in bound_mentions(call.results, least)
        ]
    for study in published_diagnoses(place):
        url = study.get_absolute_url()
        rows = [row for table in study.figures if table["role"] == "topics" for row in table["rows"] if row["rank"]]
        yield [
            Signal(study.public_id + one["label"], SignalKind.DIAGNOSIS, one["label"], one["count"], url, study.title)
            for one in rows
        ]
    yield [
        Signal(
            one.public_id,
            SignalKind.DATA,
            one.title,
            one.supports if one.supports >= least else None,
            one.get_absolute_url(),
        )
        for one in shown_wants().filter(jurisdiction=place).exclude(standing=Outcome.OPENED)
    ]
    for heard in heard_topics.ask(place.pk):
        yield [
            _add_ends(
                Signal(one.name, SignalKind.LISTENING, one.name, one.messages, one.url),
                one.people,
            )
            for one in heard
        ]


def _add_ends(signal: Signal, people: Bounds | None) -> Signal:
    return replace(signal, low=int(people.low), high=int(people.high)) if people else signal
