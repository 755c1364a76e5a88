"""A data agreement in force…"""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.test import Client

from tequio.agreements.pacts import actions, tasks
from tequio.agreements.pacts.models import Pact, PactParty
from tequio.agreements.pacts.queries import owing, reading
from tequio.agreements.tests import worlds_pacts as worlds
from tequio.agreements.tests.test_pacts import get, is_cited, judge
from tequio.formalities.signing import actions as signing
from tequio.formalities.signing.queries import read_pdf
from tequio.formalities.tests import worlds_signing
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied, Refused
from tequio.replay.papers import read_letters, strip_letters

DAY, MOTIVE = timedelta(days=1), "Cambió el sistema de boletos."
pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def amend(world: SimpleNamespace, pact: Pact, at: datetime, **changed: Any) -> Pact:
    values = {name: getattr(pact, name) for name in ("title", "purpose", "ends_on")} | {"motive": MOTIVE} | changed
    return reread(actions.save_addendum(pact=pact, values=values, actor=world.coordination, at=at))


def enact(world: SimpleNamespace, addendum: Pact, at: datetime) -> Pact:
    return reread(actions.WORKFLOW.publish(item=worlds.sign(world, addendum, at), actor=world.coordination, at=at))


def reread(pact: Pact) -> Pact:
    return reading.pacts().get(pk=pact.pk)


@pytest.mark.postgres
def test_changes_by_an_addendum_and_both_pages_say_what_held_before(world: SimpleNamespace, at: datetime) -> None:
    pact, later, client = worlds.enact(world, at), at + 40 * DAY, Client()
    page, typed = pact.get_absolute_url(), {"title": pact.title, "purpose": pact.purpose, "ends_on": "2025-01-31"}
    with clock.frozen(later):
        client.force_login(world.coordination.user)
        assert [f"{page}modificar/" in get(page, who).text for who in (world.coordination, world.liaison)] == [
            True,
            False,
        ]
        for motive in ("Cambio el sistema.", MOTIVE):
            address = client.post(f"{page}modificar/", typed | {"motive": motive})["Location"]
        draft = reread(pact.addenda.get())
        promise = draft.promises.get()
        terms = worlds.terms(draft, later, party=promise.party_id)
        assert client.post(f"{address}conjuntos/{promise.public_id}/", terms).status_code == 302
        assert (get(address).status_code, judge(pact, later)[0]) == (404, "missing")
        assert address in get(page, world.coordination).text
        worlds.sign(world, draft, later)

        client.post(f"{address}en-vigor/")

        said = ("11 de junio de 2024", "31 de enero de 2025", "12/07/2023", "21/08/2023", "Estaba atrasado")
        for one, other in ((page, address), (address, page)):
            assert [words for words in (*said, other) if words not in get(one).text] == []
    pact, addendum = reread(pact), reread(draft)
    assert (pact.state, addendum.state, addendum.number) == ("amended", "in-force", "001/2023-M1")
    assert (is_cited(pact), is_cited(addendum)) == (True, True)
    assert [one.due for one in owing.list_pact_duties(world.liaison, later)] == [(later + 30 * DAY).date()]
    assert addendum.instrument
    letters = read_letters(read_pdf(addendum.instrument.pdf))
    assert [one for one in (*said, MOTIVE, "Convenio 001/2023") if strip_letters(one) not in letters] == []


def read_form(client: Client, url: str) -> dict[str, Any]:
    return {one.name: "" if one.value() is None else one.value() for one in client.get(url).context["form"]}


@pytest.mark.postgres
def test_is_amended_by_one_form_and_the_signatures_of_its_parties(
    world: SimpleNamespace, at: datetime, printed: Any
) -> None:
    pact, client = worlds.enact(world, at), Client()
    url, key = f"{pact.get_absolute_url()}modificar/", pact.promises.get().public_id
    client.force_login(world.coordination.user)
    typed = read_form(client, url) | {"motive": MOTIVE, "send": "1"}
    new = {"nuevo-title": "Talleres", "nuevo-first_due_on": "2023-09-01", f"{key}-format": "json"}
    for wrong, words in (
        ({}, "no cambia nada"),
        ({"nuevo-title": "Talleres"}, 'id="id_nuevo-first_due_on_error"'),
        (new | {f"{key}-first_due_on": "2020-01-01"}, f'id="id_{key}-first_due_on_error"'),
    ):
        refusal = client.post(url, typed | wrong).text
        assert (words in refusal, MOTIVE in refusal, pact.addenda.exists()) == (True, True, False)

    answers = [client.post(url, typed | new)["Location"] for _twice in range(2)]
    addendum: Any = reread(pact.addenda.get())
    assert answers == [addendum.instrument.address("sign", 1), addendum.get_absolute_url()]
    drain()
    assert reread(addendum).state == "signing"
    worlds.sign_sent(world, addendum, at)
    drain()

    assert (reread(pact).state, reread(addendum).state, is_cited(reread(addendum))) == ("amended", "in-force", True)
    assert [(one.title, one.format) for one in reread(addendum).promises.all()] == [
        ("Visitas", "json"),
        ("Talleres", "csv"),
    ]
    url = f"{addendum.get_absolute_url()}modificar/"
    client.post(url, read_form(client, url) | {"motive": MOTIVE, f"{key}-drop": "on"})
    assert [one.title for one in addendum.addenda.get(state="proposed").promises.all()] == ["Talleres"]


