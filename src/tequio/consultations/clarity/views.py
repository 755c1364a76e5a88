"""A survey of plain language: its results, its settings, and the form that other sites frame."""

from __future__ import annotations

from functools import partial
from typing import Any

from csp.constants import NONE, SELF
from csp.decorators import csp_replace
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.views.decorators.clickjacking import xframe_options_exempt
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from tequio.consultations.clarity import actions, forms, policies, queries, vocab
from tequio.consultations.clarity.lists import CLARITY_SURVEYS
from tequio.consultations.clarity.models import ClaritySurvey
from tequio.consultations.clarity.vocab import Channel, Quality, Rating
from tequio.kit import secret
from tequio.kit.bounds import bound_count
from tequio.kit.clock import now
from tequio.kit.policy import Refused, require
from tequio.people.policies import can_act_in
from tequio.people.queries import Request, Visitor
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.bars import Bar, make_rounded_bars
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages


@require_safe
def show_survey(request: Request, public_id: str) -> HttpResponse:
    """Show what readers said, and how to ask more of them."""
    survey = _find_survey(request, public_id)
    address = request.build_absolute_uri(survey.url_of("rate_clarity"))
    frame = '<iframe src="{}" title="{}" width="100%" height="{}" loading="lazy"></iframe>'
    return page(
        request,
        "consultations/clarity/survey.html",
        survey=survey,
        board=CLARITY_SURVEYS.link(request),
        sides=[
            (vocab.NAMES[one], queries.say_indicator(survey, one), _draw_sums(survey, one, Rating)) for one in Quality
        ],
        crowd=queries.bound_readers(survey),
        channels=_draw_sums(survey, "channel", Channel),
        quarters=queries.list_quarters(survey),
        code=format_html(frame, address, _("Survey of plain language"), vocab.FRAME_HEIGHT),
        for_networks=f"{address}?canal={vocab.FROM_NETWORKS}",
        may_change=policies.can_change_survey(request.actor, survey),
        buttons=PAGES.offer(request, survey),
        mark=record.about(survey.urn),
    )


@login_required
def write_survey(request: Request, public_id: str = "") -> HttpResponse:
    """Open a survey, or change it."""
    known = _find_survey(request, public_id) if public_id else None
    require(
        policies.can_change_survey(request.actor, known) if known else can_act_in(request.actor, request.jurisdiction)
    )
    return answer_form(
        request,
        forms.SurveyForm(posted(request), request=request, survey=known),
        partial(actions.publish_survey, survey=known),
        title=_("Survey of plain language"),
        lede=_("It asks three things: whether the text is clear, simple and direct. Its results are public."),
        back=CLARITY_SURVEYS.link(request),
        button=_("Publish"),
        then=redirect,
    )


@csrf_exempt  # a frame has no cookies, and needs none: who is signed in plays no part
@xframe_options_exempt
@csp_replace({"frame-ancestors": ["*"], "form-action": [SELF], "script-src": [NONE]})  # type: ignore[arg-type]
@require_http_methods(["GET", "HEAD", "POST"])
def rate_text(request: Request, public_id: str) -> HttpResponse:
    """Ask the three questions, alone on a page."""
    survey, form = _find_survey(request, public_id), forms.RatingForm(posted(request))
    is_open = policies.can_rate_clarity(request.actor, survey)
    if is_open and form.is_valid():
        with form.showing_refusals():
            _count_once(request, survey, form.arguments)
            return redirect(f"{request.path}?gracias")
    state: dict[str, Any] = {"is_open": is_open, "is_done": "gracias" in request.GET, "sent_once": secret.make()}
    return page(request, "consultations/clarity/rate.html", survey=survey, form=form, **state)


def _count_once(request: Request, survey: ClaritySurvey, ratings: dict[str, str]) -> None:
    """Count an answer, unless this very form was sent before: by two clicks, or again after a dropped line."""
    _refuse_floods(request, survey)
    name = request.POST.get("sent_once", "")[:64]
    if not (name and rate.is_spent(request, "clarity form", most=1, who=name)):
        channel = Channel.NETWORKS if request.GET.get("canal") == vocab.FROM_NETWORKS else Channel.WEB
        actions.rate_clarity(survey=survey, ratings=ratings, channel=channel, actor=Visitor(), at=now())


def _refuse_floods(request: Request, survey: ClaritySurvey) -> None:
    """Refuse what another site makes its visitors send, and too much from one address; in the frame, as no page may."""
    own = f"{request.scheme}://{request.get_host()}"
    if request.headers.get("Origin", own) != own:
        raise Refused(None, _("This was sent from another page. Check your answers and send them from here."))
    if rate.is_spent(request, f"clarity {survey.public_id}", most=vocab.MOST_PER_HOUR):
        cause = _("Many answers came from your connection.")
        raise Refused(None, f"{cause} {rate.describe_wait(rate.HOUR)}")


def _draw_sums(survey: Any, name: str, words: type[Rating | Channel]) -> list[Bar]:
    counts = ((one.label, queries.tell_count(survey, f"{name}:{one}")) for one in words)
    return make_rounded_bars(counts, survey.ruled_least, bound_count(survey.readers))


def _find_survey(request: Request, public_id: str) -> ClaritySurvey:
    return get_object_or_404(queries.all_surveys(), jurisdiction=request.jurisdiction, public_id=public_id)


PAGES = WorkflowPages(actions.WORKFLOW, _find_survey, "jurisdiction")
