"""Charts over a table of 100 MB, and a story of ten beside datasette-dashboards. Whole requests to `tequio serve`.

    python -m benchmarks.lab [megabytes]

1. The maker's page of each of ten charts: the slowest takes at most 150 ms the first time, and 5 ms again (its median).
   The server has drawn a small table before, which loads its code, and has shown the page of the large one's dataset.
2. A story with those ten, beside a dashboard of them: at least 10 times as fast, the first time and again. The peer is
   asked what its script asks: the page, then ten queries over six connections. It keeps no result; its drawing in the
   browser is not counted, nor either side's static files. Each of our first times is another story, whose charts have
   one more filter that lets every row through. The figures in our page are compared with the peer's.
3. 200 people at once on a story that nobody has read: the server works at most 1.5 times what it does for one first
   reader and 199 who come one by one.
"""

from __future__ import annotations

import gzip
import json
import re
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from statistics import median
from typing import Any
from urllib.parse import quote

import django
from lxml import html

from benchmarks.questions import DATASETTE, serve_peer
from benchmarks.served_catalogue import ROOT, Server, Site, serve_catalogue
from benchmarks.tables import install_peer

PLUGIN = "datasette-dashboards==0.8.0"
FIRST_MS, AGAIN_MS, TIMES_PEER, FLAT = 150, 5, 10, 1.5
ROUNDS, CROWDS, PEOPLE, CONNECTIONS = 7, 3, 200, 6
_YEAR, _MONTH = "substr(fecha, 1, 4)", "substr(fecha, 1, 7)"
# What our address says; by what the peer groups, and what it computes.
CHARTS = {
    "agrupar=fecha.mes&tipo=lineas": (_MONTH, "count(*)"),
    "agrupar=dependencia&tipo=barras": ("dependencia", "count(*)"),
    "agrupar=dependencia&medir=dias.promedio&tipo=puntos": ("dependencia", "avg(dias)"),
    "agrupar=municipio&medir=monto.suma": ("municipio", "sum(monto)"),
    "agrupar=municipio": ("municipio", "count(*)"),
    "agrupar=fecha.anio&agrupar=sexo&tipo=areas": (f"{_YEAR}, sexo", "count(*)"),
    "agrupar=fecha.anio&agrupar=medio&tipo=multiples": (f"{_YEAR}, medio", "count(*)"),
    "agrupar=medio&agrupar=sexo&tipo=barras": ("medio, sexo", "count(*)"),
    "agrupar=fecha.anio&medir=monto.suma&tipo=barras": (_YEAR, "sum(monto)"),
    "agrupar=medio&medir=edad.promedio&tipo=puntos": ("medio", "avg(edad)"),
}
_DASHBOARD = "/-/dashboards/ten"
_RENDERED = re.compile(r"renderChart\('\w+', (\{.*\}), '")


def main(megabytes: int = 100) -> int:
    """Measure, and tell which bounds are broken."""
    with serve_catalogue(megabytes) as site:
        command = [sys.executable, "-m", __spec__.name, "fill"]
        told = json.loads(subprocess.check_output(command, cwd=ROOT, env=site.environment).splitlines()[-1])
        python = install_peer(site.folder / "datasette", DATASETTE, PLUGIN)
        print(f"{megabytes} MB, {site.rows:,} rows")
        for address in told["small"]:
            _fetch_page(site, address)
        broken = _compare_dashboards(site, python, told["stories"][:ROUNDS]) if python else ["the peer: NOT MEASURED"]
        broken += _time_charts(site, told["maker"]) + _crowd_stories(site, told["stories"][ROUNDS:])
    for one in broken:
        print(f"BROKEN: {one}")
    return int(bool(broken))


def _fetch_page(server: Server, address: str) -> bytes:
    with closing(HTTPConnection("127.0.0.1", server.port)) as web:
        web.request("GET", address, headers={"Accept-Encoding": "gzip", "Accept-Language": "es-MX"})
        answer = web.getresponse()
        assert answer.status == 200, (address, answer.status)
        return gzip.decompress(answer.read()) if answer.getheader("Content-Encoding") else answer.read()


def _time_call(call: Callable[..., Any], *arguments: Any) -> float:
    began = time.perf_counter()
    call(*arguments)
    return 1000 * (time.perf_counter() - began)


def _time_again(site: Site, address: str) -> float:
    return median(_time_call(_fetch_page, site, address) for _time in range(21))


def _time_charts(site: Site, maker: str) -> list[str]:
    pages, broken = [f"{maker}?{one}" for one in CHARTS], []
    first, again = [_time_call(_fetch_page, site, one) for one in pages], [_time_again(site, one) for one in pages]
    assert all(_read_figures(_fetch_page(site, one)) for one in pages)
    for name, times, most in (("a chart, first time", first, FIRST_MS), ("a chart, again", again, AGAIN_MS)):
        print(f"  {name:<24} median {median(times):6.1f} ms, slowest {max(times):6.1f} ms (at most {most})")
        broken += [name] * (max(times) > most)
    return broken


def _read_figures(page: bytes) -> list[list[float]]:
    """Return the amounts in the table of each chart that is drawn."""
    figures = html.fromstring(page.decode()).xpath("//figure[.//*[contains(@class, 'plot')]//svg]")
    return [sorted(float(one.replace(",", "")) for one in each.xpath(".//td[last()]/text()")) for each in figures]


