"""Layers of 100,000 and 1,000,000 points by OGC API Features: the same memory, and a page at most 2 × as slow.

Each is read in a process of its own, through the whole site. The points are equally dense, so a box holds some 10,000
in both. Times are of the CPU. Also told: the first request, which makes the index, and how large that is.

python -m benchmarks.layers fill 1000   publishes so many points in the installation that the environment names
python -m benchmarks.layers ask 1000    reads them
"""

from __future__ import annotations

import json
import math
import os
import random
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import django

from benchmarks import SETTINGS
from benchmarks.served_catalogue import ROOT

SIZES = (100_000, 1_000_000)
ROUNDS = 15
_DENSITY = 100_000  # points of a square degree
_SIDE = math.sqrt(10_000 / _DENSITY)
# How many times the figure of the smaller layer that of the larger may be.
BOUNDS = {"most memory, MB": 1.5, "last page of 1,000, ms": 2.0, "1,000 of a new box, ms": 2.0}


def main() -> int:
    """Seed, measure and judge."""
    told = []
    for size in SIZES:
        with tempfile.TemporaryDirectory(prefix="tequio-bench-") as home:
            kept = {name: one for name, one in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
            environment = {**kept, "TEQUIO_HOME": home, "TEQUIO_LOG": "WARNING", **SETTINGS}
            for step in ("fill", "ask"):
                command = [sys.executable, "-m", __spec__.name, step, str(size)]
                printed = subprocess.check_output(command, cwd=ROOT, env=environment)
            told.append(json.loads(printed.splitlines()[-1]))
    few, many = told
    print(f"{'':<28}{SIZES[0]:>10}{SIZES[1]:>10}{'times':>7}")
    for name in few:
        print(f"{name:<28}{few[name]:>10.1f}{many[name]:>10.1f}{many[name] / few[name]:>7.2f}")
    broken = [f"{name}: more than {most} times" for name, most in BOUNDS.items() if many[name] > most * few[name]]
    print("\n".join(f"BROKEN: {one}" for one in broken) or "The bounds hold.")
    return int(bool(broken))


def publish_points(size: int) -> None:
    """Found a site with one layer."""
    from tequio.catalogue.tests import worlds
    from tequio.config.ops.migrating import migrate
    from tequio.kit.clock import now
    from tequio.people.tests.worlds import nuevo_leon

    migrate()
    chance, side = random.Random(3), math.sqrt(size / _DENSITY)
    rows = (
        f"{chance.choice(('Encino', 'Fresno', 'Mezquite'))},{chance.uniform(1, 20):.2f},"
        f"{23 + chance.uniform(0, side):.6f},{-102 + chance.uniform(0, side):.6f}\n"
        for _number in range(size)
    )
    worlds.published(nuevo_leon(now()), now(), "especie,altura,latitud,longitud\n" + "".join(rows))


def read_points(size: int) -> dict[str, float]:
    """Tell what the layer costs."""
    from django.conf import settings
    from django.core.cache import caches
    from django.test import Client

    client = Client(headers={"Host": "localhost"})
    items = f"/nl/capas/collections/{client.get('/nl/capas/collections').json()['collections'][0]['id']}/items"

    def time_page(query: str) -> float:
        caches["pages"].clear()
        began = time.process_time()
        answer = client.get(f"{items}?limit=1000&{query}")
        took = time.process_time() - began
        assert answer.json()["numberReturned"] == 1000
        return took * 1000

    first = time_page("")
    boxes = [(-102 + one / 100, 23.1, -102 + one / 100 + _SIDE, 23.1 + _SIDE) for one in range(ROUNDS)]
    return {
        "first request, s": first / 1000,
        "index, MB": sum(one.stat().st_size for one in Path(settings.COPIES_ROOT).glob("*/indexes/*")) / 1e6,
        "last page of 1,000, ms": statistics.median(time_page(f"after={size - 1000}") for _ in range(ROUNDS)),
        "1,000 of a new box, ms": statistics.median(time_page(f"bbox={','.join(map(str, one))}") for one in boxes),
        "1,000 of nearly all, ms": time_page("bbox=-101.99,-90,180,90"),
        "most memory, MB": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1000,
    }


if __name__ == "__main__":
    django.setup()
    print(json.dumps((publish_points if sys.argv[1] == "fill" else read_points)(int(sys.argv[2]))))
