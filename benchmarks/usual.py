"""The usual pages of the demo, beside 5a5be554 and Wagtail: processor time, in times a view that only says hello.

Both versions have the same rows, and take turns. In each round the coordination reports on the measured milestone;
then each page is made `anew`, with whatever parts of it are still cached, and asked `again`.
A `cold` page is made with nothing cached. The bare view has no middleware.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import geometric_mean, median
from typing import Any

from benchmarks import peer_wagtail, timing
from benchmarks.baseline import ROOT, prepare_baseline

Ask = Callable[..., dict[str, float]]
Pages = dict[str, list[str]]  # by its name, the address of a page and who asks
Costs = dict[tuple[str, str], list[dict[str, float]]]

ROUNDS = 7
USUAL, DESK, DESK_QUERIES = 140, 400, 40
COORDINATION, LIAISON = "coordinacion@nl.example", "cultura@nl.example"
LISTS = {
    "front": "/",
    "place": "/nl/",
    "plans": "/nl/planes/",
    "late": "/atrasados/",
    "late in a place": "/nl/atrasados/",
    "search": "/buscar/?q=datos",
    "record": "/registro/",
    "datasets": "/gto/datos/",
    "sessions": "/gto/sesiones/",
    "requirements": "/nl/requisitos-minimos/",
    "lab": "/nl/laboratorio/",
    "privacy": "/privacidad/",
    "API commitments": "/api/v1/commitments",
    "API milestones": "/api/v1/milestones",
}


def main() -> int:
    """Measure and judge."""
    baseline = prepare_baseline()
    demo = baseline / "var/demo"
    kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
    if not demo.exists():
        subprocess.run(
            [".venv/bin/tequio", "demo", "--no-serve"], cwd=baseline, env=kept, check=True, capture_output=True
        )
    kept |= {"TEQUIO_DEMO": "1", "DJANGO_SETTINGS_MODULE": "tequio.config.settings"}
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as folder:
        old, new = (kept | {"TEQUIO_HOME": shutil.copytree(demo, f"{folder}/{name}")} for name in ("old", "new"))
        listed = subprocess.check_output([sys.executable, "-m", "benchmarks.usual", "list"], cwd=ROOT, env=new)
        pages = json.loads(listed.splitlines()[-1])
        with (
            open_site(Path(sys.executable), new) as ours,
            open_site(baseline / ".venv/bin/python", old) as released,
            open_site(*peer_wagtail.prepare_wagtail(baseline / "var/wagtail")) as wagtail,
        ):
            return _judge(pages, _measure(pages, ours, released, wagtail))


@contextmanager
def open_site(python: Path, environment: dict[str, str]) -> Iterator[Ask]:
    """Start timing.py in a site, and give the function that asks it."""
    command = [str(python), "-P", timing.__file__]
    with subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as child:

        def ask(url: str, user: str = "", **how: Any) -> Any:
            assert child.stdout
            print(json.dumps({"url": url, "user": user, **how}), file=child.stdin, flush=True)
            return json.loads(child.stdout.readline())

        yield ask


def report_status(ask: Ask, milestone: str, user: str, turn: int) -> None:
    """Change the status of a milestone, by its form."""
    ask(f"{milestone}estatus/", user, form={"report-status": ("stuck", "in-progress")[turn % 2], "report-note": turn})


def _measure(pages: Pages, ours: Ask, released: Ask, wagtail: Ask) -> Costs:
    costs: Costs = defaultdict(list)
    for turn in range(ROUNDS + 1):
        if turn == 1:  # the first compiles the templates
            costs.clear()
        for name, page in pages.items():
            costs[name, "cold"].append(ours(*page, is_cold=True))
        for page in pages.values():
            ours(*page)
        for site in (ours, released):
            report_status(site, pages["milestone"][0], COORDINATION, turn)
            site("/")  # counts the change into the sums of all places, as the worker would
        for name, page in pages.items():
            costs[name, "5a5be554"].append(released(*page, is_cold=True))
            costs["bare", ""] += [released(timing.BARE) for _time in range(30)]
        for column in ("anew", "again"):
            for name, page in pages.items():  # no page is cached under this Accept yet
                costs[name, column].append(ours(*page, accept="text/html;q=0.9"))
        costs["Wagtail", "page"].append(wagtail("/"))
        costs["Wagtail", "dashboard"].append(wagtail("/admin/", peer_wagtail.USER))
    return costs


def _judge(pages: Pages, costs: Costs) -> int:
    seconds = {key: median(one["seconds"] for one in found) for key, found in costs.items()}
    times = {key: one / seconds["bare", ""] for key, one in seconds.items()}
    queries = {key: max(one["queries"] for one in found) for key, found in costs.items()}
    columns = ("5a5be554", "cold", "anew", "again")
    print(f"{'times (queries)':<18}", *(f"{one:>12}" for one in columns))
    for name in pages:
        print(f"{name:<18}", *(f"{times[name, one]:>6.0f} ({queries[name, one]:>3})" for one in columns))
    means = {one: geometric_mean(times[name, one] for name in pages) for one in columns}
    print(f"{'geometric mean':<18}", *(f"{one:>6.0f}{'':6}" for one in means.values()))
    for one in ("page", "dashboard"):
        print(f"Wagtail's {one}: {times['Wagtail', one]:.0f} ({queries['Wagtail', one]})")
    print(f"Bare: {seconds['bare', ''] * 1000:.2f} ms. Bounds, anew: mean {USUAL}, desk {DESK} ({DESK_QUERIES}).")
    return int(means["anew"] > USUAL or times["desk", "anew"] > DESK or queries["desk", "anew"] > DESK_QUERIES)


def list_pages() -> Pages:
    """Bring the demo that the environment names to this version, and find its pages."""
    timing.load_site()
    from django.apps import apps

    from tequio.config.ops.migrating import migrate

    migrate()
    steps = apps.get_model("plans.Milestone").objects.filter(commitment__plan__jurisdiction__slug="nl")
    step = steps.filter(standing__status="in-progress").earliest("pk")
    others = ("catalogue.Dataset", "consultations.Consultation", "forum.Session", "reports.Report")
    things = [step.commitment.plan, step.commitment, step, step.commitment.author]
    things += [apps.get_model(one).objects.earliest("pk") for one in others]
    return {
        "desk": ["/escritorio/", COORDINATION],  # first, so that it finds nothing that another page has made
        "liaison's desk": ["/escritorio/", LIAISON],
        "milestone's form": [step.get_absolute_url(), COORDINATION],
        "form for many": ["/escritorio/hitos/juntos/", LIAISON],
        **{name: [url] for name, url in LISTS.items()},
        **{one._meta.model_name: [one.get_absolute_url()] for one in things},
    }


if __name__ == "__main__":
    sys.exit(print(json.dumps(list_pages())) if sys.argv[1:] else main())
