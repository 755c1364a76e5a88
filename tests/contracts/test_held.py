"""Whatever names an institution passes to its successor, or is history for a reason: `held.csv` says which.

What stays behind while it is still open is told in the review: `succession/holdings/remains.py`.
"""

from __future__ import annotations

import csv
from pathlib import Path

from django.apps import apps

from tequio.people.models import Inheritable, Institution
from tequio.succession.holdings import held_kinds
from tests.house.sources import nobody

_HEAD, *ROWS = csv.reader(Path(__file__).with_name("held.csv").read_text().splitlines())


def list_keys() -> set[str]:
    """Return every key to an institution; the heir of an Inheritable goes with the key that it stands in for."""
    return {
        f"{model._meta.label}.{one.name}"
        for model in apps.get_models()
        for one in (*model._meta.local_fields, *model._meta.local_many_to_many)
        if one.related_model is Institution and not (issubclass(model, Inheritable) and hasattr(Inheritable, one.name))
    }


def test_every_key_to_an_institution_has_its_line() -> None:
    keys, told = list_keys(), {row[0] for row in ROWS}

    nobody(f"{one}: name the kind that passes it on, or say why it is history" for one in keys - told)
    nobody(f"{one} is no key to an institution" for one in told - keys)


def test_each_line_names_a_kind_that_exists_or_gives_its_reason() -> None:
    codes = {one.code for one in held_kinds()}

    nobody(f"{key}: no kind is called {kind}" for key, kind, _why in ROWS if kind and kind not in codes)
    nobody(f"{key} needs either a kind or a reason" for key, kind, why in ROWS if bool(kind) == bool(why))
