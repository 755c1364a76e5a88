"""The board on which coordination judges needs, and the page of each."""

from __future__ import annotations

from collections import Counter
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Page, Paginator
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.diagnostics.needs import actions, forms, queries
from tequio.diagnostics.needs.models import Candidate
from tequio.diagnostics.needs.verdict import Weighing, cross_signals
from tequio.diagnostics.needs.vocab import GROUPS_AT_ONCE, CandidateVerdict, SignalKind
from tequio.diagnostics.policies import can_keep_diagnoses
from tequio.diagnostics.views.briefs import answer_brief_form, find_brief, find_brief_to_write, show_brief
from tequio.kit.policy import require
from tequio.kit.text import matches_search
from tequio.people.queries import Request
from tequio.web.filters import make_search
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
@require_safe
def show_board(request: Request) -> HttpResponse:
    """Show the topics that nobody has judged, as the machine groups them."""
    place = request.jurisdiction
    require(can_keep_diagnoses(request.actor, place))
    signals, weights = queries.read_signals(place), queries.read_weights(place)
    judged, counts = queries.judged_needs(place), Counter(one.kind for one in signals.values())
    taken = {key for one in judged for key in one.signals}
    groups = cross_signals((one for one in signals.values() if one.key not in taken), weights)
    return page(
        request,
        "diagnostics/needs/board.html",
        groups=_find_groups(request, groups),
        search=make_search(request.GET.dict(), words="text"),
        judged=judged,
        stale=[one for one in judged if not one.signals.keys() <= signals.keys()],
        kinds=[(label, weights[kind], counts[kind]) for kind, label in SignalKind.choices],
    )


@login_required
def judge_need(request: Request, public_id: str = "") -> HttpResponse:
    """Judge the topics that the board sent, by themselves or joined (`con`) with a need; or correct one."""
    need = find_brief_to_write(request, Candidate, public_id or request.GET.get("con", ""))
    form = forms.CandidateForm(posted(request), need, ",".join(request.GET.getlist("temas")).split(","))
    if not (form.has_topics or form.is_bound):
        messages.error(request, _("Tick at least one need on the board."))
        return redirect(_back_to_board(request).url)
    if "descartar" in request.GET:
        form.initial["verdict"] = CandidateVerdict.DISMISSED
    more = {} if public_id else {"back": _back_to_board(request)}
    return answer_brief_form(request, form, actions.judge_need, title=_("Decide on a need"), **more)


@login_required
def choose_weights(request: Request) -> HttpResponse:
    """Choose the weights of the board."""
    require(can_keep_diagnoses(request.actor, request.jurisdiction))
    return answer_form(
        request,
        forms.WeightsForm(posted(request), queries.read_weights(request.jurisdiction)),
        partial(actions.choose_weights, jurisdiction=request.jurisdiction),
        title=_("Change the weights"),
        lede=_("The most points that each kind of source gives. Needs already decided keep the weights that they had."),
        back=_back_to_board(request),
        done=_("The change was saved."),
    )


@require_safe
def show_candidate(request: Request, public_id: str) -> HttpResponse:
    """Show what was decided, on which figures, and where it goes on."""
    need = find_brief(request, Candidate, public_id)
    practice = queries.pledged_in(request.jurisdiction).filter(key=need.pledged).first() if need.pledged else None
    told: dict[str, Any] = {
        "practice": practice,
        "pledge": practice and Link(practice.title, practice.pledge.get_absolute_url()),
    }
    told["lost"] = queries.list_lost_diagnoses(need)
    return show_brief(request, need, "diagnostics/needs/_candidate.html", top=sum(need.weights.values()), **told)


def _find_groups(request: Request, groups: list[Weighing]) -> Page[Weighing]:
    text = request.GET.get("text", "")[:200]
    found = [one for one in groups if matches_search(text, *(term.signal.label for term in one.terms))]
    return Paginator(found, GROUPS_AT_ONCE).get_page(request.GET.get("page"))


def _back_to_board(request: Request) -> Link:
    return Link(_("Board of needs"), reverse("diagnostics:need_board", args=[request.jurisdiction.slug]))
