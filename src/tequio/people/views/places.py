"""A place and its rules."""

from __future__ import annotations

from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.part import every_part
from tequio.kit.policy import require
from tequio.people import actions, policies, queries
from tequio.people.forms import JurisdictionForm, PartsForm, SettingsForm
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def rules(request: Request) -> HttpResponse:
    """Tell everybody by which rules this place plays."""
    place = request.jurisdiction
    return page(
        request,
        "people/rules.html",
        place=place,
        mark=record.about(place.urn),
        week=queries.week_of(place),
        holidays=queries.holidays_of(place),
        reviewers=queries.role_names(place.reviewers),
        reviewers_of_coordination=queries.role_names(place.reviewers_of_coordination),
        unused=[one.name for one in every_part() if one.is_off(place.unused_parts)],
        may_change=policies.can_change_jurisdiction(request.actor, place),
    )


def settings(request: Request) -> HttpResponse:
    """Set the rules of this place."""
    place = request.jurisdiction
    require(policies.can_change_jurisdiction(request.actor, place))
    links = [
        Link(_("Parts of the site"), reverse("people:choose_parts", args=[place.slug])),
        Link(_("Add a state or municipality here"), reverse("people:add-jurisdiction", args=[place.slug])),
    ]
    return answer_form(
        request,
        SettingsForm(posted(request), initial=SettingsForm.initial_of(place)),
        partial(actions.change_jurisdiction, jurisdiction=place),
        title=_("Change the rules"),
        lede=_("Everybody can read these rules, and the record keeps every change."),
        links=links,
        back=Link(_("This government's rules"), reverse("people:rules", args=[place.slug])),
        done=_("The rules were changed. The change is public."),
    )


def choose_parts(request: Request) -> HttpResponse:
    """Switch on and off the parts of the site that this place may do without."""
    place = request.jurisdiction
    require(policies.can_change_jurisdiction(request.actor, place))
    return answer_form(
        request,
        PartsForm(posted(request), place=place),
        partial(actions.choose_parts, jurisdiction=place),
        title=_("Parts of the site"),
        lede=_(
            "Plans, commitments, milestones, evidence, questions and the public record are always here. "
            "Use as much of the rest as you need: what you switch off is hidden and kept, and comes back as it was."
        ),
        back=Link(_("Change the rules"), reverse("people:settings", args=[place.slug])),
        done=_("This government's pages show only the parts that it uses."),
    )


def add_jurisdiction(request: Request) -> HttpResponse:
    """Found a jurisdiction inside this one; whoever founds it looks after it until it has a coordination."""
    parent = request.jurisdiction
    require(policies.can_found_jurisdiction(request.actor, parent))
    return answer_form(
        request,
        JurisdictionForm(posted(request), initial={"time_zone": parent.time_zone}),
        partial(actions.create_jurisdiction, parent=parent),
        title=_("Add a state or municipality within %(place)s") % {"place": parent.name},
        lede=_(
            "It has its own plans, institutions, people and rules. "
            "You look after it until it has a coordination of its own."
        ),
        warnings=[
            Link(
                _("It is public at once and cannot be removed. Its address and its order of government never change."),
                "",
            )
        ],
        button=_("Add the state or municipality"),
        back=Link(_("Change the rules"), reverse("people:settings", args=[parent.slug])),
        done=_("Added. Now add the institution that coordinates it and invite somebody."),
        then=lambda founded: redirect("people:add-institution", founded.slug),
    )
