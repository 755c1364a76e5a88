"""What everybody reads of calls."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from django.http import Http404, HttpResponse
from django.views.decorators.http import require_safe

from tequio.consultations import lists, policies, queries
from tequio.consultations.models import Consultation
from tequio.consultations.queries import process
from tequio.consultations.views.calls import PAGES, find_call
from tequio.consultations.vocab import Mechanism, Stage
from tequio.contributions.models import thread_url
from tequio.kit.cache import cached_each
from tequio.kit.clock import now
from tequio.kit.suppression import LEAST
from tequio.kit.text import matches_search
from tequio.people.queries import Request
from tequio.questionnaires import queries as asked
from tequio.record import queries as record
from tequio.web.bars import Bar, make_people_bars
from tequio.web.downloads import answer_file
from tequio.web.page import canonical, page
from tequio.web.views.lists import hand_over_rows, show_list

_ON_PAGE = 5  # needs, and things that wait, which the page of a call names


@require_safe
def list_calls(request: Request) -> HttpResponse:
    """Show the calls of a place, and the surveys that are open without one."""
    text = request.GET.get("text", "")[:200]
    surveys = [one for one in queries.find_open_surveys(request.jurisdiction) if matches_search(text, one.title)]
    return show_list(request, lists.CONSULTATIONS, "consultations/consultations.html", surveys=surveys)


@require_safe
def show_call(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show what is asked, until when, how to take part and what came of it."""
    call, at = find_call(request, public_id), now()
    if moved := canonical(request, call, slug):
        return moved
    parts = [one for answer in cached_each(queries.page_parts, call, request.actor, at) for one in answer]
    waiting = queries.list_unanswered(request.jurisdiction, at, call) if call.is_public else []
    told = _tell_call(call, at)
    return page(
        request,
        "consultations/consultation.html",
        **told,
        **_tell_ways(call, at),
        parts={where: [one for one in parts if one.where == where] for where in ("way", "outcome", "body")},
        bars=_draw_needs(call.results, told.get("turnout"))[:_ON_PAGE],
        waiting=waiting[:_ON_PAGE],
        more_waiting=len(waiting[_ON_PAGE:]),
        **_offer_steps(request, call, at),
    )


def _offer_steps(request: Request, call: Consultation, at: datetime) -> dict[str, Any]:
    return {
        "buttons": PAGES.offer(request, call),
        "may_keep": policies.can_keep_consultations(request.actor, request.jurisdiction),
        "may_extend": policies.can_extend_consultation(request.actor, call),
        "may_redate": policies.can_correct_first_day(request.actor, call, at),
        "may_close": policies.can_close_consultation(request.actor, call, at),
    }


@require_safe
def show_report(request: Request, public_id: str) -> HttpResponse:
    """Show the published results whole; to staff who ask for the draft, what publishing would say now."""
    call = find_call(request, public_id)
    is_draft = "borrador" in request.GET and bool(policies.can_systematise(request.actor, call))
    if not (is_draft or call.is_concluded):
        raise Http404
    results = queries.write_results(call) if is_draft else call.results
    told = _tell_call(call, now())
    return page(
        request,
        "consultations/report.html",
        **told,
        results=results,
        is_draft=is_draft,
        bars=_draw_needs(results, told.get("turnout")),
        quotations=queries.quotations_of(call, with_drafts=is_draft),
    )


@require_safe
def download_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    call = find_call(request, public_id)
    if not call.is_public:
        raise Http404
    return answer_file("json", call.slug, queries.write_text(call)[0])


@require_safe
def download_needs(request: Request, public_id: str) -> HttpResponse:
    """Hand over the published needs."""
    call = _find_concluded(request, public_id)
    return hand_over_rows("csv", f"{call.slug}-necesidades", lists.NEED_COLUMNS, lists.list_needs(call))


@require_safe
def download_quotations(request: Request, public_id: str) -> HttpResponse:
    """Hand over the published quotations."""
    call = _find_concluded(request, public_id)
    return hand_over_rows("csv", f"{call.slug}-citas", lists.QUOTATION_COLUMNS, queries.quotations_of(call))


def _find_concluded(request: Request, public_id: str) -> Consultation:
    call = find_call(request, public_id)
    if not call.is_concluded:
        raise Http404
    return call


def _tell_call(call: Consultation, at: datetime) -> dict[str, Any]:
    """Return what its page and its report both say."""
    today = call.jurisdiction.day_of(at)
    stage = call.stage_on(today)
    told = {"call": call, "stage": stage, "is_ahead": stage in (Stage.DRAFT, Stage.COMING, Stage.OPEN)}
    if not call.is_public:
        return told
    (turnout,), sums = queries.count_turnouts([call]), queries.read_public_sums(call)
    return told | {
        "turnout": turnout if stage not in (Stage.COMING, Stage.WITHDRAWN) else None,
        "channels": lists.say_channels(turnout),
        "balance": sums.balance if sums else None,
        "mark": record.about(call.urn),
    }


def _tell_ways(call: Consultation, at: datetime) -> dict[str, Any]:
    survey = call.questionnaire
    is_asking = survey and survey.is_open and policies.can_take_part(call, at)
    return {
        "version": asked.version_in_force(survey) if survey and is_asking else None,
        "takes": process.say_call_effort(call) if is_asking else "",
        "process": process.describe_process(call, call.jurisdiction.day_of(at)),
        "talk_url": thread_url(call.jurisdiction, call.urn) if call.stands else "",
    }


def _draw_needs(results: Mapping[str, Any], turnout: queries.Turnout | None) -> list[Bar]:
    needs = queries.bound_mentions(results, turnout.least if turnout else LEAST)
    bars = make_people_bars((one["title"], one["mentions"], people) for one, people in needs)
    return [replace(bar, note=Mechanism(one["mechanism"]).label) for bar, (one, _) in zip(bars, needs, strict=True)]
