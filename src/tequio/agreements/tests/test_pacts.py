"""A data agreement is proposed, signed by all, held against the catalogue, and ended."""

from __future__ import annotations

import hashlib
import json
from datetime import date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.agreements.pacts import actions, tasks
from tequio.agreements.pacts.models import Pact
from tequio.agreements.pacts.queries import owing, reading
from tequio.agreements.tests import worlds_pacts as worlds
from tequio.agreements.tests.worlds import read_paper
from tequio.catalogue import actions as catalogue
from tequio.catalogue.tests import worlds as datasets
from tequio.formalities.signing import actions as signing
from tequio.formalities.tests import worlds_signing
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied, Refused
from tequio.notices.tasks.reminders import remind
from tequio.people import actions as people
from tequio.people.queries import duties_of, uses_of
from tequio.people.tests import worlds as places
from tequio.people.tests.rows import clone
from tequio.record import queries as record

pytestmark = pytest.mark.django_db


@pytest.fixture
def world(at: datetime) -> Any:
    made = places.nuevo_leon(at)
    made.by = {"actor": made.coordination, "at": at}
    worlds.approve(made, at)
    with clock.frozen(at):
        yield made


def get(address: str, who: Any = None) -> Any:
    client = Client()
    if who:
        client.force_login(who.user)
    return client.get(address)


def judge(pact: Pact, at: datetime, days: int = 0) -> tuple[Any, Any]:
    found = owing.judge_promises(reading.pacts().get(pk=pact.pk), at + timedelta(days=days))[0]
    return found.delivery, found.due_on


def is_cited(pact: Pact) -> bool:
    served = get(pact.get_absolute_url().rstrip("/") + ".json").content
    newest = record.feed().filter(subject=pact.urn).order_by("-seq")[0]
    return bool(hashlib.sha256(served).hexdigest() == json.loads(bytes(newest.entry))["data"]["text"])


@pytest.mark.slow
@pytest.mark.postgres
def test_it_is_public_once_all_signed_and_then_never_changes(world: SimpleNamespace, at: datetime) -> None:
    pact: Any = worlds.sign(world, worlds.propose(world, at), at)
    pages = (pact.get_absolute_url(), pact.instrument.address("instrument_pdf"))
    assert [get(one, who).status_code for who in (world.other_liaison, world.liaison) for one in pages] == [
        404,
        404,
        200,
        200,
    ]
    assert pact.title not in get("/nl/convenios/").text + get("/api/v1/pacts").text
    assert f"{pact.urn}#enact" in [one.uid for one in duties_of(world.coordination, at)]

    pact = actions.WORKFLOW.publish(item=pact, actor=world.coordination, at=at + timedelta(days=2))

    assert (pact.number, pact.state, pact.signed_on) == ("001/2023", "in-force", at.date())
    assert [get(one).status_code for one in pages] == [200, 200]
    assert is_cited(pact)
    assert [
        pact.urn in get(f"/nl/convenios.csv?text=visitas&sector={one}").text for one in ("government", "media")
    ] == [True, False]
    assert pact.link in uses_of(world.institutions.culture)
    with pytest.raises(Denied):
        actions.remove_part(part=pact.promises.get(), **world.by)


@pytest.mark.slow
@pytest.mark.postgres
def test_nobody_signs_before_the_meeting_or_while_anything_lacks(world: SimpleNamespace, at: datetime) -> None:
    pact = worlds.propose(world, at)
    for wrong, said in (
        ({"presented_on": None}, "reunión de presentación"),
        ({"presented_on": date(2023, 6, 13)}, "reunión de presentación"),
        ({"ends_on": date(2023, 7, 1)}, "primera entrega"),
    ):
        actions.save_pact(jurisdiction=world.jurisdiction, pact=pact, values=worlds.words(at, **wrong), **world.by)
        with pytest.raises(Refused, match=said):
            actions.send_pact(pact=pact, **world.by)
    actions.remove_part(part=pact.parties.all()[1], **world.by)
    with pytest.raises(Refused, match=r"dos partes.*un conjunto"):
        actions.send_pact(pact=pact, **world.by)
    other = places.mexico(at)
    with pytest.raises(Refused, match="formato de convenio"):
        actions.send_pact(pact=worlds.propose(other, at), actor=other.coordination, at=at)
    assert not Pact.objects.exclude(number="").exists()


