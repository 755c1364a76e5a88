"""The drawing of progress over time…"""

from __future__ import annotations

import re
from datetime import date, datetime, timedelta
from itertools import pairwise
from xml.etree.ElementTree import Element, fromstring

import pytest
from django.utils import translation
from hypothesis import given
from hypothesis import strategies as st

from tequio.plans.models import Milestone
from tequio.tracking import queries
from tequio.tracking.curve import LABEL, MOST_DATES, MOST_ROWS, Count, Curve, draw_curve
from tequio.tracking.tests import worlds

WORDS = {"summary": "<Dos> de tres", "today": "Hoy", "promised": "p", "reported": "r", "verified": "v"}
MONTHS = ["ene", "feb", "mar", "abr", "may", "jun", "jul", "ago", "sep", "oct", "nov", "dic"]
YEAR = Curve(
    promised=[date(2024, 3, 31), date(2024, 3, 31), date(2024, 6, 30), date(2024, 12, 31)],
    reported=[date(2024, 4, 10), date(2024, 5, 2)],
    verified=[date(2024, 4, 20)],
    start=date(2024, 1, 1),
    today=date(2024, 7, 1),
)


def read_drawing(curve: Curve) -> Element:
    return fromstring(draw_curve(curve, WORDS, MONTHS))


def test_rises_on_each_day_and_tells_of_the_future_only_what_was_promised() -> None:
    svg = read_drawing(YEAR)
    paths = {one.get("class"): one.get("d") for one in svg.iter("path")}

    assert paths["line promised"] == "M0 100H24.7V50.0H49.6V25.0H49.9"
    assert paths["line promised ahead"] == "M49.9 25.0H100.0V0.0H100"
    assert paths["line verified"] == "M0 100H30.1V75.0H49.9"
    assert svg.get("aria-label") == "<Dos> de tres"
    assert {"4 p", "2 r", "1 v", "Hoy", "ene 2024"} <= {"".join(one.itertext()) for one in svg.iter("text")}


def test_has_a_table_of_today_and_of_each_month_in_which_something_changes() -> None:
    assert YEAR.table == [
        Count(date(2024, 3, 31), 2, 0, 0),
        Count(date(2024, 4, 30), 2, 1, 1),
        Count(date(2024, 5, 31), 2, 2, 1),
        Count(date(2024, 6, 30), 3, 2, 1),
        Count(date(2024, 7, 1), 3, 2, 1),
        Count(date(2024, 12, 31), 4, None, None),
    ]


@pytest.mark.slow
@given(st.lists(st.dates(), max_size=60), st.lists(st.dates(max_value=YEAR.today), max_size=40), st.dates())
def test_stays_in_its_box_with_labels_apart_whatever_the_days(due: list[date], done: list[date], start: date) -> None:
    curve = Curve(sorted(due), sorted(done), sorted(done)[::2], start, YEAR.today)
    svg = read_drawing(curve)
    numbers = [float(one) for path in svg.iter("path") for one in re.findall(r"-?[\d.]+", path.attrib["d"])]
    labels = [float(one.attrib["y"][:-1]) for one in svg.iter("text") if "label" in one.attrib["class"]]

    assert 0 <= min(numbers) <= max(numbers) <= 100
    assert all(0 <= above <= below - LABEL + 0.11 <= 100 for above, below in pairwise(labels))
    assert 1 <= sum(one.get("dy") == "21" for one in svg.iter("text")) <= MOST_DATES
    assert len(curve.table) <= MOST_ROWS + 1
    assert curve.table[-1].promised == len(due)


@pytest.mark.postgres
@pytest.mark.django_db
def test_counts_a_step_as_reported_on_its_day_and_as_verified_when_its_evidence_was_accepted(
    that_day: datetime,
) -> None:
    world = worlds.nuevo_leon(that_day)
    leaf, later = worlds.add_steps(world.lab, 1)[0], that_day + timedelta(days=9)
    piece = worlds.hand_in(leaf, world.liaison, that_day)
    worlds.report(leaf, "finished", world.liaison, that_day)
    assert queries.course_of(world.plan, at=later).curve.verified == []
    worlds.accept(piece, world.coordination, later)
    course = queries.course_of(world.plan, at=later)
    ends = [one.ends_on for one in Milestone.objects.filter(commitment__plan=world.plan)]
    due = sum(one <= later.date() for one in ends if one)

    assert (course.curve.reported, course.curve.verified) == ([that_day.date()], [later.date()])
    assert (course.curve.promised, course.undated) == (sorted(filter(None, ends)), ends.count(None))
    with translation.override("es"):
        assert course.finding == (
            f"Hasta hoy debían terminarse {due} pasos; ninguno se reporta como terminado. "
            "Aparte de esos, se reporta terminado 1 que aún no vencía"
        )
        Milestone.objects.filter(pk=leaf.pk).update(end=that_day.date(), precision="day")
        said = f"Hasta hoy debían terminarse {due + 1} pasos; 1 está terminado y verificado"
        assert queries.course_of(world.plan, at=later).finding == said


@pytest.mark.django_db
def test_a_postponed_step_is_told_beside_those_that_were_due(that_day: datetime) -> None:
    world = worlds.nuevo_leon(that_day)
    leaf, day, week = worlds.add_steps(world.lab, 1)[0], that_day.date(), timedelta(days=7)
    said = "1 más debía terminarse ya, pero se aplazó"
    before, after = day - week, day + week
    for first, end, is_told in ((before, after, True), (before, day, False), (after, after, False)):
        Milestone.objects.filter(pk=leaf.pk).update(end=end, original_ends_on=first, precision="day")
        with translation.override("es"):
            assert (said in queries.course_of(world.plan, at=that_day).finding) == is_told
