"""What this subject says in the pages of others."""

from __future__ import annotations

from django.utils.translation import gettext as _

from tequio.jobs.queries import timetables
from tequio.kit.aspect import Aspect
from tequio.kit.dictionary import dictionaries
from tequio.observatory.country import tasks
from tequio.observatory.country.lists import COMMITMENTS, TIES
from tequio.people.models import Jurisdiction
from tequio.web.page import closed_to_crawlers, place_aspects

_CLOSED = ("*?", "pais.xlsx", "compromisos.", "faltan/*/")


def lead_to_country(place: Jurisdiction) -> Aspect:
    """Return the way from the front page of a place."""
    sentence = _("How many commitments the places of the country keep, and who says so.")
    return Aspect(_("Observatory"), sentence, f"/{place.slug}/observatorio/")


def fill() -> None:
    """Speak in the slots below."""
    place_aspects.add(lead_to_country)
    closed_to_crawlers.add(lambda: [f"/*/observatorio/{one}" for one in _CLOSED])
    dictionaries.add(lambda: [*COMMITMENTS.fields, *TIES.fields])
    timetables.add(tasks.timetable)
