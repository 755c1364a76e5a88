"""The search of the catalogue over 1,000 and 20,000 datasets, facets included: equal queries, a median of at most 2 ×.

Each size is a real `tequio serve`; they are asked by turns, and no address twice. Each dataset has a title, some forty
words of description, keywords and eight columns. Words are drawn as in real text, a few very often and most seldom, and
so are those that are searched. Also told: the first search of a process, which reads all, and the first after a change.

python -m benchmarks.datasets 1000      fills the installation that the environment names
"""

from __future__ import annotations

import json
import os
import random
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing
from datetime import timedelta
from http.client import HTTPConnection
from itertools import accumulate, product
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import django

from benchmarks import SETTINGS
from benchmarks.served_catalogue import ROOT, Server, _find_web, run_server

SIZES = (1_000, 20_000)
SLOWER = 2.0
ROUNDS = 60
_SYLLABLES = ("sa", "lu", "mi", "co", "ter", "pre", "gas", "ví", "do", "ble", "ra", "nu", "fi", "pa", "cen", "go")
WORDS = ["".join(one) for one in product(_SYLLABLES, repeat=4)]
random.Random(1).shuffle(WORDS)
del WORDS[30_000:]
_WEIGHTS = list(accumulate(1 / rank for rank in range(10, len(WORDS) + 10)))


def draw_words(chance: random.Random, count: int) -> str:
    """Return some words, by Zipf's law."""
    return " ".join(chance.choices(WORDS, cum_weights=_WEIGHTS, k=count))


def list_searches(round: int) -> Iterator[tuple[str, str]]:
    """Yield each kind of search with an address that no other round has."""
    chance = random.Random(round)
    common = chance.choice(WORDS[:20])
    for kind, asked in {
        "no words": {},
        "a common word": {"q": common},
        "any word": {"q": draw_words(chance, 1)},
        "two words": {"q": f"{common} {draw_words(chance, 1)}"},
        "a beginning": {"q": draw_words(chance, 1)[:3]},
        "word and facets": {"q": common, "theme": chance.choice(["gove", "heal", "econ"]), "open": "yes"},
        "last page by title": {"sort": "title", "page": 100_000},
    }.items():
        yield kind, f"/nl/datos/?{urlencode({**asked, 'n': round})}"


