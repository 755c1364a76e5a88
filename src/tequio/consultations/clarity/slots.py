"""What this subject says in the pages of others."""

from __future__ import annotations

from tequio.consultations.clarity import queries
from tequio.consultations.clarity.lists import CLARITY_SURVEYS
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.part import Part, parts
from tequio.record import queries as record
from tequio.web import page

PART = Part(
    "clarity",
    CLARITY_SURVEYS.title,
    CLARITY_SURVEYS.lede,
    (CLARITY_SURVEYS.route,),
    lambda place: place.clarity_surveys.exists(),
)


def fill() -> None:
    """Speak in the slots below."""
    parts.add(lambda: [PART])
    record.resolvers.add(queries.resolve_urns)
    dictionaries.add(lambda: CLARITY_SURVEYS.fields)
    open_tables.add(lambda: [CLARITY_SURVEYS.open_table(part=PART.code)])
    page.place_aspects.add(CLARITY_SURVEYS.aspect)
