"""When a jury scores,…"""

from __future__ import annotations

import hashlib
import json
import re
from datetime import datetime, timedelta
from fractions import Fraction
from typing import Any

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from tequio.formalities.tests import worlds_signing
from tequio.jobs.worker import drain
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied, Refused
from tequio.practices.applications.actions import withdraw_application
from tequio.practices.juries import actions as seating
from tequio.practices.juries.models import JuryMotion
from tequio.practices.models import Call
from tequio.practices.scoring import actions, queries
from tequio.practices.scoring.models import Envelope
from tequio.practices.tests import worlds as calls
from tequio.practices.tests import worlds_scoring as worlds
from tequio.practices.tests.worlds_scoring import enter
from tequio.record.queries import entries_of

pytestmark = pytest.mark.django_db


def rank(call: Call) -> queries.Ranking:
    found = queries.read_ranking(call)
    assert found
    return found


def awards(call: Call) -> list[tuple[int | None, int | str]]:
    return [(one.application.number, one.prize or "mention") for one in rank(call).rows if one.prize or one.is_mention]


@pytest.mark.postgres
def test_a_juror_keeps_drafts_and_seals_only_a_whole_ballot(at: datetime) -> None:
    world = worlds.scoring(at)
    jury, client = world.jury, enter(world.jurors[3])
    own, second, third = (jury.address("score", one.public_id) for one in world.applications[:3])

    assert client.post(own, {"c1": 10}).status_code == 403
    assert client.post(second, {"c1": 11}).status_code == 422
    assert client.post(second, {"c1": 0, "for_jury": "<b>Dudas</b>", "onward": 1})["Location"] == third
    again = client.get(second).text
    assert re.search(r'name="c1" value="0"[^>]* checked', again)
    assert "&lt;b&gt;Dudas" in again
    assert "Se repararon nueve calles." in again
    saved = client.post(third, {"c1": 9, "c2": 4, "for_applicant": "Clara."}, follow=True).text
    assert "77.50" in saved
    assert "1 de 5" in saved
    assert "P-0002, P-0004" in client.post(jury.address("seal")).text
    worlds.fill_in(jury, world.jurors[3], at)
    sealed = client.post(jury.address("seal"), follow=True).text
    assert hash_text(Envelope.objects.get().text) in sealed


def test_it_sees_who_strays_and_a_revision_keeps_the_first_round(at: datetime) -> None:
    world = worlds.nearly_in(at)
    jury, severe, best = world.jury, world.jurors[0], world.applications[1]
    actions.save_scorecards(jury=jury, drafts={best: {"marks": [4, 4], "for_applicant": "Poco."}}, actor=severe, at=at)
    actions.seal_ballot(jury=jury, actor=severe, at=at)
    client, url = enter(severe), jury.address("compare", best.public_id)
    shown = client.post(jury.address("reveal"), follow=True).context
    assert [gap for _seat, gap in shown["severity"]] == ["-10.00", "+3.33", "+3.33", "+4.00"]
    assert [(row[1], row[3]) for row in shown["rows"] if row[3]] == [(best, [jury.seats.all()[0]])]
    assert enter(world.jurors[3]).get(jury.address("compare", world.applications[0].public_id)).status_code == 403
    number = actions.propose_closing(jury=jury, actor=world.jurors[1], at=at)

    tried = (("8", ""), ("4", "Igual."), ("8", "No vi el anexo."), ("9", "Ni el mapa."), ("10", "Otra."))
    answers = [client.post(url, {"c1": mark, "c2": mark, "reason": why}).status_code for mark, why in tried]

    assert answers == [422, 422, 302, 302, 403]
    assert "4 → <b>9</b>" in client.get(url).text
    assert (rank(world.call).rows[0].score, rank(world.call).rows[0].reasons[0]) == (Fraction(195, 2), "Poco.")
    with pytest.raises(Refused):
        actions.vote_decision(jury=jury, number=number, is_for=True, actor=severe, at=at)


