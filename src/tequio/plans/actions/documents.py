"""Documents: keep what was uploaded, then turn it into drafts of commitments, whole or not at all."""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from tequio.contributions import actions as contributions
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.paper.package import REASONS, Unreadable
from tequio.paper.pdfs import reader as pdfs
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer
from tequio.planreader import recognise
from tequio.planreader.draft import Quote
from tequio.planreader.matrix.layout import Layout
from tequio.planreader.matrix.reader import MOST_COMMITMENTS, MOST_ROWS
from tequio.planreader.prose.guide import Guide
from tequio.plans import events, policies, queries
from tequio.plans.actions._building import build_commitment
from tequio.plans.actions._rebuilding import rebuild_commitment
from tequio.plans.actions._roadmap import store_roadmap
from tequio.plans.actions.leftovers import keep_leftovers
from tequio.plans.actions.plans import open_plan
from tequio.plans.models import ActionPlan, Commitment, ImportedDocument
from tequio.plans.papers.matrix import read_own_document, read_own_upload
from tequio.plans.papers.received import Received
from tequio.plans.papers.workbook import describe_faults
from tequio.plans.vocab import GUIDE_CHANGED
from tequio.record.actions import audit

LIMIT = 5 * 1024 * 1024  # bytes; a PDF may be as large as any file of the site
ALREADY = _("This same document was imported before: nothing was duplicated.")
MOST_LINES = 20_000  # the preview shows every line: a million of them would take the server's memory


def keep_document(
    *, jurisdiction: Jurisdiction, body: bytes, name: str, extracted: bytes = b"", actor: Actor, at: datetime
) -> ImportedDocument:
    """Keep an uploaded document, private and whole, so that it can be previewed; the same bytes are kept once.

    A PDF waits for a job, unless the caller `extracted` it already; one that could not be read is tried again.
    Raises Refused if it is empty, too large or above MOST_LINES, cannot be read, or was imported before.
    The file is read before the transaction begins.
    """
    require(policies.can_import(actor, jurisdiction))
    account = _describe_pdf(body, name, extracted) if pdfs.is_pdf(body) else _describe_upload(body, name)
    with transaction.atomic():
        # The lock on the place makes two uploads of the same bytes take turns.
        lock_row(Jurisdiction.objects, jurisdiction.pk)
        digest = hashlib.sha256(body).hexdigest()
        twins = ImportedDocument.objects.select_for_update().filter(jurisdiction=jurisdiction, sha256=digest)
        if kept := twins.defer("body").first():
            if kept.confirmed_at:
                raise Refused("document", ALREADY)
            require(policies.can_confirm_document(actor, kept))
            if kept.is_readable:
                return kept
        else:
            name = " ".join(name.split())[:200] or "documento.txt"
            kept = ImportedDocument(jurisdiction=jurisdiction, name=name, sha256=digest, body=body, office=actor.handle)
        kept.account, kept.extracted, kept.uploaded_at = account, extracted, at
        kept.save()
        audit(
            events.DocumentKept(tenant=jurisdiction.urn, subject=jurisdiction.urn, sha256=kept.sha256),
            actor=actor,
            at=at,
        )
    return kept


def keep_extraction(
    *, document: ImportedDocument, extracted: bytes = b"", failure: str = "", actor: Actor, at: datetime
) -> None:
    """Keep what was taken out of a PDF that waits for it, or the English sentence of its `failure`.

    It is read before the transaction begins.
    """
    require(policies.can_keep_extraction(actor))
    reading = None if failure else queries.read_pdf(extracted, document.name)
    if reading and len(reading.document.lines) <= MOST_LINES:
        values = {"account": _describe_reading(reading), "extracted": extracted}
    else:
        why = failure or REASONS["pdf-too-heavy"]
        values = {"account": {"template": "", "commitments": 0, "pages": document.pages, "failure": why}}
    with transaction.atomic():
        if not ImportedDocument.objects.filter(pk=document.pk, account__has_key="is_extracting").update(**values):
            return
        place = document.jurisdiction.urn
        audit(events.DocumentExtracted(tenant=place, subject=place), actor=actor, at=at)


def change_guide(*, document: ImportedDocument, guide: Guide, actor: Actor, at: datetime) -> recognise.Reading:
    """Store what a person showed of a waiting document, and return how it reads now; confirming it writes that.

    Raises Refused if somebody changed the guide since `document` was fetched, or if it finds too much.
    The file is read before the transaction begins.
    """
    require(policies.can_confirm_document(actor, document))
    reading = queries.read_document(document, guide)
    _check_size(reading, document)
    account = _describe_reading(reading) | ({"guide": guide.as_json()} if guide else {})
    with transaction.atomic():
        locked = _lock_document(document)
        require(policies.can_confirm_document(actor, locked))
        if locked.account.get("guide") != document.account.get("guide"):
            raise Refused(None, GUIDE_CHANGED)
        locked.account = account
        locked.save(update_fields=["account"])
        place = locked.jurisdiction.urn
        audit(events.DocumentGuideChanged(tenant=place, subject=place), actor=actor, at=at)
    return reading


