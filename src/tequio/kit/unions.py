"""Reads columns of many tables by one query."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

from django.db.models import BooleanField, JSONField, QuerySet, TextField, Value
from django.db.models.functions import Cast


def read_together[K](parts: Mapping[K, tuple[QuerySet[Any], list[str]]]) -> dict[K, list[list[Any]]]:
    """Return what `values_list` would of each queryset with its lookups, in the order of their keys."""
    if not parts:
        return {}
    width = max(len(lookups) for _rows, lookups in parts.values())
    first, *others = (
        rows.order_by().values_list(
            Value(number),
            *(Cast(one, TextField()) for one in ("pk", *lookups)),
            *(Value("", TextField()) for _blank in range(width - len(lookups))),
        )
        for number, (rows, lookups) in enumerate(parts.values())
    )
    fields = [[find_field(rows.model, one) for one in lookups] for rows, lookups in parts.values()]
    found: list[list[list[Any]]] = [[] for _part in parts]
    for number, _pk, *texts in sorted(first.union(*others, all=True).order_by(), key=lambda row: (len(row[1]), row[1])):
        found[number].append([_parse_value(field, text) for field, text in zip(fields[number], texts, strict=False)])
    return dict(zip(parts, found, strict=True))


def find_field(model: Any, lookup: str) -> Any:
    """Return the field in which a lookup ends; of a key within JSON, its column."""
    name, _join, rest = lookup.partition("__")
    field = model._meta.pk if name == "pk" else model._meta.get_field(name)
    return find_field(field.related_model, rest or "pk") if field.is_relation else field


def _parse_value(field: Any, text: str | None) -> Any:
    if text is None:
        return None
    if isinstance(field, BooleanField):
        return text in ("1", "true")
    if isinstance(field, JSONField):
        with suppress(ValueError):  # SQLite gives the text of a key without its quotes
            return json.loads(text)
    value = field.to_python(text)
    return value.replace(tzinfo=value.tzinfo or UTC) if isinstance(value, datetime) else value
