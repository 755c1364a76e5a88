"""What a column tells of a person who is not named: her age, her sex, a place, a day, something sensitive.

Some cells of each column decide. A heading helps where they cannot (sexes as 1 and 2, the name of a neighbourhood), and
speaks against numbers that only look like ages.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from enum import StrEnum
from functools import cache

from tequio.tables.mexico import inegi
from tequio.tables.mexico.areas import find_state_key, read_territory
from tequio.tables.mexico.shape import words
from tequio.tables.patterns import compile_lazily
from tequio.tables.personal import kinds
from tequio.tables.personal.setting import Noun, read_noun


class Trait(StrEnum):
    """What a column tells."""

    AGE = "age"
    SEEMING_AGE = "seeming-age"  # numbers that are spread as ages are, and nothing says that they are
    AGE_RANGE = "age-range"
    BIRTH = "birth"
    SEX = "sex"
    POINT = "point"  # a coordinate
    POSTAL = "postal"
    LOCALITY_KEY = "locality-key"  # INEGI's, whole, of a locality or of something smaller
    NEAR = "near"  # a neighbourhood, a street
    MUNICIPALITY_KEY = "municipality-key"
    FAR = "far"  # a municipality, or a place of unknown size
    STATE = "state"
    DAY = "day"
    DAY_OF_MONTH = "day-of-month"
    MONTH = "month"  # beside such a day
    SENSITIVE = "sensitive"


AGES = (Trait.BIRTH, Trait.AGE, Trait.SEEMING_AGE)  # the most telling first
NEAR = frozenset({Trait.POSTAL, Trait.LOCALITY_KEY, Trait.NEAR})
FAR = frozenset({Trait.POINT, Trait.MUNICIPALITY_KEY, Trait.FAR})
DAYS = frozenset({Trait.DAY, Trait.DAY_OF_MONTH})

Cells = Mapping[str, Sequence[str]]  # some of each column, without the empty ones

_AGE = r"^edad|^age\b|\b(edad|age)( (en )?(anos|anios))?$|\b(ano|anio|anyo) (de )?nac(imiento)?\b|\bani?os cumplidos\b"
_AGE_GROUP = r"\b(edad(es)?|age|etari[oa]s?|etare[oa]s?|quinquenal)\b"
_RANGE = (
    r"(de |entre )?[0-9]{1,2} ?(a|al|y|to|-|–) ?[0-9]{1,3}( a[ñn]os)?"
    r"|(de )?[0-9]{2}( a[ñn]os)? ?(\+|[yo] m[aá]s).*|(menor(es)?|menos|mayor(es)?|m[aá]s) de [0-9]{1,2}( a[ñn]os?)?"
)
_UNNAMED = r"(columna|col|campo|var|[a-z]{1,2}) ?[0-9]*"
_ROW_KEY = r"\b(folios?|id|identificador|consecutivo|expediente|carpeta|averiguacion|nuc|ticket|uuid)\b"
_NUMBERED = r"(no|n|num|nro|numero|clave|cve|codigo|registro|caso|acta|ficha)\b(?! (de )?[a-z]+s\b)"
_YEARS = r"^(ani?os|years)\b"
_NOT_ONE = r"\b(promedio|media|mediana|minima|maxima|min|max|grupo|rango|tramo|tipo|unidad)\b"
_OF_THINGS = (
    r"\b(inmuebles?|edificios?|construccion|viviendas?|vehiculos?|flota|arbol(es)?|equipos?|pozos?|empresas?|plazo"
    r"|vigencia|antiguedad|servicio|experiencia|garantia|gestacional)\b"
)
_MEASURE = (
    r"\b(total|numero|num|nro|no|n|id|folio|clave|cve|codigo|nivel|grado|dia|mes|semana|hora|minuto|monto|importe|costo"
    r"|precio|sueldo|pago|valor|value|count|cantidad|porcentaje|pct|tasa|indice|avance|meta|calificacion|puntaje|score"
    r"|peso|talla|km|temperatura|humedad|duracion|tiempo|cupo|aforo|asistencia|poblacion|pob|matricula|frecuencia"
    r"|entidad|ent|estado|municipio|mun|distrito|seccion|[a-z]{2,}[aeo]s|[12][0-9]{3})\b"
)
_SEX = r"\b(sexo|genero|sex|gender)\b|^sexo"
_POSTAL = r"\b(cp|c p|codigo postal)\b"
_NEAR = (
    r"\b(colonia|barrio|localidad|loc|manzana|ageb|vereda|aldea|caserio|asentamiento|fraccionamiento|comunidad|calle"
    r"|ejido|paraje|poblado|seccion (electoral|censal))(e?s)?\b(?! autonoma)"
)
_FAR = r"\b(municipio|mun|mpio|alcaldia|comuna|canton|distrito|parroquia|ciudad)\b"
_STATE = r"\b(entidad|ent|edo)\b"
_SENSITIVE = (
    r"\b(diagnosticos?|enfermedad(es)?|padecimientos?|patologias?|comorbilidad(es)?|cie|vih|diabetes|discapacidad"
    r"|embarazo|embarazada|adiccion(es)?|causa (de )?(muerte|defuncion)|religion|etnia|indigena|orientacion sexual"
    r"|desapar[a-z]+|suicidio"
    r"|delitos?|violencia|(situacion|estatus|condicion) migratori[ao]|afiliacion (politica|sindical))\b"
)
_SENSITIVE_CELL = (
    r"\b(homicidio|feminicidio|violacion|abuso sexual|lesiones|secuestro|cancer|tumor|hipertension|asma|dengue|covid"
    rf"|tuberculosis|depresion|arma (blanca|de fuego))\b|{_SENSITIVE}"
)
_ANIMALS = r"\b(especie|mascotas?|animal(es)?|perros?|ganado)\b"
_BEASTS = r"machos?|hembras?|perr[oa]|gat[oa]|canin[oa]|felin[oa]|bovino"
_SEXES = r"hombres?|mujer(es)?( trans)?|masc(ulino)?|fem(enin[oa])?|varon|nin[oa]|(fe)?male|(wo)?man|no binari[oae]"
_SETTLEMENT = r"(col|colonia|barrio|fracc|fraccionamiento|ejido|ampliacion|unidad habitacional|rancho|calle|av) .+"
_TOWN = r"(san|santa|santo|villas?|lomas?|valle|jardines|el|la|los|las)( [a-z]+){1,3}|centro"
_MONTH = r"(ene|jan|feb|mar|a[bp]r|may|jun|jul|a[gu][og]|se[pt]|oct|nov|d[ie]c)[a-z]*\.?"
_DAY = compile_lazily(
    r"(?:(?P<y>[12][0-9]{3})[/.-][01]?[0-9][/.-](?P<d>[0-3]?[0-9])|(?:19|20)[0-9]{2}[01][0-9](?P<e>[0-3][0-9])"
    rf"|(?P<f>[0-3]?[0-9])(?:[/.-][0-3]?[0-9][/.-]|(?: de |[ /.-]){_MONTH}(?: del? |[ /.-]))"
    r"(?P<z>[0-9]{4}|[0-9]{2}))(?:[t ].*)?",
    re.IGNORECASE,
)
_WHOLE_AGE = compile_lazily(r"([0-9]{1,3})(?:\.0)?( ?a[ñn]os?)?", re.IGNORECASE)
_NO_ANSWER = compile_lazily(
    r"-1?|99[89]|[ns][./ ]?[adei]\.?|nan|null|(no|sin|se) (esp|ident|det|apl|dis|dat|inf|ign|desc).*|desconocid[oa]",
    re.IGNORECASE,
)
_MOST, _HALF = 0.8, 0.5  # of the cells
_LEAST_AGES, _OLDEST, _MOST_SEXES, _MOST_RANGES = 8, 110, 12, 25


def read_traits(plains: Mapping[str, str], births: Sequence[str], cells: Cells) -> dict[str, Trait]:
    """Return what each column tells, in the table's order; nothing where none holds the age or the sex of a person."""
    cells = {column: _drop_blanks(cells[column]) for column in plains if column in cells}
    ages = {
        column: Trait.BIRTH if column in births else _read_age(plain, cells.get(column, ()))
        for column, plain in plains.items()
    }
    ages |= {one: Trait.AGE_RANGE for one, some in cells.items() if not ages[one] and _are_ranges(plains[one], some)}
    has_people = any(ages.values()) or any(_has_sexes(plains[one], some) for one, some in cells.items())
    if not has_people or any(re.search(_ANIMALS, plain) for plain in plains.values()):
        return {}
    said = {column: _spell_cells(some) for column, some in cells.items()}
    if any(_share_matching(some, _BEASTS) >= _MOST for some in said.values()):
        return {}
    if any(one in (Trait.AGE, Trait.BIRTH) for one in ages.values()):
        ages = {column: None if one is Trait.SEEMING_AGE else one for column, one in ages.items()}
    traits = {
        column: ages[column] or _read_trait(plain, cells.get(column), said.get(column, ()))
        for column, plain in plains.items()
        if column not in cells or cells[column]
    }
    if not {Trait.DAY_OF_MONTH, Trait.MONTH} <= set(traits.values()):
        traits = {column: one for column, one in traits.items() if one not in (Trait.DAY_OF_MONTH, Trait.MONTH)}
    return {column: trait for column, trait in traits.items() if trait}


