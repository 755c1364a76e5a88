"""A survey with 10,000 and with 100,000 responses of ten questions: its results and its files. Whole requests.

    python -m benchmarks.answers          both sizes, each in an installation of its own; ends with 1 if a bound breaks

Each thing is measured in a process of its own: its seconds, and by how much the peak of the process's memory rose.
Ten times the responses may cost 25 MB more, of which SQLite's own buffers are most. Once the worker has stored the sums
a page takes at most 300 ms. The peers: pandas reads the same answers from the same database and counts them, or turns
them into the same table as CSV; openpyxl (write-only) only writes the cells of our CSV. Processor times are compared.
"""

from __future__ import annotations

import csv
import json
import os
import re
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from datetime import date, timedelta
from importlib import import_module
from pathlib import Path
from random import Random
from typing import Any

import django

from benchmarks import SETTINGS, seed

ROOT = Path(__file__).resolve().parent.parent
FEW, MANY, AT_A_TIME, ROUNDS = 10_000, 100_000, 2_000, 5
MORE_MB, PAGE_SECONDS = 25, 0.3
# In this order: the first counts from nothing, the worker stores what the next two read, the last reads our CSV.
OURS = ("first page", "worker", "public page", "exact page", "CSV", "JSON", "XLSX")
PEERS = {"first page": "pandas counts", "CSV": "pandas CSV", "XLSX": "openpyxl"}
# pandas writes the columns as they are stored: it reads no choice, names no response and guards no formula.
TIMES_PEER = {"first page": 2, "CSV": 4, "XLSX": 2}
_NOTHING: dict[str, Any] = {"text": "", "number": None, "flag": None, "on": None, "choices": [], "url": ""}
_WRITE = (
    'INSERT INTO questionnaires_answer (response_id, question_id, text, number, flag, "on", choices, url) '
    "VALUES (%s, %s, %s, %s, %s, %s, %s, %s)"
)
_READ = 'SELECT response_id, question_id, text, number, flag, "on", choices FROM questionnaires_answer'


def main() -> int:
    """Compare the sizes, and the large one with its peers."""
    few, many = (_measure_apart(size) for size in (FEW, MANY))
    broken = []
    print(f"{'responses':<16}{FEW:>9} s{'MB':>7}{MANY:>9} s{'MB':>7}  times its peer")
    for name, (seconds, memory, _steps, work) in many.items():
        times = work / many[PEERS[name]][3] if name in PEERS else 0
        peer = f"  {times:.2f} of {PEERS[name]}" if times else ""
        print(f"{name:<16}{few[name][0]:>11.3f}{few[name][1]:>7.1f}{seconds:>11.3f}{memory:>7.1f}{peer}")
        broken += [f"{name}: memory"] * (name in OURS and memory > few[name][1] + MORE_MB)
        broken += [f"{name}: against its peer"] * (times > TIMES_PEER.get(name, 0))
    print(f"steps of progress seen: {many['XLSX'][2]:.0f}")
    broken += [name for name in ("public page", "exact page") if many[name][0] > PAGE_SECONDS]
    broken += ["progress"] * (many["XLSX"][2] < 2)
    for one in broken:
        print(f"BROKEN: {one}")
    return int(bool(broken))


def _measure_apart(size: int) -> dict[str, list[float]]:
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as home:
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
        environment = kept | {"TEQUIO_HOME": home, "TEQUIO_LOG": "WARNING", **SETTINGS}

        def run(name: str) -> str:
            command = [sys.executable, "-m", "benchmarks.answers", str(size), name]
            done = subprocess.run(command, cwd=ROOT, env=environment, check=True, stdout=subprocess.PIPE, text=True)
            return done.stdout

        run("fill")
        return {name: json.loads(run(name).splitlines()[-1]) for name in (*OURS, *PEERS.values())}


def draw_person(dice: Random) -> dict[str, Any]:
    """Return what somebody answers: nearly every place and every text is another."""
    needs = ["water", "bus", "parks"]
    return {
        "need": dice.choices(needs, [6, 3, 1])[0],
        "used": dice.sample(needs, dice.randint(1, 3)),
        "asked": dice.random() < 0.3,
        "trust": dice.choices(range(1, 6), [2, 3, 5, 4, 1])[0],
        "order": sorted(needs, key=lambda one: needs.index(one) + 4 * dice.random()),
        "state": [f"water:{dice.choice(['good', 'bad'])}", f"bus:{dice.choice(['good', 'bad', 'bad'])}"],
        "age": dice.randint(16, 85),
        "day": date(2023, 1, 1) + timedelta(days=dice.randint(0, 180)),
        "where": f"{dice.gauss(25.7, 0.08):.5f} {dice.gauss(-100.3, 0.08):.5f}",
        "why": f"En mi calle faltó el agua {dice.randint(1, 9999)} horas, y nadie dijo por qué.",
    }


