"""A visitor's page is remembered until it changes, and never shown to anybody else's eyes."""

from __future__ import annotations

import gzip
import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache import caches
from django.db import connection
from django.http import HttpResponse
from django.middleware.csrf import get_token
from django.test import Client
from django.test.utils import CaptureQueriesContext
from pytest_django.fixtures import DjangoAssertNumQueries

from tequio.kit import clock
from tequio.kit.slot import unused_apps
from tequio.people.models import Jurisdiction
from tequio.plans.tests import worlds
from tequio.tracking import actions

pytestmark = pytest.mark.one_database


@pytest.fixture
def memory(settings: Any) -> Iterator[Any]:
    settings.CACHES = {**settings.CACHES, "pages": {"BACKEND": "tequio.kit.cache.BoundedCache"}}
    caches["pages"].clear()
    yield caches["pages"]
    caches["pages"].clear()


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    with clock.frozen(at):
        yield worlds.nuevo_leon(at)


def test_the_second_visitor_costs_almost_nothing(
    world: SimpleNamespace, memory: Any, django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    address = world.lab.get_absolute_url()
    first = Client().get(address)

    with django_assert_max_num_queries(2):  # the place, and the versions of the tables
        second = Client().get(address)

    assert second.content == first.content
    assert second.headers["Content-Type"] == first.headers["Content-Type"]
    assert "Content-Security-Policy" in second.headers


def test_a_new_fact_makes_a_new_page(world: SimpleNamespace, memory: Any, at: datetime) -> None:
    milestone = worlds.milestone(world.lab, "Inventario")
    address = milestone.get_absolute_url()
    before = Client().get(address).content

    actions.report_status(milestone=milestone, status="stuck", note="Falta el servidor", actor=world.liaison, at=at)

    after = Client().get(address).content
    assert b"Falta el servidor" not in before
    assert b"Falta el servidor" in after


@pytest.mark.slow
def test_midnight_makes_a_new_page(world: SimpleNamespace, memory: Any, at: datetime) -> None:
    address = f"/{world.jurisdiction.slug}/atrasados/"
    before = Client().get(address).content

    with clock.frozen(at + timedelta(days=400)):
        after = Client().get(address).content

    assert before != after


def test_each_language_has_its_own_page(world: SimpleNamespace, memory: Any) -> None:
    address = world.lab.get_absolute_url()

    spanish = Client(headers={"accept-language": "es-mx"}).get(address).content
    english = Client(headers={"accept-language": "en"}).get(address).content

    assert spanish != english


@pytest.mark.slow
def test_an_officer_sees_her_own_page_and_leaves_none_behind(world: SimpleNamespace, memory: Any) -> None:
    address = worlds.milestone(world.lab, "Inventario").get_absolute_url()
    officer = Client()
    officer.force_login(world.liaison.user)

    hers = officer.get(address).content
    theirs = Client().get(address).content

    assert b'id="report"' in hers
    assert b'id="report"' not in theirs


def test_a_page_that_is_not_there_is_not_remembered(world: SimpleNamespace, memory: Any, at: datetime) -> None:
    address = f"/{world.jurisdiction.slug}/hitos/0000000000-nada/"

    assert Client().get(address).status_code == 404
    assert Client().get(address).status_code == 404


def test_a_remembered_page_has_the_content_policy_of_the_first(memory: Any, world: SimpleNamespace) -> None:
    first, again = (Client().get("/nl/") for _time in range(2))

    assert again.wsgi_request.is_remembered
    assert again["Content-Security-Policy"] == first["Content-Security-Policy"]


def test_a_remembered_page_is_compressed_once_and_only_for_who_asks(memory: Any, world: SimpleNamespace) -> None:
    first, second, third = (Client().get("/nl/", headers={"accept-encoding": "br, gzip"}) for _time in range(3))
    plain = Client().get("/nl/")

    assert second.content == third.content
    assert gzip.decompress(third.content) == gzip.decompress(first.content) == plain.content
    assert (third["Content-Encoding"], third["Content-Length"]) == ("gzip", str(len(third.content)))
    assert "Content-Encoding" not in plain
    assert all("Accept-Encoding" in one["Vary"] for one in (third, plain))


def is_cached(address: str, **headers: str) -> bool:
    return hasattr(Client(headers=headers).get(address).wsgi_request, "is_remembered")


def test_a_page_outlasts_the_hour_and_a_fact_that_it_does_not_show(world, memory, at) -> None:
    milestone = worlds.milestone(world.lab, "Inventario")
    actions.report_status(milestone=milestone, status="in-progress", note="Va", actor=world.liaison, at=at)
    assert not is_cached(world.sheet.get_absolute_url())

    actions.report_status(milestone=milestone, status="stuck", note="Falta", actor=world.liaison, at=at)

    with clock.frozen(at + timedelta(hours=2)):
        assert is_cached(world.sheet.get_absolute_url())


def test_where_a_reader_came_from_is_in_no_key_and_no_link(world, memory) -> None:
    assert "hers" not in Client().get("/nl/atrasados/?fbclid=hers&page=1&utm_source=hers").text
    assert is_cached("/nl/atrasados/?page=1&fbclid=his")


@pytest.mark.parametrize("header", ["accept", "authorization", "range", "hx_request"])
def test_who_asks_otherwise_does_not_get_the_cached_page(world, memory, header) -> None:
    assert [is_cached("/privacidad/"), is_cached("/privacidad/", **{header: "a"})] == [False, False]


@pytest.mark.parametrize(
    "spoil",
    [
        lambda request, answer: answer.set_cookie("a", "b"),
        lambda request, answer: answer.setdefault("Cache-Control", "no-store"),
        lambda request, answer: answer.setdefault("Cache-Control", "private"),
        lambda request, answer: get_token(request),
        lambda request, answer: request.session.update({"a": "b"}),
        lambda request, answer: setattr(answer, "status_code", 404),
    ],
)
def test_an_answer_for_one_visitor_is_not_shared(world, memory, monkeypatch, spoil) -> None:
    def page(request, *_args, **_context):
        spoil(request, answer := HttpResponse("hers"))
        return answer

    monkeypatch.setattr("tequio.web.views.page", page)

    assert "ETag" not in Client().get("/privacidad/")
    assert not is_cached("/privacidad/")


def ask(client: Client, address: str) -> tuple[str, set[str]]:
    """Return a page, and the apps whose tables it asked."""
    caches["pages"].clear()
    with CaptureQueriesContext(connection) as asked:
        text = re.sub(r'<input type="hidden"[^>]*>', "", client.get(address).text)
    return text, {app for one in asked for app in re.findall(r'"([a-z]+)_\w+"\.', one["sql"])}


@pytest.mark.slow
@pytest.mark.parametrize("why", ["empty", "off"])
def test_an_unused_app_is_not_asked_and_had_nothing_to_say(world, memory, client_of, monkeypatch, why) -> None:
    unused = {"agreements", "diagnostics", "forum", "lab", "outreach", "practices", "reports", "training"}
    if why == "empty":
        unused |= {"contributions", "questionnaires"}  # these cannot be switched off
    with connection.cursor() as cursor:  # whatever earlier tests committed
        for app in unused:
            cursor.execute("DELETE FROM record_tableversion WHERE name LIKE %s", [f"{app}%"])
            if why == "off":
                cursor.execute("INSERT INTO record_tableversion VALUES (%s, 1)", [f"{app}_filled"])
    Jurisdiction.objects.update(is_ogp_member=why == "empty", unused_parts=sorted(unused) if why == "off" else [])
    things = (world.plan, world.lab, world.lab.milestones.first(), world.institutions.culture)
    addresses, client = (
        ["/nl/", "/escritorio/", *(one.get_absolute_url() for one in things)],
        client_of(world.coordination),
    )

    sparing = [ask(client, one) for one in addresses]
    monkeypatch.setattr(unused_apps, "_fillers", [])

    assert [apps & unused for _text, apps in sparing] == [set()] * len(addresses)
    assert [text for text, _apps in sparing] == [ask(client, one)[0] for one in addresses]


def test_a_monitor_sees_an_edit_by_hand_after_a_minute(world, memory, client, at) -> None:
    assert world.lab.title in str(client.get("/api/v1/commitments").json())

    connection.connection.execute("UPDATE plans_commitment SET title = 'Reescrito'")

    with clock.frozen(at + timedelta(minutes=1)):
        assert "Reescrito" in client.get("/api/v1/commitments").text
