"""Which diagnoses may be seen, and what each says in public."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from django.db.models import Count, Prefetch, Q, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics.models import Area, Diagnosis, Recommendation
from tequio.diagnostics.vocab import DiagnosisState
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.questionnaires.vocab import Channel
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.record.queries.names import resolves_only

_STANDING = (DiagnosisState.ASKING, DiagnosisState.PUBLISHED)
_ADDRESSEE = ("institution__jurisdiction", "institution__merged_into__jurisdiction")


def diagnoses() -> QuerySet[Diagnosis]:
    """Return every diagnosis, with what its page and its lists show; each area counts whom it asks."""
    areas = Area.objects.select_related("comptroller__jurisdiction", "comptroller__merged_into__jurisdiction").annotate(
        asked=Count("recipients"),
        answered=Count("recipients__answered_on"),
        on_paper=Count("recipients", filter=Q(recipients__channel=Channel.PAPER)),
    )
    return Diagnosis.objects.select_related("jurisdiction", "questionnaire__jurisdiction").prefetch_related(
        Prefetch("areas", areas.order_by("pk")),
        Prefetch("recommendations", Recommendation.objects.select_related(*_ADDRESSEE)),
        "notes",
    )


def public_diagnoses() -> QuerySet[Diagnosis]:
    """Return those that ask or were published."""
    return diagnoses().filter(state__in=_STANDING)


def diagnoses_for(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[Diagnosis]:
    """Return the diagnoses of a place whose page an actor may see."""
    found = diagnoses().filter(jurisdiction=jurisdiction)
    return found if coordinates(actor, jurisdiction) else found.exclude(state=DiagnosisState.DRAFT)


def published_recommendations() -> QuerySet[Recommendation]:
    """Return what published diagnoses recommend."""
    found = Recommendation.objects.filter(diagnosis__state=DiagnosisState.PUBLISHED)
    return found.select_related("diagnosis__jurisdiction", *_ADDRESSEE)


def describe_diagnosis(diagnosis: Diagnosis) -> dict[str, Any]:
    """Return what is public of a diagnosis; what it found is empty until it is published."""
    told: dict[str, Any] = {
        "type": "diagnosis",
        "id": diagnosis.urn,
        "jurisdiction": diagnosis.jurisdiction.urn,
        "questionnaire": diagnosis.questionnaire.urn,
        **{name: str(getattr(diagnosis, name)) for name in ("title", "scope", "caveat")},
        "state": str(diagnosis.last_state),  # so that the text stays the one that the record cites
        **{name: getattr(diagnosis, name).isoformat() for name in ("starts_on", "ends_on", "closes_on")},
        "areas": [
            {
                "name": one.name,
                "comptroller": one.comptroller.urn,
                "activated_on": one.activated_on.isoformat() if one.activated_on else "",
                "letter": one.letter,
            }
            for one in diagnosis.areas.all()
        ],
    }
    if not diagnosis.was_published:
        return told | {"theory": "", "notes": [], "recommendations": [], "figures": []}
    return told | {
        "theory": diagnosis.theory,
        "notes": [{"kind": n.kind, "title": n.title, "text": n.text, "url": n.url} for n in diagnosis.notes.all()],
        "recommendations": [
            {name: getattr(one, name) for name in ("topic", "text", "order", "state")}
            | {"institution": one.institution.urn if one.institution else ""}
            for one in diagnosis.recommendations.all()
        ],
        "figures": diagnosis.figures,
    }


def write_text(diagnosis: Diagnosis) -> tuple[str, str]:
    """Return the public text of a diagnosis as it is stored now, in canonical JSON, and its SHA-256."""
    return encode_document(describe_diagnosis(diagnoses().get(pk=diagnosis.pk)))


@resolves_only("diagnosis")
def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what diagnoses some urns name: the public ones."""
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in _diagnoses_by_urn(urns)
    }


def findable_diagnoses() -> Source:
    """Return how diagnoses are found by the site search."""
    return Source(
        kinds={"diagnosis": (_("Diagnoses"), 6)},
        read=_read_diagnoses,
        under=lambda subject: iter([subject] if parse(subject).kind == "diagnosis" else []),
        every=lambda: (one.urn for one in Diagnosis.objects.filter(state__in=_STANDING).order_by("pk").iterator()),
    )


def _diagnoses_by_urn(urns: Iterable[str]) -> QuerySet[Diagnosis]:
    prefix = record.urn("diagnosis", "")
    found = Diagnosis.objects.filter(public_id__in=[one.removeprefix(prefix) for one in urns if one.startswith(prefix)])
    return found.exclude(state=DiagnosisState.DRAFT).select_related("jurisdiction")


def _read_diagnoses(urns: Iterable[str]) -> Iterator[Document]:
    for one in _diagnoses_by_urn(urns).filter(state__in=_STANDING).prefetch_related("notes", "recommendations"):
        said, place = [one.scope], one.jurisdiction
        if one.is_published:
            said += [one.theory, *(f"{note} {note.text}" for note in one.notes.all())]
            said += [f"{advice} {advice.text}" for advice in one.recommendations.all()]
        url = one.get_absolute_url()
        yield Document(one.urn, "diagnosis", one.urn, one.title, "\n".join(said), url, place.pk, place.name)
