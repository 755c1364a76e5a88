"""A commitment as a file to print, to send or to edit: PDF, Word, and the whole plan in Excel."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from django.contrib import messages
from django.db.models import OuterRef, Q, QuerySet
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.paper import typeset, word
from tequio.paper.writing import Paper
from tequio.people.queries import Request
from tequio.plans import queries
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.papers import comments, contents, editable, printed, workbook
from tequio.plans.views.asked import sheet_of
from tequio.web import large
from tequio.web.page import canonical

PDF = "application/pdf"
WORD = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
EXCEL = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


@require_safe
def form_pdf(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the official form as an accessible PDF."""
    return _pdf_response(
        request,
        public_id,
        slug,
        lambda one, day: printed.build_form(one, dated=day, comments=comments.annex(one)),
        "ficha",
    )


@require_safe
def summary_pdf(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the executive summary as an accessible PDF."""

    def summary(one: Commitment, day: str) -> Paper:
        told = [block for answer in queries.progress_told.ask(one, clock.now()) for block in answer]
        return printed.build_summary(one, dated=day, told=told)

    return _pdf_response(request, public_id, slug, summary, "resumen")


@require_safe
def form_docx(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the official form as a Word file that can be edited and brought back."""
    return _word_response(request, public_id, slug, editable.build_form, "ficha")


@require_safe
def signing_docx(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the paper of the PDF as a Word file."""
    return _word_response(request, public_id, slug, printed.build_form, "ficha-para-firma")


@require_safe
def plan_xlsx(request: Request, public_id: str, slug: str) -> HttpResponseBase:
    """Hand over a plan, with all of it that whoever asks may see, as a workbook."""
    return _answer_plan(request, public_id, slug, _make_workbook)


@require_safe
def plan_pdf(request: Request, public_id: str, slug: str) -> HttpResponseBase:
    """Hand over a plan, with all of it that whoever asks may see, as an accessible PDF."""
    return _answer_plan(request, public_id, slug, _make_pdf)


def _answer_plan(request: Request, public_id: str, slug: str, make: Callable[..., HttpResponse]) -> HttpResponseBase:
    plans = queries.plans_of(request.jurisdiction, request.actor).select_related("jurisdiction__form_rules")
    steps = queries.count_steps(Q(commitment__plan=OuterRef("pk")))
    found: Any = get_object_or_404(plans.annotate(steps=steps), public_id=public_id)
    if moved := canonical(request, found, slug):
        return moved
    is_large = queries.are_many(found.steps)

    def write(tell: large.Tell) -> HttpResponse:
        return make(request, found, _cut_commitments(request, found, tell if is_large else None))

    try:
        return large.answer_by_size(
            request, write, is_large=is_large, title=found.name, back_url=found.get_absolute_url()
        )
    except Refused as no:
        messages.error(request, no.reason)
        return redirect(found)


def _cut_commitments(request: Request, plan: ActionPlan, tell: large.Tell | None) -> Iterable[QuerySet[Commitment]]:
    """Return the commitments that somebody may see: ten at a time, where their progress is told."""
    visible = queries.commitments_of(request.jurisdiction, request.actor).filter(plan=plan).order_by("order", "pk")
    if tell is None:
        return [visible]
    keys = list(visible.values_list("pk", flat=True))
    return (visible.filter(pk__in=some) for some in large.count_batches(keys, 10, tell, last=50))


def _make_workbook(request: Request, plan: ActionPlan, parts: Iterable[QuerySet[Commitment]]) -> HttpResponse:
    said = [one for some in parts for one in contents.list_contents(some)]
    try:
        return _file_response(workbook.write_workbook(plan.name, said), EXCEL, f"plan-{plan.public_id}.xlsx")
    except ValueError:
        raise Refused(None, _("One text is longer than an Excel cell holds. Take the Word forms instead.")) from None


def _make_pdf(request: Request, plan: ActionPlan, parts: Iterable[QuerySet[Commitment]]) -> HttpResponse:
    commitments = (one for some in parts for one in queries.with_sheet(some))
    paper = printed.build_plan(plan, commitments, dated=_today(request), comments=comments.annex(plan))
    return _file_response(typeset.pdf(paper), PDF, f"plan-{plan.public_id}.pdf")


def _pdf_response(
    request: Request, public_id: str, slug: str, make: Callable[[Commitment, str], Paper], name: str
) -> HttpResponse:
    found = sheet_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    return _file_response(typeset.pdf(make(found, _today(request))), PDF, f"{name}-{found.public_id}.pdf")


def _word_response(request: Request, public_id: str, slug: str, make: Callable[..., Paper], name: str) -> HttpResponse:
    found = sheet_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    paper = make(found, dated=_today(request), comments=comments.annex(found))
    return _file_response(word.write_docx(paper), WORD, f"{name}-{found.public_id}.docx")


def _today(request: Request) -> str:
    """Return the day of the paper: it tells how things stand today, and names the day of its text's version."""
    return request.jurisdiction.day_of(clock.now()).isoformat()


def _file_response(body: bytes, content_type: str, name: str) -> HttpResponse:
    answer = HttpResponse(body, content_type=content_type)
    answer["Content-Disposition"] = f'{"inline" if content_type == PDF else "attachment"}; filename="{name}"'
    return answer
