"""After a slip was put right, the monitor…"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from django.core.cache import cache
from django.urls import reverse

from tequio.agreements.pacts import actions as pacts
from tequio.agreements.tests import test_addenda as addenda
from tequio.agreements.tests import worlds_pacts
from tequio.catalogue.inventory import actions as inventory
from tequio.catalogue.inventory.models import Holding
from tequio.catalogue.planning import actions as planning
from tequio.catalogue.tests import worlds_inventory, worlds_planning
from tequio.config.api import root
from tequio.contributions.tests import worlds as talk
from tequio.diagnostics import actions as diagnostics
from tequio.diagnostics.models import Diagnosis
from tequio.diagnostics.requests import actions as requests
from tequio.diagnostics.tests import worlds as diagnoses
from tequio.diagnostics.tests import worlds_briefs, worlds_requests
from tequio.formalities.signing import actions as signing
from tequio.formalities.signing.models import Instrument
from tequio.formalities.tests.worlds_signing import scan
from tequio.forum.acts import actions as acts
from tequio.forum.charter import actions as charters
from tequio.forum.floor import actions
from tequio.forum.floor.models import Vote
from tequio.forum.followup import actions as followup
from tequio.forum.sessions import actions as sessions
from tequio.forum.tests import worlds
from tequio.forum.tests.worlds_acts import upload
from tequio.forum.tests.worlds_floor import agreed, held, noting, opened
from tequio.forum.tests.worlds_governance import propose_rules
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.days import write_day
from tequio.plans import actions as plans
from tequio.plans.queries import review_address, review_days
from tequio.plans.tests import worlds as planned
from tequio.practices.rulings.actions import publish_addendum
from tequio.practices.rulings.models import Ruling
from tequio.practices.tests import test_late_conflicts as conflicts
from tequio.practices.tests.worlds_rulings import ruled
from tequio.questionnaires.actions import Given
from tequio.record import keeper
from tequio.replay.monitor import Asked, watch
from tequio.tracking import actions as tracking
from tequio.tracking.formats import actions as formats
from tequio.tracking.tests import worlds as followed

pytestmark = pytest.mark.slow


@pytest.fixture
def look(
    live_server: Any, settings: Any, tmp_path: Path, monkeypatch: Any, at: datetime
) -> Iterator[Callable[[], str]]:
    """What a monitor that remembers its earlier looks holds against the site."""

    def accuse() -> str:
        keeper.settle(at=at)
        cache.clear()
        asked = Asked(pages=100, files=100, per_minute=1_000_000, rest=lambda _seconds: None)
        found = watch(live_server.url, tmp_path / "monitor", asked, edition="", now=clock.now).findings
        return " ".join(str(one.values) for one in found if one.verdict == "SAYS OTHERWISE")

    monkeypatch.setattr(root.throttle, "most", 1_000_000)
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    with clock.frozen(at):
        yield accuse


def test_accepts_a_recount_and_not_the_figures_that_it_replaced(look: Callable[[], str], at: datetime) -> None:
    board = worlds.secretariat(worlds.nuevo_leon(at), at)
    session = opened(board, at, present=6)
    by, (wrong, gone, *_others) = noting(board, session, at), session.log.filter(kind="arrival")
    stands = agreed(board, session, at)
    actions.note_departure(attendee=gone.attendee, **by)
    agreed(board, session, at)
    actions.correct_roll(wrong=[wrong], reason="No vino.", **by)
    assert look() == ""

    Vote.objects.filter(pk=stands.vote_id).update(yes=6)
    assert stands.vote.urn in look()
    session.log.filter(kind="recount").delete()
    assert "corrections.#" in look()


def test_accepts_corrected_counts_and_not_that_one_is_hidden(look: Callable[[], str], at: datetime) -> None:
    board = worlds.secretariat(worlds.nuevo_leon(at), at)
    session = opened(board, at, present=6)
    stands, falls = (agreed(board, session, at).vote for _twice in range(2))
    assert look() == ""
    for vote, against in ((stands, 1), (falls, 4)):
        ballots = vote.ballots | dict.fromkeys(list(vote.ballots)[:against], "no")
        actions.correct_vote(vote=vote, ballots=ballots, reason="Conté mal.", **noting(board, session, at))
    assert look() == ""

    Vote.objects.filter(pk=stands.pk).update(method="unanimity")
    assert stands.urn in look()
    first = session.log.filter(pk=session.log.filter(kind="retally").earliest("number").pk)
    first.update(text="Otra.")
    assert "corrections.0.reason" in look()
    first.delete()
    assert "corrections.#" in look()


def test_accepts_a_corrected_sheet_and_what_followed_and_not_one_that_hides_it(look: Any, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    board, by = worlds.secretariat(world, at), {"actor": world.coordination, "at": at}
    rules = charters.ask_signatures(charter=propose_rules(board, at), **by)
    sheet = scan(rules.instrument, world.coordination, at)
    charters.enact_charter(charter=rules, in_force_on=at.date(), **by)
    worlds_pacts.approve(world, at)
    pact = worlds_pacts.enact(world, at)
    signing.correct_sheet(instrument=sheet, scans=[sheet.signatories.first().scan], reason="Era otra hoja.", **by)
    pacts.suspend_pact(instrument=pact.instrument, actor=SYSTEM, at=at)
    assert look() == ""

    Instrument.objects.filter(pk=sheet.pk).update(corrections=[])
    assert sheet.public_id in look()


def test_accepts_what_left_and_came_back_and_not_without_a_fact(look: Callable[[], str], at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    by, area = {"actor": world.coordination, "at": at}, diagnoses.asking(world, at)
    diagnoses.answer(area.recipients.all()[0], at)
    study = diagnoses.publish(world, area.diagnosis, at)
    things = [(diagnostics.WORKFLOW, study), (diagnostics.WORKFLOW, diagnoses.asking(world, at).diagnosis)]
    plan = worlds_planning.draft_plan(world, at)
    worlds_planning.add_line(world, plan, at)
    things += [
        (inventory.WORKFLOW, worlds_inventory.publish_line(world, Holding, at, exists=False)),
        (planning.WORKFLOW, planning.WORKFLOW.publish(item=plan, **by)),
        (requests.WORKFLOW, worlds_requests.published(world, at, {"Becas": 10})),
        (briefs := diagnostics.BRIEF_WORKFLOW, briefs.publish(item=worlds_briefs.panorama(world, at), **by)),
    ]
    assert look() == ""

    for flow, item in things:
        flow.withdraw(item=item, reason="Sobra.", **by)
    assert look() == ""
    for flow, item in things:
        flow.restore(item=item, reason="No sobraba.", **by)
    assert look() == ""

    Diagnosis.objects.filter(pk=study.pk).update(state="withdrawn")
    assert study.urn in look()


def test_accepts_an_addendum_to_a_ruling_and_not_that_it_is_hidden(look: Callable[[], str], at: datetime) -> None:
    world = conflicts.closed(at)
    ruled(world, world.call, at)
    conflicts.excuse(world, at)
    publish_addendum(ruling=conflicts.amend(world, at), actor=world.coordination, at=at)
    assert look() == ""

    Ruling.objects.update(addenda=[])
    assert "addenda" in look()


def test_accepts_an_amended_agreement_and_not_another_reason_for_it(look: Callable[[], str], at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    worlds_pacts.approve(world, at)
    addendum = addenda.enact(world, addenda.amend(world, worlds_pacts.enact(world, at), at, title="Otros datos"), at)
    assert look() == ""

    type(addendum).objects.filter(pk=addendum.pk).update(motive="Otro.")
    assert addendum.public_id in look()


def test_accepts_a_session_called_again_and_another_file_of_an_act(look: Any, at: datetime) -> None:
    board = worlds.secretariat(worlds.nuevo_leon(at), at)
    by = noting(board, held(board, at), at)
    acts.bring_paper_act(upload=upload("Otra cosa."), **by)
    act = acts.replace_paper_act(upload=upload("El acta."), reason="Era otro archivo.", **by)
    by = {"item": worlds.called(board, at + timedelta(days=5)), "actor": board.keeper, "at": at}
    sessions.WORKFLOW.withdraw(reason="Por error.", **by)
    sessions.WORKFLOW.restore(reason="Era otra.", **by)
    assert look() == ""

    type(act).objects.update(text=act.text.replace("Era otro archivo.", ""))
    assert act.public_id in look()


def test_accepts_a_review_that_was_shortened_from_its_page(look: Callable[[], str], client: Any, at: datetime) -> None:
    world, day = followed.nuevo_leon(at), at.date()
    draft = planned.plan(world, at, name="Un plan en revisión")
    review = plans.open_review(thing=draft, closes_on=day + timedelta(days=335), actor=world.coordination, at=at)
    page, url = review_address(review), reverse("plans:shorten_review", args=["nl", review.public_id])
    earliest = day + timedelta(days=review_days(world.jurisdiction))
    assert not look()
    client.force_login(world.coordination.user)
    assert url in client.get(page).text

    assert client.post(url, {"closes_on": earliest - timedelta(days=1), "reason": "Error."}).status_code == 422
    assert client.post(url, {"closes_on": earliest, "reason": "Se invirtieron día y mes."}).status_code == 302

    shown = client.get(page).text
    assert f"era el {write_day(review.closes_on)} y se adelantó al {write_day(earliest)}" in shown
    assert "Se invirtieron día y mes." in shown
    assert url not in shown
    assert not look()

    who = {"review": review, "actor": world.coordination, "at": at}
    plans.extend_review(closes_on=review.closes_on, reason="Lo pidieron.", **who)
    review = plans.shorten_review(closes_on=earliest, reason="Ya nadie lo pide.", **who)
    assert not look()
    first, second = review.shortenings
    type(review).objects.update(shortenings=[first | {"reason": "Otra."}, second])
    assert "shortenings.0.reason" in look()


def test_accepts_undone_reviews_and_a_corrected_format(look: Callable[[], str], at: datetime) -> None:
    world = followed.nuevo_leon(at)
    leaf, by = followed.milestone(world.lab, "Convenios"), {"reason": "Error.", "actor": world.coordination, "at": at}
    plans.withdraw_commitment(commitment=world.lab, **by)
    counted = followed.counted(followed.milestone(world.lab, "Reglas"), "100", at=at)
    plans.publish_commitment(commitment=world.lab, **by)
    followed.finish(leaf, world.liaison, world.coordination, at)
    low, high, back = (followed.hand_in(counted, world.liaison, at, value=Decimal(n)) for n in (10, 90, 5))
    followed.accept(high, world.coordination, at)
    followed.give_back(back, world.coordination, at)
    talk.answer(talk.ask(world, high, at)[0], world.liaison, at)
    filled = followed.filled_format(world, at)
    proof = formats.review_indicator(piece=followed.prove(filled, world.liaison, at), decision="accepted", **by)
    assert not look()

    for piece in (leaf.evidence.earliest("pk"), high, back):
        tracking.undo_review(evidence=piece, **by)
    formats.undo_indicator_review(piece=proof, **by)
    given = {filled.response.answers.all()[0].question.code: Given(text="8")}
    formats.correct_format(filled=filled, given=given, **by | {"actor": world.liaison})
    assert not look()

    followed.accept(low, world.coordination, at)
    followed.give_back(leaf.evidence.earliest("pk"), world.coordination, at)
    formats.review_indicator(piece=proof, decision="accepted", **by)
    assert not look()

    filled.refresh_from_db()
    type(filled).objects.update(corrections=[one | {"reason": "Otra."} for one in filled.corrections])
    high.reviews.filter(decision="undone").update(reason="Otra.")
    back.reviews.filter(decision="undone").delete()
    found = look()
    assert all(one in found for one in ("corrections.0.reason", "corrections.1.reason", high.urn, back.urn))


def test_accepts_a_corrected_note_on_an_agreement_but_not_a_hidden_reason(look: Any, at: datetime) -> None:
    board = worlds.secretariat(worlds.nuevo_leon(at), at)
    agreement = held(board, at, responsible=board.keeper.office.institution).agreements.get()
    by: dict[str, Any] = {"actor": board.keeper, "at": at}
    note = followup.report_agreement(
        agreement=agreement, kind="progress", text="Mal.", proof="https://example.org/", **by
    )
    followup.correct_note(note=note, text="Bien.", reason="Errata.", **by)
    assert look() == ""

    type(note).objects.update(reason="")
    assert note.public_id in look()
