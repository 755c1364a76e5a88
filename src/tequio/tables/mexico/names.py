"""Names of people: how likely a text, or a column by its name, holds one.

There is no register to ask, so this is a judgement: the shape (two to five capitalised words, with their particles),
common given names and surnames, and the words that show an office, a place, a street or a school instead.

María Guadalupe Ñáñez López · PÉREZ LÓPEZ JUAN · Pérez, Juan
"""

from __future__ import annotations

import unicodedata
from collections.abc import Sequence

from tequio.tables.mexico.inegi import STATES
from tequio.tables.mexico.name_words import (
    GIVEN,
    HOLDERS,
    HONOURED,
    NAMESAKES,
    NOT_PEOPLE,
    OFFICES,
    PARTICLES,
    SURNAMES,
)
from tequio.tables.patterns import compile_lazily

HEADER = (
    r"^nombres?( completo| y apellidos?| \(?s\)?)?$|\bapellidos?\b|\b(primer|segundo) apellido\b|\b(paterno|materno)\b"
    r"|\b(solicitante|beneficiari[oa]|ciudadan[oa]|representante|denunciante|quejos[oa]|recurrente|propietari[oa]"
    r"|contribuyente|alumn[oa]|paciente|emplead[oa]|trabajador|trabajadora|tutor|tutora|victima|candidat[oa]"
    r"|derechohabiente|titular|servidor(a|es)? public[oa]s?|funcionari[oa]|responsable|firmante|persona|participante"
    r"|asistente|contacto|becari[oa]|afiliad[oa]|deudor|acreedor|heredero|vecin[oaxe]?|colono|inquilin[oa]"
    r"|invitad[oa]|integrante|voluntari[oa]|jef[ea] de (familia|manzana))s?\b"
    r"|\b(lider(es)?|lideresas?) (vecinal|comunitari[oa])(es|s)?\b"
)
# One part of a name, as official forms ask for it: whatever stands there is somebody's, however rare.
PART_HEADER = (
    r"^((primer|segundo) )?apellidos?\b"
    r"|^nombre s($| con quien"
    r"| (de la|del?) (persona|beneficiari|proveedor|contratista|adjudicad|representante|solicitante))"
)
# The name of something else, or something else about a person.
NOT_HEADER = (
    r"\b(municipio|localidad|entidad|estado|colonia|dependencia|institucion|sujeto obligado|programa|obra|escuela"
    r"|plantel|calle|vialidad|empresa|razon social|proyecto|producto|archivo|documento|puesto|cargo|area|unidad"
    r"|departamento|comercial|establecimiento|hospital|clinica|tramite|servicio|tipo|numero|num|id|clave|cve|total|edad"
    r"|sexo|fecha|correo|mail|telefono|domicilio|direccion|curp|rfc|moral(es)?)\b"
)

_CAPITAL = "A-ZÁÉÍÓÚÜÑ"
_LETTER = "A-Za-zÁÉÍÓÚÜÑáéíóúüñ'’."
_WORD = "[" + _CAPITAL + "][" + _LETTER + "-]*"
_PARTICLE = "(?:(?:de|del|la|las|los|y|e|DE|DEL|LA|LAS|LOS|Y|E) ){0,3}"
NAME = _WORD + "(?:,? " + _PARTICLE + _WORD + "){1,5}"
SHAPE = "^ *" + NAME + " *$"
# Where the column's name says that people stand in it: also a single word, and in small letters.
NAMED = "^ *[" + _LETTER + "-]+(?:,? [" + _LETTER + "-]+){0,7} *$"
# Within a text a name is only believed after a word that announces one.
_BEFORE = (
    r"\b(?:C\.|Sra?\.|Srta\.|Lic\.|Ing\.|Dra?\.|Arq\.|Mtr[oa]\.|Profra?\.|[Cc]iudadan[oa]|[Ss]eñor(?:a|ita)?"
    r"|[Ss]olicitante|[Nn]ombre(?: completo)?(?: es| de)?|[Ll]lam(?:o|a|ad[oa])|[Ss]uscrit[oa]|[Aa]tentamente"
    r"|[Bb]eneficiari[oa]|[Pp]aciente|[Qq]uejos[oa])[:, ]{1,3}(?:(?:el|la|C\.|Lic\.|Ing\.|Dra?\.) ?){0,3}"
)
TOLD = _BEFORE + NAME
# What is called after somebody is taken with her name, so that it speaks against it: “Hospital Dr. Juan Pérez”.
NAMESAKE = (
    r"(?:\b(?:(?:Escuela|Primaria|Secundaria|Hospital|Biblioteca|Parque|Museo|Mercado)(?: (?:General|Regional|Civil"
    r"|Municipal|Federal|Pública|Técnica|Primaria|Secundaria))?|[Cc]alle|[Aa]venida|Av\.|Blvd\.|[Cc]olonia) [“«\"]?)?"
)
HINT = "^ *" + _WORD + "(?:,? (?:" + _WORD + "|[deloasy]{1,3}))+ *$|" + _BEFORE + "[" + _CAPITAL + "]"

