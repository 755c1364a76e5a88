"""In the bank of practices…"""

from __future__ import annotations

import csv
import hashlib
import re
from datetime import datetime, timedelta
from io import BytesIO, StringIO
from types import SimpleNamespace
from typing import Any

import pikepdf
import pytest
from django.core import mail
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.jobs import worker
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.policy import Denied, Refused
from tequio.people import actions as directory
from tequio.people.models import Relay
from tequio.people.tests import worlds as people
from tequio.plans.actions import load_reference, publish_commitment, publish_plan
from tequio.plans.tests import worlds as plans
from tequio.practices.bank import actions, queries, slots
from tequio.practices.bank.models import PracticeSheet
from tequio.practices.bank.vocab import MOST_PER_DAY, MOST_PER_HOUR, MOST_WAITING
from tequio.practices.tests import worlds_bank as worlds
from tequio.record import queries as record
from tequio.replay.papers import read_letters

BANK = "/nl/banco-de-practicas/"
MESSAGE = {"sender": "curiosa@otra.example", "text": "¿Cuánto tardaron?"}
pytestmark = pytest.mark.django_db


@pytest.fixture
def world(at: datetime) -> SimpleNamespace:
    return people.nuevo_leon(at)


def browse(who: Any = None) -> Client:
    client = Client()
    if who:
        client.force_login(who.user)
    return client


def read(address: str, who: Any = None) -> str:
    return browse(who).get(address).content.decode()


def read_rows(query: str = "", address: str = "/nl/banco-de-practicas.csv") -> list[dict[str, str]]:
    return list(csv.DictReader(StringIO(read(f"{address}?{query}").lstrip("\ufeff"))))


def is_as_recorded(sheet: PracticeSheet) -> bool:
    served = Client().get(sheet.address("text", sheet.slug)).content
    return hashlib.sha256(served).hexdigest().encode() in bytes(record.entries_of(sheet.urn)[0].entry)


@pytest.mark.postgres
def test_an_institution_adds_corrects_and_withdraws_a_practice_outside_a_call(world: SimpleNamespace) -> None:
    client, said = browse(world.liaison), worlds.WORDS | {"institution": world.institutions.culture.pk}
    client.post(f"{BANK}nueva/", said)
    sheet = PracticeSheet.objects.get()
    assert (Client().get(sheet.get_absolute_url()).status_code, read_rows()) == (404, [])
    assert [one.url for one in slots.list_duties(world.liaison, now())] == [sheet.get_absolute_url()]

    client.post(sheet.address("publish"))
    change = said | {"cost": "=1+1 <b>pesos", "reason": "Faltaba el costo.", "revision": 1}
    assert client.post(sheet.address("change"), change).status_code == 302
    assert client.post(sheet.address("change"), change | {"cost": "Otro"}).status_code == 422

    assert "=1+1 &lt;b&gt;pesos" in read(sheet.get_absolute_url())
    assert read_rows()[0]["cost"] == "'=1+1 <b>pesos"
    assert is_as_recorded(sheet)
    client.post(sheet.address("withdraw"), {"reason": "Ya no opera."})
    shown = read(sheet.get_absolute_url())
    assert ("Ya no opera." in shown, "pesos" in shown, read_rows()) == (True, False, [])
    assert {Client().get(sheet.address(one, sheet.slug)).status_code for one in ("text", "pdf")} == {404}


def test_nobody_writes_in_the_name_of_another_institution(world: SimpleNamespace, at: datetime) -> None:
    other = {"institution": world.institutions.participation}
    with pytest.raises(Denied):
        worlds.draft(world, at, **other)
    for actor in (world.liaison, world.other_liaison):
        with pytest.raises(Denied):
            actions.WORKFLOW.change(item=worlds.draft(world, at), values=other, actor=actor, at=at)


