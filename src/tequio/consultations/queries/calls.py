"""Reads of calls, and the slots by which subjects speak of them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Any, Literal

from django.db.models import Exists, ManyToOneRel, OuterRef, Q, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.consultations.events import TOLD, CallPublished
from tequio.consultations.models import Consultation, ConsultationQuerySet
from tequio.consultations.vocab import State
from tequio.contributions.models import Thread
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.finding import Document, Source
from tequio.kit.slot import Slot
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.questionnaires import vocab as asking
from tequio.questionnaires.models import Questionnaire, Response
from tequio.questionnaires.queries import Owner, reserved
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.record.queries.names import resolves_only


@dataclass(frozen=True)
class PagePart:
    """What a subject says on the page of a call: a template, which finds its `context` as `part.context`.

    A "way" to take part is a button or a line in the box at the top; an "outcome" is a section that follows the
    results; "body" is a section after these.
    """

    template: str
    context: Mapping[str, Any] = field(default_factory=dict)
    where: Literal["way", "outcome", "body"] = "body"


# Filled by the subjects: what each has to show this reader of a call, at this instant.
page_parts: Slot[[Consultation, Actor, datetime], Sequence[PagePart]] = Slot("consultations.page_parts")


def consultations() -> ConsultationQuerySet:
    """Return every call, with what its page and its lists show."""
    return Consultation.objects.select_related("jurisdiction", "questionnaire__jurisdiction", "population")


def public_consultations() -> ConsultationQuerySet:
    """Return the calls that everybody may see."""
    return consultations().only_public()


def consultations_for(actor: Actor, jurisdiction: Jurisdiction) -> ConsultationQuerySet:
    """Return the calls of a place whose page an actor may see."""
    found = consultations().filter(jurisdiction=jurisdiction)
    return found if coordinates(actor, jurisdiction) else found.exclude(state=State.DRAFT)


def has_participation(call: Consultation) -> bool:
    """Tell whether anybody answered, proposed or commented, or anything else belongs to it, such as a gathering."""
    answered = Response.objects.only_submitted().filter(version__questionnaire=OuterRef("questionnaire"))
    found = Q(Exists(answered)) | Q(Exists(Thread.objects.filter(subject=call.urn)))
    for link in Consultation._meta.get_fields(include_hidden=True):
        if isinstance(link, ManyToOneRel):
            found |= Q(Exists(link.related_model._base_manager.filter(**{link.field.name: call})))
    return bool(Consultation.objects.filter(found, pk=call.pk).exists())


def find_first_days(call: Consultation, at: datetime) -> tuple[date, date]:
    """Return the earliest and the latest day that may become the first of a public call.

    It never claims a past day on which it was not open, nor denies one on which people could and did take part.
    """
    today = call.jurisdiction.day_of(at)
    if today < call.opens_on:
        return today, call.closes_on
    if call.state == State.PUBLIC and today <= call.closes_on and not has_participation(call):
        return call.opens_on + timedelta(days=1), call.closes_on
    first = record.entries_of(call.urn).filter(type=CallPublished.name).order_by("seq").first()
    published_on = call.jurisdiction.day_of(first.at) if first else call.opens_on
    return call.opens_on + timedelta(days=1), min(published_on, call.closes_on)


def offer_questionnaires(jurisdiction: Jurisdiction, consultation: Consultation | None) -> QuerySet[Questionnaire]:
    """Return what a call may ask with: what anybody answers, is not closed, and belongs to no other call."""
    free = Q(consultation=None, audience=asking.Audience.ANYBODY) & ~Q(state=asking.State.CLOSED)
    own = Q(pk=consultation.questionnaire_id if consultation else None)
    return Questionnaire.objects.filter(free | own, jurisdiction=jurisdiction)


def find_open_surveys(jurisdiction: Jurisdiction | None) -> QuerySet[Questionnaire]:
    """Return what anybody may answer now without a call, in a place or in all."""
    found = Questionnaire.objects.filter(Q(consultation=None) | Q(consultation__state=State.DRAFT))
    found = found.filter(audience=asking.Audience.ANYBODY, state=asking.State.OPEN)
    for keys in reserved.ask():
        found = found.exclude(pk__in=keys)
    return (found.filter(jurisdiction=jurisdiction) if jurisdiction else found).select_related("jurisdiction")


def find_owner(questionnaire: Questionnaire) -> Owner | None:
    """Say which public call asks with a questionnaire, and when that takes answers."""
    found = Consultation.objects.exclude(state=State.DRAFT).select_related("jurisdiction")
    call = found.filter(questionnaire=questionnaire).first()
    if call is None:
        return None
    refusal = "" if call.state == State.PUBLIC else _("This consultation has closed.")
    return Owner(call.title, call.get_absolute_url(), call.opens_on, call.closes_on, refusal, subject=call.urn)


def write_text(consultation: Consultation) -> tuple[str, str]:
    """Return the public text of a call as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    told = {name: json_value(getattr(consultation, name)) for name in TOLD} | {
        "type": "consultation",
        "id": consultation.urn,
        "jurisdiction": consultation.jurisdiction.urn,
        "questionnaire": consultation.questionnaire.urn if consultation.questionnaire else None,
        "population": consultation.population.urn if consultation.population else None,
    }
    return encode_document(told)


@resolves_only("consultation")
def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what public calls some urns name; anybody may comment on one that stands."""
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), one.jurisdiction.urn, one.urn, is_open=one.stands)
        for one in _calls_by_urn(urns)
    }


def findable_consultations() -> Source:
    """Return how calls are found by the site search."""
    return Source({"consultation": (_("Consultations"), 6)}, read=_read_documents, under=_urns_under, every=_all_urns)


def _calls_by_urn(urns: Iterable[str]) -> ConsultationQuerySet:
    prefix = record.urn("consultation", "")
    ids = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return Consultation.objects.exclude(state=State.DRAFT).filter(public_id__in=ids).select_related("jurisdiction")


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    for one in _calls_by_urn(urns).only_public():
        said = [one.purpose, one.audience, one.results.get("conclusions", ""), one.results.get("decision", "")]
        text, place = "\n".join(said + [need["title"] for need in one.results.get("needs", ())]), one.jurisdiction
        until = one.closes_on if one.state == State.PUBLIC else None
        yield Document(
            one.urn, "consultation", one.urn, one.title, text, one.get_absolute_url(), place.pk, place.name, until
        )


def _urns_under(subject: str) -> Iterator[str]:
    return iter([subject] if parse(subject).kind == "consultation" else [])


def _all_urns() -> Iterator[str]:
    return (one.urn for one in Consultation.objects.only_public().order_by("pk").iterator())
