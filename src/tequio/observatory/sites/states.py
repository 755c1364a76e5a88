"""Where the places of a site lie."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.people.vocab import Level
from tequio.replay.abstract import Row
from tequio.tables.mexico.areas import find_state_key, read_territory
from tequio.tables.mexico.inegi import BY_KEY


def locate_places(places: Sequence[Row], state_key: str) -> list[Row]:
    """Give places INEGI's keys: by the state above them, else by that of their site, else by a unique name."""
    states = {
        one["key"]: find_state_key(one["name"], one.get("slug", "")) for one in places if one["level"] == Level.STATE
    }
    found = []
    for one in places:
        level = one["level"] if one["level"] in Level.values else ""
        state = "" if level == Level.COUNTRY else states.get(one["key"]) or states.get(one.get("parent")) or state_key
        area = _find_municipality(one["name"], state) if level == Level.MUNICIPALITY else ""
        named = {"key": one["key"], "name": one["name"] or one["key"], "url": one.get("url", "")}
        found.append(named | {"level": level, "state_key": state or area[:2], "area_key": area})
    return found


def _find_municipality(name: str, state: str) -> str:
    alike = [area.key for key in ([state] if state else BY_KEY) if (area := read_territory(key).find_area(name))]
    return alike[0] if len(alike) == 1 else ""
