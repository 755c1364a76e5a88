"""What a recipe is given and what it answers: a site's open data, a page's address, and phrases."""

from __future__ import annotations

import csv
import io
import json
import math
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from fractions import Fraction
from functools import cache
from typing import Any, NamedTuple


class OpenData:
    """The API and the files of a site on a day. `get` answers the bytes at an address."""

    def __init__(self, get: Callable[[str], bytes], today: date) -> None:
        self._get, self.today = cache(get), today

    def json(self, address: str) -> Any:
        return json.loads(self._get(address))

    def csv(self, address: str) -> list[dict[str, str]]:
        return list(csv.DictReader(io.StringIO(self._get(address).decode("utf-8-sig"), "")))

    def api(self, name: str, **wanted: Any) -> list[dict[str, Any]]:
        """Return the rows of a list of `/api/v1` whose fields have some values."""
        rows, address = [], f"/api/v1/{name}"
        while address:
            answer = self.json(address)
            rows, address = rows + answer["items"], answer["next"]
        return [row for row in rows if all(row[key] == value for key, value in wanted.items())]


@dataclass(frozen=True)
class Page:
    """The name of a page's route, its address, and the arguments of that and of its query."""

    name: str
    path: str
    arguments: Mapping[str, Any] = field(default_factory=dict)

    @property
    def place(self) -> str:
        return str(self.arguments.get("jurisdiction", ""))

    @property
    def id(self) -> str:
        return str(self.arguments["public_id"])


class Near(NamedTuple):
    """A phrase that holds only in the row, item or section that has some words, such as a title."""

    words: str
    phrase: str


class Label(NamedTuple):
    """A pattern of numbers that count nothing: a goal's number, a place in an order, the points of a scale."""

    pattern: str


class NotOpen(NamedTuple):
    """A pattern of figures that the open data cannot give, and why."""

    pattern: str
    why: str


# In a phrase, “…” stands for any words without a digit. It needs words beside its numbers, unless it is Near.
Said = str | Near | Label | NotOpen
Recipe = Callable[[Page, OpenData], Iterable[Said]]
RECIPES: defaultdict[str, list[Recipe]] = defaultdict(list)


def figures_of(*names: str) -> Callable[[Recipe], Recipe]:
    """Let a function work out the figures of some routes; "forum:*" is all of an app, and "*" every one."""

    def register(recipe: Recipe) -> Recipe:
        for name in names:
            RECIPES[name].append(recipe)
        return recipe

    return register


def percent(part: int | Fraction, whole: int | Fraction = 1) -> str:
    """Write a share, rounded half up. Only nothing is 0 %, and only all is 100 %."""
    if not whole:
        return "sin dato"
    rounded = math.floor(Fraction(part) * 100 / whole + Fraction(1, 2))
    return "<1 %" if rounded == 0 < part else ">99 %" if rounded == 100 and part < whole else f"{rounded} %"


def days_between(first: date | str, last: date | str) -> int:
    return (date.fromisoformat(str(last)[:10]) - date.fromisoformat(str(first)[:10])).days