def list_row_keys(plains: Mapping[str, str], cells: Cells) -> list[str]:
    """Return the columns that hold a folio or the number of the row, by which a row is found whatever else it says."""
    return [column for column, some in cells.items() if _are_row_keys(plains[column], _drop_blanks(some))]


def _are_row_keys(plain: str, cells: Sequence[str]) -> bool:
    different = set(cells)
    if len(different) < 2:
        return False
    if re.search(_ROW_KEY, plain):  # the people of one case share its folio
        return len(different) > 0.25 * len(cells)
    if len(different) < 0.95 * len(cells):
        return False
    if re.match(_NUMBERED, plain) or _share_matching(cells, r"(?=.*[a-z])(?=.*[0-9]{2})[\w/-]+") >= _MOST:
        return True
    numbers = {int(one) for one in different if one.isdecimal()}
    return sum(one + 1 in numbers for one in numbers) >= _HALF * len(cells)


def _are_ranges(plain: str, cells: Sequence[str]) -> bool:
    """Tell groups of ages: under a heading that says so, also those that have a name, such as “adolescente”."""
    if not 1 < len(set(cells)) <= _MOST_RANGES or re.search(_OF_THINGS, plain):
        return False
    if re.search(_AGE_GROUP, plain) and re.search(r"\b(grupos?|rangos?|tramo|group|range|quinquenal)\b", plain):
        return True
    is_open = re.search(_AGE_GROUP, plain) or re.fullmatch(f"{_UNNAMED}|grupo|rango|ani?os", plain)
    return bool(is_open) and _share_matching(cells, _RANGE) >= _HALF


