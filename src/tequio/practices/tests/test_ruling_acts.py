"""When a jury has its final order…"""

from __future__ import annotations

from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.test import Client

from tequio.formalities.signing import actions as signing
from tequio.formalities.signing.queries import read_pdf
from tequio.jobs import worker
from tequio.kit.policy import Denied, Refused
from tequio.people.queries import Visitor
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.practices.applications import actions as applying
from tequio.practices.bank import actions as bank
from tequio.practices.bank.models import PracticeSheet
from tequio.practices.juries import actions as seating
from tequio.practices.rulings import actions, queries
from tequio.practices.rulings.models import Ruling
from tequio.practices.scoring import actions as scoring
from tequio.practices.tests import worlds, worlds_scoring
from tequio.practices.tests.test_bank import browse, read, read_rows
from tequio.practices.tests.worlds_rulings import frozen, ruled, sign
from tequio.record import queries as record
from tequio.replay.papers import read_letters, strip_letters

PERSON = "Persona Ficticia"
pytestmark = pytest.mark.django_db


@kept
def judged(at: datetime) -> SimpleNamespace:
    """A person wins; the third ties with the fourth; the seventh wants no bank; the eighth was not admitted."""
    then = at - timedelta(days=31)
    world = worlds.open_call(then)
    world.applicants = [Visitor(people.account(f"postula{n}@nl.example", then)) for n in range(1, 9)]
    more: dict[int, Any] = {1: {"applicant": PERSON, "is_individual": True}, 7: {"allows_bank": False}}
    world.applications = [
        worlds.admitted(world, world.call, one, then, title=f"Práctica {n}", **more.get(n, {}))
        for n, one in enumerate(world.applicants, start=1)
    ]
    applying.decide_admission(
        application=world.applications[7],
        is_admitted=False,
        reason="Su portal no abre.",
        actor=world.coordination,
        at=then,
    )
    world.jury = worlds_scoring.judge(
        world, world.call, at, dict(zip(world.applications, (10, 9, 8, 8, 6, 5, 4), strict=False))
    )
    return world


@pytest.fixture
def world(at: datetime) -> SimpleNamespace:
    return judged(at)


@partial(kept, with_files=True)
def signed(at: datetime) -> SimpleNamespace:
    """The same, with an act that both jurors signed."""
    world = judged(at)
    world.ruling = sign(frozen(world, world.call, at), at)
    return world


@partial(kept, with_files=True)
def concluded(at: datetime) -> SimpleNamespace:
    """The same, published."""
    world = signed(at)
    world.ruling = actions.publish_ruling(ruling=world.ruling, actor=world.coordination, at=at)
    return world


@pytest.fixture
def results(at: datetime, settings: Any, tmp_path: Path) -> SimpleNamespace:
    settings.FILES_ROOT = tmp_path
    return concluded(at)


def find_lacking(pdf: bytes, *words: str) -> list[str]:
    letters = read_letters(pdf)
    return [one for one in words if strip_letters(one) not in letters]


@pytest.mark.slow
def test_three_win_two_are_mentioned_and_all_who_agreed_enter_the_bank(world: SimpleNamespace, at: datetime) -> None:
    ruling = ruled(world, world.call, at)

    assert [(one["title"][-1], one["award"], one["prize"]) for one in read_rows()] == [
        ("1", "prize", "1"), ("2", "prize", "2"), ("3", "prize", "3"),
        ("4", "mention", ""), ("5", "mention", ""), ("6", "", ""),
    ]  # fmt: skip
    shown = read(ruling.get_absolute_url())
    assert [shown.count(one) for one in ("Primer lugar", "Tercer lugar", "Mención honorífica")] == [1, 1, 2]
    assert "inapelables" in shown
    public = strip_letters(shown + ruling.text + read("/api/v1/practices") + read("/api/v1/rulings"))
    public += read_letters(Client().get(ruling.instrument.address("instrument_pdf")).content)
    assert [one for one in (PERSON, "Práctica 7", "Práctica 8") if strip_letters(one) in public] == []


