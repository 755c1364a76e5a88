"""What this room says in the pages of others."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.ark import policies, tasks
from tequio.ark.heritage import slots as heritage
from tequio.jobs.queries import timetables
from tequio.kit.aspect import Aspect
from tequio.kit.route import address_of
from tequio.people import queries as people
from tequio.people.models import Jurisdiction
from tequio.web import page


def fill() -> None:
    """Speak in the slots of the rooms below."""
    page.place_aspects.add(ark_aspect)
    people.abilities.add(lambda: [people.Ability(_("Have the ark written, or withdraw it"), policies.can_keep_arks)])
    heritage.fill()
    timetables.add(tasks.timetable)


def ark_aspect(place: Jurisdiction) -> Aspect:
    """Lead from the front page of a place to its ark."""
    says = _("All that is public of this place, in one file that opens without a server.")
    return Aspect(_("The ark"), says, address_of("ark:ark", place.slug))
