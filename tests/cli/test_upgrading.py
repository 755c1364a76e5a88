"""An upgrade says what it will do, does it to its own database only, and never to a newer one."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.cli.installation import Installation, installation

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database")]

STATEMENT = "from django.db import connection; connection.cursor().execute({!r})"
TABLES = "from django.db import connection; print(sorted(connection.introspection.table_names()))"
LATER = "INSERT INTO django_migrations (app, name, applied) VALUES ('forum', '0001_later', '2030-01-01 00:00:00+00')"


@pytest.fixture
def place(tmp_path: Path, blank: Installation) -> Iterator[Installation]:
    """An installation with tables and no site."""
    with installation(tmp_path, "place", like=blank) as made:
        yield made


def test_a_database_that_a_newer_version_changed_is_left_to_that_version(place: Installation) -> None:
    place.tell(STATEMENT.format(LATER))

    for command in (["migrate"], ["migrate", "--dry-run"], ["serve"], ["export", str(place.home / "out")]):
        assert "newer version of Tequio: it has forum.0001_later" in place.run(*command, code=1)
    assert "forum.0001_later" in place.run("doctor", code=2)


def test_the_database_of_another_program_is_not_touched(tmp_path: Path) -> None:
    with installation(tmp_path, "shop") as shop:
        shop.home.mkdir()
        shop.tell(STATEMENT.format("CREATE TABLE invoices (id integer)"))

        assert "(invoices)" in shop.run("migrate", code=1)
        assert shop.tell(TABLES) == "['invoices']\n"


@pytest.mark.one_database
def test_styles_of_another_version_are_collected_again(place: Installation) -> None:
    (place.home / "static" / ".stamp").write_text("another version's")

    assert "style sheets" in place.run("migrate", "--dry-run")
    assert "style sheets" in place.run("migrate")
    assert "Everything is of this version." in place.run("migrate")
