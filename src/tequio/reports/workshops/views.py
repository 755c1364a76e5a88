"""The pages on which a workshop is reported: its form, and the report as it would be published."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.gatherings.queries import door_doubles
from tequio.gatherings.vocab import COUNTED_SECTORS, COUNTS
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.reports.models import Report
from tequio.reports.queries.documents import find_cover
from tequio.reports.queries.showing import show_parts
from tequio.reports.views.files import answer_document
from tequio.reports.workshops import actions, forms, policies, queries
from tequio.reports.workshops.vocab import KIND
from tequio.training.models import Workshop
from tequio.training.queries import find_workshop
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form, ask_to_delete
from tequio.web.ways import Link


@login_required
def write_report(request: Request, public_id: str) -> HttpResponse:
    """Ask what happened. Each button saves; the main one goes on to the report as it would be published."""
    answers = queries.read_answers(_find_workshop(request, public_id))
    workshop = answers.workshop
    form = forms.ReportForm(posted(request), answers=answers, by_sector="sectores" in request.GET)
    if form.is_valid():
        with form.showing_refusals():
            actions.save_draft(workshop=workshop, **form.arguments, actor=request.actor, at=now())
            return _go_on(request, answers)
    door = {} if form.sectors else _describe_door(answers.door)
    doubles = sum(door_doubles.ask(workshop.gathering)) if answers.door else 0
    told: dict[str, Any] = {"answers": answers, "gathering": workshop.gathering, "door": door, "doubles": doubles}
    return page(request, "reports/workshops/form.html", form=form, **told)


def _go_on(request: Request, answers: queries.Answers) -> HttpResponse:
    workshop, step = answers.workshop, request.POST.get("step")
    if step == "sectors":
        return redirect(f"{queries.locate_page(workshop)}?sectores#asistencia")
    if not step:
        with showing_refusals(request):
            actions.prepare_preview(workshop=workshop, actor=request.actor, at=now())
            return redirect(queries.locate_page(workshop, "workshop_review"))
    messages.success(request, _("The draft was saved."))
    return redirect(workshop.address("gallery") if step == "gallery" else queries.locate_page(workshop))


def _describe_door(counts: dict[str, dict[str, int]]) -> dict[str, Any]:
    rows = [{"label": COUNTED_SECTORS[one], "counts": row, "total": sum(row.values())} for one, row in counts.items()]
    totals = {name: sum(row[name] for row in counts.values()) for name in COUNTS}
    return {"rows": rows, "totals": totals, "all": sum(totals.values())}


@login_required
def review_report(request: Request, public_id: str) -> HttpResponse:
    """Show the report as everybody would read it, and publish it."""
    answers = queries.read_answers(_find_workshop(request, public_id))
    workshop, preview = answers.workshop, answers.draft.preview
    if not preview:
        return redirect(queries.locate_page(workshop) if answers.draft.pk else workshop)
    return answer_form(
        request,
        forms.PublishForm(posted(request), answers=answers),
        partial(actions.publish_draft, workshop=workshop),
        title=_("Read it before you publish"),
        back=Link(workshop, queries.locate_page(workshop)),
        done=_("Published: everybody can read what happened."),
        then=lambda _made: redirect(f"{workshop.get_absolute_url()}#reporte"),
        template="reports/workshops/review.html",
        gathering=workshop.gathering,
        preview=preview,
        document=preview["document"],
        cover=find_cover(preview["document"]),
        parts=show_parts(preview["document"]),
        gaps=[Link(*gap) for gap in preview["gaps"]],
    )


@login_required
@require_safe
def download_preview(request: Request, public_id: str) -> HttpResponseBase:
    """Hand over that same report as a PDF, which says that it is a draft."""
    answers = queries.read_answers(_find_workshop(request, public_id))
    if not (document := answers.draft.preview.get("document")):
        return redirect(queries.locate_page(answers.workshop))
    report = answers.report or Report(
        jurisdiction=request.jurisdiction, kind=KIND, workshop=answers.workshop, title=document["title"]
    )
    return answer_document(request, report, document, "pdf", name=f"{report.slug}-borrador", is_open=False)


@login_required
def discard_draft(request: Request, public_id: str) -> HttpResponse:
    """Forget what was typed and not published."""
    workshop = _find_workshop(request, public_id)
    back, forget = Link(workshop, queries.locate_page(workshop)), partial(actions.discard_draft, workshop=workshop)
    return ask_to_delete(request, forget, name=_("Draft of the report"), back=back, then=workshop.get_absolute_url())


def _find_workshop(request: Request, public_id: str) -> Workshop:
    workshop = find_workshop(request, public_id)
    require(policies.can_report_workshop(request.actor, workshop, now()))
    return workshop