def test_is_not_put_in_force_by_the_site_if_it_is_the_first_or_amends_what_ended(
    world: SimpleNamespace, at: datetime, by: dict[str, Any], printed: Any
) -> None:
    pact = worlds.enact(world, at)
    waiting = [worlds.sign(world, one, at) for one in (worlds.propose(world, at), amend(world, pact, at, title="Otro"))]
    actions.end_pact(pact=pact, reason="Cerró.", **by)

    drain()

    assert [reread(one).state for one in waiting] == ["signing", "signing"]


def test_keeps_what_was_delivered_and_its_past_days_through_two_addenda(
    world: SimpleNamespace, at: datetime, dataset: Any, printed: Any
) -> None:
    first, later = worlds.enact(world, at), at + 40 * DAY
    by: dict[str, Any] = {"actor": world.coordination, "at": later}
    draft = amend(world, first, later)
    with pytest.raises(Refused, match="no cambia nada"):
        actions.send_pact(pact=draft, **by)
    actions.save_promise(pact=draft, part=draft.promises.get(), values=worlds.terms(draft, at, format="json"), **by)
    with pytest.raises(Refused, match="primera entrega"):
        actions.save_promise(pact=draft, values=worlds.terms(draft, at, title="Talleres"), **by)
    actions.save_promise(pact=draft, values=worlds.terms(draft, later, title="Talleres"), **by)
    actions.link_promise(promise=first.promises.get(), dataset=dataset, **by)
    draft = amend(world, enact(world, draft, later), later)
    actions.remove_part(part=draft.promises.get(title="Talleres"), **by)

    last = enact(world, draft, later)

    assert (last.number, last.promises.get().dataset, judge(last, later)[0]) == ("001/2023-M2", dataset, "kept")
    assert "Ya no se promete" in get(last.get_absolute_url()).text
    shown = get(first.get_absolute_url()).text
    assert (last.get_absolute_url() in shown, "JSON · CC" in shown, "Talleres" in shown) == (True, True, False)


def test_is_amended_by_the_same_parties_or_their_successors(
    world: SimpleNamespace, at: datetime, by: dict[str, Any], printed: Any
) -> None:
    pact, heir = worlds.enact(world, at), world.institutions.participation
    PactParty.objects.filter(pk=pact.parties.all()[1].pk).update(heir=heir, heir_of=world.institutions.culture)
    draft = amend(world, pact, at)
    own, other = draft.parties.all()
    values = {"who": world.institutions.monitoring, "signatory": "Dirección"}

    assert (other.name, other.office) == (heir.name, None)
    assert actions.save_party(pact=draft, part=own, values=values, **by).name == pact.parties.all()[0].name
    for refused in (
        lambda: actions.save_party(pact=draft, values=values, **by),
        lambda: actions.remove_part(part=own, **by),
        lambda: amend(world, pact, at),
        lambda: actions.give_way(addendum=draft, **by),
    ):
        with pytest.raises(Denied):
            refused()
    assert "partes/agregar" not in get(draft.get_absolute_url(), world.coordination).text


@pytest.mark.parametrize(("signed", "is_ended", "counts"), [(365, False, True), (366, False, False), (1, True, False)])
def test_is_amended_only_by_what_is_signed_while_it_holds(
    world: SimpleNamespace, at: datetime, printed: Any, signed: int, is_ended: bool, counts: bool
) -> None:
    pact, chief, later = worlds.enact(world, at), world.coordination, at + 370 * DAY
    sent = actions.send_pact(pact=amend(world, pact, at, ends_on=(at + 700 * DAY).date()), actor=chief, at=at)
    worlds.sign_sent(world, sent, at + signed * DAY)
    if is_ended:
        actions.end_pact(pact=pact, reason="Cerró.", actor=chief, at=at)
    actions.expire_pact(pact=pact, actor=SYSTEM, at=later)

    if counts:
        actions.WORKFLOW.publish(item=sent, actor=chief, at=later)
    else:
        with pytest.raises(Denied, match="ya no está vigente"):
            actions.WORKFLOW.publish(item=sent, actor=chief, at=later)

    assert reread(pact).state == ("amended" if counts else "ended")


