"""The coordination's way through a succession: the decree, who gets what, the review; and what changes later."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial, wraps
from typing import Any

from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from tequio.kit.actor import Actor
from tequio.kit.clock import now
from tequio.kit.policy import Decision, require
from tequio.kit.route import address_of
from tequio.people import queries as people
from tequio.people.models import Institution
from tequio.people.queries import Request
from tequio.succession import actions, policies, queries
from tequio.succession.forms import AllotmentForm, ConfirmationForm, CorrectionForm, SuccessionForm
from tequio.succession.holdings import find_lots
from tequio.succession.holdings.remains import find_remains
from tequio.succession.models import Succession
from tequio.succession.views.reading import find_succession
from tequio.succession.vocab import ITEMS_PER_PAGE, SuccessionState
from tequio.web.forms import posted
from tequio.web.views.choosing import answer_choice
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link

_STEPS = (_("Decree and successors"), _("Who gets what"), _("Review and confirm"))
_Rule = Callable[[Actor, Succession], Decision]
_Step = Callable[[Request, Succession], HttpResponse]


def _find_kept(request: Request, public_id: str) -> Succession:
    require(policies.can_keep_successions(request.actor, request.jurisdiction))
    return find_succession(request, public_id)


def _word_step(found: Succession, step: str) -> dict[str, Any]:
    said = _("The institution goes on as it is. A wrong day can be corrected without calling it off.")
    name = _("Call off the succession")
    return {"title": name, "warnings": [Link(said, "")], "button": name, "done": ""}


PAGES = WorkflowPages(actions.WORKFLOW, _find_kept, "institution", words=_word_step)


def _open_while(rule: _Rule, repeats: str = "") -> Callable[[_Step], Callable[..., HttpResponse]]:
    """Hand a step its succession. Whoever goes back to a step that is over is shown how the succession stands.

    So is whoever sends twice the step of the workflow that it `repeats`.
    """

    def wrap(step: _Step) -> Callable[..., HttpResponse]:
        @wraps(step)
        def view(request: Request, public_id: str) -> HttpResponse:
            found = _find_kept(request, public_id)
            is_forgiven = request.method == "GET" or (
                repeats and actions.WORKFLOW.can_request(request.actor, found, repeats)
            )
            if not (allowed := rule(request.actor, found)) and is_forgiven:
                return redirect(found)
            require(allowed)
            return step(request, found)

        return view

    return wrap


@login_required
@require_safe
def choose_institution(request: Request) -> HttpResponse:
    """Lead to the decree of one of the institutions that can end."""
    place = request.jurisdiction
    require(policies.can_keep_successions(request.actor, place))
    found = Institution.objects.listed().filter(jurisdiction=place, merged_into=None, ended_on=None).order_by("name")
    return answer_choice(
        request,
        [Link(one.name, address_of("succession:draft", place.slug, one.public_id)) for one in found],
        title=_("Record the end of an institution"),
        question=_("Which one does the decree end?"),
        empty=_("Only an institution that exists, and stands in the public directory, can end."),
    )


@login_required
def write_decree(request: Request, public_id: str) -> HttpResponse:
    """Begin the succession of an institution, from the one that was called off if any; or go on with its draft."""
    place = request.jurisdiction
    require(policies.can_keep_successions(request.actor, place))
    body = get_object_or_404(Institution.objects.with_unlisted(), jurisdiction=place, public_id=public_id)
    begun = queries.successions().filter(institution=body).exclude(state=SuccessionState.CALLED_OFF).first()
    if begun and begun.is_public:
        return redirect(begun)
    require(policies.can_end_institution(request.actor, body))
    return answer_form(
        request,
        SuccessionForm(posted(request), request.FILES, institution=body, succession=begun or _find_last(body)),
        partial(actions.draft_succession, institution=body),
        then=lambda made: redirect("succession:allot", place.slug, made.public_id),
        template="succession/decree.html",
        **_describe_step(body, 1),
    )


@login_required
@_open_while(policies.can_allot_holdings)
def allot_holdings(request: Request, found: Succession) -> HttpResponse:
    """Show all that the institution holds, a page at a time, and choose who gets it."""
    lots = find_lots(found)
    shown = Paginator(lots, ITEMS_PER_PAGE).get_page(request.GET.get("page"))
    here = {one.name for one in shown} | set(request.POST)  # what was sent may stand on another page by now
    onward = (
        redirect(found) if found.is_public else redirect("succession:review", found.jurisdiction.slug, found.public_id)
    )
    return answer_form(
        request,
        AllotmentForm(posted(request), succession=found, lots=[one for one in lots if one.name in here]),
        partial(actions.allot_holdings, succession=found),
        then=lambda _made: redirect(f"{request.path}?page={shown.number + 1}") if shown.has_next() else onward,
        template="succession/allot.html",
        succession=found,
        shown=shown,
        **_describe_step(found.institution, 2),
    )


@login_required
@_open_while(policies.can_change_draft, "publish")
def review_succession(request: Request, found: Succession) -> HttpResponse:
    """Say all that will happen, and make it public."""
    return answer_form(
        request,
        ConfirmationForm(posted(request)),
        partial(actions.WORKFLOW.publish, item=found),
        then=redirect,
        done=_("The succession is public."),
        template="succession/review.html",
        **_foresee(found),
        **_describe_step(found.institution, 3),
    )


@login_required
@_open_while(policies.can_correct_citation)
def correct_citation(request: Request, found: Succession) -> HttpResponse:
    """Cite the decree otherwise, with a public reason."""
    return answer_form(
        request,
        CorrectionForm(posted(request), request.FILES, succession=found),
        partial(actions.correct_citation, succession=found),
        title=_("Correct the citation") if found.enacted_at else _("Correct the citation or the day"),
        back=Link(found, found.get_absolute_url()),
    )


@login_required
@_open_while(policies.can_allot_holdings, "withdraw")
def call_off(request: Request, found: Succession) -> HttpResponse:
    """Call off what was announced; in 0.2.0 this address also deleted a draft."""
    pages = replace(PAGES, find=lambda _request: found)
    return pages.withdraw(request) if found.is_public else pages.delete(request)


def _find_last(body: Institution) -> Succession | None:
    return queries.successions().filter(institution=body).order_by("pk").last()


def _describe_step(body: Institution, step: int) -> dict[str, Any]:
    title = _("Succession of %(name)s") % {"name": body}
    return {"title": title, "back": Link(body, body.get_absolute_url()), "steps": _STEPS, "step": step}


def _foresee(draft: Succession) -> dict[str, Any]:
    """Return what would happen to things and people if nothing changed until its day."""
    today, lots = draft.jurisdiction.day_of(now()), find_lots(draft)
    day = max(today, draft.ends_on)
    return {
        "succession": draft,
        "seen": queries.fingerprint_draft(draft),
        "is_due": draft.ends_on <= today,
        "is_past": draft.ends_on < today,
        "portions": [(heir, [one for one in lots if one.successor == heir]) for heir in draft.successors],
        "remains": find_remains(draft.institution, day),
        "unstaffed": queries.find_unstaffed(draft.successors, on=day),
        "leaving": people.running_tenures_in(draft.institution, on=day),
        "caretakers": people.caretakers_of(draft.institution, on=day),
    }
