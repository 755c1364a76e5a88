"""Which places offer a catalogue.

Of one that does without it, no page, list, search, feed or service tells: DCAT's catalogue, OAI-PMH, Atom, CKAN, the
layers. The files below a dataset or a version go on answering, with their descriptions and tiles: they were cited.
"""

from __future__ import annotations

from tequio.people.models import Jurisdiction

PART_CODE = "catalogue"


def keeps_catalogue(place: Jurisdiction) -> bool:
    """Tell whether a place offers a catalogue."""
    return PART_CODE not in place.unused_parts


def choose_places(place: Jurisdiction | None) -> list[Jurisdiction]:
    """Return those that offer a catalogue: of one place, or of the whole site."""
    return [one for one in ([place] if place else Jurisdiction.objects.all()) if keeps_catalogue(one)]
