"""The page of a survey, which the room sees on the wall and on its telephones; opening and mailing it."""

from __future__ import annotations

from datetime import timedelta
from functools import partial

import segno
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.questionnaires.queries import version_in_force
from tequio.questionnaires.results.queries import results_of
from tequio.training.policies import can_manage_workshop
from tequio.training.queries import find_workshop
from tequio.training.surveys import actions, policies, queries
from tequio.training.surveys.forms import SurveyForm
from tequio.training.surveys.vocab import OPEN_DAYS
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@require_safe
def show_survey(request: Request, public_id: str) -> HttpResponse:
    """Show the way to answer, and the results as the public reads them: this page is put on a wall."""
    workshop = find_workshop(request, public_id)
    survey, may_offer = queries.survey_of(workshop), policies.can_offer_survey(request.actor, workshop, now())
    is_open, address = survey and queries.takes_answers(survey, now()), request.build_absolute_uri(request.path)
    return page(
        request,
        "training/surveys/survey.html",
        gathering=workshop.gathering,
        survey=survey,
        version=survey and is_open and version_in_force(survey.questionnaire),
        results=survey and results_of(survey.questionnaire, None),
        may_manage=can_manage_workshop(request.actor, workshop),
        may_offer=may_offer,
        unasked=survey and is_open and may_offer and queries.find_unasked(survey).count(),
        address=address,
        qr=is_open and may_offer and segno.make(address, error="m").svg_data_uri(scale=8, border=2),
    )


@login_required
def offer_survey(request: Request, public_id: str) -> HttpResponse:
    """Open the survey, or move its last day."""
    workshop = find_workshop(request, public_id)
    require(policies.can_offer_survey(request.actor, workshop, now()))
    survey, place = queries.survey_of(workshop), request.jurisdiction
    closes_on = survey.closes_on if survey else place.day_of(now()) + timedelta(days=OPEN_DAYS)
    title = _("Move the last day") if survey else _("Open the survey")
    return answer_form(
        request,
        SurveyForm(
            posted(request),
            closes_on=closes_on,
            questions={} if survey else queries.usual_questions(place),
            today=place.day_of(now()),
        ),
        partial(actions.offer_survey, workshop=workshop),
        title=title,
        lede="" if survey else _("The questions are published now. The next workshop begins with the same ones."),
        button=title,
        back=Link(_("Survey of the workshop"), workshop.address("survey")),
    )


@login_required
@require_POST
def mail_survey(request: Request, public_id: str) -> HttpResponse:
    """Mail the survey to whoever attended."""
    workshop = find_workshop(request, public_id)
    with showing_refusals(request):
        actions.mail_survey(workshop=workshop, actor=request.actor, at=now())
        messages.success(request, _("The survey is on its way to whoever attended."))
    return redirect(workshop.address("survey"))
