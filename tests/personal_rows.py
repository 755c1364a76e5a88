"""Erasing somebody from one app through the register, and looking for what is left."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from django.apps import apps
from django.db import transaction

from tequio.kit.personal import PersonalData


def erase_address(register: Sequence[PersonalData], address: str, at: datetime) -> list[str]:
    """Erase each item that an address leads to, see that it leads to none afterwards, and return their kinds."""
    erased = []
    for kind in register:
        table = kind.tables[0]
        for lookup in table.addresses if kind.erase else ():
            found = table.model._base_manager.filter(**{f"{lookup}__icontains": address})
            for row in found.all():
                assert kind.erase
                with transaction.atomic():
                    kind.erase(row, at)
                erased.append(kind.code)
            assert not found.exists(), kind.code
    return erased


def find_words(words: str) -> list[str]:
    """Return the tables in which some words stand."""
    return [one._meta.label for one in apps.get_models() if words in str(list(one._base_manager.values_list()))]
