"""20,000 and 200,000 requests for information, imported and ranked: seconds of processor, and memory.

The peer is SQLite's FTS5, fed by Python's csv: it indexes the same texts, which we may not keep, and counts the same
topics. Each size has a process and an installation of its own.
"""

from __future__ import annotations

import csv
import json
import os
import resource
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from random import Random
from typing import Any
from unittest.mock import patch

from benchmarks import SETTINGS

SIZES, INSTITUTIONS = (20_000, 200_000), 100
OF_PEER, SLOWER, MORE_MB, LONGEST_LOCK = 10, 1.5, 40, 1.0


def main() -> int:
    """Measure and judge."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}

    def run(home: Path, *words: str) -> str:
        environment = {**kept, **SETTINGS, "TEQUIO_HOME": str(home), "TEQUIO_LOG": "WARNING"}
        return subprocess.check_output([sys.executable, "-m", *words], env=environment, text=True)

    found = []
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as folder:
        (empty := Path(folder) / "empty").mkdir()
        run(empty, "benchmarks.seed", "0")
        for size in SIZES:
            found.append(
                json.loads(run(shutil.copytree(empty, Path(folder) / str(size)), "benchmarks.demand", str(size)))
            )
            print(f"{size:7}", *(f"{name} {value:.2f}" for name, value in found[-1].items()), sep="  ", flush=True)
    small, large = found
    bounds = {
        "times FTS5": ((large["import"] + large["rank"]) / large["peer"], OF_PEER),
        "times as dear for each row": (large["import"] / small["import"] * SIZES[0] / SIZES[1], SLOWER),
        "times as dear a page": (large["page"] / small["page"], SLOWER),
        "MB more": (large["MB"] - small["MB"], MORE_MB),
        "seconds in one transaction": (large["lock"], LONGEST_LOCK),
    }
    for name, (value, most) in bounds.items():
        print(f"{value:.2f} {name} (at most {most})")
    return int(any(value > most for value, most in bounds.values()))


def work(size: int) -> dict[str, float]:
    """Import so many as a worker does, from their sealed file, rank them, and open the pages."""
    import django

    django.setup()
    from django.conf import settings
    from django.test import Client

    from tequio.diagnostics.requests import actions, intake, tasks
    from tequio.diagnostics.requests.queries import counting
    from tequio.diagnostics.requests.words import read_groups
    from tequio.diagnostics.tests import worlds_requests as worlds
    from tequio.kit.clock import now
    from tequio.people.actions import add_institution
    from tequio.people.tests.worlds import nuevo_leon

    world, path, spent = nuevo_leon(now()), Path(settings.HOME) / "export.csv", dict[str, float]()
    by: dict[str, Any] = {"actor": world.coordination, "at": now()}
    place, names, keep = world.jurisdiction, [f"Instituto {n}" for n in range(INSTITUTIONS)], actions.keep_rows

    def measure(name: str, what: Callable[[], Any]) -> Any:
        began, made = time.process_time(), what()
        spent[name] = max(spent.get(name, 0), time.process_time() - began)
        return made

    for name in names:
        add_institution(jurisdiction=place, name=name, sector="government", **by)
    for name, words in read_groups().items():
        worlds.name_topic(world, now(), name, *words)
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerow(worlds.HEADER)
        csv.writer(file).writerows(worlds.invent_rows(size, names, Random(157)))
    with (
        path.open("rb") as sent,
        patch.object(actions, "keep_rows", lambda **all: measure("lock", lambda: keep(**all))),
    ):
        measure("import", lambda: intake.read_import(tasks.queue_import(jurisdiction=place, file=sent, **by)))
    report = actions.WORKFLOW.publish(item=measure("rank", lambda: worlds.draft(world, now())), **by)
    assert report.tallies.all()[0].received == size
    measure("suggest", lambda: counting.survey_topics(counting.find_rules(place)))
    spent["MB"] = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    client, url = Client(headers={"Host": "localhost"}), report.get_absolute_url()
    assert client.get(url).status_code == 200
    measure("page", lambda: [client.get(url, {"anew": n}) for n in range(20)])
    measure("peer", lambda: _ask_peer(path, read_groups()))
    return spent | {"page": spent["page"] / 20}


def _ask_peer(path: Path, groups: dict[str, list[str]]) -> None:
    with closing(sqlite3.connect(path.with_suffix(".db"))) as peer, path.open(encoding="utf-8", newline="") as file:
        peer.execute("CREATE VIRTUAL TABLE asked USING fts5(body UNINDEXED, text)")
        peer.executemany("INSERT INTO asked VALUES (?, ?)", ((row[2], row[4]) for row in csv.reader(file)))
        peer.commit()
        for words in groups.values():
            match = " OR ".join(f'"{word}"' for word in words)
            assert peer.execute("SELECT body, count(*) FROM asked(?) GROUP BY body", [match]).fetchall()


if __name__ == "__main__":
    sys.exit(print(json.dumps(work(int(sys.argv[1])))) if sys.argv[1:] else main())
