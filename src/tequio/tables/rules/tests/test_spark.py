"""Spark counts what DuckDB counts: Sail in this process, or the cluster that TEQUIO_TEST_SPARK names (sc://…)."""

from __future__ import annotations

import os
import socket
from collections.abc import Iterator
from contextlib import nullcontext
from datetime import datetime
from pathlib import Path
from typing import Any

import duckdb
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.tables.checked import Terms, check_file
from tequio.tables.cluster import check_on_cluster
from tequio.tables.kinds.values import value_of
from tequio.tables.limits import Unreadable
from tequio.tables.rules import checking, distributed, schema
from tequio.tables.rules.distributed import Cluster
from tequio.tables.rules.spark import Spark
from tequio.tables.rules.tests.tables import table
from tequio.tables.rules.tests.test_rules import READINGS, field, pieces
from tests.chance import tries

for needed in ("pysail", "pyspark"):
    pytest.importorskip(needed, reason="the extra [distribuido] is not installed: Spark is not tested")
pytestmark = pytest.mark.filterwarnings("ignore::FutureWarning")


@pytest.fixture(scope="module")
def address() -> Iterator[str]:
    named = os.environ.get("TEQUIO_TEST_SPARK")
    with nullcontext(named) if named else distributed.sail() as address:
        yield address


@pytest.fixture(scope="module")
def session(address: str) -> Iterator[Any]:
    with distributed.connect(address) as session:
        yield session


def describe(results: Any, findings: Any) -> tuple[dict[str, int], set[tuple[str, str, int]]]:
    errors = {(one.code, one.column, one.count) for one in findings if one.severity == "error"}
    return {one.rule.name: one.count for one in results}, errors


@pytest.mark.slow
def test_a_file_as_an_office_saves_it_counts_alike_without_rules(session: Any, tmp_path: Path) -> None:
    rows = [f'{n:05};"Obra\r\n{n}";$1,{n:03}.50;{n % 28 + 1}/03/2024' for n in range(60)]
    rows[20:20] = ["", ";;;", "00900;Puente;pendiente;13/03/2024", "00901;Pozo", "00902;Calle;$1.00;13/03/2024;sobra"]
    path = tmp_path / "obras.csv"
    path.write_bytes("\r\n".join(["\ufeffObras públicas;;;", "clave;la `obra`.;monto;Monto", *rows, ""]).encode())

    far, near = check_on_cluster(Cluster(session), str(path)), check_file(path, Terms(is_personal=False))

    assert far.readings == {one.name: one.reading for one in near.columns}
    assert far.checked.rows == near.rows == 62
    assert describe(far.checked.results, far.findings) == describe(near.results, near.findings)
    assert describe([], far.findings)[1] == {("long-rows", "", 1), ("not-a-value", "monto", 1)}


@pytest.mark.slow
def test_a_folder_of_parquet_is_one_table(session: Any, tmp_path: Path) -> None:
    (folder := tmp_path / "pagos.parquet").mkdir()
    for name in "ab":
        duckdb.connect().execute(f"COPY (SELECT range AS folio FROM range(3)) TO '{folder / name}.parquet'")
    rules = schema.parse({"fields": [field("folio", "integer", unique=True, maximum=1)]})

    far = check_on_cluster(Cluster(session), f"{folder}/", Terms(rules))

    assert describe(far.checked.results, [])[0] == {"folio.type": 0, "folio.unique": 3, "folio.maximum": 2}


