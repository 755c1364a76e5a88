"""The page of an agreement, and what is said of it."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.forum.floor import queries as floor
from tequio.forum.followup import actions, forms, policies, queries
from tequio.forum.followup.lists import show_state
from tequio.forum.followup.vocab import NoteKind
from tequio.forum.policies import can_keep_body
from tequio.forum.queries import seats_on
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.plans.models import Commitment
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

_PER_PAGE = 50


@require_safe
def show_agreement(request: Request, public_id: str) -> HttpResponse:
    """Show what was agreed, by what vote, who owes it, and what became of it."""
    agreement, actor, today = _find_agreement(request, public_id), request.actor, request.jurisdiction.day_of(now())
    return page(
        request,
        "forum/followup/agreement.html",
        agreement=agreement,
        title=queries.name_agreement(agreement),
        badge=show_state(agreement),
        today=today,
        addenda=queries.find_addenda(agreement),
        **_tell_notes(request, agreement),
        cited_by=queries.brief_agreements().filter(cites=agreement),
        may_report=policies.can_report_agreement(actor, agreement, agreement.state),
        may_observe=policies.can_observe_agreement(actor, agreement, agreement.state, today),
        may_settle=policies.can_settle_agreement(actor, agreement, agreement.state),
        mark=record.about(agreement.session.urn),
    )


@require_safe
def download_agreement(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    return answer_file("json", f"acuerdo-{public_id}", floor.write_agreement(_find_agreement(request, public_id))[0])


@require_safe
def list_suggestions(request: Request, public_id: str) -> HttpResponse:
    """Show what was said of an axis or a commitment in sessions."""
    found = Commitment.objects.filter(plan__jurisdiction=request.jurisdiction).select_related("plan__jurisdiction")
    commitment = get_object_or_404(found, public_id=public_id)
    if not (commitment.is_published and commitment.plan.is_published):
        raise Http404
    shown = Paginator(queries.suggestions_about(commitment.urn), _PER_PAGE).get_page(request.GET.get("page"))
    return page(request, "forum/followup/suggestions.html", commitment=commitment, shown=shown)


@login_required
def set_milestone(request: Request, public_id: str) -> HttpResponse:
    """Set a milestone."""
    agreement = _find_agreement(request, public_id)
    require(policies.can_report_agreement(request.actor, agreement, agreement.state))
    form = forms.MilestoneForm(posted(request))
    return _ask_about(request, agreement, form, actions.set_milestone, _("Set a milestone"))


@login_required
def report_agreement(request: Request, public_id: str) -> HttpResponse:
    """Say how it goes."""
    agreement = _find_agreement(request, public_id)
    require(policies.can_report_agreement(request.actor, agreement, agreement.state))
    form = forms.ReportForm(posted(request), agreement=agreement)
    return _ask_about(request, agreement, form, actions.report_agreement, _("Report how it is going"))


@login_required
def observe_agreement(request: Request, public_id: str) -> HttpResponse:
    """Send a seat's observation."""
    agreement, today = _find_agreement(request, public_id), request.jurisdiction.day_of(now())
    require(policies.can_observe_agreement(request.actor, agreement, agreement.state, today))
    keeps = bool(can_keep_body(request.actor, body := agreement.session.body))
    seats = seats_on(body, today) if keeps else queries.own_seats(request.actor, agreement, today)
    form = forms.ObservationForm(posted(request), seats=seats, keeps=keeps)
    return _ask_about(request, agreement, form, actions.observe_agreement, _("Send an observation"))


@login_required
def settle_agreement(request: Request, public_id: str) -> HttpResponse:
    """Close it, or open it again."""
    agreement = _find_agreement(request, public_id)
    require(policies.can_settle_agreement(request.actor, agreement, agreement.state))
    form = forms.SettlingForm(posted(request), agreement=agreement, state=agreement.state)
    return _ask_about(request, agreement, form, actions.settle_agreement, _("Close or reopen the agreement"))


@login_required
def correct_note(request: Request, public_id: str, note_id: str) -> HttpResponse:
    """Correct the words of a note."""
    here = queries.all_notes().filter(agreement__session__body__jurisdiction=request.jurisdiction)
    note = get_object_or_404(here, agreement__public_id=public_id, public_id=note_id)
    require(policies.can_correct_note(request.actor, note))
    lede = _("Its earlier words are erased. The page says that it was corrected, and why.")
    if not policies.is_own_note(request.actor, note):
        lede = _(
            "Take out the personal data and write […] in their place. The page says that it was corrected, and why."
        )
    return answer_form(
        request,
        forms.NoteCorrectionForm(posted(request), note=note),
        partial(actions.correct_note, note=note),
        title=_("Correct this note"),
        lede=lede,
        back=Link(queries.name_agreement(note.agreement), note.get_absolute_url()),
        done=_("Published: everybody can read it."),
    )


def _tell_notes(request: Request, agreement: Any) -> dict[str, Any]:
    notes = list(queries.all_notes().filter(agreement=agreement))
    milestones = [one for one in notes if one.kind == NoteKind.MILESTONE]
    keeps = bool(notes) and can_keep_body(request.actor, agreement.session.body)
    return {
        "milestones": sorted(milestones, key=lambda one: one.on or one.at.date()),
        "notes": [one for one in reversed(notes) if one.kind != NoteKind.MILESTONE],
        "correctable": [one for one in notes if keeps or policies.is_own_note(request.actor, one)],
    }


def _find_agreement(request: Request, public_id: str) -> Any:
    found = queries.with_state(floor.all_agreements()).filter(session__body__jurisdiction=request.jurisdiction)
    return get_object_or_404(found, public_id=public_id)


def _ask_about(
    request: Request, agreement: Any, form: RefusableForm, action: Callable[..., Any], title: str
) -> HttpResponse:
    back, done = (
        Link(queries.name_agreement(agreement), agreement.get_absolute_url()),
        _("Published: everybody can read it."),
    )
    return answer_form(
        request, form, partial(action, agreement=agreement), title=title, lede=agreement.text, back=back, done=done
    )
