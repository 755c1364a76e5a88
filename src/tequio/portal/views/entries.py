"""The pages of the menu's entries, of one place or of the whole site: something alive, and the sections."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import wraps
from typing import Any

from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_safe

from tequio.kit import clock
from tequio.kit.part import leads_on
from tequio.kit.route import address_of
from tequio.people.queries import Request
from tequio.portal import tally
from tequio.portal.queries import cloth, entries
from tequio.portal.queries.participation import list_outcomes
from tequio.portal.queries.place import NAMED
from tequio.reports.yearbook.queries import list_years
from tequio.web import navigation
from tequio.web.navigation import MenuEntry
from tequio.web.page import page
from tequio.web.ways import Link

Context = dict[str, Any]


def entry_page(entry: MenuEntry) -> Callable[[Callable[[Request], Context]], Callable[[Request], HttpResponse]]:
    """Make a view of a function that says what an entry opens with; its template bears the function's name.

    The whole site's page also names the places; where there is only one, it leads to that place's.
    """

    def decorate(read: Callable[[Request], Context]) -> Callable[[Request], HttpResponse]:
        @require_safe
        @wraps(read)
        def answer(request: Request) -> HttpResponse:
            places = [] if request.jurisdiction else entries.list_places()
            if len(places) == 1:
                return redirect(entry.locate(places[0].slug))
            return page(
                request,
                f"portal/{read.__name__}.html",
                entry=entry,
                sections=describe_sections(request, entry),
                places=[Link(one.name, entry.locate(one.slug)) for one in places] if len(places) <= NAMED else [],
                **read(request),
            )

        return answer

    return decorate


def describe_sections(request: Request, entry: MenuEntry) -> Context:
    """Return the sections of an entry that hold something; for the place's officials also the rest, and first tasks."""
    place = request.jurisdiction
    found = navigation.list_sections(place, entry)
    links = {one.route: Link(one.title, one.locate(place)) for one in found if one.locate(place) != entry.locate()}
    filled = list(_nest_sections(links))
    if place is None or getattr(request.actor, "jurisdiction_id", None) != place.pk:
        return {"filled": filled, "tasks": [], "empty": []}
    tasks = navigation.list_tasks(request.actor, place, entry)
    every = navigation.list_sections(place, entry, with_empty=True)
    return {
        "filled": filled,
        "tasks": [one.link(place) for one in tasks[: navigation.UNFOLDED]],
        "empty": [Link(one.title, one.locate(place)) for one in every if one.route not in links],
    }


def _nest_sections(links: Mapping[str, Link]) -> Iterator[Context]:
    """Put each link under that of its main section; where that is not listed, it stands alone."""
    for main in navigation.list_main_sections():
        below = [one for one in main.subsections if one.route in links]
        if main.route in links:
            yield {"link": links[main.route], "summary": main.summary, "below": [links[one.route] for one in below]}
        else:
            yield from ({"link": links[one.route], "summary": one.summary, "below": []} for one in below)


@entry_page(MenuEntry.DATA)
def open_data(request: Request) -> Context:
    """Open with the newest datasets, and the stories that were told with them."""
    place = request.jurisdiction
    return {
        "datasets": entries.list_datasets(place),
        "stories": entries.list_stories(place),
        "catalogue": address_of("catalogue:datasets", place.slug) if place else address_of("catalogue:all_datasets"),
    }


@entry_page(MenuEntry.RESULTS)
def results(request: Request) -> Context:
    """Open with this year and the last in brief, the newest reports and rulings, and what came of taking part."""
    place, at = request.jurisdiction, clock.now()
    has_years = place is not None and leads_on(address_of("reports:years", place.slug))
    years = list_years(place, at=at)[:2] if has_years else []
    return {
        "years": years,
        "description": " ".join([f"{place.name}, {years[0].year}.", *years[0].answer[:2]]) if years else "",
        "sums": None if place else cloth.add_up(tally.read_sums(at)[0]),
        "newest": entries.list_reports(place),
        "outcomes": list_outcomes(place) if place else [],
    }


@entry_page(MenuEntry.GOVERNANCE)
def governance(request: Request) -> Context:
    """Open with what this site is, the next sessions and the bodies that hold them."""
    place = request.jurisdiction
    return {
        "sessions": entries.list_next_sessions(place, clock.now()),
        "last": entries.find_last_session(place),
        "bodies": entries.list_bodies(place),
        "coordinators": entries.list_coordinators(place, clock.now()),
    }


@entry_page(MenuEntry.VERIFICATION)
def verification(_request: Request) -> Context:
    """Say how anybody can check this site."""
    return {}
