"""An overdue step that nobody reported is called neither late nor not started, and keeping quiet never pays."""

from __future__ import annotations

import re
from datetime import date, datetime, timedelta
from itertools import permutations
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from tequio.kit import clock
from tequio.plans.models import Milestone, Party
from tequio.portal import tally
from tequio.portal.models import StateTally
from tequio.portal.queries import cloth, late
from tequio.portal.tests.places import found_place
from tequio.portal.tests.test_cloth import read
from tequio.tracking import actions
from tequio.tracking import queries as tracking
from tequio.tracking.models import Standing
from tequio.tracking.queries.word import words_of
from tequio.tracking.tests import worlds
from tequio.tracking.tests.test_close_period import DUE, HALF

pytestmark = pytest.mark.slow

WORDS = "Pasó su fecha, sin informe"
WRONG = re.compile(
    r".{0,40}(?:(?:de|con) retraso|(?<!que los de un paso )(?:de|con) atraso(?! o sin informe)"
    r"|no iniciado|sin empezar|atrasados?\b(?! o sin informe)).{0,20}",
    re.IGNORECASE,
)
MISSED = date(2023, 1, 31)


@pytest.fixture
def world(db: None, that_day: datetime) -> SimpleNamespace:
    return worlds.nuevo_leon(that_day)


def read_claims(url: str) -> str:
    """Return what a page says, also to a screen reader, without its filters and what lists every look or degree."""
    answer = Client().get(url)
    assert answer.status_code == 200, url
    (body,) = html.fromstring(answer.text).xpath("//body")
    for one in [
        *body.find_class("legend"),
        *body.find_class("key"),
        *body.xpath("//select | //*[@class='voices']/li[not(@class)]"),
    ]:
        one.drop_tree()
    return " ".join(" ".join([body.text_content(), *body.xpath("//@aria-label")]).split())


@pytest.mark.postgres
def test_every_page_of_a_plan_without_reports_says_so(world: SimpleNamespace, at: datetime) -> None:
    things = [one.get_absolute_url() for one in (world.plan, world.lab, world.institutions.culture)]
    names = ("tracking:gantt", "tracking:commitment_progress", "tracking:commitment_workload", "plans:sheet")
    urls = [
        "/?page=1",
        "/nl/",
        "/nl/tarjeta/",
        "/nl/atrasados/",
        "/nl/anuario/2024/",
        *things,
        *(f"{one}tarjeta/" for one in things),
        *(reverse(name, args=["nl", world.lab.public_id, world.lab.slug]) for name in names),
        f"{things[2]}?ver=pasos",
        worlds.milestone(world.lab, "Reglas").get_absolute_url(),
    ]
    with clock.frozen(at.replace(year=2025)):
        texts = {url: read_claims(url) for url in urls}

    assert [url for url, text in texts.items() if not re.search("(su fecha,|venció) sin informe", text)] == []
    assert {url: found for url, text in texts.items() if (found := WRONG.findall(text))} == {}


def test_the_site_and_the_place_count_a_mixed_plan_alike(world: SimpleNamespace, at: datetime) -> None:
    worlds.report(worlds.milestone(world.lab, "Convenios"), "in-progress", world.liaison, at)
    assert "En los 2 compromisos, algún paso venció sin informe." in read("/?page=1")
    for address in ("/?page=1", "/nl/"):
        assert "cuenta como cumplido. En los 2, algún paso venció sin informe." in read(address)

    with clock.frozen(DUE):  # the reported step has fallen due too
        assert "1 de 2 compromisos va atrasado. En 1 más, algún paso venció sin informe." in read("/?page=1")
        for address in ("/?page=1", "/nl/"):
            assert "1 va atrasado. En 1 más, algún paso venció sin informe." in read(address)
        assert "y 1 está atrasado; 3 pasaron su fecha, sin informe." in read(world.lab.get_absolute_url())
    with clock.frozen(DUE.replace(year=2025)):
        assert "1 paso va atrasado; 6 más pasaron su fecha, sin informe." in read(world.lab.get_absolute_url())


