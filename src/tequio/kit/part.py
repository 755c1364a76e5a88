"""Parts of the site that a place may do without, such as its gatherings; plans, evidence and the record are none.

A room offers one by a line in its `slots.py`: `parts.add(lambda: [PART])`. The rest follows. A place keeps the codes of
the parts that it does not use; their pages are refused in one place (people/middleware.py), and what gathers links from
several rooms hands on only those that `leads_on`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from typing import Any, Protocol
from urllib.parse import urlsplit

from tequio.kit.slot import Slot


@dataclass(frozen=True)
class Part:
    """A part of the site, as its coordination reads of it: its `name`, and its `purpose` in one sentence.

    `routes` says which pages are its own: `encuentros` is all that stands below `/<place>/encuentros/`, and
    `planes/formatos` what stands below `/<place>/planes/<one>/formatos/`. `holds` tells whether a place has something
    there. It works only together with the part that it `needs`; if it `follows` that, also in a place that chose
    its parts before this one came. One that `is_basic` is on in a new municipality, too.
    """

    code: str
    name: Any
    purpose: Any
    routes: Collection[str]
    holds: Callable[[Any], bool]
    needs: str = ""
    follows: bool = False
    is_basic: bool = False

    def is_off(self, unused: Collection[str]) -> bool:
        """Tell whether a place does without it, or without what it follows."""
        return self.code in unused or (self.follows and self.needs in unused)


# Filled by every room that a place may do without.
parts: Slot[[], Sequence[Part]] = Slot("kit.parts")

# What places do not use, by the first word of their addresses.
_UNUSED: dict[str, frozenset[str]] = {}


def every_part() -> list[Part]:
    """Return all that a place may do without, from the ground up."""
    return [part for answer in parts.ask() for part in answer]


def list_off(unused: Collection[str]) -> set[str]:
    """Return the codes of the parts that are off in a place which does without some."""
    return {one.code for one in every_part() if one.is_off(unused)}


def name_parts(codes: Collection[str]) -> list[str]:
    """Return the names of some parts; the code of one that there is no more."""
    names = {one.code: str(one.name) for one in every_part()}
    return [names.get(code, code) for code in codes]


def note_unused(place: str, codes: Collection[str]) -> None:
    """Remember what a place does not use: told by each read of its row, without which nobody writes its addresses."""
    _UNUSED[place] = frozenset(codes)


def find_part(url: str) -> Part | None:
    """Return the part to which an address belongs; None for what every place has."""
    words = [word.partition(".")[0] for word in urlsplit(url).path.split("/")[2:]]
    asked = {words[0], "/".join(words[:3:2])} if words else set()
    return next((one for one in every_part() if not asked.isdisjoint(one.routes)), None)


def leads_on(url: str) -> bool:
    """Tell whether an address leads to a part that its place uses, or to none."""
    path = url if url.startswith("/") and "?" not in url else urlsplit(url).path
    unused = _UNUSED.get(path.lstrip("/").partition("/")[0])
    if not unused:
        return True
    found = find_part(url)
    return found is None or not found.is_off(unused)


class _Leading(Protocol):
    @property
    def url(self) -> str: ...


def keep_used[L: _Leading](links: Iterable[L]) -> list[L]:
    """Return what leads somewhere, out of all that rooms answer."""
    return [one for one in links if leads_on(one.url)]
