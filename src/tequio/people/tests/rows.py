"""Reading back what an action left, and making the rows that a query must leave out.

Given one name, a reader returns that value; given several, a tuple.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from datetime import date, timedelta
from operator import attrgetter
from typing import Any

from django.db import transaction
from django.db.models import Model

from tequio.people.models import Jurisdiction

DAY, HOUR, SECOND = timedelta(days=1), timedelta(hours=1), timedelta(seconds=1)


def day(after: int = 0) -> date:
    """Return a day, counted from that of the fixture `at`."""
    return date(2023, 6, 12) + timedelta(after)


def reread(row: Any) -> Any:
    """Return a row as the database has it; None if it is gone."""
    return type(row)._base_manager.filter(pk=row.pk).first()


def stored(row: Any, names: Iterable[str]) -> dict[str, Any]:
    """Return what the database has in some fields of a row, by their names."""
    found = reread(row)
    return {name: getattr(found, name) for name in names}


def saved(row: Any, *names: str) -> Any:
    """Return the same without the names."""
    return pick_keys(stored(row, names), names)


def put(row: Any, /, **values: Any) -> Any:
    """Change a row, in memory and in the database, without any action, and return it."""
    type(row)._base_manager.filter(pk=row.pk).update(**values)
    for name, value in values.items():
        setattr(row, name, value)
    return row


def clone(row: Any, /, **values: Any) -> Any:
    """Add a row like another, but for some values and what is unique."""
    same = [one.attname for one in row._meta.concrete_fields if not one.unique and one.name not in values]
    return type(row)._base_manager.create(**{name: getattr(row, name) for name in same} | values)


def listed(public_list: Any, row: Any, *names: str) -> Any:
    """Return what a list says of a row; of two columns with one name, the last."""
    columns = {one.name: one for one in public_list.columns}
    return pick_keys({name: columns[name].read_value(row) for name in names}, names)


def pick_keys(values: Mapping[str, Any], names: tuple[str, ...]) -> Any:
    """Return what a mapping has under some names."""
    return values.get(names[0]) if len(names) == 1 else tuple(map(values.get, names))


def alter(row: Any, **columns: Any) -> Any:
    """Change a row as `put` does, then refresh the whole instance and return it."""
    type(row).objects.filter(pk=row.pk).update(**columns)
    row.refresh_from_db()
    return row


def rewrite(row, **values):
    """Change a row in the database alone, and return a new instance; the one given stays as it was."""
    rows = type(row)._base_manager.filter(pk=row.pk)
    rows.update(**values)
    return rows.get()


def read_columns(row: Any, names: str) -> Any:
    """Return the columns that some words name; of a relation, its key."""
    return type(row).objects.values_list(*names.split(), flat=" " not in names).get(pk=row.pk)


def read_fields(row: Any, names: str = "") -> Any:
    """Return a row, or some of its attributes, as the database has them."""
    found = type(row)._base_manager.get(pk=row.pk)
    return pick(found, names) if names else found


def pick(thing: Any, names: str) -> Any:
    """Return the attributes that some words name."""
    return attrgetter(*names.split())(thing)


def supposing(rows: Any, ask: Callable[[], Any], /, **values: Any) -> Any:
    """Return the answer while a row, or those of a query, have some values. Then all is as it was."""
    if isinstance(rows, Model):
        rows = type(rows)._base_manager.filter(pk=rows.pk)
    with transaction.atomic():
        assert rows.update(**values)
        answer = ask()
        transaction.set_rollback(True)
    return answer


def varying(rows: Any, ask: Callable[[], Any], field: str, *values: Any) -> list[Any]:
    """Return the answer for each value of one field."""
    return [supposing(rows, ask, **{field: one}) for one in values]


def elsewhere(slug: str = "otro", **more: Any) -> Jurisdiction:
    """Return another place, in which nothing has happened."""
    said = {"name": slug, "level": "state", "time_zone": "America/Monterrey"} | more
    return Jurisdiction.objects.get_or_create(slug=slug, defaults=said)[0]


def assert_has(thing: Any, /, **expected: Any) -> None:
    """Compare some keys or attributes; a saved row is read again first."""
    __tracebackhide__ = True
    if isinstance(thing, Model) and thing.pk:
        thing = type(thing)._base_manager.get(pk=thing.pk)
    found = {name: thing[name] if isinstance(thing, dict) else getattr(thing, name) for name in expected}
    wrong = [f"{name} is {found[name]!r}, not {value!r}" for name, value in expected.items() if found[name] != value]
    assert not wrong, "; ".join(wrong)
