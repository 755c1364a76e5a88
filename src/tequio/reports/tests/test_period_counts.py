"""The report of a period counts what is public, of its place, and from its first day to its last."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime
from fractions import Fraction
from functools import partial
from types import SimpleNamespace
from typing import Any

from tequio.people.tests.rows import DAY, elsewhere, supposing, varying
from tequio.plans.tests import worlds as planned
from tequio.reports.sections.accounts import assessment, meetings
from tequio.reports.sections.accounts.days import look_back, read_days
from tequio.reports.sections.accounts.institution import _recall_step
from tequio.reports.tests import worlds_busy
from tequio.reports.tests.worlds_busy import DAWN, TODAY, around, figures, gaps, printed, rows, tell, without
from tequio.tracking import actions as tracking
from tequio.tracking.queries import Span
from tequio.tracking.queries.word import OwedStep
from tequio.tracking.tests import worlds as steps

world = worlds_busy.world


def count(name: str, scope: Any) -> Any:
    return figures(tell(name, scope))


def test_each_thing_counts_on_its_own_day_alone(world: SimpleNamespace) -> None:
    for name, counts in {
        "period_sessions": ["0 0", "1 1", "0 0"],
        "period_gatherings": ["0 0", "1 10 1", "0 0 1"],
        "plan_moves": ["0", "1", "0"],
        "institution_kept": ["0 0", "1 1", "0 0"],
        "institution_datasets": ["0 0", "1 1", "1 0"],
        "institution_agreements": ["0", "1", "1"],
        "institution_questions": ["0 0 0 0", "1 1 1 0", "0 0 1 0"],
    }.items():
        assert [count(name, one) for one in around(world.of_plan)] == counts, name
    assert [count("place_plans", one)[-1] for one in around(world.half)[1:]] == ["2", "0"]
    assert [len(tell("period_lessons", one)) for one in around(world.half)] == [0, 8, 0]
    world.met.lessons.filter(kind="learning").update(gathering=None, said_on=TODAY + DAY)
    assert [len(tell("period_lessons", one)) for one in around(world.half)] == [0, 6, 2]


def test_a_period_is_judged_at_its_last_midnight_once_that_has_come(world: SimpleNamespace) -> None:
    for today, judged, words in (
        (TODAY - DAY, TODAY - DAY, "not over"),
        (TODAY, TODAY, "not over"),
        (TODAY + DAY, TODAY + DAY, "end of 12 June 2023"),
    ):
        scope = replace(world.of_day, today=today)
        assert (read_days(scope).since, read_days(scope).judged_at.date(), words in look_back(scope, []).note.text) == (
            DAWN,
            judged,
            True,
        )


def test_nothing_of_another_place_or_of_an_unused_part_is_told(world: SimpleNamespace) -> None:
    away = replace(world.half, place=elsewhere(), institution=world.institutions.monitoring)
    for name in (
        "period_sessions",
        "period_gatherings",
        "place_late",
        "institution_datasets",
        "institution_questions",
        "plan_moves",
    ):
        assert set(count(name, away).split()) == {"0"}, name
    for name, part, left in (
        ("period_sessions", "forum", ""),
        ("institution_agreements", "forum", ""),
        ("period_gatherings", "gatherings", "1"),
        ("period_gatherings", "consultations", "1 10"),
    ):
        assert count(name, without(world.half, part)) == left
    assert not any(
        (
            tell("period_lessons", without(world.half, "gatherings")),
            meetings.recall_agreements(without(world.half, "forum")),
        )
    )
    assert supposing(
        world.lab,
        lambda: (len(look_back(world.of_plan).commitments), count("plan_moves", world.of_plan)),
        state="withdrawn",
    ) == (1, "0")
    assert not look_back(replace(world.half, plan=planned.plan(world, DAWN, "Otro"))).commitments


def test_only_what_was_held_counts_and_an_agreement_is_late_after_its_day(world: SimpleNamespace) -> None:
    sessions, met = partial(count, "period_sessions", world.of_day), partial(tell, "period_gatherings", world.of_day)
    assert (
        supposing(world.session, sessions, state="called")
        == supposing(world.board.body, sessions, is_public=False)
        == "0 0"
    )
    assert supposing(world.session, sessions, starts_at=DAWN) == "1 1"
    assert [
        (figures(one), len(rows(one)), len(gaps(one)))
        for one in varying(world.met, met, "state", "announced", "cancelled")
    ] == [("0 0 1", 2, 1), ("0 0 1", 1, 0)]
    assert not gaps(
        supposing(world.met, partial(tell, "period_gatherings", replace(world.of_day, today=TODAY)), state="announced")
    )
    assert figures(supposing(world.call, met, closes_on=TODAY)) == "1 10 1"
    assert [len(meetings.find_late_agreements(one)) for one in around(world.half)] == [0, 0, 1]
    assert [rows(tell("institution_agreements", one))[0][-2:] for one in around(world.half)[1:]] == [
        ("13/06/2023", "Pending"),
        ("13/06/2023", "Pending\nOverdue"),
    ]
    assert count("institution_agreements", replace(world.half, institution=world.institutions.monitoring)) == "0"
    told = tell("period_requirements", world.half)
    proven = [str(meetings.LIGHTS[one][0]) for one in ("met", "soon")]
    assert figures(told) == f"{sum(row[1] in proven for row in rows(told))} of 17"


def test_an_answer_is_in_time_on_its_last_day(world: SimpleNamespace, at: datetime) -> None:
    both, asked = type(world.waiting).objects, partial(count, "institution_questions", world.of_day)
    assert varying(both, asked, "due_on", TODAY - DAY, TODAY, TODAY + DAY) == ["1 0 1 1", "1 1 1 1", "1 1 1 0"]
    assert varying(world.answered, asked, "answered_at", DAWN, at + DAY) == ["1 1 1 0", "0 0 2 0"]
    assert supposing(world.answered, asked, state="hidden") == "0 0 1 0"


def test_late_unreported_claimed_and_verified_steps_are_told_apart(world: SimpleNamespace) -> None:
    assert count("plan_summary", world.of_plan) == "0 of 2 7% 14% 1 15 14% 29% 1 1 no data no data 0 14"
    assert count("plan_next", world.of_plan) == "15 1 2"
    assert supposing(world.moved, partial(count, "plan_next", world.of_lab), end=date(2023, 12, 1)) == "0 1 3"
    late = tell("place_late", world.of_lab)
    assert (figures(late), [one[-2:] for one in gaps(late)]) == ("1 1 1", ["2."])
    assert (world.institutions.culture.name in rows(late)[0][1], rows(late)[0][2]) == (
        True,
        "31/05/2023\nOriginal date: 31/03/2023",
    )
    assert (count("institution_word", world.half), count("institution_open", world.half)) == ("7 1 1 1 5", "1 1 0 0 1")
    assert count("axis_missing", world.of_lab) == "2"
    axis = tell("axis_progress", replace(world.of_lab, today=date(2023, 6, 30)))
    assert (rows(axis)[2][2:], [one[-2:] for one in gaps(axis)], printed(axis).count("Minuta de la mesa")) == (
        ("Stuck", "Falta una firma."),
        ["1."],
        1,
    )
    assert rows(tell("plan_moves", world.of_plan))[0][1:] == ("31/03/2023", "31/05/2023", "Llovió.", "12/06/2023")
    assert "before this period: 1." in printed(tell("plan_moves", around(world.of_plan)[2]))
    voices = tell("plan_voices", world.of_plan)
    assert (
        [row[2] for row in rows(voices)],
        "(12/06/2023): Falta mucho." in printed(voices),
        "Neither" in printed(voices),
    ) == (["Limited", "No assessment"], True, False)


def test_a_plan_is_told_from_its_first_day_and_for_as_long_as_it_owes(world: SimpleNamespace) -> None:
    def told() -> Any:
        return bool(count("place_plans", world.of_day)), count("institution_word", world.of_day)[0]

    assert varying(world.plan, told, "start", TODAY, TODAY + DAY) == [(True, "7"), (False, "0")]
    assert supposing(world.plan, partial(count, "place_plans", world.of_day), end=date(2022, 12, 31))


def test_a_closed_period_gives_its_bands_and_who_said_nothing(world: SimpleNamespace) -> None:
    half, july = (
        Span("Semestre", world.half.first, world.half.last, date(2023, 7, 1), date(2023, 7, 15)),
        DAWN + 38 * DAY,
    )
    (period,) = tracking.lay_periods(plan=world.plan, spans=[half], **world.by)
    assert [len(gaps(tell("plan_bands", one))) for one in (world.of_plan, around(world.of_plan)[1])] == [1, 0]
    tracking.close_period(period=period, reason="Se avisó.", actor=world.coordination, at=july)
    bands, summary = tell("plan_bands", world.of_plan), tell("plan_summary", world.of_plan)
    assert (figures(bands), gaps(bands), "No closed period ends" in printed(bands)) == (
        "7% (2, 0, 0, 0, 0) 14% (1, 1, 0, 0, 0)",
        [],
        False,
    )
    assert all(one in printed(summary) for one in ("stood on 20 July 2023", "Se avisó.", "Cultura', 'No report'"))
    assert look_back(around(world.of_plan)[1], []).closed is None
    body = {
        "name": "",
        "verified": 0,
        "commitments": [{"verified": Fraction(n, 100)} for n in (24, 25, 50, 75, 99, 100)],
    }
    assert rows(assessment._count_bands({"": body}, "verified", ""))[0][1:] == ("1", "1", "1", "2", "1")


def test_a_format_belongs_where_it_was_due_or_sent_unless_it_has_a_period(world: SimpleNamespace, at: datetime) -> None:
    filled = steps.filled_format(world, at)

    def told() -> Any:
        return [bool(rows(tell("axis_formats", one))) for one in around(world.of_lab)]

    assert supposing(filled, told, due_on=TODAY + DAY) == [False, True, True]
    assert supposing(filled, told, commitment=world.sheet) == [False] * 3
    (period,) = tracking.lay_periods(
        plan=world.plan, spans=[Span("Junio", TODAY, TODAY + DAY, TODAY + 2 * DAY, TODAY + 20 * DAY)], **world.by
    )
    assert supposing(filled, told, period=period) == [False, True, True]
    assert not tell("axis_formats", without(world.of_lab, "formats"))
    assert "has not sent" in printed(
        supposing(filled.response, partial(tell, "axis_formats", world.of_lab), submitted_at=None)
    )


def test_a_study_tells_its_findings_only_once_they_are_published(world: SimpleNamespace) -> None:
    scope = replace(world.half, diagnosis=world.study)
    said = {
        "scope": "Son pocas",
        "method": "Marco jurídico",
        "findings": "Falta tiempo",
        "recommendations": "Capacitar",
        "annex": "1 of 1",
    }

    def told() -> Any:
        texts = {name: printed(tell(f"study_{name}", scope)) for name in said}
        assert all(one not in texts["method"] + texts["annex"] for one in ("Falta tiempo", "Sueldos"))
        return [name for name, words in said.items() if words in texts[name]]

    assert varying(world.study, told, "state", "published", "asking", "draft") == [list(said), ["scope"], []]
    assert [count("study_participants", one) for one in (scope, without(scope, "diagnostics"))] == ["1 4 25%", ""]
    assert [row[:3] for row in rows(tell("study_findings", scope)) if "Sueldos" in row] == [("1", "Sueldos", "1 of 1")]


def test_a_step_is_left_late_to_a_successor_from_the_day_of_the_succession(world: SimpleNamespace) -> None:
    turn, row = SimpleNamespace(inheritance=SimpleNamespace(since=TODAY)), look_back(world.of_lab).rows[0]
    step = OwedStep(1, "", "", world.lab, "stuck", False, False, None, 3, left_late=turn)
    before, since = (_recall_step(step, row, one) for one in (TODAY - DAY, TODAY))
    assert (before.is_kept, before.left_late, before.days_late, since) == (True, None, 0, step)