@pytest.mark.postgres
@pytest.mark.parametrize(
    ("more", "field"),
    [
        ({"title": " \u202e"}, "title"),
        ({"title": "a" * 201}, "title"),
        ({"link": "javascript:alert(1)"}, "link"),
        ({"author": "Y otra"}, "institution"),
        (worlds.ELSEWHERE | {"commitment_url": ""}, "commitment"),
        (worlds.ELSEWHERE | {"relation": ""}, "relation"),
        (worlds.ELSEWHERE | {"scope": "country"}, "scope"),
        (worlds.PROACTIVE, "progress"),
        (worlds.PROACTIVE | {"progress": "published"}, "link"),
        (worlds.PROACTIVE | {"pledged": "ninguna"}, "pledged"),
    ],
)
def test_what_is_wrong_is_refused_at_its_field(world: SimpleNamespace, at: datetime, more: Any, field: str) -> None:
    with pytest.raises(Refused) as refusal:
        worlds.draft(world, at, **more)

    assert (refusal.value.field, PracticeSheet.objects.count()) == (field, 0)


@pytest.mark.slow
@pytest.mark.postgres
def test_filters_and_words_of_both_languages_find_a_practice(world: SimpleNamespace, at: datetime) -> None:
    worlds.published(world, at)
    tags = ["equality", "gender", "groups"]
    sheet = worlds.published(world, at, title="Jardín", components=["innovation"], tags=tags, scope="state")
    actions.translate_sheet(sheet=sheet, values={"title": "Garden"}, actor=world.liaison, at=at)

    for query in ("text=JARDIN", "text=garden", "component=innovation", *(f"tag={one}" for one in tags), "scope=state"):
        assert [(one["title"], one["title_en"]) for one in read_rows(query)] == [("Jardín", "Garden")], query


@pytest.mark.postgres
def test_what_nobody_translated_or_what_changed_since_is_shown_as_spanish(world: SimpleNamespace, at: datetime) -> None:
    sheet = worlds.published(world, at)
    address = f"{sheet.get_absolute_url()}?idioma=en"
    english = {"title": "Open playbill", "objective": "To tell the price.", "cost": "Nothing more.", "revision": 1}
    browse(world.liaison).post(sheet.address("translate"), english)
    assert 'lang="en">Nothing more.' in read(address)
    assert "shown in Spanish" not in read(address)

    actions.WORKFLOW.change(item=sheet, values={"cost": "Mil pesos."}, reason="Subió.", actor=world.liaison, at=at)

    shown, paper = read(address), Client().get(sheet.address("pdf", sheet.slug), {"idioma": "en"}).content
    assert all(
        one in shown for one in ("What it cost", 'lang="es">Mil pesos.', "shown in Spanish", "To tell the price.")
    )
    assert "Nothing more." not in shown + read("/api/v1/practices")
    assert "Nothing more." in read(sheet.address("translate"), world.liaison)
    assert "whatitcostmilpesos" in read_letters(paper)
    with pikepdf.open(BytesIO(paper)) as opened:
        assert {
            str(one.Lang)[:2] for one in opened.objects if isinstance(one, pikepdf.Dictionary) and "/Lang" in one
        } == {"en", "es"}


@pytest.mark.slow
@pytest.mark.postgres
def test_a_question_and_its_answer_travel_without_either_address(world: SimpleNamespace, at: datetime) -> None:
    sheet, hers = worlds.published(world, at), world.liaison.user.email
    worker.drain()
    mail.outbox.clear()
    Client().post(sheet.address("ask"), MESSAGE)
    worker.drain()
    (question,) = mail.outbox
    Client().post(re.findall(r"/nl/\S+", str(question.body))[0], {"text": "Dos meses."})
    worker.drain()

    answer = mail.outbox[1]
    assert (question.to, answer.to) == ([hers], [MESSAGE["sender"]])
    assert "Dos meses." in answer.body
    assert MESSAGE["sender"] not in question.message().as_string()
    assert hers not in answer.message().as_string() + read(sheet.get_absolute_url()) + read("/api/v1/practices")
    directory.sweep_directories(jurisdiction=world.jurisdiction, actor=SYSTEM, at=now() + timedelta(days=31))
    assert not Relay.objects.exists()
    browse(world.liaison).post(sheet.address("contact"))
    assert Client().post(sheet.address("ask"), MESSAGE).status_code == 403