def test_what_cannot_be_agreed_is_refused_beside_its_field(world: SimpleNamespace, at: datetime) -> None:
    pact, party = worlds.propose(world, at), {"who": world.institutions.monitoring, "signatory": "Rectoría"}
    terms = worlds.terms(pact, at, title="Otro")
    for save, right, field, value in (
        (actions.save_party, party, "who", world.institutions.culture),
        (actions.save_party, party, "who", clone(party["who"], jurisdiction=clone(world.jurisdiction, slug="sonora"))),
        (actions.save_party, party, "office", world.liaison.office),
        (actions.save_promise, terms, "title", " VISITAS"),
        (actions.save_promise, terms, "title", "x" * 251),
        (actions.save_promise, terms, "licence", "cc-by-nc-sa-4.0"),
        (actions.save_promise, terms, "party", worlds.propose(world, at).parties.last()),
        (actions.save_promise, terms, "first_due_on", date(2030, 1, 1)),
    ):
        with pytest.raises(Refused) as refused:
            save(pact=pact, values=right | {field: value}, **world.by)
        assert refused.value.field == field


@pytest.mark.slow
@pytest.mark.postgres
def test_it_comes_back_if_somebody_will_not_sign_and_keeps_its_number(world: SimpleNamespace, at: datetime) -> None:
    pact: Any = actions.send_pact(pact=worlds.propose(world, at), **world.by)
    ours, theirs = pact.instrument.signatories.all()
    worlds_signing.sign(ours, world.coordination, at)
    signing.note_unsigned(signatory=theirs, reason="Falta una cláusula.", actor=world.liaison, at=at)
    with pytest.raises(Denied, match="todas las partes"):
        actions.WORKFLOW.publish(item=pact, **world.by)

    actions.recall_pact(pact=pact, reason="Piden otra cláusula.", **world.by)
    pact = actions.send_pact(pact=pact, **world.by)
    assert (pact.number, [one.state for one in pact.instrument.signatories.all()]) == ("001/2023", ["waiting"] * 2)
    actions.recall_pact(pact=pact, reason="No firmarán.", **world.by)
    assert duties_of(world.liaison, at) == []
    assert actions.end_pact(pact=pact, reason="No firmarán.", **world.by).state == "ended"
    assert get(pact.get_absolute_url()).status_code == 404
    assert not record.feed().filter(subject=pact.urn).exists()
    assert actions.send_pact(pact=worlds.propose(world, at), **world.by).number == "002/2023"


@pytest.mark.postgres
def test_it_ends_after_its_last_day_or_early_with_a_reason(world: SimpleNamespace, at: datetime) -> None:
    early, whole = worlds.enact(world, at), worlds.enact(world, at)
    with pytest.raises(Refused):
        actions.end_pact(pact=early, reason=" ", **world.by)
    actions.end_pact(pact=early, reason="Cerró el programa.", **world.by)
    # The first instant is the next day in Greenwich, and not in Monterrey.
    for hours, state in ((12, "in-force"), (24, "ended")):
        with clock.frozen(at + timedelta(days=365, hours=hours)):
            tasks.expire_pacts.call()
        whole.refresh_from_db()
        assert whole.state == state
    assert (whole.ended_on, is_cited(whole), is_cited(early)) == (whole.ends_on, True, True)
    cut, run = (get(one.get_absolute_url()).text for one in (early, whole))
    assert "Cerró el programa." in cut
    assert ("terminó antes de ese día" in cut, "Sin entregar" in cut, "Sin entregar" in run) == (True, False, True)
    assert duties_of(world.liaison, at) == []


@pytest.mark.postgres
def test_the_paper_has_the_approved_clauses_and_what_was_typed_stays_text(world: SimpleNamespace, at: datetime) -> None:
    for text, said in (("{partes} {objeto} {conjuntos}", "vigencia"), (worlds.SHORT + "{monto}", "monto")):
        with pytest.raises(Refused, match=said):
            actions.word_template(jurisdiction=world.jurisdiction, text=text, **world.by)
    assert worlds.approve(world, at, reading.read_ready_text().replace("\n", "\r\n")).version == 2
    actions.word_template(jurisdiction=world.jurisdiction, text=worlds.SHORT, **world.by)
    pact, typed = worlds.propose(world, at), "#panic() {lugar} <b>"
    actions.save_pact(jurisdiction=world.jurisdiction, pact=pact, values=worlds.words(at, purpose=typed), **world.by)
    assert "no es para firma" in read_paper(get(f"{pact.get_absolute_url()}propuesta.pdf", world.liaison))

    sent: Any = actions.send_pact(pact=pact, **world.by)

    paper = read_paper(get(sent.instrument.address("instrument_pdf"), world.liaison))
    wanted = ("Convenio 001/2023", typed, "QUINTA. DATOS PERSONALES", "Cada tres meses", "11 de junio de 2024")
    assert [one for one in wanted if one not in paper] == []
    assert (paper.count("{"), "no es para firma" in paper) == (1, False)


