"""The summary of each column, and the files that are made of a version."""

from __future__ import annotations

import json
from datetime import date, timedelta
from decimal import Decimal
from itertools import pairwise
from pathlib import Path
from typing import Any

import duckdb
import pytest

from tequio.tables.store import exporting
from tequio.tables.store.summary import MOST_BINS, summarise_columns
from tests.chance import dice


def make(folder: Path, query: str, *values: Any) -> Path:
    with duckdb.connect(str(folder / "x.duckdb")) as connection:
        connection.execute(f"CREATE OR REPLACE TABLE data AS {query}", values)
        connection.execute(f"COPY data TO '{folder / 'x.parquet'}'")
    return folder / "x.duckdb"


def test_shapes_have_the_box_of_those_on_the_earth(tmp_path: Path) -> None:
    shapes = [
        '{"type":"LineString","coordinates":[[-100.5,25,540],[-1e2,26.25,541]]}',
        '{"coordinates": [\n -99, 2.55E+1 ], "type": "Point"}',
        '{"type":"LineString","coordinates":[[-110,20],[25.7,-100.3]]}',
        '{"type":"Point","coordinates":[1e999,0]}',
        '{"type":"Polygon","coordinates":[]}',
        "[1, 2]",
        None,
    ]

    found = summarise_columns(make(tmp_path, """SELECT unnest(?) AS forma, '"coordinates"' AS nota""", shapes))

    assert found["forma"]["box"] == ["-100.5", "25.0", "-99.0", "26.25"]
    assert "box" not in found["nota"]


@pytest.mark.slow
def test_categories_are_counted_in_all_rows_also_where_the_first_have_none(tmp_path: Path) -> None:
    late = "CASE WHEN range >= 60000 THEN ['Salud', 'Salud', 'Agua'][range % 3 + 1] END"
    table = f"""SELECT 'A-' || range AS folio, {late} AS "te""ma", NULL::BIGINT AS nada FROM range(60300)"""

    found = summarise_columns(make(tmp_path, table))

    assert found['te"ma'] == {
        "filled": 300,
        "distinct": 2,
        "is_estimate": False,
        "common": [{"value": "Salud", "count": 200}, {"value": "Agua", "count": 100}],
    }
    assert found["folio"] == {"filled": 60300, "distinct": 33333, "is_estimate": True}
    assert found["nada"] == {"filled": 0, "distinct": 0, "is_estimate": False}


def test_bins_are_cut_at_round_numbers_and_years(tmp_path: Path) -> None:
    table = "SELECT range + 3 AS n, TIMESTAMP '2019-06-01 10:30' + INTERVAL (range) MONTH AS t FROM range(60)"

    found = summarise_columns(make(tmp_path, table))

    assert [(one["from"], one["to"], one["count"]) for one in found["n"]["bins"][:2]] == [("3", "4", 2), ("5", "9", 5)]
    assert found["t"]["bins"][1] == {"from": "2020-01-01", "to": "2020-12-31", "count": 12}
    assert (found["t"]["least"], found["n"]["most"]) == ("2019-06-01T10:30:00", "62")


def test_every_value_is_counted_in_the_one_bin_that_holds_it(tmp_path: Path) -> None:
    chance = dice(17)
    columns: dict[str, list[Any]] = {}
    for scale in range(12):
        start, span = chance.randint(-(10**6), 10**6), chance.randint(0, 10 ** chance.randint(0, 8))
        columns[f"DECIMAL(15,{scale})"] = [Decimal(start + chance.randint(0, span)).scaleb(-scale) for _ in range(40)]
    for days in (0, 15, 16, 55, 56, 500, 1400, 9000, (date.max - date(1, 1, 1)).days):
        first = date.min + timedelta(days=chance.randint(0, (date.max - date.min).days - days))
        columns[f"DATE /* {days} */"] = [first + timedelta(days=chance.randint(0, days)) for _ in range(40)]
    cells = ", ".join(f'unnest(?::VARCHAR[])::{type_} AS "{type_}"' for type_ in columns)

    found = summarise_columns(make(tmp_path, f"SELECT {cells}", *([str(v) for v in one] for one in columns.values())))

    for name, values in columns.items():
        read = date.fromisoformat if name.startswith("DATE") else Decimal
        bins = [(read(one["from"]), read(one["to"]), one["count"]) for one in found[name]["bins"]]
        assert 0 < len(bins) <= MOST_BINS
        assert [count for *_ends, count in bins] == [sum(low <= v <= top for v in values) for low, top, _n in bins]
        assert sum(count for *_ends, count in bins) == len(values)
        assert all(one[1] < following[0] for one, following in pairwise(bins))


def test_numbers_that_no_double_tells_apart_have_ends_and_no_bins(tmp_path: Path) -> None:
    found = summarise_columns(make(tmp_path, f"SELECT ({10**30} + range)::DECIMAL(38,0) AS n FROM range(5)"))

    assert (found["n"]["most"], found["n"]["bins"]) == (str(10**30 + 4), [])


@pytest.mark.slow
def test_more_columns_than_one_statement_asks_for_are_all_told(tmp_path: Path) -> None:
    found = summarise_columns(make(tmp_path, "SELECT " + ", ".join(f"{n}::BIGINT AS c{n}" for n in range(120))))

    assert [one["least"] for one in found.values()] == [str(n) for n in range(120)]


def test_files_have_every_digit_and_a_t_before_the_hour(tmp_path: Path) -> None:
    database = make(
        tmp_path, "SELECT TIMESTAMP '2023-01-02 10:00:00.5' AS t, 1234567890123456789.25 AS n, NULL::TEXT s"
    )

    exporting.as_csv(database, tmp_path / "x.csv", has_t=True)
    exporting.write_json(tmp_path / "x.parquet", tmp_path / "x.json")

    assert (tmp_path / "x.csv").read_text() == "t,n,s\n2023-01-02T10:00:00.5,1234567890123456789.25,\n"
    assert json.loads((tmp_path / "x.json").read_text(), parse_float=Decimal) == [
        {"t": "2023-01-02T10:00:00.5", "n": Decimal("1234567890123456789.25"), "s": None}
    ]
