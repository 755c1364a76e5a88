"""A command imports only what it uses (decision 0027)."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tequio.planreader.tests.documents import HERE as DOCUMENTS
from tests.cli.installation import Installation

pytestmark = [pytest.mark.slow, pytest.mark.one_database]

_CHECK = """
import atexit, sys
atexit.register(lambda: print(*sys.modules, file=sys.stderr))
from tequio.config.cli import main
main()
"""
_UNUSED = {
    "cryptography", "django", "lxml", "numpy", "openpyxl", "pydantic", "rich", "stdnum", "typer", "xlrd",
    "tequio.tlog", "tequio.config.cli.whole", "tequio.tables.store", "tequio.tables.query",
    "tequio.tables.reading.workbook", "tequio.tables.reading.jsons", "tequio.tables.reading.geo",
}  # fmt: skip


def test_the_check_of_a_csv_loads_no_other_reader_and_no_other_command(tmp_path: Path) -> None:
    file = tmp_path / "obras.csv"
    file.write_text("obra,monto,fecha\nPuente,1200.5,2024-03-15\nEscuela,300,2024-04-20\n")

    done = subprocess.run([sys.executable, "-c", _CHECK, "data", "check", str(file)], capture_output=True, text=True)

    loaded = set(done.stderr.split())
    assert done.returncode == 0
    assert "duckdb" in loaded
    assert not loaded & _UNUSED


def test_what_judges_a_table_is_not_imported_before_the_table_is_being_read() -> None:
    load = "import sys, tequio.config.cli.data_checking; print(*sys.modules)"

    loaded = set(subprocess.run([sys.executable, "-c", load], capture_output=True, text=True).stdout.split())

    assert "tequio.tables.engine" in loaded
    assert not loaded & {
        "tequio.tables.assessment",
        "tequio.tables.loading",
        "tequio.tables.personal",
        "tequio.tables.rules.rule",
    }


def test_a_site_starts_without_the_libraries_that_write_office_files_calendars_and_rdf(tmp_path: Path) -> None:
    load = "import sys, tequio.config.wsgi, tequio.config.urls; print(*sys.modules)"
    given = {**os.environ, "TEQUIO_HOME": str(tmp_path), "TEQUIO_SECRET_KEY": "x" * 50}

    loaded = set(subprocess.run([sys.executable, "-c", load], capture_output=True, text=True, env=given).stdout.split())

    assert "tequio.paper.spreadsheet" in loaded
    assert not loaded & {"docx", "icalendar", "openpyxl", "pi_heif", "pyoxigraph"}


def test_doctor_and_the_preview_of_an_import_ask_no_slot_and_load_none(tmp_path: Path) -> None:
    site = Installation(tmp_path / "home")
    site.run(
        "init", "--site=valle", "--name=Valle", "--slug=va", "--level=state", "--institution=C", "--email=a@b.example"
    )
    script = f"from tequio.kit.slot import Slot\ndel Slot.ask, Slot.ask_lazily\n{_CHECK}"

    done = subprocess.run(
        [sys.executable, "-c", script, "doctor"], capture_output=True, text=True, env=site.environment
    )

    assert "valle" in done.stdout, done.stderr
    assert not set(done.stderr.split()) & {"ninja", "tequio.config.slots", "tequio.planreader.recognise"}
    preview = [sys.executable, "-c", script, "import", str(DOCUMENTS / "ficha-agua.txt")]
    read = subprocess.run(preview, capture_output=True, text=True, env=site.environment)
    assert (read.returncode, "tequio.config.slots" in read.stderr.split()) == (0, False), read.stderr


@pytest.mark.parametrize(
    ("rows", "code"), [("Puente,12\nEscuela,3\n", 0), ("Puente,12\nPuente,12\n", 4), ("Puente,12\nC,1\nD,2,3\n", 1)]
)
def test_a_check_ends_with_its_code_and_all_its_output_and_leaves_nothing(tmp_path: Path, rows: str, code: int) -> None:
    file, scratch = tmp_path / "obras.csv", tmp_path / "scratch"
    file.write_text(f"obra,monto\n{rows}")
    scratch.mkdir()
    command = [str(Path(sys.executable).with_name("tequio")), "data", "check", str(file), "--json"]

    done = subprocess.run(command, capture_output=True, text=True, env={**os.environ, "TMPDIR": str(scratch)})

    assert (done.returncode, json.loads(done.stdout)["rows"]) == (code, 2)
    assert not list(scratch.iterdir())


@pytest.mark.parametrize("encoding", ["utf-8", "ascii"])
def test_a_check_without_options_says_what_one_with_them_does(tmp_path: Path, encoding: str) -> None:
    file = tmp_path / "obras.csv"
    file.write_text("obra,años\nPuente,12\nPuente,12\n")
    command = [str(Path(sys.executable).with_name("tequio")), "data", "check", str(file)]
    given = {"LC_ALL": "es_MX.UTF-8", "PYTHONIOENCODING": encoding}

    plain, parsed = (subprocess.run([*command, *more], capture_output=True, env=given) for more in ([], ["--part="]))

    assert (plain.returncode, plain.stdout, plain.stderr) == (4, parsed.stdout, b"")
    assert "años" in plain.stdout.decode()


def test_a_check_whose_reader_has_gone_ends_in_silence(tmp_path: Path) -> None:
    file = tmp_path / "obras.csv"
    file.write_text("obra,monto\nPuente,12\n")
    command = [str(Path(sys.executable).with_name("tequio")), "data", "check", str(file)]
    reading, writing = os.pipe()
    os.close(reading)

    with open(writing, "wb") as pipe:
        done = subprocess.run(command, stdout=pipe, stderr=subprocess.PIPE, text=True)

    assert (done.returncode, done.stderr) == (1, "")


def test_a_full_disk_is_told_in_words_where_there_is_no_installation(tmp_path: Path) -> None:
    file = tmp_path / "obras.csv"
    file.write_text("obra,monto\nPuente,12\n")
    command = [str(Path(sys.executable).with_name("tequio")), "data", "check", str(file)]

    with open("/dev/full", "w") as full:
        done = subprocess.run(command, stdout=full, stderr=subprocess.PIPE, text=True, env={"LC_ALL": "C.UTF-8"})

    assert done.returncode == 1
    assert "A disk is full" in done.stderr
    assert "Traceback" not in done.stderr
