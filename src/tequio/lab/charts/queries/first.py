"""The first chart of a table: its main quantity by its main category. Without a quantity, rows are counted."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from tequio.catalogue.explorer.queries import Condition, Field, Grouping, Measuring, Wish, make_fields
from tequio.catalogue.explorer.vocab import MONTH, YEAR, Holds, Test
from tequio.catalogue.models import Version
from tequio.catalogue.queries.copies import ask_version
from tequio.catalogue.reading.queries.quantities import Quantity, choose_quantity, holds_rates, spell_field
from tequio.catalogue.vocab import Role
from tequio.lab.charts.queries.areas import Areas
from tequio.lab.charts.queries.titles import find_fixed
from tequio.lab.charts.vocab import AVERAGE, FEW_ROWS, MOST_PARTS, SUM
from tequio.tables.query.question import MOST_ROWS, Question
from tequio.tables.totals.choice import DOUBTED

_TELLING = re.compile(
    r"\b(dependencia|institucion|sujeto obligado|municipio|alcaldia|entidad|concepto|capitulo|programa|tema|delito"
    r"|categoria|sector|ramo|rubro|giro|area|departamento|adscripcion|unidad (responsable|administrativa)|fenomeno)\b"
)
_KINDS = re.compile(r"\b(tipo|clasificacion|modalidad|nivel|estatus|puesto|cargo)\b")
_ASIDE = re.compile(
    r"\b(notas?|observacion\w*|comentarios?|fuente|hipervinculo|url|liga|correo|apellido|paterno|materno|calle|vial\w*"
    r"|domicilio|exterior|interior|moneda|divisa|unidad de medida|rfc|curp|clave|cve|folio|id|fecha)\b|^nombre s\b"
)
_SCALES = re.compile(r"\b(moneda|divisa|unidad de medida)\b|^(indicador|variable)$")  # what they part never adds up
_PERIODS = re.compile(r"^(periodo|ciclo)\b|\bcorte$")
_WORD = re.compile(r"[^\W\d_]{2}")
_SAMPLE, _MOST_LOOKED_AT, _LONGEST = 30, 60, 100  # rows; columns; letters of a category
_YEARS_OF_MONTHS = 4


def find_quantity(version: Version) -> Quantity | None:
    """Return the main quantity of a version."""
    return choose_quantity(list(version.columns.all()), version.dataset.title, _find_year(version))


def is_mixed(version: Version) -> bool:
    """Tell whether some rows may be totals of others without being marked, or rates among amounts."""
    columns = list(version.columns.all())
    unparted = (one for one, field in zip(columns, make_fields(columns), strict=True) if not _is_scale(field))
    codes = {one["code"] for one in version.quality.get("findings", ())}
    return DOUBTED in codes or any(map(holds_rates, unparted))


def _is_scale(field: Field) -> bool:
    return field.holds == Holds.TEXT and bool(_SCALES.search(spell_field(field)))


def _find_year(version: Version) -> int:
    return (version.published_at or version.created_at).year


def choose_chart(version: Version, wish: Wish, areas: Areas | None) -> Wish:
    """Return a wish without groups as one that makes a chart, if any does. Raises Refused and Unavailable."""
    measure, quantity = wish.measure, None if wish.measure or is_mixed(version) else find_quantity(version)
    if quantity:
        measure = Measuring(quantity.field, SUM if quantity.adds_up else AVERAGE)
    fixed = find_fixed(wish)
    if areas and not areas.is_finer and (last := areas.fields[-1]) not in fixed and (last.distinct or 0) > 1:
        groups = tuple(Grouping(one) for one in areas.fields)
    elif axis := _choose_axis(version, fixed | ({measure.field} if measure else set()), has_figures=bool(measure)):
        groups = (axis,)
    else:
        return wish
    taken = {one.field for one in groups} | {one.field for one in wish.conditions}
    more = [one for one in list_limits(version, quantity) if one.field not in taken] if quantity else []
    return Wish(wish.words, (*wish.conditions, *more), groups, measure)


def list_limits(version: Version, quantity: Quantity) -> Iterator[Condition]:
    """Yield what keeps a sum true: the last year that has figures, and the commonest currency or indicator."""
    has_period, year = False, _find_year(version)
    for field in make_fields(version.columns.all()):
        said, is_text = spell_field(field), field.holds == Holds.TEXT
        if not 1 < (field.distinct or 0) < field.filled:
            continue
        is_scale = _is_scale(field)
        is_period = not has_period and (field.is_year or (_PERIODS.search(said) and not is_text))
        counted = _count_figures(version, field, quantity) if is_scale or is_period else {}
        if counted and is_scale:
            yield Grouping(field).select(max(counted, key=counted.__getitem__))
        elif counted:
            past, has_period = [one for one in counted if not field.is_year or one <= year], True
            yield Grouping(field).select(max(past) if past else min(counted))


def _count_figures(version: Version, field: Field, quantity: Quantity) -> dict[Any, int]:
    filled = Condition(quantity.field, Test.LACKS, ("no",))
    rows = ask_version(version, Wish((), (filled,), (Grouping(field),), size=MOST_ROWS).make_question()).rows
    return {value: count for value, count in rows if value is not None}


def _choose_axis(version: Version, fixed: set[Field], *, has_figures: bool) -> Grouping | None:
    """First a good category; then time, any category, a key that repeats, and at last what all rows share."""
    columns = list(version.columns.all())
    pairs = zip(columns, make_fields(columns), strict=True)
    fields = [one for column, one in pairs if column.role not in (Role.TOTAL, Role.GEOMETRY)]
    shared = [one for one in fields if one.distinct == 1 < one.filled and (one.is_year or one.holds == Holds.TEXT)]
    fields = [one for one in fields if one not in fixed and (one.distinct or 0) > 1]
    texts = [one for one in fields if one.holds == Holds.TEXT][:_MOST_LOOKED_AT]
    named = _select_named(version, texts)
    offered = [one for one in named if has_figures or _repeats(one)]
    best = min(offered, key=lambda one: _rank_category(one, version.rows), default=None)
    if best and not any(_rank_category(best, version.rows)[:3]):
        return Grouping(best)
    if time := _choose_time(version, fields, has_figures=has_figures):
        return time
    others = (one for one in fields if _repeats(one) and one.holds != Holds.OTHER)
    field = best or min(others, key=lambda one: one.is_amount, default=None)
    field = field or (shared[0] if shared and not any(one.is_amount for one in fields) else None)
    return Grouping(field) if field else None


def _repeats(field: Field) -> bool:
    return (field.distinct or 0) <= 0.7 * field.filled and (field.distinct or 0) < MOST_ROWS


def _select_named(version: Version, texts: Sequence[Field]) -> list[Field]:
    """Keep the columns whose first cells are names: no keys, addresses or paragraphs."""
    if not texts:
        return []
    rows = ask_version(version, Question(columns=tuple(one.name for one in texts), size=_SAMPLE)).rows
    filled = [[one for one in cells if one] for cells in zip(*rows, strict=True)]
    return [field for field, cells in zip(texts, filled, strict=False) if 2 * sum(map(_is_name, cells)) > len(cells)]


def _is_name(cell: str) -> bool:
    is_key = 4 * sum(map(str.isdigit, cell)) > len(cell) or "://" in cell
    return len(cell) <= _LONGEST and not is_key and bool(_WORD.search(cell))


def _rank_category(field: Field, rows: int) -> tuple[bool, ...]:
    said, distinct = spell_field(field), field.distinct or 0
    is_own = rows <= FEW_ROWS and not _repeats(field)  # each row of a short table has its name
    poor = field.filled < 0.6 * rows, bool(_ASIDE.search(said)), distinct == 2 and rows > 2
    many = not is_own and distinct > MOST_PARTS
    return *poor, not is_own, not _TELLING.search(said), many, not _KINDS.search(said)


def _choose_time(version: Version, fields: Sequence[Field], *, has_figures: bool) -> Grouping | None:
    field = next((one for one in fields if one.is_year or one.holds == Holds.DATE), None)
    if field is None or field.is_year:
        return Grouping(field) if field and (has_figures or _repeats(field)) else None
    axis = Grouping(field, YEAR)
    for finer, fewest in ((MONTH, _YEARS_OF_MONTHS), ("", 1)):
        if len(ask_version(version, Wish(groups=(axis,)).make_question()).rows) > fewest:
            break
        axis = replace(axis, part=finer)
    return axis
