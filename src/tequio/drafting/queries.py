"""Reads of documents and their drafts."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, datetime, timedelta
from typing import Any

from django.db.models import Count, Max, OuterRef, Prefetch, Q, QuerySet, Subquery
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext_lazy as _

from tequio.contributions import queries as contributed
from tequio.contributions.models import Thread
from tequio.contributions.vocab import Purpose
from tequio.drafting.events import PhaseChanged
from tequio.drafting.models import Authorship, Document, Draft, Wording
from tequio.drafting.vocab import Line, Phase, Style
from tequio.files import queries as files
from tequio.files.models import File
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer, Request, institution_and_merged
from tequio.people.vocab import COORDINATION
from tequio.plain.measuring import AVERAGE
from tequio.plans.queries import review_days
from tequio.record import queries as record
from tequio.record.queries import Resolved

_PUBLIC = Q(published_at__isnull=False)
_READABLE = Q(issued_at__isnull=False, is_withdrawn=False)


def documents() -> QuerySet[Document]:
    """Return every document, with its place, its commitment and its authors."""
    return Document.objects.select_related("jurisdiction", "commitment__plan__jurisdiction").prefetch_related("authors")


def documents_for(actor: Actor, jurisdiction: Jurisdiction | None = None) -> QuerySet[Document]:
    """Return the documents that an actor may see: the public ones, and those of which they are an author."""
    found = documents().filter(jurisdiction=jurisdiction) if jurisdiction else documents()
    return found.filter(_PUBLIC | _authored_by(actor))


def authored_documents(actor: Actor) -> QuerySet[Document]:
    """Return the documents of which an actor is an author, as policies.is_author tells of one."""
    return Document.objects.filter(_authored_by(actor)).select_related("jurisdiction")


def _authored_by(actor: Actor) -> Q:
    if not isinstance(actor, Officer):
        return Q(pk__in=[])
    if actor.role == COORDINATION:
        return Q(jurisdiction=actor.jurisdiction_id)
    own = Authorship.answered_by(institution_and_merged(actor.institution_id))
    return Q(pk__in=Authorship.objects.filter(own).values("document"))


def find_writers(document: Document) -> frozenset[int]:
    """Return the keys of the institutions that write a document today: its authors, or their successors."""
    authors = document.authors.all()
    if any(one.ended_on or one.merged_into_id for one in authors):
        return frozenset(one.answerer.current_id for one in document.authorships)
    return frozenset(one.pk for one in authors)


def find_document(request: Request, public_id: str) -> Document:
    """Return a document of the place that a request is about; 404 unless its reader may see it."""
    return get_object_or_404(documents_for(request.actor, request.jurisdiction), public_id=public_id)


def counted_documents() -> QuerySet[Document]:
    """Return every document, with how many drafts it has `issued` and when the newest was (`issued_at`)."""
    return documents().annotate(issued=Count("drafts__issued_at"), issued_at=Max("drafts__issued_at"))


def public_documents() -> QuerySet[Document]:
    """Return the same of those that everybody may see."""
    return counted_documents().filter(_PUBLIC)


def count_plain_documents(jurisdiction: Jurisdiction) -> dict[str, int]:
    """Count the `public` documents of a place, the `measured` and the `plain` ones, and those that `became` so.

    Plain is one whose newest draft reads at the average grade or better, by the figure that it was issued with (R162).
    """
    eases = Draft.objects.filter(_READABLE, document=OuterRef("pk")).values("ease")
    found = Document.objects.filter(_PUBLIC, jurisdiction=jurisdiction).annotate(
        first=Subquery(eases.order_by("number")[:1]), newest=Subquery(eases.order_by("-number")[:1])
    )
    plain = Q(newest__gte=AVERAGE)
    return found.aggregate(
        public=Count("pk"),
        measured=Count("newest"),
        plain=Count("pk", filter=plain),
        became=Count("pk", filter=plain & Q(first__lt=AVERAGE)),
    )


def documents_under_review(place: int | None) -> QuerySet[Document]:
    """Return the documents that are under public review, in a place or in all."""
    found = Document.objects.filter(_PUBLIC, phase=Phase.REVIEW, is_blank=False).order_by("pk")
    return found if place is None else found.filter(jurisdiction=place)


def public_drafts() -> QuerySet[Draft]:
    """Return every draft that was issued, and not withdrawn."""
    return Draft.objects.filter(_READABLE).select_related("document__jurisdiction")


def issued_drafts(document: Document) -> QuerySet[Draft]:
    """Return the public drafts of a document, the first one first."""
    return document.drafts.filter(_READABLE)


def newest_draft(document: Document) -> Draft | None:
    """Return the draft of a document that was issued last and stands; None while it has none."""
    return issued_drafts(document).last()


def working_copy(document: Document) -> Draft | None:
    """Return the text that only its authors see; None once the document is final."""
    return document.drafts.filter(issued_at=None).first()


def lines_of(draft: Draft | None) -> list[Line]:
    """Return the paragraphs of a draft in their order, with their anchors; one query."""
    if draft is None:
        return []
    return [Line(*row) for row in draft.wordings.values_list("style", "text", "paragraph__public_id", "shaped")]


def find_pictures(document: Document, lines: Iterable[Line], *, is_public: bool) -> dict[str, File]:
    """Return the pictures of some lines by their reference; for the public, no private one. No query without any."""
    named = "\n".join(one.shaped for one in lines if one.style == Style.PICTURE)
    return files.find_pictures(document.urn, named, is_public=is_public)


def find_illustrated(urn: str, actor: Actor) -> files.Illustrated | None:
    """Say who sees the pictures of a document: its authors, and everybody those of a draft that stands."""
    if not (asked := _ids_of("document", [urn])):
        return None
    if (document := Document.objects.filter(public_id__in=asked).select_related("jurisdiction").first()) is None:
        return None
    shown = {name for named in issued_drafts(document).values_list("pictures", flat=True) for name in named}
    is_author = authored_documents(actor).filter(pk=document.pk).exists()
    return files.Illustrated(document.title, document.address("workbench"), is_author, shown.__contains__)


def thread_of(document: Document) -> Thread | None:
    """Return all that was said about a document, if it ever took comments."""
    return contributed.thread_about(document.urn, Purpose.REVIEW)


def count_waiting(document: Document) -> int:
    """Count the points about a document that still lack their answer."""
    thread = thread_of(document)
    return contributed.count_open_points(thread) if thread else 0


def find_earliest_end(document: Document, *, on: date) -> date:
    """Return the earliest last day of its phase: the place's usual days since the record says it began, or today."""
    place, began = document.jurisdiction, on
    for entry in record.entries_of(document.urn).filter(type=PhaseChanged.name):
        if (stated := entry.stated) is None or stated.data["phase"] != document.phase:
            break
        began = place.day_of(datetime.fromisoformat(stated.at))
    return max(on, began + timedelta(days=review_days(place)))


