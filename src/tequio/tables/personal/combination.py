"""Columns that name nobody, and together single a person out: age or birth, sex, a place, a day.

Source: L. Sweeney, "k-anonymity: a model for protecting privacy" (2002). A neighbourhood is small enough; a whole
municipality only where the row tells something sensitive, or a very day. A table of counts has no person in a row: its
small cells are the matter of `small`. Without an exact age a place is needed, and counts are believed sooner: most
statistics are by range of age, sex and place.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from math import prod
from typing import Any

from tequio.tables.engine import quote_text
from tequio.tables.personal.traits import AGES, DAYS, FAR, NEAR, Cells, Trait, list_row_keys, read_traits

_COUNTS = (
    r"^((total|numero|num|nro|no|n|cantidad|cant) (de )?)?(total(es)?|cantidad|conteo|recuento|casos|personas|poblacion"
    r"|pob|habitantes|defunciones|nacimientos|frecuencia|matricula|hombres|mujeres|pacientes|alumnos|beneficiarios"
    r"|victimas|consultas|atenciones|egresos|registros|freq|count|tasa|porcentaje)( total| [0-9]{4})?$"
)
_SURE_COUNTS = r"\b(conteo|recuento|casos|poblacion|pob|habitantes|defunciones|nacimientos|count)\b"
_NO_COUNT = r"\b(id|folio|clave|cve|ani?o|dias?|mes(es)?|horas?|minutos?|monto|importe|costo|peso|talla)\b"
_FIGURES = r"^([a-z]|[a-z]{2,}[aeo]s)\b|\b(total|valor|value|numero|num|no|cantidad|tasa|porcentaje|pct|[12][0-9]{3})\b"
_OF_ONE = r"\b(hij[oa]s|semanas|ani?os|ingresos?|integrantes|dependientes|embarazos|gestas|partos|exterior|interior)\b"
_SMALL = 100
_NUMBER = r"[0-9][0-9,.]*"
_EXACT_AGE = r"^ *[0-9]{1,4}(?:[.,][0-9]+)?(?: ?[Aa][ñÑnN][Oo][Ss]?)? *$"
_LEAST_GRID = 12  # rows
_LEAST_UNPLACED = 0.2  # of the rows are alone, where no place is smaller than a state, or no age or day is exact
_REPEATS = 5  # that chance would have brought about, had the rows been people

Ask = Callable[[str], Sequence[Any]]  # the one row that some aggregates give


def is_counted(plains: Mapping[str, str], texts: Mapping[str, str], ask: Ask, *, has_births: bool) -> bool:
    """Tell whether each row counts people: a column is called so, and does not say 1 of nearly all.

    A “total” may be money, and a “matrícula” a pupil's key: of groups so fine some count is small, and counts repeat.
    Beside a date of birth only a word that counts nothing else is believed.
    """
    for column in _find_columns(plains, _COUNTS):
        if has_births and not re.search(_SURE_COUNTS, plains[column]):
            continue
        number = f"TRY_CAST(replace({texts[column]}, ',', '') AS DOUBLE)"
        rows, others, least, different = ask(
            f"count(*), count(CASE WHEN {number} <> 1 THEN 1 END), min({number}), count(DISTINCT {number})"
        )
        is_sure = re.search(_SURE_COUNTS, plains[column])
        if others > 0.1 * rows and (is_sure or (least < _SMALL and (different < rows or rows < _LEAST_GRID))):
            return True
    return False


def is_summed(
    plains: Mapping[str, str], traits: Mapping[str, Trait], cells: Cells, texts: Mapping[str, str], ask: Ask
) -> bool:
    """Tell a table of counts by its cells: beside some whole numbers, no row is like another, where people would be.

    Among n people who fall into c groups, some n² / 2c pairs are alike.
    """
    numbers = [one for one, some in cells.items() if some and all(re.fullmatch(_NUMBER, cell) for cell in some)]
    figures = [one for one in numbers if traits.get(one, Trait.SEEMING_AGE) is Trait.SEEMING_AGE]
    is_called_so = not has_exact_age(traits.values()) and _has_figures(plains, {one: cells[one] for one in figures})
    if not is_called_so and not any(_may_count(plains[one], cells[one]) for one in figures):
        return False
    keys = [one for one in cells if one not in figures]
    asked = [f"count(DISTINCT hash({', '.join(texts[one] for one in keys)}))"]
    asked += [f"approx_count_distinct({texts[one]})" for one in keys]
    rows, different, *counts = ask(f"count(*), {', '.join(asked)}")
    if is_called_so and rows == different:
        return True
    varieties: dict[str, int] = {}  # a place is often there twice, by key and by name
    for one, count in zip(keys, counts, strict=True):
        group = "" if traits.get(one) in {*NEAR, *FAR, Trait.STATE} else one
        varieties[group] = max(varieties.get(group, 1), count)
    is_repeated = 2 * max(counts) <= rows  # no key, such as an instant, tells the rows apart by itself
    return bool(is_repeated and rows == different and rows * rows >= 2 * _REPEATS * prod(varieties.values()))


def _has_figures(plains: Mapping[str, str], numbers: Cells) -> bool:
    """Tell whether some numbers are called as the figures of a group may be, and are not 1 of nearly all."""
    keys = list_row_keys(plains, numbers)
    return any(
        re.search(_FIGURES, plains[one])
        and not re.search(f"{_NO_COUNT}|{_OF_ONE}", plains[one])
        and some.count("1") < 0.9 * len(some)
        and (one not in keys or len(some) < _LEAST_GRID)
        for one, some in numbers.items()
    )


def _may_count(plain: str, cells: Sequence[str]) -> bool:
    """Tell whether numbers may be of people: not so a year, the number of the row, or what is called something else."""
    is_whole = not any(re.search(r"[.,][0-9]{1,2}$", one.removesuffix(".0")) for one in cells)
    return is_whole and 1 < len(set(cells)) < len(cells) and not re.search(_NO_COUNT, plain)


def choose_traits(plains: Mapping[str, str], births: Sequence[str], cells: Cells) -> dict[str, Trait]:
    """Return the columns by which a person may be known, the age or birth first; none unless they are enough."""
    traits = read_traits(plains, births, cells)
    if not _is_enough(set(traits.values())):
        return {}
    ages = [column for age in AGES for column, trait in traits.items() if trait is age]
    return {column: traits[column] for column in (*ages[:1], *traits)}


def has_exact_age(traits: Collection[str]) -> bool:
    """Tell whether an age or a birth is among some traits, and not only a range."""
    return any(one in traits for one in AGES)


def _is_enough(has: Collection[Trait]) -> bool:
    sex, sensitive = Trait.SEX in has, Trait.SENSITIVE in has
    near, day = not NEAR.isdisjoint(has), not DAYS.isdisjoint(has)
    place = near or not FAR.isdisjoint(has)
    with_sex = sex and (near or day or (place and sensitive))
    if Trait.BIRTH in has:
        return with_sex or place or (sex and sensitive)
    with_age = with_sex or (near and sensitive) or (day and (near or sensitive))
    if Trait.AGE in has or (Trait.AGE_RANGE in has and place and with_age):
        return with_age
    if Trait.SEEMING_AGE in has:
        return with_sex and (place or Trait.STATE in has or sensitive)
    return sex and day and (near or (place and sensitive))


def choose_columns(plains: Mapping[str, str], births: Sequence[str]) -> tuple[list[str], list[str]]:
    """Return, by their headings alone, the columns by which a person may be known, and those that are sensitive."""
    traits = choose_traits(plains, births, {})
    sensitive = [column for column, trait in traits.items() if trait is Trait.SENSITIVE]
    return [column for column in traits if column not in sensitive], sensitive


def select_alone(texts: Sequence[str], source: str, place: str, *, is_birth: bool, most_rows: int) -> str:
    """Return the question of how many rows there are, how many are alone, and the first of those.

    Unless `is_birth`, only rows count whose first text is an exact age.
    """
    exact = "true" if is_birth else f"regexp_matches({texts[0]}, {quote_text(_EXACT_AGE)})"
    return (
        f"SELECT sum(size), count(*) FILTER (WHERE size = 1), min(first_, {most_rows}) FILTER (WHERE size = 1) "
        f"FROM (SELECT count(*) AS size, min({place}) AS first_ FROM {source} WHERE {exact} "
        f"GROUP BY hash({', '.join(texts)}))"
    )


def is_few(traits: Collection[Trait], rows: int, alone: int) -> bool:
    """Tell whether too few rows are alone to speak of: without a small place, or in wide groups, some always are."""
    is_placed = Trait.BIRTH in traits or not (NEAR | FAR).isdisjoint(traits)
    is_exact = has_exact_age(traits) or not DAYS.isdisjoint(traits)
    return alone < (1 if is_placed and is_exact else max(1, _LEAST_UNPLACED * rows))


def is_grid(rows: int, alone: int, varieties: Sequence[int]) -> bool:
    """Tell whether nearly every combination stands there exactly once, as no list of people has them."""
    return rows == alone >= _LEAST_GRID and rows >= 0.75 * prod(varieties)


def _find_columns(plains: Mapping[str, str], header: str) -> list[str]:
    return [column for column, plain in plains.items() if re.search(header, plain)]
