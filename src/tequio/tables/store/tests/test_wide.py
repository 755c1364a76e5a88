"""Tables of many columns are published in the memory of one of few; what does not fit is refused in words."""

from __future__ import annotations

from pathlib import Path

import duckdb
import pytest

from tequio.tables import engine, loading
from tequio.tables.assessment import assess
from tequio.tables.limits import DEFAULT, Limits, Unreadable
from tequio.tables.reading.opening import open_table
from tequio.tables.store.publishing import publish
from tequio.tables.tests.brought import bring, reference_table


@pytest.mark.slow
def test_the_wide_table_of_the_reference_is_written_whole() -> None:
    path = reference_table("ancha.csv")
    header, *rows = (line.split(",") for line in path.read_text(encoding="utf-8").splitlines())

    brought = bring(path)

    assert (brought.columns, brought.rows) == (header, rows)
    assert (len(rows), set(brought.kinds.values())) == (30, {"integer"})


@pytest.mark.slow
def test_columns_of_every_kind_stay_beside_each_other() -> None:
    rows = [
        [
            cell
            for turn in range(9)
            for cell in (f"{row * 7 + turn}", f"{row}.{turn}5", f"2024-0{turn + 1}-{row + 1:02}", f"obra {row * turn}")
        ]
        for row in range(25)
    ]
    header = [f"dato_{place}" for place in range(36)]

    brought = bring("\n".join(",".join(row) for row in [header, *rows]))

    assert brought.rows == rows
    assert list(brought.kinds.values()) == ["integer", "number", "date", "string"] * 9


@pytest.mark.slow
def test_a_sorted_table_of_more_columns_than_its_memory_could_join(tmp_path: Path) -> None:
    header = [f"mes_{place}" for place in range(26)]
    rows = [[str((row * 11 + place) % 30) for place in range(26)] for row in range(30)]
    rows[4][20] = "S/D"
    (tmp_path / "x.csv").write_text("\n".join(",".join(row) for row in [header, *rows]))

    source = open_table(tmp_path / "x.csv", scratch=tmp_path)
    with loading.load_table(source, scratch=tmp_path, limits=Limits(memory=80_000_000)) as table:
        version = publish(table, assess(table, is_personal=False), tmp_path / "v", source="0" * 64, sort=["mes_25"])

    with duckdb.connect(version.database, read_only=True) as published:
        found = published.execute("SELECT * FROM rows POSITIONAL JOIN data").fetchall()
        assert published.execute("SELECT * FROM missing").fetchall() == [(6, "mes_20", "S/D")]
    wanted = [(number, *(None if cell == "S/D" else int(cell) for cell in row)) for number, row in enumerate(rows, 2)]
    assert found == sorted(wanted, key=lambda row: row[-1])


def test_what_is_held_of_each_column_shrinks_as_they_grow() -> None:
    for width in (1, 33, 60, 600, DEFAULT.most_columns):
        assert engine.block_bytes(width) * width < 40_000_000
        assert engine.group_rows(width) * width < 5_000_000


@pytest.mark.parametrize(
    ("sql", "code"),
    [
        ("SELECT list(range) FROM range(10_000_000)", "no-memory"),
        ("SET max_temp_directory_size = '1MB'; CREATE TABLE t AS SELECT hash(range) FROM range(9_000_000)", "no-disk"),
    ],
)
def test_what_does_not_fit_is_refused(sql: str, code: str, tmp_path: Path) -> None:
    limits = Limits(memory=20_000_000)

    with pytest.raises(Unreadable) as refusal, engine.open_database(scratch=tmp_path, limits=limits) as connection:
        connection.execute(sql).fetchall()

    assert refusal.value.code == code
