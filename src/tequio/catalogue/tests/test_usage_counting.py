"""Use is counted by dataset and day without a write in any request; reuses are public once they are accepted."""

from __future__ import annotations

import csv
from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from threading import Thread
from types import SimpleNamespace
from unittest.mock import patch

import pytest
from django.db import OperationalError, connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_usage import propose
from tequio.catalogue.usage import actions, counters, queries
from tequio.catalogue.usage.models import Reuse, UseDay
from tequio.catalogue.usage.vocab import MOST_PER_HOUR
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.tests import worlds as places
from tequio.record import queries as record

AT = datetime(2024, 6, 30, 18, 0, tzinfo=UTC)
START_WRITER = counters._start_writer
pytestmark = pytest.mark.django_db


@pytest.fixture
def world() -> Iterator[SimpleNamespace]:
    counters.write_counts()
    world = places.nuevo_leon(AT)
    world.dataset = worlds.published(world, AT)
    world.here = f"/nl/datos/{world.dataset.public_id}"
    with clock.frozen(AT):
        yield world


def counted() -> list[tuple[date, int, int, int, int]]:
    counters.write_counts()
    return list(UseDay.objects.order_by("day").values_list("day", "views", "downloads", "queries", "calls"))


@pytest.mark.slow
def test_each_kind_of_use_is_counted_and_no_request_writes(world: SimpleNamespace, client: Client) -> None:
    api = f"/api/v1/datasets/{world.dataset.public_id}"
    with CaptureQueriesContext(connection) as asked:
        client.get(world.dataset.get_absolute_url())
        client.get(f"{world.here}/v1/")
        b"".join(client.get(f"{world.here}/v1/datos.csv"))
        client.get(f"{world.here}/v1/tabla/?agrupar=tema")
        tag = client.get(api)["ETag"]
        client.get(api)  # remembered
        assert client.get(api, headers={"If-None-Match": tag}).status_code == 304

    assert [one for one in asked if "useday" in one["sql"] and not one["sql"].startswith("SELECT")] == []
    assert counted() == [(date(2024, 6, 30), 2, 1, 1, 3)]


@pytest.mark.slow
def test_crawlers_heads_misses_and_drafts_do_not_count(world: SimpleNamespace, client: Client) -> None:
    client.get(f"{world.here}/v1/", headers={"User-Agent": "Mozilla/5.0 (compatible; Googlebot/2.1)"})
    client.head(f"{world.here}/v1/")
    client.get(f"{world.here}/v9/")
    client.force_login(world.liaison.user)
    assert client.get(worlds.draft(world, AT).get_absolute_url()).status_code == 200

    assert counted() == []


@pytest.mark.postgres
def test_days_are_those_of_the_place_and_the_file_sums_months(world: SimpleNamespace, client: Client) -> None:
    for hours in (0, 11, 12, 13, 40):  # midnight in Monterrey is twelve hours later
        with clock.frozen(AT + timedelta(hours=hours)):
            counters.count_use(world.dataset.public_id, "downloads")
        counters.write_counts()

    rows = csv.DictReader(client.get("/nl/datos/uso.csv").content.decode("utf-8-sig").splitlines())

    assert [(day.day, downloads) for day, _views, downloads, *_more in counted()] == [(30, 2), (1, 2), (2, 1)]
    assert [(one["month"], one["downloads"]) for one in rows] == [("2024-07", "3"), ("2024-06", "2")]
    assert client.get("/nl/datos/uso/?mes=2024-07").context["sums"][1][1] == 3
    assert client.get("/nl/datos/uso/?mes=nunca").context["sums"][1][1] == 5
    assert [count for _kind, count in queries.describe_use(world.dataset, AT + timedelta(days=1))["sums"]] == [2]


