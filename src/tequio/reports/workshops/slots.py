"""What a workshop's report says on the page of its workshop."""

from __future__ import annotations

from datetime import datetime

from django.db.models import Exists

from tequio.gatherings.queries import Panel
from tequio.kit.actor import Actor
from tequio.kit.part import leads_on
from tequio.reports import exports
from tequio.reports.queries.documents import name_licence, say_version
from tequio.reports.queries.reports import find_edition, offer_milestones, published_reports
from tequio.reports.workshops import queries
from tequio.reports.workshops.models import WorkshopDraft
from tequio.tracking.vocab import NO_MILESTONE
from tequio.training import queries as training
from tequio.training.models import Workshop
from tequio.training.policies import can_manage_workshop
from tequio.training.reporting.queries import list_figures

_ORDER, _TEMPLATE = 7, "reports/workshops/_report.html"


def fill() -> None:
    """Speak in the slots below."""
    training.panels.add(show_report)
    training.report_forms.add(queries.locate_page)
    training.report_files.add(write_pdf)


def show_report(workshop: Workshop, actor: Actor, at: datetime) -> Panel | None:
    """Give the figures of a workshop, its report and what that proves; to whoever runs it, also its draft."""
    if not leads_on(form_url := queries.locate_page(workshop)):
        return None
    met, may_manage = workshop.gathering, can_manage_workshop(actor, workshop)
    drafts = WorkshopDraft.objects.filter(workshop=workshop)
    found = published_reports().filter(workshop=workshop).annotate(has_draft=Exists(drafts))
    reports = list(found) if met.is_reported else []
    if hasattr(workshop, "report"):  # frozen as a PDF, which has its own section
        return Panel(_ORDER, "reports/_of_workshop.html", {"reports": reports}) if reports else None
    if not (reports and (edition := find_edition(report := reports[0]))):
        has_draft = may_manage and met.on <= met.jurisdiction.day_of(at) and drafts.exists()
        return Panel(_ORDER, _TEMPLATE, {"draft_url": form_url}) if has_draft else None
    report.workshop, document = workshop, edition.document
    told = {
        "draft_url": form_url if may_manage and report.has_draft else "",
        "report": report,
        "number": edition.number,
        "document": document,
        "version": say_version(document),
        "licence": name_licence(document)[0],
        "figures": (figures := list_figures(workshop)),
        "is_behind": queries.is_behind(document, figures),
        "pieces": queries.list_pieces(report, actor),
        "may_manage": may_manage,
        "obstacle": NO_MILESTONE if may_manage and not offer_milestones(report, actor).exists() else "",
    }
    return Panel(_ORDER, _TEMPLATE, told)


def write_pdf(workshop: Workshop) -> bytes | None:
    """Return the newest version of a workshop's report as a PDF, if there is one."""
    report = published_reports().filter(workshop=workshop).first()
    edition = find_edition(report) if report and leads_on(report.get_absolute_url()) else None
    return exports.write_file(edition.report, edition.document, "pdf") if edition else None
