"""Asking what a query would answer if some rows said something else, and reading back what was kept."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from operator import attrgetter
from typing import Any

from django.db import models, transaction

from tequio.people.models import Jurisdiction
from tequio.record.queries import entries_of

DAY, SECOND = timedelta(days=1), timedelta(seconds=1)


def supposing(rows: Any, ask: Callable[[], Any], /, **values: Any) -> Any:
    """Return the answer while a row, or those of a query, have some values. Then all is as it was."""
    if isinstance(rows, models.Model):
        rows = type(rows)._base_manager.filter(pk=rows.pk)
    with transaction.atomic():
        assert rows.update(**values)
        answer = ask()
        transaction.set_rollback(True)
    return answer


def varying(rows: Any, ask: Callable[[], Any], field: str, *values: Any) -> list[Any]:
    """Return the answer for each value of one field."""
    return [supposing(rows, ask, **{field: one}) for one in values]


def pick(thing: Any, names: str) -> Any:
    """Return the attributes that some words name."""
    return attrgetter(*names.split())(thing)


def stored(row: Any, names: str = "") -> Any:
    """Return a row, or some of its attributes, as the database has them."""
    found = type(row)._base_manager.get(pk=row.pk)
    return pick(found, names) if names else found


def last_fact(thing: Any) -> tuple[str, dict[str, Any]]:
    """Return the kind and the data of the newest public entry about a thing."""
    stated = entries_of(thing.urn)[0].stated
    return stated.type.partition(".")[2], dict(stated.data)


def elsewhere(slug: str = "otro", **more: Any) -> Jurisdiction:
    """Return another place, in which nothing has happened."""
    said = {"name": slug, "level": "state", "time_zone": "America/Monterrey"} | more
    return Jurisdiction.objects.get_or_create(slug=slug, defaults=said)[0]
