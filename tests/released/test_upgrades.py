"""Whoever upgrades an installation that a release made…"""

from __future__ import annotations

import shutil
from pathlib import Path

import psycopg

from tests.cli.installation import POSTGRES, Installation, installation
from tests.released.looking import tables


def test_reads_what_will_happen_before_anything_does(samples: Path, the_database: None, tmp_path: Path) -> None:
    with installation(tmp_path, "before") as made:
        shutil.copytree(samples / "home", made.home)
        if POSTGRES:
            (made.home / "tequio.sqlite3").unlink()
            with psycopg.connect(made.database_url) as server:
                server.execute((samples / "postgresql.sql").read_bytes())
        before = tables(made)

        said = made.run("migrate", "--dry-run")

        assert "changes to the tables: " in said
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
