"""The lights that a plan, its consultations and its monitoring prove follow from what was public, and when."""

from __future__ import annotations

import json
from datetime import UTC, date, datetime, timedelta
from hashlib import sha256
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from lxml import html

from tequio.consultations.tests import worlds as calls
from tequio.contributions.tests import worlds as talk
from tequio.forum.floor import actions as floor
from tequio.forum.sessions import actions as sessions
from tequio.forum.standards.queries import list_standings, read_board
from tequio.forum.tests import worlds as forum
from tequio.forum.tests import worlds_calling, worlds_floor
from tequio.gatherings.actions import WORKFLOW as GATHERING_WORKFLOW
from tequio.gatherings.tests import worlds as gatherings
from tequio.kit import clock
from tequio.kit.requirement import Standing
from tequio.people.models import Institution, Tenure
from tequio.people.queries import duties_of
from tequio.people.tests import worlds as people
from tequio.plans import actions as plans
from tequio.plans.models import Milestone
from tequio.plans.tests import worlds as planned
from tequio.record import queries as record
from tequio.reports.tests import worlds as reports
from tequio.tracking import actions as tracking
from tequio.tracking.tests import worlds as steps

pytestmark = pytest.mark.slow

AT = datetime(2023, 3, 1, 18, tzinfo=UTC)
DAY = timedelta(days=1)


@pytest.fixture
def world(db: None) -> SimpleNamespace:
    """A place whose plan is a draft."""
    return planned.drafts(AT)


def after(days: int) -> datetime:
    return AT + days * DAY


def read(world: Any, key: str, days: int = 0) -> Standing:
    return next(one for one in list_standings(world.jurisdiction, after(days).date()) if one.requirement.key == key)


def test_the_board_is_whole_and_ogp_local_asks_nothing_of_a_country(world: Any) -> None:
    def list_codes(place: Any) -> str:
        return " ".join(one.requirement.code for one in list_standings(place, AT.date()))

    assert list_codes(people.mexico(AT).jurisdiction) == "1.1 1.1 2.1 2.2 3.1 3.2 3.3 4.1 5.1"
    assert list_codes(world.jurisdiction) == "1.1 1.1 2.1 2.2 3.1 3.2 3.3 4.1 5.1 L1 L2 L3 L4 L5 L6 L7 L8"
    assert [read(world, key).light for key in ("website", "repository", "updated")] == ["unmet"] * 3
    assert {read(world, key).light for key in ("timeline", "inputs", "response", "inception", "ending")} == {"waiting"}


def test_updates_count_on_the_day_of_their_publication_whatever_a_document_says(world: Any) -> None:
    planned.publish(world, AT)
    leaf = Milestone.objects.filter(commitment=world.lab).first()
    piece = steps.hand_in(leaf, world.liaison, after(10), dated_on=date(2022, 6, 1))
    assert [read(world, key, 20).light for key in ("website", "repository", "updated")] == ["met", "unmet", "met"]

    steps.accept(piece, world.coordination, after(30))
    found = read(world, "repository", 30)
    assert (found.light, found.due, found.evidence[0].on) == ("met", date(2024, 3, 1), date(2023, 3, 31))
    assert [read(world, "updated", days).light for days in (100, 152, 153)] == ["met", "soon", "unmet"]
    plans.withdraw_commitment(commitment=world.lab, reason="Se rehace.", actor=world.coordination, at=after(31))
    assert read(world, "repository", 31).light == "unmet"


@pytest.mark.parametrize(("ahead", "light"), [(14, "met"), (13, "unmet"), (-20, "unmet")])
def test_the_first_way_to_take_part_is_announced_two_weeks_ahead(world: Any, ahead: int, light: str) -> None:
    calls.draft(world, AT, opens_on=after(-40).date())
    calls.published(world, AT, opens_on=after(ahead).date())
    calls.published(world, AT, opens_on=after(20).date())
    assert read(world, "timeline").light == light

    planned.publish(world, after(40))
    assert read(world, "timeline", 400).light == light


def test_a_forum_that_was_only_reported_afterwards_was_not_announced(world: Any) -> None:
    coming = gatherings.session(world, AT, kind="forum", on=after(15).date(), precision="day")
    GATHERING_WORKFLOW.publish(item=coming, actor=world.coordination, at=AT)
    assert read(world, "timeline").light == "met"

    gatherings.report(gatherings.session(world, AT, kind="table", on=after(-5).date(), precision="day"), world, AT)
    assert (read(world, "timeline").light, "nunca la anunció" in read(world, "timeline").says) == ("unmet", True)


def test_only_the_days_on_which_a_consultation_was_public_count(world: Any) -> None:
    calls.published(world, AT, opens_on=after(-30).date(), closes_on=after(12).date())
    assert read(world, "inputs", 40).light == "unmet"

    calls.published(world, AT, closes_on=after(13).date())
    assert [read(world, "inputs", days).light for days in (12, 13)] == ["waiting", "met"]


