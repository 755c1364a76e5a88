"""Which columns of which tables travel: data/columns.csv names each, and what it does not name stays."""

from __future__ import annotations

import csv
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from django.apps import apps

Row = dict[str, Any]


@dataclass(frozen=True)
class Table:
    """A table by its name in an ark, with the fields that travel."""

    name: str
    model: Any
    fields: dict[str, Any]
    stays: frozenset[str]

    @property
    def key(self) -> str:
        return str(self.model._meta.pk.name)

    @property
    def links(self) -> dict[str, str]:
        """The table at which each of its columns points."""
        return {name: one.related_model._meta.label_lower for name, one in self.fields.items() if one.is_relation}


@cache
def list_tables() -> dict[str, Table]:
    """Return the tables that travel."""
    models = {one._meta.label_lower: one for one in apps.get_models(include_auto_created=True)}
    lines = (Path(__file__).parent.parent / "data" / "columns.csv").read_text(encoding="utf-8").splitlines()
    return {
        name: Table(
            name,
            models[name],
            {one: models[name]._meta.get_field(one) for one in travels.split()},
            frozenset(stays.split()),
        )
        for name, travels, stays in csv.reader(lines[1:])
    }
