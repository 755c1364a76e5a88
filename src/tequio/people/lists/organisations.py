"""The mapping of organisations, and whom the networks of agents of change approached."""

from __future__ import annotations

from datetime import date
from operator import attrgetter
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.people import policies, queries
from tequio.people.lists.directories import ABOVE, URN, fields_and_rows
from tequio.people.models import Approach, Organisation
from tequio.people.vocab import OutreachResult, PriorityGroup, Scope
from tequio.web.lists import API, DATA, FILES, PAGE, Column, Filter, ForPrograms, Order, PublicList
from tequio.web.ways import Way

ORGANISATIONS = PublicList(
    name="organisations",
    route="organizaciones",
    title=_("Mapping of organisations"),
    lede=_("Organisations of civil society that work with open government. Anybody may write to them."),
    empty=_("Register yours: it takes five minutes and needs no account."),
    rows=queries.published_organisations,
    columns=(
        URN,
        Column("name", _("Organisation"), meaning=_("Name")),
        Column("scope", _("Scope"), Scope, meaning=_("How far it works: national, state or local")),
        Column("about", _("What it does"), where=DATA),
        Column("topics", _("Topics"), list[str]),
        Column(
            "groups",
            _("Groups"),
            list[str],
            cell=attrgetter("group_names"),
            meaning=_("Priority groups: a code, or the organisation's own words"),
        ),
        Column(
            "has_gender_focus",
            _("Gender perspective"),
            bool,
            meaning=_("Whether it works with a gender perspective"),
        ),
        Column("is_interested", _("Whether it is interested in open government"), bool, where=DATA),
        Column("framework", _("How it would like to collaborate"), where=DATA),
        Column("website", _("Web page"), where=DATA),
        Column("contact", _("Its contact point, as a role"), value=attrgetter("contact_label"), where=FILES),
        Column(
            "contact_email",
            _("E-mail, only if the organisation agreed to publish it"),
            value=lambda one: one.contact_email if one.shows_contact else "",
            where=FILES,
        ),
    ),
    url=Organisation.get_absolute_url,
    searched=("name", "about", "topics", "groups"),
    filters=(
        Filter("scope", _("Scope"), Scope.choices),
        Filter("group", _("Priority group"), PriorityGroup.choices, field="groups"),
        Filter("gender", _("Gender perspective"), field="has_gender_focus"),
        Filter("interested", _("Interested in open government"), field="is_interested"),
    ),
    orders=(Order(_("By name"), ("name",)), Order(_("By scope"), ("scope", "name"), "scope")),
    above=ABOVE,
    buttons=(
        Way(_("Register your organisation"), "people:register_organisation"),
        Way(_("Registrations to decide"), "people:organisations_waiting", policies.can_moderate_organisations),
    ),
    programs=ForPrograms(
        "organisation",
        "An organisation of the published mapping, in its own words. Write to it through its page.",
        chain=attrgetter("jurisdiction.urn"),
    ),
    layout=fields_and_rows,
)


def _may_keep(actor: Actor, approach: Approach) -> Any:
    return policies.can_keep_networks(actor, approach.network.jurisdiction)


def _find_approaches(_place: Any, **asked: Any) -> list[Approach]:
    return queries.approaches_of(**asked)


APPROACHES = PublicList(
    name="network",
    route="acercamientos",
    title=_("Organisations approached"),
    lede=_("Whom the networks of agents of change approached, and what came of it. Only those that joined are named."),
    empty=_("Nobody was approached yet."),
    place="network__jurisdiction",
    rows=queries.approaches,
    finds=_find_approaches,
    keeps=policies.can_keep_networks,
    columns=(
        URN,
        Column("network", _("Network of agents of change"), value=attrgetter("network.name"), where=FILES),
        Column("network", _("Through which network (urn)"), value=attrgetter("network.urn"), where=API),
        Column("role", _("Role"), meaning=_("Role of whoever approached it")),
        Column("state", _("State of the country")),
        Column(
            "organisation",
            _("Organisation"),
            value=attrgetter("known_name"),
            cell=lambda one: one.known_name or _("An organisation"),
            meaning=_("Organisation, only if it joined"),
            is_title=True,
        ),
        Column("on", _("Day of the approach, if known"), date | None, attrgetter("happened_on"), where=FILES),
        Column("happened_on", _("Day"), date | None, where=API | PAGE),
        Column(
            "result",
            _("Result"),
            OutreachResult,
            meaning=_("planned, approached, interested, joined or declined"),
        ),
    ),
    filters=(
        Filter("state", _("State of the country"), ()),
        Filter("result", _("Result"), OutreachResult.choices),
    ),
    orders=(Order(_("By state")), Order(_("By result"), word="result")),
    verbs=(
        Way(_("Correct"), "people:edit_approach", _may_keep, ("network.public_id", "public_id")),
        Way(_("Remove"), "people:remove_approach", _may_keep, ("network.public_id", "public_id")),
    ),
    programs=ForPrograms(
        "approach",
        "One organisation that was approached.",
        many="approaches",
        chain=attrgetter("network.jurisdiction.urn"),
        page=lambda one: one.network.get_absolute_url(),
    ),
    layout=fields_and_rows,
)
