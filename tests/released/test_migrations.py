"""A migration that was released…"""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tests.cli.installation import Installation, installation
from tests.released import offered as present
from tests.released.conftest import since
from tests.released.looking import tables

pytestmark = pytest.mark.slow

# Two migrations as they were first committed, those that mend them, and the tables that differed.
FIRST = {
    "record.migrations.0003_the_log": "record_0003_as_first_written.py",
    "tracking.migrations.0001_initial": "tracking_0001_as_first_written.py",
}
MENDS = {"record.0004_erased_at_for_all", "tracking.0007_places_of_changes_for_all"}
DIFFERED = ("record_withheld", "tracking_statuschange")
# The tables of a release, but for those.
OLDER = """
from importlib import import_module
from pathlib import Path
from tequio.config.ops import rows
for migration, first in {first}.items():
    words, edited = {{}}, import_module("tequio." + migration)
    exec(Path("tests/released/migrations", first).read_text(), words)
    edited.Migration = words["Migration"]
rows.build([tuple(one) for one in {migrations}])
"""


def test_is_never_edited(offered: dict[str, Any]) -> None:
    now = dict(present.migrations())

    edited = [name for name, sha256 in offered["migrations"].items() if now.get(name) != sha256]
    assert edited == [], "sites have run it: write the next one instead"


@since("v1", until="v1")
def test_that_was_edited_before_leaves_the_same_tables(
    site: Installation, manifest: dict[str, Any], tmp_path: Path
) -> None:
    if MENDS - dict(present.migrations()).keys():
        pytest.skip("the first release does not mend it yet")
    with installation(tmp_path, "older") as older:
        older.home.mkdir()
        older.tell(OLDER.format(first=FIRST, migrations=manifest["migrations"]))
        before, expected = tables(older), tables(site)

        assert all(before[one] != expected[one] for one in DIFFERED), "it was the same before: this shows nothing"
        older.run("migrate")
        made = tables(older)
        assert made.keys() >= {"record_withheld", "record_entry", "tracking_evidence"}
        assert {name: expected[name] for name in made} == made


def test_and_all_after_it_leave_the_tables_of_a_new_site(site: Installation, tmp_path: Path) -> None:
    with installation(tmp_path, "new") as new:
        new.home.mkdir()
        new.tell("from tequio.config.ops import building; building.build()")
        made, upgraded = tables(new), tables(site)

    assert len(made) > 100
    assert {name: shape ^ upgraded[name] for name, shape in made.items() if shape != upgraded[name]} == {}
