"""Appearances in the media, offered to whoever fills in an indicator, and told to the electoral guard."""

from __future__ import annotations

from datetime import date

from django.db.models import Q

from tequio.copies.queries import Citation, citations
from tequio.gatherings.queries import Panel
from tequio.kit.part import keep_used
from tequio.kit.requirement import Showing
from tequio.outreach.media.lists import APPEARANCES
from tequio.outreach.media.models import Appearance
from tequio.outreach.queries import items_of, panels, published_items
from tequio.people.electoral.queries import Outgoing, Outlet, outlets
from tequio.plans.models import Commitment
from tequio.tracking.queries.counts import Counted, counters

# A government that repeats a headline about itself promotes itself.
_HEADLINES = Outlet(
    "appearance",
    APPEARANCES.title,
    lambda place, _day: items_of(Appearance).filter(jurisdiction=place),
    lambda one: Outgoing(
        place=one.jurisdiction,
        subject=one.urn,
        title=one.title,
        url=one.get_absolute_url(),
        read=lambda: [one.outlet, one.link],
    ),
    pages={"outreach:draft_appearance"},
    standing=Q(pk=None),
)


def fill() -> None:
    """Speak in the slots below."""
    panels.add(lambda place, _actor, _at: Panel(30, "outreach/_way.html", {"way": APPEARANCES.aspect(place)}))
    outlets.add(lambda: _HEADLINES)
    counters.add(count_appearances)
    citations.add(lambda: [Citation(published_items(Appearance), "link")])


def count_appearances(commitment: Commitment, first: date, last: date) -> list[Counted]:
    """Count the published appearances of a commitment between two days."""
    rows = published_items(Appearance).filter(commitment=commitment, appeared_on__range=(first, last))
    sources = keep_used(
        Showing(f"{one.outlet}: {one}", one.get_absolute_url(), one.appeared_on)
        for one in rows.order_by("appeared_on", "pk")
    )
    return [Counted(APPEARANCES.title, sources, None)] if sources else []