def test_a_consultation_after_the_plan_proves_nothing_of_it_but_may_begin_the_next(world: Any) -> None:
    planned.publish(world, AT)
    calls.published(world, after(600), opens_on=after(620).date())

    assert [read(world, key, 650).light for key in ("timeline", "inputs", "response")] == ["unmet"] * 3
    assert [read(world, key, 700).light for key in ("timeline", "inputs", "response")] == ["met", "unmet", "waiting"]


def test_people_are_answered_once_no_comment_waits_and_results_are_out(world: Any) -> None:
    plans.open_review(thing=world.plan, closes_on=after(15).date(), actor=world.coordination, at=AT)
    call = calls.published(world, AT, closes_on=after(15).date())
    said, _token = talk.ask(world, world.plan, AT, kind="comment", purpose="review")
    late = (said.due_on - AT.date()).days + 1
    assert (read(world, "response").light, read(world, "response").due) == ("waiting", said.due_on)
    assert read(world, "response", late).light == "unmet"

    talk.answer(said, world.coordination, after(late), ruling="viable")
    plans.publish_plan(plan=world.plan, actor=world.coordination, at=after(60))
    assert (read(world, "response", 60).light, read(world, "response", 60).due) == ("unmet", None)
    calls.conclude(world, call, after(61))
    assert (read(world, "response", 61).light, len(read(world, "response", 61).evidence)) == ("met", 2)


@pytest.mark.postgres
@pytest.mark.parametrize(("present", "light"), [(4, "met"), (3, "unknown")])
def test_a_reviewed_plan_waits_for_the_forum_whose_vote_endorses_it(world: Any, present: int, light: str) -> None:
    board, who = forum.secretariat(world, AT, seats=5), {"actor": world.coordination, "at": AT}
    plans.open_review(thing=world.plan, closes_on=after(15).date(), **who)
    assert not worlds_calling.drafted(board, AT, starts_at=after(15)).items.filter(matter=world.plan.urn)
    session = worlds_calling.drafted(board, AT, starts_at=after(20))
    sessions.call_session(session=session, **who)
    noting = worlds_floor.noting(board, session, after(20))
    for holder in board.titulars[:present]:  # the fourth is of civil society
        floor.note_arrival(holder=holder, **noting)
    floor.open_session(**noting)
    worlds_floor.agreed(board, session, after(20), item=session.items.get(matter=world.plan.urn))
    assert read(world, "endorsed", 20).light == "waiting"

    floor.close_session(**noting)
    plans.publish_plan(plan=world.plan, actor=world.coordination, at=after(21))
    assert read(world, "endorsed", 21).light == light


@pytest.mark.postgres
def test_the_monitoring_body_stands_outside_the_government(world: Any) -> None:
    assert read(world, "monitor").light == "met"
    Institution.objects.with_unlisted().filter(pk=world.institutions.monitoring.pk).update(sector="government")
    assert (read(world, "monitor").light, len(read(world, "monitor").evidence)) == ("unmet", 1)
    Tenure.objects.filter(office=world.monitoring.office).update(ends_on=AT.date())
    assert (read(world, "monitor", 1).light, len(read(world, "monitor", 1).evidence)) == ("unmet", 0)


def test_the_inception_assessment_is_due_for_two_months_and_never_claimed(world: Any) -> None:
    planned.publish(world, AT)

    found = [read(world, "inception", days) for days in (61, 62)]
    assert [(one.light, one.due) for one in found] == [("waiting", date(2023, 5, 1)), ("unknown", None)]


@pytest.mark.parametrize(("days", "light"), [(41, "met"), (42, "unmet")])
def test_the_monitoring_body_assesses_within_the_month_after_the_last_step(world: Any, days: int, light: str) -> None:
    def assess(track: str, by: Any, days: int) -> None:
        said = {"track": track, "completion": "complete", "explanation": f"Visto el día {days}."}
        tracking.assess_commitment(commitment=world.lab, actor=by, at=after(days), **said)

    planned.publish(world, AT)
    assess("society", world.monitoring, 1)
    for leaf in Milestone.objects.filter(commitment=world.lab):
        steps.finish(leaf, world.coordination, world.monitoring, after(10))
    assess("government", world.coordination, 11)
    assert (read(world, "ending", 41).light, read(world, "ending", 41).due) == ("waiting", date(2023, 4, 11))
    assert read(world, "ending", 42).light == "unmet"

    assess("society", world.monitoring, days)
    assert (read(world, "ending", 50).light, read(world, "ending", 50).due) == (light, None)
    assert [len(read(world, "ending", 9).evidence), read(world, "ending", 40).light] == [0, "waiting"]
    assert read(world, "website", -1).light == "unmet"


