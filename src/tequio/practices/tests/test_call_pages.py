"""A call for practices…"""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from io import BytesIO
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.db import connection
from django.test import Client
from icalendar import Calendar

from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.paper.pdf import read_pages
from tequio.people.models import Jurisdiction
from tequio.people.tests import worlds as people
from tequio.practices import actions, events, queries
from tequio.practices.applications.slots import list_duties
from tequio.practices.models import Call
from tequio.practices.tests import worlds
from tequio.practices.tests.worlds import browse, locate
from tequio.record import guard, keeper
from tequio.record.actions import record
from tequio.record.queries import entries_of

pytestmark = pytest.mark.django_db
SECOND, WEEK = timedelta(seconds=1), timedelta(days=7)


def fill_call(world: SimpleNamespace, **more: str) -> Any:
    """Send the form of a new call with its defaults, and what has none."""
    client, url = browse(world.coordination), f"/{world.jurisdiction.slug}/reconocimientos/nuevo/"
    typed = {one.name: one.value() for one in client.get(url).context["form"] if one.value() is not None}
    typed |= {
        "title": "Premio 2020",
        "convener": world.institutions.culture.pk,
        "objective": "Compartir.",
        "contact": "Oficina",
    }
    typed |= {
        "bases": "1. Una base.\r\n\r\n2) Otra #base <b>.",
        "opens_at": "2019-12-01",
        "closes_at": "2020-02-07",
        "results_by": "2020-03-06",
    }
    return client.post(url, typed | more)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("zone", "hour", "name"),
    [("America/Tijuana", 8, "noroeste"), ("America/Mexico_City", 6, "centro"), ("America/Cancun", 5, "sureste")],
)
def test_takes_its_last_second_whole_and_not_the_next(zone: str, hour: int, name: str) -> None:
    december, midnight = datetime(2019, 12, 2, tzinfo=UTC), datetime(2020, 2, 8, hour, tzinfo=UTC)
    world = people.place(december, slug="nl", name="Lugar", level="state", time_zone=zone)
    with clock.frozen(december):
        fill_call(world)
        call = Call.objects.get()
        browse(world.coordination).post(locate("publish_call", call))
    client, came = browse(world.citizen), []

    for early in (1000, 1, 0):
        draft = worlds.drafted(call, world.citizen, december)
        with clock.frozen(midnight - timedelta(milliseconds=early)):
            answer = client.post(locate("submit_application", draft), follow=True)
        draft.refresh_from_db()
        came.append((answer.status_code, draft.folio))
        assert f"7 de febrero de 2020 a las 23:59{':59' if early else ''}, hora del {name}" in answer.text

    assert came == [(200, "P-0001"), (200, "P-0002"), (403, "")]


def test_says_the_same_on_its_page_on_paper_and_in_a_calendar(client: Client) -> None:
    december = datetime(2019, 12, 2, tzinfo=UTC)
    world = people.nuevo_leon(december)
    with clock.frozen(december):
        fill_call(world, guide_title="Guía proactiva", guide_url="guia.example/1", tolerance="10 %")
    call = Call.objects.get()
    assert client.get(call.get_absolute_url()).status_code == client.get(locate("call_pdf", call)).status_code == 404
    assert [one.url for one in list_duties(world.liaison, december)] == [call.get_absolute_url()]
    actions.WORKFLOW.publish(item=call, actor=world.liaison, at=december)

    page = client.get(call.get_absolute_url()).text
    paper = " ".join(" ".join(read_pages(BytesIO(client.get(locate("call_pdf", call)).content))).split())
    closing, *days = Calendar.from_ical(client.get(locate("call_calendar", call)).content).walk("VEVENT")

    for words in (
        "7 de febrero de 2020 a las 23:59, hora del centro",
        "No habrá prórroga",
        "1 de enero de 2015 y el 31 de diciembre de 2019",
        "700 caracteres",
        "10 por ciento",
        "https://guia.example/1",
        "ganadoras: 3",
    ):
        assert (words in page, words in paper) == (True, True), words
    assert '<li id="base-2">Otra #base &lt;b&gt;.</li>' in page
    assert "Otra #base <b>." in paper
    assert closing.decoded("dtend") == datetime(2020, 2, 8, 5, 59, 59, tzinfo=UTC)
    assert [str(one.decoded("dtstart")) for one in days] == ["2019-12-01", "2020-03-06"]


@pytest.mark.slow
def test_refuses_a_calendar_that_cannot_be(at: datetime) -> None:
    world = people.nuevo_leon(at)
    wrong = {
        "closes_at": "2019-11-30",
        "opens_at": "0001-01-01",
        "results_by": "2020-02-06",
        "jury_by": "2020-04-01",
        "began_until": "2001-01-01",
        "bases": "1.",
        "guide_url": "ftp://guia.example/",
    }

    for name, value in wrong.items():
        assert list(fill_call(world, **{name: value}).context["form"].errors) == [name]
    with pytest.raises(Refused, match="ya pasó"):
        actions.WORKFLOW.publish(item=worlds.draft(world, at), actor=world.coordination, at=at + 5 * WEEK)