def test_a_tie_is_decided_by_those_without_a_conflict(at: datetime, mailoutbox: list[Any]) -> None:
    world = worlds.revealed(at)
    jury, first, fourth = world.jury, world.applications[0].public_id, world.applications[3].public_id
    one, two, _three, partial_one = map(enter, world.jurors)
    url, order = jury.address("tie", first), {"p3": fourth, "p4": first, "reason": "Llega a más gente."}
    assert one.post(url, order).status_code == 403
    worlds.close(jury, world.jurors, at)
    drain()
    assert sum("algo más que decidir" in mail.body for mail in mailoutbox) == 4
    with pytest.raises(Denied):
        actions.publish_scores(call=world.call, actor=world.coordination, at=at)

    assert partial_one.post(url, order).status_code == 403
    assert one.post(url, order | {"p4": fourth}).status_code == 422
    assert "Llega a más gente." in one.post(url, order, follow=True).text
    assert partial_one.post(jury.address("decide", 3), {"aye": 1}).status_code == 403
    assert not rank(world.call).is_final
    assert "El orden es definitivo" in two.post(jury.address("decide", 3), {"aye": 1}, follow=True).text

    assert awards(world.call) == [(2, 1), (3, 2), (4, 3), (1, "mention"), (5, "mention")]
    assert rank(world.call).decisions[1]["abstained"] == [jury.seats.all()[3].urn]
    assert one.post(jury.address("compare", first), {"c1": 1, "c2": 1, "reason": "Tarde."}).status_code == 403
    assert one.get(jury.address("scores")).status_code == 404
    assert not any(b":application:" in bytes(row.entry) for row in entries_of(jury.urn))


@pytest.mark.slow
@pytest.mark.postgres
def test_lots_order_a_tie_in_which_nobody_is_impartial(at: datetime) -> None:
    world = worlds.scoring(at)
    jury, tied = world.jury, world.applications[1:3]
    for juror, one in zip(world.jurors, tied * 2, strict=True):
        seating.declare_conflicts(jury=jury, conflicts=[one], explanation="Familia.", actor=juror, at=at)
    worlds.seal(jury, world.jurors, at, dict.fromkeys(tied, 9))
    actions.reveal_ballots(jury=jury, actor=world.jurors[0], at=at)
    worlds.close(jury, world.jurors, at)
    salts = "".join(json.loads(one.text)["salt"] for one in Envelope.objects.all()[:4])
    drawn = sorted((one.urn for one in tied), key=lambda urn: hashlib.sha256((salts + urn).encode()).digest())

    with pytest.raises(Denied):
        actions.propose_order(jury=jury, order=drawn, reason="Yo digo.", actor=world.coordination, at=at)
    enter(world.jurors[1]).post(jury.address("tie", tied[0].public_id), {"reason": "Nadie puede."})
    actions.propose_order(jury=jury, order=drawn[::-1], reason="Prefiero esta.", actor=world.jurors[0], at=at)

    assert [one.content["order"] for one in JuryMotion.objects.all()] == [drawn, drawn]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("prizes", "mentions", "left"), [([1], 0, [(2, 2), (3, 3), (1, "mention"), (4, "mention")]), ([1, 2, 3], 2, [])]
)
def test_it_may_leave_a_place_void_or_all_with_a_reason(
    at: datetime, prizes: list[int], mentions: int, left: Any
) -> None:
    world = worlds.revealed(at)
    client, void = enter(world.jurors[0]), {"void_prizes": prizes, "void_mentions": mentions}
    assert client.post(world.jury.address("close"), void).status_code == 422
    client.post(world.jury.address("close"), void | {"reason": "Falta evidencia."})
    worlds.carry(actions.vote_decision, world.jury, 2, world.jurors, at)

    assert (awards(world.call), rank(world.call).is_final, rank(world.call).is_void) == (left, True, not left)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_call_without_applications_ends_void_and_its_jurors_sign(at: datetime, mailoutbox: list[Any]) -> None:
    world = calls.open_call(at)
    worlds.judge(world, world.call, at + timedelta(days=31))
    paper = worlds_signing.freeze(world, at, signatories=queries.list_signers(world.call))
    drain()

    assert rank(world.call).is_void
    assert [one.to for one in mailoutbox if paper.address("sign", 2) in one.body] == [["otra@jurado.example"]]
    assert worlds_signing.sign(paper.signatories.all()[1], world.jurors[1], at).is_signed


@pytest.mark.slow
def test_its_pages_cost_the_same_however_many_compete(at: datetime) -> None:
    world = worlds.revealed(at)
    client = enter(world.jurors[0])

    def count_queries() -> int:
        with CaptureQueriesContext(connection) as asked:
            for url in (world.jury.get_absolute_url(), *map(world.jury.address, ("ballot", "calibration"))):
                assert client.get(url).status_code == 200
        return len(asked)

    many = min(count_queries(), count_queries())
    for one, applicant in list(zip(world.applications, world.applicants, strict=True))[2:]:
        withdraw_application(application=one, actor=applicant, at=at)

    assert count_queries() == many
    assert awards(world.call) == [(2, 1), (1, 2)]
