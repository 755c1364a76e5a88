"""Reading a questionnaire, answering it, and taking its answers away."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.files import queries as files
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.questionnaires import actions, exports, policies, queries
from tequio.questionnaires.forms import AnswerForm
from tequio.questionnaires.models import Response
from tequio.questionnaires.views.asked import questionnaire_of
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.downloads import answer_file, describe_table
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import keep_private, page


def questionnaire(request: Request, public_id: str) -> HttpResponse:
    """Show what a questionnaire is for, who answers it, and its versions."""
    found = questionnaire_of(request, public_id)
    version = queries.version_in_force(found)
    return page(
        request,
        "questionnaires/questionnaire.html",
        questionnaire=found,
        version=version,
        received=queries.responses_of(found, request.actor).count(),
        own=queries.response_of(found, request.actor),
        may_start=bool(version and policies.can_start_response(request.actor, found)),
        may_manage=policies.can_manage_questionnaires(request.actor, request.jurisdiction),
        mark=record.about(found.urn),
    )


@require_POST
def start(request: Request, public_id: str) -> HttpResponse:
    """Begin to answer: an office for its institution, a visitor with a private link."""
    found = questionnaire_of(request, public_id)
    version = queries.version_in_force(found)
    if version is None:
        raise Http404
    if request.actor.is_visitor and rate.is_spent(request, "answer", most=10, seconds=3600):
        return rate.answer_too_many(request)
    own = queries.response_of(found, request.actor)
    if own is not None:
        return redirect("questionnaires:answer", request.jurisdiction.slug, own.public_id)
    with showing_refusals(request):
        made, token = actions.start_response(version=version, actor=request.actor, at=clock.now())
        if token:
            return redirect("questionnaires:answer_by_link", request.jurisdiction.slug, token)
        return redirect("questionnaires:answer", request.jurisdiction.slug, made.public_id)
    return redirect(found)


def answer(request: Request, public_id: str) -> HttpResponse:
    """Let an institution answer, or show what it sent."""
    related = Response.objects.select_related("version__questionnaire__jurisdiction", "institution")
    found = get_object_or_404(
        related.filter(version__questionnaire__jurisdiction=request.jurisdiction), public_id=public_id
    )
    if not policies.can_view_response(request.actor, found):
        raise Http404
    return _serve_answer_page(request, found, "")


def answer_by_link(request: Request, token: str) -> HttpResponse:
    """Let a visitor go on with what they began, by their private link."""
    found = queries.response_by_token(token)
    if found is None or found.version.questionnaire.jurisdiction_id != request.jurisdiction.pk:
        raise Http404
    return keep_private(_serve_answer_page(request, found, token))


def _serve_answer_page(request: Request, found: Response, token: str) -> HttpResponse:
    may_fill = policies.can_fill(request.actor, found, token)
    sections = queries.sections_of(found.version)
    answers = queries.answers_of(found)
    sent = (posted(request), request.FILES or None)
    form = AnswerForm(*sent, sections=sections, response=found, answers=answers, takes_files=not token)
    if request.method == "POST":
        require(may_fill)
        if done := save_or_send(request, found, form, token):
            messages.success(request, done)
            return redirect(request.path)
    return page(
        request,
        "questionnaires/answer.html",
        questionnaire=found.version.questionnaire,
        response=found,
        form=form,
        answers=[(found.question_text(one.question), one) for one in answers],
        may_fill=may_fill,
        token=token,
        screenings=files.screenings_for(request.actor, [one.file_id for one in answers if one.file_id]).values(),
    )


def save_or_send(request: Request, response: Response, form: AnswerForm, token: str = "") -> str:
    """Keep what is right of what was typed, and send it if that was asked; return what to say, empty if it is wrong."""
    by: dict[str, Any] = {"token": token, "actor": request.actor, "at": clock.now()}
    with form.showing_refusals():
        actions.save_answers(response=response, given=form.valid_answers(), **by)
        if form.errors:
            form.error_title = _("What is right was saved. Mend what is marked: nothing that you wrote is lost.")
            return ""
        if "send" not in request.POST:
            return _("Saved. You can go on later, and send it when it is complete.")
        actions.submit_response(response=response, **by)
        return _("Sent. It stays as it is from now on.")
    return ""


def responses(request: Request, public_id: str, form: str) -> HttpResponse:
    """Give the answers that whoever asks may read, as CSV, JSON or a workbook with its dictionary."""
    found = questionnaire_of(request, public_id)
    version = queries.version_in_force(found)
    questions = list(queries.questions_of(version)) if version else []
    named = exports.columns(questions)
    rows = exports.records(queries.with_answers(queries.responses_of(found, request.actor)), named)
    writers: dict[str, Callable[[], str | bytes]] = {
        "csv": lambda: exports.as_csv(named, rows),
        "json": lambda: exports.as_json(named, rows),
        "xlsx": lambda: exports.as_xlsx(found.title, named, rows),
    }
    answer = answer_file(form, f"respuestas-{found.public_id}", writers[form](), is_open=request.actor.is_visitor)
    return describe_table(answer, exports.describe_fields(named, questions), rows)
