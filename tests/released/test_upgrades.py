"""Whoever upgrades an installation that a release made…"""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tests.cli.installation import Installation, installation
from tests.released import offered as present
from tests.released.conftest import since
from tests.released.looking import columns, rows, tables

pytestmark = pytest.mark.slow


@since("v2")
def test_keeps_every_stored_value(original: Installation, upgraded: Installation) -> None:
    # What the portal keeps is worked out from the rest, at each upgrade.
    released = {table: names for table, names in columns(original).items() if not table.startswith("portal_")}
    for table in ("consultations_participant", "gatherings_registration", "questionnaires_response"):
        released[table] = [name for name in released[table] if name != "groups"]  # counts now: see test_sensitive.py

    before, after = rows(original, released), rows(upgraded, released)

    assert sum(map(len, before.values())) > 1000
    assert {table: changed for table in before if (changed := set(before[table]) - set(after[table]))} == {}


def test_reads_what_will_happen_before_anything_does(
    original: Installation, offered: dict[str, Any], tmp_path: Path
) -> None:
    pending = dict(present.migrations()).keys() - offered["migrations"].keys()
    with installation(tmp_path, "before", like=original) as made:
        before = tables(made)

        said = made.run("migrate", "--dry-run")

        assert [name for name in pending if name not in said] == []
        assert "style sheets" in said
        assert tables(made) == before
        assert "tequio migrate" in made.run("serve", code=3)


def test_finds_its_places_as_strict_as_they_were(site: Installation, restored: tuple[Installation, object]) -> None:
    code = (
        "from tequio.people.models import Jurisdiction as J;"
        "print(set(J.objects.values_list('form_rules__is_strict', 'form_rules__default_form')))"
    )

    for made in (site, restored[0]):
        assert "{(True, '')}" in made.run("manage", "shell", "-c", code)
