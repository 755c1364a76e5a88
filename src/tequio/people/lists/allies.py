"""Allies inside the administration: what is public of them, and what the coordination notes."""

from __future__ import annotations

from operator import attrgetter
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.kit.actor import Actor
from tequio.people import policies
from tequio.people.lists.directories import ABOVE, URN, fields_and_rows
from tequio.people.models import Ally
from tequio.people.vocab import Interest
from tequio.web.lists import API, FILES, PAGE, Column, Filter, ForPrograms, Order, PublicList
from tequio.web.ways import Way


def _all_allies() -> QuerySet[Ally]:
    return Ally.objects.select_related("institution__jurisdiction", "post__merged_into")


def _post_label(ally: Ally) -> str:
    return ally.post.current.label if ally.post else ""


def _may_keep(actor: Actor, ally: Ally) -> Any:
    return policies.can_keep_allies(actor, ally.institution.jurisdiction)


def _may_publish(actor: Actor, ally: Ally) -> Any:
    return not ally.is_public and _may_keep(actor, ally)


def _may_hide(actor: Actor, ally: Ally) -> Any:
    return ally.is_public and _may_keep(actor, ally)


ALLIES = PublicList(
    name="allies",
    route="aliados",
    title=_("Directory of allies"),
    lede=_("Units of the administration that could share data: who to speak with to make an agreement."),
    empty=_("The coordination notes here the units that could share data, and publishes them one by one."),
    place="institution__jurisdiction",
    rows=lambda: _all_allies().filter(is_public=True),
    every=_all_allies,
    keeps=policies.can_keep_allies,
    columns=(
        URN,
        Column("institution", _("Institution"), value=attrgetter("institution.name"), where=PAGE | FILES),
        Column("institution", _("Its institution (urn)"), value=attrgetter("institution.urn"), where=API),
        Column("unit", pgettext_lazy("of an institution", "Unit")),
        Column("data", _("Data that it could share"), value=attrgetter("shares"), where=PAGE | FILES),
        Column("shares", _("Data that it could share"), where=API),
        Column("interest", _("Interest"), Interest, is_internal=True),
        Column("post", _("Post to speak with"), value=_post_label, is_internal=True),
        Column("note", _("Notes"), where=FILES, is_internal=True),
        Column("is_public", _("Public"), bool, is_internal=True),
    ),
    url=lambda one: one.institution.get_absolute_url(),
    searched=("unit", "shares", "institution__name", "institution__short_name", "institution__aliases"),
    filters=(Filter("interest", _("Interest"), Interest.choices, is_internal=True),),
    orders=(
        Order(_("By institution"), ("institution__name", "unit")),
        Order(_("By unit"), ("unit", "institution__name"), "unit"),
    ),
    above=ABOVE,
    buttons=(Way(_("Note an ally"), "people:add_ally", policies.can_keep_allies),),
    verbs=(
        Way(_("Correct"), "people:edit_ally", _may_keep),
        Way(_("Publish it"), "people:publish_ally", _may_publish),
        Way(_("Take it out of the public directory"), "people:publish_ally", _may_hide),
        Way(_("Delete"), "people:remove_ally", _may_publish),
    ),
    programs=ForPrograms(
        "ally",
        "A unit of the administration that could share data, once the coordination published it.",
        chain=attrgetter("institution.jurisdiction.urn"),
        page=lambda one: reverse("people:allies", args=[one.institution.jurisdiction.slug]),
    ),
    layout=fields_and_rows,
)
