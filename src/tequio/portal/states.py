"""The 32 states: in which one a place lies, and where each stands on the map of the front page."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from django.utils.translation import gettext as _

from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Level
from tequio.tables.mexico.inegi import BY_KEY, STATES

# The country, and whatever lies in no state that is known by its name.
ELSEWHERE = "00"

# One tile for each state, by INEGI's key: a line is a row, north first, and four characters are a tile's width.
_LAYOUT = """\
02  26  08  05  19                00
03    25  10  32  28
        18  01  24
        14  11  22  13          31
      06  16  15  09  29      04  23
            12  17  21  30  27
                      20    07
"""
_SIDE = 40
TILES = {
    found[0]: (found.start() * _SIDE // 4, row * _SIDE)
    for row, line in enumerate(_LAYOUT.splitlines())
    for found in re.finditer(r"\d\d", line)
}

_KEYS = {fold(name): state.key for state in STATES for name in (state.name, state.short.strip("."), *state.also)}
_TITLE = re.compile(r"^(gobierno (del|de la|de) )?(estado (libre y soberano )?de )?")
_USUAL_NAMES = {"05": "Coahuila", "15": "Estado de México", "16": "Michoacán", "30": "Veracruz"}


def find_key(place: Jurisdiction) -> str:
    """Return the key of the state that a place is or lies in, known by its name or its address."""
    if place.level != Level.STATE:
        return find_key(place.parent) if place.parent else ELSEWHERE
    return _KEYS.get(_TITLE.sub("", fold(place.name))) or _KEYS.get(place.slug.replace("-", " "), ELSEWHERE)


def name_state(key: str) -> str:
    """Return what people call a state."""
    return _("National and others") if key == ELSEWHERE else _USUAL_NAMES.get(key, BY_KEY[key].name)


def name_within(place: Jurisdiction, key: str) -> str:
    """Return what tells a place from others of its name: the state of a municipality, the level of any other."""
    is_within = place.level == Level.MUNICIPALITY and key != ELSEWHERE
    return name_state(key) if is_within else str(place.get_level_display())


class Tile(NamedTuple):
    """A state on the map: where its corner is, and the sums of its places if it has any."""

    key: str
    name: str
    letters: str
    x: int
    y: int
    sums: Any


def lay_tiles(sums: Mapping[str, Any]) -> list[Tile]:
    """Return the map, in the order of INEGI's keys; nothing if no place lies in a known state."""
    if BY_KEY.keys().isdisjoint(sums):
        return []
    return [
        Tile(key, name_state(key), re.sub(r"\W", "", BY_KEY[key].short) if key in BY_KEY else "MX", x, y, sums.get(key))
        for key, (x, y) in sorted(TILES.items())
        if key in BY_KEY or key in sums
    ]
