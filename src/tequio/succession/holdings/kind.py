"""What a room says about one kind of thing that institutions hold, and what it is told when one passes on."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date, datetime
from typing import TYPE_CHECKING, Any

from tequio.kit.actor import Actor
from tequio.people.models import Institution

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise


@dataclass(frozen=True)
class Item:
    """One thing that is held. Its key lasts, is its own within the kind, and has at most 80 characters."""

    key: str
    title: str
    url: str
    is_public: bool
    # The row itself, for whoever passes it on.
    thing: Any = None
    # Whoever follows this urn is told of the succession.
    urn: str = ""


@dataclass(frozen=True)
class Passing:
    """From whom to whom a thing goes, by which succession (its urn), and since which day."""

    ended: Institution
    successor: Institution
    succession: str
    day: date
    actor: Actor
    at: datetime


@dataclass(frozen=True)
class Kind:
    """Things of one kind: how those that are open or live are found, and how one of them changes hands."""

    code: str
    title: StrOrPromise
    find: Callable[[Institution, date], Iterable[Item]]
    pass_on: Callable[[Item, Passing], object]
    # Kinds are shown, and pass on, from the lowest.
    order: int = 50
    # What passing on means for these, in a sentence for whoever decides.
    note: StrOrPromise = ""
