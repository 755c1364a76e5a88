"""What each column of an answer is to a chart: an amount, or a group that names the rows."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from django.utils.translation import gettext as _

from tequio.kit.text import fold, tidy
from tequio.lab.plots.queries import periods
from tequio.lab.plots.queries.amounts import is_number, read_amount
from tequio.lab.plots.vocab import LONGEST_LABEL, Column

_NO_XML = re.compile("[\ud800-\udfff\ufffe\uffff]")
_YEAR = re.compile(r"\b(ano|anio|year|ejercicio|ciclo|periodo)\b")
_MONTH = re.compile(r"(mes|month)\b")
_KEY = re.compile(r"(id|cve\w*|clave|codigo|folio|cp)\b|(municipio|entidad|estado)$|\w+ id$")
_ORDINAL = re.compile(r"(mes|month|trimestre|semana|dia|hora)$")
_MONTHS = "enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre"
MONTHS = {one: n for n, name in enumerate(_MONTHS.split()) for one in (name, name[:3], str(n + 1), f"{n + 1:02}")}


@dataclass(frozen=True)
class Group:
    """The name that a column gives to each row; with a `period`, also its spot on an axis."""

    label: str
    names: list[str]
    period: str = ""
    spots: list[float | None] = field(default_factory=list)
    is_key: bool = False

    @property
    def is_time(self) -> bool:
        """Whether its spots are dates."""
        return self.period not in ("", periods.NUMBER)


@dataclass(frozen=True)
class Series:
    """Amounts by the number of their row or category; those that are lacking have no key."""

    name: str
    values: dict[int, float]
    unit: str = ""
    adds_up: bool = False


def clean_text(text: object, longest: int = LONGEST_LABEL) -> str:
    """Return a text as one line that XML can hold."""
    line = " ".join(tidy(_NO_XML.sub("", str(text)[: longest * 4])).split())
    return line if len(line) <= longest else line[: longest - 1] + "…"


def fold_label(label: str) -> str:
    """Return the words of a column's label, to compare."""
    return fold(label.replace("_", " "))


def sort_columns(columns: Sequence[Column], rows: Sequence[Sequence[Any]]) -> tuple[list[Group], list[Series]]:
    """Return the groups, and the amounts that have a value."""
    cells = list(zip(*rows, strict=True))
    are_amounts = [_is_amount_column(*pair) for pair in zip(columns, cells, strict=True)]
    if len(columns) > 1 and all(are_amounts) and columns[0].is_amount is None and _counts_up(cells[0]):
        are_amounts[0] = False
    groups, amounts = [], []
    for column, own, is_amount in zip(columns, cells, are_amounts, strict=True):
        label = clean_text(column.label)
        if not is_amount:
            groups.append(_read_group(replace(column, label=label), own))
        elif values := {n: one for n, one in enumerate(map(read_amount, own)) if one is not None}:
            amounts.append(Series(label, values, clean_text(column.unit, 24), column.adds_up and column.unit != "%"))
    return _join_months(groups), amounts


def _counts_up(cells: Sequence[Any]) -> bool:
    return len(cells) > 2 and all(isinstance(one, int) for one in cells) and list(cells) == sorted(set(cells))


def _is_amount_column(column: Column, cells: Sequence[Any]) -> bool:
    if column.is_amount is not None:
        return column.is_amount
    label, there = fold_label(str(column.label)), [one for one in cells if one is not None]
    return all(map(is_number, there)) and not (_KEY.match(label) or _ORDINAL.match(label) or _are_years(column, there))


def _are_years(column: Column, cells: Sequence[Any]) -> bool:
    is_named = column.period == "year" or _YEAR.search(fold_label(str(column.label)))
    return bool(is_named) and all(re.fullmatch(r"[12][0-9]{3}(\.0+)?", str(one)) for one in cells)


def _read_group(column: Column, cells: Sequence[Any]) -> Group:
    texts = [str(one) for one in cells]
    there = {text: one for text, one in zip(texts, cells, strict=True) if one is not None and text.strip()}
    is_key = bool(_KEY.match(fold_label(column.label))) and all(text.isdecimal() for text in there)
    period, spots = _find_spots(column, there) if there and not is_key else ("", {})
    if period:
        return _make_ordered(column.label, period, [spots.get(one) for one in texts])
    nothing = _("(no value)")
    names = {text: _name_cell(one) for text, one in there.items()}
    return Group(column.label, [names.get(one) or nothing for one in texts], is_key=is_key)


def _name_cell(cell: Any) -> str:
    return (_("Yes") if cell else _("No")) if isinstance(cell, bool) else clean_text(cell)


def _find_spots(column: Column, cells: dict[str, Any]) -> tuple[str, dict[str, float | None]]:
    if _are_years(column, list(cells)):
        return "year", {one: int(one[:4]) for one in cells}
    if all(map(is_number, cells.values())):
        return periods.NUMBER, {text: read_amount(one) for text, one in cells.items()}
    moments = {text: at for text, one in cells.items() if (at := periods.read_moment(one))}
    if len(moments) < len(cells):
        return "", {}
    are_months = all(len(one) == len("2024-01") for one in cells)
    period = column.period or ("month" if are_months else periods.guess_period(list(moments.values())))
    return period, {text: periods.count_periods(at, period) for text, at in moments.items()}


def _make_ordered(label: str, period: str, spots: list[float | None]) -> Group:
    names = {one: _("(no value)") if one is None else periods.name_period(one, period) for one in set(spots)}
    return Group(label, [names[one] for one in spots], period, spots)


def _join_months(groups: list[Group]) -> list[Group]:
    """Make one column of a year and a month, as public tables often part them."""
    years = next((one for one in groups if one.period == "year"), None)
    months = next((one for one in groups if _MONTH.match(fold_label(one.label))), None)
    if not years or not months or any(fold(one) not in MONTHS for one in set(months.names)):
        return groups
    spots = [year and year * 12 + MONTHS[fold(name)] for year, name in zip(years.spots, months.names, strict=True)]
    return [_make_ordered(months.label, "month", spots), *(one for one in groups if one not in (years, months))]
