"""How the demo tells reports, and what they need of other rooms: `demo/reports/`."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from io import BytesIO
from pathlib import Path
from typing import Any

import font_source_sans_pro
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image, ImageDraw, ImageFont

from tequio.diagnostics.models import Diagnosis
from tequio.evidence.vocab import EvidenceKind
from tequio.files.vocab import Licence
from tequio.gatherings.actions import add_lesson
from tequio.people.models import Institution
from tequio.plans.actions import close_reporting, save_deliverables
from tequio.plans.models import ActionPlan
from tequio.reports import actions
from tequio.reports.models import Report
from tequio.reports.queries.arranging import place_photos
from tequio.reports.queries.passages import list_chapters
from tequio.reports.vocab import KINDS
from tequio.reports.workshops import demo as workshops
from tequio.tracking.actions import report_prior_status, submit_evidence
from tequio.tracking.evaluations.actions import link_gathering
from tequio.training.cards.actions import publish_picture
from tequio.training.models import Workshop

_Told = Mapping[str, Any]
_FONT = Path(font_source_sans_pro.__file__).with_name("files") / "SourceSansPro-Semibold.ttf"
_SKINS = ("#8a6a52", "#b98b66", "#6f4e37")
_DYES = ("#a83245", "#3f6aa6", "#e3a62f", "#2f7d64")


def tell_report(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Begin a report about what the line names, else its plan or place; write its words, and perhaps publish it."""
    place = plan.jurisdiction
    about: Any
    if "workshop" in told:
        about = Workshop.objects.get(gathering__jurisdiction=place, gathering__title=told["workshop"])
    elif "institution" in told:
        about = Institution.objects.listed().get(jurisdiction=place, name=told["institution"])
    elif "about" in told:
        about = _find_numbered(plan, *told["about"])
    else:
        about = plan if KINDS[told["kind"]].about == "plan" else place
    days = dict(zip(("first_on", "last_on"), map(date.fromisoformat, told.get("period", ())), strict=False))
    asked: dict[str, Any] = {"kind": told["kind"], "about": about, "details": told.get("details"), **days}
    report = actions.begin_report(jurisdiction=place, **asked, **who)
    for key, text in told["words"].items():
        actions.write_passage(report=report, key=key, text=text, is_rich=True, **who)
    if "photographs" in told:
        _place_photographs(report, told["photographs"], who)
    if told.get("publish"):
        actions.publish_report(report=report, **who)


def _place_photographs(report: Report, told: _Told, who: _Told) -> None:
    """Each is named by how its text begins; the one without a chapter is the cover."""
    every = place_photos(list_chapters(report.draft), {})
    places = {
        file: key for file, one in every.items() for said, key in told.items() if one.block["alt"].startswith(said)
    }
    cover = next(file for file, key in places.items() if not key)
    actions.lay_out_report(report=report, layout={"cover": cover, "places": places}, **who)


