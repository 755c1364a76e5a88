"""The mapping of organisations: open to read, to register in and to write through."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _

from tequio.kit.clock import now
from tequio.people import actions, policies, queries
from tequio.people.forms import LinkForm, MessageForm, RegisterForm
from tequio.people.lists import ORGANISATIONS
from tequio.people.models import Jurisdiction, Organisation
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form, keep_for_later


def organisation(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show a published organisation."""
    found = _find_organisation(request, public_id)
    if request.path != found.get_absolute_url():
        return redirect(found, permanent=True)
    may_remove, mark = (
        policies.can_moderate_organisations(request.actor, request.jurisdiction),
        record.about(request.jurisdiction.urn),
    )
    return page(request, "people/organisation.html", organisation=found, may_remove=may_remove, mark=mark)


def register_organisation(request: Request) -> HttpResponse:
    """Take a registration from anybody: a mail asks to confirm it."""
    form = RegisterForm(posted(request))
    if form.is_valid():
        if wait := _find_wait(request, "register", form.cleaned_data["contact_email"]):
            return keep_for_later(request, form, "people/organisation_register.html", seconds=wait)
        if form.is_trapped:
            return redirect("people:organisation_sent", request.jurisdiction.slug)
        with form.showing_refusals():
            actions.register_organisation(
                jurisdiction=request.jurisdiction,
                told=form.field_values(),
                contact_email=form.cleaned_data["contact_email"],
                actor=request.actor,
                at=now(),
            )
            return redirect("people:organisation_sent", request.jurisdiction.slug)
    return page(request, "people/organisation_register.html", form=form)


def organisation_sent(request: Request) -> HttpResponse:
    """Say that a mail is on its way; the same for whoever was refused as a robot."""
    return page(request, "people/organisation_sent.html")


def lost_link(request: Request) -> HttpResponse:
    """Send the private link again; the answer is the same whoever asks."""
    form, place = LinkForm(posted(request)), request.jurisdiction
    if form.is_valid() and (wait := _find_wait(request, "link", form.cleaned_data["email"])):
        return rate.answer_too_many(request, seconds=wait)
    return answer_form(
        request,
        form,
        partial(_send_links, place),
        title=_("Get the private link of your organisation again"),
        button=_("Send me the link"),
        back=ORGANISATIONS.link(request),
        then=lambda _sent: redirect("people:organisation_sent", place.slug),
    )


def _send_links(place: Jurisdiction, *, email: str, **by: Any) -> None:
    for one in queries.organisations_at(place, email):
        actions.ask_organisation_link(organisation=one, **by)


def write_to(request: Request, public_id: str) -> HttpResponse:
    """Write to an organisation through the site: neither side sees the other's address."""
    found = _find_organisation(request, public_id)
    form = MessageForm(posted(request))
    if form.is_valid():
        wait = rate.HOUR if rate.is_spent(request, "write", most=5) else 0
        if not wait and rate.is_spent(request, "written", most=20, seconds=rate.DAY, who=found.public_id):
            wait = rate.DAY
        if wait:
            template = "people/organisation_write.html"
            return keep_for_later(request, form, template, seconds=wait, organisation=found)
        with form.showing_refusals():
            if not form.is_trapped:
                actions.write_to_organisation(organisation=found, **form.cleaned_data, actor=request.actor, at=now())
            messages.success(request, _("Your message is on its way. The answer will reach you by email."))
            return redirect(found)
    return page(request, "people/organisation_write.html", form=form, organisation=found)


def _find_wait(request: Request, what: str, email: str) -> int:
    """Return how long whoever asks for a letter has to wait; 0 if it may leave.

    An address has its day's share of letters from here, because whoever asks may not be whoever reads.
    """
    if rate.is_spent(request, what, most=5):
        return rate.HOUR
    return rate.DAY if rate.is_spent(request, "letters", most=10, seconds=rate.DAY, who=email.lower()) else 0


def _find_organisation(request: Request, public_id: str) -> Organisation:
    return get_object_or_404(queries.published_organisations(), public_id=public_id, jurisdiction=request.jurisdiction)
