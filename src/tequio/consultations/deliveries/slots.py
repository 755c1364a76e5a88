"""What this subject says in the pages of others."""

from __future__ import annotations

from tequio.consultations.deliveries import queries, tasks
from tequio.consultations.deliveries.lists import PROGRAMMES
from tequio.jobs import queries as jobs
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.part import Part, parts
from tequio.record import queries as record
from tequio.web import page

PART = Part(
    "deliveries", PROGRAMMES.title, PROGRAMMES.lede, (PROGRAMMES.route,), lambda place: place.programmes.exists()
)


def fill() -> None:
    """Speak in the slots below."""
    parts.add(lambda: [PART])
    record.resolvers.add(queries.resolve_urns)
    dictionaries.add(lambda: PROGRAMMES.fields)
    open_tables.add(lambda: [PROGRAMMES.open_table(part=PART.code)])
    page.place_aspects.add(PROGRAMMES.aspect)
    jobs.timetables.add(tasks.timetable)
