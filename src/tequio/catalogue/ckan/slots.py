"""The catalogue in DCAT is searched with the same `q` and `fq`, as in ckanext-dcat."""

from __future__ import annotations

from tequio.catalogue.ckan.problems import NotSearched
from tequio.catalogue.ckan.queries.searching import Finder, read_search
from tequio.catalogue.harvest.queries.choosing import searches
from tequio.kit import clock
from tequio.people.models import Jurisdiction

ROUTES = ("api", "dataset", "organization", "group")


def fill_ckan() -> None:
    """Speak in the slots of the subjects below."""
    searches.add(_search_keys)


def _search_keys(query: str, condition: str, place: Jurisdiction | None) -> set[int]:
    try:
        _query, wish = read_search(query, [condition])
        return Finder(place, clock.now()).find_keys(wish)
    except NotSearched as error:
        raise ValueError(str(error)) from None
