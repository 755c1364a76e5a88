"""A row of a table as an action is about to save it."""

from __future__ import annotations

from functools import reduce
from operator import or_
from typing import Any

from django.db.models import PROTECT, Exists, Model, QuerySet


def has_changes(row: Model) -> bool:
    """Tell whether a row says anything that its table does not hold yet: without a change there is no fact."""
    if row.pk is None:
        return True
    columns = [field.attname for field in row._meta.concrete_fields]
    saved = type(row)._base_manager.filter(pk=row.pk).values(*columns).first()
    return saved != {column: getattr(row, column) for column in columns}


def find_holders(row: Model, *, but: type[Model] | None = None) -> list[QuerySet[Any]]:
    """Return the rows that keep one from being deleted, table by table, `but` for one table; nothing, if none does."""
    links: list[Any] = [one for one in row._meta.get_fields(include_hidden=True) if one.auto_created]
    holders = [
        one.related_model._base_manager.filter(**{one.remote_field.name: row})
        for one in links
        if getattr(one, "on_delete", None) is PROTECT and one.related_model is not but
    ]
    is_held = holders and type(row)._base_manager.filter(reduce(or_, map(Exists, holders)), pk=row.pk).exists()
    return holders if is_held else []
