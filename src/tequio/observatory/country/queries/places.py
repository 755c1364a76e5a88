"""Where an observed place lies, and of which places an observatory reads no site."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from tequio.kit.text import fold
from tequio.observatory.country.vocab import Origin
from tequio.observatory.queries import counted_places
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Level
from tequio.tables.mexico.areas import COUNTRY, find_state_key, read_territory
from tequio.tables.mexico.inegi import USUAL_NAMES

STATE_KEYS = tuple(sorted(USUAL_NAMES, key=lambda key: fold(USUAL_NAMES[key])))


def read_places(observer: int, **having: Any) -> list[Any]:
    """Return of each counted place what says where it lies."""
    found = counted_places().filter(jurisdiction=observer, **having)
    return list(found.values_list("pk", "site_id", "is_abroad", "name", "level", "state_key", "area_key", named=True))


def find_origin(place: Any) -> Origin:
    """Return with which others a place is counted."""
    if place.is_abroad:
        return Origin.SITES_ABROAD if place.site_id else Origin.ABROAD
    return Origin.SITES if place.site_id else Origin.HISTORY


def find_municipality(place: Any) -> str:
    """Return INEGI's key of a place that is a municipality, known by its key or by its name; else nothing."""
    if place.state_key not in USUAL_NAMES or not (place.area_key or place.level == Level.MUNICIPALITY):
        return ""
    return _find_area_key(place.state_key, place.area_key or place.name)


def _find_area_key(state: str, name: str) -> str:
    area = read_territory(state).find_area(name)
    return area.key if area else ""


def name_area(key: str) -> str:
    """Return what people call a state or a municipality; nothing if there is none of that key."""
    if key == COUNTRY:
        return _("National and others")
    if len(key) == len(COUNTRY):
        return USUAL_NAMES.get(key, "")
    return next((one.name for one in read_territory(key[:2]).areas if one.key == key), "")


@dataclass(frozen=True)
class Seat:
    """A state or a municipality: whether a site of its own `is_read`, or it has a `slug` in this installation."""

    key: str
    name: str
    is_read: bool
    slug: str
    places: int  # that are read within a state


def list_seats(observer: int, state: str = "") -> list[Seat]:
    """Return the 32 states, or one of them and then its municipalities."""
    read = read_places(observer, site__isnull=False, is_abroad=False, **({"state_key": state} if state else {}))
    within = Counter(one.state_key for one in read)
    known = {one.state_key for one in read if one.level == Level.STATE}
    own = Jurisdiction.objects.values_list("name", "slug")
    slugs = {find_state_key(name, slug): slug for name, slug in own.filter(level=Level.STATE)}
    names = {key: USUAL_NAMES[key] for key in ([state] if state else STATE_KEYS)}
    if state:
        known.update(map(find_municipality, read))
        slugs |= {_find_area_key(state, name): slug for name, slug in own.filter(parent__slug=slugs.get(state, ""))}
        names |= {one.key: one.name for one in sorted(read_territory(state).areas, key=lambda one: fold(one.name))}
    return [Seat(key, name, key in known, slugs.get(key, ""), within[key]) for key, name in names.items()]
