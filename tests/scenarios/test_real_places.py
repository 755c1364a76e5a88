"""The real places of the demo, as a stranger reads them: all that their sources tell, and nothing against anybody."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from tests.cli.installation import Installation
from tests.demo import copy_demo
from tests.programs import build_once
from tests.scenarios.facts import find_missing, read_facts, read_source, tell_missing

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]

PLACES = ("nl", "gto", "mx")
# Follows the links from each front page, within its place and without filters: two pages of a kind, or all of them.
READ = """
import json
from collections import Counter
from datetime import timedelta
from urllib.parse import urljoin, urlsplit
from lxml import html
from tequio.ark.exports.bounds import name_view
from tequio.kit import clock
from tequio.web.stranger import Stranger

ALL = '''tracking:commitment tracking:milestone plans:sheet people:institution gatherings:gathering formalities:letter
outreach:item diagnostics:index agreements:pledge forum:agreement catalogue:dataset'''.split()

def read_place(slug):
    stranger, waiting, kinds, pages = Stranger(), [f"/{slug}/"], Counter(), {}
    seen = set(waiting)
    for address in waiting:
        with stranger.ask(address) as answer:
            assert answer.status_code < 500, address
            if answer.status_code != 200 or "text/html" not in answer["Content-Type"]:
                continue
            page = html.fromstring(answer.content.decode())
        words = page.xpath("//main//text()[not(ancestor::script)] | //main//a/@href[starts-with(., 'http')]")
        states = page.xpath("//main//*[starts-with(@class, 'status ')]")
        pages[address] = {
            "kind": name_view(address),
            "text": " ".join(" ".join(words).split()),
            "states": sorted({(one.get("class").split()[1], one.text_content().strip()) for one in states}),
        }
        for to in (urlsplit(urljoin(address, link)) for link in page.xpath("//a/@href")):
            if not to.netloc and to.path.startswith(f"/{slug}/") and to.path.endswith("/") and to.path not in seen:
                seen.add(to.path)
                kinds[kind := name_view(to.path)] += 1
                if kind in ALL or kinds[kind] <= 2:
                    waiting.append(to.path)
    return pages

with clock.frozen(clock.now() + timedelta(days=DAYS)):
    print(json.dumps({slug: read_place(slug) for slug in PLACES}))
"""
# What the database holds against anybody, or in anybody's favour, in the real places and in the town.
HELD = """
import json
from datetime import timedelta
from tequio.agreements.pacts.models import Pact
from tequio.catalogue.finding.queries.lists import overdue_datasets
from tequio.contributions.models import Contribution
from tequio.kit import clock
from tequio.people.models import Institution, Jurisdiction
from tequio.plans.models import Milestone
from tequio.tracking.models import Assessment, Evidence, Period, Standing
from tequio.tracking.queries import late_milestones

def count(place, at):
    steps = Milestone.objects.filter(commitment__plan__jurisdiction=place)
    judged = Assessment.objects.filter(commitment__plan__jurisdiction=place)
    return {
        "late": late_milestones(at=at, jurisdiction=place).count(),
        "moved": sum(one.slippage > 0 for one in steps.exclude(original_ends_on=None)),
        "unfinished": Standing.objects.filter(milestone__in=steps).exclude(status="finished").count(),
        "reviewed": Evidence.objects.filter(milestone__in=steps).count(),
        "judged": judged.exclude(completion="complete").count(),
        "periods": Period.objects.filter(plan__jurisdiction=place).count(),
        "asked": Contribution.objects.filter(thread__jurisdiction=place, answered_at=None).count(),
        "datasets": overdue_datasets(place, at).exclude(institution__name__contains="(inventad").count(),
        "pacts": Pact.objects.filter(jurisdiction=place).count(),
        "ended": Institution.objects.filter(jurisdiction=place).exclude(ended_on=None).count(),
    }

def list_finished(place):
    found = Standing.objects.filter(milestone__commitment__plan__jurisdiction=place, status="finished")
    return [[one.milestone.commitment.number, str(one.finished_day)] for one in found.order_by("milestone__order")]

