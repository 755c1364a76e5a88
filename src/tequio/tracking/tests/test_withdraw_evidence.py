"""Taking a piece back before anybody reviews it."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse

from tequio.kit.policy import Denied
from tequio.record import queries as record
from tequio.tracking import actions
from tequio.tracking.tests import worlds


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return worlds.nuevo_leon(at)


def test_its_office_withdraws_it_and_the_fact_is_public(world, at) -> None:
    piece = worlds.hand_in(worlds.milestone(world.lab, "Convenios"), world.liaison, at)

    actions.withdraw_evidence(evidence=piece, actor=world.liaison, at=at)

    piece.refresh_from_db()
    assert piece.state == "withdrawn"
    assert record.entries_of(world.lab.urn).filter(type="tracking.evidence-withdrawn").count() == 1


@pytest.mark.slow
def test_the_claim_that_it_held_up_falls_with_it(world, at) -> None:
    leaf = worlds.milestone(world.lab, "Convenios")
    worlds.report(leaf, "in-progress", world.liaison, at)
    piece = worlds.hand_in(leaf, world.liaison, at, kind="agreement")
    worlds.report(leaf, "finished", world.liaison, at)

    actions.withdraw_evidence(evidence=piece, actor=world.liaison, at=at)

    assert worlds.standing(leaf).code == "in-progress"


def test_another_office_may_not(world, at) -> None:
    piece = worlds.hand_in(worlds.milestone(world.lab, "Convenios"), world.liaison, at)

    for somebody in (world.coordination, worlds.STRANGER, world.other_liaison):
        with pytest.raises(Denied):
            actions.withdraw_evidence(evidence=piece, actor=somebody, at=at)


def test_what_was_reviewed_stays(world, at) -> None:
    piece = worlds.hand_in(worlds.milestone(world.lab, "Convenios"), world.liaison, at)
    worlds.accept(piece, world.coordination, at)

    with pytest.raises(Denied) as no:
        actions.withdraw_evidence(evidence=piece, actor=world.liaison, at=at)

    assert str(no.value.reason)


@pytest.mark.slow
def test_its_button_says_so_in_spanish_and_asks_first(world, client_of, at) -> None:
    leaf = worlds.milestone(world.lab, "Convenios")
    piece = worlds.hand_in(leaf, world.liaison, at, kind="agreement", title="Convenio <firmado>")
    url = reverse("tracking:withdraw_evidence", args=["nl", leaf.public_id, leaf.slug, piece.public_id])
    client, spanish = client_of(world.liaison), {"accept-language": "es-mx"}

    shown = client.get(leaf.get_absolute_url(), headers=spanish).text
    assert f'href="{url}">Retirar la evidencia</a>' in shown
    assert f'action="{url}"' not in shown
    assert "¿Retirar la evidencia «Convenio &lt;firmado&gt;»?" in client.get(url, headers=spanish).text
    piece.refresh_from_db()
    assert piece.state == "submitted"

    client.post(url)
    piece.refresh_from_db()
    assert piece.state == "withdrawn"
    assert client.get(url).status_code == 403

    again = worlds.hand_in(leaf, world.liaison, at, kind="agreement", title=piece.title)
    assert again.state == "submitted"


def test_whoever_withdraws_a_piece_is_told_if_its_milestone_is_open_again(world, client_of, at) -> None:
    leaf, client = worlds.milestone(world.lab, "Convenios"), client_of(world.liaison)
    pieces = [worlds.hand_in(leaf, world.liaison, at, kind="agreement", title=name) for name in ("Uno", "Dos")]
    actions.report_status(milestone=leaf, status="finished", actor=world.liaison, at=at)
    urls = [
        reverse("tracking:withdraw_evidence", args=["nl", leaf.public_id, leaf.slug, one.public_id]) for one in pieces
    ]

    pages = [client.post(url, follow=True, headers={"accept-language": "es-mx"}).text for url in urls]

    assert ["ya no cuenta como finalizado" in one for one in pages] == [False, True]


def test_it_is_handed_in_again_as_it_was_with_the_claim_that_fell(world, client_of, at) -> None:
    leaf, day = worlds.milestone(world.lab, "Convenios"), world.lab.plan.jurisdiction.day_of(at) - timedelta(days=2)
    piece = worlds.hand_in(leaf, world.liaison, at, kind="agreement", title="Convenio firmado")
    actions.report_status(milestone=leaf, status="finished", happened_on=day, actor=world.liaison, at=at)
    actions.withdraw_evidence(evidence=piece, actor=world.liaison, at=at)
    url = reverse("tracking:resubmit_evidence", args=["nl", leaf.public_id, leaf.slug, piece.public_id])
    client = client_of(world.liaison)

    assert url in client.get(leaf.get_absolute_url()).text
    assert url not in client_of(world.coordination).get(leaf.get_absolute_url()).text
    assert 'name="is_finished"' in client.get(url).text
    assert client.post(url, {"is_finished": "on"}).status_code == 302

    old, new = leaf.evidence.order_by("pk")
    assert (old.state, new.state) == ("withdrawn", "submitted")
    assert (new.proofs, new.title, new.credit, new.kind) == (old.proofs, old.title, old.credit, old.kind)
    assert (worlds.standing(leaf).is_claim, worlds.standing(leaf).finished_day) == (True, day)
    assert url not in client.get(leaf.get_absolute_url()).text
    assert client.post(url).status_code == 403


def test_a_file_that_comes_again_is_public_only_once_it_is_accepted(world, client, at) -> None:
    upload = worlds.text_file("Convenio de colaboración.\n")
    piece = worlds.hand_in(worlds.milestone(world.lab, "Convenios"), world.liaison, at, upload=upload)
    with pytest.raises(Denied):
        actions.resubmit_evidence(evidence=piece, actor=world.liaison, at=at)
    actions.withdraw_evidence(evidence=piece, actor=world.liaison, at=at)
    with pytest.raises(Denied):
        actions.resubmit_evidence(evidence=piece, actor=world.other_liaison, at=at)

    again = actions.resubmit_evidence(evidence=piece, actor=world.liaison, at=at)

    assert again.file == piece.file
    assert client.get(again.address).status_code != 200
    worlds.accept(again, world.coordination, at)
    assert client.get(again.address).getvalue().decode() == "Convenio de colaboración.\n"
