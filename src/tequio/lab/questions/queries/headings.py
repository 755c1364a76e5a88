"""What each column of an answer is: told by the wish, or gathered from the SQL, the dictionary and the cells."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.utils.text import Truncator, capfirst
from django.utils.translation import gettext as _

from tequio.catalogue.explorer.queries import Field, Measuring, Wish, make_fields
from tequio.catalogue.explorer.queries.saying import round_figure
from tequio.catalogue.explorer.vocab import DISTINCT, MEASURES, MONTH, PARTS, Holds
from tequio.catalogue.models import Column
from tequio.catalogue.vocab import Role
from tequio.kit.text import fold
from tequio.tables.query.serving import Result

_WORDS = {"avg" if name == "mean" else name: word for word, (name, _says) in MEASURES.items()}
_CALL = r'"?(\w{1,20})"?\(([^()]{0,200})\)'
_ALIAS = r'(?:"([^"]{1,200})"|(\w+))'
_NAMED_CALL = re.compile(rf"(?:select|,) ?{_CALL} (?:as )?{_ALIAS}")
_RENAMED = re.compile(rf"\bas {_ALIAS}")
_MONTH = re.compile(r"[12][0-9]{3}-(0[1-9]|1[0-2])")
_MUNICIPALITY = re.compile(r"(?<![a-z])(municipio|alcaldia|mun)(?![a-z])")
_LONGEST = 120


@dataclass(frozen=True)
class Heading:
    """A column of an answer. `period` is year, month (2023-05) or day; counts and sums add up."""

    name: str
    label: str
    type: str
    field: Field
    is_amount: bool = False
    adds_up: bool = False
    unit: str = ""
    period: str = ""
    is_municipality: bool = False

    def show(self, value: Any) -> str:
        """Write a cell for people."""
        return self.field.show(
            round_figure(value) if self.is_amount else value, MONTH if self.period == "month" else ""
        )


def head_wish(wish: Wish, found: Result, columns: Sequence[Column]) -> list[Heading]:
    """Return the columns of some rows; or those of the groups, and then of their one figure."""
    known = {one.name: one for one in columns}
    if not wish.is_grouped:
        return [_head_column(known[name]) for name, _type in found.columns]
    headings = []
    for one, (name, kind) in zip(wish.groups, found.columns, strict=False):
        heading = replace(
            _head_column(known[one.field.name]), name=name, type=kind, label=_write_label(one), is_amount=False
        )
        if one.part:
            heading = replace(heading, period=PARTS[one.part][0], field=replace(one.field, is_code=True))
        headings.append(heading)
    return [*headings, _head_figure(*found.columns[-1], wish.measure)]


def head_figures(group: str, figure: str, unit: str) -> tuple[Heading, Heading]:
    """Return the columns of some names and of their figures."""
    named = Heading(group, _write_label(group), "VARCHAR", Field(group, group, Holds.TEXT, group))
    return named, replace(_head_figure(figure, "DOUBLE", None), label=_write_label(figure), unit=unit)


def head_sql(sql: str, found: Result, columns: Sequence[Column]) -> list[Heading]:
    """Return the columns of the answer to a SELECT."""
    known, text = {one.name.lower(): one for one in columns}, " ".join(sql.lower().split())
    calls = {quoted or bare: (function, of) for function, of, quoted, bare in _NAMED_CALL.findall(text)}
    renamed = {quoted or bare for quoted, bare in _RENAMED.findall(text)}
    headings = []
    for place, (name, kind) in enumerate(found.columns):
        key = name.lower()
        unnamed = re.fullmatch(_CALL, key)
        function, of = unnamed.groups() if unnamed else calls.get(key, ("", ""))
        if figure := _head_call(name, kind, function, of, known):
            headings.append(figure if unnamed else replace(figure, label=_write_label(name)))
        elif key in known and key not in renamed and known[key].type == kind:
            headings.append(_head_column(known[key]))
        else:
            headings.append(_guess_heading(name, kind, [row[place] for row in found.rows], function == "year"))
    return headings


def _head_call(name: str, kind: str, function: str, of: str, known: dict[str, Column]) -> Heading | None:
    column = known.get(of.removeprefix("distinct ").strip(' "'))
    field = make_fields([column])[0] if column else None
    if of.startswith("distinct "):
        return _head_figure(name, kind, Measuring(field, DISTINCT)) if field and function == "count" else None
    if function in ("count", "count_star"):
        return _head_figure(name, kind, None)
    is_measure = field and field.is_amount and function in _WORDS and _name_field(name, kind).holds == Holds.NUMBER
    return _head_figure(name, kind, Measuring(field, _WORDS[function])) if field and is_measure else None


def _head_figure(name: str, kind: str, measure: Measuring | None) -> Heading:
    return Heading(
        name,
        _write_label(measure or _("Rows")),
        kind,
        Field(name, name, Holds.NUMBER, name),
        is_amount=True,
        adds_up=measure is None or measure.word == _WORDS["sum"],
        unit=measure.field.unit if measure and measure.word != DISTINCT else "",
    )


def _head_column(column: Column) -> Heading:
    (field,) = make_fields([column])
    is_named = field.holds == Holds.TEXT and bool(_MUNICIPALITY.search(fold(column.name)))
    return Heading(
        column.name,
        _write_label(field),
        column.type,
        field,
        is_amount=field.is_amount,
        unit=field.unit,
        period="year" if field.is_year else "day" * (field.holds == Holds.DATE),
        is_municipality=column.role == Role.MUNICIPALITY or is_named,
    )


def _guess_heading(name: str, kind: str, cells: list[Any], is_year: bool) -> Heading:
    filled = [one for one in cells if one is not None]
    whole = [one for one in filled if isinstance(one, int)]
    kind = "VARCHAR" if kind.endswith("]") else kind  # a list is told as text
    ends = {"least": min(whole, default=""), "most": max(whole, default="")}
    heading = _head_column(Column(name=name, type=kind, summary=ends))
    if is_year and whole:
        return replace(heading, is_amount=False, period="year", field=replace(heading.field, is_code=True))
    are_months = filled and all(isinstance(one, str) and _MONTH.fullmatch(one) for one in filled)
    return replace(heading, period="month") if are_months else heading


def _name_field(name: str, kind: str) -> Field:
    return _guess_heading(name, kind, [], False).field


def _write_label(called: object) -> str:
    return str(capfirst(Truncator(str(called).replace("_", " ")).chars(_LONGEST)))
