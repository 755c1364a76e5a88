"""What people wrote, once erased, stands in no table: not in the trail, in a job or in the index."""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from typing import Any

import pytest

from tequio.consultations import actions, queries
from tequio.consultations.tests import worlds
from tequio.consultations.tests.worlds_proposals import document, propose, seat
from tequio.contributions.actions import erase_contribution
from tequio.kit.actor import SYSTEM
from tequio.people.tests.worlds import STRANGER
from tequio.questionnaires.keeping import actions as keeping
from tequio.questionnaires.models import Questionnaire
from tests.dumping import dump_database

pytestmark = pytest.mark.slow


def find_words() -> set[str]:
    return set(re.findall("zacarías|zanja|zapote|zarza|lámparas solares", dump_database().lower()))


@pytest.mark.postgres
def test_an_answer_and_a_proposal_leave_no_word_behind(world: Any, at: datetime) -> None:
    call, by = worlds.asking(world, at, takes_proposals=True), {"actor": world.coordination, "at": at}
    Questionnaire.objects.update(naming="named", retention_days=30)
    worlds.answer(world, call, at, text="Hay una zanja abierta.", name="Zacarías", channel="paper")
    actions.quote_answer(consultation=call, answer=queries.open_answers(call).get(), text="Hay una zanja", **by)
    made, token = propose(call, at, "Un zapote por calle", name="Zacarías", email="zarza@correo.example")
    seat(world, call, at)
    document(made, token, at)
    worlds.conclude(world, call, at)
    assert len(find_words()) == 5

    erase_contribution(contribution=made.words, token=token, keeps_text=False, actor=STRANGER, at=at)
    keeping.announce_purge(questionnaire=call.questionnaire, actor=SYSTEM, at=at + timedelta(days=20))
    keeping.erase_responses(questionnaire=call.questionnaire, actor=SYSTEM, at=at + timedelta(days=40))

    assert find_words() == set()
