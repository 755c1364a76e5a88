"""An observatory's country of 2,500 and of 25,000 places, beside the page of a place with one plan.

python -m benchmarks.country         both sizes, each in an installation of its own; ends with 1 if a bound breaks
python -m benchmarks.country 2500    one size, in the installation that the environment names

2,500 places stand on 200 sites with five commitments each, beside 5,000 rows of history. The pages take turns.
"""

from __future__ import annotations

import os
import random
import statistics
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from pathlib import Path
from typing import Any

from benchmarks import SETTINGS, seed

ROOT = Path(__file__).resolve().parent.parent
SIZES, ROUNDS, SLOWER = (2_500, 25_000), 25, 1.2


def main() -> int:
    """Measure each size."""
    broken = 0
    kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
    for size in SIZES:
        with tempfile.TemporaryDirectory(prefix="tequio-bench-") as home:
            environment = kept | {"TEQUIO_HOME": home, "TEQUIO_LOG": "WARNING", **SETTINGS}
            command = [sys.executable, "-m", "benchmarks.country", str(size)]
            broken |= subprocess.run(command, cwd=ROOT, env=environment, check=False).returncode
    return int(bool(broken))


def fill_country(observer: Any, size: int) -> None:
    """Write so many places on sites, and a tenth as many of a workbook."""
    from tequio.kit.clock import now
    from tequio.observatory.country.queries.commitments import name_terms
    from tequio.observatory.models import ObservedCommitment, ObservedPlace, ObservedSite
    from tequio.observatory.vocab import Fate
    from tequio.tables.mexico.areas import read_territory

    chance, here = random.Random(size), {"jurisdiction": observer}
    standings = ["otherwise", "silent", "slow", "unverified", "still", *["sound"] * 20]
    sites = ObservedSite.objects.bulk_create(
        ObservedSite(
            **here, address=f"https://s{n}.example", name=f"Sitio {n}", since=now(), standing=standings[n % 25]
        )
        for n in range(size * 2 // 25)
    )
    towns = [one for state in range(1, 33) for one in read_territory(f"{state:02}").areas]
    places = ObservedPlace.objects.bulk_create(
        ObservedPlace(
            **here,
            site=sites[n % len(sites)] if n < size else None,
            name=town.name,
            state_key=town.key[:2],
            area_key=town.key,
        )
        for n, town in enumerate(chance.choices(towns, k=size * 11 // 10))
    )
    areas, words = list(name_terms()[1]), sorted({word for one in towns for word in one.name.split()})
    titles = [" ".join(chance.sample(words, 7)) for _n in range(size * 5)]
    ObservedCommitment.objects.bulk_create(
        ObservedCommitment(
            **here,
            place=place,
            title=chance.choice(titles),
            year=chance.randint(2012, 2026),
            goals=chance.sample(range(1, 18), 2),
            areas=chance.sample(areas, 2),
            fate=chance.choice(Fate.values),
            days_late=chance.randint(1, 600),
            is_proven=bool(place.site),
        )
        for place in places
        for _n in range(5 if place.site else 20)
    )


def measure_country(size: int) -> int:
    """Seed one installation, and ask for its pages just after a site changed: made anew, then remembered."""
    seed.main(1)
    from django.core.cache import caches
    from django.test import Client

    from tequio.observatory.actions._revising import revise_observatory
    from tequio.observatory.country.tasks import count_observatories
    from tequio.plans.models import ActionPlan

    observer, client = ActionPlan.objects.get().jurisdiction, Client(SERVER_NAME="localhost")
    fill_country(observer, size)
    revise_observatory(observer.pk)
    began = time.perf_counter()
    count_observatories.call()
    print(f"{size} places, counted by the job in {time.perf_counter() - began:.1f} s")
    times = defaultdict(list)
    for _round in range(ROUNDS):
        revise_observatory(observer.pk)
        caches["pages"].clear()
        for page, address in {"place": "", "country": "observatorio/", "Oaxaca": "observatorio/?estado=20"}.items():
            for how in ("anew", "remembered"):
                began = time.perf_counter()
                assert client.get(f"/{observer.slug}/{address}").status_code == 200
                times[page, how].append(time.perf_counter() - began)
    medians = {key: statistics.median(found) for key, found in times.items()}
    for (page, how), median in medians.items():
        print(f"  {page:<9}{how:<12}{median * 1000:>7.1f} ms{median / medians['place', how]:>7.2f} of the place")
    return int(any(medians["country", how] > SLOWER * medians["place", how] for how in ("anew", "remembered")))


if __name__ == "__main__":
    sys.exit(measure_country(int(sys.argv[1])) if len(sys.argv) > 1 else main())
