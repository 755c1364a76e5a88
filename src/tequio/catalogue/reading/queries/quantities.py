"""Which column holds the main quantity of a table, and whether it adds up, by names and summaries alone."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from tequio.catalogue.explorer.queries import Field, make_fields
from tequio.catalogue.models import Column
from tequio.tables.kinds.words import MONTHS
from tequio.tables.mexico.shape import words

# Numbers that name or place a row.
_NAMING = re.compile(
    r"\b(id|[fg]id|objectid|cve\w*|clave\w*|cod|codigo|code|folio|consecutivo|progresivo|cp|postal|tel|telefono|ext"
    r"|extension|exterior|interior|lat\w{0,5}|lon|lng|coord\w*|utm|altitud|ageb|mza|nss|clabe|ranking|tabla \d+)\b"
    r"|^(no|num|numero|n|x|y|long|longitud|columna \d+|field \d+|unnamed \d+)$"
    r"|^(lugar|posicion|orden|rango|tipo|nivel|estatus|status|sexo|genero|edad|clase|categoria|grupo|ambito|lc)\b"
    r"|^(ent|entidad|estado|edo|mun|municipio|mpio|loc|localidad|manzana|seccion|distrito|region|zona|sector)\b"
    r"|^(ramo|capitulo|concepto|partida|cuenta|programa|proyecto|fondo|funcion|finalidad|subfuncion|ur|cog|poliza)\b"
    r"|^(fecha|ano|anio|year|ejercicio(?! \w)|ciclo|periodo|mes|dia|hora|semana|trimestre|bimestre|semestre|quincena)\b"
    r"|^(no|num|numero) (de |del )?+(\w+[^s ]|mes)\b"
)
_RATE = re.compile(
    r"\b(porc\w*|pct|por ciento|por cada|tasas?|indices?|promedio|prom|media|mediana|proporcion|razon|relacion|capita"
    r"|precio|unitario|tarifa|calificacion|puntaje|avance|cobertura|variacion|grado|esperanza|dias|densidad|diametro"
    r"|altura|profundidad|temperatura|velocidad|rate|index|percent\w*|minim[oa]|maxim[oa])\b"
    r"|\b(concentracion|rendimiento|percapita|ppm|ppb|ph|mg|ug|nmp|ufc|(hab|ton|kg) (km|ha|m) ?2?)\b"
    r"|\b(por|x) (\d+|cien|mil|hab|habitante|persona|alumno|hectarea|ha|km ?2?|m ?[23]|metro|litro|kilo|kg|hora)\b"
)
_PER = re.compile(r"(?i)[%°‰]|\S/(\d+[ _]?)?(m?l|lt|[ck]?m[23²³]?|ha|hab|k?g|ton|s|seg|hr?)(?![^\W_])")
_RATE_ROW = re.compile(r"(?i)%|(porcentaje|promedio|variaci[oó]n|(tasa|[ií]ndice) de)\b")
_MAIN = re.compile(r"\b(monto|importe|pob ?(tot|mit)\w*|poblacion|habitantes|ejercido|devengado|brut[oa]|total\w*)\b")
_SUMMED = re.compile(
    r"\b(costos?|presupuesto|aprobado|modificado|pagado|pagos?|gastos?|ingresos?|egresos?|inversion|sueldos?|salarios?"
    r"|remuneracion\w*|pesos|mdp|cantidad|(numero|num|no) de|personas|casos|viviendas|superficie|hectareas|toneladas"
    r"|volumen|produccion|pob|mxn|usd|dolares|valor de\w*)\b"
)
_SMALL = 10_000  # decimals below it that nothing calls an amount are taken for a share, an index or a reading


@dataclass(frozen=True)
class Quantity:
    """A column of figures. Where it is the first of a row of months, `months` has them all."""

    field: Field
    adds_up: bool
    months: tuple[Field, ...] = ()


def choose_quantity(columns: Sequence[Column], title: str = "", until: int = 9999) -> Quantity | None:
    """Return the main quantity: mostly filled, that varies, that the `title` names, that adds up, the first.

    Of columns that are called by years, the last `until` some year: later ones are forecasts.
    """
    fields, asked = make_fields(columns), {one for one in words(title).split() if len(one) > 4}
    found = [pair for pair in zip(columns, fields, strict=True) if _is_quantity(*pair)]
    rows = max((one.filled for one in fields), default=0)
    months = tuple(field for _column, field in found if words(field.name) in MONTHS)

    def rank(pair: tuple[Column, Field]) -> tuple[int, ...]:
        said = spell_field(pair[1])
        year = max(map(int, re.findall(r"\b(?:19|20)\d\d\b", said)), default=0)
        is_sum, is_even = _adds_up(*pair), len(set(_read_ends(pair[0]))) == 1
        named = (asked.isdisjoint(said.split()), not is_sum, not _MAIN.search(said), "total" not in said)
        return pair[1].filled < rows / 2, is_even, *named, not _SUMMED.search(said), year > until, -year

    if not found:
        return None
    column, field = min(found, key=rank)
    return Quantity(field, _adds_up(column, field), months if len(months) > 1 and field in months else ())


def holds_rates(column: Column) -> bool:
    """Tell whether a column of text calls some rows rates and others not: the figures beside it are of both kinds."""
    return len({bool(_RATE_ROW.match(one["value"])) for one in column.summary.get("common", ())}) > 1


def spell_field(field: Field) -> str:
    """Return the plain words of a column: its name, and its title if it has one."""
    return " ".join(dict.fromkeys(map(words, (field.name, field.label))))


def _is_quantity(column: Column, field: Field) -> bool:
    if not field.is_amount or "most" not in column.summary:
        return False
    name, (least, most) = words(field.name), _read_ends(column)
    if field.unit or _MAIN.match(name):
        return least != 0 or most != 0
    if _NAMING.search(name) or least == most:
        return False
    if _SUMMED.search(name) or _RATE.search(name) or column.kind == "number":
        return True
    is_serial = least > 0 and field.filled == most - least + 1 > 3 and (least == 1 or field.distinct == field.filled)
    is_code = most < 10 and (most <= 1 or field.filled > 50)
    return not (is_serial or is_code or (least >= 1900 and most <= 2100))


def _adds_up(column: Column, field: Field) -> bool:
    said = f"{spell_field(field)} {words(field.unit)}"
    if _PER.search(f"{field.name} {field.label} {field.unit}") or _RATE.search(said):
        return False
    is_small = column.kind == "number" and max(map(abs, _read_ends(column))) <= _SMALL
    return not is_small or bool(_MAIN.match(said) or _SUMMED.search(said))


def _read_ends(column: Column) -> tuple[float, float]:
    return float(column.summary["least"]), float(column.summary["most"])
