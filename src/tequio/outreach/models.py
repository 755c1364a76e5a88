"""What every item of outreach has."""

from __future__ import annotations

from datetime import date

from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.clock import today
from tequio.kit.policy import Refused
from tequio.people.models import Jurisdiction, Publishable
from tequio.people.vocab import Level
from tequio.tables.mexico.areas import COUNTRY, Territory, find_state_key, read_territory


class Item(Publishable):
    """An item of one of this room's lists."""

    class Meta:
        abstract = True

    def get_absolute_url(self) -> str:
        return self.address("item")

    def get_step_url(self, step: str) -> str:
        return self.address(f"{step}_item")

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address."""
        return reverse(f"outreach:{name}", args=[self.jurisdiction.slug, self.NOUN, self.public_id])

    @property
    def kind(self) -> str:
        return self.urn_kind


def check_happened(item: Item, on: date) -> None:
    """Refuse to publish as done what is still to come: it would invite, and no electoral period would hold it."""
    if item.is_public and on > today(item.jurisdiction.time_zone):
        raise Refused("on", _("Its day has not come: publish it once it has happened. To invite, use the calendar."))


def territory_of(place: Jurisdiction) -> Territory:
    """Return the map of a place. A municipality has none, nor has a state that is not known by its name."""
    keys = {Level.COUNTRY.value: COUNTRY, Level.STATE.value: find_state_key(place.name, place.slug)}
    return read_territory(keys.get(place.level, ""))


def take_area(place: Jurisdiction, name: str, field: str) -> str:
    """Return the name of an area as the map spells it; any name where there is no map. Raises Refused."""
    territory = territory_of(place)
    if not (name and territory.areas):
        return name
    if found := territory.find_area(name):
        return found.name
    alike = ", ".join(territory.list_alike(name)[:5] or [territory.areas[0].name])
    said = _("“%(name)s” is not on the map. Write a full name, such as: %(alike)s.")
    raise Refused(field, said % {"name": name, "alike": alike})