def test_is_corrected_in_its_words_and_never_in_its_rules(at: datetime) -> None:
    world = worlds.open_call(at)
    call, by = world.call, {"reason": "Errata.", "actor": world.coordination, "at": at}

    for values in ({"closes_at": call.closes_at + SECOND}, {"is_extensible": True}, {"winners": 4}, {"tolerance": 5}):
        with pytest.raises(Refused, match="ya se publicaron y no se pueden cambiar"):
            actions.change_call(call=call, values=values, **by)
    with pytest.raises(Denied, match="Nadie puede"):
        actions.extend_call(call=call, closes_at=call.closes_at + SECOND, **by)
    client = browse(world.coordination)
    typed = {one.name: one.value() or "" for one in client.get(locate("change_call", call)).context["form"]}
    typed |= {"title": "Otro", "reason": "Errata.", "closes_at": "2030-01-01"}
    shown = client.post(locate("change_call", call), typed, follow=True).text

    assert ("Errata." in shown, call.closing in shown) == (True, True)
    assert client.post(locate("change_call", call), typed | {"title": "A destiempo"}).status_code == 422


@pytest.mark.postgres
def test_is_not_extended_by_a_zone_a_column_or_publishing_again(at: datetime, client: Client) -> None:
    world = worlds.open_call(at)
    call, late = world.call, world.call.closes_at + SECOND
    draft, by = worlds.drafted(call, world.citizen, at), {"call": call, "actor": world.coordination, "at": at}
    Jurisdiction.objects.update(time_zone="America/Tijuana")
    Call.objects.update(closes_at=late + WEEK, is_extensible=True, state="draft", time_zone="America/Tijuana")
    actions.WORKFLOW.publish(item=call, actor=world.coordination, at=at)
    Call.objects.update(state="published")

    with clock.frozen(late):
        assert browse(world.citizen).post(locate("submit_application", draft)).status_code == 403
        assert f"cerró el {call.closing}" in client.get(call.get_absolute_url()).text
    with pytest.raises(Denied):
        actions.extend_call(closes_at=late + 2 * WEEK, reason="Sí.", **by)
    assert entries_of(call.urn).count() == 1
    assert actions.change_call(values={"title": "Otro"}, reason="Errata.", **by).closes_at == call.closes_at


@pytest.mark.postgres
def test_is_not_extended_by_a_rewritten_or_an_added_entry(at: datetime, settings: Any, tmp_path: Path) -> None:
    settings.LOG_ORIGIN, settings.LOG_ROOT, settings.KEYS_ROOT = "log.example/b", tmp_path / "log", tmp_path / "keys"
    world = worlds.open_call(at)
    call, late = world.call, world.call.closes_at + SECOND
    keeper.settle(at=at)
    entry = entries_of(call.urn).get()
    extension = events.CallExtended(tenant=entry.tenant, subject=call.urn, closes_at=(late + WEEK).isoformat(), text="")
    record(extension, actor=world.coordination, at=at)
    forged = bytes(entry.entry).replace(b'"is_extensible":false', b'"is_extensible":true')
    assert forged != bytes(entry.entry)
    with guard.suspend(connection):
        entries_of(call.urn).filter(pk=entry.pk).update(entry=forged)

    assert queries.find_phase(call, late) == "closed"


@pytest.mark.slow
@pytest.mark.postgres
def test_that_allows_it_is_extended_in_public_until_it_closes(at: datetime, client: Client) -> None:
    world = people.nuevo_leon(at)
    call = worlds.published(world, at, is_extensible=True)
    worlds.drafted(call, world.citizen, at)
    convener, url = browse(world.coordination), locate("extend_call", call)
    typed = {"closes_at": "2023-07-20", "closes_time": "18:00", "results_by": "2023-08-30", "reason": "Hubo un apagón."}

    with clock.frozen(call.closes_at + SECOND):
        assert convener.post(url, typed).status_code == 403
    with clock.frozen(at):
        assert convener.post(url, typed | {"closes_at": "2023-07-01"}).status_code == 422
        assert 'name="until_20231207"' in convener.post(url, typed | {"closes_at": "2023-12-07"}).text
        assert "a quienes se avisará: 1." in convener.get(url).text
        assert convener.post(url, typed).status_code == 302
    drain()

    assert f"{call.closing}: Hubo un apagón." in client.get(call.get_absolute_url()).text
    assert [
        "Cierra el 20 de julio de 2023 a las 18:00" in one.body
        for one in mail.outbox
        if one.to == [world.citizen.user.email]
    ] == [True]
    assert worlds.submitted(call, world.citizen, call.closes_at + WEEK).folio == "P-0001"
    assert queries.write_rules(Call.objects.get()) == queries.write_rules(call)


def test_takes_nothing_before_it_opens_or_once_it_is_cancelled(at: datetime) -> None:
    world = people.nuevo_leon(at)
    call = worlds.published(world, at, opens_at=at + SECOND)
    with pytest.raises(Denied, match="abre el"):
        worlds.drafted(call, world.citizen, at)

    actions.cancel_call(call=call, reason="Sin jurado.", actor=world.coordination, at=at)
    Call.objects.update(state="published")

    with pytest.raises(Denied, match="canceló"):
        worlds.drafted(call, world.citizen, at + WEEK)


def test_that_is_unusually_long_is_asked_about_before_it_is_saved(at: datetime) -> None:
    world, far = people.nuevo_leon(at), {"closes_at": "2020-07-02", "results_by": "2020-08-06"}

    asked = fill_call(world, **far)

    assert ("214 días" in asked.text, 'name="until_20200702"' in asked.text, Call.objects.count()) == (True, True, 0)
    assert fill_call(world, **far, until_20200702="on").status_code == 302
