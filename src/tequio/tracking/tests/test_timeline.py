"""The calendar of a commitment: today's line, and delays as tails that grow. Without a database."""

from __future__ import annotations

import xml.etree.ElementTree as ET
from dataclasses import replace
from datetime import date, timedelta

import pytest

from tequio.tracking import timeline
from tequio.tracking.timeline import Span

MONTHS = ["ene", "feb", "mar", "abr", "may", "jun", "jul", "ago", "sep", "oct", "nov", "dic"]
LATE = Span("stuck", date(2020, 1, 1), date(2020, 12, 31), is_late=True)
DONE = Span("accepted", date(2020, 1, 1), date(2020, 12, 31), done=date(2020, 11, 1))


def parts(span: Span, on: date) -> dict[str, ET.Element]:
    scale = timeline.make_scale([span], on=on)
    assert scale
    return {one.get("class", ""): one for one in ET.fromstring(timeline.draw_span(span, scale))}


def number(element: ET.Element, name: str) -> float:
    return float(element.get(name, "").rstrip("%"))


def test_a_tail_runs_from_the_deadline_to_today_and_grows() -> None:
    soon, later = parts(LATE, date(2021, 6, 1)), parts(LATE, date(2026, 6, 1))

    for drawn in (soon, later):
        assert number(drawn["tail"], "x") == number(drawn["bar"], "x2") == number(drawn["end"], "x")
        assert number(drawn["tail"], "x") + number(drawn["tail"], "width") == pytest.approx(
            number(drawn["today"], "x1")
        )
    assert number(later["tail"], "width") > 2 * number(soon["tail"], "width")


def test_what_ended_in_time_has_no_tail_and_what_ended_late_one_that_stopped() -> None:
    ended_late = replace(DONE, done=date(2021, 3, 1))

    assert set(parts(DONE, date(2026, 1, 1))) == {"weft", "bar", "end"}
    assert len({parts(ended_late, date(year, 1, 1))["tail over"].get("width") for year in (2022, 2030)}) == 1


def test_the_time_that_a_move_added_stands_between_the_promise_and_the_tail() -> None:
    drawn = parts(replace(LATE, first_end=date(2020, 6, 30)), date(2021, 6, 1))

    assert number(drawn["bar"], "x2") == number(drawn["moved"], "x1") < number(drawn["moved"], "x2")
    assert number(drawn["moved"], "x2") == number(drawn["tail"], "x")


def test_without_any_date_nothing_is_drawn() -> None:
    undated, scale = Span("stuck", None, None), timeline.make_scale([LATE], on=date(2021, 1, 1))

    assert timeline.make_scale([undated], on=date(2021, 1, 1)) is None
    assert scale
    assert timeline.draw_span(undated, scale) == ""


@pytest.mark.parametrize("days", [0, 1, 45, 200, 365, 900, 2600, 9000, 40000, -400])
def test_any_length_fits_the_width_with_few_names_that_keep_clear_of_today(days: int) -> None:
    on = date(2020, 1, 20) + timedelta(days=days)
    scale = timeline.make_scale([Span("stuck", date(2020, 1, 20), date(2020, 1, 20))], on=on)
    assert scale

    names = ET.fromstring(timeline.draw_axis(scale, today="Hoy", months=MONTHS)).findall("text")

    assert names[-1].text == "Hoy"
    assert len(names) <= timeline.MOST_TICKS + 1
    assert all(0 < number(one, "x") < 100 for one in names)
    assert all(abs(number(one, "x") - number(names[-1], "x")) >= timeline.APART - 0.1 for one in names[:-1])
