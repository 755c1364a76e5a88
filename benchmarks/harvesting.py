"""20,000 datasets harvested whole: each way in 5 minutes, the last pages as quick as the first, flat in memory.

One client follows DCAT-AP in its three syntaxes, OAI-PMH, CKAN's `package_search` and the sitemap of a real
`tequio serve` to their ends, and must get each dataset once. Each has a fact, eight columns and its files.
The time is the server's: the client only looks for identifiers and for the next address.

    python -m benchmarks.harvesting --datasets 2000
"""

from __future__ import annotations

import argparse
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import closing
from http.client import HTTPConnection
from itertools import pairwise
from typing import NamedTuple

from benchmarks import SETTINGS, datasets
from benchmarks.served_catalogue import ROOT, Server, _find_web, run_server

MINUTES, SLOWER, GROWTH = 5.0, 1.5, 1.15
_URN = r"urn:tequio:\w+:dataset:(\w{10})"


class Way(NamedTuple):
    """Where a harvest begins, how a page names a dataset, and the address after a page and so many of them."""

    start: str
    identifier: str
    follow: Callable[[str, int], str]


def _follow(pattern: str, before: str = "") -> Callable[[str, int], str]:
    return lambda page, _count: before + found[1].replace("&amp;", "&") if (found := re.search(pattern, page)) else ""


_HYDRA = _follow(r'hydra:nextPage\W+(?:@value\W+)?http://[^/]+([^"<]+)')
_RESUME = _follow(r"<resumptionToken[^>/]*>([^<]+)", "/oai?verb=ListRecords&resumptionToken=")
_SEARCH = "/api/3/action/package_search?rows=100&sort=id+asc&start="
WAYS = {
    "DCAT, Turtle": Way("/catalog.ttl", _URN, _HYDRA),
    "DCAT, RDF/XML": Way("/catalog.xml", _URN, _HYDRA),
    "DCAT, JSON-LD, since": Way("/catalog.jsonld?modified_since=2000-01-01", _URN, _HYDRA),
    "OAI-PMH, since": Way(
        "/oai?verb=ListRecords&metadataPrefix=oai_dc&from=2000-01-01", f"<identifier>{_URN}", _RESUME
    ),
    "CKAN": Way(
        f"{_SEARCH}0",
        r"/datos/(\w{10})/v1/datos\.parquet",
        lambda page, count: f"{_SEARCH}{count * 100}" * ("/v1/" in page),
    ),
    "sitemap": Way(
        "/sitemap-1.xml",
        r"/datos/(\w{10})-",
        lambda page, count: f"/sitemap-{count + 1}.xml" * (page.count("<loc>") == 1000),
    ),
}


def main(size: int = 20_000) -> int:
    """Seed, measure and judge."""
    broken = []
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as home:
        kept = {name: one for name, one in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
        environment = {**kept, "TEQUIO_HOME": home, "TEQUIO_LOG": "WARNING", **SETTINGS}
        filling = [sys.executable, "-m", __spec__.name, "--fill", "--datasets", str(size)]
        subprocess.run(filling, cwd=ROOT, env=environment, check=True, stdout=subprocess.DEVNULL)
        with run_server([sys.executable, "-m", "tequio.config.cli", "serve"], "/robots.txt", environment) as server:
            print(f"{size:,} datasets{'':<8}seconds  of CPU  its ms a page: first   last   MB: early    end")
            for name, way in WAYS.items():
                broken += _harvest(Server(server.port, _find_web(server.pid)), name, way, size)
    print("\n".join(f"BROKEN: {one}" for one in broken) or "The bounds hold.")
    return int(bool(broken))


def _harvest(server: Server, name: str, way: Way, size: int) -> list[str]:
    """Follow one way to its end; its first fifth of pages is held against its last, in time of the processor."""
    address, found, times, held, worked = way.start, [], [], [], [server.cpu_seconds()]
    while address:
        with closing(HTTPConnection("127.0.0.1", server.port)) as web:
            start = time.perf_counter()
            web.request("GET", address)
            answer = web.getresponse()
            page = answer.read().decode()
        times.append(time.perf_counter() - start)
        assert answer.status == 200, (address, answer.status)
        held.append(server.megabytes_held())
        worked.append(server.cpu_seconds())
        found += set(re.findall(way.identifier, page))
        address = way.follow(page, len(times))
    fifth = max(1, len(times) // 5)
    costs = [(after - before) * 1000 for before, after in pairwise(worked)]
    first, last = statistics.median(costs[:fifth]), statistics.median(costs[-fifth:])
    early, end, cpu = max(held[:fifth]), held[-1], worked[-1] - worked[0]
    print(f"{name:<22}{sum(times):>8.1f}{cpu:>8.1f}{first:>22.0f}{last:>7.0f}{early:>12.0f}{end:>7.0f}", flush=True)
    bounds = {
        f"{len(found)} datasets, {len(set(found))} different": len(found) == len(set(found)) == size,
        f"more than {MINUTES} minutes": sum(times) <= MINUTES * 60,
        f"its last pages are more than {SLOWER} times as slow": last <= first * SLOWER,
        f"memory grew more than {GROWTH} times": end <= early * GROWTH,
    }
    return [f"{name}: {what}" for what, holds in bounds.items() if not holds]


def fill_site(size: int) -> None:
    """Found a site with so many datasets, and give each copy its files, its fact and its place in the sitemap."""
    datasets.fill_site(size)
    from django.db import transaction
    from django.db.models import F

    from tequio.catalogue.events.datasets import DatasetCorrected
    from tequio.catalogue.models import Dataset, Distribution, Version
    from tequio.kit.actor import SYSTEM
    from tequio.kit.clock import now
    from tequio.portal import index
    from tequio.record.actions import record
    from tequio.record.models import Delivery

    copies = Version.objects.filter(published_at=None)
    files = list(
        Distribution.objects.filter(version=Version.objects.order_by("pk")[0]).values("shape", "sha256", "size")
    )
    with transaction.atomic():
        Distribution.objects.bulk_create(Distribution(version=one, **file) for one in copies for file in files)
        copies.update(published_at=F("created_at"))
        for one in Dataset.objects.select_related("jurisdiction"):
            said = {"text": "0" * 64, "why": "0" * 64, "due_on": one.due_on}
            record(
                DatasetCorrected(tenant=one.jurisdiction.urn, subject=one.urn, **said),
                actor=SYSTEM,
                at=now(),
            )
        Delivery.objects.all().delete()
    index.rebuild()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--datasets", type=int, default=20_000)
    parser.add_argument("--fill", action="store_true", help="only fill the installation that the environment names")
    asked = parser.parse_args()
    if asked.fill:
        fill_site(asked.datasets)
    else:
        sys.exit(main(asked.datasets))
