"""Anybody asks for data and supports what others asked; institutions answer; nobody learns who asked."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.catalogue.actions.datasets import WORKFLOW
from tequio.catalogue.inventory import actions, queries
from tequio.catalogue.inventory.models import Holding, Support, Want
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_inventory import draft_line, open_browser, publish_line, want_data
from tequio.contributions import actions as contributions
from tequio.kit import clock
from tequio.kit.event import BY_NAME
from tequio.kit.policy import Denied, Refused
from tequio.people import queries as people
from tequio.people.tests import worlds as places
from tequio.record import queries as record

pytestmark = pytest.mark.postgres

LIST, ASK = "/nl/datos-que-faltan/", "/nl/datos-que-faltan/pedir/"


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    with clock.frozen(at):
        yield places.nuevo_leon(at)


def standing_of(want: Want) -> Any:
    return queries.wants().values_list("standing", flat=True).get(pk=want.pk)


def facts_of(world: SimpleNamespace) -> list[Any]:
    return [one.stated for one in record.of_types(*BY_NAME, tenant=world.jurisdiction.urn)]


def owed_by(officer: Any, at: datetime) -> list[tuple[str, Any]]:
    return [(one.kind, one.due) for answer in people.duties.ask(officer, at) for one in answer]


@pytest.mark.slow
def test_a_visitor_sees_what_there_is_and_then_asks(world: SimpleNamespace, at: datetime) -> None:
    worlds.published(world, at, title="Accidentes viales")
    worlds.draft(world, at, title="Accidentes en borrador")
    publish_line(world, Holding, at, title="Bitácora de accidentes")
    draft_line(world, Holding, at, title="Accidentes en secreto")
    want_data(world, at, title="ACCIDENTE de bicicleta")
    want_data(world, at, title="Datos de los museos")
    client = Client()

    shown = client.get(ASK, {"que": "Datos de los accidentes por crucero"}).text
    sent = client.post(ASK, {"title": "Choques por crucero", "purpose": "Para mi colonia."}, follow=True)

    assert all(one in shown for one in ("Accidentes viales", "Bitácora de accidentes", "ACCIDENTE de bicicleta"))
    assert not any(one in shown for one in ("en borrador", "en secreto", "museos"))
    assert sent.redirect_chain[0][0].startswith("/aportes/")
    want = queries.wants().latest("pk")
    assert (want.title, want.purpose, want.institution) == ("Choques por crucero", "Para mi colonia.", None)
    assert want.get_absolute_url() in sent.text
    assert "Choques por crucero" in Client().get(LIST).text


def test_the_limit_of_contributions_holds_and_nothing_typed_is_lost(world: SimpleNamespace, at: datetime) -> None:
    rules = {"answer_days": 10, "most_per_hour": 1, "mail_days": 30}
    contributions.change_rules(jurisdiction=world.jurisdiction, **rules, actor=world.coordination, at=at)

    trapped = Client().post(ASK, {"title": "Compra ya", "website": "x"})
    first, second = (Client().post(ASK, {"title": one}) for one in ("Baches", "Luminarias"))

    assert (trapped.status_code, first.status_code, second.status_code) == (422, 302, 429)
    assert 'value="Luminarias"' in second.text
    support = f"{Want.objects.get().get_absolute_url()}apoyar/"
    assert [Client().post(support).status_code for _each in range(2)] == [302, 429]


@pytest.mark.slow
@pytest.mark.parametrize("how", ["hidden", "erased"])
def test_hidden_or_erased_words_vanish_and_were_never_in_the_record(
    world: SimpleNamespace, at: datetime, how: str
) -> None:
    said: dict[str, Any] = {
        "title": "Sueldo de Zutana",
        "purpose": "Vive en Zarzamora 12.",
        "email": "vecina@correo.example",
    }
    want, token = actions.want_data(jurisdiction=world.jurisdiction, **said, actor=people.Visitor(), at=at)
    assert want.contribution
    pages = [LIST, f"{LIST[:-1]}.csv", f"{LIST[:-1]}.json", "/api/v1/wants", f"/api/v1/wants/{want.public_id}"]
    pages += [want.get_absolute_url(), f"{ASK}?que=sueldo"]
    assert all("Zutana" in b"".join(Client().get(one)).decode() for one in pages)

    if how == "hidden":
        by: dict[str, Any] = {"actor": world.coordination, "at": at}
        contributions.hide_contribution(contribution=want.contribution, reason="personal-data", **by)
    else:
        by = {"actor": people.Visitor(), "at": at}
        contributions.erase_contribution(contribution=want.contribution, token=token, keeps_text=False, **by)

    read = [b"".join(Client().get(one)).decode() for one in pages]
    read += [
        str([*facts_of(world), *record.trail_of(want.urn).values(), *Want.objects.values()]),
        str(record.resolve([want.urn])),
    ]
    assert [one for one in read if "Zutana" in one or "Zarzamora" in one or "vecina@" in one] == []
    assert want.public_id not in Client().get(LIST, {"text": "Zutana"}).text
    assert Client().post(f"{want.get_absolute_url()}apoyar/").status_code == 403


@pytest.mark.slow
def test_each_supports_once_and_can_take_it_back(world: SimpleNamespace, at: datetime) -> None:
    want, newer = want_data(world, at), want_data(world, at, title="Baches")
    give, take = (f"{want.get_absolute_url()}{verb}/?de={LIST}" for verb in ("apoyar", "quitar-apoyo"))
    visitor, desk, telephone = Client(), open_browser(world.liaison), open_browser(world.liaison)

    for client in (visitor, visitor, desk, telephone):
        assert client.post(give)["Location"] == LIST
    visitor.force_login(world.monitoring.user)
    visitor.post(give)
    Client().post(take)

    assert Support.objects.count() == 2
    listed = telephone.get(LIST).text
    assert listed.index(want.public_id) < listed.index(newer.public_id)
    assert listed.count("Quitar mi apoyo") == 1
    assert [one["supports"] for one in Client().get(f"{LIST[:-1]}.json").json()["records"]] == [2, 0]
    for client in (visitor, telephone):
        client.post(take)
    assert not Support.objects.exists()


def test_supports_tell_of_nobody(world: SimpleNamespace, at: datetime) -> None:
    client = open_browser(world.liaison)

    for title in ("Baches", "Luminarias"):
        client.post(f"{want_data(world, at, title=title).get_absolute_url()}apoyar/")

    assert len(set(Support.objects.values_list("key"))) == 2
    traces = [one for want in Want.objects.all() for one in record.trail_of(want.urn)]
    assert len({one.actor for one in traces if ":visitor:" in one.actor}) == 2


@pytest.mark.slow
def test_the_institution_promises_and_then_opens(world: SimpleNamespace, at: datetime) -> None:
    want, day = want_data(world, at), at.date() + timedelta(days=30)
    url, client = want.get_absolute_url(), open_browser(world.liaison)
    assert [kind for kind, _due in owed_by(world.liaison, at)] == ["Por responder"]
    assert want.contribution
    assert f"{url}responder/" in client.get(want.contribution.get_absolute_url()).text
    assert open_browser(world.other_liaison).get(f"{url}responder/").status_code == 403

    assert client.post(f"{url}responder/", {"outcome": "will-open", "text": "Se limpian."}).status_code == 422
    client.post(f"{url}responder/", {"outcome": "will-open", "text": "Se limpian.", "promised_on": day})

    assert owed_by(world.liaison, at) == [("Datos por abrir", day)]
    assert "Ya pasó la fecha" not in Client().get(url).text
    with clock.frozen(at + timedelta(days=32)):
        assert "Ya pasó la fecha" in Client().get(LIST).text
    dataset = worlds.published(world, at)
    client.post(f"{url}responder/", {"outcome": "opened", "text": "Aquí están.", "dataset": dataset.pk})
    shown = Client().get(url).text
    assert dataset.get_absolute_url() in shown
    assert "Aquí están." in shown
    assert "apoyar/" not in shown
    assert owed_by(world.liaison, at) == []
    WORKFLOW.withdraw(item=dataset, reason="Tenía errores.", actor=world.liaison, at=at)
    assert standing_of(want) == "taken-back"


def test_a_wrong_answer_saves_nothing_and_the_same_is_no_news(world: SimpleNamespace, at: datetime) -> None:
    by: dict[str, Any] = {"want": want_data(world, at), "actor": world.liaison, "at": at}
    for wrong, field in (
        ({"outcome": "cannot", "text": " "}, "text"),
        ({"outcome": "opened", "text": "Ya.", "dataset": worlds.draft(world, at)}, "dataset"),
        ({"outcome": "will-open", "text": "Ya.", "promised_on": at.date() - timedelta(days=2)}, "promised_on"),
        ({"outcome": "missing", "text": "No.", "promised_on": at.date()}, "promised_on"),
    ):
        with pytest.raises(Refused) as refusal:
            actions.answer_want(**wrong, **by)
        assert (refusal.value.field, standing_of(by["want"])) == (field, "waiting")

    actions.answer_want(outcome="cannot", text="Son reservados.", **by)
    facts = len(facts_of(world))
    actions.answer_want(outcome="cannot", text="Son reservados. ", **by)

    assert (standing_of(by["want"]), len(facts_of(world))) == ("cannot", facts)


@pytest.mark.slow
def test_the_coordination_passes_on_what_names_no_institution(world: SimpleNamespace, at: datetime) -> None:
    want, culture = want_data(world, at, institution=None), world.institutions.culture
    assert owed_by(world.liaison, at) == []
    with pytest.raises(Denied):
        actions.address_want(want=want, institution=culture, actor=world.liaison, at=at)

    open_browser(world.coordination).post(f"{want.get_absolute_url()}turnar/", {"institution": culture.pk})

    assert len(owed_by(world.liaison, at)) == 1


def test_what_an_inventory_lacks_is_wanted_until_it_is_open(world: SimpleNamespace, at: datetime) -> None:
    line, by = draft_line(world, Holding, at, exists=False), {"actor": world.liaison, "at": at}
    assert line.title not in Client().get(LIST).text

    actions.WORKFLOW.publish(item=line, **by)
    want = Want.objects.get()
    Client().post(f"{want.get_absolute_url()}apoyar/")

    assert [(one.title, one.supports, one.standing) for one in queries.shown_wants()] == [(line.title, 1, "missing")]
    dataset = worlds.published(world, at)
    actions.answer_want(want=want, outcome="opened", text="Se levantó.", dataset=dataset, **by)
    line.refresh_from_db()
    assert (line.exists, line.dataset, standing_of(want)) == (True, dataset, "opened")
    actions.WORKFLOW.withdraw(item=line, reason="Se repite.", **by)
    assert not queries.shown_wants().exists()


def test_a_want_follows_its_line_once_and_never_a_draft(world: SimpleNamespace, at: datetime) -> None:
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    line, other = publish_line(world, Holding, at), world.institutions.participation
    actions.follow_holding(holding=draft_line(world, Holding, at, title="Borrador", exists=False), **by)
    assert not Want.objects.exists()

    for values in ({"exists": False}, {"institution": other}):
        line = actions.WORKFLOW.change(item=line, values=values, reason="Estaba mal.", **by)
    facts = len(facts_of(world))
    actions.follow_holding(holding=line, **by)

    assert (Want.objects.get().institution, len(facts_of(world))) == (other, facts)


@pytest.mark.slow
def test_the_list_costs_the_same_however_long(world: SimpleNamespace, at: datetime) -> None:
    def count_queries() -> int:
        want_data(world, at, supports=2)
        publish_line(world, Holding, at, exists=False, title=f"Padrón {Want.objects.count()}")
        with CaptureQueriesContext(connection) as asked:
            for url in (LIST, f"{LIST[:-1]}.csv", "/nl/inventario-de-datos/", "/nl/inventario-por-institucion/"):
                assert client.get(url).status_code == 200
        return len(asked)

    client = open_browser(world.coordination)
    count_queries()

    assert count_queries() == count_queries()