def _open_dashboard(peer: Server) -> list[bytes]:
    charts = map(json.loads, _RENDERED.findall(_fetch_page(peer, _DASHBOARD).decode()))
    asked = [f"/{one['db']}.json?sql={quote(one['query'])}&&_shape=objects" for one in charts]
    with ThreadPoolExecutor(CONNECTIONS) as browser:
        return list(browser.map(lambda address: _fetch_page(peer, address), asked))


def _describe_dashboard() -> dict[str, Any]:
    queries = [f"SELECT {by}, {what} AS amount FROM data GROUP BY {by}" for by, what in CHARTS.values()]
    how = {"db": "peer", "library": "vega-lite", "display": {"mark": "bar"}}
    charts = {f"chart{n}": {"title": str(n), "query": one, **how} for n, one in enumerate(queries)}
    return {"plugins": {"datasette-dashboards": {"ten": {"title": "Ten", "charts": charts}}}}


def _compare_dashboards(site: Site, python: str, stories: list[str]) -> list[str]:
    (metadata := site.folder / "metadata.json").write_text(json.dumps(_describe_dashboard()))
    with serve_peer(site, python, "--metadata", str(metadata)) as peer:
        theirs = [sorted(round(row["amount"], 2) for row in json.loads(one)["rows"]) for one in _open_dashboard(peer)]
        turns = [
            (_time_call(_open_dashboard, peer), _time_call(_fetch_page, site, one), _time_again(site, one))
            for one in stories
        ]
    is_alike = len(theirs) == len(CHARTS) and _read_figures(_fetch_page(site, stories[0])) == theirs
    broken = [] if is_alike else ["the figures of the two dashboards differ"]
    other, first, again = map(median, zip(*turns, strict=True))
    for name, ours in (("ten charts, first time", first), ("ten charts, again", again)):
        print(f"  {name:<24} datasette {other:6.0f} ms, tequio {ours:6.1f} ms", end="")
        print(f" {other / ours:6.1f} × (at least {TIMES_PEER})")
        broken += [name] * (other < TIMES_PEER * ours)
    return broken


def _send_people(site: Site, story: str, at_once: int) -> tuple[float, float]:
    """Return the milliseconds that the server works for all readers, and the longest that one of them waits."""
    gate, worked = threading.Barrier(at_once), site.cpu_seconds()

    def read_story(_person: int) -> float:
        gate.wait()
        return _time_call(_fetch_page, site, story)

    with ThreadPoolExecutor(at_once) as people:
        longest = max(people.map(read_story, range(PEOPLE)))
    return 1000 * (site.cpu_seconds() - worked), longest


def _crowd_stories(site: Site, stories: list[str]) -> list[str]:
    pairs = zip(stories[::2], stories[1::2], strict=True)
    turns = [(_send_people(site, one, 1)[0], *_send_people(site, other, PEOPLE)) for one, other in pairs]
    apart, together, longest = map(median, zip(*turns, strict=True))
    print(
        f"  {PEOPLE} people: {apart / PEOPLE:.1f} ms of work each one by one, {together / PEOPLE:.1f} at once", end=""
    )
    print(f" {together / apart:.2f} × (at most {FLAT}); the last waits {longest:.0f} ms")
    return [f"{PEOPLE} people at once"] * (together > FLAT * apart)


def fill_lab() -> dict[str, Any]:
    """Publish the stories, and a small table with one of its own; return their addresses."""
    django.setup()
    from types import SimpleNamespace

    from django.conf import settings
    from django.urls import reverse

    from tequio.catalogue.models import Version
    from tequio.kit.clock import now
    from tequio.lab.stories.models import Story
    from tequio.lab.stories.queries import pin_addresses
    from tequio.lab.tests import worlds
    from tequio.people.models import Tenure
    from tequio.people.queries import Officer
    from tequio.people.vocab import COORDINATION

    large, held = Version.objects.get(), Tenure.objects.filter(office__role=COORDINATION).earliest("pk")
    chief, place, owner = Officer(held.user, held.office), large.dataset.jurisdiction, large.dataset.institution
    world = SimpleNamespace(
        jurisdiction=place, coordination=chief, liaison=chief, institutions=SimpleNamespace(culture=owner)
    )

    def tell_story(charts: list[str]) -> str:
        text = pin_addresses("\n\n".join(settings.BASE_URL + one for one in charts), place)
        return str(worlds.publish(world, now(), Story, title="Tablero", summary="Cifras", text=text).get_absolute_url())

    maker, other = (reverse("lab:make_chart", args=one.address) for one in (large, worlds.publish_data(world, now())))
    small = [f"{other}?agrupar={one}" for one in ("municipio", "fecha.mes")]
    ends = range(10**9, 10**9 + ROUNDS + 2 * CROWDS)
    stories = [tell_story([f"{maker}?{one}&folio.hasta={end}" for one in CHARTS]) for end in ends]
    return {"maker": maker, "small": [*small, tell_story(small)], "stories": stories}


if __name__ == "__main__":
    if sys.argv[1:] == ["fill"]:
        print(json.dumps(fill_lab()))
    else:
        sys.exit(main(*map(int, sys.argv[1:])))
