"""What the front pages say in the pages below."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.catalogue.erasure.queries import quoting_tables
from tequio.files import queries as files
from tequio.jobs import queries as jobs
from tequio.kit import finding
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries, in_files
from tequio.kit.part import list_off
from tequio.kit.route import address_of
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_change_jurisdiction
from tequio.people.queries import Officer
from tequio.portal import dataset, delays, index
from tequio.portal.dataset import PLACES
from tequio.portal.exports import GROUP_FIELDS
from tequio.portal.policies import can_change_cover
from tequio.portal.queries.covers import find_cover, show_cover_files
from tequio.portal.queries.findable import findable_places
from tequio.portal.queries.tour import has_town, list_real_places
from tequio.portal.vocab import DEMO_RETOLD, DEMO_TOWN
from tequio.web import large, page, process
from tequio.web.navigation import MAIN_ENTRIES, SITE, MenuEntry, find_entry, group_tasks
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots of the rooms below."""
    finding.sources.add(findable_places)
    finding.erased.add(index.forget_things)
    dictionaries.add(lambda: in_files("compromisos-por-grupo.csv", GROUP_FIELDS))
    open_tables.add(lambda: [PLACES])
    quoting_tables.add(lambda: ["portal_findable", "portal_spelling", "portal_words"])
    process.covers.add(describe_cover)
    files.visibility.add(show_cover_files)
    large.states.add(dataset.describe_state)
    large.taken_back.add(dataset.count_taken_back)
    jobs.chores.add(dataset.Sweeper().sweep_downloads)
    page.menu.add(menu)
    page.header.add(describe_header)
    page.header.add(describe_tasks)
    page.header.add(describe_demo)
    page.footer.add(footer)
    dictionaries.add(lambda: [*delays.FIELDS, *delays.STEP_FIELDS])


def describe_cover(request: Any, subject: str) -> process.Cover:
    """Give the head of a process its picture, and the coordination the way to change it."""
    named, place = parse(subject), request.jurisdiction
    url = address_of("portal:cover", place.slug, named.kind, named.id) if can_change_cover(request.actor, place) else ""
    found = find_cover(subject)
    return process.Cover(found.file, found.width, found.height, url) if found else process.Cover(edit_url=url)


def menu(request: HttpRequest) -> list[tuple[Any, str]]:
    """Return the five entries: those of the page's place, of an officer's own, or of the whole site."""
    slug = _find_slug(request)
    return [(one.label, one.locate(slug)) for one in MAIN_ENTRIES]


def describe_header(request: HttpRequest) -> dict[str, Any]:
    """Say which entry a page belongs to, where its search box leads, and the links of the line above the menu."""
    actor, place, slug = getattr(request, "actor", None), getattr(request, "jurisdiction", None), _find_slug(request)
    entry = find_entry(request.path, in_place=place is not None)
    links: list[tuple[Any, str]] = []
    if getattr(place, "has_others", False):
        everywhere = entry.locate() + "#places" if entry in MAIN_ENTRIES[1:] else "/"
        links.append((_("Other states and municipalities"), everywhere))
    if isinstance(actor, Officer) and not _find_own_place(request):
        links.append((_("My to-do list"), address_of("portal:desk")))
    if getattr(actor, "user", None) is not None:
        links.append((_("My account"), address_of("people:account")))
    else:
        links.append((_("Sign in"), address_of("account_login")))
    here = entry.locate(place.slug if place else "") if entry else ""
    search = address_of("portal:search_place", slug) if slug else address_of("portal:search")
    has_search = request.path == search or (entry is MenuEntry.COMMITMENTS and request.path == here)
    return {
        "entry": entry.locate(slug) if entry else "",
        "is_top": request.path == here,
        "search": "" if has_search else search,
        "links": links,
    }


def describe_tasks(request: Any) -> dict[str, Any]:
    """Give an official her menu, on every page but those of other places. Only the desk spends queries on it."""
    if not (place := _find_own_place(request)):
        return {}
    desk, parts = address_of("portal:desk"), None
    if (off := len(list_off(place.unused_parts))) and can_change_jurisdiction(request.actor, place):
        said = ngettext(
            "%(n)s part of the site is switched off: see what it is for",
            "%(n)s parts of the site are switched off: see what they are for",
            off,
        )
        parts = Link(said % {"n": off}, address_of("people:choose_parts", place.slug))
    tasks = partial(group_tasks, request.actor, place, by_role=request.path != desk)  # the template calls it
    return {"desk": desk, "tasks": tasks, "parts": parts}


def _find_own_place(request: HttpRequest) -> Jurisdiction | None:
    """Return the place of an official, unless the page is another's."""
    actor, place = getattr(request, "actor", None), getattr(request, "jurisdiction", None)
    if not isinstance(actor, Officer):
        return None
    if place is None:
        return actor.office.institution.jurisdiction
    return place if place.pk == actor.jurisdiction_id else None


def describe_demo(request: HttpRequest) -> dict[str, Any]:
    """Give the demo's band what is true of this page, and its front page the way to the town and to the others."""
    if not has_town():
        return {}
    tour, town_url = (_("Take the tour"), address_of("portal:tour")), address_of("portal:place", DEMO_TOWN)
    says = _say_what_is_invented(request)
    return {"demo": {"says": says, "tour": tour, "town_url": town_url, "real_places": list_real_places}}


def _say_what_is_invented(request: HttpRequest) -> str:
    """Vouch only for the pages that retell a real plan: on any other, a sample may be part of a total."""
    slug, match = getattr(getattr(request, "jurisdiction", None), "slug", ""), request.resolver_match
    if slug == DEMO_TOWN:
        return _("This town and all that happens in it are invented.")
    if slug and match and match.namespace == "observatory":
        return _("These governments and their results are invented, though the states are real. Do not quote them.")
    if slug == "nl" and match and match.view_name == "training:workshops":
        return _("Not official. Attendance is invented for all but one of these workshops: do not quote it.")
    retold = {
        "gto": _("Not official. The plan comes from minutes that give no deadlines: those shown are invented."),
        "mx": _("Not official. Of this plan, only commitment 13 is here, as its document tells it."),
        "nl": _("Not official. Of this plan, only two commitments are here, as their documents tell them."),
    }
    if match and slug in retold and (match.view_name in DEMO_RETOLD or (slug, match.namespace) == ("gto", "tracking")):
        return retold[slug] + " " + _("The rest includes samples.")
    return _("Not official. The figures and texts here include invented samples: do not quote them.")


def footer(request: HttpRequest) -> list[tuple[Any, str]]:
    """Return the links of every page's foot: what this site is, how to check it, and all that it publishes."""
    slug = _find_slug(request)
    return [
        (_("What this site is"), MenuEntry.GOVERNANCE.locate(slug)),
        (MenuEntry.VERIFICATION.label, MenuEntry.VERIFICATION.locate(slug)),
        (_("Downloads and API"), address_of("portal:data")),
    ]


def _find_slug(request: HttpRequest) -> str:
    actor, place = getattr(request, "actor", None), getattr(request, "jurisdiction", None)
    if place is None and isinstance(actor, Officer) and not request.path.startswith(f"/{SITE}/"):
        place = actor.office.institution.jurisdiction
    return place.slug if place else ""