@pytest.mark.slow
def test_nothing_is_public_before_it_is_signed_and_published(world: SimpleNamespace, at: datetime) -> None:
    facts = record.newest_number()
    ruling = sign(frozen(world, world.call, at), at, but=[2])
    with pytest.raises(Denied):
        actions.publish_ruling(ruling=ruling, actor=world.coordination, at=at)
    act, winner, page = sign(ruling, at).instrument, world.applications[0], ruling.get_absolute_url()
    hidden = [page, f"{page[:-1]}.json", f"/api/v1/rulings/{ruling.public_id}", f"/nl/diplomas/{winner.public_id}/"]
    hidden += map(act.address, ("instrument", "instrument_pdf", "instrument_text"))

    for who in (None, world.applicants[0], world.liaison):
        assert {browse(who).get(one).status_code for one in hidden} == {404}
    listed = "".join(
        map(read, ("/nl/firmas/", "/nl/dictamenes/", "/api/v1/instruments", world.call.get_absolute_url()))
    )
    assert (act.public_id in listed, ruling.public_id in listed, record.newest_number(), read_rows()) == (
        False,
        False,
        facts,
        [],
    )
    assert "Primer lugar" not in read(winner.get_absolute_url(), world.applicants[0])
    assert "Primer lugar" in read(page, world.jurors[0])
    browse(world.coordination).post(f"{page}publicar/")
    assert {Client().get(one).status_code for one in hidden} == {200}


@pytest.mark.slow
@pytest.mark.postgres
def test_an_act_that_half_refuse_is_signed_anew_and_a_published_one_never(world: SimpleNamespace, at: datetime) -> None:
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    ruling = sign(frozen(world, world.call, at), at, but=[2])
    with pytest.raises(Denied):
        applying.withdraw_application(application=world.applications[0], actor=world.applicants[0], at=at)
    signing.note_unsigned(signatory=ruling.instrument.signatories.get(order=2), reason="No contesta.", **by)
    with pytest.raises(Denied):
        actions.publish_ruling(ruling=ruling, **by)
    signing.void_instrument(instrument=frozen(world, world.call, at).instrument, reason="Otra ciudad.", **by)

    ruling = ruled(world, world.call, at)

    for again in (
        lambda: frozen(world, world.call, at),
        lambda: actions.publish_ruling(ruling=ruling, **by),
        lambda: signing.void_instrument(instrument=ruling.instrument, reason="Apelan.", **by),
    ):
        with pytest.raises(Denied):
            again()


@pytest.mark.slow
@pytest.mark.postgres
def test_the_act_tells_of_absences_conflicts_rubric_digests_and_ties(at: datetime) -> None:
    world = worlds_scoring.nearly_in(at)
    jury, present, at = world.jury, world.jurors[1:], at + timedelta(days=12)
    seating.note_absence(seat=jury.seats.first(), reason="Está de viaje.", actor=world.coordination, at=at)
    scoring.reveal_ballots(jury=jury, actor=present[0], at=at)
    worlds_scoring.close(jury, present, at, void_mentions=1)
    with pytest.raises(Denied):
        frozen(world, world.call, at)
    worlds_scoring.break_ties(jury, at, lambda tied: tied[::-1])

    act = frozen(world, world.call, at).instrument

    assert act.signatories.count() == 3
    assert not find_lacking(
        read_pdf(act.pdf),
        "Observatorio del Plan Ausente",
        "Está de viaje",
        "P-0001 " + f"{at:%d/%m/%Y}",
        "Impacto 3",
        "P-0004, P-0001",
        "Llega a más gente",
        "Tercer lugar a Práctica 4, folio P-0004, con 72.50 puntos",
        "desiertas: 1",
        *(one.digest for one in jury.seats.all()),
    )


@pytest.mark.slow
@pytest.mark.postgres
def test_a_void_call_has_no_diplomas_and_still_fills_the_bank(at: datetime) -> None:
    world = worlds.closed_call(at)
    worlds_scoring.judge(world, world.call, at, void_prizes=(1, 2, 3), void_mentions=2)

    shown = read(ruled(world, world.call, at).get_absolute_url())

    assert all(one in shown for one in ("se declara desierta", "Ninguna llega a lo que se pedía."))
    assert [one["award"] for one in read_rows()] == [""] * 6
    assert Client().get(f"/nl/diplomas/{world.applications[0].public_id}.pdf").status_code == 404


