"""What campaigns say to the electoral guard, the desk, the search and the front page of outreach."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.copies.queries import Citation, citations
from tequio.gatherings.queries import Panel
from tequio.jobs.queries import timetables
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.duty import Duty
from tequio.kit.urn import parse
from tequio.outreach.campaigns import queries, tasks
from tequio.outreach.campaigns.lists import BULLETINS, CAMPAIGNS, LAUNCHES
from tequio.outreach.campaigns.models import Bulletin, Campaign, Launch
from tequio.outreach.queries import items_of, panels, published_items, read_items
from tequio.outreach.vocab import State
from tequio.people.electoral.queries import Outlet, outlets
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer, duties
from tequio.people.vocab import COORDINATION

NEWEST = 3
_BULLETINS = Outlet(
    "bulletin",
    BULLETINS.title,
    queries.guarded_bulletins,
    queries.describe_bulletin,
    pages={"outreach:draft_bulletin"},
    standing=Q(is_scheduled=True),
)
_LAUNCHES = Outlet(
    "launch",
    _("Press release"),
    lambda place, _day: items_of(Launch).filter(jurisdiction=place),
    queries.describe_launch,
    pages={"outreach:draft_launch"},
    standing=Q(pk=None),
)
# What the search finds, with the field that holds its words.
_FOUND = {"campaign": "objective", "bulletin": "text", "launch": "release"}


def fill() -> None:
    """Speak in the slots of the rooms below."""
    outlets.add(lambda: _BULLETINS, lambda: _LAUNCHES)
    timetables.add(tasks.timetable)
    duties.add_if_used(list_unreleased)
    panels.add(show_newest)
    kinds = {"outreach": (_("Spreading the word"), 7)}
    finding.sources.add(lambda: finding.Source(kinds=kinds, read=_read_told, under=_keep_told, every=_list_told))
    citations.add(lambda: [Citation(published_items(Bulletin), "link")])


def list_unreleased(officer: Officer, at: datetime) -> Sequence[Duty]:
    """Tell the coordination what was scheduled and did not go out on its day."""
    if officer.role != COORDINATION:
        return []
    place, kind = officer.office.institution.jurisdiction, str(_("Spreading the word"))
    return [
        Duty(f"{one.urn}:release", kind, one.title, one.get_absolute_url(), one.on, _("It did not go out"))
        for one in items_of(Bulletin).filter(jurisdiction=place, is_scheduled=True, on__lt=place.day_of(at))
    ]


def show_newest(place: Jurisdiction, actor: Actor, at: datetime) -> Panel:
    """Return a card for each list, with its newest items."""
    cards = [
        (one.aspect(place), one.rows().filter(jurisdiction=place).order_by(*one.orders[0].fields)[:NEWEST])
        for one in (BULLETINS, CAMPAIGNS, LAUNCHES)
    ]
    return Panel(2, "outreach/campaigns/_cards.html", {"cards": cards})


def _keep_told(*urns: str) -> Iterator[str]:
    return (one for one in urns if parse(one).kind in _FOUND)


def _list_told() -> Iterator[str]:
    return (one.urn for kind in (Campaign, Bulletin, Launch) for one in published_items(kind).iterator())


def _read_told(urns: Iterable[str]) -> Iterator[finding.Document]:
    for one in read_items(urns):
        if one.kind in _FOUND and one.state == State.PUBLISHED:
            text, place, url = getattr(one, _FOUND[one.kind]), one.jurisdiction, one.get_absolute_url()
            yield finding.Document(one.urn, "outreach", one.urn, str(one), text, url, place.pk, place.name)
