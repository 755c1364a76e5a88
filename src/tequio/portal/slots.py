"""What the front pages say in the pages below."""

from __future__ import annotations

from typing import Any

from django.http import HttpRequest
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.erasure.queries import quoting_tables
from tequio.jobs import queries as jobs
from tequio.kit import finding
from tequio.kit.aspect import Aspect
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries, in_files
from tequio.kit.part import leads_on
from tequio.kit.route import address_of
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer
from tequio.portal import dataset, delays, index
from tequio.portal.dataset import PLACES
from tequio.portal.exports import GROUP_FIELDS
from tequio.portal.queries.findable import findable_places
from tequio.web import large, page


def fill() -> None:
    """Speak in the slots of the rooms below."""
    finding.sources.add(findable_places)
    finding.erased.add(index.forget_things)
    dictionaries.add(lambda: in_files("compromisos-por-grupo.csv", GROUP_FIELDS))
    page.place_aspects.add(groups_aspect)
    open_tables.add(lambda: [PLACES])
    quoting_tables.add(lambda: ["portal_findable", "portal_spelling", "portal_words"])
    large.states.add(dataset.describe_state)
    large.taken_back.add(dataset.count_taken_back)
    jobs.chores.add(dataset.Sweeper().sweep_downloads)
    page.menu.add(menu)
    page.footer.add(footer)
    dictionaries.add(lambda: [*delays.FIELDS, *delays.STEP_FIELDS])


def menu(request: HttpRequest) -> list[tuple[Any, str]]:
    """Return the main menu: the place, its plans, the open data, the record, and the way in."""
    actor = getattr(request, "actor", None)
    place = getattr(request, "jurisdiction", None)
    if place is None and isinstance(actor, Officer):
        place = actor.office.institution.jurisdiction
    rows: list[tuple[Any, str]] = []
    if place is not None:
        rows.append((_("Commitments"), address_of("tracking:plans", place.slug)))
    here = [place.slug] if place is not None else []
    if leads_on(catalogue := address_of("catalogue:datasets" if here else "catalogue:all_datasets", *here)):
        rows.append((_("Data"), catalogue))
    rows.append((_("Public record"), address_of("record:feed")))
    rows.append((_("Search"), address_of("portal:search_place" if here else "portal:search", *here)))
    if isinstance(actor, Officer):
        rows.append((_("My desk"), address_of("portal:desk")))
    if actor is not None and getattr(actor, "user", None) is not None:
        rows.append((_("My account"), address_of("people:account")))
    else:
        rows.append((_("Sign in"), address_of("account_login")))
    return rows


def footer(request: HttpRequest) -> list[tuple[Any, str]]:
    """Return the link of every page's foot by which people and programs find everything public."""
    return [(_("Open data"), address_of("portal:data"))]


def groups_aspect(place: Jurisdiction) -> Aspect:
    """Lead from the front page of a place to its commitments by group."""
    says = _("Which commitments name them, and whether they were kept.")
    return Aspect(
        _("What was promised to groups in vulnerability"), says, address_of("portal:groups_place", place.slug)
    )
