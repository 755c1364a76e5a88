"""A person's data as she reads and downloads them."""

from __future__ import annotations

import json
import zipfile
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from shutil import copyfileobj
from tempfile import TemporaryFile
from typing import IO, Any

from django.core.serializers.json import DjangoJSONEncoder
from django.utils.text import Truncator
from django.utils.timezone import get_current_timezone_name
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.files.models import File
from tequio.kit.days import write_day, write_zoned
from tequio.kit.personal import Table
from tequio.kit.unions import read_together
from tequio.people import queries as people
from tequio.people.models import Jurisdiction
from tequio.people.rights import queries
from tequio.people.rights.queries import Item, Person
from tequio.record import queries as record

_AT_ONCE = 200  # items of one query
_TITLE_LENGTH = 70
_MOST_ROWS = 30  # values of one item on a page


@dataclass
class Cell:
    """One value of an item, under its label. Of a file it is the name, and `file` its public id."""

    column: str
    label: Any
    value: Any
    file: str = ""

    @property
    def path(self) -> str:
        """Where its file stands in the zip."""
        return self.file and f"archivos/{self.file}-{files.tidy_name(self.value)}"


@dataclass(frozen=True)
class Sheet:
    """All that is kept of one item: its own values, then those of the rows that belong to it."""

    item: Item
    title: str
    place: Jurisdiction | None
    cells: list[Cell]

    @property
    def lists(self) -> list[dict[str, str]]:
        """Its labels and values as a page says them; a label that comes again begins another list."""
        zone = self.place.time_zone if self.place else get_current_timezone_name()
        made: list[dict[str, str]] = [{}]
        for one in self.cells[:_MOST_ROWS]:
            made += [{}] if str(one.label) in made[-1] else []
            made[-1][str(one.label)] = _write_value(one.value, zone)
        return [*made, {"…": _("It stands in your download.")}] if self.cells[_MOST_ROWS:] else made


def read_sheets(items: Sequence[Item]) -> list[Sheet]:
    """Return the sheets of those of some items that are still there."""
    places = {one.pk: one for one in Jurisdiction.objects.all()} if any(one.kind.place for one in items) else {}
    batches = (items[start : start + _AT_ONCE] for start in range(0, len(items), _AT_ONCE))
    return [sheet for batch in batches for sheet in _read_batch(batch, places)]


def _read_batch(items: Sequence[Item], places: dict[int, Jurisdiction]) -> Iterator[Sheet]:
    parts, tables = {}, {}
    for kind, own in queries.group_by_kind(items):
        for number, table in enumerate(kind.tables):
            if not number or (table.parent and table.columns):
                key = table.parent or "pk"
                rows = queries.select_rows(table).filter(**{f"{key}__in": [one.pk for one in own]})
                head = [key] if number else [key, kind.title or key, kind.place or key]
                parts[kind.code, number], tables[kind.code, number] = (rows, head + _list_lookups(table)), table
    heads = {}
    cells: dict[tuple[str, str], list[Cell]] = defaultdict(list)
    for (code, number), found in read_together(parts).items():
        for pk, *values in found:
            if not number:
                heads[code, str(pk)] = values.pop(0), values.pop(0)
            cells[code, str(pk)] += _read_cells(tables[code, number], values)
    for item in (one for one in items if (one.kind.code, one.pk) in heads):
        kind, (title, place) = item.kind, heads[item.kind.code, item.pk]
        title = Truncator((kind.title and title) or kind.name).chars(_TITLE_LENGTH)
        yield Sheet(item, title, places.get(place) if kind.place else None, cells[kind.code, item.pk])


def _list_lookups(table: Table) -> list[str]:
    """Return what is read for the columns of a table: of another row its name, of a file also its public id."""
    lookups = []
    for name in table.columns:
        other: Any = table.model._meta.get_field(name).related_model
        lookups.append(f"{name}__{'name' if hasattr(other, 'name') else 'title'}" if other else name)
        if other is File:
            lookups.append(f"{name}__public_id")
    return lookups


def _read_cells(table: Table, values: list[Any]) -> Iterator[Cell]:
    for name, label in table.columns.items():
        field: Any = table.model._meta.get_field(name)
        value = values.pop(0)
        file = values.pop(0) if field.related_model is File else ""
        if value not in (None, "", [], {}):
            words = table.words.get(name) or dict(field.flatchoices)
            yield Cell(name, label, words.get(value, value) if words else value, file)


def name_things(sheets: list[Sheet]) -> list[Sheet]:
    """Put the title of each public thing in the place of its urn."""
    cells = [one for sheet in sheets for one in sheet.cells if str(one.value).startswith("urn:tequio:")]
    named = record.resolve([one.value for one in cells]) if cells else {}
    for one in cells:
        one.value = named[one.value].title if one.value in named else _("It stands in your download.")
    return sheets


def _write_value(value: Any, zone: str) -> str:
    if isinstance(value, bool):
        return _("Yes") if value else _("No")
    if isinstance(value, datetime):
        return write_zoned(value, zone)
    if isinstance(value, date):
        return write_day(value)
    if isinstance(value, list) and all(isinstance(one, str) for one in value):
        return "; ".join(value)
    return _("It stands in your download.") if isinstance(value, dict | list) else str(value)


def write_json(person: Person, sheets: Iterable[Sheet]) -> str:
    """Write all that is kept of a person; of an account, also under the headings that its download always had."""
    data: dict[str, Any] = {"email": person.addresses[0]}
    if person.user:
        data |= people.account_data(person.user) | {"identities": people.identities_of(person.user)}
    data["items"] = [
        {
            "kind": one.item.kind.code,
            "name": one.item.kind.name,
            "title": one.title,
            "place": one.place and one.place.name,
            "purpose": one.item.kind.purpose,
            "period": one.item.kind.period,
            "stays": one.item.kind.stays,
            "values": [
                {"column": cell.column, "label": cell.label, "value": cell.path or cell.value} for cell in one.cells
            ],
        }
        for one in sheets
    ]
    return json.dumps(data, ensure_ascii=False, indent=2, cls=DjangoJSONEncoder)


def write_zip(person: Person, sheets: Sequence[Sheet]) -> IO[bytes]:
    """Write the same, with her files as she sent them."""
    made = TemporaryFile()  # noqa: SIM115
    with zipfile.ZipFile(made, "w", zipfile.ZIP_DEFLATED) as packed:
        packed.writestr("mis-datos.json", write_json(person, sheets))
        paths = {cell.file: cell.path for sheet in sheets for cell in sheet.cells if cell.file}
        for one in File.objects.filter(public_id__in=paths).select_related("original"):
            if files.holds(one.original):
                with files.open(one.original) as source, packed.open(paths[one.public_id], "w") as target:
                    copyfileobj(source, target)
    made.seek(0)
    return made
