"""Reading back what an action left, and making the rows that a query must leave out.

Given one name, a reader returns that value; given several, a tuple.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from typing import Any

from tequio.record import queries as record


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
    return _pick(stored(row, names), names)


def put(row: Any, **values: Any) -> Any:
    """Change a row without any action, and return it."""
    type(row)._base_manager.filter(pk=row.pk).update(**values)
    for name, value in values.items():
        setattr(row, name, value)
    return row


def clone(row: Any, **values: Any) -> Any:
    """Add a row like another, but for some values and what is unique."""
    same = [one.attname for one in row._meta.concrete_fields if not one.unique and one.name not in values]
    return type(row)._base_manager.create(**{name: getattr(row, name) for name in same} | values)


def stated(kind: str, *names: str) -> list[Any]:
    """Return what each public fact of a kind says, the oldest first."""
    return [_pick(json.loads(bytes(one.entry))["data"], names) for one in record.feed(type=kind).reverse()]


def traced(subject: Any, kind: str, *names: str) -> list[Any]:
    """Return the same of the private traces about a thing, or a urn."""
    found = record.trail_of(getattr(subject, "urn", subject)).filter(type=kind)
    return [_pick(one.data, names) for one in found.reverse()]


def listed(public_list: Any, row: Any, *names: str) -> Any:
    """Return what a list says of a row; of two columns with one name, the last."""
    columns = {one.name: one for one in public_list.columns}
    return _pick({name: columns[name].read_value(row) for name in names}, names)


def _pick(values: Mapping[str, Any], names: tuple[str, ...]) -> Any:
    return values.get(names[0]) if len(names) == 1 else tuple(map(values.get, names))
