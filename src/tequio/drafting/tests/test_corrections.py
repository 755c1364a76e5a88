"""A slip in a public document is asked about, or put right in the open."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.drafting import actions, queries
from tequio.drafting.tests import worlds
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.notices import actions as notices
from tequio.notices import queries as news
from tequio.people.tests import worlds as places
from tequio.record import queries as record

pytestmark = pytest.mark.postgres
SPANISH = {"accept-language": "es-mx"}


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    with clock.frozen(at):
        yield places.nuevo_leon(at)


def client_of(actor: Any) -> Client:
    client = Client()
    client.force_login(actor.user)
    return client


def test_a_long_review_is_asked_about_in_words_and_days(world, at) -> None:
    document = worlds.issued(world, at)
    url = document.address("open_review")

    with clock.frozen(datetime(2026, 12, 31, 18, tzinfo=UTC)):
        client = client_of(world.coordination)
        asked = client.post(url, {"closes_on": "2027-12-01"}, headers=SPANISH)
        assert "Son 335 días, hasta el 1 de diciembre de 2027" in asked.text
        assert "¿Quisiste decir el 12 de enero de 2027?" in asked.text
        assert client.post(url, {"closes_on": "2027-11-01", "until_20271201": "on"}).status_code == 422
        assert worlds.again(document).phase == "draft"
        assert client.post(url, {"closes_on": "2027-12-01", "until_20271201": "on"}).status_code == 302

    assert worlds.again(document).closes_on == date(2027, 12, 1)


def test_a_long_review_is_shortened_in_the_open_and_followers_are_told(world, client, at) -> None:
    document, keeper = worlds.in_review(world, at), client_of(world.coordination)
    usual, url = document.closes_on, document.address("shorten")
    assert url not in keeper.get(document.address("workbench")).text
    assert keeper.get(url).status_code == 403
    by = {"document": document, "actor": world.coordination, "at": at}
    actions.change_phase(phase="review", closes_on=date(2023, 12, 7), **by)
    follow = notices.follow(subject=document.urn, rhythm="daily", language="es", actor=world.liaison, at=at)

    assert url in keeper.get(document.address("workbench")).text
    assert "1 persona sigue" in keeper.get(url, headers=SPANISH).text
    assert keeper.post(url, {"closes_on": usual.isoformat(), "reason": "Se erró el mes."}).status_code == 302

    assert worlds.again(document).closes_on == queries.thread_of(document).deadline == usual
    shown = client.get(document.get_absolute_url(), headers=SPANISH).text
    assert "7 de diciembre de 2023" in shown
    assert "Se erró el mes." in shown
    newest = record.entries_of(document.urn).first()
    told, _more = news.news_of(follow.reader, after=newest.pk - 1, until=newest.pk)
    assert (newest.type, [len(one.lines) for one in told]) == ("drafting.phase-shortened", [1])


def test_people_keep_the_usual_days_and_no_last_day_is_in_the_past(world, at) -> None:
    document = worlds.in_review(world, at)
    usual, later = document.closes_on, at + timedelta(days=40)
    by = {"document": document, "actor": world.coordination}
    actions.change_phase(phase="review", closes_on=date(2023, 12, 7), at=at + timedelta(days=5), **by)

    for day, reason, when in (
        (usual - timedelta(days=1), "Error.", at + timedelta(days=6)),
        (later.date() - timedelta(days=1), "Error.", later),
        (date(2023, 12, 7), "Error.", later),
        (later.date(), " ", later),
    ):
        with pytest.raises(Refused):
            actions.shorten_phase(closes_on=day, reason=reason, at=when, **by)
    with pytest.raises(Denied):
        actions.shorten_phase(document=document, closes_on=usual, reason="Error.", actor=world.liaison, at=at)

    assert actions.shorten_phase(closes_on=usual, reason="Error.", at=at + timedelta(days=6), **by).closes_on == usual