@pytest.mark.slow
def test_a_promise_is_judged_at_the_frequency_that_was_signed(world: SimpleNamespace, at: datetime) -> None:
    pact, dataset = worlds.enact(world, at), datasets.published(world, at, frequency="annual")
    link: dict[str, Any] = {"promise": pact.promises.get(), "dataset": dataset, "at": at}
    assert [judge(pact, at, days)[0] for days in (30, 31)] == ["awaited", "missing"]
    with pytest.raises(Denied):
        actions.link_promise(**link, actor=world.other_liaison)
    with pytest.raises(Refused):
        actions.link_promise(**link | {"dataset": datasets.draft(world, at, title="Otro")}, actor=world.liaison)
    for _twice in range(2):
        actions.link_promise(**link, actor=world.liaison)

    assert (record.feed().filter(subject=pact.urn).count(), is_cited(pact)) == (2, True)
    assert pact.get_absolute_url() in get(dataset.get_absolute_url()).text
    assert dataset.get_absolute_url() in get(pact.get_absolute_url()).text
    due, late = date(2023, 9, 12), at + timedelta(days=93)
    assert [judge(pact, at, days) for days in (92, 93, 366)] == [("kept", due), ("overdue", due), (None, None)]
    assert [one.due for who in (world.liaison, world.coordination) for one in duties_of(who, late)] == [due, due]
    catalogue.change_dataset(dataset=dataset, values={"frequency": "quarterly"}, reason="Se convino.", **world.by)
    assert [one.due for one in duties_of(world.liaison, late)] == [due], "the catalogue agrees, and it is asked once"
    catalogue.change_dataset(dataset=dataset, values={"licence": "odbl-1.0"}, reason="Otra licencia.", **world.by)
    assert judge(pact, at)[0] == "other-licence"
    catalogue.WORKFLOW.withdraw(item=dataset, reason="Tenía errores.", **world.by)
    assert judge(pact, at, 31)[0] == "missing"


@pytest.mark.slow
def test_a_table_without_places_is_no_geojson(world: SimpleNamespace, at: datetime) -> None:
    pact = worlds.enact(world, at, format="geojson")
    for text, how in ((datasets.REQUESTS, "other-format"), (datasets.PARKS, "kept")):
        dataset = datasets.published(world, at, text, title=how)
        actions.link_promise(promise=pact.promises.get(), dataset=dataset, **world.by)
        assert judge(pact, at)[0] == how


@pytest.mark.soak
def test_each_party_is_reminded_once_with_or_without_an_account(world: SimpleNamespace, at: datetime) -> None:
    by, place = world.by, world.jurisdiction
    school = people.add_institution(jurisdiction=place, name="Universidad", sector="academia", **by)
    told = {"name": "Vecinas en red", "scope": "local", "topics": ["agua"], "groups": ["older-persons"]}
    group = people.register_organisation(jurisdiction=place, told=told, contact_email="a@red.example", **by)
    token = people.write_organisation_link(organisation=group, actor=SYSTEM, at=at)
    group = people.publish_organisation(
        organisation=people.confirm_organisation(organisation=group, token=token, **by), **by
    )
    pacts = [worlds.enact(world, at, ally) for ally in (school, group, None)]
    assert [owing.Reach(place, at.date()).list_unreached(one) != [] for one in pacts] == [True, False, False]
    post = people.add_post(institution=school, unit="Datos", title="Dirección", **by)
    people.keep_contacts(post=post, contacts=[("email", "datos@uni.example")], **by)
    for body, contact in ((school, post), (world.institutions.culture, world.post)):
        people.keep_ally(institution=body, shares="Cifras", interest="unknown", post=contact, **by)

    for days, reached in ((0, []), (28, ["a@red.example", "datos@uni.example", "enlace@nl.example"]), (29, [])):
        mail.outbox.clear()
        with clock.frozen(at + timedelta(days=days)):
            tasks.remind_allies.call()
            remind.call()
            drain()
        assert sorted(one.to[0] for one in mail.outbox if "Visitas" in one.body) == reached

    group.delete()
    assert is_cited(pacts[1]), "an organisation leaves the mapping, and what it signed stays"


@pytest.mark.slow
def test_its_pages_cost_the_same_however_much_is_promised(world: SimpleNamespace, at: datetime) -> None:
    def cost(pact: Pact) -> int:
        with CaptureQueriesContext(connection) as asked:
            for address in ("/nl/convenios/", "/nl/convenios.csv", "/api/v1/pacts", pact.get_absolute_url()):
                assert get(address).status_code == 200
            owing.list_pact_duties(world.liaison, at)
        return len(asked)

    before, large = cost(worlds.enact(world, at)), worlds.propose(world, at)
    for n in range(29):
        actions.save_promise(pact=large, values=worlds.terms(large, at, title=f"Conjunto {n}"), **world.by)

    assert cost(actions.WORKFLOW.publish(item=worlds.sign(world, large, at), **world.by)) <= before