@pytest.mark.slow
def test_neither_one_visitor_nor_many_flood_a_mailbox(world: SimpleNamespace, at: datetime) -> None:
    address = worlds.published(world, at).address("ask")
    assert Client().post(address, MESSAGE | {"website": "x"}).status_code == 422
    *_sent, last = [Client().post(address, MESSAGE) for _n in range(MOST_PER_HOUR + 1)]
    assert (last.status_code, Relay.objects.count()) == (429, MOST_PER_HOUR)
    assert MESSAGE["text"] in last.content.decode()

    for n in range(MOST_PER_DAY):
        Client(REMOTE_ADDR=f"192.0.2.{n + 1}").post(address, MESSAGE)

    assert Relay.objects.count() == MOST_PER_DAY


def test_a_copy_counts_once_it_is_accepted_and_only_once(world: SimpleNamespace, at: datetime) -> None:
    sheet, chief = worlds.published(world, at), browse(world.coordination)
    for name in ("Casa del Teatro", "CASA  DEL TEATRO"):
        Client().post(sheet.address("copy"), worlds.COPY | {"organisation": name})
    assert "Linares" not in read(sheet.get_absolute_url()) + read("/api/v1/practices")
    assert (read_rows()[0]["copied"], len(slots.list_duties(world.coordination, at))) == ("0", 1)

    for one in sheet.copies.all():
        chief.post(sheet.address("accept", one.public_id))

    assert "Casa del Teatro, Linares" in read(sheet.get_absolute_url())
    assert (read_rows()[0]["copied"], is_as_recorded(sheet)) == ("1", True)
    for one in sheet.copies.all():
        chief.post(sheet.address("erase", one.public_id))
    assert (read_rows()[0]["copied"], is_as_recorded(sheet), slots.list_duties(world.coordination, at)) == (
        "0",
        True,
        [],
    )


@pytest.mark.slow
def test_only_so_many_copies_wait(world: SimpleNamespace, at: datetime) -> None:
    sheet = worlds.published(world, at)
    for _n in range(MOST_WAITING):
        worlds.tell_copy(sheet, at)

    with pytest.raises(Refused, match="Demasiados"):
        worlds.tell_copy(sheet, at)


@pytest.mark.slow
@pytest.mark.postgres
def test_the_country_counts_the_local_practices_that_take_up_its_commitments(at: datetime) -> None:
    country = people.mexico(at)
    load_reference(actor=SYSTEM, at=at)
    by: dict[str, Any] = {"actor": country.coordination, "at": at}
    publish_commitment(commitment=plans.lab(country, publish_plan(plan=plans.plan(country, at), **by), at), **by)
    state = people.place(
        at, slug="nl", name="Nuevo León", level="state", time_zone="America/Monterrey", parent=country.jurisdiction
    )
    cited = queries.national_commitments().get()
    worlds.published(state, at, scope="municipality", relation="complements", commitment=cited)
    worlds.published(state, at, **worlds.ELSEWHERE)
    worlds.draft(state, at, **worlds.ELSEWHERE)
    worlds.published(state, at)

    assert queries.count_replications(country.jurisdiction) == {"replicates": 1, "complements": 1}
    assert [one["national"] for one in read_rows(address="/mexico/replicas-locales.csv")] == [
        cited.title,
        "Gasto abierto",
    ]
    shown = read("/mexico/replicas-locales/")
    assert all(one in shown for one in (cited.get_absolute_url(), "https://plan.example/3", 'num">2</p>'))


@pytest.mark.slow
def test_many_practices_cost_the_queries_of_one(world: SimpleNamespace, at: datetime) -> None:
    def count_queries(more: int) -> int:
        for _n in range(more):
            actions.accept_copy(
                copy=worlds.tell_copy(worlds.published(world, at, **worlds.ELSEWHERE), at),
                actor=world.coordination,
                at=at,
            )
        client = browse(world.citizen)
        client.get(BANK)
        with CaptureQueriesContext(connection) as asked:
            for address in (BANK, "/nl/banco-de-practicas.csv", "/nl/replicas-locales/", "/api/v1/practices"):
                assert client.get(address).status_code == 200
        return len(asked)

    assert count_queries(1) >= count_queries(12)
