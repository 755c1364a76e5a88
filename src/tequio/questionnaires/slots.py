"""What this room says in the pages of others: questionnaires are found by their questions too, not by the answers."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any

from django.db.models import Prefetch, QuerySet, Value
from django.utils.translation import gettext_lazy as _

from tequio.copies.queries import Citation, citations
from tequio.files import queries as files
from tequio.kit import finding
from tequio.kit.dataset import OpenTable, open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.finding import Document, Source
from tequio.kit.part import Part, parts
from tequio.kit.urn import parse
from tequio.people.electoral.queries import Outgoing, Outlet, find_outgoing, outlets
from tequio.questionnaires import queries
from tequio.questionnaires.exports import ANSWER_FIELDS, read_answers
from tequio.questionnaires.keeping import slots as keeping
from tequio.questionnaires.lists import QUESTIONNAIRES
from tequio.questionnaires.models import Answer, Questionnaire, Response, Version
from tequio.questionnaires.results import slots as results
from tequio.questionnaires.vocab import Audience, State
from tequio.record import queries as record

PART = Part(
    "questionnaires",
    _("Questionnaires"),
    _("Ask institutions and people the same questions, and publish what they answer."),
    ("cuestionarios",),
    lambda place: place.questionnaires.exists(),
)


def fill() -> None:
    """Speak in the slots of the rooms below."""
    outlets.add(lambda: OUTLET)
    parts.add(lambda: [PART])
    record.resolvers.add(queries.resolve_urns)
    files.visibility.add(queries.files_visible)
    files.originals.add(queries.originals_visible)
    files.judges.add(queries.files_judged)
    finding.sources.add(findable_questionnaires)
    dictionaries.add(lambda: QUESTIONNAIRES.fields)
    answers = OpenTable("respuestas", _("What institutions answered in public"), ANSWER_FIELDS, read_answers, PART.code)
    open_tables.add(lambda: [QUESTIONNAIRES.open_table(part=PART.code), answers])
    citations.add(_cite_answers)
    keeping.fill()
    results.fill()


def _cite_answers() -> list[Citation]:
    public = Answer.objects.filter(response__in=Response.objects.open_to_all())
    return [Citation(public, "url", "response", "version__questionnaire__jurisdiction")]


def findable_questionnaires() -> Source:
    """Return how this room's things are found."""
    return Source(
        kinds={"questionnaire": (_("Questionnaires"), 6)}, read=_read_documents, under=_urns_under, every=_all_urns
    )


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    published = Version.objects.filter(published_at__isnull=False).prefetch_related("sections", "questions")
    found = (
        _public_questionnaires().filter(public_id__in=[parse(urn).id for urn in urns]).select_related("jurisdiction")
    )
    return map(_search_document, found.prefetch_related(Prefetch("versions", published.order_by("-number"))))


def _urns_under(subject: str) -> Iterator[str]:
    return iter([subject] if parse(subject).kind == "questionnaire" else [])


def _all_urns() -> Iterator[str]:
    ids = _public_questionnaires().order_by("pk").values_list("public_id", flat=True)
    return (record.urn("questionnaire", one) for one in ids.iterator())


def _public_questionnaires() -> QuerySet[Questionnaire]:
    return Questionnaire.objects.exclude(state=State.DRAFT)


def _search_document(one: Questionnaire) -> Document:
    said = [one.purpose]
    for version in one.versions.all()[:1]:
        said += [section.title for section in version.sections.all()]
        said += [question.text for question in version.questions.all()]
    place = one.jurisdiction
    url = one.get_absolute_url()
    until = date.max if (one.state, one.audience) == (State.OPEN, Audience.ANYBODY) else None
    return Document(one.urn, "questionnaire", one.urn, one.title, "\n".join(said), url, place.pk, place.name, until)


def describe_questionnaire(asked: Any) -> Outgoing | None:
    """Say to the electoral guard what a questionnaire asks of everybody, or what its owner does."""
    if owner := queries.owner_of(asked):
        return find_outgoing(asked.jurisdiction, owner.subject, asked.today) if owner.subject else None
    return Outgoing(
        place=asked.jurisdiction,
        subject=asked.urn,
        title=asked.title,
        url=asked.get_absolute_url(),
        read=lambda: queries.read_wording(asked),
    )


OUTLET = Outlet(
    "questionnaire",
    _("Questionnaire for everybody"),
    lambda place, today: place.questionnaires.filter(state=State.OPEN, audience=Audience.ANYBODY).annotate(
        today=Value(today)
    ),
    describe_questionnaire,
    {"questionnaires:create", "questionnaires:settings", "questionnaires:edit", "questionnaires:reword"},
)