def test_what_is_due_opens_the_board_and_reaches_the_desk(world: Any, client: Client) -> None:
    planned.publish(world, AT)
    with clock.frozen(after(30)):
        coming = html.fromstring(client.get("/nl/requisitos-minimos/").text).xpath("//main//ol/li")

    assert [one.xpath("string(a/@href)") for one in coming] == ["#inception", "#updated"]
    assert "1 de julio de 2023" in coming[1].text_content()
    for days, key, due in ((30, "inception", date(2023, 5, 1)), (200, "updated", date(2023, 7, 1))):
        owed = [one for one in duties_of(world.coordination, after(days)) if "requisitos-minimos" in one.url]
        assert [(one.url.partition("#")[2], one.due) for one in owed] == [(key, due)]


def test_the_board_costs_the_same_queries_among_many(world: Any) -> None:
    board, leaves = forum.secretariat(world, AT, seats=5), Milestone.objects.filter(commitment=world.lab)

    def add_and_count(days: int) -> int:
        calls.conclude(world, calls.published(world, after(-days)), after(-days))
        gatherings.report(
            gatherings.session(world, AT, kind="forum", on=date(2023, 1, days), on_implementation=True), world, AT
        )
        worlds_floor.held(board, after(days), present=4)
        piece = steps.hand_in(leaves[0], world.liaison, after(days), upload=steps.text_file())
        steps.accept(piece, world.coordination, after(days))
        with CaptureQueriesContext(connection) as asked:
            read_board(world.jurisdiction, after(30).date()).write_json()
        return len(asked)

    planned.publish(world, AT)
    assert add_and_count(1) == add_and_count(2)


def test_a_draft_under_review_and_a_consultation_are_news_of_the_site(world: Any) -> None:
    plans.open_review(thing=world.plan, closes_on=after(15).date(), actor=world.coordination, at=AT)
    calls.draft(world, after(5))
    assert "1 de marzo de 2023" in read(world, "updated", 20).says

    call = calls.published(world, after(10), opens_on=after(-30).date(), closes_on=after(40).date())
    found = read(world, "repository", 20)
    assert (found.light, [one.on.day for one in found.evidence]) == ("met", [11, 1])
    assert found.evidence[0].url == call.get_absolute_url()


def test_a_report_that_is_hidden_with_its_commitment_proves_nothing(small: Any, at: datetime, client: Client) -> None:
    later = at + 5 * DAY
    report = reports.publish(small, reports.begin(small, later, "small"), later)
    with clock.frozen(later):
        assert report.get_absolute_url() in client.get("/nl/requisitos-minimos/").text

        plans.withdraw_commitment(commitment=small.lab, reason="Se rehace.", actor=small.coordination, at=later)

        assert report.title not in client.get("/nl/requisitos-minimos/").text
    assert read(small, "repository", (later - AT).days + 1).light == "unmet"


@pytest.mark.postgres
def test_each_version_of_a_report_counts_on_its_own_day(small: Any, at: datetime) -> None:
    first, second = at + 5 * DAY, at + 9 * DAY
    report = reports.publish(small, reports.begin(small, first, "small"), first)
    before = read(small, "repository", (first - AT).days + 1)
    reports.publish(small, reports.write(small, report, second, opening="Faltaba esto."), second, "Una omisión.")

    assert (before.light, read(small, "repository", (first - AT).days + 1)) == ("met", before)
    newer, older = read(small, "repository", (second - AT).days + 1).evidence[:2]
    assert (newer.on, older) == (second.date(), before.evidence[0])
    assert newer.files != older.files
    cited = bytes(record.entries_of(report.urn).order_by("seq").last().entry).decode()
    assert sha256(Client().get(newer.files[1]).content).hexdigest() in cited, "so that a pack can be held to the record"


def test_a_corrected_gathering_still_counts_on_the_day_of_its_report(world: Any) -> None:
    met = gatherings.report(gatherings.session(world, AT, on=after(-5).date(), precision="day"), world, after(2))
    gatherings.report(met, world, after(200), summary="Se revisó el segundo año.", reason="Una errata.")

    assert [read(world, "updated", days).light for days in (1, 2, 200)] == ["unmet", "met", "unmet"]
    assert [one.on for one in read(world, "repository", 200).evidence] == [after(2).date()]


def test_a_year_that_ends_a_plan_of_the_demo_runs_to_its_last_day() -> None:
    told: list[dict[str, Any]] = []
    for file in (Path(__file__).parents[4] / "demo").glob("*.json"):
        json.loads(file.read_bytes(), object_hook=told.append)

    assert {one["end"][5:] for one in told if one.get("precision") == "year" and "end" in one} == {"12-31"}
