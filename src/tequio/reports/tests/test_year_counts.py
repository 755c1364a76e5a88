"""What a year counts, and how it says so."""

from __future__ import annotations

from datetime import UTC, date, datetime
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest
from django.utils import translation

from tequio.kit.when import When
from tequio.people.tests.rows import DAY, elsewhere, pick, supposing, varying
from tequio.plans import actions as plans
from tequio.reports.tests import worlds_busy
from tequio.reports.tests.worlds_busy import TODAY
from tequio.reports.yearbook.queries import list_years, tell_year
from tequio.reports.yearbook.queries.happenings import Happening, Happenings, read_happenings
from tequio.reports.yearbook.queries.promises import Line, Promises, judge_year, read_promises
from tequio.tracking.tests import worlds as steps
from tequio.tracking.verdict import Case, Step

world = worlds_busy.world
KINDS = "plans gatherings sessions consultations talk datasets"


def test_what_happened_in_its_place_and_on_its_days(world: SimpleNamespace) -> None:
    def count(day: Any = TODAY, place: Any = world.jurisdiction) -> Any:
        return [len(one) for one in pick(read_happenings(place, day, day), KINDS)]

    assert (count(), count(TODAY - DAY), count(TODAY + DAY), count(place=elsewhere())) == ([1] * 6, *[[0] * 6] * 3)
    for row, state in (
        (world.plan, "withdrawn"),
        (world.met, "announced"),
        (world.session, "called"),
        (world.call, "draft"),
        (world.dataset, "withdrawn"),
    ):
        type(row).objects.update(state=state)
    assert count() == [0] * 6


@pytest.mark.slow
def test_overdue_answers_failed_sessions_and_small_crowds(world: SimpleNamespace, at: datetime) -> None:
    read = partial(read_happenings, world.jurisdiction, TODAY, TODAY)
    assert [one.talk[0].note for one in varying(type(world.waiting).objects, read, "due_on", TODAY, TODAY - DAY)] == [
        "2 questions and comments",
        "2 questions and comments; 1 with its answer overdue",
    ]
    assert supposing(world.answered, read, due_on=TODAY - DAY, answered_at=at + DAY).talk[0].is_bad
    assert supposing(world.waiting, read, state="hidden").talk[0].count == 1
    assert supposing(world.session, read, state="not-held").news[1:4] == [
        "1 event was reported",
        "1 session lacked its quorum",
        "1 consultation opened",
    ]
    assert [one.gatherings[0].month for one in varying(world.met, read, "precision", "month", "year")] == [6, 0]
    world.met.attendance.update(women=1)
    assert [one.gatherings[0].note for one in (read(), supposing(world.met.attendance, read, men=1))] == [
        "5 people came",
        "",
    ]
    for counts, said in (((4,), ""), ((5, 6), "11"), ((4, 5), "6 to 9")):
        assert Happenings((), [Happening(TODAY, "", "", count=n) for n in counts], (), (), (), (), 5).attendance == said


def test_each_step_in_the_month_in_which_it_first_fell_due(world: SimpleNamespace, at: datetime) -> None:
    story = tell_year(world.jurisdiction, 2023, at=at + 400 * DAY)
    assert [one.value for one in story.figures] == ["1", "0", "2", "1\xa0of\xa06", "1", "1"]
    assert [(one.on.month, one.begun, len(one.steps)) for one in story.told_months] == [
        (1, 1, 0),
        (2, 0, 1),
        (3, 0, 1),
        (6, 0, 2),
        (7, 0, 1),
        (10, 0, 1),
    ]
    assert [story.months[n].sentence for n in (1, 2, 5)] == [
        "1 milestone fell due: 1 verified",
        "1 milestone fell due: 1 is past its date with no report",
        "2 milestones fell due: 1 awaiting review, 1 still overdue",
    ]
    assert (dict(story.legend)["late"], story.next_year, story.before, len(story.months[5].happenings.by_day)) == (
        "Of all these, overdue: 1",
        "2024",
        None,
        5,
    )
    assert [one.year for one in list_years(world.jurisdiction, at=at)] == ["2023", "2022", "2021", "2020", "2019"]
    assert [bool(tell_year(elsewhere(), year, at=at)) for year in (1999, 2000, 2024)] == [False, True, False]
    assert list_years(elsewhere(), at=at) == []


