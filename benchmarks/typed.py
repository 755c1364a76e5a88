"""`tequio data check` as people type it: whole processes with default options, beside frictionless and calamine.

1. Beside `frictionless validate`, for short cells and for long texts: at 20 MB at least 2 times faster when neither has
   a schema, and 4 times with the same one; at 100 MB at least 8 times, but 6 for long texts without one.
2. A workbook of 185,000 rows: at most what the fast reader takes alone, and 1.5 times the same table as CSV.
3. Memory: at 200 MB at most 1.25 times that at 20 MB.

The sides take turns, and the best of each counts; the peer reads 100 MB once, which takes it minutes.

`python -m benchmarks.typed FILE` compares only on that file, without a schema: at least 2.5 times faster.
"""

from __future__ import annotations

import csv
import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import islice
from pathlib import Path

from benchmarks.table_files import LONG, SHORT, Table
from benchmarks.tables import FRICTIONLESS, install_peer

# By megabytes: how many times faster without a schema, and with one.
FASTER = {20: (2.0, 4.0), 100: (8.0, 8.0)}
FASTER_LONG = FASTER | {100: (6.0, 8.0)}
SHEET_ROWS, BESIDE_READER, FLAT = 185_000, 1.5, 1.25
ROUNDS = 3
FASTER_GIVEN, ROUNDS_GIVEN = 2.5, 7
CHECK = (str(Path(sys.executable).with_name("tequio")), "data", "check")
_READER = "import sys, python_calamine as it; it.load_workbook(sys.argv[1]).get_sheet_by_index(0).to_python()"


@dataclass(frozen=True, order=True)
class Run:
    """A whole process: how long it took, the most memory that it held, and what it printed."""

    seconds: float
    megabytes: float
    said: str


def main() -> int:
    """Measure and judge."""
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as place:
        folder = Path(place)
        python = install_peer(folder / "peer", FRICTIONLESS)
        broken = [] if python else [f"{FRICTIONLESS} could not be installed: NOT MEASURED"]
        for name, table in (("short cells", SHORT), ("long texts", LONG)):
            for megabytes in FASTER if python else ():
                broken += _beside_frictionless(folder, name, table, megabytes)
            broken += _weigh_memory(folder, name, table)
        broken += _beside_calamine(folder)
    print("\n".join(f"BROKEN: {one}" for one in broken))
    return int(bool(broken))


def compare_file(file: Path) -> int:
    """Measure and judge on somebody's own file."""
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as place:
        if not (python := install_peer(Path(place), FRICTIONLESS)):
            print(f"BROKEN: {FRICTIONLESS} could not be installed: NOT MEASURED")
            return 1
        commands = (CHECK, (str(Path(python).with_name("frictionless")), "validate"))
        turns = [[_time_process([*one, file.name], file.parent) for one in commands] for _turn in range(ROUNDS_GIVEN)]
    ours, theirs = map(min, zip(*turns, strict=True))
    assert " rows, " in ours.said, ours.said
    times = theirs.seconds / ours.seconds
    print(
        f"{ours.said.splitlines()[0]}: {FRICTIONLESS} {theirs.seconds:.2f} s, tequio {ours.seconds:.2f} s"
        f" and {ours.megabytes:.0f} MB  {times:.1f} × faster (at least {FASTER_GIVEN})"
    )
    return int(times < FASTER_GIVEN)


def _beside_frictionless(folder: Path, name: str, table: Table, megabytes: int) -> list[str]:
    rows = table.write(folder / "table.csv", megabytes=megabytes)
    (folder / "schema.json").write_text(json.dumps(table.schema))
    validate = (str(folder / "peer" / "bin" / "frictionless"), "validate", "table.csv")
    print(f"{name}, {megabytes} MB, {rows:,} rows:")
    broken = []
    for has_schema, least in zip((False, True), (FASTER_LONG if table is LONG else FASTER)[megabytes], strict=True):
        ours, theirs = [], []
        for turn in range(ROUNDS):
            ours.append(_check_table(folder, "table.csv", rows, ["--rules", "schema.json"] * has_schema))
            if turn == 0 or megabytes < 100:
                theirs.append(_time_process([*validate, *["--schema", "schema.json"] * has_schema], folder))
        # Each planted fault is found, the last one too: the peer read to the end.
        assert theirs[0].said.count("constraint-error") == has_schema * table.count_spoilt(rows), theirs[0].said
        times, how = min(theirs).seconds / min(ours).seconds, "the same schema" if has_schema else "no schema"
        print(
            f"  {how:<16} {FRICTIONLESS} {min(theirs).seconds:6.2f} s, tequio {min(ours).seconds:5.2f} s"
            f"  {times:4.1f} × faster (at least {least:.0f})",
            flush=True,
        )
        broken += [f"{name}, {megabytes} MB, {how}: only {times:.1f} × faster"] if times < least else []
    return broken


def _weigh_memory(folder: Path, name: str, table: Table) -> list[str]:
    small, large = (
        _check_table(folder, "table.csv", table.write(folder / "table.csv", megabytes=size)).megabytes
        for size in (20, 200)
    )
    print(f"{name}, memory: {small:.0f} MB at 20 MB, {large:.0f} MB at 200  {large / small:.2f} × (at most {FLAT})")
    return [f"{name}: memory grows {large / small:.2f} ×"] if large > FLAT * small else []


def _beside_calamine(folder: Path) -> list[str]:
    import openpyxl

    book = openpyxl.Workbook(write_only=True)
    sheet = book.create_sheet()
    with (folder / "table.csv").open("w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file)
        for row in (SHORT.header, *islice(SHORT.rows(), SHEET_ROWS)):
            writer.writerow(row)
            sheet.append(row)
    book.save(folder / "table.xlsx")
    turns = [
        (
            _time_process([sys.executable, "-c", _READER, "table.xlsx"], folder),
            _check_table(folder, "table.csv", SHEET_ROWS),
            _check_table(folder, "table.xlsx", SHEET_ROWS),
        )
        for _turn in range(ROUNDS)
    ]
    reader, text, sheets = (min(runs).seconds for runs in zip(*turns, strict=True))
    most = reader + BESIDE_READER * text
    print(
        f"XLSX, {SHEET_ROWS:,} rows: {sheets:.2f} s (at most {most:.2f}: "
        f"calamine alone {reader:.2f} s + {BESIDE_READER} × {text:.2f} s as CSV)"
    )
    return [f"a workbook takes {sheets / most:.2f} × its bound"] if sheets > most else []


def _check_table(folder: Path, file: str, rows: int, options: Sequence[str] = ()) -> Run:
    run = _time_process([*CHECK, file, *options], folder)
    assert run.said.startswith(f"{rows:,} rows"), run.said
    return run


def _time_process(command: Sequence[str], folder: Path) -> Run:
    with tempfile.TemporaryFile("w+") as said:
        began = time.perf_counter()
        process = subprocess.Popen(
            command, cwd=folder, stdout=said, stderr=subprocess.DEVNULL, env={**os.environ, "LC_ALL": "C.UTF-8"}
        )
        _id, status, used = os.wait4(process.pid, 0)
        seconds = time.perf_counter() - began
        process.returncode = os.waitstatus_to_exitcode(status)
        said.seek(0)
        return Run(seconds, used.ru_maxrss / 1024, said.read())


if __name__ == "__main__":
    sys.exit(compare_file(Path(sys.argv[1])) if sys.argv[1:] else main())
