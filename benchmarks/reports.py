"""From the click to the PDF of a self-assessment: of 20 pages, of 30 commitments and of 300, beside LibreOffice.

python -m benchmarks.reports            ends with 1 if a bound breaks
python -m benchmarks.reports here       in the installation that the environment names

Timed: the request that begins the report, the worker's job that gathers its data, and the request for its PDF; not the
wait for a worker to wake. The peer is LibreOffice, started anew, making a PDF of the same report's DOCX. No two rounds
share a plan, for Typst remembers what it has set. Bounds: 20 pages in 1 s, 30 commitments in 10 s, ten times as many
in at most 15 times as long, and the same number of queries to gather each.
"""

from __future__ import annotations

import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from datetime import UTC, datetime, timedelta
from io import BytesIO
from pathlib import Path
from typing import Any

import pikepdf

from benchmarks import SETTINGS, seed
from tequio.kit.clock import frozen
from tests.debian import find_package

ROOT = Path(__file__).resolve().parent.parent
ROUNDS = {7: 3, 30: 3, 300: 1}  # by commitments, of 20 milestones each
PAGES, PAGES_SECONDS, PLAN_SECONDS, GROWTH = 20, 1.0, 10.0, 15


def main() -> int:
    """Measure in an installation of its own, and judge."""
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as home:
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
        environment = kept | {"TEQUIO_HOME": home, "TEQUIO_LOG": "WARNING", **SETTINGS}
        command = [sys.executable, "-m", "benchmarks.reports", "here"]
        done = subprocess.run(command, cwd=ROOT, env=environment, check=True, stdout=subprocess.PIPE, text=True)
    few, plan, many = said = json.loads(done.stdout.splitlines()[-1])
    print(f"{'commitments':>12}{'pages':>7}{'queries':>9}{'data s':>8}{'all s':>8}{'LibreOffice s':>15}{'times':>7}")
    for size, one in zip(ROUNDS, said, strict=True):
        peer = f"{one['peer']:>15.2f}{one['seconds'] / one['peer']:>7.2f}" if one["peer"] else "  not installed"
        print(f"{size:>12}{one['pages']:>7.0f}{one['queries']:>9.0f}{one['data']:>8.2f}{one['seconds']:>8.2f}{peer}")
    is_quick = few["pages"] >= PAGES and few["seconds"] <= PAGES_SECONDS and plan["seconds"] <= PLAN_SECONDS
    is_linear = many["seconds"] <= GROWTH * plan["seconds"] and few["queries"] == plan["queries"] == many["queries"]
    return int(not (is_quick and is_linear))


@frozen(datetime(2026, 12, 1, 18, tzinfo=UTC))  # in January a plan has too little to tell
def measure() -> int:
    """Make the report of each plan, and say what it cost."""
    seed.main(0)
    from django.db import transaction
    from django.test import Client

    from tequio.people.models import User

    with transaction.atomic():
        plans = iter(_fill_plans([1, *(size for size, rounds in ROUNDS.items() for _round in range(rounds))]))
    client, said = Client(SERVER_NAME="localhost"), []
    client.force_login(User.objects.filter(tenures__office__role="coordination").earliest("pk"))
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as folder:
        _make_report(client, next(plans), Path(folder))  # fonts and templates are found once; so is the peer's profile
        for rounds in ROUNDS.values():
            found = [_make_report(client, next(plans), Path(folder)) for _round in range(rounds)]
            said.append({name: statistics.median(one[name] for one in found) for name in found[0]})
    print(json.dumps(said))
    return 0


def _fill_plans(sizes: list[int]) -> list[Any]:
    """Make plans of so many commitments. What is finished has evidence; what is stuck was told after the period."""
    from django.db.models import Value
    from django.db.models.functions import Concat

    from tequio.kit import ids
    from tequio.kit.clock import now
    from tequio.plans.models import ActionPlan, Commitment, Milestone
    from tequio.tracking.models import Evidence, StatusChange

    seed.fill(1, each=sum(sizes))
    plan, keys, made = ActionPlan.objects.get(), list(Commitment.objects.values_list("pk", flat=True)), []
    for size in sizes:
        plan.pk, plan.public_id, plan.name = None, ids.public_id(), f"Plan de acción {len(made) + 1}"
        plan.save()
        Commitment.objects.filter(pk__in=keys[:size]).update(plan=plan)
        keys, made = keys[size:], [*made, ActionPlan.objects.get(pk=plan.pk)]
    for rows in (Commitment.objects, Milestone.objects):
        rows.update(title=Concat("title", Value(", "), "public_id"))
    then = now() - timedelta(days=10)
    StatusChange.objects.exclude(status="stuck").update(at=then)
    StatusChange.objects.filter(status="stuck").update(at=now())
    said = {"kind": "report", "credit": "Unidad de Datos", "licence": "cc-by-4.0", "state": "accepted"}
    said |= {"title": "Informe del paso", "submitted_at": then, "submitted_on": then.date()}
    Evidence.objects.bulk_create(
        Evidence(milestone_id=one.milestone_id, office_id=one.office_id, url=f"https://datos.example/{one.pk}", **said)
        for one in StatusChange.objects.filter(status="finished")
    )
    return made


def _make_report(client: Any, plan: Any, folder: Path) -> dict[str, float]:
    from django.db import connection
    from django.test.utils import CaptureQueriesContext
    from django.urls import reverse

    from tequio.kit.clock import now
    from tequio.reports.models import Report
    from tequio.reports.queries.collecting import collect_data
    from tequio.reports.tasks import collect_report

    place = plan.jurisdiction
    last = place.day_of(now()) - timedelta(days=1)
    asked = {"about": plan.public_id, "first_on": last - timedelta(days=182), "last_on": last, "language": "es-mx"}
    began = time.perf_counter()
    assert client.post(reverse("reports:begin", args=[place.slug, "self-assessment"]), asked).status_code == 302
    report = Report.objects.get(plan=plan)
    collect_report.call(report_id=report.pk)
    data = time.perf_counter() - began
    pdf = client.get(reverse("reports:draft_file", args=[place.slug, report.public_id, "pdf"])).getvalue()
    seconds = time.perf_counter() - began
    with pikepdf.open(BytesIO(pdf)) as made:
        pages = len(made.pages)
    outline = report.draft.outline
    connection.queries_log.clear()
    with CaptureQueriesContext(connection) as caught:  # apart: the job also notes its progress, as time passes
        collect_data(report, outline, place.day_of(now()))
    queries = len(caught)
    docx = client.get(reverse("reports:draft_file", args=[place.slug, report.public_id, "docx"])).getvalue()
    return {"pages": pages, "queries": queries, "data": data, "seconds": seconds, "peer": _convert_docx(docx, folder)}


def _convert_docx(docx: bytes, folder: Path) -> float:
    """Return how long LibreOffice takes to make a PDF of it; 0 where there is none."""
    if not (office := shutil.which("soffice")) or not find_package("libreoffice-writer-nogui"):
        return 0
    (folder / "informe.docx").write_bytes(docx)
    command = [office, "--headless", "--convert-to", "pdf", "informe.docx"]
    began = time.perf_counter()
    subprocess.run(command, cwd=folder, env=os.environ | {"HOME": str(folder)}, check=True, capture_output=True)
    seconds = time.perf_counter() - began
    (folder / "informe.pdf").unlink()  # it ends with 0 also when it made nothing
    return seconds


if __name__ == "__main__":
    sys.exit(measure() if len(sys.argv) > 1 else main())