def test_a_commitment_from_its_beginning_until_it_is_kept(world: SimpleNamespace, at: datetime) -> None:
    read = partial(read_promises, world.jurisdiction, at=at + 999 * DAY)

    def count(past: Any, *years: Any) -> Any:
        return [tuple(map(len, pick(judge_year(past, year, date(2026, 3, 7)), "lines older begun"))) for year in years]

    past = read()
    assert count(past, 2019, 2021, 2022, 2024, 2025) == [(1, 0, 1), (1, 0, 0), (0, 1, 0), (1, 1, 0), (0, 2, 0)]
    assert [len(judge_year(past, 2023, date(2023, 6, day)).due) for day in (29, 30)] == [2, 4]
    assert judge_year(past, 2023, date(2023, 1, 1)).lines
    assert [len(supposing(one, read, state="withdrawn").today) for one in (world.lab, world.plan)] == [1, 0]
    steps.report(world.stuck, "in-progress", world.liaison, datetime(2026, 1, 1, 5, tzinfo=UTC))
    assert count(read(), 2025) == [(1, 1, 0)]
    world.lab.milestones.exclude(pk=world.done.pk).update(commitment=world.sheet)
    assert [len(judge_year(read(), year, date(2026, 3, 7)).kept_lines) for year in (2023, 2024)] == [1, 0]


@pytest.mark.slow
def test_a_moved_step_also_where_it_missed_its_new_day(world: SimpleNamespace, at: datetime) -> None:
    for end, days in ((date(2024, 11, 1), 1), (date(2025, 3, 1), 2), (date(2026, 11, 1), 730)):
        plans.move_milestone(
            milestone=world.moved, start=None, end=end, reason="Falta.", actor=world.coordination, at=at + days * DAY
        )
    story = tell_year(world.jurisdiction, 2025, at=at + 999 * DAY)
    assert (story.months[2].sentence, [one.on.month for one in story.before.promises.due]) == (
        "1 milestone fell due: 1 moved to a later date",
        [1],
    )


def promises(own: Any, older: Any = "") -> Any:
    """Each letter is a commitment: kept, claimed, late, unreported, or in time."""
    end = When(TODAY - DAY, "day")
    kinds = {
        "k": Step("finished", is_reported=True, end=end),
        "c": Step("finished", True, True, end=end),
        "l": Step("stuck", is_reported=True, end=end),
        "u": Step(end=end),
        "t": Step(end=When(TODAY, "day")),
    }
    return Promises(
        2023, TODAY, *([Line(Case([kinds[one]], TODAY), None) for one in some] for some in (own, older)), {}
    )


def test_its_answer_tells_its_own_commitments_from_those_of_earlier_years() -> None:
    translation.activate("en")
    assert [promises(one).headline for one in ("kk", "klt", "lt")] == [
        "Its 2 commitments were completed.",
        "1 of 3 commitments was completed.",
        "None of its 2 commitments had been completed.",
    ]
    for own, older, ended, running in (
        ("k", "", "", ""),
        ("t", "", "Nothing was overdue.", "It is not overdue."),
        (
            "ll",
            "lt",
            "2 ended the year overdue. Counting 1 more from earlier years, overdue or unreported: 3.",
            "Each of the 2 is overdue. Counting 1 more from earlier years, overdue or unreported: 3.",
        ),
        (
            "t",
            "l",
            "From earlier years, overdue or unreported: 1.",
            "It is not overdue. From earlier years, overdue or unreported: 1.",
        ),
    ):
        assert pick(promises(own, older), "lateness running_lateness") == (ended, running)
    mixed, rest = promises("kclut", "ut"), "In 1 more, a milestone is past its date with no report. "
    rest += "Counting 1 more from earlier years, overdue or unreported: 3."
    assert pick(mixed, "lateness running_lateness") == (
        f"1 ended the year overdue. {rest}",
        f"1 is now overdue. {rest}",
    )
    assert ([len(one) for one in pick(mixed, "late owed kept_lines others")], mixed.waiting[:9]) == (
        [3, 1, 1, 2],
        "1 is said",
    )
