"""What this room says in the pages of others."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.files import queries as files
from tequio.jobs import queries as jobs
from tequio.kit import cache, finding
from tequio.kit.actor import Actor
from tequio.kit.dataset import OpenTable, open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.language import paired_words
from tequio.kit.part import Part, list_off, parts
from tequio.kit.slot import unused_apps
from tequio.people import policies, queries, tasks
from tequio.people.electoral import slots as electoral
from tequio.people.lists import APPROACHES, LISTS
from tequio.people.models import Ally, Jurisdiction, place_at_hand
from tequio.people.oversight import slots as oversight
from tequio.people.privacy import slots as privacy
from tequio.people.queries.findable import findable_directory
from tequio.people.rights import slots as rights
from tequio.people.terms import slots as terms
from tequio.people.vocab import DEFAULT_ROLES
from tequio.record import queries as record
from tequio.record.queries import beside
from tequio.web.letters import site_names

PARTS = (
    Part(
        "allies",
        gettext_lazy("Directory of allies"),
        gettext_lazy("Know which units of the administration could share data, and with whom to speak."),
        ("aliados",),
        lambda place: Ally.objects.filter(institution__jurisdiction=place).exists(),
    ),
    Part(
        "organisations",
        gettext_lazy("Mapping of organisations"),
        gettext_lazy("Let organisations of civil society register, so that anybody may write to them."),
        ("organizaciones",),
        lambda place: place.organisations.exists(),
    ),
    Part(
        "networks",
        gettext_lazy("Agents of change"),
        gettext_lazy("Follow which organisations each network of volunteers approached, and what came of it."),
        ("agentes-de-cambio",),
        lambda place: place.networks.exists(),
    ),
    Part(
        "leaders",
        gettext_lazy("Neighbourhood leaders"),
        gettext_lazy("Keep, in private and with their consent, how to reach people who know their neighbourhood."),
        ("lideres-vecinales",),
        lambda place: place.leaders.exists(),
    ),
)


def _describe_place() -> object:
    place = place_at_hand.get()
    return place and [getattr(place, field.attname) for field in place._meta.concrete_fields]


def _find_unused(apps: set[str]) -> set[str]:
    """Keep the apps without rows, and those that are off in the place of the page or, outside one, everywhere."""
    if not (used := cache.Results().apps_with_rows):
        return set()
    place = place_at_hand.get()
    return apps - (set(used) - (list_off(place.unused_parts) if place else cache.cached(_list_off_everywhere)))


def _list_off_everywhere() -> set[str]:
    chosen = Jurisdiction.objects.order_by().values_list("unused_parts", flat=True).distinct()
    return set.intersection(*map(list_off, chosen or [()]))


def fill() -> None:
    """Speak in the slots of the rooms below."""
    cache.contexts.add(_describe_place)
    unused_apps.add(_find_unused)
    parts.add(lambda: PARTS)
    paired_words.add(lambda: [(es, en) for _code, es, en, _is_official in DEFAULT_ROLES])
    record.resolvers.add(queries.resolve_urns)
    beside.offered.add(erasure_links)
    files.visibility.add(queries.logos_visible)
    jobs.timetables.add(tasks.timetable)
    site_names.add(queries.name_site)
    finding.sources.add(findable_directory)
    dictionaries.add(lambda: [field for one in (*LISTS, APPROACHES) for field in one.fields])
    open_tables.add(directory_tables)
    electoral.fill()
    oversight.fill()
    privacy.fill()
    rights.fill()
    terms.fill()


def directory_tables() -> list[OpenTable]:
    """Return the directories for the download of everything; the approaches of all networks make one table."""
    part_of = {route: part.code for part in PARTS for route in part.routes}
    approaches = replace(
        APPROACHES,
        finds=lambda place, **_asked: list(APPROACHES.rows().filter(network__jurisdiction=place).order_by("pk")),
        url=lambda one: one.network.get_absolute_url(),
    )
    return [*(one.open_table(part=part_of.get(one.route, "")) for one in LISTS), approaches.open_table(part="networks")]


def erasure_links(actor: Actor, row: Any) -> list[tuple[str, str]]:
    """Return the way to erase what an entry of the record keeps apart, for whoever may."""
    if actor.is_visitor or not policies.can_erase_entry(actor, queries.place_called(row.tenant)):
        return []
    return [(_("Erase personal data"), reverse("people:erase-entry", args=[row.event_id]))]
