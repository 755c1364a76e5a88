"""The requests about personal data that a place has to answer."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.clock import now
from tequio.kit.days import write_day
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.people.rights import actions, policies, queries
from tequio.people.rights.forms import AnswerForm, DaysForm, ExtensionForm, NoteForm
from tequio.people.rights.models import RightsRequest
from tequio.people.rights.vocab import ANSWER_DAYS, EXTENSION_DAYS, Outcome
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form, ask_to_delete
from tequio.web.ways import Link


@login_required
@require_safe
def list_requests(request: Request) -> HttpResponse:
    """List the requests of a place, the most urgent first."""
    place = request.jurisdiction
    require(policies.can_answer_requests(request.actor, place))
    return page(
        request,
        "people/rights/requests.html",
        page=Paginator(queries.list_requests(place), 50).get_page(request.GET.get("page")),
        columns=[_("Request"), _("Received"), _("Deadline"), _("Status")],
        days=queries.read_answer_days(place),
        today=place.day_of(now()),
    )


@login_required
def note_request(request: Request) -> HttpResponse:
    """Note a request that came by another way."""
    place = request.jurisdiction
    require(policies.can_answer_requests(request.actor, place))
    return answer_form(
        request,
        NoteForm(posted(request), initial={"received_on": place.day_of(now())}),
        partial(actions.note_request, jurisdiction=place),
        title=_("Note a request that came by another way"),
        names_people=True,
        back=_link_list(request),
        then=redirect,
    )


@login_required
def set_answer_days(request: Request) -> HttpResponse:
    """Set the deadline of the place's own law."""
    place = request.jurisdiction
    require(policies.can_answer_requests(request.actor, place))
    return answer_form(
        request,
        DaysForm(posted(request), initial={"days": queries.read_answer_days(place)}),
        partial(actions.set_answer_days, jurisdiction=place),
        title=_("Change the deadline"),
        lede=_("The general law gives %(n)s working days at most. This holds for new requests.") % {"n": ANSWER_DAYS},
        back=_link_list(request),
        done=_("Saved."),
    )


@login_required
def answer_request(request: Request, public_id: str) -> HttpResponse:
    """Show a request, to answer it or to correct its answer."""
    found = _find_request(request, public_id)
    return answer_form(
        request,
        AnswerForm(posted(request), asked=found),
        partial(actions.answer_request, request=found),
        template="people/rights/request.html",
        title=f"{found.right_name} · {found}",
        asked=found,
        today=request.jurisdiction.day_of(now()),
        facts=_list_facts(found),
        may_delete=policies.is_deletable(found),
        may_extend=policies.is_extendable(found, now()),
        back=_link_list(request),
        done=_("Your answer is on its way.") if found.email else _("Saved."),
    )


@login_required
def extend_request(request: Request, public_id: str) -> HttpResponse:
    """Take more days to answer."""
    found = _find_request(request, public_id)
    if not (may := policies.is_extendable(found, now())):
        messages.error(request, may.reason)
        return redirect(found)
    return answer_form(
        request,
        ExtensionForm(posted(request)),
        partial(actions.extend_request, request=found),
        title=_("Extend the deadline"),
        lede=_("By %(n)s working days, and only once. This cannot be undone.") % {"n": EXTENSION_DAYS},
        button=_("Extend the deadline"),
        back=Link(str(found), found.get_absolute_url()),
        done=_("Saved."),
    )


@login_required
@require_POST
def complete_request(request: Request, public_id: str) -> HttpResponse:
    """Say that what was granted is done."""
    actions.complete_request(request=_find_request(request, public_id), actor=request.actor, at=now())
    messages.success(request, _("Saved."))
    return redirect(_link_list(request).url)


@login_required
def delete_request(request: Request, public_id: str) -> HttpResponse:
    """Delete a request that was noted by mistake."""
    found = _find_request(request, public_id)
    return ask_to_delete(
        request,
        partial(actions.delete_request, request=found),
        name=found,
        obstacle=policies.is_deletable(found).reason,
        back=Link(str(found), found.get_absolute_url()),
        then=_link_list(request).url,
    )


def _find_request(request: Request, public_id: str) -> RightsRequest:
    require(policies.can_answer_requests(request.actor, request.jurisdiction))
    return get_object_or_404(request.jurisdiction.rights_requests, public_id=public_id)


def _list_facts(asked: RightsRequest) -> list[tuple[str, str]]:
    return [
        (_("Email address of whoever asks"), asked.email),
        (_("Received"), write_day(asked.received_on)),
        (_("Answer by"), write_day(asked.due_on) if asked.outcome != Outcome.AUTOMATIC else ""),
        (_("Why it was extended"), asked.extension),
        (_("Answered on"), write_day(asked.answered_on)),
        (_("Carry out by"), write_day(asked.effect_due_on)),
    ]


def _link_list(request: Request) -> Link:
    return Link(_("Requests about personal data"), reverse("people:rights_requests", args=[request.jurisdiction.slug]))
