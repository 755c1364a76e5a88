"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace

from tequio.files.tests import makers, people
from tequio.paper.package import Unreadable
from tequio.planreader.tests.documents import HERE
from tequio.plans import actions, queries
from tequio.plans.models import Commitment, ImportedDocument, Leftover
from tequio.plans.tests import published, worlds

OUR_FORM = HERE / "ficha-agua.txt"


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add drafts beside the published plan, a document to import, axes, and a text that was changed in public."""
    world.draft_plan = worlds.plan(world, at, name="Un plan que nadie ve")
    world.draft = worlds.lab(world, world.plan, at, title="Un borrador que nadie ve")
    world.milestone = worlds.milestone(world.lab, "Convenios")
    world.hidden_milestone = worlds.milestone(world.draft, "Convenios")
    world.activity = worlds.milestone(world.sheet, "Actividad 1.1")
    world.objective = world.draft.objectives.first()
    world.group = world.draft.groups.first()
    world.key_action = world.sheet.key_actions.first()
    world.leftover = Leftover.objects.create(
        commitment=world.draft, document="ficha.docx", line=7, text="Una frase que ningún campo tomó.", likely="problem"
    )
    world.document = actions.keep_document(
        jurisdiction=world.jurisdiction,
        body=OUR_FORM.read_bytes(),
        name=OUR_FORM.name,
        actor=world.coordination,
        at=at,
    )
    route = HERE / "ruta-becas.txt"
    by = {"actor": world.coordination, "at": at}
    world.written = actions.keep_document(
        jurisdiction=world.jurisdiction, body=route.read_bytes(), name=route.name, **by
    )
    actions.confirm_document(document=world.written, plan=world.draft_plan, **by)
    original = makers.upload("plan.pdf", people.pdf("Un plan que nadie ve"))
    world.original = actions.attach_original(plan=world.draft_plan, upload=original, **by)
    _add_pdfs(world, at)
    _add_axes(world, at)
    _change_text(world, at)
    _amend_axis(world, at)


def _add_pdfs(world: SimpleNamespace, at: datetime) -> None:
    """Add a plan that was read from its PDF, and a PDF that could not be."""
    place, body, extracted = world.jurisdiction, published.print_plan(), published.extract_plan()
    by = {"actor": world.coordination, "at": at}
    world.plan_pdf = actions.keep_document(jurisdiction=place, body=body, name="plan.pdf", extracted=extracted, **by)
    world.title_paragraph = queries.Pages(queries.read_document(world.plan_pdf)).outline.entries[0].title
    failed = {"template": "", "commitments": 0, "pages": 1, "failure": Unreadable("pdf-blank").reason}
    world.blank_pdf = ImportedDocument.objects.create(
        jurisdiction=place, name="hoja.pdf", body=b"%PDF-", account=failed, office=world.plan_pdf.office, uploaded_at=at
    )


def _add_axes(world: SimpleNamespace, at: datetime) -> None:
    """Add a public axis of two parties, and a plan and an axis under public review."""
    by = {"actor": world.coordination, "at": at}
    world.axis = worlds.axis(world, world.plan, at)
    leaves = list(world.axis.milestones.all())
    shares = [
        {"name": "Cultura", "institution": world.institutions.culture, "milestones": leaves[:1]},
        {"name": "Participación", "institution": world.institutions.participation, "milestones": leaves[1:]},
    ]
    actions.save_shares(commitment=world.axis, rows=shares, revision=None, **by)
    world.axis = actions.publish_commitment(commitment=world.axis, approval="Sesión XVIII", **by)
    world.reviewed = worlds.axis(world, world.plan, at, title="Un eje en revisión")
    world.review = actions.open_review(thing=world.reviewed, **by)
    world.reviewed_plan = worlds.plan(world, at, name="Un plan en revisión")
    actions.attach_original(plan=world.reviewed_plan, upload=makers.upload("plan.pdf", makers.pdf()), **by)
    actions.open_review(thing=world.reviewed_plan, **by)


def _change_text(world: SimpleNamespace, at: datetime) -> None:
    """Change a text of the published laboratory, with its reason."""
    actions.edit_section(
        commitment=world.lab,
        key="text",
        values={"text": "Cultura abre un laboratorio de datos con vecinas y organizaciones."},
        revision=Commitment.objects.get(pk=world.lab.pk).revision,
        reason="Se dice más claro.",
        actor=world.coordination,
        at=at,
    )
    world.publication = world.lab.publications.get(number=2)


def _amend_axis(world: SimpleNamespace, at: datetime) -> None:
    """Add a milestone to the published axis, and drop it."""
    by = {"commitment": world.axis, "reason": "Lo pidió la mesa.", "actor": world.coordination, "at": at}
    step = {"title": "Un paso que se quitó", "end": date(2024, 3, 1)}
    actions.amend_commitment(kind="add", milestone=world.axis.milestones.last(), steps=[step], **by)
    world.dropped_milestone = worlds.milestone(world.axis, step["title"])
    world.commitment_amendment = actions.amend_commitment(kind="drop", milestone=world.dropped_milestone, **by)
    world.axis.refresh_from_db()
