"""Signs of accountants, apostrophes, invisible characters and placeholders are read as meant, or are told."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import duckdb
import pytest

from tequio.kit.tongue import spoken
from tequio.tables.checked import Terms, check_file
from tequio.tables.kinds.inference import guess
from tequio.tables.kinds.tests.test_brought import brought, graves, losses
from tequio.tables.kinds.unseen import spell_difference, tidy_cell
from tequio.tables.kinds.values import value_of
from tequio.tables.kinds.written import Habits
from tequio.tables.reading import layout
from tequio.tables.reports import differing
from tequio.tables.rules import schema
from tequio.tables.rules.duck import DuckDB
from tequio.tables.rules.language import tidy_sql
from tequio.tables.tests.brought import bring
from tests.chance import dice

MEMORY = duckdb.connect()
OWED = [
    "1,000.00-", "1,000.00 -", "$1,000.00-", "1,000.00- MXN", "−1,000.00", "–1,000.00", "—1,000", "1,000.00−",
    "(1,000.00)", "($1,000.00)", "$ (1,000.00)", "-$1,000", "$-1,000", "'-1,000.00", "\u200e-1,000.00\u200e",
    "-1,0\u200b00.00", "\ufeff-1,000.00", "-$\u00a01,000.00\u2009",
]  # fmt: skip


@pytest.mark.parametrize("cell", OWED)
def test_python_and_sql_read_a_debt_alike(cell: str) -> None:
    reading = guess([cell, "250.00"], name="dato").reading

    (in_sql,) = MEMORY.execute(f"SELECT {DuckDB({'a': reading}).value('a')} FROM (SELECT ? AS a)", [cell]).fetchall()

    assert (value_of(cell, reading), in_sql) == (Decimal(-1000), (-1000.0,))


def test_python_and_sql_read_the_apostrophe_of_millions_alike() -> None:
    cells = ["1'250,000.50", "1,001´250,000", "7.25"]
    reading = guess(cells).reading

    in_sql = MEMORY.execute(f"SELECT {DuckDB({'a': reading}).value('a')} FROM (SELECT unnest(?) AS a)", [cells])

    assert (
        [one for (one,) in in_sql.fetchall()]
        == [value_of(one, reading) for one in cells]
        == [1_250_000.5, 1_001_250_000, 7.25]
    )


def test_python_and_sql_tidy_a_cell_alike() -> None:
    chance = dice(5)
    cells = [
        "".join(chance.choices("'' 01A-$(ñ\n\u00a0\u200b\u00ad\u2009", k=chance.randrange(6))) for _n in range(2_000)
    ]

    tidied = MEMORY.execute(f"SELECT {tidy_sql('a', DuckDB({}).literal)} FROM (SELECT unnest(?) AS a)", [cells])

    assert [one for (one,) in tidied.fetchall()] == list(map(tidy_cell, cells))


@pytest.mark.parametrize(
    ("name", "cells", "values"),
    [
        ("dato", ["$ -", " $-   ", "$ 1,200.50"], [0, 0, Decimal("1200.50")]),
        ("dato", ["1'250,000.00", "12,000.00+", "7.00-"], [1_250_000, 12_000, -7]),
        ("dato", ["1\u2009250", "12\u00a0000", "7 500", "\u200b", "8"], [1_250, 12_000, 7_500, None, 8]),
        ("saldo", ["5-", "(1)", "20"], [-5, -1, 20]),
        ("monto", ["'1500", "'20"], [1_500, 20]),
        ("zona", ["'1500", "'20"], ["1500", "20"]),
        ("cp", ["'01000", "64000", "0\u200b6700\u00a0"], ["01000", "64000", "06700"]),
        ("lema", ["'Hola", "'85 y más'", "dos\u00a0cosas"], ["'Hola", "'85 y más'", "dos\u00a0cosas"]),
        ("edad", ["65+", "20", "31"], ["65+", "20", "31"]),
        ("clave", ["00-00-00", "01-02-03"], ["00-00-00", "01-02-03"]),
    ],
)
def test_a_column_is_read_as_it_was_meant(name: str, cells: list[str], values: list[object]) -> None:
    found = guess(cells, name=name)

    assert [value_of(cell, found.reading) for cell in cells] == values
    assert not found.ambiguous


@pytest.mark.parametrize(
    ("name", "cells"),
    [
        ("monto", ["1,250", "3,400", "15,900", "12,50"]),
        ("dato", ["1.250", "3.417", "15.903", "12,5"]),
        ("latitud", ["19.432", "19.501", "20.113", "19.432.608"]),
        ("población", ["3.234", "15.340"]),
    ],
)
def test_a_slip_or_a_name_moves_no_column_by_a_thousand_in_silence(name: str, cells: list[str]) -> None:
    assert guess(cells, name=name).ambiguous == {"marks"}
    assert not guess(cells, name=name, habits=Habits(decimal=",")).ambiguous


@pytest.mark.slow
def test_what_was_mended_or_left_open_is_told() -> None:
    found = brought(
        {
            "saldo": ["1,000.00 CR", "250.00", "3.00", "4.00"],
            "casos": ["(1)", "250", "3", "4"],
            "copiado": ["\u00ad30.5", "2.5", "3.5", "4.5"],
            "ods": ["1,2", "3", "5,16", "4"],
            "gasto": ["5.50", "por definir", "7.25", "8.00"],
            "cp": ["'01000", "'6700", "'64000", "'44100"],
            "muerte": ["9999-99-99", "2020-05-01", "9999-99-99", "9999-99-99"],
            "alta": ["00/00/0000", "13/05/2020\u200e", "  /  /    ", "00/01/1900"],
            "vigencia": ["31/12/9999", "13/05/2020", "30/12/1899", "14/05/2020"],
            "serie": ["1900-01-01", "1901-01-01", "1902-01-01", "2020-01-01"],
            "lugar": ["León", "Leo\u0301n", "L\u0435ón", "León\u00a0"],
        }
    )

    assert graves(found) - {("alta", "spaces-at-ends"), ("lugar", "spaces-at-ends")} == {
        ("saldo", "unclear-signs"),
        ("casos", "unclear-signs"),
        ("copiado", "soft-hyphens"),
        ("ods", "decimal-commas"),
        ("gasto", "numbers-among-text"),
        ("cp", "zeros-lost"),
        ("alta", "placeholder-dates"),
        ("alta", "missing-words-merged"),
        ("vigencia", "placeholder-dates"),
        ("lugar", "written-several-ways"),
    }
    assert ("copiado", "soft-hyphens") in losses(found)
    assert found.cells("cp") == ["01000", "6700", "64000", "44100"]
    assert (found.cells("muerte"), found.cells("alta")) == (["", "2020-05-01", "", ""], ["", "2020-05-13", "", ""])
    assert [at.row for at in found.said("placeholder-dates")[1].examples] == [2, 4]
    assert "una letra cirílica (U+0435)" in found.said("written-several-ways")[0].say(spoken("es"))


@pytest.mark.slow
def test_a_point_is_doubted_as_thousands_where_the_table_writes_it_before_decimals() -> None:
    assert losses(brought({"kilos": ["3.250", "120"], "talla": ["1.5", "2"]})) == {("kilos", "ambiguous-marks")}


@pytest.mark.slow
def test_a_backslash_that_escapes_nothing_stays() -> None:
    found = bring('nota,ruta\n"dijo \\"sí\\" ya",C:\\datos\n"a\\\\b",\\N\n')

    assert found.rows == [['dijo "sí" ya', "C:\\datos"], ["a\\b", ""]]


@pytest.mark.slow
def test_one_hidden_character_far_down_is_found() -> None:
    odd = {"clave": "\u200b01001", "cp": "'01000", "monto": "30.50-"}
    usual = {"clave": "01002", "cp": "06700", "monto": "1.25"}

    found = brought({name: [usual[name]] * 4_321 + [odd[name]] + [usual[name]] * 78 for name in odd})

    assert (found.rows[4_321][1:], found.grave) == (["01001", "01000", "-30.50"], set())


@pytest.mark.parametrize(
    ("top", "first", "name"),
    [
        ("# clave", "01", "clave"),
        ("## cve_mun", "01", "cve_mun"),
        ('# "id"', "1", "id"),
        ("# colonia", "Centro", "colonia"),
        ("# ejercicio", "2024", "ejercicio"),
        ("# Censo¶# lote", "7", "lote"),
        ("# Fuente: SHCP, 2024, mayo¶# Nota¶# clave", "A", "clave"),
        ("#", "1", "#"),
        ("# de contrato", "A-1", "# de contrato"),
        ("# Censo¶# DE CONTRATO", "A-1", "# DE CONTRATO"),
        ("# contrato", "A-1", "# contrato"),
    ],
)
def test_a_header_loses_the_sign_of_a_comment_and_keeps_that_of_number(top: str, first: str, name: str) -> None:
    rows = [line.split(",") for line in f"{top},nombre,monto¶{first},Agua,5¶{first},Luz,6".split("¶")]

    assert layout.names(rows, layout.find_header(rows)) == [name, "nombre", "monto"]


@pytest.mark.parametrize(
    ("other", "said"),
    [
        ("San\u00a0José", "a no-break space (U+00A0)"),
        ("San José ", "a space at the end"),
        ("San  José", "a double space"),
        ("San Jose\u0301", "an accent that is stored apart from its letter (U+0301)"),
        ("S\u0430n José", "a Cyrillic letter (U+0430)"),
        ("San Jo\u200bsé", "a character without width (U+200B)"),
        ("San Jose", ""),
    ],
)
def test_a_difference_that_cannot_be_seen_is_spelled_out(other: str, said: str) -> None:
    assert spell_difference(["San José", other]) == (said and f"What looks the same differs by: {said}.")
    assert differing.tell_unseen("San José", other).keys() == ({"unseen"} if said else set())


@pytest.mark.slow
def test_rules_and_headers_spell_it_out(tmp_path: Path) -> None:
    (tmp_path / "t.csv").write_text("estado,monto,monto\u200b\nPuebla,1,2\nPuebla\u00a0,3,4\n", encoding="utf-8")
    rules = schema.parse({"fields": [{"name": "estado", "constraints": {"enum": ["Puebla", "Colima"]}}]})

    said = {one.code: one.say() for one in check_file(tmp_path / "t.csv", Terms(rules, is_personal=False)).findings}

    assert said["not-in-list"].endswith("Colima. What looks the same differs by: a no-break space (U+00A0).")
    assert said["column-name-repeated"].endswith("a character without width (U+200B).")
