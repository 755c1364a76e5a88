"""The data commands in a pipeline: nothing is lost in silence, several files, reports for programs."""

from __future__ import annotations

import csv
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
from defusedxml import ElementTree

from tequio.tables import checked
from tequio.tables.limits import Unreadable
from tequio.tables.tests.brought import reference_table
from tests import warm
from tests.cli.installation import COMMAND, OURS

pytestmark = pytest.mark.slow

GOOD = "clave,nombre\n01001,Aguascalientes\n19039,Monterrey\n"
WARNED = "clave,nombre\n01001,León\n19039,LEON\n"
RAGGED = "folio,obra,monto\n1,Pozo,10\n2,Calle, tramo 2,20\n3,Puente,30\n4,Barda,40\n5,Aula,50\n"


def run_data(*words: str | Path) -> tuple[int, str, str]:
    env = {name: value for name, value in os.environ.items() if not name.startswith(OURS)}
    return warm.run([*COMMAND, "data", *map(str, words)], env | {"LC_ALL": "C.UTF-8", "LANGUAGE": ""})


@pytest.fixture(autouse=True)
def _files(tmp_path: Path, monkeypatch: Any) -> None:
    monkeypatch.chdir(tmp_path)
    for name, text in {"good.csv": GOOD, "warned.csv": WARNED, "ragged.csv": RAGGED, "page.csv": "%PDF-1.7\n"}.items():
        Path(name).write_text(text)


def test_the_row_with_a_comma_too_many_is_told_with_its_text() -> None:
    file = reference_table("coma-sin-comillas.csv")
    lost = file.read_text().splitlines()[2].split(",")

    for words in (["convert", file, "out.csv"], ["query", file, "SELECT count(*) FROM data"]):
        code, _said, told = run_data(*words)

        assert code == 4
        assert f"row 3: {' | '.join(lost)}" in told


def test_totals_among_the_rows_are_set_aside_on_request() -> None:
    file = reference_table("subtotal_tercera_columna.csv")

    code, said, told = run_data("convert", file, "out.csv", "--without-totals", "--aside", "aside.csv")

    assert (code, said.split()[0], "row 8: 2024 | Apodaca | Total" in told) == (0, "18", True)
    assert (Path("out.csv").read_text().count("Total"), Path("aside.csv").read_text().count("Total")) == (0, 3)


def test_whoever_converts_totals_is_told_how_to_leave_them_out() -> None:
    _code, _said, told = run_data("convert", reference_table("subtotal_tercera_columna.csv"), "out.csv")

    assert "--without-totals leaves them out" in told


def test_the_answer_stands_alone_on_standard_output() -> None:
    code, said, told = run_data("query", "ragged.csv", "SELECT sum(monto) AS suma FROM data")

    assert (code, said) == (4, "suma\n130\n")
    assert "row 3: 2 | Calle |  tramo 2 | 20" in told


def test_a_doubt_of_many_columns_names_each_and_lists_the_cells_of_ten() -> None:
    rows = [[f"n{at}" for at in range(12)], *([cell] * 12 for cell in ("15", "*", "N/D", "27", "31"))]
    Path("censo.csv").write_text("\n".join(map(",".join, rows)))

    told = run_data("convert", "censo.csv", "nuevo.csv")[2]

    assert (told.count("cells that say different things"), told.count("row 3: *")) == (12, 10)


def test_a_doubt_is_told_and_a_clean_file_is_quiet() -> None:
    Path("days.csv").write_text("obra,fecha\nPozo,01/02/2024\nAula,03/04/2024\n")

    assert run_data("convert", "warned.csv", "a.csv")[::2] == (0, "")
    assert "which number is the day" in run_data("convert", "days.csv", "b.csv")[2]


