"""A file from its first byte to its published version, over HTTP, beside the engine alone on the same file.

Ours: a program sends it with a token, the worker has it checked by a child, keeps its version and publishes it; the
time ends when the site says so. The engine: `hold_file` and `publish` in a process that has started already.
Ours takes at most twice as long, though it also compares: a program never publishes a first version, so each round has
a dataset whose version holds the first rows of the file. They take turns, and the best of each counts.
"""

from __future__ import annotations

import json
import subprocess
import sys
import tempfile
import time
from contextlib import closing
from http.client import HTTPConnection
from itertools import islice
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from benchmarks.served_catalogue import ROOT, Site

BOUND, ROUNDS = 2.0, 4
_FIRST = 2_000  # lines
_LOOK, _PATIENCE = 0.1, 300  # seconds


def measure(site: Site) -> list[str]:
    """Measure and judge."""
    engine, ours = [], []
    for address, secret in _run_part(site, "tokens"):
        engine.append(_run_part(site, "engine"))
        ours.append(_send_file(site, address, secret))
    (sent, whole), ratio = min(ours, key=lambda one: one[1]), min(one[1] for one in ours) / min(engine)
    print(f"from upload to published, {ROUNDS} rounds:")
    print(f"  the engine alone   {min(engine):6.2f} s  (slowest {max(engine):.2f})")
    print(
        f"  through the site   {whole:6.2f} s  (slowest {max(one[1] for one in ours):.2f}), {sent:.2f} of them sending"
    )
    print(f"  {ratio:.2f} × (at most {BOUND})")
    return [f"from upload to published takes {ratio:.2f} × the engine alone"] if ratio > BOUND else []


def _send_file(site: Site, address: str, secret: str) -> tuple[float, float]:
    """Return the seconds until the site has the file, and until it is published."""
    headers, began = {"Authorization": f"Bearer {secret}"}, time.perf_counter()
    with closing(HTTPConnection("127.0.0.1", site.port, blocksize=1 << 20)) as web, site.source.open("rb") as file:
        web.request("PUT", address, file, headers | {"Content-Length": str(site.source.stat().st_size)})
        told = json.load(web.getresponse())
        sent = time.perf_counter() - began
        while told.get("stage") != "published":
            if told.get("stage") not in ("waiting", "checking", "ready") or time.perf_counter() > began + _PATIENCE:
                raise RuntimeError(f"the file was not published: {str(told)[:2000]}")
            time.sleep(_LOOK)
            web.request("GET", urlsplit(told["url"]).path, headers=headers)
            told = json.load(web.getresponse())
    return sent, time.perf_counter() - began


def _run_part(site: Site, what: str) -> Any:
    command = [sys.executable, "-m", "benchmarks.uploading", what, str(site.source)]
    return json.loads(subprocess.check_output(command, cwd=ROOT, env=site.environment, text=True).splitlines()[-1])


def time_engine(file: Path) -> float:
    """Return the seconds in which the engine checks a file and writes the files of its version."""
    from tequio.tables.checked import hold_file
    from tequio.tables.store.publishing import publish

    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as folder:
        began = time.perf_counter()
        with hold_file(file) as held:
            publish(held.table, held.found, Path(folder), source="0" * 64)
        return time.perf_counter() - began


def make_tokens(file: Path) -> list[tuple[str, str]]:
    """Publish a dataset for each round; return where its file is sent, and a token that publishes it."""
    import django

    django.setup()
    from django.urls import reverse

    from benchmarks.decided import leave_decisions, publish_table
    from tequio.catalogue.actions.datasets import draft_dataset
    from tequio.catalogue.machines.actions import make_token
    from tequio.catalogue.models import Dataset
    from tequio.catalogue.tests import worlds
    from tequio.kit.clock import now
    from tequio.people.models import Tenure
    from tequio.people.queries import Officer

    institution = Dataset.objects.earliest("pk").institution
    tenure = Tenure.objects.filter(office__institution=institution).earliest("pk")
    actor, made = Officer(tenure.user, tenure.office), []
    with file.open(encoding="utf-8") as lines:
        first = "".join(islice(lines, _FIRST))
    for number in range(ROUNDS):
        values = worlds.DESCRIBED | {"title": f"Carga {number}"}
        dataset = draft_dataset(institution=institution, values=values, actor=actor, at=now())
        publish_table(actor, dataset, first)
        leave_decisions(dataset)
        secret = make_token(dataset=dataset, name="Medición", publishes=True, actor=actor, at=now())
        made.append(
            (reverse("catalogue:put_file", args=[dataset.jurisdiction.slug, dataset.public_id, "d.csv"]), secret)
        )
    return made


if __name__ == "__main__":
    print(json.dumps((make_tokens if sys.argv[1] == "tokens" else time_engine)(Path(sys.argv[2]))))