@pytest.mark.slow
def test_a_server_that_does_not_answer_is_told_in_a_sentence(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(distributed, "_RETRIES", 1)
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        with pytest.raises(Unreadable) as no, distributed.connect(f"sc://127.0.0.1:{closed.getsockname()[1]}"):
            pass

    assert no.value.code == "spark-unreachable"


CASES: dict[str, tuple[dict[str, Any], dict[str, list[str | None]]]] = {
    "required": ({"fields": [field("a", required=True)]}, {"a": ["x", None, " ", "\u00a0", "S/D", "0", "\t"]}),
    "pattern": ({"fields": [field("a", pattern=r"[A-Z]{2}|\d'")]}, {"a": ["AB", "ABC", "xABx", "AB\n", "1'", None]}),
    "enum": ({"fields": [field("a", enum=["sí", "d'or", "\\"])]}, {"a": ["sí", "Sí", "d'or", "\\", "sí "]}),
    "length": ({"fields": [field("a", minLength=2, maxLength=3)]}, {"a": ["ñ", "ñá", "año", "años", "😀"]}),
    "integer": (
        {"fields": [field("a", "integer", minimum=0, maximum=9)]},
        {"a": ["-1", "0", "9", "10", "x", "1.5", " 7"]},
    ),
    "number": ({"fields": [field("a", "number", maximum=0.1)]}, {"a": ["0.1", "0.10", "0.11", "1e-9", ".5"]}),
    "date": (
        {"fields": [field("a", "date", minimum="2019-06-01", format="any")]},
        {"a": ["30/02/2020", "5/3/2021", "Jue. 3/7/2019", "1º de enero del 1999", "1 de mayo de 2019"]},
    ),
    "datetime": (
        {"fields": [field("a", "datetime", maximum="2021-01-01T09:30:00")]},
        {"a": ["2021-01-01 9:30", "2021-01-01T09:31:00", "1/1/2021", "2021-01-01 24:00", "2021-01-01 9:31 am", "x"]},
    ),
    "boolean": ({"fields": [field("a", "boolean", trueValues=["sí"], falseValues=["no"])]}, {"a": ["sí", "no", "SI"]}),
    "unique": ({"fields": [field("a", unique=True)]}, {"a": ["x", "y", "x", None, None, "x"]}),
    "key": (
        {"fields": [field("a"), field('b ` "')], "primaryKey": ["a", 'b ` "']},
        {"a": ["1"] * 3, 'b ` "': ["x", "y", "x"]},
    ),
    "list": (
        {"fields": [field("a")], "foreignKeys": [{"fields": ["a"], "reference": {"resource": "places"}}]},
        {"a": ["01001", "1001", None, "19039"]},
    ),
    "rows": (
        {
            "fields": [field("de", "date"), field("a", "date"), *(field(one, "integer") for one in "mht"), field("e")],
            "tequio": {
                "order": [["de", "a"]],
                "compare": [["m", "<>", "h"]],
                "sums": [{"total": "t", "parts": ["m", "h"]}],
                "implies": [{"if": "e", "values": ["Concluido"], "then": "a"}],
                "drift": {"rows": 10},
            },
        },
        {
            "de": ["1/2/2021", "3/2/2021", None, "1/2/2021"],
            "a": ["2/2/2021", "2/2/2021", "2/2/2021", None],
            "m": ["2", "2", "2", "2"],
            "h": ["3", None, None, "2"],
            "t": ["5", "5", "2", None],
            "e": ["Concluido", "Abierto", "Concluido", "Concluido"],
        },
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_each_kind_of_rule_counts_alike(session: Any, name: str) -> None:
    document, columns = CASES[name]
    rules = schema.parse({"missingValues": ["", "S/D"], **document})
    rows = [dict(zip(columns, cells, strict=True)) for cells in zip(*columns.values(), strict=True)]
    lists = {"places": [("01001",), ("19039",)]}
    language = Spark({})
    typed = ", ".join(f"{language.name(one)} STRING" for one in columns)
    session.createDataFrame([tuple(row.values()) for row in rows], typed).createOrReplaceTempView("small")

    far = checking.check(Cluster(session, "small"), rules.rules, rules.readings, catalogues=lists)
    with table(rows) as on:
        near = checking.check(on, rules.rules, rules.readings, catalogues=lists)

    assert {one.rule.name: one.count for one in far.results} == {one.rule.name: one.count for one in near.results}
    assert any(one.count for one in far.results)


@pytest.mark.slow
@pytest.mark.parametrize("name", READINGS)
@tries(8, soak=300)
@given(cells=st.lists(pieces.map("".join), min_size=20, max_size=60))
def test_what_spark_reads_python_reads_and_says_the_same(session: Any, name: str, cells: list[str]) -> None:
    reading, language = READINGS[name], Spark({"a": READINGS[name]})
    values = ", ".join(f"({language.literal(cell)})" for cell in cells)

    told = Cluster(session).rows(f"SELECT a, {language.value('a')} FROM VALUES {values} AS said(a)")

    for cell, value in told:
        if value is None:
            continue  # left to Python
        expected = value_of(cell, reading)
        assert value == (float(expected) if isinstance(value, float) else expected), cell
        assert isinstance(value, float | type(expected) | datetime)


@pytest.mark.slow
@pytest.mark.parametrize("cell", ["0000-01-01", "1/1/0000", "1 de enero de 0000"])
def test_there_is_no_year_0(session: Any, cell: str) -> None:
    language = Spark({"a": READINGS["day"]})

    ((value,),) = Cluster(session).rows(f"SELECT {language.value('a')} FROM VALUES ('{cell}') AS said(a)")

    assert value is None


def test_offsets_fractions_and_halves_of_the_day_are_read_by_both_engines(session: Any) -> None:
    cells = [
        "2024-04-06T23:30:00-06:00",
        "2024-04-07T05:30:00.250Z",
        "2024-04-07 11:00:00+0530",
        "2024-04-07 05:30:00.5",
        "2024-04-06 20:00:00-03:30",
        "2024-04-07 05:30",
        "7/4/2024 12:05 a. m.",
        "07/04/2024 12:05:09 PM",
    ]
    asked = "SELECT a, {} FROM (VALUES " + ", ".join(f"('{cell}')" for cell in cells) + ") AS said(a)"
    reading = READINGS["moment"]

    far = Cluster(session).rows(asked.format(Spark({"a": reading}).value("a")))
    with table([{"a": None}]) as on:
        near = on.rows(asked.format(on.language({"a": reading}).value("a")))

    assert dict(far) == dict(near) == {cell: value_of(cell, reading) for cell in cells}


def test_without_the_extra_it_says_how_to_install_it() -> None:
    with pytest.raises(Unreadable) as no:
        distributed._module("pysail.there_is_none")

    assert "pip install '.[distribuido]'" in str(no.value)