def describe_document(document: Document) -> dict[str, Any]:
    """Return what is said of a document besides its text."""
    return {
        **{name: getattr(document, name) for name in ("title", "summary", "kind", "aliases", "isbn", "print_run")},
        "authors": sorted(one.urn for one in document.authors.all()),
        "commitment": document.commitment.urn if document.commitment else None,
    }


def write_details(document: Document) -> tuple[str, str]:
    """Return what is said of a document as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    named = {"type": "document", "id": document.urn, "jurisdiction": document.jurisdiction.urn}
    return encode_document(named | describe_document(document))


def write_draft(draft: Draft) -> tuple[str, str]:
    """Return an issued draft as canonical JSON, and its SHA-256 in hex: what its fact cites."""
    own = ("number", "title", "changes", "is_final", "approved_by", "approved_on")
    told = {
        "type": "draft",
        "id": draft.urn,
        "document": draft.document.urn,
        **{name: json_value(getattr(draft, name)) for name in own},
        "paragraphs": [
            {"id": one.anchor, "style": one.style, "text": one.text, **({"shaped": one.shaped} if one.shaped else {})}
            for one in lines_of(draft)
        ],
        **({"pictures": draft.pictures} if draft.pictures else {}),
    }
    return encode_document(told)


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what public documents and drafts some urns name. Anybody speaks about a document under public review."""
    asked = list(urns)
    documents, drafts = _documents_by_urn(asked) if _ids_of("document", asked) else (), _ids_of("draft", asked)
    found = {one.urn: _resolve(one, one.title, one.get_absolute_url(), one.phase) for one in documents}
    for draft in public_drafts().filter(public_id__in=drafts) if drafts else ():
        found[draft.urn] = _resolve(draft.document, f"{draft.title} · {draft.label}", draft.get_absolute_url())
    return found


def _resolve(document: Document, title: str, url: str, phase: str = "") -> Resolved:
    is_open = phase == Phase.REVIEW and not document.is_blank
    return Resolved(title, url, tenant=document.jurisdiction.urn, subject=document.urn, is_open=is_open)


def find_authors(urns: Iterable[str]) -> dict[str, frozenset[int]]:
    """Say which institutions answer for some documents: their authors."""
    found = _documents_by_urn(urns).prefetch_related("authors")
    return {one.urn: find_writers(one) for one in found}


def findable_documents() -> finding.Source:
    """Return how documents are found by the site search: by their names, their summary and their newest draft."""
    kinds = {"document": (_("Documents"), 6)}
    return finding.Source(kinds=kinds, read=_read_for_search, under=_document_under, every=_document_urns)


def _ids_of(kind: str, urns: Iterable[str]) -> list[str]:
    prefix = record.urn(kind, "")
    return [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]


def _documents_by_urn(urns: Iterable[str]) -> QuerySet[Document]:
    return Document.objects.filter(_PUBLIC, public_id__in=_ids_of("document", urns)).select_related("jurisdiction")


def _read_for_search(urns: Iterable[str]) -> Iterator[finding.Document]:
    issued = Prefetch("drafts", Draft.objects.filter(_READABLE).order_by("-number"))
    readable = _documents_by_urn(urns).filter(is_blank=False)
    newest = {one.drafts.all()[0].pk: one for one in readable.prefetch_related(issued)}
    texts = {key: [*one.aliases, one.summary, one.isbn] for key, one in newest.items()}
    for key, text in Wording.objects.filter(draft__in=newest).values_list("draft", "text"):
        texts[key].append(text)
    for key, one in newest.items():
        text, place = "\n".join(filter(None, texts[key])), one.jurisdiction
        until = one.closes_on if one.phase == Phase.REVIEW else None
        yield finding.Document(
            one.urn, "document", one.urn, one.title, text, one.get_absolute_url(), place.pk, place.name, until
        )


def _document_under(subject: str) -> list[str]:
    return [subject] if parse(subject).kind == "document" else []


def _document_urns() -> Iterator[str]:
    return (one.urn for one in Document.objects.filter(_PUBLIC, is_blank=False).order_by("pk").iterator())
