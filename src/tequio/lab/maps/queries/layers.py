"""The layers of maps, opened: a version of the catalogue and the copy of another's server answer alike."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from threading import Lock
from typing import Any
from urllib.parse import urlsplit

from django.db.models import prefetch_related_objects
from django.utils.translation import gettext as _

from tequio.catalogue.explorer.queries import Field, make_fields
from tequio.catalogue.explorer.vocab import Holds
from tequio.catalogue.maps.queries import Layer, ask_layer, make_layer, read_shape
from tequio.catalogue.maps.queries.drawing import Drawable, read_drawable
from tequio.catalogue.models import Column, Version
from tequio.catalogue.queries import copies
from tequio.catalogue.queries.citing import name_version
from tequio.catalogue.queries.datasets import has_rows, public_versions
from tequio.catalogue.vocab import Shape
from tequio.files import queries as files
from tequio.files.models import Blob
from tequio.files.vocab import Licence
from tequio.kit.days import write_day
from tequio.kit.text import matches_search
from tequio.lab.maps.models import Reading
from tequio.tables.query.keeping import Kept, Written
from tequio.tables.query.question import MOST_WORDS, Question, Sort
from tequio.web.problems import Unavailable

_OF_COPIES: Kept[Written] = Kept(32_000_000)
_TURNS = [Lock() for _turn in range(64)]  # of many who ask for the same at once, one makes it


@dataclass
class Opened:
    """A layer as its map tells it, with the catalogue's layer or the reading; with neither, it was taken back."""

    told: dict[str, Any]
    own: Layer | None = None
    reading: Reading | None = None

    @property
    def is_gone(self) -> bool:
        return not (self.own or self.reading)

    @property
    def rows(self) -> int:
        return self.own.version.rows if self.own else self.reading.places if self.reading else 0

    @property
    def sha256(self) -> str:
        """The hash of its data, by their own row: no file is opened by what a map says."""
        return self.own.version.sha256 if self.own else str(self.reading and self.reading.blob_id)

    @cached_property
    def fields(self) -> dict[str, Field]:
        """Its columns by their names, without those that say where."""
        copied = (Column(name=name, type=kind) for name, kind in (self.reading.columns if self.reading else ()))
        return {one.name: one for one in make_fields(self.own.told if self.own else copied)}

    @property
    def leading(self) -> list[Field]:
        """Its columns, first that of names and that of its style."""
        names = dict.fromkeys([self.told["label"], self.told["column"], *self.fields])
        return [self.fields[name] for name in names if name in self.fields]

    @property
    def source(self) -> str:
        """The sentence that credits it."""
        if self.own:
            dataset, named = self.own.version.dataset, name_version(self.own.version)
            credited = f"{named}. {self.own.version.author.current.name}. {dataset.get_licence_display()}."
            return f"{credited} {dataset.source}".strip()
        if not self.reading:
            return ""
        day = self.reading.jurisdiction.day_of(self.reading.at)
        copied = _("Copied from %(host)s on %(day)s.") % {
            "host": urlsplit(self.reading.url).hostname,
            "day": write_day(day),
        }
        said = (self.told["title"], self.told["source"], copied, dict(Licence.choices).get(self.told["licence"]))
        return " ".join(f"{str(one).rstrip('.')}." for one in said if one)


def open_layers(told: Sequence[dict[str, Any]], newer: Mapping[int, Version] | None = None) -> list[Opened]:
    """Open some layers; `newer` puts other versions in the place of some, by their keys."""
    pinned = public_versions().defer("quality", "changes").filter(public_id__in=_list_keys(told, "version"))
    chosen = {one.public_id: (newer or {}).get(one.pk, one) for one in pinned}
    prefetch_related_objects(list(chosen.values()), "columns", "distributions")
    own = {key: _open_version(one) for key, one in chosen.items() if has_rows(one)}
    read = Reading.objects.usable().select_related("jurisdiction").filter(public_id__in=_list_keys(told, "reading"))
    readings = {one.public_id: one for one in read}
    return [Opened(one, own.get(one.get("version", "")), readings.get(one.get("reading", ""))) for one in told]


def _list_keys(told: Sequence[dict[str, Any]], name: str) -> list[str]:
    return [one[name] for one in told if name in one]


def _open_version(version: Version) -> Layer | None:
    size = next(one.size for one in version.distributions.all() if one.shape == Shape.CSV)
    return make_layer(version, list(version.columns.all()), size)


def read_copy(sha256: str) -> bytes:
    """Return the file of a reading. Raises Unavailable."""
    try:
        with files.open(Blob(sha256=sha256)) as file:
            return file.read()
    except FileNotFoundError:
        raise Unavailable(_("These data cannot be read now"), "") from None


@lru_cache(maxsize=2)  # each page of its table asks again
def read_copied_cells(sha256: str) -> list[dict[str, Any]]:
    """Return the rows of a reading, without their places."""
    return [one["properties"] for one in json.loads(read_copy(sha256))["features"]]


def list_drawable(layer: Opened, names: list[str]) -> Iterable[Drawable]:
    """Return the places of a layer, with some cells; of a very large one, an even part."""
    if layer.own:
        return read_drawable(layer.own, names)
    features = json.loads(read_copy(layer.sha256))["features"]
    return (
        (place.strokes, one["properties"]) for one in features if (place := read_shape(json.dumps(one["geometry"])))
    )


def recall_made(layer: Opened, key: Any, make: Callable[[], Any]) -> Any:
    """Return some JSON that is made of a layer once. That of a version stays and goes with its answers."""
    name = json.dumps(["map", key, layer.own and layer.own.where])
    own, kept_as = layer.own, (layer.sha256, name)
    with _TURNS[hash(kept_as) % len(_TURNS)]:
        found = copies.find_written(own.version, name) if own else _OF_COPIES.get(kept_as)
        if found is None:
            found = Written("", json.dumps(make()).encode())
            if own:
                copies.provide_database(own.version)
                copies.keep_written(own.version, name, found)
            else:
                _OF_COPIES.add(kept_as, found)
    return json.loads(found.content)


def search_rows(layer: Opened, words: str, start: int, size: int) -> tuple[int, list[Sequence[Any]]]:
    """Return how many rows have some words, and some of them in the `leading` columns: the greatest amounts first."""
    names, styled = tuple(one.name for one in layer.leading), layer.fields.get(layer.told["column"])
    amount = styled.name if styled and styled.is_amount else ""
    if layer.own:
        texts = tuple(one.name for one in layer.leading if one.holds == Holds.TEXT)  # a shape is text too
        order = (Sort(amount, is_descending=True),) if amount else ()
        asked = Question(
            names,
            filters=layer.own.parts,
            words=tuple(words.split()[:MOST_WORDS]),
            searched=texts,
            sort=order,
            size=size,
            skip=start,
            is_counted=True,
        )
        found = ask_layer(layer.own, asked)
        return found.total or 0, list(found.rows)
    rows = read_copied_cells(layer.sha256)
    if words:
        rows = [row for row in rows if matches_search(words, *(one for one in row.values() if one is not None))]
    if amount:
        rows = sorted(rows, key=lambda row: (row[amount] is None, -(row[amount] or 0)))
    return len(rows), [[row[name] for name in names] for row in rows[start : start + size]]