def change_layout(*, document: ImportedDocument, layout: Layout, actor: Actor, at: datetime) -> ImportedDocument:
    """Store how a waiting matrix is read: its preview shows that, and confirming it writes that.

    The file is read before the transaction begins.
    """
    account = _describe_upload(bytes(document.body), document.name, layout)
    with transaction.atomic():
        document = _lock_document(document)
        require(policies.can_confirm_document(actor, document))
        document.account = account
        document.save(update_fields=["account"])
        place = document.jurisdiction.urn
        audit(events.DocumentLayoutChanged(tenant=place, subject=place), actor=actor, at=at)
    return document


def confirm_document(
    *,
    document: ImportedDocument,
    plan: ActionPlan | Mapping[str, Any],
    read: Received | recognise.Reading | None = None,
    actor: Actor,
    at: datetime,
) -> list[Commitment]:
    """Write what a document says as drafts in a plan: all of it, or nothing if anything fails.

    `plan` is one that exists, or what open_plan takes for a new one. Whoever confirms it for an institution is its
    author. Raises Refused if the document says no commitment, or if its plan is of another place.
    The file is read before the transaction begins, unless the caller has `read` it.
    """
    if not document.is_readable:
        raise Refused(None, _("No commitment was recognised in this document, so there is nothing to import."))
    read = read or read_own_document(document) or queries.read_document(document)
    with transaction.atomic():
        shown, document = document.account, _lock_document(document)
        require(policies.can_confirm_document(actor, document))
        if shown.get("guide") != document.account.get("guide"):
            raise Refused(None, GUIDE_CHANGED)
        if shown.get("layout") != document.account.get("layout"):
            raise Refused(
                None, _("Somebody changed how the columns are read. Open the preview again before you confirm.")
            )
        if not isinstance(plan, ActionPlan):
            plan = open_plan(jurisdiction=document.jurisdiction, values=plan, actor=actor, at=at)
        if plan.jurisdiction_id != document.jurisdiction_id:
            raise Refused("plan", _("Choose a plan of the same government."))
        made = _write_commitments(document, read, plan, actor, at)
        if isinstance(actor, Officer):
            own = Commitment.objects.filter(pk__in=[one.pk for one in made], author=None)
            own.update(author=actor.institution_id)
        document.confirmed_at = at
        document.plan = plan
        document.formats = _read_formats(document, read, made)
        document.save()
        document.commitments.set(made)
        trace = events.DocumentConfirmed(
            tenant=plan.jurisdiction.urn,
            subject=plan.urn,
            commitments=len(made),
            after={"document": document.sha256, "commitments": [one.urn for one in made]},
        )
        audit(trace, actor=actor, at=at)
    return made


@transaction.atomic
def drop_document(*, document: ImportedDocument, actor: Actor, at: datetime) -> None:
    """Delete an uploaded document that nobody imported.

    Raises Denied once it was imported: then it is the source of a commitment.
    """
    document = _lock_document(document)
    require(policies.can_confirm_document(actor, document))
    place = document.jurisdiction.urn
    document.delete()
    audit(events.DocumentDropped(tenant=place, subject=place), actor=actor, at=at)


def _lock_document(document: ImportedDocument) -> ImportedDocument:
    rows = ImportedDocument.objects.select_related("jurisdiction").defer("body", "extracted")
    return lock_row(rows, document.pk)


def _read_formats(
    document: ImportedDocument, read: Received | recognise.Reading, made: Sequence[Commitment]
) -> list[dict[str, Any]]:
    """Return the questions of the indicator formats that came with each axis, with the words that the document says."""
    drafts = read.drafts if isinstance(read, recognise.Reading) and "layout" not in document.account else ()
    return [
        {
            "commitment": one.public_id,
            "questions": [
                {
                    name: _single_line(getattr(question, name))
                    for name in ("category", "indicator", "question", "evidence")
                }
                | {"foreign": question.foreign}
                for brought in draft.formats
                for question in brought.questions
            ],
        }
        for draft, one in zip(drafts, made, strict=False)
        if draft.formats
    ]


def _single_line(said: Quote | None) -> str:
    return " ".join(said.text.split()) if said else ""


