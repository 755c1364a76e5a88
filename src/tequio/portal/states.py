"""The 32 states: in which one a place lies, and where each stands on the map of the front page."""

from __future__ import annotations

import re
from collections.abc import Mapping
from html import escape
from typing import Any

from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from tequio.people.models import Jurisdiction
from tequio.people.vocab import Level
from tequio.tables.mexico.areas import find_state_key
from tequio.tables.mexico.inegi import BY_KEY, STATES, USUAL_NAMES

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
_SQUARE = '<rect width="38" height="38"/>'
_LETTERS = {ELSEWHERE: "MX"} | {state.key: re.sub(r"\W", "", state.short) for state in STATES}


def find_key(place: Jurisdiction) -> str:
    """Return the key of the state that a place is or lies in, known by its name or its address."""
    if place.level != Level.STATE:
        return find_key(place.parent) if place.parent else ELSEWHERE
    return find_state_key(place.name, place.slug) or ELSEWHERE


def name_state(key: str) -> str:
    """Return what people call a state."""
    return _("National and others") if key == ELSEWHERE else USUAL_NAMES[key]


def name_within(place: Jurisdiction, key: str) -> str:
    """Return what tells a place from others of its name: the state of a municipality, the level of any other."""
    is_within = place.level == Level.MUNICIPALITY and key != ELSEWHERE
    return name_state(key) if is_within else str(place.get_level_display())


def _label_tile(key: str, places: int) -> str:
    """Return a tile's letters. What other places do is not put under the country's."""
    return escape(_("Others")) if key == ELSEWHERE and places > 1 else _LETTERS[key]


def draw_tiles(sums: Mapping[str, Any], chosen: str) -> SafeString:
    """Draw the map's tiles, of which those with places lead there; nothing if no place lies in a known state.

    `sums` holds those of each state (queries.cloth.Sums). In a template they would cost as much as the cloth.
    """
    if BY_KEY.keys().isdisjoint(sums):
        return SafeString()
    drawn = []
    for key, (x, y) in sorted(TILES.items()):
        if one := sums.get(key):
            current = ' aria-current="true"' if key == chosen else ""
            count = "?" if one.unknown and not one.late else f"{one.late:,}" if one.commitments else "–"
            drawn.append(
                f'<a href="/?estado={key}" class="{one.dye}" transform="translate({x} {y})"{current}>'
                f"<title>{escape(name_state(key))}: {escape(one.in_words)}</title>{_SQUARE}"
                f'<text x="19" y="15">{_label_tile(key, one.places)}</text>'
                f'<text x="19" y="31" class="count">{count}</text></a>'
            )
        elif key != ELSEWHERE:
            letters = f'<text x="19" y="23">{_LETTERS[key]}</text>'
            drawn.append(f'<g transform="translate({x} {y})" aria-hidden="true">{_SQUARE}{letters}</g>')
    return SafeString("".join(drawn))