def test_a_closed_period_says_it_from_the_fields_that_it_always_had(world: SimpleNamespace, at: datetime) -> None:
    (period,) = actions.lay_periods(plan=world.plan, spans=[HALF], actor=world.coordination, at=at)
    leaf = worlds.milestone(world.lab, "Reglas")
    closed = actions.close_period(period=period, reason="Nadie informó.", actor=world.coordination, at=DUE)
    worlds.report(leaf, "not-started", world.liaison, DUE + timedelta(days=1), note="Falta la firma.")

    text = read_claims(reverse("tracking:period", args=["nl", world.plan.public_id, world.plan.slug, period.public_id]))
    assert f"{leaf.title} {WORDS}" in text
    assert WRONG.findall(text) == []
    assert "unreported" not in closed.document
    (moved,) = tracking.compare_snapshots(closed.body, tracking.snapshot_of(period, at=DUE)).milestones
    assert [one[1:] for one in moved.column_changes] == [(WORDS, "No iniciado, atrasado")]


def test_the_api_keeps_its_values_and_adds_a_field(world: SimpleNamespace, at: datetime) -> None:
    told, quiet, coming = (worlds.milestone(world.lab, one) for one in ("Reglas", "Directorio", "Convenios"))
    worlds.report(told, "not-started", world.liaison, at, note="Falta la firma.")

    rows = [Client().get(f"/api/v1/milestones/{one.public_id}").json() for one in (told, quiet, coming)]

    assert {(one["status"], one["status_name"]) for one in rows} == {("not-started", "No iniciado")}
    assert [(one["is_late"], one["is_late_unreported"]) for one in rows] == [
        (True, False),
        (True, True),
        (False, False),
    ]


@pytest.mark.postgres
@pytest.mark.parametrize("status", ["not-started", "in-progress", "stuck", "incomplete"])
def test_keeping_quiet_ranks_worse_than_any_report(world: SimpleNamespace, at: datetime, status: str) -> None:
    places = [found_place(world, name, at, MISSED) for name in ("Colima", "Sonora")]
    steps = [Milestone.objects.get(commitment__plan__jurisdiction=one) for one in places]
    body = world.institutions.culture
    for one in steps:
        Party.objects.create(commitment=one.commitment, section="government", role="lead", institution=body, name="C")

    for quiet, honest in permutations(steps):
        Standing.objects.all().delete()
        Standing.objects.create(milestone=honest, status=status, is_confirmed=True)
        StateTally.objects.all().delete()
        counted, word = tally.catch_up(at), words_of([body], at=at)[body.pk]
        verdicts = tracking.verdicts_of([one.commitment for one in steps], at=at).values()
        worst_first = {
            "commitments": [one.commitment.pk for one in tracking.sort_by_delay(verdicts)],
            "steps": [one.commitment_id for one in tracking.late_milestones(at=at)],
            "an institution's commitments": [one.commitment.pk for one in word.stakes],
            "its milestones": [one.commitment.pk for one in word.late],
            "places": [one.first[0] for one in cloth.find_places()],
            "all that is late": list(late.find_late(counted)),
            "the recent first": list(late.find_late(counted, orden="reciente")),
        }
        for name, keys in worst_first.items():
            assert keys.index(quiet.commitment_id) < keys.index(honest.commitment_id), name
        assert {(one.is_kept, one.delay) for one in verdicts} == {(False, 132)}
        assert {one.dye for one in cloth.sum_states(counted).values()} == {"most-late"}


def test_hiding_a_late_end_does_not_improve_punctuality(world: SimpleNamespace, at: datetime) -> None:
    url = reverse("tracking:commitment_workload", args=["nl", world.lab.public_id, world.lab.slug])
    worlds.finish(worlds.milestone(world.lab, "Convenios"), world.liaison, world.coordination, at)
    assert " 1 de 3 " in read(url)

    worlds.finish(worlds.milestone(world.lab, "Reglas"), world.liaison, world.coordination, at)
    assert " 1 de 3 " in read(url)