def main() -> int:
    """Seed, measure and judge."""
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as folder, ExitStack() as at_the_end:
        servers, told = {}, {}
        for size in SIZES:
            (home := Path(folder, str(size))).mkdir()
            kept = {name: one for name, one in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
            environment = {**kept, "TEQUIO_HOME": str(home), "TEQUIO_LOG": "WARNING", **SETTINGS}
            filling = [sys.executable, "-m", __spec__.name, str(size)]
            told[size] = json.loads(subprocess.check_output(filling, cwd=ROOT, env=environment).splitlines()[-1])
            serving = run_server([sys.executable, "-m", "tequio.config.cli", "serve"], "/datos/", environment)
            server = at_the_end.enter_context(serving)
            servers[size] = Server(server.port, _find_web(server.pid))
        for size, server in servers.items():
            before, first = server.megabytes_held(), _time_request(server, "/nl/datos/")
            print(
                f"{size:>6} datasets: {told[size]['queries']} queries; first search {first:.2f} s and "
                f"{server.megabytes_held() - before:.0f} MB, first after a change {told[size]['renewal']:.2f} s of CPU"
            )
        ratio = _compare_sizes(servers)
    broken = [f"{ratio:.2f} times as slow, more than {SLOWER}"] * (ratio > SLOWER)
    broken += ["the queries differ"] * (told[SIZES[0]]["queries"] != told[SIZES[1]]["queries"])
    print("\n".join(f"BROKEN: {one}" for one in broken) or "The bounds hold.")
    return int(bool(broken))


def _compare_sizes(servers: dict[int, Server]) -> float:
    """Ask the sizes by turns; return how many times as long the median request of the larger takes."""
    times: dict[str, dict[int, list[float]]] = {}
    began = {size: server.cpu_seconds() for size, server in servers.items()}
    for round in range(ROUNDS):
        for (kind, address), (size, server) in product(list_searches(round), servers.items()):
            times.setdefault(kind, {}).setdefault(size, []).append(_time_request(server, address))
    times["all"] = {size: [one for kind in times.values() for one in kind[size]] for size in SIZES}
    lines = {kind: [statistics.median(found[size]) for size in SIZES] for kind, found in times.items()}
    lines["mean CPU"] = [(servers[size].cpu_seconds() - began[size]) / len(times["all"][size]) for size in SIZES]
    print(f"{'median ms':<20}{SIZES[0]:>8}{SIZES[1]:>8}{'times':>7}")
    for kind, (few, many) in lines.items():
        print(f"{kind:<20}{few * 1000:>8.1f}{many * 1000:>8.1f}{many / few:>7.2f}")
    return lines["all"][1] / lines["all"][0]


def _time_request(server: Server, address: str) -> float:
    with closing(HTTPConnection("127.0.0.1", server.port)) as web:
        start = time.perf_counter()
        web.request("GET", address)
        answer = web.getresponse()
        answer.read()
        assert answer.status == 200, (address, answer.status)
        return time.perf_counter() - start


def fill_site(size: int) -> dict[str, Any]:
    """Found a site with so many datasets; tell the queries of a search, and what the first after a change takes."""
    django.setup()
    from django.db import connection, transaction
    from django.test import Client
    from django.test.utils import CaptureQueriesContext

    from tequio.catalogue.tests import worlds
    from tequio.config.ops.migrating import migrate
    from tequio.kit.clock import now
    from tequio.people.tests.worlds import nuevo_leon

    migrate()
    world, client = nuevo_leon(now()), Client(headers={"Host": "localhost"})
    with transaction.atomic():
        _copy_dataset(world, worlds.published(world, now()), size - 2)
    client.get("/nl/datos/")
    worlds.published(world, now(), title="Uno más")
    began = time.process_time()
    assert "Uno más" in client.get("/nl/datos/").text
    renewal, queries = time.process_time() - began, []
    for _kind, address in list_searches(-1):
        with CaptureQueriesContext(connection) as asked:
            client.get(address)
        queries.append(len(asked))
    return {"queries": max(queries), "renewal": renewal}


def _copy_dataset(world: Any, first: Any, count: int) -> None:
    """Add datasets of sixty institutions in bulk, each with the quality of the first and words of its own."""
    from django.db.models import OuterRef, Subquery

    from tequio.catalogue.models import Column, Dataset, Version
    from tequio.catalogue.vocab import BySex, Frequency, Theme
    from tequio.files.vocab import Licence
    from tequio.people.models import Institution

    chance, at, place = random.Random(2), first.updated_at, world.jurisdiction
    bodies = [
        Institution.objects.create(jurisdiction=place, name=f"Instituto {one}", sector="government")
        for one in range(60)
    ]
    datasets = Dataset.objects.bulk_create(
        Dataset(
            **{"jurisdiction": place, "state": first.state, "created_at": at, "institution": chance.choice(bodies)},
            title=draw_words(chance, 6).capitalize(),
            description=draw_words(chance, 40),
            keywords=draw_words(chance, 3).split(),
            theme=chance.choice(Theme.values),
            licence=chance.choice(Licence.values),
            frequency=chance.choice(Frequency.values),
            by_sex=chance.choice(BySex.values),
            updated_at=at - timedelta(minutes=chance.randrange(1, 500_000)),
            due_on=at.date() + timedelta(days=chance.randrange(-60, 300)),
        )
        for _one in range(count)
    )
    alike = {name: getattr(first.current, name) for name in ("number", "standing", "sha256", "rows", "quality")}
    versions = Version.objects.bulk_create(Version(dataset=one, created_at=at, **alike) for one in datasets)
    Column.objects.bulk_create(
        Column(version=version, position=position, name=draw_words(chance, 2).replace(" ", "_"), role=role)
        for version in versions
        for position, role in enumerate([chance.choice(["geometry", "", "", ""]), *[""] * 7])
    )
    Dataset.objects.update(current=Subquery(Version.objects.filter(dataset=OuterRef("pk")).values("pk")[:1]))


if __name__ == "__main__":
    print(json.dumps(fill_site(int(sys.argv[1]))))
