"""Columns that name nobody, and together single a person out: age or birth, sex, and where she lives.

Source: L. Sweeney, "k-anonymity: a model for protecting privacy" (2002). A neighbourhood is small enough; a whole
municipality only where the row tells something sensitive, or the very day of birth. A table of counts has no person in
a row: its small cells are the matter of `small`.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from math import prod
from typing import Any

from tequio.tables.engine import quote_text
from tequio.tables.personal import kinds

_AGE = r"^(edad|age)\b|\bedad( (en )?(anos|anios))?$|\b(ano|anio|anyo) (de )?nac(imiento)?\b"
_NOT_ONE = r"\b(promedio|media|mediana|minima|maxima|min|max|grupo|rango|tramo|tipo|unidad)\b"
_SEX = r"\b(sexo|genero|sex|gender)\b"
_NEAR = (
    r"\b(colonia|barrio|localidad|manzana|ageb|vereda|aldea|caserio|asentamiento|fraccionamiento|comunidad|calle"
    r"|cp|c p|codigo postal|seccion (electoral|censal))(e?s)?\b(?! autonoma)"
)
_FAR = r"\b(municipio|mun|alcaldia|comuna|canton|distrito|parroquia|ciudad|lat|latitud|latitude)\b"
_SENSITIVE = (
    r"\b(diagnosticos?|enfermedad(es)?|padecimientos?|patologias?|comorbilidad(es)?|cie|vih|diabetes|discapacidad"
    r"|embarazo|embarazada|adiccion(es)?|causa (de )?(muerte|defuncion)|religion|etnia|indigena|orientacion sexual"
    r"|desapar[a-z]+|suicidio"
    r"|delitos?|violencia|(situacion|estatus|condicion) migratori[ao]|afiliacion (politica|sindical))\b"
)
_ANIMALS = r"\b(especie|mascotas?|animal(es)?|perros?|ganado)\b"
_COUNTS = (
    r"^((total|numero|num|nro|no|n|cantidad|cant) (de )?)?(total(es)?|cantidad|conteo|recuento|casos|personas|poblacion"
    r"|pob|habitantes|defunciones|nacimientos|frecuencia|matricula|hombres|mujeres|pacientes|alumnos|beneficiarios"
    r"|victimas|consultas|count|tasa|porcentaje)( total| [0-9]{4})?$"
)
_SURE_COUNTS = r"\b(conteo|recuento|casos|poblacion|pob|habitantes|defunciones|nacimientos|count)\b"
_SMALL = 100
_EXACT_AGE = r"^ *[0-9]{1,4}(?:[.,][0-9]+)?(?: ?[Aa][ñÑnN][Oo][Ss]?)? *$"
_LEAST_GRID = 12  # rows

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


def choose_columns(plains: Mapping[str, str], births: Sequence[str]) -> tuple[list[str], list[str]]:
    """Return the columns by which a person may be known, the age or birth first, and those that are sensitive."""
    of_one = {column: plain for column, plain in plains.items() if not re.search(_NOT_ONE, plain)}
    ages = list(births) or _find_columns(of_one, _AGE)
    if not ages or _find_columns(plains, _ANIMALS):
        return [], []
    others = {column: plain for column, plain in plains.items() if not kinds.BIRTH.header.search(plain)}
    sensitive = [one for one in _find_columns(others, _SENSITIVE) if not plains[one].startswith(("fecha", "edad"))]
    sexes = [one for one in _find_columns(plains, _SEX) if one not in sensitive]
    near, far = _find_columns(of_one, _NEAR), _find_columns(of_one, _FAR)
    places = near or (far if sensitive or births else [])
    is_enough = (sexes and places) or (near and sensitive) or (births and (places or (sexes and sensitive)))
    known = list(dict.fromkeys([ages[0], *sexes[:1], *places[:1]]))
    return (known, [one for one in sensitive if one not in known]) if is_enough else ([], [])


def select_alone(texts: Sequence[str], source: str, place: str, *, is_birth: bool, most_rows: int) -> str:
    """Return the question of how many rows there are, how many are alone, the first of those, and each variety."""
    keys = ", ".join(f"{text} AS key{at}" for at, text in enumerate(texts))
    given = [f"key{at} <> ''" for at in range(len(texts))]
    if not is_birth:
        given.append(f"regexp_matches(key0, {quote_text(_EXACT_AGE)})")
    varieties = ", ".join(f"count(DISTINCT key{at})" for at in range(len(texts)))
    return (
        f"SELECT sum(size), count(*) FILTER (WHERE size = 1), min(first_, {most_rows}) FILTER (WHERE size = 1), "
        f"{varieties} FROM (SELECT {keys}, count(*) AS size, min({place}) AS first_ FROM {source} GROUP BY ALL) "
        f"WHERE {' AND '.join(given)}"
    )


def is_grid(rows: int, alone: int, varieties: Sequence[int]) -> bool:
    """Tell whether nearly every combination stands there exactly once, as no list of people has them."""
    return rows == alone >= _LEAST_GRID and rows >= 0.75 * prod(varieties)


def _find_columns(plains: Mapping[str, str], header: str) -> list[str]:
    return [column for column, plain in plains.items() if re.search(header, plain)]
