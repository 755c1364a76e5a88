"""A table described: its schema reads it the same, its dictionary comes back, its package holds the same rows."""

from __future__ import annotations

import csv
import io
import json
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from openpyxl import load_workbook

from tequio.kit.tongue import spoken
from tequio.tables import checked, describing, dictionary
from tequio.tables.limits import Unreadable
from tequio.tables.packages import writing
from tequio.tables.rules import schema
from tequio.tables.store.exporting import as_csv
from tequio.tables.store.publishing import publish
from tests.chance import tries

WAYS = (
    ("1", "20", "-3", "S/D"),
    ("1,200.50", "$3.10", "7"),
    ("1.200,5", "3,25", ""),
    ("01001", "19039"),
    ("100", "2", "1e+05"),
    ("US$ 5.10", "US$ 1,200.00"),
    ('="01000"', '="06700"'),
    ("2024-04-07T00:30:00-05:00", "2024-04-07T05:30:00Z"),
    ("03/25/2024", "04/01/2024"),
    ("5 de mayo de 2024", "25/12/2023", "2024-01-31"),
    ("25/03/2024 10:30", "01/04/2024 08:00"),
    ("Sí", "No", "SI"),
    ("Obras", "Salud, y más", 'a "b"', "No aplica"),
)
PEOPLE = ("XEXX010101HNEXXXA4", "XEXX010101MNEXXXA8")
TABLE = "folio,área,monto,fecha,curp,=raro\n" + "".join(
    f'{n},{("Obras", "Salud")[n % 2]},"{n}.200,5{n}",03/2{n}/2024,{PEOPLE[n % 2]},x{n}\n' for n in range(1, 10)
)


def write_typed(held: checked.Held) -> str:
    version = publish(held.table, held.found, held.scratch / "version", source="0" * 64, sort=())
    as_csv(version.database, held.scratch / "typed.csv")
    return (held.scratch / "typed.csv").read_text()


@pytest.fixture(scope="module")
def described(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    (file := tmp_path_factory.mktemp("described") / "x.csv").write_text(TABLE)
    with checked.hold_file(file) as held:
        return describing.describe_table(held)


def test_the_schema_tells_how_values_are_written_and_no_personal_one(described: dict[str, Any]) -> None:
    assert described["primaryKey"] == ["folio"]
    assert described["fields"][:5] == [
        {"name": "folio", "type": "integer"},
        {"name": "área", "type": "string", "categories": ["Obras", "Salud"]},
        {"name": "monto", "type": "number", "decimalChar": ",", "groupChar": "."},
        {"name": "fecha", "type": "date", "format": "%m/%d/%Y"},
        {"name": "curp", "type": "string"},
    ]


@pytest.mark.slow
@tries(3)
@given(st.permutations(WAYS), st.randoms(use_true_random=True))
def test_its_schema_and_its_package_read_a_table_the_same(ways: list[tuple[str, ...]], chance: Any) -> None:
    rows = [[str(n), *(chance.choice(way) for way in ways)] for n in range(chance.randint(2, 20))]
    text = io.StringIO()
    csv.writer(text).writerows([["id", *(f"c{n}" for n in range(len(ways)))], *rows])
    with TemporaryDirectory() as folder:
        (file := Path(folder) / "x.csv").write_text(text.getvalue())
        with checked.hold_file(file, checked.Terms(is_personal=False)) as held:
            guessed, typed = held.found, write_typed(held)
            rules = schema.parse(json.loads(json.dumps(describing.describe_table(held))))
        with checked.hold_file(file, checked.Terms(rules, is_personal=False)) as held:
            assert write_typed(held) == typed
            version = publish(held.table, held.found, held.scratch / "version", source="0" * 64, sort=())
            writing.write_zip(held, version, "x", Path(folder) / "x.zip")
            broken = {one.rule.name: one.count for one in held.found.results if one.count}
        with checked.hold_file(Path(folder) / "x.zip", checked.Terms(is_personal=False)) as packed:
            assert write_typed(packed) == typed
            assert not any(one.count for one in packed.found.results)
            assert not packed.table.findings

    assert [one.kind for one in rules.readings.values()] == [one.reading.kind for one in guessed.columns]
    assert broken == {one.rule.name: one.count for one in guessed.results if one.count}


def test_a_dictionary_that_a_spreadsheet_saved_comes_back(described: dict[str, Any], tmp_path: Path) -> None:
    file = tmp_path / "d.csv"
    dictionary.write_dictionary(described, file, spoken("es"))
    assert dictionary.apply_dictionary(described, file) == described
    rows = list(csv.reader(file.read_text(encoding="utf-8-sig").splitlines()))
    assert rows[-1][0] == "'=raro"
    rows[1][1], rows[3][2:] = "string", ["Monto", "Lo que se pagó", "pesos"]
    file.write_bytes("".join(";".join(row) + "\r\n" for row in rows).encode("cp1252"))

    folio, _area, amount, *_others = dictionary.apply_dictionary(described, file)["fields"]

    assert folio == {"name": "folio", "type": "string"}
    assert amount == described["fields"][2] | {"title": "Monto", "description": "Lo que se pagó", "unit": "pesos"}


def test_a_dictionary_as_a_workbook_holds_no_formula_and_comes_back(described: dict[str, Any], tmp_path: Path) -> None:
    dictionary.write_dictionary(described, tmp_path / "d.xlsx")
    book = load_workbook(tmp_path / "d.xlsx")
    assert (book.worksheets[0]["A7"].value, book.worksheets[0]["A7"].data_type) == ("=raro", "s")
    book.worksheets[0]["C7"] = "Raro"
    book.save(tmp_path / "d.xlsx")

    assert dictionary.apply_dictionary(described, tmp_path / "d.xlsx")["fields"][5]["title"] == "Raro"


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("a,b\n1,2\n", "no-dictionary"),
        ("name,title\notra,x\n", "dictionary-column"),
        ("name,type\nfolio,x\n", "dictionary-kind"),
    ],
)
def test_a_dictionary_that_does_not_fit_is_refused(text: str, code: str, described: Any, tmp_path: Path) -> None:
    (tmp_path / "d.csv").write_text(text)

    with pytest.raises(Unreadable) as refused:
        dictionary.apply_dictionary(described, tmp_path / "d.csv")

    assert refused.value.code == code
