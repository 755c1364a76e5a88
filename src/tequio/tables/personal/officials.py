"""The names in a table of public servants: who holds a post, what it pays, and where its holder travelled."""

from __future__ import annotations

import re
from collections.abc import Sequence

from tequio.tables.mexico.shape import words
from tequio.tables.personal import kinds
from tequio.tables.personal.suspicion import Suspicion

_POSTS = re.compile(
    r"\b(cargos?|puestos?|nombramiento|adscripcion|servidor(a|es)?( a)? public[oa]s?|funcionari[oa]s?"
    r"|remuneracion(es)?|sueldos?|viaticos?)\b"
)
_OTHERS = re.compile(
    r"\b(beneficiari|vecin|victima|paciente|solicitante|denunciante|quejos|alumn|estudiante|becari|contribuyente"
    r"|derechohabiente|conyuge|espos|hij[oa]|madre|padre|familiar|dependiente|emergencia|acompanante|testigo|tutor"
    r"|ciudadan|aspirante|candidat|proveedor|contratista|cliente|contratante|licitante|oferente|oferta|cotizacion)"
)


def list_official_names(columns: Sequence[str], suspicions: Sequence[Suspicion]) -> list[str]:
    """Return the columns that one decision may publish: in a table of posts, those that hold names and nothing else.

    Not so where a heading says that the people are others, such as their families.
    """
    if not any(_POSTS.search(words(one)) for one in columns):
        return []
    held = [one for one in suspicions if one.needs_decision]
    names = {one.column for one in held} - {one.column for one in held if one.kind != kinds.NAME.code}
    return [one for one in columns if one in names and not _OTHERS.search(words(one))]