def tell_next_version(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Publish a report again, with the data of the day."""
    report = Report.objects.get(jurisdiction=plan.jurisdiction, kind=told["kind"])
    actions.renew_report(report=report, **who)
    actions.publish_report(report=report, reason=told["reason"], **who)


def tell_lessons(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Write down what a commitment leaves, each lesson with whom it is for."""
    said = {"kind": told["kind"], "source": _find_numbered(plan, told["commitment"]).title}
    for addressee, text in told["rows"]:
        add_lesson(jurisdiction=plan.jurisdiction, values=said | {"text": text, "addressee": addressee}, **who)


def tell_links(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Say that the gatherings whose titles begin so were about a commitment."""
    commitment = _find_numbered(plan, told["commitment"])
    for met in plan.jurisdiction.gatherings.order_by("on", "pk"):
        if met.title.startswith(tuple(told["titles"])):
            link_gathering(commitment=commitment, gathering=met, **who)


def tell_cited_diagnosis(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Hand in the page of the place's diagnosis as evidence."""
    study = Diagnosis.objects.get(jurisdiction=plan.jurisdiction)
    url = settings.BASE_URL + study.get_absolute_url()
    _hand_in(plan, told, who, kind=EvidenceKind.LINK, title=study.title, licence=Licence.CC_BY, url=url)


def tell_deliverable_pages(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Give each deliverable a page of this site: by its path, or that of the place's diagnosis."""
    commitment = _find_numbered(plan, told["commitment"])
    named = {"diagnosis": Diagnosis.objects.get(jurisdiction=plan.jurisdiction).get_absolute_url()}
    urls = [settings.BASE_URL + named.get(path, path) for path in told["paths"]]
    rows = [
        {"milestone": one.milestone, "title": one.title, "step": one.step, "url": url}
        for one, url in zip(commitment.deliverables.all(), urls, strict=True)
    ]
    save_deliverables(commitment=commitment, rows=rows, revision=None, reason="Se agregan sus ligas.", **who)


def tell_finished(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Note the milestones of a commitment as finished, each on its day, as its final report tells."""
    leaves = _find_numbered(plan, told["commitment"]).milestones.order_by("order", "pk")
    for leaf, day in zip(leaves, told["days"], strict=True):
        report_prior_status(milestone=leaf, status="finished", finished_on=date.fromisoformat(day), **who)


def tell_last_day(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Say up to which day the sources tell of a plan."""
    close_reporting(plan=plan, on=date.fromisoformat(told["on"]), source=told["source"], **who)
    plan.refresh_from_db()  # later lines of the story read this row


def tell_photograph(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Hand in a drawing where the original has a photograph."""
    upload = SimpleUploadedFile("ilustracion.png", draw_people(told["people"], told["mark"]))
    _hand_in(plan, told, who, kind=EvidenceKind.PHOTOGRAPH, title=told["title"], licence=Licence.CC0, upload=upload)


def tell_gallery(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Show drawings in the gallery of a workshop, where the original has photographs."""
    workshop = Workshop.objects.get(gathering__jurisdiction=plan.jurisdiction, gathering__title=told["workshop"])
    for alt, people in told["drawings"]:
        upload = SimpleUploadedFile("ilustracion.png", draw_people(people, told["mark"]))
        values = {"upload": upload, "alt": alt, "credit": told["credit"], "licence": Licence.CC0, "consent": "makers"}
        publish_picture(workshop=workshop, values=values | {"shows_personal_data": False}, **who)


def draw_people(count: int, mark: str) -> bytes:
    """Draw some people at two tables, below a board that says what the picture is."""
    picture = Image.new("RGB", (2400, 1600), ("#f3ede2", "#dbe9df", "#dde5f1")[count % 3])
    pen = ImageDraw.Draw(picture)
    pen.rectangle((0, 1080, 2400, 1600), "#d9c7a8")
    pen.rounded_rectangle((480, 180, 1920, 680), 16, "#fbf8f2", "#8d8376", 12)
    pen.text((1200, 270), mark, "#211c18", ImageFont.truetype(_FONT, 60), "mm")
    for note in range(count):
        x, y = 590 + note % 8 * 158, 360 + note // 8 % 2 * 145 + note * 7 % 3 * 8
        pen.rectangle((x, y, x + 110, y + 110), _DYES[(note * 3 + count) % 4])
    for row, (seated, edge, size) in enumerate(((count - count // 2, 1080, 92), (count // 2, 1440, 112))):
        for place in range(seated):
            x, top = 160 + 1040 * (2 * place + 1) // seated, edge - size * (1.7 + (place + row) % 3 / 6)
            pen.rounded_rectangle(
                (x - size, top, x + size, edge + 40), size * 0.7, _DYES[(place + row * 2 + count) % 4]
            )
            pen.circle((x, top - size * 0.84), size * 0.68, "#211c18")
            pen.circle((x, top - size * 0.68), size * 0.58, _SKINS[(place + row) % 3])
        pen.rounded_rectangle((100, edge, 2300, edge + 70), 12, "#8d6b4a")
    written = BytesIO()
    picture.reduce(2).save(written, "PNG")
    return written.getvalue()


def _hand_in(plan: ActionPlan, told: _Told, who: _Told, **piece: Any) -> None:
    leaf, day = _find_numbered(plan, *told["about"]), plan.jurisdiction.day_of(who["at"])
    submit_evidence(milestone=leaf, credit=told["credit"], dated_on=day, **piece, **who)


def _find_numbered(plan: ActionPlan, commitment: int, milestone: int = 0) -> Any:
    """Return a commitment by its place in the story, or one of its milestones."""
    found = plan.commitments.order_by("pk")[commitment - 1]
    return found.milestones.order_by("order", "pk")[milestone - 1] if milestone else found


TELLERS = {
    **workshops.TELLERS,
    "diagnosis_as_evidence": tell_cited_diagnosis,
    "report_begun": tell_report,
    "report_renewed": tell_next_version,
    "lessons_left": tell_lessons,
    "gatherings_linked": tell_links,
    "deliverables_linked": tell_deliverable_pages,
    "finished_before": tell_finished,
    "reporting_closed": tell_last_day,
    "drawn_photograph": tell_photograph,
    "drawn_gallery": tell_gallery,
}
