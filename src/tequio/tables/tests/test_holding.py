"""A table that lies on disk is the same table, and is published as the same version."""

from __future__ import annotations

from pathlib import Path
from random import Random

import duckdb
import pytest

from tequio.tables import loading
from tequio.tables.assessment import assess
from tequio.tables.holding import execute_together, fill_table, hold_table
from tequio.tables.kinds.reading import Kind, Reading
from tequio.tables.limits import DEFAULT, SPARING, Limits
from tequio.tables.reading.opening import open_table
from tequio.tables.rules import schema
from tequio.tables.rules.checking import check
from tequio.tables.rules.local import Local
from tequio.tables.rules.rule import Listed, Readable, Rule
from tequio.tables.store.publishing import publish
from tequio.tables.tests import planted, reading_text

WHERE = "SELECT path IS NOT NULL FROM duckdb_databases() WHERE database_name = current_database()"


@pytest.mark.parametrize("inside", [" ", "\n", "\r\n"])
def test_no_row_is_lost_or_added_between_two_pieces_of_a_file(inside: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(loading, "_LINE", 320)
    dice = Random(5)
    for count in range(200, 800, 50):
        rows = [(str(row), f"obra{inside}{row},{'a' * dice.randint(1, 20)}") for row in range(count)]
        text = "folio,tema\n" + "".join(f'{key},"{words}"\n' for key, words in rows)

        assert reading_text.read(text.encode()).rows == rows


@pytest.mark.slow
def test_a_table_on_disk_gives_the_same_findings_and_the_same_version(tmp_path: Path) -> None:
    rows = [f'{row},"obra\n{row % 7}",{"S/D" if row == 50 else row % 90}' for row in range(400)]
    rows[10], rows[20] = ",,", "1,2,3,4"
    (tmp_path / "x.csv").write_text("\n".join(["folio,tema,monto", *rows, "Total,,17000"]))
    told = {}
    for limits in (DEFAULT, SPARING, Limits(held=10_000)):
        with loading.load_table(
            open_table(tmp_path / "x.csv", scratch=tmp_path), scratch=tmp_path, limits=limits
        ) as table:
            assert table.connection.cursor().execute(WHERE).fetchall() == [(limits is not DEFAULT,)]
            found = assess(table, is_personal=False)
            version = publish(table, found, tmp_path / str(limits.held), source="0" * 64)
        with duckdb.connect(version.database, read_only=True) as published:
            packed = published.execute("SELECT DISTINCT compression FROM pragma_storage_info('data') ORDER BY 1")
            ways = packed.fetchall()
            told[limits.held] = (version.id, found.findings, published.execute("FROM data").fetchall(), ways)

    assert told[10_000] == told[SPARING.held] == told[None]
    assert len(told[None][2]) == version.rows > 390
    assert not list(tmp_path.rglob("held.duckdb*"))


@pytest.mark.slow
@pytest.mark.parametrize("size", [10**7, 10**9], ids=["in memory", "on disk"])
def test_rows_keep_their_numbers_when_others_are_deleted(tmp_path: Path, size: int) -> None:
    with hold_table(size=size, width=1, scratch=tmp_path, limits=SPARING) as connection:
        connection.execute("CREATE TABLE data AS SELECT range AS n FROM range(400_000)")
        connection.execute("DELETE FROM data WHERE n < 130_000 OR n % 3 > 0")
        connection.execute("CREATE TABLE more AS SELECT hash(range) FROM range(3_000_000)")

        assert connection.execute("SELECT count(*), bool_and(rowid = n) FROM data").fetchall() == [(90_000, True)]


def test_a_table_that_fits_has_groups_for_all_threads_and_is_not_written(tmp_path: Path) -> None:
    with hold_table(size=10**7, width=1, scratch=tmp_path, limits=SPARING) as connection:
        fill_table(connection, "CREATE TABLE data AS SELECT range::VARCHAR AS n FROM range(50_000)")
        asked = "SELECT count(DISTINCT row_group_id) > 10, bool_or(persistent) FROM pragma_storage_info('data')"

        assert connection.execute(asked).fetchall() == [(True, False)]


def test_a_statement_that_needs_more_memory_gets_it(tmp_path: Path) -> None:
    with hold_table(size=10**9, width=1, scratch=tmp_path, limits=Limits(held=5_000_000)) as connection:
        assert connection.execute("SELECT len(list(range)) FROM range(2_000_000)").fetchall() == [(2_000_000,)]


def test_a_table_is_filled_in_order_and_little_is_held_afterwards(tmp_path: Path) -> None:
    with hold_table(size=10**9, width=1, scratch=tmp_path, limits=SPARING) as connection:
        limit = "SELECT current_setting('memory_limit')"
        before = connection.execute(limit).fetchall()
        fill_table(connection, "CREATE TABLE data AS SELECT range AS n FROM range(400_000)")

        assert connection.execute("SELECT bool_and(rowid = n) FROM data").fetchall() == [(True,)]
        assert connection.execute(limit).fetchall() == before


@pytest.mark.slow
def test_statements_that_lack_memory_together_are_run_one_after_the_other(tmp_path: Path) -> None:
    queries = [f"CREATE TABLE {name} AS SELECT len(list(range)) AS n FROM range(3_000_000)" for name in "ab"]
    with hold_table(size=0, width=1, scratch=tmp_path, limits=Limits(memory=90_000_000)) as connection:
        execute_together(connection, queries)

        assert connection.execute("FROM a, b").fetchall() == [(3_000_000, 3_000_000)]


def test_a_statement_that_fails_beside_another_is_told(tmp_path: Path) -> None:
    with (
        hold_table(size=0, width=1, scratch=tmp_path, limits=DEFAULT) as connection,
        pytest.raises(duckdb.CatalogException),
    ):
        execute_together(connection, ["SELECT 1", "FROM nowhere"])


@pytest.mark.slow
@pytest.mark.parametrize("rows", [3, 9_999, 102_400, 276_481, 3_000_001])
def test_a_sample_has_enough_rows_of_every_tenth_of_a_table(tmp_path: Path, rows: int) -> None:
    with hold_table(size=0, width=1, scratch=tmp_path, limits=DEFAULT) as connection:
        connection.execute(f"CREATE TABLE data AS SELECT range AS n FROM range({rows})")
        asked = f"SELECT count(*), count(DISTINCT n * 10 // {rows}) FROM {Local(connection).sample}"
        ((taken, tenths),) = connection.execute(asked).fetchall()

    assert min(rows, 5_000) <= taken <= 11_000
    assert tenths == min(rows, 10)


@pytest.mark.slow
def test_two_threads_find_what_one_finds_in_the_same_order(tmp_path: Path) -> None:
    planted.write(tmp_path / "x.csv", most_bytes=600_000)
    found = []
    for threads in (1, 2):
        source = open_table(tmp_path / "x.csv", scratch=tmp_path)
        with loading.load_table(source, scratch=tmp_path, limits=Limits(threads=threads)) as table:
            found += [assess(table, schema=rules) for rules in (None, schema.parse(planted.SCHEMA))]

    assert [(one.findings, one.results, one.odd) for one in found[:2]] == [
        (one.findings, one.results, one.odd) for one in found[2:]
    ]
    assert sum(one.count for one in found[1].results) > 10


@pytest.mark.slow
def test_examples_are_the_first_rows_however_many_threads_look_for_them(tmp_path: Path) -> None:
    rules = [Rule("edad.type", Readable("edad")), Rule("edad.list", Listed(("edad",), "edades"))]
    with hold_table(size=10**7, width=1, scratch=tmp_path, limits=SPARING) as connection:
        connection.execute("CREATE TABLE data AS SELECT if(range % 2_000 = 6, 'x', '1') AS edad FROM range(200_000)")
        turns = [
            check(Local(connection), rules, {"edad": Reading(Kind.INTEGER)}, catalogues={"edades": [("1",)]})
            for _turn in range(10)
        ]

    told = {tuple(one.row for one in result.examples) for turn in turns for result in turn.results}
    assert told == {tuple(range(7, 20_000, 2_000))}
