"""Which columns of a table are not for everybody.

Keys of persons never are. Telephones and e-mail addresses are, where the table lists offices and nobody's name; names
are, where another column says what office each holds. Whoever stands in a list with a telephone or a home is left out
with it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from tequio.tables.mexico.shape import words
from tequio.tables.personal import kinds
from tequio.tables.personal.suspicion import Confidence, Suspicion

CONTACTS = {kinds.TELEPHONE.code, kinds.EMAIL.code}
PLACES = {kinds.ADDRESS.code, "coordinates"}  # where somebody lives, if the table has somebody
OFFICE = re.compile(
    r"\b(cargos?|puestos?|nombramiento|adscripcion|dependencias?|institucion(es)?|secretarias?|sujetos? obligados?"
    r"|responsables?|titular(es)?|enlaces?|servidor(a|es)? public[oa]s?|funcionari[oa]s?)\b"
)
# Whoever is listed as one of these, or with a private home, is no official, though a column tells a post.
NEIGHBOURS = re.compile(r"\b(vecin(al(es)?|[oaxe]?s?)|beneficiari[oa]s?|colonos|derechohabientes?)\b")
SUPPLIERS = re.compile(r"\b(proveedor(a|as|es)?|contratistas?)\b")  # their “responsable” holds no office
PRIVATE = re.compile(r"\b(domicilio|direccion|telefono|celular|correo)s? particular(es)?\b")
SIGNED = re.compile(r"\b(firmas?|huella|asistio|asistencia)\b")  # a column of an attendance list
MOST = 0.5
ENOUGH = 3  # cells; fewer count where they are a third of what the column holds
SHARE = 0.3


def choose_private(columns: Sequence[str], suspicions: Sequence[Suspicion]) -> dict[str, Suspicion | None]:
    """Return the columns that a public copy goes without, in their order, each with what is in it.

    A column whose name announces people goes with their telephones, though its cells were no names that anybody knows.
    """
    told = [one for one in suspicions if one.needs_decision]
    plain = {column: words(column) for column in columns}
    names = [one for one in told if one.kind == kinds.NAME.code and _is_some(one)]
    named = _find_people(plain, told)
    has_offices = lists_officials(plain, names)
    lists_places = not named and not names and any(kinds.OFFICIAL_HEADER.search(one) for one in plain.values())
    others = {kinds.NAME.code, *CONTACTS, *PLACES}
    chosen = [one for one in told if one.kind not in others]
    if not lists_places:
        chosen += [one for one in told if one.kind in CONTACTS and _is_some(one)]
    private: dict[str, Suspicion | None] = {one.column: one for one in reversed(chosen)}
    if not has_offices:
        if private:
            private |= {column: None for column in named if column not in private}
        is_list = bool(private) or _lists_homes(plain, told)
        private |= {one.column: one for one in names if one.confidence is not Confidence.POSSIBLE or is_list}
        if private:
            private |= {one.column: one for one in told if one.kind in PLACES and one.column not in private}
    return {column: private[column] for column in columns if column in private}


def names_people(plain: str) -> bool:
    """Tell whether the name of a column, as plain words, announces people who are no officials."""
    place = kinds.NAME.place(plain)
    return place.named and not place.official


def lists_officials(plain: Mapping[str, str], names: Sequence[Suspicion]) -> bool:
    """Tell whether a table says what office its people hold."""
    if any(NEIGHBOURS.search(plain[one.column]) for one in names) or any(map(PRIVATE.search, plain.values())):
        return False
    return any(OFFICE.search(one) and not SUPPLIERS.search(one) for one in plain.values())


def _find_people(plain: Mapping[str, str], told: Sequence[Suspicion]) -> list[str]:
    """Return the columns whose name announces people; "Contacto" may also hold telephones."""
    reached = {one.column for one in told if one.kind in CONTACTS and one.share > MOST}
    return [column for column, one in plain.items() if names_people(one) and column not in reached]


def _lists_homes(plain: Mapping[str, str], told: Sequence[Suspicion]) -> bool:
    """Tell whether people whom no heading announces stand beside a home or a signature."""
    people = [one for one in told if one.kind == kinds.NAME.code and one.share > MOST and _may_be_people(one, plain)]
    has_homes = any(one.kind == kinds.ADDRESS.code and _is_some(one) for one in told)
    return bool(people) and (has_homes or any(map(SIGNED.search, plain.values())))


def _may_be_people(one: Suspicion, plain: Mapping[str, str]) -> bool:
    not_header = kinds.NAME.not_header
    return not (not_header and not_header.search(plain[one.column]))


def _is_some(one: Suspicion) -> bool:
    cells = one.cells + one.unchecked
    return cells >= ENOUGH or cells >= SHARE * one.filled
