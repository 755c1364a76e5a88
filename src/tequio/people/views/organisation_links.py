"""What an organisation does with its private link, and what coordination decides."""

from __future__ import annotations

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.defaultfilters import yesno
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people import actions, policies, queries
from tequio.people.forms import AnswerForm, DecideForm, OrganisationForm
from tequio.people.models import Organisation
from tequio.people.queries import Request
from tequio.people.vocab import PriorityGroup, Scope
from tequio.web.forms import posted
from tequio.web.page import keep_private, page


def organisation_link(request: Request, token: str) -> HttpResponse:
    """Show an organisation its registration, to confirm and to correct."""
    found = _find_organisation(request, token)
    form = OrganisationForm(posted(request), initial=OrganisationForm.initial_of(found))
    if form.is_valid():
        with form.showing_refusals():
            actions.edit_organisation(
                organisation=found, told=form.field_values(), token=token, actor=request.actor, at=now()
            )
            messages.success(request, _("Saved. The coordination reads it before it is public."))
            return keep_private(redirect("people:organisation_link", request.jurisdiction.slug, token))
    return keep_private(page(request, "people/organisation_link.html", form=form, organisation=found, token=token))


@require_POST
def confirm_organisation(request: Request, token: str) -> HttpResponse:
    """Confirm a registration."""
    found = _find_organisation(request, token)
    actions.confirm_organisation(organisation=found, token=token, actor=request.actor, at=now())
    messages.success(request, _("Confirmed. The coordination will read your registration and answer by email."))
    return keep_private(redirect("people:organisation_link", request.jurisdiction.slug, token))


@require_POST
def withdraw_organisation(request: Request, token: str) -> HttpResponse:
    """Leave the mapping and erase what was said."""
    found = _find_organisation(request, token)
    actions.withdraw_organisation(organisation=found, token=token, actor=request.actor, at=now())
    messages.success(request, _("Your organisation left the mapping, and what it said is erased."))
    return redirect("people:organisations", request.jurisdiction.slug)


def answer_message(request: Request, token: str) -> HttpResponse:
    """Answer a message that came through the site."""
    relay = queries.relay_by_token(token)
    if relay is None or relay.place.pk != request.jurisdiction.pk:
        raise Http404
    form = AnswerForm(posted(request))
    may = policies.can_answer_relay(request.actor, relay)
    if may and form.is_valid():
        with form.showing_refusals():
            actions.answer_relay(relay=relay, **form.cleaned_data, actor=request.actor, at=now())
            messages.success(request, _("Your answer is on its way."))
            return keep_private(redirect("people:answer_message", request.jurisdiction.slug, token))
    return keep_private(page(request, "people/message_answer.html", form=form, relay=relay, may=may))


def organisations_waiting(request: Request) -> HttpResponse:
    """List what waits for a decision."""
    require(policies.can_moderate_organisations(request.actor, request.jurisdiction))
    waiting = queries.organisations_waiting(request.jurisdiction)
    return page(request, "people/organisations_waiting.html", waiting=waiting)


def decide_organisation(request: Request, public_id: str) -> HttpResponse:
    """Publish what an organisation sent, or return it with a reason."""
    require(policies.can_moderate_organisations(request.actor, request.jurisdiction))
    rows = Organisation.objects.select_related("jurisdiction")
    found = get_object_or_404(rows, public_id=public_id, jurisdiction=request.jurisdiction)
    form = DecideForm(posted(request), initial={"seen": found.content_sha256})
    if form.is_valid():
        with form.showing_refusals():
            _apply_decision(request, found, **form.cleaned_data)
            messages.success(request, _("Decided. The organisation will receive an email."))
            return redirect("people:organisations_waiting", request.jurisdiction.slug)
    back = reverse("people:organisations_waiting", args=[request.jurisdiction.slug])
    return page(
        request,
        "people/organisation_decide.html",
        form=form,
        organisation=found,
        told=_describe_organisation(found),
        may=policies.can_decide_organisation(request.actor, found),
        judges=queries.deciders_of(found, now()),
        back=back,
    )


def _apply_decision(request: Request, organisation: Organisation, *, decision: str, seen: str, reason: str) -> None:
    if decision == "publish":
        actions.publish_organisation(organisation=organisation, seen=seen, actor=request.actor, at=now())
    else:
        actions.return_organisation(organisation=organisation, reason=reason, actor=request.actor, at=now())


@require_POST
def remove_organisation(request: Request, public_id: str) -> HttpResponse:
    """Take an organisation out of the mapping, as coordination."""
    require(policies.can_moderate_organisations(request.actor, request.jurisdiction))
    found = get_object_or_404(Organisation, public_id=public_id, jurisdiction=request.jurisdiction)
    actions.withdraw_organisation(organisation=found, actor=request.actor, at=now())
    messages.success(request, _("The organisation left the mapping."))
    return redirect("people:organisations", request.jurisdiction.slug)


def _describe_organisation(organisation: Organisation) -> list[tuple[str, str]]:
    """Return what an organisation says of itself, or wants to say from now on, in words."""
    said = OrganisationForm.initial_of(organisation)
    groups = [str(dict(PriorityGroup.choices).get(one, one)) for one in said["groups"]]
    return [
        (_("Name"), said["name"]),
        (_("Scope"), str(Scope(said["scope"]).label)),
        (_("What it does"), said["about"]),
        (_("Topics"), said["topics"]),
        (_("Priority groups that it works with"), "\n".join(groups)),
        (_("Gender perspective"), str(yesno(said["has_gender_focus"], _("Yes,No")))),
        (_("How it would like to collaborate"), said["framework"]),
        (_("Web page"), said["website"]),
        (_("Contact point"), said["contact_label"]),
        (_("It agrees to publish its e-mail"), str(yesno(said["shows_contact"], _("Yes,No")))),
    ]


def _find_organisation(request: Request, token: str) -> Organisation:
    found = queries.organisation_by_token(token)
    if found is None or found.jurisdiction_id != request.jurisdiction.pk:
        raise Http404
    return found
