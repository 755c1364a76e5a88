"""A review made by mistake is taken back, and a sent format is corrected: what stood before stays in sight."""

from __future__ import annotations

from datetime import datetime, timedelta
from decimal import Decimal
from types import SimpleNamespace

import pytest
from django.urls import reverse

from tequio.contributions.tests import worlds as talk
from tequio.kit.policy import Denied, Refused
from tequio.questionnaires.actions import Given
from tequio.questionnaires.queries import responses_of
from tequio.questionnaires.results.queries import results_of
from tequio.tracking import actions
from tequio.tracking.formats import actions as formats
from tequio.tracking.queries.past import recall_commitments
from tequio.tracking.tests import worlds


@pytest.fixture
def world(db: None, that_day: datetime) -> SimpleNamespace:
    made = worlds.nuevo_leon(that_day)
    made.leaf = worlds.milestone(made.lab, "Convenios")
    return made


def undo(world: SimpleNamespace, piece, at: datetime, by=None) -> None:
    actions.undo_review(evidence=piece, reason="Era de otro paso.", actor=by or world.coordination, at=at)


def test_an_acceptance_is_undone_from_its_page_and_then_returned(world, client_of, client, at) -> None:
    leaf, reviewer = world.leaf, client_of(world.coordination)
    worlds.report(leaf, "in-progress", world.liaison, at)
    worlds.finish(leaf, world.liaison, world.coordination, at)
    piece = leaf.evidence.earliest("pk")
    url = reverse("tracking:undo_review", args=["nl", leaf.public_id, leaf.slug, piece.public_id])
    assert url in reviewer.get(leaf.get_absolute_url()).text
    assert url not in client_of(world.liaison).get(leaf.get_absolute_url()).text

    assert reviewer.post(url, {"reason": "Era de otro paso."}).status_code == 302

    shown = client.get(leaf.get_absolute_url()).text
    assert worlds.standing(leaf).code == "claim"
    assert "Se aceptó una evidencia el" in shown
    assert "Era de otro paso." in shown
    worlds.give_back(piece, world.coordination, at)
    assert worlds.standing(leaf).code == "in-progress"


def test_the_past_keeps_what_was_accepted_then(world, at) -> None:
    worlds.finish(world.leaf, world.liaison, world.coordination, at)
    piece, day = world.leaf.evidence.earliest("pk"), timedelta(days=1)
    undo(world, piece, at + 2 * day)
    worlds.accept(piece, world.coordination, at + 4 * day)

    assert [piece in recall_commitments([world.lab], at=at + n * day)[0].evidence for n in (1, 3, 5)] == [
        True,
        False,
        True,
    ]


def test_a_number_is_proven_by_what_stays_accepted(world, at) -> None:
    leaf = worlds.counted(world.leaf, "100")
    low, high = (worlds.hand_in(leaf, world.liaison, at, value=Decimal(n)) for n in (10, 90))
    for piece in (low, high):
        worlds.accept(piece, world.coordination, at)

    undo(world, high, at)

    assert worlds.standing(leaf).accepted_value == 10


def test_only_who_reviewed_undoes_and_not_over_a_question_or_a_successor(world, client_of, at) -> None:
    accepted, returned = (worlds.hand_in(world.leaf, world.liaison, at) for _ in range(2))
    worlds.accept(accepted, world.coordination, at)
    worlds.give_back(returned, world.coordination, at)
    for other in (world.liaison, world.monitoring, worlds.STRANGER):
        with pytest.raises(Denied):
            undo(world, returned, at, other)
    talk.ask(world, accepted, at)
    worlds.hand_in(world.leaf, world.liaison, at, supersedes=returned)

    with pytest.raises(Denied, match="espera respuesta"):
        undo(world, accepted, at)
    with pytest.raises(Denied, match="en su lugar"):
        undo(world, returned, at)
    shown = client_of(world.coordination).get(world.leaf.get_absolute_url()).text
    assert [one in shown for one in ("deshacer-revision", "espera respuesta", "en su lugar")] == [False, True, True]


def test_the_review_of_an_indicator_is_undone(world, client_of, client, at) -> None:
    filled, reviewer = worlds.filled_format(world, at), client_of(world.coordination)
    piece = formats.review_indicator(
        piece=worlds.prove(filled, world.liaison, at), decision="accepted", actor=world.coordination, at=at
    )
    url = f"{filled.get_absolute_url()}evidencia/{piece.public_id}/deshacer-revision/"
    assert url in reviewer.get(filled.get_absolute_url()).text
    assert client_of(world.liaison).post(url, {"reason": "No."}).status_code == 403

    assert reviewer.post(url, {"reason": "Era de otro año."}).status_code == 302

    shown = client.get(filled.get_absolute_url()).text
    assert "Era de otro año." in shown
    assert piece.url not in shown


def test_a_sent_format_is_corrected_and_leads_to_what_it_said(world, client_of, client, at) -> None:
    filled, liaison = worlds.filled_format(world, at), client_of(world.liaison)
    before, url = filled.response, f"{filled.get_absolute_url()}corregir/"
    sent = {one.question.code: "7" for one in before.answers.all()}
    code = next(iter(sent))
    assert url in liaison.get(filled.get_absolute_url()).text
    assert client_of(world.coordination).get(url).status_code == 403
    with pytest.raises(Refused, match="respuesta"):
        formats.correct_format(filled=filled, given={code: Given(text="7")}, reason="Nada.", actor=world.liaison, at=at)
    assert 'value="731"' in liaison.post(url, sent | {code: "731", "send": "1"}).text

    assert liaison.post(url, sent | {code: "731", "send": "1", "correction.reason": "Faltó un mes."}).status_code == 302

    shown, old = client.get(filled.get_absolute_url()).text, client.get(before.get_absolute_url())
    assert "<strong>731" in shown
    assert "Faltó un mes." in shown
    assert before.get_absolute_url() in shown
    assert old.status_code == 200
    assert before.answers.get(question__code=code).number == 7


def test_of_a_format_corrected_twice_only_the_last_answers_count(world, client_of, client, at) -> None:
    filled, by = worlds.filled_format(world, at), {"actor": world.liaison, "at": at}
    first, asked = filled.response, filled.format.questionnaire
    code = first.answers.all()[0].question.code
    for number in ("80", "8"):
        filled = formats.correct_format(filled=filled, given={code: Given(text=number)}, reason=f"Eran {number}.", **by)

    asked.refresh_from_db()
    assert results_of(asked, None).counted == 1
    assert list(responses_of(asked, world.coordination)) == [filled.response]
    assert all(said in client.get(first.get_absolute_url()).text for said in ("ya no cuenta", "Eran 80."))
    apart = f"{filled.response.get_absolute_url()}corregir/"
    assert apart not in client_of(world.liaison).get(filled.response.get_absolute_url()).text
    assert client_of(world.liaison).post(apart, {"reason": "Por fuera."}).status_code == 403
