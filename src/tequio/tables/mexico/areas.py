"""The states and their municipalities, to name and to draw; their source is told in `outlines/`."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import NamedTuple

from tequio.kit.text import fold
from tequio.tables.mexico.inegi import BY_KEY, STATES
from tequio.tables.patterns import compile_lazily

COUNTRY = "00"
_STATE_KEYS = {fold(name): state.key for state in STATES for name in (state.name, state.short.strip("."), *state.also)}
_STATE_TITLE = compile_lazily(r"^(gobierno (del|de la|de) )?(estado (libre y soberano )?de )?")
_TITLE = compile_lazily(r"^(municipio|alcaldia|ayuntamiento) (de )?")
_ARTICLE_LAST = compile_lazily(r"^([^,]*), ?(el|la|los|las)$")
_SHORT = {"gral": "general", "dr": "doctor", "sta": "santa", "sn": "san", "cd": "ciudad"}


class Area(NamedTuple):
    """A state or a municipality: INEGI's key, its SVG path, and how much `room` there is around a point inside."""

    key: str
    name: str
    outline: str = ""
    x: int = 0
    y: int = 0
    room: int = 0


@dataclass(frozen=True)
class Territory:
    """The country or a state, with the areas into which it is divided; without any, a place that has no map."""

    key: str = ""
    width: int = 0
    height: int = 0
    areas: tuple[Area, ...] = ()
    origin: tuple[float, ...] = (0, 0, 0)  # where it lies, as the README.md of the outlines says

    @cached_property
    def by_spelling(self) -> dict[str, Area]:
        """Its areas by key and by each of their names."""
        return {
            _spell_area(name): one
            for one in self.areas
            for name in (one.key, one.key.lstrip("0"), one.name, *getattr(BY_KEY.get(one.key), "also", ()))
        }

    def find_area(self, name: str) -> Area | None:
        """Return the area that a whole name or a key means, whatever its accents and case."""
        return self.by_spelling.get(_spell_area(name))

    def list_alike(self, name: str) -> list[str]:
        """Return the names of which some words are a part."""
        part = _spell_area(name)
        return sorted({one.name for spelling, one in self.by_spelling.items() if part in spelling})


def _spell_area(name: str) -> str:
    turned = _ARTICLE_LAST.sub(r"\2 \1", fold(name))
    return _TITLE.sub("", " ".join(_SHORT.get(word, word) for word in re.findall(r"\w+", turned)))


def find_state_key(name: str, slug: str = "") -> str:
    """Return the key of the state that is known by a name or by an address; "" of none."""
    return _STATE_KEYS.get(_STATE_TITLE.sub("", fold(name))) or _STATE_KEYS.get(slug.replace("-", " "), "")


@cache
def read_territory(key: str) -> Territory:
    """Return the country or a state, by its key."""
    if key != COUNTRY and key not in BY_KEY:
        return Territory()
    told = json.loads((Path(__file__).parent / "outlines" / f"{key}.json").read_bytes())
    areas = tuple(Area(*one) for one in told["areas"])
    return Territory(key, told["width"], told["height"], areas, tuple(told["origin"]))
