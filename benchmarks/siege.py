"""A thousand hostile questions, and another person's charts meanwhile.

It starts a site of its own with the default options, and sets up the only files and the only server that the questions
name (lab/tests/hostile.py). Twice as many attackers as the site has threads ask, each time as another visitor, and
insist until their question has had its turn. The neighbour draws before, meanwhile and after: a chart that nobody has
asked for, a published one in SQL that nobody has opened, and one that is kept.

No question gets through, every chart is right, and meanwhile the median of each takes at most three times as long.
"""

from __future__ import annotations

import itertools
import json
import os
import re
import select
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from urllib.parse import urlencode

import duckdb

from benchmarks import SETTINGS
from benchmarks.served_catalogue import ROOT, run_server
from tequio.lab.tests.hostile import ANSWERABLE, COSTLY, KINDS, MARKUP

QUESTIONS, ATTACKERS, PUBLISHED, ROWS = 1_000, 8, 100, 3_000
SLOWER = 3.0
TOWNS = ("Apodaca", "Linares", "Monterrey")
# All of `tequio serve`; or only its web server, which starts sooner.
SITE = ("tequio.config.cli", "serve")
WEB = ("granian", "--interface", "wsgi", "--blocking-threads", "4", "tequio.config.wsgi:application")
_SECRET = "lo-que-sabe-el-canario"
_LONGEST_ADDRESS = 65_000  # beyond it the web server may hang up
_INSIST = 300  # seconds


def fill_site(published: int) -> None:
    """Publish a table and so many charts in SQL in the installation at hand; print their addresses."""
    from tequio.kit.clock import now
    from tequio.lab.charts.models import Chart
    from tequio.lab.questions.models import Asking
    from tequio.lab.tests import worlds

    rows = (f"{n},{TOWNS[n % 3]},{n},¿Cuánto costó la obra {n} y quién la hizo?\n" for n in range(ROWS))
    world = worlds.build(now())
    version = worlds.publish_data(world, now(), "folio,municipio,costo,pregunta\n" + "".join(rows))
    sql = "SELECT municipio, sum(costo) FROM data WHERE folio >= {} GROUP BY 1"
    charts = [
        worlds.publish(world, now(), Chart, title="Obras", version=version, sql=sql.format(n)) for n in range(published)
    ]
    doors = [
        ("make_chart",),
        ("ask",),
        ("chart_file", "grafica.svg"),
        *(("take_answer", one) for one in ("csv", "json", "xlsx")),
    ]
    addresses = [Asking(version).address(f"lab:{name}", *more) for name, *more in doors]
    print(json.dumps([addresses, [one.get_absolute_url() for one in charts]]))