def test_threads_and_a_failing_database_lose_nothing(world: SimpleNamespace) -> None:
    def count() -> None:
        for _one in range(2000):
            counters.count_use(world.dataset.public_id, "views")

    threads = [Thread(target=count) for _one in range(4)]
    for one in threads:
        one.start()
    with patch.object(counters, "_sum_by_day", side_effect=OperationalError("database is locked")):
        counters.write_counts()
    for one in threads:
        counters.write_counts()
        one.join()

    assert counted()[0][1] == 8000


def test_what_waits_is_bounded(world: SimpleNamespace) -> None:
    with patch.object(counters, "MOST_HELD", 1):
        for kind in ("views", "calls", "views"):
            counters.count_use(world.dataset.public_id, kind)

    assert counted()[0][1:] == (2, 0, 0, 0)


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_counts_are_written_though_no_other_request_comes(world: SimpleNamespace) -> None:
    writers: list[Thread] = []

    def make_thread(**how: object) -> Thread:
        writers.append(Thread(**how))
        return writers[-1]

    with patch.multiple(counters, _start_writer=START_WRITER, SECONDS=0.01, Thread=make_thread):
        counters.count_use(world.dataset.public_id, "views")
        writers[0].join()

    assert UseDay.objects.get().views == 1


@pytest.mark.slow
@pytest.mark.postgres
def test_a_reuse_is_public_from_its_acceptance_until_its_removal(world: SimpleNamespace, client: Client) -> None:
    pages = (f"{world.here}/uso/", "/nl/datos/uso/", world.dataset.get_absolute_url())
    sent = {"title": "<b>Mapa</b> de preguntas", "url": "app.example/mapa", "kind": "application"}
    assert client.post(f"{world.here}/uso/nuevo/", sent).status_code == 302
    reuse = Reuse.objects.get()

    def is_shown() -> list[bool]:
        return ["&lt;b&gt;Mapa&lt;/b&gt; de preguntas" in Client().get(one).text for one in pages]

    assert is_shown() == [False] * 3
    waiting = [
        len(queries.reuses_to_decide(one, AT)) for one in (world.liaison, world.coordination, world.other_liaison)
    ]
    assert waiting == [1, 1, 0]
    with pytest.raises(Denied):
        actions.accept_reuse(reuse=reuse, actor=world.other_liaison, at=AT)
    for _twice in range(2):
        actions.accept_reuse(reuse=reuse, actor=world.liaison, at=AT)
    assert (is_shown(), queries.reuses_to_decide(world.liaison, AT)) == ([True] * 3, [])
    for _twice in range(2):
        actions.remove_reuse(reuse=reuse, actor=world.coordination, at=AT)
    assert is_shown() == [False] * 3
    facts = [bytes(one.entry) for one in record.entries_of(world.dataset.urn) if "reuse" in one.type]
    assert (len(facts), any(b"Mapa" in one or b"app.example" in one for one in facts)) == (2, False)


def test_what_is_no_reuse_is_refused(world: SimpleNamespace) -> None:
    propose(world, world.dataset, AT)
    for wrong in ({}, {"url": "javascript:alert(1)"}, {"url": "ftp://a.example/"}, {"title": "\u202e"}, {"kind": "x"}):
        with pytest.raises(Refused) as refusal:
            propose(world, world.dataset, AT, **wrong)
        assert refusal.value.field == next(iter(wrong), "url")
    with patch.object(actions, "MOST_WAITING", 1), pytest.raises(Refused):
        propose(world, world.dataset, AT, url="https://otro.example/")


@pytest.mark.postgres
def test_a_visitor_who_sends_many_waits_and_keeps_what_was_typed(world: SimpleNamespace, client: Client) -> None:
    for number in range(MOST_PER_HOUR + 1):
        sent = {"title": f"Nota {number}", "url": f"https://diario.example/{number}", "kind": "story"}
        answer = client.post(f"{world.here}/uso/nuevo/", sent)

    assert (answer.status_code, Reuse.objects.count()) == (429, MOST_PER_HOUR)
    assert f"Nota {MOST_PER_HOUR}" in answer.text
