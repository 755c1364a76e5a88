"""A step, and a commitment, are in time until the end of their last day. Without a database."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import partial
from types import SimpleNamespace

import pytest
from django.utils import translation

from tequio.kit.when import When
from tequio.people.tests.rows import DAY, assert_has
from tequio.plans.models import Commitment
from tequio.tracking import progress, queries, timeline
from tequio.tracking.models import Rules
from tequio.tracking.queries.tracks import completion_of
from tequio.tracking.tests.checks import make_row
from tequio.tracking.tests.worlds_under_way import TODAY
from tequio.tracking.verdict import Case, Step
from tests.refusals import refused

YESTERDAY, NOW, TOMORROW = (When(TODAY + days * DAY, "day") for days in (-1, 0, 1))
GOING, KEPT = Step("in-progress", is_reported=True), Step("finished", is_reported=True, finished_on=TODAY)


@pytest.fixture(autouse=True)
def english():
    with translation.override("en"):
        yield


def alerts(row, **more):
    return {one.alert for one in queries.alerts_of([row], **more)} - {"no-responsible"}


def test_punctuality_counts_the_last_day_as_in_time(at):
    def ended(due, done):
        return make_row("finished", end=TODAY - due * DAY, told={"finished_at": at, "finished_on": TODAY - done * DAY})

    rows = [
        ended(0, 0),
        ended(1, 1),
        ended(7, 1),
        make_row("stuck", end=TODAY - DAY),
        make_row("finished", told={"finished_at": at}),
    ]
    assert [one.is_in_time_as_told_later for one in rows[:3]] == [False, True, False]
    assert ["after the agreed" in one.course_in_words for one in rows[:3]] == [False, False, True]
    assert [(one.is_overdue, one.is_reported_late) for one in rows[2:4]] == [(False, False), (True, True)]
    assert_has(
        queries.punctuality(rows),
        finished=3,
        on_time=2,
        percent=67,
        days_late=2,
        days_early=0,
        unfinished="1 milestone is overdue.",
    )
    assert_has(queries.punctuality([ended(0, 3)]), days_late=0, days_early=3)
    assert make_row("finished", told={"began_at": at - DAY, "finished_at": at}).standing.began_day == TODAY - DAY


def test_a_reported_day_lies_between_a_year_before_the_work_and_today(at):
    leaf = make_row(start=date(2021, 6, 1)).milestone
    for good, wrong in ((TODAY, TODAY + DAY), (date(2020, 5, 31), date(2020, 5, 30))):
        queries.check_reported_day(leaf, good, at)
        with refused("That", "happened_on"):
            queries.check_reported_day(leaf, wrong, at)


def test_alerts_begin_on_the_first_day_and_spare_what_is_finished():
    assert alerts(make_row(start=TODAY, end=TODAY, target=Decimal(1))) == {"no-evidence", "no-report"}
    assert alerts(make_row(target=Decimal(0))) == {"no-evidence", "no-report", "no-date", "not-measured"}
    assert "told-later" not in alerts(make_row("finished", told={"is_claim": True}))
    rows = [make_row(start=TODAY - 2 * DAY), make_row("finished", start=TODAY - 2 * DAY), make_row()]
    assert ["quiet" in alerts(row, moved={}, quiet_days=1) for row in rows] == [True, False, False]
    assert "quiet" not in alerts(rows[0], moved={})


def test_a_delay_says_what_became_of_the_evidence():
    late = replace(make_row("stuck", end=TODAY - DAY), announced=("report",))
    for state, why in (
        ("withdrawn", ""),
        ("returned", "its evidence was returned"),
        ("submitted", "its evidence is handed in"),
    ):
        assert replace(late, pieces=Counter([("report", state)])).reason_of_delay.partition(",")[0] == why


def test_the_outcome_turns_on_the_day_after():
    for step, more, code in (
        (KEPT, {"end": NOW}, "kept"),
        (KEPT, {"end": YESTERDAY}, "kept-late"),
        (KEPT, {"end": YESTERDAY, "enough_on": TODAY - DAY}, "kept"),
        (GOING, {"is_enough_claimed": True}, "claimed"),
        (replace(GOING, first_end=NOW, end=TOMORROW), {}, "under-way"),
        (replace(GOING, first_end=YESTERDAY, end=NOW), {}, "postponed"),
        (Step(begins_on=TODAY), {}, "silent"),
        (Step(begins_on=TODAY + DAY), {"begins_on": TODAY}, "not-begun"),
        (Step(is_reported=True), {}, "not-begun"),
    ):
        case = Case([step], TODAY, **more)
        assert (case.code, case.kept_on is not None, "and is now" in case.detail) == (
            code,
            step == KEPT,
            step.first_end is not None,
        )
    assert Case([GOING, Step("incomplete")], TODAY).code == "stuck"
    assert not replace(KEPT, first_end=YESTERDAY).is_postponed(TODAY)
    assert Case([replace(GOING, end=YESTERDAY), replace(GOING, first_end=YESTERDAY, end=NOW)], TODAY).code == "overdue"


def test_a_delay_counts_from_the_first_date_missed_and_silence_is_told_apart():
    late, silent = replace(GOING, end=YESTERDAY), Step(end=When(TODAY - 5 * DAY, "day"))
    assert_has(
        Case([GOING], TODAY, end=YESTERDAY), delay=1, reported_delay=1, is_delay_unreported=False, word="Past its date"
    )
    assert Case([KEPT, late], TODAY, is_enough_kept=True).delay == 0
    mixed = Case([late, silent], TODAY, end=TOMORROW)
    assert_has(mixed, delay=5, reported_delay=1, is_delay_unreported=True, is_late_unreported=False)
    assert mixed.detail.endswith("and 1 is overdue; 1 is past its date with no report.")
    assert replace(mixed, end=None).detail.endswith("1 milestone is overdue; 1 more is past its date with no report.")
    assert Case([GOING, silent], TODAY).headline == "1 milestone is past its date with no report."


def test_the_longest_delay_comes_first_and_silence_loses_a_tie():
    steps = [
        replace(GOING, end=When(TODAY - 5 * DAY, "day")),
        Step(end=YESTERDAY),
        replace(GOING, end=YESTERDAY),
        GOING,
        replace(KEPT, is_claim=True),
        KEPT,
    ]
    ranked = [
        queries.Verdict([one], TODAY, commitment=Commitment(pk=9 - n), answerers=()) for n, one in enumerate(steps)
    ]
    assert queries.sort_by_delay(reversed(ranked)) == ranked
    assert queries.score_verdicts(ranked) == queries.Score(
        6, kept=1, late=3, claimed=1, unreported=1, steps=6, claimed_steps=1
    )
    assert ranked[0].since == "its most overdue milestone was due on 7 June 2023"
    assert [replace(one, judged=("complete", "limited")).is_disputed for one in ranked[3:]] == [False, True, True]
    assert not replace(ranked[-1], judged=("complete",)).is_disputed
    named = [tuple(SimpleNamespace(text="x" * size) for size in (35, other)) for other in (35, 36)]
    assert [replace(ranked[0], answerers=one).others for one in named] == [0, 1]


def test_a_plan_counts_its_commitments_in_sentences():
    score = partial(queries.Score, 9, kept=0, late=0, claimed=0)
    assert_has(score(kept=9), sentence="Each of its 9 commitments is completed.", dye="accepted")
    assert score(claimed=9).sentence == "Each of its 9 commitments is reported as finished, not verified yet."
    assert score(late=9).sentence == "None of its 9 commitments is completed. Each of the 9 is overdue."
    mixed = score(kept=2, claimed=1, late=4, unreported=1, steps=20, claimed_steps=3)
    assert_has(mixed, headline="2 of its 9 commitments are completed.", dye="late")
    assert mixed.lateness == "3 are now overdue. In 1 more, a milestone is past its date with no report."
    assert mixed.waiting == "1 is reported as finished, not verified yet. The other 2 are not overdue."
    assert score(claimed=2).headline.startswith("2 of its 9 commitments are reported")
    assert [score(steps=n, claimed_steps=3).waiting[:23] for n in (9, 10)] == ["", "3 milestones that were "]


def test_the_scale_turns_at_the_thresholds_of_the_place():
    def degree(percent, status="not-started"):
        measured = SimpleNamespace(
            unknown=0, reported=Fraction(percent, 100), milestones={"a": make_row(status).milestone}
        )
        return completion_of(measured, Rules(substantial_from=40, complete_from=90))

    assert [degree(one) for one in (0, 39, 40, 89, 90)] == [
        "not-started",
        "limited",
        "substantial",
        "substantial",
        "complete",
    ]
    assert degree(0, "stuck") == "limited"


def test_lines_weigh_as_the_whole_does():
    leaves = (
        progress.Leaf("a", Fraction(75), is_reported=True, target=Fraction(0)),
        progress.Leaf("b", Fraction(25), target=Fraction(5)),
    )
    tree = progress.Tree("one", (progress.Branch("1", Fraction(40), leaves), progress.Branch("2", Fraction(60))))
    assert (
        progress.total(progress.lines(tree))
        == progress.measure(tree)
        == progress.Figures(Fraction(3, 10), 0, Fraction(3, 5))
    )
    assert progress.measure_lines(progress.lines(tree)[1:]).unknown == Fraction(6, 7)


def test_a_thread_that_ended_on_its_day_has_neither_tail_nor_move():
    assert_has(timeline.Span("accepted", None, TODAY, TODAY, TODAY), is_postponed=False, has_ended_late=False)
    assert_has(timeline.Span("accepted", None, TODAY, TODAY - DAY, TODAY + DAY), is_postponed=True, has_ended_late=True)
    assert timeline.Scale(TODAY, TODAY + DAY, TODAY).has_today