@pytest.mark.slow
@pytest.mark.postgres
def test_every_applicant_gets_reasons_by_mail_and_on_their_page(world: SimpleNamespace, at: datetime) -> None:
    ruling = ruled(world, world.call, at)
    for _twice in range(2):
        actions.set_ceremony(
            ruling=ruling, ceremony="Cumbre", ceremony_on=at.date(), venue="Teatro", actor=world.coordination, at=at
        )
    worker.drain()

    letters = [one for one in mail.outbox if "El resultado de tu postulación" in one.subject]
    assert sorted(one.to[0] for one in letters) == [one.user.email for one in world.applicants]
    for n, words in (
        (0, "Primer lugar"),
        (3, "Llega a más gente."),
        (6, worlds_scoring.REASON),
        (7, "Su portal no abre."),
    ):
        who = world.applicants[n]
        body = next(one.body for one in letters if one.to == [who.user.email])
        for told in (body, read(world.applications[n].get_absolute_url(), who)):
            assert (words in told, "inapelables" in told, worlds_scoring.NOTE in told) == (True, True, False)
    assert sum("Teatro" in one.body for one in mail.outbox) == 5


def test_anybody_verifies_a_diploma_and_only_its_holder_reads_her_name(results: SimpleNamespace, at: datetime) -> None:
    ruling, address = results.ruling, f"/nl/diplomas/{results.applications[0].public_id}"
    said = {"ceremony": "III Cumbre", "ceremony_on": at.date(), "venue": "Teatro"}
    browse(results.coordination).post(f"{ruling.get_absolute_url()}entrega/", said)
    words = (PERSON, "Primer lugar", "Práctica 1", "III Cumbre", "Teatro", address)

    assert find_lacking(browse(results.applicants[0]).get(f"{address}.pdf").content, *words) == []
    assert find_lacking(Client().get(f"{address}.pdf").content, *words) == [PERSON]
    assert "Primer lugar: Práctica 1" in read(f"{address}/")
    assert Client().get(f"/nl/diplomas/{results.applications[5].public_id}/").status_code == 404


@pytest.mark.slow
@pytest.mark.postgres
def test_results_changed_in_the_database_are_neither_published_nor_shown(world: SimpleNamespace, at: datetime) -> None:
    ruling = sign(frozen(world, world.call, at), at)
    forged, pages = (
        ruling.text.replace("Práctica 1", "La del jefe"),
        (ruling.get_absolute_url(), f"/nl/diplomas/{world.applications[0].public_id}.pdf"),
    )
    Ruling.objects.update(text=forged)
    with pytest.raises(Refused):
        actions.publish_ruling(ruling=ruling, actor=world.coordination, at=at)
    Ruling.objects.update(published_on=at.date())
    assert {Client().get(one).status_code for one in pages} == {409}
    Ruling.objects.update(text=ruling.text, published_on=None)
    assert queries.is_as_recorded(actions.publish_ruling(ruling=ruling, actor=world.coordination, at=at))

    Ruling.objects.update(text=forged)

    assert {Client().get(one).status_code for one in pages} == {409}


@pytest.mark.postgres
def test_a_sheet_comes_back_with_what_an_addendum_gave_it_meanwhile(results: SimpleNamespace, at: datetime) -> None:
    sheet, by = PracticeSheet.objects.get(prize=1), {"actor": results.coordination, "at": at}
    bank.WORKFLOW.withdraw(item=sheet, reason="Sobra.", **by)

    bank.change_award(sheet=sheet, award="", prize=None, reason="Adenda", **by)

    assert PracticeSheet.objects.get(pk=sheet.pk).reason == "Sobra."
    assert bank.WORKFLOW.restore(item=sheet, reason="No sobraba.", **by).honour == ""


@pytest.mark.postgres
def test_a_sheet_leaves_the_bank_if_its_applicant_wants_or_its_words_are_erased(
    results: SimpleNamespace, at: datetime
) -> None:
    own, erased = (PracticeSheet.objects.get(application=one) for one in results.applications[4:6])
    assert browse(results.applicants[0]).post(own.address("withdraw")).status_code == 403

    browse(results.applicants[4]).post(own.address("withdraw"))
    applying.erase_copies(application=results.applications[5], names=["text"], actor=results.coordination, at=at)

    assert len(read_rows()) == 4
    for gone in (own, erased):
        assert browse(results.coordination).post(gone.address("publish"), {"reason": "Vuelve."}).status_code == 403
    left = str(PracticeSheet.objects.values().get(pk=erased.pk))
    assert [one for one in (erased.title, erased.objective, erased.author) if one in left] == []
