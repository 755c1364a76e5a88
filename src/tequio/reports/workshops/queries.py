"""The one report of a workshop, and what its form begins with."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils.text import Truncator

from tequio.files.vocab import CREDIT_LENGTH
from tequio.gatherings.queries import offer_counts
from tequio.gatherings.vocab import COUNTS, LessonKind
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.people.vocab import Publicity
from tequio.reports.models import Draft, Report
from tequio.reports.queries.documents import Document, is_news, mark_draft, write_document
from tequio.reports.queries.passages import find_writable, list_chapters, read_words
from tequio.reports.queries.reports import all_reports, find_edition
from tequio.reports.vocab import KINDS
from tequio.reports.workshops.models import WorkshopDraft
from tequio.reports.workshops.vocab import CHAPTERS, KIND
from tequio.tracking.models import Evidence
from tequio.tracking.queries import evidence_visible_to
from tequio.training.models import Workshop
from tequio.training.reporting.queries import offer_institutions


@dataclass(frozen=True)
class Answers:
    """What the form of a workshop's report holds: what is `known`, and over that what its `draft` says."""

    workshop: Workshop
    report: Report | None
    draft: WorkshopDraft
    known: dict[str, Any]
    door: dict[str, dict[str, int]]

    @property
    def values(self) -> dict[str, Any]:
        """Each field's value. Without `counts`, those of the door are published."""
        return self.known | {name: said for name, said in self.draft.typed.items() if name in self.known}

    @property
    def mark(self) -> str:
        """A short name for all that people wrote in it; the door may go on counting."""
        met = self.workshop.gathering
        saved = [self.draft.typed, met.is_reported and met.revision, self.report and self.report.draft.revision]
        return encode_document(saved)[1][:16]


def find_report(workshop: Workshop) -> Report | None:
    """Return the report of a workshop, unless it was erased; of several that earlier releases made, a published one."""
    found = all_reports().filter(~Q(state=Publicity.WITHDRAWN) | Q(is_kept=True), workshop=workshop)
    return min(found, key=lambda one: one.state != Publicity.PUBLISHED, default=None)


def locate_page(workshop: Workshop, name: str = "workshop") -> str:
    """Return the address of the form, or of another page of this subject."""
    return reverse(f"reports:{name}", args=[workshop.jurisdiction.slug, workshop.public_id])


def read_answers(workshop: Workshop) -> Answers:
    """Return what the form holds now."""
    met, report = workshop.gathering, find_report(workshop)
    written = report.draft if report else None
    advice = met.lessons.filter(kind=LessonKind.RECOMMENDATION).values_list("text", flat=True)
    writer = workshop.facilitator or (met.convener or met.jurisdiction).name
    known = {
        "summary": met.summary,
        "parties": met.parties if met.is_reported else "\n".join(offer_institutions(workshop)),
        "counts": {row.sector: {name: getattr(row, name) for name in COUNTS} for row in met.attendance.all()},
        "recommendations": "\n".join(" ".join(one.split()) for one in advice),
        "links": met.links,
        "credit": written.credit if written else Truncator(writer).chars(CREDIT_LENGTH),
        "licence": written.licence if written else KINDS[KIND].licence,
    }
    chapters = find_writable(written).keys() & CHAPTERS if written else CHAPTERS
    known |= {key: read_words(written, key) if written else "" for key in chapters}
    draft = WorkshopDraft.objects.filter(workshop=workshop).first() or WorkshopDraft(workshop=workshop)
    door = {sector: {name: row.get(name, 0) for name in COUNTS} for sector, row in offer_counts(met).items()}
    return Answers(workshop, report, draft, known, door)


def describe_preview(draft: Draft) -> dict[str, Any]:
    """Return the `document` of a draft, the name by which it was `seen`, and what the site lacks for it."""
    return {
        "document": write_document(draft),
        "seen": mark_draft(draft),
        "gaps": [gap for chapter in list_chapters(draft) for gap in chapter.gaps],
        "is_news": is_news(draft, find_edition(draft.report)),
    }


def is_behind(document: Document, figures: Iterable[tuple[str, str]]) -> bool:
    """Tell whether a version opens with a figure that its workshop no longer has."""
    shown = (one for part in document["parts"] for block in part["blocks"] for one in block.get("values", ()))
    printed = {label: value for value, label in shown}
    return any(printed.get(label, value) != value for value, label in figures)


def list_pieces(report: Report, actor: Actor) -> list[Evidence]:
    """Return the evidence that any version was handed in as, as far as an actor may see it."""
    found = evidence_visible_to(actor).filter(file__original__in=report.proofs)
    return list(found.select_related("milestone__commitment__plan__jurisdiction")) if report.proofs else []