@pytest.mark.parametrize("encoding", ["utf-8", "cp1252"])
def test_every_row_and_cell_that_is_lost_is_listed(encoding: str) -> None:
    lines = [f"{n},Año {n},{n}" if n % 20 else f"={n},Año,de más,{n}" for n in range(2, 400)]
    lines[3] = "5,Año 5,31 o 32"
    Path("x.csv").write_bytes("\n".join(["folio,obra,monto", *lines]).encode(encoding))

    assert run_data("convert", "x.csv", "out.csv", "--aside", "aside.csv")[0] == 4

    _header, *listed = csv.reader(Path("aside.csv").read_text().splitlines())
    rows = [[str(n), "", "set-aside", f"'={n},Año,de más,{n}"] for n in range(20, 400, 20)]
    assert listed == [["5", "monto", "unread", "31 o 32"], *rows]
    assert len(Path("out.csv").read_text().splitlines()) == 1 + len(lines) - len(rows)


def test_nothing_is_left_of_a_conversion_that_fails() -> None:
    before = set(Path().iterdir())

    assert run_data("convert", "ragged.csv", "out.csv", "--aside", "good.csv/aside.csv")[0] not in (0, 4)
    assert set(Path().iterdir()) == before


@pytest.mark.parametrize(
    "words",
    [
        ["diff", "ragged.csv", "ragged.csv"],
        ["personal", "ragged.csv"],
        ["check", "good.csv", "--last", "ragged.csv"],
        ["check", "good.csv", "--with", "obras=ragged.csv"],
    ],
    ids=lambda words: " ".join(words),
)
def test_whatever_reads_a_file_tells_what_it_set_aside(words: list[str]) -> None:
    told = run_data(*words)[2]

    assert "ragged.csv" in told
    assert "row 3" in told
    assert ("tramo" in told) == (words[0] == "diff")


@pytest.mark.parametrize("others", ["XEXX010101HNEXXXA4", "pendiente"])
def test_a_row_set_aside_shows_no_personal_value(others: str) -> None:
    rows = [f"{n},{others}" for n in range(9)]
    rows[4] = "4,bis,XEXX010101MNEXXXA8"
    Path("x.csv").write_text("\n".join(["n,curp", *rows]))

    _code, said, _told = run_data("check", "x.csv", "--json", "--junit", "x.xml", "--html", "x.html")

    (aside,) = [one for one in json.loads(said)["findings"] if one["code"] == "long-rows"]
    assert aside["examples"] == [{"row": 6, "text": ""}]
    assert "XEXX" not in said + Path("x.xml").read_text() + Path("x.html").read_text()
    code, _said, told = run_data("convert", "x.csv", "out.csv", "--aside", "aside.csv")
    assert (code, "row 6" in told, "XEXX" in told) == (4, True, False)
    assert "XEXX010101MNEXXXA8" in Path("aside.csv").read_text()


@pytest.mark.parametrize(
    ("above", "hidden"),
    [
        ("Obras del año\nInformes: ana.ruiz@example.com\n", "ana.ruiz"),
        ("Nombre,Edad\nAna Ruiz Soto,31\nLuis Mora Paz,42\nEva Luna Gil,53\n", "Ruiz"),
    ],
    ids=["title", "table"],
)
def test_the_rows_above_a_table_show_no_personal_value(above: str, hidden: str) -> None:
    works = "obra,monto,avance,meta,zona,fondo,ramo\n" + "".join(
        f"Pozo {n},{n}0,{n},9,Sur,FAIS,33\n" for n in range(12)
    )
    Path("x.csv").write_text(f"{above}\n{works}")
    Path("plain.csv").write_text(f"Obras del año\n\n{works}")

    said = run_data("check", "x.csv", "plain.csv", "--json")[1]

    assert [one["rows"] for one in json.loads(said)] == [12, 12]
    assert hidden not in said
    assert said.count("Obras del año") == 1


@pytest.mark.parametrize("command", ["check", "personal", "describe"])
def test_a_folder_is_wrong_usage_unless_it_is_a_package(command: str) -> None:
    code, _said, told = run_data(command, ".")
    assert (code, "is a folder" in told) == (2, True)

    Path("datapackage.json").write_text(json.dumps({"resources": [{"name": "good", "path": "good.csv"}]}))
    assert run_data(command, ".")[0] == 0


