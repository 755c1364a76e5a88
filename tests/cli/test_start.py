"""A command imports only what it uses (decision 0027)."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.one_database

_CHECK = """
import atexit, sys
atexit.register(lambda: print(*sys.modules, file=sys.stderr))
from tequio.config.cli import main
main()
"""
_UNUSED = {
    "cryptography", "django", "lxml", "numpy", "openpyxl", "pydantic", "rich", "xlrd",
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
