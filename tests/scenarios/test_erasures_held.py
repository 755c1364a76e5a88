"""After personal data were erased, the monitor accuses nobody; it still notices what vanishes without a word."""

from __future__ import annotations

from datetime import timedelta

import pytest

from tequio.contributions.models import Answer
from tequio.contributions.tests import worlds as talk
from tequio.forum import actions as forum
from tequio.forum.tests.worlds_bodies import coalition
from tequio.kit.actor import SYSTEM
from tequio.kit.personal import list_personal_data
from tequio.lab.tests.worlds_programme import make_team
from tequio.people.actions import erase_entry
from tequio.practices.tests import worlds as practices
from tequio.practices.tests.worlds_rulings import ruled
from tequio.practices.tests.worlds_scoring import judge
from tequio.record.queries import entries_of
from tequio.tracking.models import StatusChange
from tequio.tracking.tests import worlds
from tests.personal_rows import erase_address
from tests.scenarios import test_corrections_held

pytestmark = pytest.mark.slow
look = test_corrections_held.look


def test_accepts_an_erased_note_and_not_one_that_vanishes(look, at):
    world = worlds.nuevo_leon(at)
    first, second, *_others = world.lab.milestones.all()
    worlds.report(first, "stuck", world.liaison, at, "Llamar a Zenaida.")
    entry = entries_of(world.lab.urn).latest("seq")
    worlds.report(second, "stuck", world.liaison, at, "Llamar a Zenaida.")
    worlds.report(second, "stuck", world.liaison, at, "Falta el dictamen.")
    assert look() == ""

    erase_entry(event_id=entry.event_id, basis="asked", actor=SYSTEM, at=at)
    assert look() == ""

    StatusChange.objects.filter(note="Falta el dictamen.").update(note="")
    assert second.urn in look()


def test_accepts_an_erased_answer_and_not_one_that_vanishes(look, at):
    world = worlds.nuevo_leon(at)
    first, second = (talk.ask(world, world.lab, at, text=text)[0] for text in ("¿Cuándo sale?", "¿Ya salió?"))
    talk.answer(first, world.liaison, at, text="Pronto, Zenaida.")
    entry = entries_of(first.thread.subject).first()
    talk.answer(second, world.liaison, at, text="Pronto, Zenaida.")
    talk.answer(first, world.liaison, at, text="En agosto.")
    assert look() == ""

    erase_entry(event_id=entry.event_id, basis="asked", actor=SYSTEM, at=at)
    assert look() == ""

    Answer.objects.update(text="")
    assert first.urn in look()


def test_accepts_an_erased_applicant_juror_founder_and_member(look, at):
    then = at - timedelta(days=31)
    world = practices.open_call(then)
    practices.admitted(world, world.call, world.citizen, then)
    judge(world, world.call, at)
    ruled(world, world.call, at)
    practices.submitted(practices.published(world, at), world.citizen, at)
    make_team(world, at, credit="Zenaida")
    said = {"name": "Zenaida", "sex": "women", "email": world.citizen.user.email}
    holder = coalition(world, at).titulars[0]
    forum.correct_holder(holder=holder, values=said, why="Faltaba.", actor=world.coordination, at=at)
    register = [one for one in list_personal_data() if one.part in ("practices", "lab", "forum") and one.tables]
    assert look() == ""

    erased = {code for one in (world.citizen, world.jurors[0]) for code in erase_address(register, one.user.email, at)}

    assert (erased, look()) == ({"applications", "jurors", "works", "body-members"}, "")
