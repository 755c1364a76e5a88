"""A site lives with fewer locks than a PostgreSQL has as it comes: too many tables are noticed here first."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psycopg
import pytest

from tests import postgres
from tests.cli.installation import PLACES, POSTGRES, Installation

pytestmark = [
    pytest.mark.slow,
    pytest.mark.usefixtures("the_database"),
    pytest.mark.skipif(not POSTGRES, reason="PostgreSQL has a turn of its own"),
]

ASKED_FOR = 4000  # in docs/scaling.md
LEFT = ["tequio_before_restore", "tequio_restoring"]


@contextmanager
def crowded(room: int) -> Iterator[tuple[str, psycopg.Connection]]:
    """Give a server with room for exactly so many locks. Its settings cannot say that: it lends them spare memory."""
    with postgres.cluster() as url, psycopg.connect(url, autocommit=True) as owner:
        with pytest.raises(psycopg.errors.OutOfMemory):
            owner.execute("SELECT pg_advisory_lock(n) FROM generate_series(1, 1000000) AS n")
        owner.execute("SELECT pg_advisory_unlock(n) FROM generate_series(1, %s::integer) AS n", [room])
        yield url, owner


def test_a_site_is_made_replaced_and_copied_with_the_locks_that_the_manual_asks_for(
    peopled: Installation, tmp_path: Path
) -> None:
    file = str(tmp_path / "kept.tar")
    peopled.run("backup", file)
    with crowded(ASKED_FOR) as (url, owner):
        site = Installation(tmp_path / "home", url)
        site.run("migrate")
        for schema in LEFT:  # as by restores that were killed
            owner.execute(f'CREATE SCHEMA {schema} CREATE TABLE "Left over" (id integer)')

        site.run("restore", file, "--force")

        assert site.tell(PLACES) == "Nuevo León\n"
        assert owner.execute("SELECT nspname FROM pg_namespace WHERE nspname = ANY(%s)", [LEFT]).fetchall() == []
        site.run("backup", str(tmp_path / "again.tar"))


def test_a_server_with_too_few_says_what_to_raise(tmp_path: Path) -> None:
    with crowded(200) as (url, _owner):
        said = Installation(tmp_path / "home", url).run("migrate", code=1)

    assert "raise its max_locks_per_transaction" in said
    assert "Traceback" not in said
