"""What searches filter, sort and count by, of every public dataset. A process reads it again after any public fact."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from sys import intern
from threading import Lock
from typing import Any, NamedTuple

from django.db.models import F, OuterRef, Subquery
from django.db.models.functions import Coalesce

from tequio.catalogue.ckan import names
from tequio.catalogue.ckan.vocab import GROUP_NAMES, LICENCE_IDS
from tequio.catalogue.harvest.queries.choosing import choose_datasets
from tequio.catalogue.harvest.queries.describing import describe_datasets
from tequio.catalogue.models import Version
from tequio.catalogue.queries.places import choose_places
from tequio.kit.text import fold
from tequio.people.models import Institution, Jurisdiction
from tequio.record import queries as record

_AT_ONCE = 500  # datasets that are described


class Body(NamedTuple):
    """An institution as an organisation."""

    id: str
    name: str
    title: str


class Listed(NamedTuple):
    """A public dataset, in CKAN's words."""

    id: str
    name: str
    title: str  # as it is sorted
    place: int
    body: Body
    theme: str
    tags: tuple[str, ...]
    licence: str
    metadata_created: datetime
    metadata_modified: datetime


FORMAT = "res_format"
# The fields of CKAN's index whose values are compared whole.
VALUES: Mapping[str, Callable[[Listed], Sequence[str]]] = {
    "id": lambda one: [one.id],
    "name": lambda one: [one.name],
    "organization": lambda one: [one.body.name],
    "owner_org": lambda one: [one.body.id],
    "groups": lambda one: [GROUP_NAMES[one.theme]],
    "tags": lambda one: one.tags,
    "license_id": lambda one: [one.licence],
    "type": lambda _one: ["dataset"],
    "dataset_type": lambda _one: ["dataset"],
    "state": lambda _one: ["active"],
    "capacity": lambda _one: ["public"],
    "private": lambda _one: ["false"],
}
# The formats of a dataset by its key and its last change: they take long to learn.
Formats = dict[tuple[int, datetime], tuple[str, ...]]


class Roster:
    """The public datasets of the whole site, by their keys."""

    def __init__(self, mark: str | None, datasets: Mapping[int, Listed], formats: Formats) -> None:
        self.mark, self.datasets, self.formats = mark, datasets, formats
        self._holders: dict[str, dict[str, list[int]]] = {}
        self._lock = Lock()

    def choose_keys(self, place: Jurisdiction | None) -> set[int]:
        """Return the datasets of a place, or of all."""
        places = {one.pk for one in choose_places(place)}
        return {key for key, one in self.datasets.items() if one.place in places}

    def find_holders(self, field: str) -> Mapping[str, list[int]]:
        """Return which datasets have each value of a field."""
        with self._lock:
            if field not in self._holders:
                if field == FORMAT:
                    self._learn_formats()
                holders = defaultdict(list)
                for key, one in self.datasets.items():
                    for value in self.formats[key, one.metadata_modified] if field == FORMAT else VALUES[field](one):
                        holders[value].append(key)
                self._holders[field] = dict(holders)
            return self._holders[field]

    def _learn_formats(self) -> None:
        stamps = {key: (key, one.metadata_modified) for key, one in self.datasets.items()}
        formats = {stamp: self.formats.get(stamp, ()) for stamp in stamps.values()}
        lacking = [key for key, stamp in stamps.items() if stamp not in self.formats]
        for start in range(0, len(lacking), _AT_ONCE):
            for one in describe_datasets(choose_datasets(None).filter(pk__in=lacking[start : start + _AT_ONCE])):
                formats[stamps[one.dataset.pk]] = tuple({file.format.code for file in one.files})
        self.formats = formats


_roster = Roster(None, {}, {})
_lock = Lock()


def forget_roster() -> None:
    """Let the next search read everything again."""
    global _roster
    _roster = Roster(None, {}, {})


def provide_roster() -> Roster:
    """Return the roster as the tables stand: one query, unless a fact was stated since the last time."""
    global _roster
    mark = record.newest_entries()  # before the tables: a fact that commits in between is noticed the next time
    with _lock:
        if mark != _roster.mark:
            _roster = Roster(mark, _read_datasets(), _roster.formats)
        return _roster


def name_body(institution: Institution) -> Body:
    """Return what an institution is called as an organisation."""
    public_id = institution.public_id
    return Body(
        names.make_id(names.INSTITUTION, public_id), names.make_name(institution.name, public_id), institution.name
    )


def _read_datasets() -> dict[int, Listed]:
    first = Version.objects.filter(dataset=OuterRef("pk"), number__isnull=False).order_by("number")
    found: Any = choose_datasets(None).annotate(
        body=Coalesce("institution__merged_into", "institution"),
        issued=Coalesce(Subquery(first.values("published_at")[:1]), "created_at"),
        changed=F("changed_at"),
    )
    read = ("pk", "public_id", "title", "jurisdiction", "body", "theme", "keywords", "licence", "issued", "changed")
    rows = list(found.values_list(*read, named=True))
    institutions = Institution.objects.with_unlisted().only("public_id", "name").in_bulk({row.body for row in rows})
    bodies = {key: name_body(one) for key, one in institutions.items()}
    return {
        row.pk: Listed(
            names.make_id(names.DATASET, row.public_id),
            names.make_name(row.title, row.public_id),
            fold(row.title),
            row.jurisdiction,
            bodies[row.body],
            intern(row.theme),
            tuple(map(intern, names.make_tags(row.keywords))),
            LICENCE_IDS[row.licence],
            row.issued,
            row.changed,
        )
        for row in rows
    }