def _has_sexes(plain: str, cells: Sequence[str]) -> bool:
    """Tell sexes where no age says that the rows are people: a “género” may be of music, or of trees."""
    if not cells or len(set(cells)) > _MOST_SEXES:
        return False
    is_coded = re.search(_SEX, plain) and all(map(str.isdecimal, cells))
    return bool(is_coded or re.search(r"\bsexo?\b", plain) or _are_sexes(_spell_cells(cells)))


def _drop_blanks(cells: Sequence[str]) -> list[str]:
    blanks = set(filter(_NO_ANSWER.fullmatch, set(cells)))
    return [one for one in cells if one not in blanks]


def _spell_cells(cells: Sequence[str]) -> list[str]:
    spelt = {one: words(one) for one in set(cells)}
    return [spelt[one] for one in cells]


def _read_age(plain: str, cells: Sequence[str]) -> Trait | None:
    if re.search(_NOT_ONE, plain) or re.search(_OF_THINGS, plain):
        return None
    if re.search(_AGE, plain):
        return (
            Trait.AGE if not cells or _share_matching(cells, r"[0-9]{1,4}([.,][0-9]+)?( ?a[ñn]os?)?") >= _HALF else None
        )
    is_years = bool(re.search(_YEARS, plain))
    if not is_years and re.search(_MEASURE, plain):
        return None
    if _are_ages(cells):
        return Trait.AGE if is_years or _share_matching(cells, r".*os") >= _HALF else Trait.SEEMING_AGE
    return Trait.BIRTH if _are_births(plain, cells) else None