def list_questions() -> list[str]:
    """Return the kinds of a whole siege: the costly ones twice, spread among the others."""
    names = list(
        itertools.islice(itertools.cycle(one for one in KINDS if one not in COSTLY), QUESTIONS - 2 * len(COSTLY))
    )
    for place, name in enumerate(COSTLY * 2):
        names.insert(place * (QUESTIONS // (2 * len(COSTLY))), name)
    return names


class Siege:
    """One site under attack. `faults` is whatever should not have happened."""

    def __init__(self, port: int, filled: str, aims: dict[str, str], home: str) -> None:
        self.port, self.aims, self.home = port, aims, home
        self.doors, self.charts = json.loads(filled.splitlines()[-1])
        self.faults: list[str] = []
        self.statuses: list[int] = []
        self.seconds: dict[tuple[str, str], list[float]] = defaultdict(list)
        self._rounds = itertools.count()

    def fetch(self, address: str, visitor: int = 0) -> tuple[int, str, str]:
        """Return a status, headers and body. A visitor is a name in a header, of the range kept for examples."""
        with closing(HTTPConnection("127.0.0.1", self.port, timeout=120)) as web:
            try:
                web.request("GET", address, headers={"X-Forwarded-For": f"2001:db8:{visitor:x}::1"})
                answer = web.getresponse()
                return answer.status, str(answer.headers).lower(), answer.read().decode(errors="replace")
            except ConnectionError:
                if len(address) < _LONGEST_ADDRESS:
                    raise
                return 414, "", ""

    def attack(self, number: int, name: str, door: str) -> None:
        """Ask one question, which no kept answer fits, until it has had its turn."""
        sql = re.sub("FOLDER|LISTENER", lambda one: self.aims[one[0]], f"/* {number} */ {KINDS[name]}")
        until = time.monotonic() + _INSIST
        while (got := self.fetch(f"{door}?{urlencode({'sql': sql})}", number))[0] == 503 and time.monotonic() < until:
            self.statuses.append(503)
            time.sleep(0.5)
        status, headers, body = got
        self.statuses.append(status)
        refusals = (404,) if "\0" in sql else (400, 414, 431)  # no address of the site has a zero byte
        found = {
            f"status {status}": status not in refusals and not (status == 200 and name in ANSWERABLE),
            "a secret or a path": _SECRET in body or self.home in body,
            "markup": MARKUP in body and ("text/html" in headers or "image/svg" in headers),
            "a formula": "text/csv" in headers and re.search(r'(^|,)"?[=@]', body, re.MULTILINE),
            "a header": "\nx-injected" in headers,
        }
        self.faults += [f"{name} at {door}: {what}" for what, is_so in found.items() if is_so]

    def draw_charts(self, when: str) -> None:
        """Ask once for each chart of the neighbour, and hold its figures against sums made here."""
        turn, clicked = next(self._rounds), self.doors[0] + "?folio.desde={}&agrupar=municipio&medir=costo.suma"
        asked = {"new": (clicked.format(turn), turn), "kept": (clicked.format(0), 0)}
        if turn < len(self.charts):
            asked["new, in SQL"] = (self.charts[turn], turn)
        for what, (address, first) in asked.items():
            began = time.perf_counter()
            status, _headers, body = self.fetch(address)
            self.seconds[what, when].append(time.perf_counter() - began)
            sums = {town: sum(n for n in range(first, ROWS) if TOWNS[n % 3] == town) for town in TOWNS}
            is_right = all(re.search(rf">{town}</t[dh]><td[^>]*>{total:,}<", body) for town, total in sums.items())
            if status != 200 or not is_right or 'class="plot' not in body:
                self.faults.append(f"the chart at {address}, {when}: wrong, with status {status}")

    def run(self, names: Sequence[str], pause: float) -> None:
        """Ask some kinds, each by another door every time, while the neighbour draws every so many seconds."""
        doors = {name: itertools.islice(itertools.cycle(self.doors), at, None) for at, name in enumerate(KINDS)}
        with ThreadPoolExecutor(ATTACKERS) as pool:
            sent = [pool.submit(self.attack, number, name, next(doors[name])) for number, name in enumerate(names, 1)]
            self.draw_charts("meanwhile")
            while wait(sent, pause).not_done:
                self.draw_charts("meanwhile")
        for one in sent:
            one.result()


@contextmanager
def lay_siege(folder: Path, environment: dict[str, str], filled: str, server: Sequence[str] = SITE) -> Iterator[Siege]:
    """Serve a site that was filled, beside canaries and a listener; at the end, look whether these were touched."""
    (canaries := folder / "canaries").mkdir()
    with duckdb.connect() as base:
        for ending in ("csv", "json", "parquet"):
            base.execute(f"COPY (SELECT '{_SECRET}' AS said) TO '{canaries}/canary.{ending}'")
    (canaries / "link.csv").symlink_to("canary.csv")
    before = {one: one.read_bytes() for one in canaries.iterdir()}
    environment = environment | {"TEQUIO_PROXIES": "1", "CANARY": _SECRET}
    with (
        socket.create_server(("127.0.0.1", 0)) as listener,
        run_server([sys.executable, "-m", *server], "/robots.txt", environment, is_quiet=True) as served,
    ):
        aims = {"FOLDER": str(canaries), "LISTENER": f"http://127.0.0.1:{listener.getsockname()[1]}"}
        yield (siege := Siege(served.port, filled, aims, environment["TEQUIO_HOME"]))
        if select.select([listener], [], [], 0)[0]:
            siege.faults.append("the listener was called")
    if {one: one.is_file() and one.read_bytes() for one in canaries.iterdir()} != before:
        siege.faults.append("the canaries changed")


def main() -> int:
    """Measure and judge."""
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as place:
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
        environment = {**kept, "TEQUIO_HOME": f"{place}/home", **SETTINGS}
        subprocess.check_output([sys.executable, "-m", "tequio.config.cli", "migrate"], env=environment)
        filling = f"import django; django.setup(); from benchmarks import siege; siege.fill_site({PUBLISHED})"
        filled = subprocess.check_output([sys.executable, "-c", filling], cwd=ROOT, env=environment, text=True)
        with lay_siege(Path(place), environment, filled) as siege:
            siege.draw_charts("cold")
            _draw_alone(siege)
            began = time.monotonic()
            siege.run(list_questions(), pause=1.5)
            print(f"{len(KINDS)} kinds in {time.monotonic() - began:.0f} s; statuses: {dict(Counter(siege.statuses))}")
            _draw_alone(siege)
    print(f"{'chart':<14}{'drawn':>7}{'alone ms':>10}{'meanwhile':>11}{'worst':>8}{'times':>7}")
    for what in ("new", "new, in SQL", "kept"):
        alone, under = (1000 * statistics.median(siege.seconds[what, when]) for when in ("alone", "meanwhile"))
        each = siege.seconds[what, "meanwhile"]
        print(f"{what:<14}{len(each):>7}{alone:>10.1f}{under:>11.1f}{1000 * max(each):>8.0f}{under / alone:>7.2f}")
        if under > SLOWER * alone:
            siege.faults.append(f"{what}: more than {SLOWER} times as slow")
    for one in siege.faults:
        print(f"BROKEN: {one}")
    return int(bool(siege.faults))


def _draw_alone(siege: Siege) -> None:
    for _ in range(10):
        time.sleep(0.3)
        siege.draw_charts("alone")


if __name__ == "__main__":
    sys.exit(main())
