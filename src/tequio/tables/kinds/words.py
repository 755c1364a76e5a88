"""Words that stand for something else in cells written in Mexico. All are compared in lower case, without accents."""

from __future__ import annotations

import re
import unicodedata
from itertools import filterfalse

from tequio.tables.patterns import compile_lazily

# "S/D" is "sin dato", "N/D" "no disponible": how offices write that they do not know.
MISSING = frozenset(
    {
        "-",
        "--",
        "---",
        "–",
        "—",
        ".",
        "..",
        "...",
        "…",
        "///",
        "*",
        "?",
        "s/d",
        "s.d.",
        "sd",
        "sin dato",
        "sin datos",
        "n/d",
        "n.d.",
        "nd",
        "no disponible",
        "n/a",
        "n.a.",
        "na",
        "no aplica",
        "s/i",
        "sin informacion",
        "null",
        "none",
        "nan",
        "(null)",
        "nulo",
        "vacio",
        "#n/a",
        "#n/d",
        "#na",
        "no especificado",
        "no especificada",
        "no identificado",
        "no identificada",
        "se desconoce",
        "desconocido",
        "sin especificar",
        "no corresponde",
        "no sabe",
        "ns/nc",
        "confidencial",
        "reservado",
        "\\n",
        "<na>",
        "nat",
        "n/e",
        "n.e.",
        "se ignora",
        "ignorado",
        "no determinado",
        "sin determinar",
        "no informado",
        "no reportado",
        "no registra",
        "sin registro",
        "sin fecha",
        "s/f",
    }
)
_ABBREVIATED = compile_lazily(r"(?:n[ ./]{0,3}[ad]|s[ ./]{0,3}d|n ?[./] ?e|s ?/ ?[if]) ?\.?")  # “N. D.”, “S / D”
_BEGINNINGS = {one[:2] for one in MISSING}  # few other words have them
NULL = "\\N"  # as MySQL and PostgreSQL export it: never a word of anybody's
# Words that say the same. Those of _ANSWERS also say why there is no value, which an empty cell does not.
_SAME = {
    **dict.fromkeys(("sd", "sindato", "sindatos", "nd", "nodisponible", "si", "sininformacion"), "none"),
    **dict.fromkeys(("null", "none", "nan", "nulo", "vacio", "na", "n", "nat"), "none"),
    **dict.fromkeys(("noinformado", "noreportado", "noregistra", "sinregistro", "sinfecha", "sf"), "none"),
    **dict.fromkeys(("seignora", "ignorado", "nodeterminado", "sindeterminar"), "unknown"),
    **dict.fromkeys(("noespecificado", "noespecificada", "sinespecificar", "ne"), "unspecified"),
    **dict.fromkeys(("noidentificado", "noidentificada", "sedesconoce", "desconocido", "nosabe", "nsnc"), "unknown"),
    **dict.fromkeys(("noaplica", "nocorresponde"), "inapplicable"),
    **dict.fromkeys(("confidencial", "reservado"), "withheld"),
}
_ANSWERS = ("unspecified", "unknown", "inapplicable", "withheld", "*")
# What Excel and LibreOffice show for a formula that fails, in English and Spanish; and for a column too narrow.
ERROR = "#[¡¿]?(REF|DIV/0|VALUE|VALOR|NAME|NOMBRE|NUM|NÚM|NULL|NULO|SPILL|DESBORDAMIENTO|CALC|ERROR)[!?]|#N/[AD]|#{5,}"
YES = frozenset({"si", "s", "verdadero", "true", "yes", "y", "x"})
NO = frozenset({"no", "n", "falso", "false"})
# Pairs that are yes and no only together: a column of S and M is no column of yes and no.
YES_NO = (("si", "no"), ("s", "n"), ("verdadero", "falso"), ("true", "false"), ("yes", "no"), ("y", "n"), ("v", "f"))

_MONTHS = (
    ("enero", "ene", "january", "jan"),
    ("febrero", "feb", "february"),
    ("marzo", "mar", "march"),
    ("abril", "abr", "april", "apr"),
    ("mayo", "may"),
    ("junio", "jun", "june"),
    ("julio", "jul", "july"),
    ("agosto", "ago", "august", "aug"),
    ("septiembre", "sep", "sept", "setiembre", "set", "september"),
    ("octubre", "oct", "october"),
    ("noviembre", "nov", "november"),
    ("diciembre", "dic", "december", "dec"),
)
MONTHS = {name: number for number, names in enumerate(_MONTHS, start=1) for name in names}
_WEEKDAYS = (
    ("lunes", "lun", "monday", "mon"),
    ("martes", "mar", "tuesday", "tue"),
    ("miercoles", "mie", "wednesday", "wed"),
    ("jueves", "jue", "thursday", "thu"),
    ("viernes", "vie", "friday", "fri"),
    ("sabado", "sab", "saturday", "sat"),
    ("domingo", "dom", "sunday", "sun"),
)
WEEKDAYS = {name: number for number, names in enumerate(_WEEKDAYS) for name in names}  # Monday is 0, as in datetime


def fold_text(text: str) -> str:
    """Return a text in lower case, without accents and without spaces at its ends."""
    if text.isascii():
        return text.strip().lower()
    parts = unicodedata.normalize("NFD", text.strip().lower())
    return "".join(filterfalse(unicodedata.combining, parts))


def is_missing(text: str) -> bool:
    """Tell whether a cell says that there is no value; also as a program writes it: SIN_DATO, (ND), [null]."""
    if text[:2].isalpha() and text[:2].isascii() and text[:2].lower() not in _BEGINNINGS:
        return False
    said = fold_text(text)
    if not said or said in MISSING or said.strip("()[]").replace("_", " ") in MISSING:
        return True
    return _ABBREVIATED.fullmatch(said) is not None


def is_error(text: str) -> bool:
    """Tell whether a cell holds the error of a spreadsheet."""
    return text.startswith("#") and re.fullmatch(ERROR, text) is not None


def meaning_of(text: str) -> str:
    """Return what a word for “no value” says, the same for “S/D”, “s.d.” and “Sin dato”."""
    said = fold_text(text)
    if re.fullmatch(r"n[ ./]+a[ .]*", said):
        return "inapplicable"
    letters = re.sub("[^a-z]", "", said)
    return _SAME.get(letters, letters) or said[:1].replace("–", "-").replace("—", "-")


def is_answer(text: str) -> bool:
    """Tell whether a word for “no value” says why there is none."""
    return meaning_of(text) in _ANSWERS


def is_withheld(text: str) -> bool:
    """Tell whether a word for “no value” stands for one that exists and is not told."""
    return meaning_of(text) in ("withheld", "*")