def test_a_report_is_written_into_a_folder_that_was_not_there() -> None:
    reports = {"--html": "a/x.html", "--xlsx": "b/x.xlsx", "--junit": "c/x.xml"}

    assert run_data("check", "good.csv", *(word for pair in reports.items() for word in pair))[0] == 0
    assert all(Path(one).stat().st_size for one in reports.values())


@pytest.mark.parametrize(
    ("words", "code"),
    [
        ("good.csv good.csv", 0),
        ("warned.csv good.csv", 4),
        ("warned.csv good.csv --fail-on error", 0),
        ("ragged.csv warned.csv --fail-on error", 1),
        ("good.csv warned.csv --html x.html", 2),
        ("good.csv --junit good.csv", 2),
    ],
)
def test_the_worst_of_several_files_decides(words: str, code: int) -> None:
    assert run_data("check", *words.split())[0] == code


def test_a_file_that_is_refused_stops_no_other_and_is_told_in_json() -> None:
    code, said, _told = run_data("check", "page.csv", "gone.csv", "good.csv", "--json")
    alone = json.loads(run_data("check", "page.csv", "--json")[1])

    page, gone, good = json.loads(said)
    assert (code, page["worst"], gone["refused"], good["rows"]) == (1, "error", "not-opened", 2)
    assert alone == page
    assert "PDF" in page["findings"][0]["text"]


def test_junit_counts_what_fails_and_holds_any_character() -> None:
    Path("odd.csv").write_text(RAGGED.replace("tramo", "\x1b[2J<&\uffff"))

    _code, said, _told = run_data(
        "check", "odd.csv", "page.csv", "warned.csv", "good.csv", "--junit", "out/x.xml", "--fail-on", "error"
    )

    root = ElementTree.parse("out/x.xml").getroot()
    counts = [(one.get("name"), one.get("failures"), one.get("errors")) for one in root]
    assert counts == [("odd.csv", "1", "0"), ("page.csv", "0", "1"), ("warned.csv", "0", "0"), ("good.csv", "0", "0")]
    assert "\\u001b[2J<&\\uffff" in root.findtext(".//failure")
    assert "León" in root[2].findtext(".//system-out")
    assert "\x1b" not in said


def test_a_program_gets_what_the_command_tells() -> None:
    told = json.loads(run_data("check", "ragged.csv", "--json")[1])

    assert [one.as_json() for one in checked.check_file("ragged.csv").findings] == told["findings"]
    with pytest.raises(Unreadable):
        checked.check_file("page.csv")


def test_a_plain_check_imports_no_other_report_and_nothing_that_publishes() -> None:
    ran = subprocess.run(
        [sys.executable, "-X", "importtime", "-m", "tequio.config.cli", "data", "check", "good.csv"],
        capture_output=True,
        text=True,
        check=True,
    )

    assert "tequio.tables.assessment" in ran.stderr
    assert not re.findall(r"tequio\.tables\.(?:store|query|packages|reports\.(?:marked|page|junit)).*", ran.stderr)


def test_a_table_is_described_packed_and_read_again() -> None:
    assert run_data("describe", "good.csv", "--dictionary", "d.csv")[0] == 0
    Path("d.csv").write_text(Path("d.csv").read_text().replace("clave,string,", "clave,string,Clave de INEGI"))
    assert run_data("describe", "good.csv", "rules.json", "--edited", "d.csv")[0] == 0

    assert run_data("convert", "good.csv", "out/datapackage.json", "--rules", "rules.json")[0] == 0

    (resource,) = json.loads(Path("out/datapackage.json").read_text())["resources"]
    assert (resource["schema"]["fields"][0]["title"], resource["schema"]["primaryKey"]) == ("Clave de INEGI", ["clave"])
    assert run_data("query", "out", "SELECT * FROM data")[:2] == (0, GOOD)
    Path("out", resource["path"]).write_text(GOOD.replace("19039", "19038"))
    code, said, _told = run_data("check", "out/datapackage.json", "--json")
    assert (code, [one["code"] for one in json.loads(said)[0]["findings"]]) == (1, ["package-hash"])