def _are_ages(cells: Sequence[str]) -> bool:
    """Tell ages from counts, which are mostly small, from days, and from the numbers of rows."""
    ages = [int(found[1]) for one in cells if (found := _WHOLE_AGE.fullmatch(one)) and int(found[1]) <= _OLDEST]
    different = set(ages)
    if len(ages) < 0.95 * len(cells) or len(different) < _LEAST_AGES:
        return False
    is_serial = len(different) == len(ages) > 0.8 * (max(ages) - min(ages))
    are_days = min(ages) <= 5 and max(ages) <= 31
    return (
        not is_serial
        and not are_days
        and 12 <= sorted(ages)[len(ages) // 2] <= 80
        and sum(one <= 2 for one in ages) <= 0.15 * len(ages)
    )


def _are_births(plain: str, cells: Sequence[str]) -> bool:
    """Tell whether days under a heading that says nothing are spread over as many years as births are."""
    if not re.fullmatch(_UNNAMED, plain) or not _are_days(cells):
        return False
    years = sorted(int(year) for one in cells if (found := _DAY.fullmatch(one)) and (year := found["y"] or found["z"]))
    return len(years) >= _LEAST_AGES and years[-2] - years[1] >= 25


def _are_days(cells: Sequence[str]) -> bool:
    """Tell days from the one day of a report, and from months that are written as their first or last day."""
    if _share_fitting(cells, _DAY.fullmatch) < _HALF:
        return False
    found = [day for one in set(cells) if (day := _DAY.fullmatch(one))]
    days = {int(one["d"] or one["e"] or one["f"]) for one in found}
    return len(found) > 1 and not days <= {1, 28, 29, 30, 31, 99}


def _read_trait(plain: str, cells: Sequence[str] | None, said: Sequence[str]) -> Trait | None:
    if cells and _are_days(cells):
        return Trait.DAY
    if (
        re.search(_SENSITIVE, plain)
        and not plain.startswith(("fecha", "edad"))
        and not kinds.BIRTH.header.search(plain)
    ):
        return Trait.SENSITIVE
    if _are_sexes(said) or (re.search(_SEX, plain) and len(set(said)) <= _MOST_SEXES):
        return Trait.SEX
    if cells and re.match(r"(dia|day)\b", plain) and _share_matching(cells, r"[0-3]?[0-9]|99") >= _MOST:
        return Trait.DAY_OF_MONTH
    if re.match(r"(mes|month)\b", plain):
        return Trait.MONTH
    if re.search(_NOT_ONE, plain) and not re.match(f"{_NEAR}|{_FAR}", plain):  # “municipio de la unidad” is a place
        return None
    if place := _read_named_place(plain, cells or ()) or _read_place(plain, cells or (), said):
        return place
    return Trait.SENSITIVE if _share_matching(said, f".*({_SENSITIVE_CELL}).*") >= 0.3 else None


def _are_sexes(said: Sequence[str]) -> bool:
    """One letter is a sex only beside the other: a column of “M” may be of mornings."""
    has_letters = {"h", "m"} <= set(said) or {"f", "m"} <= set(said)
    return _share_matching(said, f"{_SEXES}|[hmfx]" if has_letters else _SEXES) >= _MOST


def _read_named_place(plain: str, cells: Sequence[str]) -> Trait | None:
    is_place = any(re.search(one, plain) for one in (_NEAR, _FAR, inegi.HEADER))
    if re.search(_POSTAL, plain):
        return Trait.POSTAL
    if is_place and _share_matching(cells, f"{inegi.MUNICIPALITY}[0-9]{{4}}([0-9]{{3}}[0-9A])?") >= _MOST:
        return Trait.LOCALITY_KEY
    if re.search(_NEAR, plain):
        return Trait.NEAR
    if is_place and _share_matching(cells, inegi.MUNICIPALITY) >= _MOST:
        return Trait.MUNICIPALITY_KEY
    if re.search(r"\b(lat|latitud|latitude)\b", plain):
        return Trait.POINT
    return Trait.FAR if re.search(_FAR, plain) else Trait.STATE if re.search(_STATE, plain) else None


def _read_place(plain: str, cells: Sequence[str], said: Sequence[str]) -> Trait | None:
    noun = read_noun(plain)
    if _share_matching(cells, r"(1[4-9]|2[0-9]|3[0-2]|-(8[6-9]|9[0-9]|1[01][0-9]))[.,][0-9]{3,}") >= _MOST:
        return Trait.POINT
    if _share_matching(said, _SETTLEMENT) >= _HALF:
        return Trait.NEAR
    if (
        _share_matching(cells, "[0-9]{5}") >= _MOST
        and not re.search(_MEASURE, plain)
        and len(set(cells)) < _MOST * len(cells)
    ):
        return Trait.POSTAL
    if _share_matching(said, "[a-z ]{3,}") < _HALF:
        return None
    if _share_fitting(said, find_state_key) >= _MOST:
        return Trait.STATE
    if noun is Noun.AREA and not re.search(r"\b(estado|pais|sector|origen|destino|via|partido|direccion)\b", plain):
        return Trait.FAR
    if noun not in (Noun.UNKNOWN, Noun.AREA) or kinds.NAME.place(plain).named:
        return None
    is_town = _share_fitting(said, lambda one: re.fullmatch(_TOWN, one) or one in _list_municipalities()) >= _HALF
    return Trait.FAR if is_town else None


@cache
def _list_municipalities() -> frozenset[str]:
    return frozenset(words(one.name) for key in inegi.BY_KEY for one in read_territory.__wrapped__(key).areas)


def _share_matching(cells: Sequence[str], shape: str) -> float:
    return _share_fitting(cells, re.compile(shape, re.IGNORECASE).fullmatch)


def _share_fitting(cells: Sequence[str], fits: Callable[[str], object]) -> float:
    fitting = set(filter(fits, set(cells)))
    return sum(one in fitting for one in cells) / len(cells) if cells else 0.0
