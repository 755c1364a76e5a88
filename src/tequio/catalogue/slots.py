"""What this room and its subjects say in the pages of others."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.ckan import slots as ckan
from tequio.catalogue.erasure import slots as erasure
from tequio.catalogue.explorer import slots as explorer
from tequio.catalogue.finding.slots import fill_finding
from tequio.catalogue.harvest.slots import fill_harvest
from tequio.catalogue.inventory import slots as inventory
from tequio.catalogue.lists import DATASETS, VERSIONS
from tequio.catalogue.machines import slots as machines
from tequio.catalogue.maps.slots import fill_maps
from tequio.catalogue.planning import slots as planning
from tequio.catalogue.policies.datasets import can_draft_datasets
from tequio.catalogue.queries import texts
from tequio.catalogue.queries.places import PART_CODE
from tequio.catalogue.route import slots as route
from tequio.catalogue.uploads import slots as uploads
from tequio.catalogue.usage.slots import fill_usage
from tequio.contributions import queries as contributions
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.part import Part, parts
from tequio.people import queries as people
from tequio.people.queries import Ability
from tequio.record import queries as record

PART = Part(
    PART_CODE,
    _("Open data"),
    _("Publish datasets, measure their quality and learn which data people ask for."),
    (
        "datos",
        "capas",
        "catalog",
        "oai",
        "versiones-de-datos",
        "planes-de-publicacion",
        *inventory.ROUTES,
        *ckan.ROUTES,
    ),
    lambda place: place.datasets.exists() or place.publication_plans.exists() or inventory.holds_inventory(place),
)


def fill() -> None:
    """Speak in the slots of the rooms below."""
    parts.add(lambda: [PART])
    _fill_datasets()
    uploads.fill_uploads()
    explorer.fill_explorer()
    erasure.fill_erasure()
    fill_finding()
    fill_maps()
    fill_harvest()
    fill_usage()
    ckan.fill_ckan()
    machines.fill_machines()
    route.fill_route()
    inventory.fill_inventory()
    planning.fill_planning()


def _fill_datasets() -> None:
    lists = (DATASETS, VERSIONS)
    record.resolvers.add(texts.resolve_datasets)
    contributions.responsible.add(texts.find_publishers)
    dictionaries.add(lambda: [field for one in lists for field in one.fields])
    open_tables.add(lambda: [one.open_table(part=PART.code) for one in lists])
    publishing = _("Publish, withdraw and erase the datasets of their institution")
    people.abilities.add(lambda: [Ability(publishing, can_draft_datasets, PART.code)])
