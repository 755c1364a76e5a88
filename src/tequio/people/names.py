"""Names as documents write them: with titles, without accents, spelled two ways (X05). Pure."""

from __future__ import annotations

import re
from difflib import SequenceMatcher
from functools import lru_cache

from tequio.kit.text import fold
from tequio.planreader.persons import find_person
from tequio.tables.mexico.names import is_called_after, is_name, names_holder

# Titles before a person's name or a post, and words that tell nothing apart.
_TITLES = frozenset(
    word
    for words in (
        ("lic", "licda", "lcda", "licenciado", "licenciada", "mtro", "mtra", "maestro", "maestra", "dr", "dra"),
        ("doctor", "doctora", "ing", "ingeniero", "ingeniera", "arq", "arquitecto", "arquitecta", "prof", "profa"),
        ("profesor", "profesora", "c", "ciudadano", "ciudadana", "comisionado", "comisionada", "sr", "sra", "dip"),
    )
    for word in words
)
_SMALL = frozenset(["de", "del", "la", "las", "los", "el", "y", "en", "para", "por", "al"])
_FORMS = re.compile(r"\b(?:a\. ?c|s\. ?c|asociacion civil)$")
# What stands apart in a name, such as “Juana Pérez, Regidora de Cultura”.
_APART = re.compile(r"[,;:()\n]|\s[-–—]\s")
_POST = re.compile(
    r"(?:(?:el|la) )?(?:persona )?(?:(?:sub)?(?:director|coordinador|contralor)a?|(?:sub)?secretario|jef[ea]|titular"
    r"|president[ea]|(?:encargad|tesorer|sindic|comisionad)[oa]|regidora?|responsable|analista|enlace de"
    r"|(?:sub)?gerent[ea]|(?:delegad|consejer|diputad)[oa]|(?:asesor|auditor|rector|supervisor)a?|alcalde(?:sa)?)\b"
)
# What kind of office it is, and of which government: people leave these words out, or shorten them.
_OFFICE = re.compile(
    r"(?:sub)?(?:direccion|secretaria)|coordinacion|departamento|jefatura|unidad|oficina|area|instituto|sistema"
    r"|ministerio|general|municipal|estatal|h"
)
# The “Secretaría del Ayuntamiento” is not the “Ayuntamiento”.
_WHOLE = frozenset(["ayuntamiento", "gobierno", "municipio", "estado"])
_SHORTENED = {
    "dir": "direccion",
    "sria": "secretaria",
    "sec": "secretaria",
    "coord": "coordinacion",
    "depto": "departamento",
    "dpto": "departamento",
    "inst": "instituto",
    "gral": "general",
    "mpal": "municipal",
}
# From here on, two names are worth somebody's look.
ALIKE = 0.82


@lru_cache(maxsize=2048)
def key(name: str, *, is_titled: bool = False) -> str:
    """Return a name without accents, case, punctuation, legal form and small words: equal keys are one name.

    `is_titled` also leaves out titles before it, as posts carry them; an institution may be called after one.
    """
    plain = _FORMS.sub("", fold(name).strip(" .,;:"))
    found = [word for word in re.findall(r"[a-z0-9ñ]+", plain) if word not in _SMALL]
    while is_titled and len(found) > 1 and found[0] in _TITLES:
        found.pop(0)
    return " ".join(found)


def likeness(one: str, other: str) -> float:
    """Return how alike two names are, from 0 to 1, whatever the order of their words."""
    left, right = key(one).split(), key(other).split()
    if not left or not right:
        return 0.0
    straight = SequenceMatcher(None, " ".join(left), " ".join(right)).ratio()
    sorted_ = SequenceMatcher(None, " ".join(sorted(left)), " ".join(sorted(right))).ratio()
    return max(straight, sorted_)


def is_alike(one: str, other: str) -> bool:
    """Tell whether two names may be the same, so that somebody looks: never whether they are."""
    if is_shortened(one, other):
        return True
    if abs(len(one) - len(other)) > max(len(one), len(other)) / 2:
        return False
    return likeness(one, other) >= ALIKE


def is_shortened(one: str, other: str) -> bool:
    """Tell whether one name is the other without its kind of office: “Obras Públicas”, “Dir. de Obras Públicas”."""
    short, long = sorted(({_SHORTENED.get(word, word) for word in key(name).split()} for name in (one, other)), key=len)
    is_telling = not all(map(_OFFICE.fullmatch, short - _WHOLE))
    return is_telling and short <= long and all(map(_OFFICE.fullmatch, long - short))


def names_person(text: str) -> bool:
    """Tell whether a text names a person: alone, with a title, or beside the office that she holds.

    A school or a hospital that is called after somebody is no person.
    """
    return is_name(text) or any(is_name(part) or names_holder(part) or _has_titled(part) for part in _APART.split(text))


def names_post(text: str) -> bool:
    """Tell whether a text begins as the title of a post does: “Jefa de Archivo”, and not “Jefatura de Archivo”."""
    plain = fold(text).strip(" .")
    return bool(_POST.match(plain)) and not _FORMS.search(plain)


def _has_titled(text: str) -> bool:
    found = find_person(text)
    return found is not None and not is_called_after(text[: found.start()])
