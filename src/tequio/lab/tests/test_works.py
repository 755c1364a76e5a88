"""Of a work of any kind…"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

import pytest
from django.core import mail
from django.db.models import Q

from tequio.jobs.worker import drain
from tequio.kit.policy import Denied, Refused
from tequio.lab import actions, queries, slots
from tequio.lab.initiatives.models import Initiative
from tequio.lab.models import Work
from tequio.lab.tests import worlds
from tequio.lab.tests.worlds import INITIATIVE, browse
from tequio.lab.vocab import Writer
from tequio.people.actions import delete_account
from tequio.people.queries import account_data
from tequio.record import queries as record

OWN, LIST, NAME = "/nl/laboratorio/mis-trabajos/", "/nl/trabajos-del-laboratorio", "Colectivo Mezquite"


@pytest.fixture
def world(db: None, at: datetime) -> Any:
    made = worlds.build(at)
    made.author, made.reviewer = ({"actor": one, "at": at} for one in (made.citizen, made.coordination))
    return made


@pytest.fixture
def work(world: Any, at: datetime) -> Any:
    return worlds.publish(world, at, Initiative, world.citizen, **INITIATIVE, credit=NAME)


def press(who: Any, work: Work, step: str) -> str:
    """Press a button that its page offers, and return the next page."""
    client = browse(who)
    shown = client.get(work.get_absolute_url())
    is_first = step == "publish" and not shown.context["work"].is_public
    url = work.get_step_url("publish") if is_first else work.address("move_work")
    assert (url if is_first else f'value="{step}"') in shown.text
    sent = {"step": step, "revision": shown.context["work"].revision}
    return client.post(url, sent, follow=True).text


def read_files(work: Work) -> str:
    return "".join(browse().get(one).text for one in (work.address("work_text"), f"{LIST}.csv", "/api/v1/works"))


def read_public(work: Work) -> str:
    return read_files(work) + "".join(
        browse().get(one).text for one in (work.get_absolute_url(), f"{LIST}/", "/nl/laboratorio/")
    )


def read_mail(who: Any) -> list[str]:
    """Return what was written to somebody since the last look."""
    mail.outbox.clear()
    drain()
    return [f"{one.subject} {one.body}" for one in mail.outbox if one.to == [who.user.email]]


@pytest.mark.slow
@pytest.mark.postgres
def test_a_draft_is_sent_returned_and_published(world: Any, at: datetime) -> None:
    draft = worlds.draft(world, at, Initiative, world.citizen, **INITIATIVE)
    reviewer = browse(world.coordination)
    assert reviewer.get(draft.get_absolute_url()).status_code == 404
    for who in (world.author, world.reviewer):
        with pytest.raises(Denied):
            actions.WORKFLOW.publish(item=draft, **who)

    press(world.citizen, draft, "send")
    assert any(OWN in one for one in read_mail(world.coordination))
    assert [one.url for one in slots.list_reviews(world.coordination, at)] == [OWN]
    assert draft.title in reviewer.get(OWN).text
    assert draft.title not in read_public(draft)

    reviewer.post(draft.address("return_work"), {"reason": "Quita el teléfono."})
    assert "Quita el teléfono." in read_mail(world.citizen)[0]
    assert "Quita el teléfono." in browse(world.citizen).get(draft.get_absolute_url()).text
    assert slots.list_reviews(world.coordination, at) == []

    press(world.citizen, draft, "send")
    press(world.coordination, draft, "publish")
    assert "ya es público" in read_mail(world.citizen)[0]
    assert draft.get_absolute_url() in browse().get("/nl/buscar/?q=fugas").text
    assert "Quita el" not in read_public(draft)


def test_only_what_was_read_is_published(world: Any, at: datetime) -> None:
    read = actions.send_work(work=worlds.draft(world, at, Initiative, world.citizen, **INITIATIVE), **world.author)
    actions.WORKFLOW.change(item=read, values={"summary": "Compre aquí."}, **world.author)

    browse(world.coordination).post(read.address("move_work"), {"step": "publish", "revision": read.revision})

    assert not Work.objects.get().is_public


@pytest.mark.slow
@pytest.mark.postgres
def test_a_correction_waits_whole_for_its_review(world: Any, work: Any, at: datetime) -> None:
    version = worlds.publish_data(world, at)
    typed = {"title": "Zarzamora uno", "credit": "Zarzamora dos", "reason": "Zarzamora tres", "sources": [version.urn]}
    browse(world.citizen).post(work.address("change_work"), INITIATIVE | typed | {"revision": work.revision})
    assert f"<del>{work.title}</del>" in browse(world.coordination).get(work.get_absolute_url()).text
    actions.WORKFLOW.change(item=work, values={"licence": "MIT", "credit": "Otro"}, reason="Faltaba.", **world.reviewer)
    actions.return_work(work=work, reason="Zarzamora cuatro", **world.reviewer)
    assert actions.WORKFLOW.publish(item=work, **world.reviewer).credit == NAME

    assert "Zarzamora" not in read_public(work) + browse(world.liaison).get(work.get_absolute_url()).text
    assert queries.cite_dataset(version.dataset) == []
    assert "Zarzamora uno" in browse(world.citizen).get(work.address("change_work")).text

    press(world.citizen, work, "send")
    press(world.coordination, work, "publish")

    work.refresh_from_db()
    assert (work.title, work.credit, work.reason, work.licence) == (
        "Zarzamora uno",
        "Zarzamora dos",
        "Zarzamora tres",
        "MIT",
    )
    assert list(work.versions.all()) == [version]


def test_a_correction_can_be_dropped(world: Any, work: Any) -> None:
    actions.WORKFLOW.change(item=work, values={"title": "Zarzamora"}, reason="Errata.", **world.author)

    assert "Zarzamora" not in press(world.citizen, work, "recall")
    assert not queries.waiting_works(world.jurisdiction)


@pytest.mark.slow
def test_the_credit_is_only_on_pages_and_goes_at_once(world: Any, work: Any, at: datetime) -> None:
    assert f"{NAME}. ({at.year}). Alerta de fugas [Iniciativa]." in read_public(work)
    assert NAME not in read_files(work) + "".join(bytes(one.entry).decode() for one in record.feed())
    with pytest.raises(Denied):
        actions.erase_credit(work=work, actor=world.liaison, at=at)

    press(world.citizen, work, "erase")

    assert NAME not in read_public(work)
    assert Initiative.objects.get().write_text() == work.write_text()


@pytest.mark.postgres
@pytest.mark.parametrize("fact", ["lab.credit-erased", "lab.work-withdrawn"])
def test_an_erasure_is_repeated_after_a_restore(work: Any, at: datetime, fact: str) -> None:
    slots.erase_credit_again(fact, {"subject": work.urn, "at": at.isoformat()})

    assert Work.objects.get().credit == ""
    assert record.feed().filter(subject=work.urn).count() == 1


@pytest.mark.postgres
def test_a_deleted_account_leaves_only_what_is_public_and_no_name(world: Any, work: Any, at: datetime) -> None:
    worlds.draft(world, at, Initiative, world.citizen, **INITIATIVE)
    actions.WORKFLOW.change(item=work, values={"title": "Zarzamora"}, reason="Errata.", **world.author)
    assert NAME in str(account_data(world.citizen.user))

    delete_account(user=world.citizen.user, **world.author)

    assert list(Work.objects.values_list("pk", "credit", "author", "sender", "proposal")) == [
        (work.pk, "", None, None, {})
    ]


def test_its_author_withdraws_it_and_adds_no_words(world: Any, work: Any) -> None:
    assert work.summary in read_public(work)

    actions.WORKFLOW.withdraw(item=work, reason="Compre aquí", **world.author)

    left = read_public(work)
    assert "Así lo decidieron" in left
    assert [one for one in (work.summary, NAME, "Compre aquí") if one in left] == []
    with pytest.raises(Denied):
        actions.WORKFLOW.publish(item=work, **world.reviewer)


def test_what_the_coordination_withdraws_returns_with_its_credit_unless_it_is_erased(world: Any, work: Any) -> None:
    staff, author = browse(world.coordination), browse(world.citizen)
    withdraw, publish, erase = map(work.get_step_url, ("withdraw", "publish", "delete"))

    assert publish in staff.post(withdraw, {"reason": "Sobra."}, follow=True).text
    assert [one for one in (work.summary, NAME, publish, erase) if one in read_public(work)] == []
    assert author.post(publish, {"reason": "Vuelve."}).status_code == 403
    staff.post(publish, {"reason": "No sobraba."})
    assert all(one in read_public(work) for one in (work.summary, NAME, "Se había retirado"))

    staff.post(withdraw, {"reason": "Sí sobraba."})
    assert all(one in author.get(work.get_absolute_url()).text for one in (erase, "Borrar el crédito"))
    assert browse(world.liaison).post(erase).status_code == 403
    author.post(erase)
    assert (Work.objects.get().credit, staff.post(publish, {"reason": "Vuelve."}).status_code) == ("", 403)


@pytest.mark.parametrize("is_at_once", [True, False])
def test_what_is_erased_keeps_only_its_title(world: Any, work: Any, is_at_once: bool) -> None:
    staff = browse(world.coordination)
    actions.WORKFLOW.change(item=work, values={"outcome": "Vive en Pino 4."}, reason="Faltaba.", **world.reviewer)

    staff.post(work.get_step_url("withdraw"), {"reason": "Trae un domicilio.", "erase": "on" * is_at_once})
    if not is_at_once:
        assert Initiative.objects.get().outcome == "Vive en Pino 4."
        assert "Se borran sus textos" in staff.get(work.get_step_url("delete")).text
        staff.post(work.get_step_url("delete"))

    left = Initiative.objects.get()
    assert (left.title, left.summary, left.outcome, left.link, left.sources) == (work.title, "", "", "", [])
    assert "Trae un domicilio." in read_public(work)


def test_its_author_cannot_withdraw_it_without_erasing_it(world: Any, work: Any) -> None:
    assert "no se puede deshacer" in browse(world.citizen).get(work.get_step_url("withdraw")).text

    left = actions.WORKFLOW.withdraw(item=work, erase=False, **world.author)

    assert (left.credit, left.is_kept) == ("", False)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_fork_is_private_and_says_where_it_comes_from(world: Any, work: Any, monkeypatch: Any) -> None:
    monkeypatch.setattr(Initiative, "FORKS", True)
    other = browse(world.liaison)

    other.post(work.address("fork_work"))

    fork = Initiative.objects.get(origin=work)
    assert (fork.summary, fork.credit, fork.author) == (work.summary, "", world.liaison.user)
    assert f'Deriva de <a href="{work.get_absolute_url()}"' in other.get(fork.get_absolute_url()).text
    assert fork.public_id not in read_public(work)
    assert other.post(fork.address("delete_work"))["Location"] == OWN
    assert Work.objects.count() == 1


@pytest.mark.postgres
def test_nobody_writes_for_another_team(world: Any, at: datetime, monkeypatch: Any) -> None:
    monkeypatch.setattr(Initiative, "WRITER", Writer.TEAM)
    monkeypatch.setattr(Initiative, "shared_with", lambda account: Q(licence=account.email))
    ours = worlds.publish(world, at, Initiative, world.citizen, **INITIATIVE, licence=world.citizen.user.email)

    with pytest.raises(Denied):
        worlds.draft(world, at, Initiative, world.liaison, **INITIATIVE, licence=ours.licence)
    with pytest.raises(Denied):
        actions.WORKFLOW.change(item=ours, values={"licence": world.liaison.user.email}, reason="Suyo.", **world.author)


@pytest.mark.slow
def test_drafts_have_an_end_and_a_queue_is_one_mail(world: Any, at: datetime, monkeypatch: Any) -> None:
    monkeypatch.setattr(actions, "MOST_DRAFTS", 2)
    for minutes in range(2):
        draft = worlds.draft(world, at, Initiative, world.citizen, **INITIATIVE)
        actions.send_work(work=draft, actor=world.citizen, at=at + timedelta(minutes=minutes))

    with pytest.raises(Refused, match="2"):
        worlds.draft(world, at, Initiative, world.citizen, **INITIATIVE)
    assert sum(OWN in one for one in read_mail(world.coordination)) == 1
