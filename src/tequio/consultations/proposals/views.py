"""Where anybody proposes and supports, and where offices type in, merge and answer."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.conf import settings
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.consultations.models import Consultation
from tequio.consultations.proposals import actions, forms, policies, queries
from tequio.consultations.proposals.lists import PROJECTS, list_within, say_support
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.proposals.vocab import KEY_DAYS, LONGEST_TITLE
from tequio.contributions import queries as contributions
from tequio.contributions.models import thread_url
from tequio.contributions.policies import can_moderate
from tequio.kit import secret
from tequio.kit.clock import now
from tequio.kit.dependencies import forbid_caching
from tequio.kit.policy import require
from tequio.kit.text import tidy
from tequio.people.queries import Officer, Request, account_of
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.forms import notice_edited_words, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form, keep_for_later
from tequio.web.views.lists import download_list, show_list
from tequio.web.ways import Link

COOKIE = "apoyos"  # a random name of a browser that supported something without an account
_YEAR = 365 * rate.DAY
_PROPOSE = "consultations/proposals/propose.html"


@require_safe
def show_proposals(request: Request, public_id: str) -> HttpResponse:
    """List the proposals of a consultation."""
    call = _find_call(request, public_id)
    return show_list(
        request,
        list_within(call),
        "consultations/proposals/proposals.html",
        consultation=call,
        counted=queries.count_proposals(call),
        may_propose=policies.can_propose(request.actor, call, now()),
        may_enter=policies.can_enter_proposals(request.actor, call),
    )


@require_safe
def download_proposals(request: Request, public_id: str, form: str) -> HttpResponseBase:
    """Hand them over as a file."""
    return download_list(request, list_within(_find_call(request, public_id)), form)


@require_safe
def show_projects(request: Request) -> HttpResponse:
    """Show who forms the civil-society core, and its projects."""
    members = queries.core_members(request.jurisdiction, request.jurisdiction.day_of(now()))
    return show_list(request, PROJECTS, "consultations/proposals/projects.html", members=members)


@require_safe
def show_proposal(request: Request, public_id: str) -> HttpResponse:
    """Show a proposal with its support and its answer."""
    proposal = _find_proposal(request, public_id)
    return _draw_proposal(request, proposal, _ask_supporter(request, proposal))


def propose(request: Request, public_id: str) -> HttpResponse:
    """Ask what is proposed, show what is like it, and take the proposal."""
    call, title = _find_call(request, public_id), _read_title(request)
    form, rules = _choose_form(request, call, title), contributions.rules_of(request.jurisdiction)
    allowed = policies.can_propose(request.actor, call, now())
    told: dict[str, Any] = {"consultation": call, "title": title, "rules": rules, "allowed": allowed}
    if form.is_bound and not allowed:  # it closed while somebody wrote: their words stay on the page
        return page(request, _PROPOSE, status=403, form=form, **told)
    if form.is_valid():
        if rate.is_spent(request, "contributions", most=rules.most_per_hour):
            return keep_for_later(request, form, _PROPOSE, seconds=rate.HOUR, **told)
        with form.showing_refusals():
            _made, token = actions.submit_proposal(consultation=call, **form.arguments, actor=request.actor, at=now())
            return redirect(reverse("contributions:follow_up", args=[token]) + "?nuevo=1")
    return page(request, _PROPOSE, form=form, alike=_list_alike(call, title), **told)


@login_required
def enter_proposal(request: Request, public_id: str) -> HttpResponse:
    """Type in a proposal, and come back for the next one from the same origin."""
    call = _find_call(request, public_id)
    require(policies.can_enter_proposals(request.actor, call))
    same = {name: request.GET[name] for name in ("origin", "gathering") if name in request.GET}
    sent = (posted(request), request.FILES or None)
    form = forms.EnteredForm(*sent, place=request.jurisdiction, asks_groups=call.asks_groups, initial=same)
    if form.is_valid():
        with form.showing_refusals():
            made, _token = actions.enter_proposal(consultation=call, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("It is proposal %(n)s. You can type in the next one.") % {"n": made.number})
            return redirect(f"{request.path}?origin={made.origin}&gathering={getattr(made.gathering, 'public_id', '')}")
    return page(request, "consultations/proposals/enter.html", form=form, consultation=call)


@require_POST
def support_proposal(request: Request, public_id: str, is_given: bool) -> HttpResponse:
    """Support a proposal, or take that back."""
    proposal = _find_proposal(request, public_id)
    form = _ask_supporter(request, proposal, request.POST)
    if not form.is_valid():
        return _draw_proposal(request, proposal, form)
    if is_given and _is_flooded(request, proposal):
        return rate.answer_too_many(request)
    fresh = "" if _name_person(request) else secret.make()
    said = {"supporter": _name_person(request) or [f"browser {fresh}"], "is_given": is_given, **form.arguments}
    actions.support_proposal(proposal=proposal, **said, actor=request.actor, at=now())
    messages.success(request, _("Your support counts.") if is_given else _("You took back your support."))
    answer = redirect(proposal)
    if fresh and is_given:
        answer.set_cookie(COOKIE, fresh, _YEAR, secure=settings.SESSION_COOKIE_SECURE, httponly=True, samesite="Lax")
    return answer


@login_required
def merge_proposal(request: Request, public_id: str) -> HttpResponse:
    """Merge a proposal with another."""
    proposal = _find_proposal(request, public_id)
    require(policies.can_merge_proposal(request.actor, proposal))
    alike = [one for one in queries.find_alike(proposal.consultation, proposal.title) if one != proposal]
    return answer_form(
        request,
        forms.MergeForm(posted(request), proposal=proposal),
        partial(actions.merge_proposal, proposal=proposal),
        title=_("Merge it with another proposal"),
        lede=_("“%(title)s” will lead to the other one, and its support will count there. It can be undone.")
        % {"title": proposal},
        links=[Link(f"{one.label}: {one}", one.get_absolute_url()) for one in alike],
        button=_("Merge the proposals"),
        back=proposal.edit_link,
        done=_("They are merged. Whoever supported both counts once."),
    )


@login_required
@require_POST
def separate_proposal(request: Request, public_id: str) -> HttpResponse:
    """Undo a merging."""
    proposal = actions.separate_proposal(proposal=_find_proposal(request, public_id), actor=request.actor, at=now())
    messages.success(request, _("The proposal is separate again, with its own support."))
    return redirect(proposal)


@login_required
def answer_proposal(request: Request, public_id: str) -> HttpResponse:
    """Answer a proposal."""
    proposal = _find_proposal(request, public_id)
    require(policies.can_answer_proposal(request.actor, proposal))
    return answer_form(
        request,
        notice_edited_words(forms.ProposalAnswerForm(posted(request), proposal=proposal), proposal.words.edit),
        partial(actions.answer_proposal, proposal=proposal),
        title=_("Answer the proposal"),
        lede=proposal,
        button=_("Publish the answer"),
        back=proposal.edit_link,
        done=_("Your answer is published, with your role and the date."),
    )


def _ask_supporter(request: Request, proposal: Proposal, sent: QueryDict | None = None) -> forms.SupportForm:
    """Ask for groups only of whoever has supported nothing in this call: each person is counted once."""
    call = proposal.consultation
    asks_groups = call.asks_groups and not queries.is_participant(call, _name_person(request))
    return forms.SupportForm(sent, place=request.jurisdiction, asks_groups=asks_groups)


def _draw_proposal(request: Request, proposal: Proposal, form: forms.SupportForm) -> HttpResponse:
    actor, call = request.actor, proposal.consultation
    said = proposal.contribution = queries.read_words(proposal)
    lead = queries.proposals().get(pk=proposal.merged_into_id) if proposal.merged_into_id else proposal
    is_mine = queries.is_supported(lead, _name_person(request))
    return page(
        request,
        "consultations/proposals/proposal.html",
        proposal=proposal,
        consultation=call,
        said=said,
        is_overdue=said.is_overdue(request.jurisdiction.day_of(now())),
        lead=lead,
        merged=queries.proposals().filter(merged_into=proposal),
        is_mine=is_mine,
        form=form,
        limits={"days": KEY_DAYS, "most": contributions.rules_of(call.jurisdiction).most_per_hour},
        ways=[one for answer in queries.proposal_pages.ask(proposal, actor) for one in answer],
        talk_url=thread_url(request.jurisdiction, proposal.urn),
        may_support=policies.can_support_proposal(actor, lead, now(), is_given=not is_mine),
        **_offer_verbs(request, proposal),
        mark=record.about(call.urn),
    )


def _offer_verbs(request: Request, proposal: Proposal) -> dict[str, Any]:
    return {
        "may_answer": policies.can_answer_proposal(request.actor, proposal),
        "may_merge": policies.can_merge_proposal(request.actor, proposal),
        "may_separate": proposal.merged_into_id and policies.can_separate_proposal(request.actor, proposal),
        "may_moderate": can_moderate(request.actor, proposal.words),
    }


def _is_flooded(request: Request, proposal: Proposal) -> bool:
    """Count one more support from this connection, and tell whether it is too many for this hour."""
    most = contributions.rules_of(request.jurisdiction).most_per_hour
    return rate.is_spent(request, f"proposal supports {proposal.merged_into_id or proposal.pk}", most=most)


def _read_title(request: Request) -> str:
    return tidy(request.GET.get("que", ""))[:LONGEST_TITLE]


def _list_alike(call: Consultation, title: str) -> list[tuple[Proposal, Any]]:
    return [(one, say_support(one)) for one in queries.find_alike(call, title)] if title else []


def _choose_form(request: Request, call: Consultation, title: str) -> forms.ProposalForm:
    sent = (posted(request), request.FILES or None)
    form = forms.ProposalForm(*sent, place=call.jurisdiction, asks_groups=call.asks_groups, initial={"title": title})
    if isinstance(request.actor, Officer):
        form.without("name")
    return form if policies.can_speak_for_core(request.actor, call) else form.without("is_of_core")


def _name_person(request: Request) -> list[str]:
    """Return the names that whoever asks goes by: their account, and their browser if it supported without one."""
    forbid_caching()
    user, browser = account_of(request.actor), request.COOKIES.get(COOKIE)
    return ([f"account {user.pk}"] if user else []) + ([f"browser {browser}"] if browser else [])


def _find_call(request: Request, public_id: str) -> Consultation:
    return get_object_or_404(queries.calls_for_proposals(), jurisdiction=request.jurisdiction, public_id=public_id)


def _find_proposal(request: Request, public_id: str) -> Proposal:
    here = queries.proposals().filter(consultation__jurisdiction=request.jurisdiction)
    found: Proposal = get_object_or_404(here, public_id=public_id)
    return found