def _describe_upload(body: bytes, name: str, layout: Layout | None = None) -> dict[str, Any]:
    """Say what a document is and how much is doubted in it. Raises Refused if it cannot be previewed."""
    if not body.strip():
        raise Refused("document", _("The file is empty."))
    if len(body) > LIMIT:
        raise Refused("document", _("The file is larger than 5 MB. Divide it in parts and try again."))
    if own := read_own_upload(body):
        _check_length(own.lines)
        return {"template": own.kind, "commitments": len(own.contents), "error": len(own.faults)}
    reading = recognise.read(body, name, layout)
    _check_reading(reading)
    return _describe_reading(reading)


def _describe_pdf(body: bytes, name: str, extracted: bytes) -> dict[str, Any]:
    """Say what is known of a PDF so far. Raises Refused for what can be told at once."""
    if len(body) > settings.FILES_LIMIT:
        says = _("The PDF is larger than %(most)s MB. Save a lighter copy, or only the pages of the commitments.")
        raise Refused("document", says % {"most": settings.FILES_LIMIT // 2**20})
    if extracted:
        _check_reading(reading := queries.read_pdf(extracted, name))
        return _describe_reading(reading)
    try:
        return {"template": "", "commitments": 0, "pages": pdfs.check(body), "is_extracting": True}
    except Unreadable as no:
        raise Refused("document", gettext(no.reason)) from None


def _check_reading(reading: recognise.Reading) -> None:
    if not reading.is_read:
        raise Refused("document", reading.findings[0].sentence)
    _check_length(len(reading.document.lines))


def _check_length(lines: int) -> None:
    if lines > MOST_LINES:
        raise Refused("document", _("The file has more lines than any form has. Divide it in parts and try again."))


def _check_size(reading: recognise.Reading, document: ImportedDocument) -> None:
    """Refuse a reading that grows past the limits; a document that is past them by itself can still be corrected."""
    found, steps = _count_read(reading)
    if found <= MOST_COMMITMENTS and steps <= MOST_ROWS:
        return
    own, own_steps = _count_read(queries.read_document(document, Guide()))
    if found > max(own, MOST_COMMITMENTS) or steps > max(own_steps, MOST_ROWS):
        says = _(
            "That would give more than %(commitments)s commitments or %(steps)s milestones, the most that a document "
            "can have. What was read stays as it was. Choose a paragraph that stands out more from the rest."
        )
        raise Refused(None, says % {"commitments": MOST_COMMITMENTS, "steps": MOST_ROWS})


def _count_read(reading: recognise.Reading) -> tuple[int, int]:
    return len(reading.drafts), sum(len(one.milestones) for one in reading.drafts)


def _describe_reading(reading: recognise.Reading) -> dict[str, Any]:
    counts = Counter(str(finding.severity) for finding in reading.findings)
    if reading.document.pages:
        counts["pages"] = reading.document.pages
    if reading.matrix:
        counts["questions"] = len({one.code for one in reading.findings if one.severity != "info"})
        stored = reading.matrix.layout.as_json()
        return {"template": reading.template or "", "commitments": len(reading.drafts), "layout": stored, **counts}
    counts["questions"] = queries.count_questions(reading)
    if queries.is_unsure(reading):
        counts["is_unsure"] = True
    return {"template": reading.template or "", "commitments": len(reading.drafts) + bool(reading.roadmap), **counts}


def _write_commitments(
    document: ImportedDocument, reading: Received | recognise.Reading, plan: ActionPlan, actor: Actor, at: datetime
) -> list[Commitment]:
    """Write what a document says: to the last value where it is a form or workbook of ours, else as understood."""
    if isinstance(reading, Received):
        if reading.faults:
            raise Refused(None, describe_faults(reading.faults))
        made = [rebuild_commitment(said, plan=plan, actor=actor, at=at) for said in reading.contents]
        comments = [said.comments for said in reading.contents]
    else:
        if reading.matrix and not reading.drafts:
            raise Refused(None, f"{document.name}: {reading.findings[0].sentence}")
        made = [build_commitment(draft, reading.findings, plan=plan, actor=actor, at=at) for draft in reading.drafts]
        # Who wrote each is private, and stays in the document.
        comments = [[comment.text.text for comment in draft.comments] for draft in reading.drafts]
        if reading.roadmap:
            made.append(store_roadmap(reading.roadmap, plan=plan, actor=actor, at=at))
            comments.append([])
        keep_leftovers(reading, made, document.name)
    if not made:
        raise Refused(None, _("No commitment was recognised in this document, so there is nothing to import."))
    for commitment, texts in zip(made, comments, strict=True):
        if texts:
            name = commitment.urn
            contributions.bring_comments(
                thing=name, subject=name, jurisdiction=plan.jurisdiction, texts=texts, actor=actor, at=at
            )
    return made