at = clock.now() + timedelta(days=DAYS)
places = Jurisdiction.objects.all()
print(json.dumps({one.slug: count(one, at) | {"finished": list_finished(one)} for one in places}))
"""
# Each source, where it is told, and the least share of all its facts: an item counts only if most of its words do,
# and the demo tells in its own.
SOURCES = [("000", "nl", 0.8), ("001", "gto mx", 0.75), ("002", "nl", 0.98), ("003", "nl", 0.98), ("004", "mx", 0.74)]
# The names, dates, links and figures of 001 that no page has, by how they begin.
UNSAID = {
    "sistem estata antico estad": "the act's second spelling of the Sistema Estatal Anticorrupción",
    "secret tecnic local estad": "a letter shortens the name of the body",
    "www.gobiernoabierto.to.org.mx": "a mistyped address, which would lead to somebody else",
    "t.co/": "reports of networks show no links of posts",
    "amap": "nor whom a post names",
    "#325532": "the source also gives it unrounded, as the page does",
    **dict.fromkeys(("#4.18", "#2.65", "#2.01", "#1.9", "#1.74", "#1.63"), "a city with under five followers"),
}
AGAINST = {"late", "unreported", "stuck", "incomplete"}


def ask_demo(folders: pytest.TempPathFactory, name: str, script: str, days: int) -> Any:
    """Run a script in the demo, as of so many days from now, once in a run."""

    def write(folder: Path) -> None:
        told = Installation(copy_demo(folders).home).tell(f"PLACES, DAYS = {PLACES!r}, {days}\n{script}")
        (folder / "told.json").write_text(told)

    return json.loads((build_once(folders, f"{name}-{days}", write) / "told.json").read_text())


@pytest.mark.parametrize(("number", "places", "least"), SOURCES)
def test_what_a_source_tells_is_found_by_following_links(
    tmp_path_factory: pytest.TempPathFactory, number: str, places: str, least: float
) -> None:
    facts = read_facts(read_source(number))
    pages = ask_demo(tmp_path_factory, "pages", READ, 365)
    text = "\n".join(one["text"] for place in places.split() for one in pages[place].values())

    missing = find_missing(facts, text)
    assert 1 - len(missing) / len(facts) >= least, tell_missing(facts, missing)
    bare = [replace(one, words=frozenset(), least=0) for one in missing if one.must]
    unsaid = tuple(UNSAID) if number == "001" else ()
    assert [str(one) for one in find_missing(bare, text) if not " ".join(one.must).startswith(unsaid)] == []


def test_a_plan_and_its_reports_have_one_last_day(tmp_path_factory: pytest.TempPathFactory) -> None:
    text = " ".join(one["text"] for one in ask_demo(tmp_path_factory, "pages", READ, 365)["nl"].values())

    assert set(re.findall(r"Con información hasta el [^.]*?(\d{4})", text)) == {"2024"}


@pytest.mark.parametrize("days", [0, 365])
def test_nothing_is_held_against_a_real_institution(tmp_path_factory: pytest.TempPathFactory, days: int) -> None:
    held = ask_demo(tmp_path_factory, "held", HELD, days)
    town, finished = held.pop("ejemplo"), {slug: one.pop("finished") for slug, one in held.items()}

    assert {(slug, what) for slug, one in held.items() for what, count in one.items() if count} == set()
    assert [what for what, count in town.items() if not count] == [], "each of them happens in the invented town"
    last, guide = "2024-06-30", "2024-02-28"
    assert {slug: steps for slug, steps in finished.items() if steps} == {
        "nl": [["2", day] for day in (last, "2023-06-30", last, guide, last, guide, last, last)]
    }


@pytest.mark.parametrize("days", [pytest.param(0, marks=pytest.mark.soak), 365])
def test_no_page_of_a_real_place_marks_anything_as_late_or_failed(
    tmp_path_factory: pytest.TempPathFactory, days: int
) -> None:
    pages = [one for place in ask_demo(tmp_path_factory, "pages", READ, days).values() for one in place.values()]
    marked = {(one["kind"], words) for one in pages for state, words in one["states"] if state in AGAINST}
    # The observatory reads invented towns, and a poor dataset is of an invented institution.
    invented = {one for one in marked if one[0].startswith(("observatory:", "catalogue:dataset"))}
    poor = [one["text"] for one in pages if one["kind"] == "catalogue:dataset"]
    poor = [one for one in poor if re.search(r"Calidad (baja|regular)|Atrasado", one)]

    assert invented
    assert {bool(re.search(r"de Muestra \(inventad", one)) for one in poor} == {True}
    assert marked - invented == {("tracking:assessments", "Sin evidencia disponible")}, "the Partnership's words for it"
    assert [one["kind"] for one in pages if re.search(r"Venció|Todavía no cumple|ligas no funciona", one["text"])] == []
    unknown = "No consta ningún atraso; de los planes pasados, no se sabe"
    assert [one["text"].endswith(unknown) for one in pages if one["kind"] == "tracking:late"] == [True] * 3