_ANNOUNCED = compile_lazily(_BEFORE)
_NOT_LETTERS = compile_lazily(r"[^a-z]+")
_HAS_DIGIT = compile_lazily(r"[0-9]")
ENOUGH = 0.9  # a given name and a surname: believed wherever it stands
SOME = 0.3  # believed in a column that says to hold names


def likelihood(text: str) -> float:
    """Return how likely a text is a person's name: 0 if something speaks against it, ENOUGH with name and surname.

    An order cannot be relied on: half of the registers write the surnames first.
    """
    folded = _fold_name(_ANNOUNCED.sub("", text, count=1))
    parts = [word for word in folded.split() if word not in PARTICLES]
    if not 1 <= len(parts) <= 7 or _HAS_DIGIT.search(text) or not NOT_PEOPLE.isdisjoint(parts):
        return 0.0
    if folded in _PLACES:
        return 0.0
    given, family = sum(map(GIVEN.__contains__, parts)), sum(map(SURNAMES.__contains__, parts))
    if len(parts) > 1 and given and family:
        return 0.95 if len(parts) > 2 else ENOUGH
    if given > 1 or family > 1:
        return 0.6
    if given or family:
        return 0.4
    return 0.1


def is_name(text: str) -> bool:
    """Tell whether a text is a person's name even where nothing announces one."""
    return likelihood(text) >= ENOUGH


def names_holder(text: str) -> bool:
    """Tell whether a person stands beside the office that she holds: “Regidora de Cultura Juana Pérez”.

    A school or a hospital that is called after somebody is no person, and neither is a place.
    """
    words = _fold_name(text).split()
    edges = [at for at, word in enumerate(words) if word in _NO_NAMES] + [len(words)]
    for start in range(len(words)):
        if _begins_name(words, start) and " ".join(words[start:]) not in _PLACES:
            end = next(edge for edge in edges if edge >= start)
            if is_name(" ".join(words[start:end])) and _is_office(words[:start], words[end:]):
                return True
    return False


def is_called_after(before: str) -> bool:
    """Tell whether what stands before a name is a thing that is called so, such as a school, and no office."""
    kinds = [word for word in _fold_name(before).split() if word in _KINDS]
    return bool(kinds) and kinds[-1] in NAMESAKES


def _begins_name(words: Sequence[str], at: int) -> bool:
    """Tell whether a name may begin at a word: behind “de” or “San” a place does."""
    before = words[at - 1] if at else ""
    return words[at] in _NAMES and before not in _NAMES and before not in PARTICLES and before not in _SAINTS


def _is_office(before: Sequence[str], behind: Sequence[str]) -> bool:
    """Tell whether a name is the holder's: by what stands nearest before it, or else by the first thing behind it."""
    kinds = [word for word in before if word in _KINDS] or [word for word in behind if word in _KINDS][:1]
    return bool(kinds) and (kinds[0] in HOLDERS or kinds[-1] in OFFICES)


def _fold_name(text: str) -> str:
    """Return a text in small letters without accents and signs; Ñ becomes n."""
    bare = unicodedata.normalize("NFD", text.lower()).encode("ascii", "ignore").decode()
    return _NOT_LETTERS.sub(" ", bare).strip()


_NAMES = GIVEN | SURNAMES
_KINDS = OFFICES | NAMESAKES
_NO_NAMES = (_KINDS | NOT_PEOPLE) - _NAMES
_SAINTS = frozenset({"san", "santa", "santo"})
_PLACES = HONOURED | {_fold_name(name) for state in STATES for name in (state.name, *state.also)}
