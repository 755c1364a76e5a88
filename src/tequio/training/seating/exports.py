"""Who sits where as a file, for badges and place cards."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from tequio.kit.dictionary import column
from tequio.training.seating.queries import Room

FIELDS = (
    column("name", "string", "Nombre de la persona", "Name of the person", heading=("Nombre", "Name")),
    column("institution", "string", "De dónde viene", "Where they come from", heading=("Institución", "Institution")),
    column("table", "integer", "Número de su mesa", "Number of their table", heading=("Mesa", "Table")),
    column("team", "string", "Letra de su equipo", "Letter of their team", heading=("Equipo", "Team")),
)


def list_seats(room: Room) -> Iterator[dict[str, Any]]:
    """Yield a record for each person who has a seat."""
    for one in room.people:
        if team := one.team:
            yield {
                "name": str(one),
                "institution": one.person.institution_name,
                "table": team.table,
                "team": team.letter,
            }
