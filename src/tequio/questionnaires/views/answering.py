"""Reading a questionnaire, answering it, and taking its answers away."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.middleware.csrf import rotate_token
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.kit import clock
from tequio.kit.policy import Denied, require
from tequio.people.queries import Officer, Request
from tequio.questionnaires import actions, policies, queries
from tequio.questionnaires.forms import AnswerForm
from tequio.questionnaires.models import Response, Version
from tequio.questionnaires.views import guards
from tequio.questionnaires.views.asked import questionnaire_of
from tequio.questionnaires.views.filling import serve_response
from tequio.questionnaires.vocab import Audience
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.forms import WithdrawalForm, posted, showing_refusals
from tequio.web.page import keep_out_of_session, keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def questionnaire(request: Request, public_id: str) -> HttpResponse:
    """Show what a questionnaire is for, who answers it, and its versions."""
    found, actor = questionnaire_of(request, public_id), request.actor
    version, owner = queries.version_in_force(found), queries.owner_of(found)
    may_manage = policies.can_manage_questionnaires(actor, request.jurisdiction)
    is_started_here = version is not None and found.audience != Audience.ASKED
    corrected = (merged := queries.count_merged(found)) and queries.count_corrected(found)
    return page(
        request,
        "questionnaires/questionnaire.html",
        questionnaire=found,
        version=version,
        owner=owner,
        received=queries.responses_of(found, actor).count(),
        merged=merged - corrected,
        corrected=corrected,
        own=queries.response_of(found, actor),
        is_due=policies.can_answer_now(found, owner, clock.now()),
        may_start=is_started_here and policies.can_start_response(actor, found),
        may_type=is_started_here and policies.can_type_in(actor, found, owner),
        may_manage=may_manage,
        has_results=may_manage or found.has_public_results,
        mark=record.about(found.urn),
    )


@require_POST
def start(request: Request, public_id: str) -> HttpResponse:
    """Begin to answer: an office for its institution, a person with a private link."""
    found = questionnaire_of(request, public_id)
    version = queries.version_in_force(found)
    if version is None:
        raise Http404
    is_office = isinstance(request.actor, Officer) and request.POST.get("whose") == "institution"
    if found.audience == Audience.ANYBODY and not is_office:
        return _start_as_person(request, version)
    own = queries.response_of(found, request.actor)
    with showing_refusals(request):
        if own is None:
            language = request.POST.get("language", "")
            own, _token = actions.start_response(
                version=version, language=language, actor=request.actor, at=clock.now()
            )
        return redirect("questionnaires:answer", request.jurisdiction.slug, own.public_id)
    return redirect(found)


def _start_as_person(request: Request, version: Version) -> HttpResponse:
    keep_out_of_session(request)
    if guards.is_trapped(request):
        raise Denied(_("Leave the hidden field empty: your browser filled it in."))
    if request.POST.get("whose") == "another":
        rotate_token(request)  # from here on it counts as another browser
    if guards.has_begun_enough(request, version.questionnaire):
        return rate.answer_too_many(request)
    language = request.POST.get("language", "")
    _made, token = actions.start_response(
        version=version, as_person=True, language=language, actor=request.actor, at=clock.now()
    )
    return redirect("questionnaires:answer_by_link", request.jurisdiction.slug, token)


def answer(request: Request, public_id: str) -> HttpResponse:
    """Let an institution answer, or show what it sent."""
    related = Response.objects.select_related("version__questionnaire__jurisdiction", "institution")
    found = get_object_or_404(
        related.filter(version__questionnaire__jurisdiction=request.jurisdiction), public_id=public_id
    )
    if not policies.can_view_response(request.actor, found):
        raise Http404
    return serve_response(request, found, "")


@login_required
def correct(request: Request, public_id: str) -> HttpResponse:
    """Ask why an institution corrects what it sent, and open a copy of it to change."""
    related = Response.objects.select_related("version__questionnaire__jurisdiction", "institution")
    found = get_object_or_404(related, version__questionnaire__jurisdiction=request.jurisdiction, public_id=public_id)
    if not policies.can_view_response(request.actor, found):
        raise Http404
    asked, form = found.version.questionnaire, WithdrawalForm(posted(request))
    require(policies.can_correct_here(request.actor, found, queries.owner_of(asked), clock.now()))
    form.fields["reason"].help_text = _("Whoever can read the answers reads your reason too.")
    return answer_form(
        request,
        form,
        partial(actions.begin_correction, response=found),
        title=_("Correct what was sent"),
        lede=_("You change a copy. Once you send it, it counts instead; the earlier one stays, marked as corrected."),
        button=_("Go on to the questions"),
        back=Link(asked, found.get_absolute_url()),
        then=redirect,
    )


def answer_by_link(request: Request, token: str) -> HttpResponse:
    """Let a visitor go on with what they began, by their private link."""
    found = queries.response_by_token(token)
    if found is None or found.version.questionnaire.jurisdiction_id != request.jurisdiction.pk:
        raise Http404
    keep_out_of_session(request)
    return keep_private(serve_response(request, found, token))


def save_or_send(request: Request, response: Response, form: AnswerForm, token: str = "") -> str:
    """Keep what is right of a whole form, and send it if that was asked; return what to say, empty if it is wrong."""
    by: dict[str, Any] = {"response": response, "token": token, "actor": request.actor, "at": clock.now()}
    with form.showing_refusals():
        actions.save_answers(given=form.valid_answers(), **by)
        if form.errors:
            form.error_title = _(
                "The valid answers were saved. Correct what is marked: nothing that you wrote is lost."
            )
            return ""
        if "send" not in request.POST:
            return _("Saved. You can continue later, and send it when it is complete.")
        actions.submit_response(**by)
        return _("Sent. It can no longer be changed.")
    return ""
