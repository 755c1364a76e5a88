"""Reads of calendars and copies, and what the electoral guard is told of them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from tequio.outreach.campaigns.models import Bulletin, Handout, Launch
from tequio.outreach.queries import items_of, published_items
from tequio.people.electoral.queries import Outgoing, find_stops, periods_ahead
from tequio.people.electoral.vocab import Channel
from tequio.people.models import Jurisdiction, Tenure
from tequio.people.queries import institution_and_merged
from tequio.people.vocab import COORDINATION


def describe_bulletin(one: Bulletin) -> Outgoing:
    """Return a bulletin as the guard judges it."""
    return Outgoing(
        **_name_outgoing(one), read=lambda: [one.text, one.link], channel=one.channel, audience=one.audience, on=one.on
    )


def describe_launch(one: Launch) -> Outgoing | None:
    """Return a press release as the guard judges it. Without one, a presentation only informs."""
    return Outgoing(**_name_outgoing(one), read=lambda: [one.release], channel=Channel.MEDIA) if one.release else None


def _name_outgoing(one: Bulletin | Launch) -> dict[str, Any]:
    return {"place": one.jurisdiction, "subject": one.urn, "title": one.title, "url": one.get_absolute_url()}


def guarded_bulletins(place: Jurisdiction, today: date) -> QuerySet[Bulletin]:
    """Return the bulletins of a place, but for those that wait in private for a day outside every period."""
    within = periods_ahead(place.public_id, today).filter(starts_on__lte=OuterRef("on"), ends_on__gte=OuterRef("on"))
    return items_of(Bulletin).filter(Q(on__lte=today) | ~Q(released_on=None) | Exists(within), jurisdiction=place)


def foresee_stops(bulletins: Sequence[Bulletin], today: date) -> dict[str, Any]:
    """Return, by urn, the period that will hold each of some bulletins when its day has come; one query."""
    waiting = [one for one in bulletins if not one.released_on]
    stops = find_stops([describe_bulletin(one) for one in waiting], today)
    return {
        one.urn: period
        for one in waiting
        for period in sorted(stops.get(one.urn, ()), key=lambda period: period.ends_on)
        if period.covers(max(one.on, today))
    }


def find_posters(bulletin: Bulletin, today: date) -> set[str]:
    """Return the addresses of whoever posts a bulletin: the offices of its institution, or else the coordination."""
    held = Tenure.objects.in_force(on=today).filter(user__is_active=True).values_list("user__email", flat=True)
    body = bulletin.answerer
    own = set(held.filter(office__institution__in=institution_and_merged(body.current_id))) if body else set()
    return own or set(held.filter(office__role=COORDINATION, office__institution__jurisdiction=bulletin.jurisdiction))


def sum_copies(handouts: Iterable[Handout]) -> list[tuple[int, str]]:
    """Return how many copies there were in all, at gatherings and apart from them, each with its words."""
    counts = [(one.copies, one.gathering_id) for one in handouts]
    total, apart = sum(copies for copies, _met in counts), sum(copies for copies, met in counts if not met)
    return [(total, _("Copies handed out")), (total - apart, _("At events")), (apart, _("In other deliveries"))]


def count_copies(place: Jurisdiction) -> list[tuple[int, str]]:
    """Sum the public copies of a place."""
    return sum_copies(published_items(Handout).filter(jurisdiction=place))
