"""The list of a gathering as a file, for whoever keeps it. What people said of themselves is only ever counted."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.vocab import Standing
from tequio.kit.dictionary import column

FIELDS = (
    column("name", "string", "Nombre de la persona", "Name of the person", heading=("Nombre", "Name")),
    column("email", "string", "Su correo", "Their mail address", heading=("Correo", "E-mail")),
    column("code", "string", "Lo que muestra al llegar", "What they show at the door", heading=("Código", "Code")),
    column("standing", "string", "Su lugar", "Their place", heading=("Situación", "Standing"), codes=Standing.choices),
    column("table", "string", "Tema de su mesa", "Theme of their table", heading=("Mesa", "Table")),
    column("needs", "string", "Apoyos que pidió", "Support that they asked for", heading=("Apoyos", "Needs")),
    column("arrived", "boolean", "Si llegó", "Whether they arrived", heading=("Llegó", "Arrived")),
)


def list_records(people: Iterable[Registration]) -> Iterator[dict[str, Any]]:
    """Yield a record for each person."""
    for one in people:
        said = {name: getattr(one, name) for name in ("name", "email", "standing", "needs")}
        yield said | {
            "code": one.spoken_code,
            "table": one.table.theme if one.table else "",
            "arrived": one.has_arrived,
        }
