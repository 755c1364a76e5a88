"""When a signature comes off its sheet…"""

from __future__ import annotations

import zipfile
from collections.abc import Iterator
from datetime import datetime
from functools import partial
from io import BytesIO
from typing import Any

import pytest
from django.test import Client

from tequio.agreements.pacts import actions as pacts
from tequio.agreements.pacts import policies
from tequio.agreements.pacts.queries import reading
from tequio.agreements.tests import worlds_pacts
from tequio.ark.queries.offered import is_outdated
from tequio.formalities.signing import actions as signing
from tequio.formalities.tests.checks import saved, stated
from tequio.formalities.tests.worlds_signing import scan
from tequio.forum.charter import actions as charters
from tequio.forum.charter.queries.charters import rules_in_force
from tequio.forum.tests import worlds, worlds_acts
from tequio.forum.tests.worlds_governance import draft_rules, propose_rules
from tequio.kit import clock
from tequio.practices.rulings.actions import publish_ruling
from tequio.practices.tests import worlds as calls
from tequio.practices.tests import worlds_rulings, worlds_scoring
from tequio.record.queries.since import mark_present
from tests.refusals import denied, refused

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture(autouse=True)
def _on_that_day(at: datetime) -> Iterator[None]:
    with clock.frozen(at):
        yield


def read(thing: Any) -> str:
    return Client().get(thing.get_absolute_url()).text


def untick(paper: Any, world: Any, at: datetime, numbers: Any = (2,)) -> None:
    signing.correct_sheet(instrument=paper, numbers=numbers, reason="No firmó.", actor=world.coordination, at=at)


def test_an_act_lacks_signatures_again_and_neither_package_nor_ark_offers_its_scan(at: datetime) -> None:
    def list_package() -> str:
        answer: Any = Client().get(act.session.address("act_package"))
        return " ".join(zipfile.ZipFile(BytesIO(answer.getvalue())).namelist())

    world = worlds.nuevo_leon(at)
    act: Any = worlds_acts.frozen(worlds.secretariat(world, at), at)
    scan(act.instrument, world.coordination, at)
    assert ("escaneo" in list_package(), "Faltan firmas" in read(act)) == (True, False)
    since = mark_present()
    untick(act.instrument, world, at)
    assert not is_outdated(world.jurisdiction, since, [])
    untick(act.instrument, world, at, (1, 3, 4, 5, 6, 7))
    assert is_outdated(world.jurisdiction, since, [])
    assert ("escaneo" in list_package(), "Faltan firmas" in read(act), "No firmó." in read(act)) == (False, True, True)


def test_rules_that_rested_on_it_wait_for_approval_again(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    board, by = worlds.secretariat(world, at), {"actor": world.coordination, "at": at}
    rules: Any = charters.ask_signatures(charter=propose_rules(board, at), **by)
    scan(rules.instrument, world.coordination, at)
    charters.enact_charter(charter=rules, in_force_on=at.date(), **by)
    draft = draft_rules(board, at, changes="Otras.")
    with refused("only one version can"):
        untick(rules.instrument, world, at)
    charters.CHARTER_WORKFLOW.delete(item=draft, **by)
    untick(rules.instrument, world, at)
    stated(rules, "charter-suspended")
    assert rules_in_force(board.body) is None
    scan(rules.instrument, world.coordination, at)
    charters.enact_charter(charter=rules, in_force_on=at.date(), basis="También en sesión.", **by)
    untick(rules.instrument, world, at)
    assert rules_in_force(board.body) == rules


def test_a_data_agreement_is_not_in_force_until_it_is_signed_again(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    by = {"actor": world.coordination, "at": at}
    worlds_pacts.approve(world, at)
    pact: Any = pacts.send_pact(pact=worlds_pacts.propose(world, at), **by)
    scan(pact.instrument, world.coordination, at)
    pacts.WORKFLOW.publish(item=pact, **by)
    untick(pact.instrument, world, at)
    saved(pact, state="signing", is_public=True)
    assert "Ya no está vigente" in read(pact)
    for wrong in (partial(pacts.WORKFLOW.publish, item=pact), partial(pacts.recall_pact, pact=pact, reason="No.")):
        with denied("get that signature"):
            wrong(**by)
    with denied("rests on it"):
        signing.void_instrument(instrument=pact.instrument, reason="No.", **by)
    assert policies.can_end_pact(world.coordination, reading.pacts().get(pk=pact.pk))
    scan(pact.instrument, world.coordination, at)
    saved(pacts.WORKFLOW.publish(item=pact, **by), state="in-force")


def test_published_results_are_provisional_until_the_sheet_is_closed_again(at: datetime) -> None:
    world = calls.closed_call(at)
    worlds_scoring.judge(world, world.call, at)
    ruling = worlds_rulings.frozen(world, world.call, at)
    scan(ruling.instrument, world.coordination, at)
    publish_ruling(ruling=ruling, actor=world.coordination, at=at)
    untick(ruling.instrument, world, at)
    assert ("provisionales" in read(ruling), "inapelables" in read(ruling)) == (True, False)
    scan(ruling.instrument, world.coordination, at)
    assert ("provisionales" in read(ruling), "se corrigió" in read(ruling)) == (False, True)
