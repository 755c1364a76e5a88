"""Whether a merged cell is a quantity, which counts once, or a label, which holds for every row that it covers.

A number is a quantity unless its shape or its heading shows a label: 2000 is a year under “Ejercicio” and money under
“Apoyo”. A label that is taken for a quantity leaves gaps and a warning; the other mistake would give a false sum.
"""

from __future__ import annotations

import re
from functools import lru_cache

from tequio.tables.kinds.names import Name
from tequio.tables.kinds.signs import split_number
from tequio.tables.kinds.words import fold_text
from tequio.tables.reading.cells import kind_of

_CURRENCY = r"(?:[a-z]{0,3}\$|[€£¥₡₲]|mx[np]|usd|eur|m\.? ?n\.?)"
_FIGURE = re.compile(
    rf"(?P<before>(?:hasta|aprox\w*\.?|m[aá]s de|menos de|total:?|{_CURRENCY}|[-−–+(~≈<>≤≥' ])*)"
    r"(?P<number>[.,]?\d(?:[\d.,’' ]*\d)?(?:e[-+]?\d+)?)(?P<after>.*)",
    re.IGNORECASE,
)
_UNITS = re.compile(
    rf"(?:{_CURRENCY}|(?:pesos?|dolar(?:es)?|dlls?|euros?|md[pd]|mil(?:es|lon|lones)?|de|por ciento|mas|iva|\d\d/100)\b"
    r"|[^\w$€£¥₡₲])*+"
)
# What follows the first number of a date, a range or an ordinal.
_GOES_ON = re.compile(
    r"[-–/:]|[.)°º]|(?:a|al|y|o|de|del|er|[rdtmvn][oa])\b|(?:bi|tri|cuatri|se)mestre\b|(?:ene(?:ro)?|feb(?:rero)?"
    r"|mar(?:zo)?|abr(?:il)?|mayo?|ju[nl](?:io)?|ago(?:sto)?|sept?|oct(?:ubre)?|nov|dic|\w+iembre)\b"
)
_KEY = re.compile(r"0\d+|\d+(?:\.\d\d?){2,}")
_OUTLINE = re.compile(r"\d\d?(?:\.\d\d?)?")
_NUMBERED = r"(?:n|no|nro|num|numero)"
_YEAR = re.compile(
    r"(?:ani?os?|anyo|year|ejercicio|periodo|ciclo|vigencia|generacion|cohorte|censo|edicion|modelo|cuenta publica)\b"
    r"(?! (?:anterior|actual|previo|siguiente)(?! (?:[yo] )?(?:en curso|actual)))"
)
_ALWAYS = re.compile(
    rf"(?:{_NUMBERED} (?:de )?)?(?:consecutivo|progresivo|prog|renglon|fila|expediente|capitulo|partida|ramo|seccion)"
    r"(?: (?:presupuesta\w+|generica|especifica|electoral|del? gasto))?"
    r"|(?:id|folio|identificador)\b.*|.* id|lat|latitud"
)
# These may also head what each one pays or gets: “Federación, Estado, Municipio”.
_PAYERS = frozenset({"entidad", "estado", "municipio", "obra", "contrato", "convenio", "factura", "cheque"})
_MEASURED = re.compile(r"(?:meta|avance|aportacion|inversion|recurso).* / ")
_THING = re.compile(
    rf"(?P<numbered>{_NUMBERED} (?:del? )?(?:la )?)?(?:contrato|convenio|factura|poliza|cheque|oficio|pedido|orden|acta"
    r"|licitacion|solicitud|registro|cuenta|empleado|obra|proyecto|programa|eje|objetivo|estrategia|linea|accion|ods"
    r"|compromiso|hito|actividad|etapa|fase|nivel|grado|grupo|lote|manzana|zona|region|distrito"
    r"|localidad|casilla|ruta|sesion|articulo|fraccion|item|dia|semana|quincena|mes|(?:bi|tri|cuatri|se)mestre|periodo"
    r"|entidad|estado|municipio|ano|(?:(?:grupo|rango) de )?edad)"
)


def is_quantity(text: str, heading: str, *, is_first: bool = False) -> bool:
    """Say whether a cell may be added to others of its column; `is_first` tells that the table begins with that."""
    text = " ".join(text[:200].replace("\u200b", "").split())
    if not re.search(r"\d", text) or kind_of(text) == "date":
        return False
    name, found = _parse_heading(heading[:200]), _FIGURE.fullmatch(text)
    is_measure = name.is_amount or name.is_count
    if (parts := split_number(text)) and parts[1].unit:
        return is_measure or not parts[1].is_letter or not parts[0].isdecimal()
    if found is None:
        return name.is_money and bool(re.search(r"\$|\d,\d{3}", text))  # “Estatal: $1,300”
    before, number, after = found["before"].strip(" '"), found["number"], found["after"].strip()
    if not before and after in ("", ".", ".-", ")", "°", "º"):
        return is_measure or not _is_label(number, heading[:200], is_first=is_first)
    if before == "-" and not after and name.words in (("longitud",), ("lon",), ("lng",), ("latitud",), ("lat",)):
        return False
    if name.is_code():
        return False
    if _UNITS.fullmatch(fold_text(after)) or re.search(_CURRENCY, before, re.IGNORECASE):
        return True
    # With other words: “12 talleres” are counted, “1000 Servicios personales” and “5 de Mayo” are names.
    if _GOES_ON.match(after.casefold()) or _THING.fullmatch(" ".join(name.words)):
        return name.is_money
    is_target = name.words[:1] == ("meta",) and "." not in number
    is_counted = len(after.split()) == 1 or after.lstrip("% ")[:1].islower()
    return is_measure or is_target or "," in number or is_counted


@lru_cache(maxsize=1024)
def _parse_heading(heading: str) -> Name:
    return Name.from_header(heading)


def _is_label(number: str, heading: str, *, is_first: bool) -> bool:
    """Say whether a bare number is a key, a year, a day or the number of a row."""
    own = heading.rpartition(" / ")[2].strip()
    name = _parse_heading(own)
    words, is_year, is_small = " ".join(name.words), kind_of(number) == "year", bool(_OUTLINE.fullmatch(number))
    is_bill = name.is_of_person and len(number) < 7  # “Luz, Agua, Teléfono”
    if _KEY.fullmatch(number) or (name.is_code(len(number)) and not is_bill) or name.is_day:
        return True
    if _MEASURED.match(fold_text(heading)):
        return False
    if re.search(r"[\d$]", own) or not (number.isdecimal() or is_small or words.startswith("lat")):
        return False  # “Ejercicio 2024” and “Capítulo 1000” head amounts
    if words.startswith(("partida", "capitulo", "ramo")) and (len(number) > 5 or re.fullmatch(r"\d\d000", number)):
        return False  # what the budget line holds: its key has at most five digits
    if _ALWAYS.fullmatch(words) or (is_year and (_YEAR.match(words) or name.is_event)):
        return True
    if thing := _THING.fullmatch(words):
        return is_first or (is_small and words not in _PAYERS) or bool(thing["numbered"])
    if not own:
        return is_first and (is_year or is_small)
    is_numbered = own == "#" or bool(re.fullmatch(_NUMBERED, words))
    return is_numbered and (is_first or (own == heading.strip() and own.casefold() in ("no.", "n°", "nº", "n.º")))