def fill(size: int) -> None:
    """Write a survey and its responses in bulk, and a small one on which code is loaded before it is measured."""
    seed.main(0)
    from django.db import connection, transaction

    from tequio.kit.clock import now
    from tequio.people.tests import worlds
    from tequio.questionnaires.tests.worlds_results import choose_column, crowd, survey

    at, dice = now(), Random(20)
    with transaction.atomic():
        world = worlds.nuevo_leon(at)
        crowd(survey(world, at), at, [draw_person(dice) for _person in range(20)])
        version = survey(world, at, asks_profile=True)
        asked = list(version.questions.all())
        for batch in range(size // AT_A_TIME):
            said = {"channel": "web" if batch % 5 else "paper", "sex": ("women", "men", "")[batch % 3]}
            rows = []
            for response in crowd(version, at + timedelta(seconds=batch), [{}] * AT_A_TIME, **said):
                person = draw_person(dice)
                for one in asked:
                    row = _NOTHING | choose_column(one, person[one.code])
                    rows.append((response.pk, one.pk, *(row | {"choices": json.dumps(row["choices"])}).values()))
            connection.cursor().executemany(_WRITE, rows)  # a million objects would take minutes


def measure(size: int, name: str) -> list[float]:
    """Say the seconds of one thing, the megabytes by which memory rose, its steps of progress, its processor's time."""
    if name.startswith("pandas"):
        import_module("pandas")  # before the clock starts, as our code is
    from django.core.cache import caches
    from django.test import Client

    from tequio.people.models import Tenure
    from tequio.people.vocab import COORDINATION
    from tequio.questionnaires.models import Questionnaire
    from tequio.questionnaires.results.tasks import renew_results

    small, large = (one.get_absolute_url() for one in Questionnaire.objects.order_by("pk"))
    public, office = (Client(SERVER_NAME="localhost", HTTP_ACCEPT="text/html") for _one in range(2))
    office.force_login(Tenure.objects.filter(office__role=COORDINATION).earliest("pk").user)
    for warm in ("resultados/", "respuestas.xlsx") if name in OURS else ():
        assert office.get(small + warm).status_code == 200
    table = Path(os.environ["TEQUIO_HOME"]) / "answers"
    things: dict[str, Callable[[], Any]] = {
        "first page": lambda: _open_page(public, f"{large}resultados/", size - 5),
        "worker": renew_results.call,
        "public page": lambda: _open_page(public, f"{large}resultados/", size - 5),
        "exact page": lambda: _open_page(office, f"{large}resultados/", size),
        "pandas counts": _count_as_peer,
        "pandas CSV": lambda: _turn_as_peer(table.with_suffix(".peer")),
        "openpyxl": lambda: _write_as_peer(table.with_suffix(".csv"), size),
    }
    shape = name.lower()
    do = things.get(name) or (lambda: _download(office, f"{large}respuestas.{shape}", table.with_suffix(f".{shape}")))
    before, worked, seconds, steps = _read_peak(), time.process_time(), [], 0
    for _round in range(ROUNDS if name in ("public page", "exact page") else 1):
        caches["pages"].clear()
        began = time.perf_counter()
        steps = do() or 0
        seconds.append(time.perf_counter() - began)
    return [statistics.median(seconds), _read_peak() - before, steps, time.process_time() - worked]


def _read_peak() -> float:
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / (1e6 if sys.platform == "darwin" else 1e3)


def _open_page(client: Any, address: str, counted: int) -> None:
    assert f">{counted:,}<" in client.get(address).text


def _download(client: Any, address: str, path: Path) -> int:
    """Do as a browser without scripts, waiting as long as each page says; count the steps of progress that it saw."""
    seen = set()
    while (answer := client.get(address)).status_code == 202:
        seen.update(re.findall(rb'<progress[^>]* value="(\d+)"', answer.content))
        seconds, _url, address = answer["Refresh"].partition("; url=")
        time.sleep(int(seconds))
    assert answer.status_code == 200, answer.status_code
    with path.open("wb") as file:
        file.writelines(answer)
    return len(seen)


def _read_as_peer() -> Any:
    from django.db import connection

    return import_module("pandas").read_sql(_READ, connection.connection)


def _count_as_peer() -> None:
    _read_as_peer().value_counts(["question_id", "number", "flag", "on", "choices"], dropna=False)


def _turn_as_peer(path: Path) -> None:
    read = _read_as_peer()
    value = read["number"].astype(object).fillna(read["flag"]).fillna(read["on"])
    read["value"] = value.fillna(read["text"].where(read["text"] != "", read["choices"]))
    read.pivot(index="response_id", columns="question_id", values="value").to_csv(path)


def _write_as_peer(path: Path, size: int) -> None:
    import openpyxl

    book, rows = openpyxl.Workbook(write_only=True), 0
    sheet = book.create_sheet()
    with path.open(encoding="utf-8", newline="") as file:
        for row in csv.reader(file):
            sheet.append([one or None for one in row])
            rows += 1
    book.save(path.with_suffix(".peer"))
    assert rows == size + 1


if __name__ == "__main__":
    if len(sys.argv) == 1:
        sys.exit(main())
    django.setup()
    if sys.argv[2] == "fill":
        fill(int(sys.argv[1]))
    else:
        print(json.dumps(measure(int(sys.argv[1]), sys.argv[2])))
