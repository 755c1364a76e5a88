"""The memory of all processes of a served site, while it takes a plan and a photo and writes a report.

python -m benchmarks.memory             ends with 1 if a bound breaks
python -m benchmarks.memory 1 20 100    then also checks tables of so many megabytes, for the operator's page

Measured: the sum of their PSS, five times a second, in millions of bytes. The site follows a plan of 10 commitments of
20 milestones, takes the workbook of another like it and a JPEG of 4 megapixels, and writes the self-assessment as a
PDF. A backup beside the running site is told apart, and has no bound.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import closing, suppress
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from http.client import HTTPConnection, HTTPResponse
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import django

from benchmarks import SETTINGS, seed
from benchmarks.served_catalogue import ROOT, list_children, run_server
from benchmarks.table_files import LONG

MOST_IDLE, MOST = 400, 512
PATIENCE = 600  # seconds
_TEQUIO, _TOKEN = (sys.executable, "-m", "tequio.config.cli"), "a" * 32


def main(*tables: int) -> int:
    """Measure in an installation of its own, and judge."""
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as place:
        folder = Path(place)
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
        environment = kept | {"TEQUIO_HOME": str(folder / "home"), "TEQUIO_LOG": "WARNING", **SETTINGS}
        run = partial(subprocess.check_output, cwd=ROOT, env=environment, text=True)
        (folder / "home").mkdir()
        told = json.loads(run([sys.executable, "-m", "benchmarks.memory", "fill", place]).splitlines()[-1])
        with run_server([*_TEQUIO, "serve"], "/", environment) as server:
            office = _Office(server.port, folder, told)
            idle = _watch("just started", partial(time.sleep, 3))
            steps = {"a plan": office.bring_plan, "a photo": office.hand_in_photo, "a report": office.write_report}
            most = max(_watch(name, step) for name, step in steps.items())
            _watch("afterwards", partial(time.sleep, 3))
            _watch("a backup beside it", partial(run, [*_TEQUIO, "backup", str(folder / "copia.tar")]))
            for size in tables:
                LONG.write(folder / "tabla.csv", megabytes=size)
                _watch(f"a table of {size} MB", office.send_table)
    print(f"at most {most:.0f} MB while it works (under {MOST}), {idle:.0f} MB before (at most {MOST_IDLE})")
    return int(most >= MOST or idle > MOST_IDLE)


def _watch(name: str, work: Callable[[], object]) -> float:
    """Print and return the most that all processes below this one held during some work, and two seconds after."""
    most = 0.0
    with ThreadPoolExecutor(1) as pool:
        done, rested = pool.submit(work), pool.submit(time.sleep, 2)
        while not rested.done():
            began = time.monotonic()
            most = max(most, sum(_read_memory(os.getpid())))
            wait([rested], max(0, began + 0.2 - time.monotonic()))
        done.result()
    print(f"{name:<24}{most:>6.0f} MB", flush=True)
    return most


def _read_memory(parent: int) -> Iterator[float]:
    for pid in list_children(parent):
        with suppress(OSError, IndexError):  # it has ended
            yield int(re.findall(r"^Pss: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text(), re.M)[0]) * 1024 / 1e6
        yield from _read_memory(pid)


@dataclass
class _Office:
    """Coordination at work, over HTTP."""

    port: int
    folder: Path
    told: dict[str, Any]

    def ask(self, method: str, address: str, body: bytes = b"", **headers: str) -> tuple[HTTPResponse, bytes]:
        with closing(HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)) as web:
            web.request(method, address, body or None, {"Cookie": self.told["cookie"], **headers})
            answer = web.getresponse()
            return answer, answer.read()

    def send_form(self, address: str, fields: dict[str, Any]) -> str:
        """Send a form, open the page that it leads to, and return its address."""
        body = b""
        for name, value in (fields | {"csrfmiddlewaretoken": _TOKEN}).items():
            named = f'; filename="{value.name}"' if isinstance(value, Path) else ""
            body += f'--{_TOKEN}\r\nContent-Disposition: form-data; name="{name}"{named}\r\n\r\n'.encode()
            body += (value.read_bytes() if named else value.encode()) + b"\r\n"
        kind = {"Content-Type": f"multipart/form-data; boundary={_TOKEN}"}
        answer, said = self.ask("POST", address, body + f"--{_TOKEN}--\r\n".encode(), **kind)
        if (
            answer.status != 302
            or self.ask("GET", then := answer.headers["Location"].partition("#")[0])[0].status != 200
        ):
            raise RuntimeError(f"{address} answered {answer.status}: {_read_words(said)}")
        return then

    def bring_plan(self) -> None:
        preview = self.send_form(self.told["import"], {"documents": self.folder / "plan.xlsx"})
        self.send_form(preview, {"name": "Otro plan", "start": self.told["year"], "end": self.told["year"]})

    def hand_in_photo(self) -> None:
        said = {
            "kind": "photograph",
            "title": "Taller",
            "credit": "Cultura",
            "licence": "cc-by-4.0",
            "consent": "nobody",
        }
        fields = {**said, "upload": self.folder / "foto.jpg"}
        self.send_form(self.told["evidence"], {f"evidence-{name}": value for name, value in fields.items()})

    def write_report(self) -> None:
        pdf = self.send_form(self.told["report"], self.told["period"]).rstrip("/") + ".pdf"
        _wait_until(lambda: self.ask("GET", pdf)[1].startswith(b"%PDF"))

    def send_table(self) -> None:
        ask = partial(self.ask, Authorization=f"Bearer {self.told['token']}")
        url = json.loads(ask("PUT", self.told["table"], (self.folder / "tabla.csv").read_bytes())[1])["url"]
        _wait_until(lambda: json.loads(ask("GET", urlsplit(url).path)[1])["stage"] == "ready")


def _read_words(page: bytes) -> str:
    return " ".join(re.sub("<[^>]*>", " ", page.decode().partition("<main")[2]).split())[:1000]


def _wait_until(is_done: Callable[[], bool]) -> None:
    last = time.monotonic() + PATIENCE
    while not is_done():
        if time.monotonic() > last:
            raise RuntimeError("the site did not finish its work")
        time.sleep(0.5)


def fill_site(folder: Path) -> dict[str, Any]:
    """Seed the installation, write the files to send, and return where they go."""
    django.setup()
    from django.conf import settings
    from django.test import Client
    from django.urls import reverse
    from PIL import Image

    from benchmarks.decided import leave_decisions
    from tequio.catalogue.actions.datasets import draft_dataset
    from tequio.catalogue.machines.actions import make_token
    from tequio.catalogue.tests.worlds import DESCRIBED
    from tequio.jobs import worker
    from tequio.kit.clock import now
    from tequio.people.models import Tenure
    from tequio.people.queries import Officer
    from tequio.plans.models import Milestone

    seed.main(1)
    step, tenure = Milestone.objects.earliest("pk"), Tenure.objects.filter(office__role="coordination").earliest("pk")
    plan, client, actor = step.commitment.plan, Client(SERVER_NAME="localhost"), Officer(tenure.user, tenure.office)
    slug, last = plan.jurisdiction.slug, plan.jurisdiction.day_of(now()) - timedelta(days=1)
    client.force_login(tenure.user)
    (folder / "plan.xlsx").write_bytes(client.get(f"{plan.get_absolute_url()}plan.xlsx").getvalue())
    Image.merge("RGB", [Image.effect_noise((2310, 1732), 20) for _band in "RGB"]).save(folder / "foto.jpg", quality=90)
    dataset = draft_dataset(institution=tenure.office.institution, values=DESCRIBED, actor=actor, at=now())
    leave_decisions(dataset)
    worker.drain()
    return {
        "cookie": f"{settings.SESSION_COOKIE_NAME}={client.session.session_key}; {settings.CSRF_COOKIE_NAME}={_TOKEN}",
        "year": plan.name[-4:],
        "import": reverse("plans:import", args=[slug]),
        "evidence": reverse("tracking:submit_evidence", args=[slug, step.public_id, step.slug]),
        "report": reverse("reports:begin", args=[slug, "self-assessment"]),
        "period": {
            "about": plan.public_id,
            "first_on": last - timedelta(days=182),
            "last_on": last,
            "language": "es-mx",
        },
        "table": reverse("catalogue:put_file", args=[slug, dataset.public_id, "d.csv"]),
        "token": make_token(dataset=dataset, name="Medición", publishes=False, actor=actor, at=now()),
    }


if __name__ == "__main__":
    if sys.argv[1:2] == ["fill"]:
        print(json.dumps(fill_site(Path(sys.argv[2])), default=str))
    else:
        sys.exit(main(*map(int, sys.argv[1:])))
