"""Who holds what in a place: private pages of its coordination, and the invitation that somebody opens."""

from __future__ import annotations

from functools import partial

from allauth.account.utils import perform_login
from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.jobs.queries import suspended_since
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people import actions, policies, queries
from tequio.people.forms import AcceptForm, EndOfficeForm, InviteForm, OfficeTitleForm, PeopleSearchForm
from tequio.people.models import Invitation, Office, Tenure
from tequio.people.queries import Request
from tequio.people.vocab import COORDINATION
from tequio.web.forms import posted
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form, find_way_back
from tequio.web.ways import Link, Way, links_of


def people(request: Request) -> HttpResponse:
    """List offices, who holds them and who is invited."""
    place = request.jurisdiction
    require(policies.can_see_people(request.actor, place))
    search = PeopleSearchForm(request.GET)
    wanted = search.cleaned_data if search.is_valid() else {}
    seats = queries.seats_of(place, on=place.day_of(now()), text=wanted.get("q", ""), role=wanted.get("role", ""))
    refused = suspended_since(email for seat in seats for email in seat.emails)
    leading = [one for seat in seats if seat.office.role_id == COORDINATION for one in seat.tenures]
    is_alone = len(leading) == 1 and not (wanted.get("q") and policies.is_endable(leading[0], now()))
    needed = leading[0].pk if is_alone else None
    return page(request, "people/people.html", search=search, seats=seats, at=now(), refused=refused, needed=needed)


def invite(request: Request) -> HttpResponse:
    """Invite somebody to an office."""
    require(policies.can_grant_office(request.actor, request.jurisdiction))
    ways = (Way(_("Add an institution"), "people:add-institution"), Way(_("Who may do what"), "people:access"))
    return answer_form(
        request,
        InviteForm(posted(request), jurisdiction=request.jurisdiction, initial=request.GET.dict()),
        actions.invite,
        title=_("Invite somebody"),
        lede=_(
            "We send a link to that email address. Whoever opens it confirms the address, chooses a password and "
            "takes the role."
        ),
        links=links_of(ways, request),
        button=_("Send the invitation"),
        back=find_way_back(request, _offices_link(request)),
        done=_("The invitation is on its way."),
    )


@require_POST
def resend_invitation(request: Request, public_id: str) -> HttpResponse:
    """Send an invitation again."""
    actions.resend_invitation(invitation=_find_invitation(request, public_id), actor=request.actor, at=now())
    messages.success(request, _("The invitation is on its way again; the earlier link no longer works."))
    return redirect("people:people", request.jurisdiction.slug)


@require_POST
def withdraw_invitation(request: Request, public_id: str) -> HttpResponse:
    """Take an invitation back."""
    actions.withdraw_invitation(invitation=_find_invitation(request, public_id), actor=request.actor, at=now())
    messages.success(request, _("The invitation was withdrawn; its link no longer works."))
    return redirect("people:people", request.jurisdiction.slug)


def end_office(request: Request, public_id: str) -> HttpResponse:
    """End the tenure of an office, with its reason, and invite whoever comes next."""
    tenure = _find_tenure(request, public_id)
    handover = reverse("portal:handover", args=[request.jurisdiction.slug, public_id])
    return answer_form(
        request,
        EndOfficeForm(posted(request)),
        partial(actions.end_office, tenure=tenure),
        title=_("End the role “%(office)s”") % {"office": tenure.office.title},
        lede=_(
            "%(email)s loses the role at once and receives an email with the reason. The record states that the role "
            "is vacant; it names nobody."
        )
        % {"email": tenure.user.email},
        links=[Link(_("What this role hands over: what is open, what came back, whom to tell"), handover)],
        obstacle=policies.is_endable(tenure, now()).reason,
        button=_("End the role"),
        is_danger=True,
        back=_offices_link(request),
        done=_("The role is vacant. Whoever you named to come next receives an invitation.")
        if request.POST.get("successor")
        else _("The role is vacant."),
    )


def correct_office(request: Request, public_id: str) -> HttpResponse:
    """Correct the title of an office."""
    require(policies.can_grant_office(request.actor, request.jurisdiction))
    offices = Office.objects.filter(institution__jurisdiction=request.jurisdiction).select_related("institution")
    office = get_object_or_404(offices, public_id=public_id)
    said = _("It changes wherever the site names this role, except in what is signed. The old title stays public.")
    return answer_form(
        request,
        OfficeTitleForm(posted(request), office=office),
        partial(actions.correct_office, office=office),
        title=_("Correct the title"),
        lede=said if office.institution.is_listed else "",
        back=_offices_link(request),
        done=_("It was saved."),
    )


def _offices_link(request: Request) -> Link:
    return Link(_("Who holds which role"), reverse("people:people", args=[request.jurisdiction.slug]))


def invitation(request: Request, token: str) -> HttpResponse:
    """Show an invitation to whoever opens its link, and take the answer."""
    found = queries.invitation_by_token(token)
    if found is None:
        raise Http404
    is_new = queries.claimed_account(found.email) is None
    form = AcceptForm(posted(request), is_new=is_new)
    if form.is_valid():
        with form.showing_refusals():
            tenure = actions.accept_invitation(invitation=found, **form.cleaned_data, actor=request.actor, at=now())
            messages.success(request, _("The role is yours: %(office)s.") % {"office": found.office.title})
            # The link proved the address, and the password was chosen just now: there is nothing left to ask.
            return perform_login(request, tenure.user) if is_new else redirect("people:account")
    may = policies.can_accept_invitation(request.actor, found, now())
    return keep_private(page(request, "people/invitation.html", invitation=found, may=may, form=form, is_new=is_new))


def _find_tenure(request: Request, public_id: str) -> Tenure:
    require(policies.can_see_people(request.actor, request.jurisdiction))
    rows = Tenure.objects.select_related("office__institution__jurisdiction", "user")
    return get_object_or_404(rows, public_id=public_id, office__institution__jurisdiction=request.jurisdiction)


def _find_invitation(request: Request, public_id: str) -> Invitation:
    # Before looking: whether somebody was invited is private.
    require(policies.can_grant_office(request.actor, request.jurisdiction))
    rows = Invitation.objects.select_related("office__institution__jurisdiction")
    return get_object_or_404(rows, public_id=public_id, office__institution__jurisdiction=request.jurisdiction)
