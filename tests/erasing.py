"""A kind of the register of personal data, used as a person's page uses it: for the tests of each app."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.db import transaction

from tequio.kit.personal import PersonalData, list_personal_data
from tequio.people.rights.exports import read_sheets
from tequio.people.rights.queries import Item


def find_kind(code: str) -> PersonalData:
    """Return a kind by its code."""
    return next(kind for kind in list_personal_data() if kind.code == code)


def find_items(code: str, address: str) -> list[Any]:
    """Return the items of a kind to which an address leads."""
    table = find_kind(code).tables[0]
    rows = table.model._base_manager
    found = {row for lookup in table.addresses for row in rows.filter(**{f"{lookup}__icontains": address})}
    return sorted(found, key=lambda row: row.pk)


def erase_items(code: str, address: str, at: datetime) -> list[str]:
    """Erase those items, each twice, as after a restore; return what they were called. None is found afterwards."""
    kind, rows, again = find_kind(code), find_items(code, address), find_items(code, address)
    names = [sheet.title for sheet in read_sheets([Item(kind, str(row.pk)) for row in rows])]
    assert kind.erase is not None
    with transaction.atomic():
        for row in (*rows, *again):
            kind.erase(row, at)
    assert find_items(code, address) == []
    return names
