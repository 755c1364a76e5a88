"""Columns as people read them: what each holds, in words and as a small picture; and the first rows."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Any

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.catalogue.explorer.queries import Field, make_fields
from tequio.catalogue.models import Column, Version
from tequio.catalogue.queries.copies import ask_version
from tequio.catalogue.reading.vocab import KINDS
from tequio.catalogue.vocab import Role
from tequio.tables.query.question import Question
from tequio.tables.query.refused import Refused
from tequio.web.problems import Unavailable

_FIRST_ROWS, _LONGEST = 5, 60
_LOWEST = 2  # of a hundred: a bar of few rows is still seen


@dataclass(frozen=True)
class Bar:
    """Some values and how many rows have them; `size` is of a hundred."""

    label: str
    count: int
    size: int


@dataclass(frozen=True)
class Sketch:
    """A column at a glance: `bins` of numbers and days, or the `common` values and how many rows have `others`."""

    column: Column
    kind: str
    empty: int
    share: int
    least: str
    most: str
    bins: Sequence[Bar]
    common: Sequence[Bar]
    others: int

    @property
    def tallest(self) -> Bar:
        """The bin with the most rows."""
        return max(self.bins, key=lambda one: one.count)


def name_type(column: Column) -> str:
    """Return the type of a column as Table Schema calls it: numbers of too many digits are kept as text."""
    return "string" if column.type == "VARCHAR" else column.kind


def sketch_columns(version: Version, columns: Sequence[Column]) -> list[Sketch]:
    """Return what some columns of a version hold; no query."""
    return [_sketch_column(one, field, version.rows) for one, field in zip(columns, make_fields(columns), strict=True)]


def read_first_rows(version: Version, columns: Sequence[Column]) -> list[list[tuple[str, bool]]] | None:
    """Return the first cells of some columns, each with whether it is an amount; None if they cannot be read now."""
    try:
        found = ask_version(version, Question(columns=tuple(one.name for one in columns), size=_FIRST_ROWS))
    except Refused, Unavailable, OSError:
        return None
    fields = make_fields(columns)
    return [
        [
            ("" if value is None else Truncator(field.show(value)[: 2 * _LONGEST]).chars(_LONGEST), field.is_amount)
            for field, value in zip(fields, row, strict=True)
        ]
        for row in found.rows
    ]


def _sketch_column(column: Column, field: Field, rows: int) -> Sketch:
    summary, type_ = column.summary, name_type(column)

    def say(text: str) -> str:
        return field.show(_read_value(text, type_))

    bins = [
        (say(one["from"]) + ("" if one["from"] == one["to"] else f" – {say(one['to'])}"), one["count"])
        for one in summary.get("bins", ())
    ]
    common = [(_name_spaces(say(one["value"])), one["count"]) for one in summary.get("common", ())]
    filled = summary.get("filled", 0)
    parts = filled - summary.get("totals", 0) * (column.role != Role.TOTAL)
    return Sketch(
        column,
        kind=str(KINDS[type_]),
        empty=rows - filled,
        share=100 * filled // max(rows, 1),
        least=say(summary["least"]) if "least" in summary else "",
        most=say(summary["most"]) if "most" in summary else "",
        bins=_size_bars(bins, max((count for _label, count in bins), default=1)),
        common=_size_bars(common, parts),
        others=parts - sum(count for _label, count in common),
    )


def _size_bars(counted: Sequence[tuple[str, int]], whole: int) -> list[Bar]:
    return [Bar(label, count, count and max(_LOWEST, round(100 * count / whole))) for label, count in counted]


def _read_value(text: str, type_: str) -> Any:
    if type_ in ("date", "datetime"):
        return datetime.fromisoformat(text)
    if type_ in ("integer", "number"):
        return Decimal(text)
    return text == "true" if type_ == "boolean" else text


def _name_spaces(value: str) -> str:
    """Say that a value has spaces at its ends, which a page does not show: it would seem to be counted twice."""
    return value if value == value.strip() else _("%(value)s (with extra spaces)") % {"value": value.strip()}
