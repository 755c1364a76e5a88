"""Which columns of a version say where its rows are, and those rows."""

from __future__ import annotations

import json
import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import reduce
from operator import or_
from pathlib import Path
from typing import Any

from django.db.models import Exists, OuterRef, Q
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.catalogue.maps.checks import Place, read_point, read_shape
from tequio.catalogue.models import Column, Version
from tequio.catalogue.queries.copies import ask_version
from tequio.catalogue.vocab import MAP_ROLES, Role, Shape
from tequio.kit.slot import Slot
from tequio.tables.query.question import MOST_ROWS, Filter, Question
from tequio.tables.query.refused import Refused
from tequio.tables.query.serving import Result
from tequio.tables.store.exporting import read_rows
from tequio.web.problems import Unavailable
from tequio.web.ways import Link

_WHERE = set().union(*MAP_ROLES)
_AGAIN = 5  # seconds
_ENCODER = json.JSONEncoder(ensure_ascii=False, separators=(",", ":"), default=lambda when: when.isoformat())

# Filled by the rooms above: what else can be done with a layer.
layer_uses: Slot[[Version], Link] = Slot("catalogue.layer_uses")


@dataclass(frozen=True)
class Layer:
    """A version as a map: the columns that say where, by their role, and all the others. `size` is its CSV's."""

    version: Version
    where: dict[str, str]
    told: list[Column]
    size: int

    @property
    def label(self) -> Column | None:
        """The column by which a place is called: the first of words."""
        return next((one for one in self.told if one.kind == "string"), None)

    @property
    def mark(self) -> Column | None:
        """The column that is true in the rows of totals."""
        return next((one for one in self.told if one.role == Role.TOTAL), None)

    @property
    def parts(self) -> tuple[Filter, ...]:
        """What keeps the rows that are no totals: only they are drawn and ranked."""
        return (Filter(self.mark.name, "ne", (True,)),) if self.mark else ()

    @property
    def dated(self) -> Column | None:
        """The column that says when: the first of days or moments."""
        return next((one for one in self.told if one.kind in ("date", "datetime")), None)


def says_where() -> Q:
    """Keep the versions that are layers."""
    held = Column.objects.filter(version=OuterRef("pk"))
    return reduce(or_, (Q(*(Exists(held.filter(role=one)) for one in sorted(roles))) for roles in MAP_ROLES))


def find_layer(version: Version) -> Layer | None:
    """Return a version as a map; None if no column says where."""
    layer = make_layer(version, list(version.columns.all()), 0)
    return layer and replace(layer, size=version.distributions.get(shape=Shape.CSV).size)


def make_layer(version: Version, columns: Sequence[Column], size: int) -> Layer | None:
    """Return what `find_layer` does, of columns that were read already."""
    where = {one.role: one.name for one in reversed(columns) if one.role in _WHERE}
    if not any(needed <= where.keys() for needed in MAP_ROLES):
        return None
    told = [one for one in columns if one.name not in where.values()]
    return Layer(version, where, told, size)


def ask_layer(layer: Layer, question: Question) -> Result:
    """Answer a question of our own. Raises Unavailable where the engine does not: no reader can ask it otherwise."""
    try:
        return ask_version(layer.version, question)
    except Refused as refused:
        seconds = _AGAIN if refused.code == "busy" else 0
        raise Unavailable(_("These data cannot be read now"), refused.say(translation), seconds=seconds) from refused


def read_places(
    layer: Layer, names: Sequence[str], filters: tuple[Filter, ...] = ()
) -> Iterator[tuple[Place | None, dict[str, Any]]]:
    """Yield the place of each row, if it has one, and some of its cells; never more than a page is held."""
    question = Question(columns=(*layer.where.values(), *names), filters=filters, size=MOST_ROWS)
    while True:
        page = ask_layer(layer, question)
        for row in page.rows:
            where = dict(zip(layer.where, row, strict=False))
            yield _choose_place(where), dict(zip(names, row[len(where) :], strict=True))
        if not page.after:
            return
        question = replace(question, after=page.after)


def read_stored_places(layer: Layer, parquet: Path) -> Iterator[tuple[int, Place | None, Sequence[Any]]]:
    """Yield the id of each row of a layer's Parquet, its place if it has one, and the cells of the other columns."""
    rows = read_rows(parquet, [*layer.where.values(), *(one.name for one in layer.told)])
    for number, row in enumerate(rows, start=1):
        yield number, _choose_place(dict(zip(layer.where, row, strict=False))), row[len(layer.where) :]


def _choose_place(where: dict[str, Any]) -> Place | None:
    """Return the place that some cells say, given by their roles: a shape, else a point."""
    shape = read_shape(where[Role.GEOMETRY]) if Role.GEOMETRY in where else None
    return shape or read_point(where.get(Role.LONGITUDE), where.get(Role.LATITUDE))


def write_value(value: Any) -> str:
    """Return a cell or a geometry as JSON."""
    if type(value) is int:  # the encoder takes ten times as long
        return str(value)
    if isinstance(value, Decimal):
        return format(value, "f")  # with every digit
    if isinstance(value, float) and not math.isfinite(value):
        return "null"
    return _ENCODER.encode(value)
