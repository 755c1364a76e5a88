"""How the demo tells documents: what `demo/drafting/` says, by the actions that people would use."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from io import BytesIO
from pathlib import Path
from typing import Any

import font_source_sans_pro
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image, ImageDraw, ImageFont

from tequio.contributions import actions as contributions
from tequio.contributions.matrix import actions as matrix
from tequio.contributions.models import Point
from tequio.drafting import actions, queries
from tequio.drafting.exercises import actions as exercises
from tequio.drafting.exercises.queries import exercises_of
from tequio.drafting.groups import actions as groups
from tequio.drafting.margins import actions as margins
from tequio.drafting.marks import read_marks, write_marks
from tequio.drafting.models import Document, Wording
from tequio.files.vocab import Consent
from tequio.people.models import Institution
from tequio.plans.models import ActionPlan, Commitment
from tequio.web.editor import NewPicture

Told = Mapping[str, Any]
_FONT = Path(font_source_sans_pro.__file__).with_name("files") / "SourceSansPro-Semibold.ttf"


def tell_document(plan: ActionPlan, told: Told, who: Told) -> None:
    """Begin a document, and write its first text."""
    place = plan.jurisdiction
    values = {name: told[name] for name in ("title", "summary", "kind", "aliases")} | {
        "authors": [Institution.objects.listed().get(jurisdiction=place, name=name) for name in told["authors"]],
        "commitment": Commitment.objects.filter(plan=plan).order_by("pk")[told["commitment"] - 1],
    }
    document = actions.WORKFLOW.draft(jurisdiction=place, values=values, **who)
    actions.save_text(document=document, lines=read_marks("\n".join(told["text"])), **who)


def tell_edits(plan: ActionPlan, told: Told, who: Told) -> None:
    """Change words of the working copy."""
    document = _find_document(plan, told)
    text = write_marks(queries.lines_of(queries.working_copy(document)))
    for before, after in told["edits"]:
        head, found, tail = text.partition(before)
        if not found:
            raise LookupError(before)
        text = head + after + tail
    actions.save_text(document=document, lines=read_marks(text), **who)


def tell_diagram(plan: ActionPlan, told: Told, who: Told) -> None:
    """Add a drawing of some steps at the end of the working copy."""
    document, upload = _find_document(plan, told), SimpleUploadedFile("pasos.png", _draw_steps(told["steps"]))
    picture = NewPicture(upload, told["text"], told["credit"], Consent.NOBODY, is_checked=True)
    text = picture.insert(write_marks(queries.lines_of(queries.working_copy(document))), "new")
    actions.save_text(document=document, lines=read_marks(text), pictures={"new": picture}, **who)


def _draw_steps(steps: Sequence[str]) -> bytes:
    picture, written = Image.new("RGB", (400 * len(steps), 200), "white"), BytesIO()
    pen, font = ImageDraw.Draw(picture), ImageFont.truetype(_FONT, 40)
    for at, step in enumerate(steps):
        corners = ((10, 30), (350, 30), (400, 100), (350, 170), (10, 170), (60, 100))
        pen.polygon([(395 * at + x, y) for x, y in corners], "#1f3f6e")
        pen.text((395 * at + 215, 100), step, "white", font, anchor="mm")
    picture.save(written, "PNG")
    return written.getvalue()


def tell_draft(plan: ActionPlan, told: Told, who: Told) -> None:
    """Issue the working copy: as a draft, or as the final version if somebody approved it."""
    document, changes = _find_document(plan, told), told.get("changes", "")
    if "approved_by" in told:
        approval = {"approved_by": told["approved_by"], "approved_on": plan.jurisdiction.day_of(who["at"])}
        actions.issue_final(document=document, changes=changes, **approval, **who)
    else:
        actions.issue_draft(document=document, changes=changes, **who)


def tell_phase(plan: ActionPlan, told: Told, who: Told) -> None:
    """Open a phase, for some days if it has a last one."""
    closes_on = plan.jurisdiction.day_of(who["at"]) + timedelta(days=told["days"]) if "days" in told else None
    actions.change_phase(document=_find_document(plan, told), phase=told["phase"], closes_on=closes_on, **who)


def tell_focus_group(plan: ActionPlan, told: Told, who: Told) -> None:
    """Record a focus group, and write down what it said."""
    document, day = _find_document(plan, told), plan.jurisdiction.day_of(who["at"])
    met = {"held_on": day, "participants": told["participants"], "notes": told["notes"]}
    group = groups.record_group(document=document, **met, **who)
    for quote, text in told["said"]:
        where = {"anchor": _find_wording(document, quote).paragraph.public_id, "quote": quote} if quote else {}
        margins.enter_comment(document=document, text=text, channel="focus-group", source=group.name, **where, **who)


def tell_remark(plan: ActionPlan, told: Told, who: Told) -> None:
    """Comment on some words of a draft."""
    document = _find_document(plan, told)
    anchor = _find_wording(document, told["quote"]).paragraph.public_id
    said = {name: told[name] for name in ("quote", "text", "name")}
    margins.comment_passage(document=document, anchor=anchor, **said, **who)


def tell_split(plan: ActionPlan, told: Told, who: Told) -> None:
    """Cut in points a comment that says several things."""
    whole = _find_point(_find_document(plan, told), told["points"][0]).contribution
    contributions.split_contribution(contribution=whole, texts=told["points"], **who)


def tell_rulings(plan: ActionPlan, told: Told, who: Told) -> None:
    """Answer points by their first words; group those that say the same, and link the paragraph that changed."""
    document = _find_document(plan, told)
    for row in told["rulings"]:
        points = [_find_point(document, words) for words in row["points"]]
        arranged: Told = {"thread": points[0].contribution.thread, "points": points}
        if "group" in row:
            matrix.group_points(**arranged, title=row["group"], **who)
        for point in points:
            contributions.answer_point(point=point, ruling=row["ruling"], text=row["text"], **who)
        if "changed" in row:
            matrix.link_outcome(**arranged, outcome=_find_wording(document, row["changed"]).paragraph.urn, **who)


def tell_solutions(plan: ActionPlan, told: Told, who: Told) -> None:
    """Answer the first exercises of a guide."""
    draft = queries.issued_drafts(_find_document(plan, told)).latest("number")
    answers = {one.anchor: text for one, text in zip(exercises_of(draft), told["answers"], strict=False)}
    exercises.save_solutions(draft=draft, answers=answers, **who)


def _find_document(plan: ActionPlan, told: Told) -> Document:
    return Document.objects.get(jurisdiction=plan.jurisdiction, kind=told["kind"])


def _find_wording(document: Document, words: str) -> Wording:
    return Wording.objects.filter(draft__document=document, text__contains=words).latest("draft__number")


def _find_point(document: Document, words: str) -> Point:
    said = Point.objects.filter(contribution__thread__thing=document.urn)
    return said.filter(text__startswith=words).first() or said.get(contribution__text__startswith=words)


TELLERS = {
    "document": tell_document,
    "edits": tell_edits,
    "diagram": tell_diagram,
    "draft": tell_draft,
    "phase": tell_phase,
    "focus_group": tell_focus_group,
    "remark": tell_remark,
    "split": tell_split,
    "rulings": tell_rulings,
    "solutions": tell_solutions,
}
