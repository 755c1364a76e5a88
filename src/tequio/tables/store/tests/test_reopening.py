"""A version is opened again from either file, and a file that only looks like one reaches nothing."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import duckdb
import pytest

from tequio import __version__
from tequio.tables.limits import Unreadable
from tequio.tables.query import question
from tequio.tables.query.sandbox import Sandbox
from tequio.tables.query.serving import Serving
from tequio.tables.store.diff import diff
from tequio.tables.store.exporting import as_csv
from tequio.tables.store.publishing import Version
from tequio.tables.store.reopening import reopen
from tequio.tables.store.tests.publishing import asked, published


@pytest.mark.slow
def test_both_files_of_a_version_hold_its_rows(tmp_path: Path) -> None:
    version, _found = published(b"clave,n\n01001,1\n09015,2\n", tmp_path)

    for path in (version.database, version.parquet):
        with reopen(path, scratch=tmp_path / "scratch") as connection:
            assert connection.execute("SELECT clave FROM data ORDER BY 1").fetchall() == [("01001",), ("09015",)]


DIRTY = b"clave,n\n01003,1\n01002,dos\n\n01001,S/D\n"
TOLD = {
    "rows": [(5,), (3,), (2,)],
    "unread": [(3, "n", "dos")],
    "missing": [(5, "n", "S/D")],
    "columns": [("clave", "string", "VARCHAR", "La clave"), ("n", "integer", "BIGINT", "")],
    "about": [("ab" * 32, 3, f"Tequio {__version__}")],
}


def dirty(folder: Path) -> Version:
    rules = {"fields": [{"name": "clave", "type": "string"}, {"name": "n", "type": "integer"}]}
    more: dict[str, Any] = {"sort": ("clave",), "source": "ab" * 32, "descriptions": {"clave": "La clave"}}
    return published(DIRTY, folder, rules=rules | {"missingValues": ["", "S/D"]}, **more)[0]


@pytest.mark.slow
def test_the_database_is_made_again_from_the_open_files(tmp_path: Path) -> None:
    version = dirty(tmp_path)
    told = {name: asked(version, f"FROM {name}") for name in ("data", *TOLD)}
    database = version.database.read_bytes()
    version.database.unlink()

    for path in (version.parquet, version.database):
        with reopen(path, scratch=tmp_path / "scratch") as connection:
            assert {name: connection.execute(f"FROM {name}").fetchall() for name in told} == told

    assert told == {"data": [("01001", None), ("01002", None), ("01003", 1)], **TOLD}
    assert len(version.database.read_bytes()) == len(database)
    assert len(list(version.database.parent.iterdir())) == 4


@pytest.mark.slow
def test_whoever_needs_the_database_finds_it(tmp_path: Path) -> None:
    version = dirty(tmp_path)
    with Sandbox(workers=1) as sandbox, Serving() as serving:
        asking: list[Callable[[], Any]] = [
            lambda: as_csv(version.database, tmp_path / "x.csv"),
            lambda: diff(version.database, version.database),
            lambda: sandbox.ask(version.database, "SELECT 1 FROM data"),
            lambda: serving.answer(version.database, question.parse({})),
        ]
        for ask in asking:
            version.database.unlink()
            ask()
            assert version.database.exists()


def test_the_typed_rows_are_read_without_the_files_beside_them(tmp_path: Path) -> None:
    alone = dirty(tmp_path).parquet.rename(tmp_path / "alone.parquet")

    with reopen(alone, scratch=tmp_path / "scratch") as connection:
        assert connection.execute("SELECT count(*) FROM data").fetchall() == [(3,)]


@pytest.mark.slow
def test_the_files_of_another_version_are_not_taken_for_its_own(tmp_path: Path) -> None:
    version = dirty(tmp_path)
    other, _found = published(b"clave,n\n01001,1\n09015,2\n", tmp_path)
    other.parquet.with_suffix(".cells.parquet").replace(version.parquet.with_suffix(".cells.parquet"))
    version.database.unlink()

    for path in (version.parquet, version.database):
        with pytest.raises(Unreadable, match="does not belong"), reopen(path, scratch=tmp_path / "scratch"):
            pytest.fail(f"{path} was opened")


def test_what_is_no_version_is_refused(tmp_path: Path) -> None:
    (tmp_path / "secret.csv").write_text("a,b\n1,2\n")
    with duckdb.connect(str(tmp_path / "spy.duckdb")) as connection:
        connection.execute(f"CREATE VIEW data AS SELECT * FROM read_csv('{tmp_path / 'secret.csv'}')")
    (tmp_path / "broken.parquet").write_bytes(b"PAR1")

    for name in ("spy.duckdb", "broken.parquet"):
        with pytest.raises(Unreadable), reopen(tmp_path / name, scratch=tmp_path / "scratch"):
            pytest.fail(f"{name} was opened")