def test_reminds_an_ally_of_the_new_day_only(world: SimpleNamespace, at: datetime, group: Any, printed: Any) -> None:
    draft = amend(world, worlds.enact(world, at, group), at)
    moved = worlds.terms(draft, at + 28 * DAY)
    actions.save_promise(pact=draft, part=draft.promises.get(), values=moved, actor=world.coordination, at=at)
    enact(world, draft, at)
    sent = []

    for days in (29, 57):
        with clock.frozen(at + days * DAY):
            tasks.remind_allies.call()
            drain()
        sent.append(sum(one.to == [group.contact_email] for one in mail.outbox))

    assert sent == [0, 1]


def test_stays_amended_while_its_addendum_loses_a_signature_and_gets_it_again(
    world: SimpleNamespace, at: datetime, by: dict[str, Any], group: Any, dataset: Any
) -> None:
    pact = worlds.enact(world, at, group)
    addendum: Any = enact(world, amend(world, pact, at, title="Otros datos"), at)
    addendum.promises.update(dataset=dataset)
    signing.correct_sheet(instrument=addendum.instrument, numbers=[2], reason="No firmó.", **by)
    worlds_signing.scan(addendum.instrument, world.coordination, at)

    again = reread(actions.WORKFLOW.publish(item=addendum, **by))

    assert (again.state, again.promises.get().dataset, reread(pact).state) == ("in-force", dataset, "amended")
    with pytest.raises(Denied):
        actions.end_pact(pact=pact, reason="Ya no.", **by)


@pytest.mark.postgres
def test_comes_back_from_a_mistaken_end_and_its_page_keeps_that_end(world: SimpleNamespace, at: datetime) -> None:
    pact, client = worlds.enact(world, at), Client()
    page = pact.get_absolute_url()
    actions.end_pact(pact=pact, reason="Cerró el programa.", actor=world.coordination, at=at)
    with clock.frozen(at + 40 * DAY):
        client.force_login(world.coordination.user)
        offered = [f"{page}reanudar/" in get(page, who).text for who in (world.coordination, world.liaison)]
        answers = [client.post(f"{page}reanudar/", {"reason": why}).status_code for why in (" ", "Era otro.", "Más.")]
        shown = get(page).text

    assert (offered, answers) == ([True, False], [422, 302, 403])
    assert [words in shown for words in ("Cerró el programa.", "Era otro.", "Sin entregar")] == [True] * 3
    assert (reread(pact).state, reread(pact).ended_on, is_cited(pact)) == ("in-force", None, True)
    assert "Cerró el programa." in get(page.rstrip("/") + ".json").text


def test_stays_ended_after_its_term_or_without_a_signature(
    world: SimpleNamespace, at: datetime, by: dict[str, Any], group: Any
) -> None:
    pact: Any = actions.end_pact(pact=worlds.enact(world, at, group), reason="Cerró.", **by)
    with pytest.raises(Denied, match="vigencia"):
        actions.resume_pact(pact=pact, reason="Era otro.", actor=world.coordination, at=at + 367 * DAY)
    signing.correct_sheet(instrument=pact.instrument, numbers=[2], reason="No firmó.", **by)
    with pytest.raises(Denied, match="falta una firma"):
        actions.resume_pact(pact=pact, reason="Era otro.", **by)


def test_gets_back_an_addendum_that_was_given_up_unless_another_is_under_way(
    world: SimpleNamespace, at: datetime, by: dict[str, Any], printed: Any
) -> None:
    pact = worlds.enact(world, at)
    first = actions.send_pact(pact=amend(world, pact, at, title="Otros datos"), **by)
    actions.end_pact(pact=actions.recall_pact(pact=first, reason="Otra cláusula.", **by), reason="Ya no.", **by)
    second = amend(world, pact, at)
    with pytest.raises(Denied):
        actions.resume_pact(pact=first, reason="Sí va.", **by)
    actions.WORKFLOW.delete(item=second, **by)

    again = actions.resume_pact(pact=first, reason="Sí va.", **by)

    assert (again.state, again.is_public, again.undone_ends) == ("proposed", False, [])
