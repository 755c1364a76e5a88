"""A year of a place is told as it stood when it ended, and each of its numbers leads to what it counts."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from lxml import html

from tequio.catalogue.tests import worlds as data
from tequio.contributions.tests import worlds as talking
from tequio.gatherings.tests import worlds as meeting
from tequio.kit import clock, part
from tequio.people import actions as places
from tequio.people.tests import worlds as people
from tequio.plans import actions as planning
from tequio.plans.models import Commitment, Milestone
from tequio.plans.tests import worlds
from tequio.tracking import queries as tracking
from tequio.tracking.tests import worlds as following

pytestmark = pytest.mark.django_db

EARLIER = "From earlier years, overdue or unreported: 1."
WITH_EARLIER = "Counting 1 more from earlier years, overdue or unreported: 2."
TODAY = datetime(2026, 3, 10, 18, tzinfo=UTC)


def on(year: int, month: int, day: int, hour: int = 18) -> datetime:
    return datetime(year, month, day, hour, tzinfo=UTC)


@pytest.fixture
def world(at: datetime) -> Iterator[SimpleNamespace]:
    """The lab runs from January 2023 to June 2024; the sheet was due in 2021, and nobody ever reported on it."""
    with clock.frozen(TODAY):
        made = worlds.nuevo_leon(at)
        made.steps = list(Milestone.objects.filter(commitment=made.lab).order_by("order"))
        yield made


def read(address: str, language: str = "en") -> Any:
    answer = Client(headers={"Accept-Language": language}).get(address)
    assert answer.status_code == 200
    return html.fromstring(answer.text)


def say(page: Any, path: str = "//main") -> str:
    return " ".join(" ".join(one.text_content() for one in page.xpath(path)).split())


def finish(world: SimpleNamespace, steps: list[Milestone], at: datetime) -> None:
    for step in steps:
        following.finish(step, world.liaison, world.coordination, at)


@pytest.mark.slow
def test_a_year_does_not_change_with_what_happened_after_it(world: SimpleNamespace) -> None:
    first, second, third, *rest = world.steps
    finish(world, [first], on(2023, 7, 3))
    piece = following.hand_in(second, world.liaison, on(2023, 8, 1), kind=tracking.evidence_lacking(second)[0])
    following.report(third, "stuck", world.liaison, on(2023, 9, 1), note="Falta la firma.")
    with clock.frozen(on(2024, 1, 1)):
        then = tracking.verdicts_of([world.lab], at=clock.now())[world.lab.pk]
        before = [say(read("/nl/anuario/2023/"), f"//*[@{where}]") for where in ("id='meses'", "class='split yearly'")]

    following.accept(piece, world.coordination, on(2024, 2, 1))
    move = {"start": None, "reason": "Falta presupuesto.", "actor": world.coordination}
    planning.move_milestone(milestone=third, end=date(2024, 5, 31), at=on(2024, 1, 20), **move)
    planning.move_milestone(milestone=third, end=date(2025, 5, 31), at=on(2025, 1, 20), **move)
    finish(world, [second, third, *rest], on(2025, 2, 3))

    past = tracking.read_history([world.lab], at=TODAY)
    again = past.judge_at(on(2024, 1, 1))[world.lab.pk]
    assert (again.sentence, again.threads, again.delay) == (then.sentence, then.threads, then.delay)
    assert past.judge_at(on(2024, 12, 31))[world.lab.pk].parts[2].end.last == date(2024, 5, 31)
    page = read("/nl/anuario/2023/")
    assert [say(page, f"//*[@{where}]") for where in ("id='meses'", "class='split yearly'")] == before
    assert f"completed. 1 ended the year overdue. {WITH_EARLIER}" in say(page)
    assert "Today: Completed late" in say(page, "//*[@id='atrasado']")
    assert "Its one commitment was completed." in say(read("/nl/anuario/2025/"))
    assert world.lab.title not in say(read("/nl/anuario/2026/"))


@pytest.mark.postgres
def test_what_was_due_on_the_last_day_and_not_done_ended_the_year_late(world: SimpleNamespace) -> None:
    Milestone.objects.filter(commitment=world.lab).update(end=date(2023, 12, 1))

    assert f"past its date with no report. {WITH_EARLIER}" in say(read("/nl/anuario/2023/"))
    with clock.frozen(on(2023, 12, 31)):
        running = say(read("/nl/anuario/2023/"))
    assert "The year is not over. This is how it stands on 31 December 2023." in running
    assert f"It is not overdue. {EARLIER}" in running  # the sheet alone


@pytest.mark.slow
def test_the_year_ends_at_the_midnight_of_its_place(world: SimpleNamespace) -> None:
    finish(world, world.steps, on(2024, 1, 1, hour=5))  # still the 31st in Monterrey

    assert "Its one commitment was completed." in say(read("/nl/anuario/2023/"))


@pytest.mark.slow
def test_an_end_that_was_told_later_was_not_late_and_not_yet_proven(world: SimpleNamespace) -> None:
    for step in world.steps:
        pieces = [
            following.hand_in(step, world.liaison, on(2025, 2, 3), kind=kind or "report")
            for kind in tracking.evidence_lacking(step)
        ]
        following.report(step, "finished", world.liaison, on(2025, 2, 3), happened_on=date(2024, 3, 1))
        for piece in pieces:
            following.accept(piece, world.coordination, on(2025, 2, 4))

    told = say(read("/nl/anuario/2024/"))

    assert f"not been completed. {EARLIER} 1 is said to have been done" in told
    assert "1 commitment overdue or unreported In all of 2023: 2" in told  # the sheet
    assert f"past its date with no report. {WITH_EARLIER}" in say(read("/nl/anuario/2023/"))


@pytest.mark.slow
def test_each_number_leads_to_its_list_and_so_does_that_of_the_year_before(world: SimpleNamespace) -> None:
    finish(world, world.steps[:2], on(2023, 7, 3))
    met = meeting.report(meeting.session(world, on(2023, 12, 5)), world, on(2023, 12, 5))
    opened = data.published(world, on(2024, 2, 1))
    data.draft(world, on(2024, 2, 1), title="Borrador que nadie ve")
    talking.ask(world, world.lab, on(2024, 3, 1))

    page, before = read("/nl/anuario/2024/"), read("/nl/anuario/2023/")

    for address in page.xpath("//*[contains(@class, 'tallied')]//@href"):
        where, _sign, anchor = address.partition("#")
        is_nothing = where and anchor == "abierto"  # none was opened in 2023, nor the year before it
        assert is_nothing or (before if where else page).xpath(f"//*[@id='{anchor}']"), address
    figures = say(page, "//*[contains(@class, 'tallied')]")
    assert "0 events reported In all of 2023: 1 1 dataset opened In all of 2023: 0" in figures
    assert "0 commitments began In all of 2023: 1" in figures
    assert page.xpath("//*[@id='abierto']//@href") == [opened.get_absolute_url()]
    assert before.xpath("//*[@id='encuentros']//@href") == [met.get_absolute_url()]
    assert "1 question or comment; 1 with its answer overdue" in say(page, "//*[@id='voces']")
    assert world.sheet.title in say(page, "//*[@id='atrasado']")
    due = [one.get_absolute_url() for one in world.steps if one.end.year == 2023]
    assert sorted(before.xpath("//*[@id='meses']//@href")) == sorted(due)
    assert f"2 of {len(due)} milestones that fell due, verified" in say(before)


@pytest.mark.slow
def test_small_counts_of_people_and_parts_that_are_not_used_stay_out(world: SimpleNamespace) -> None:
    at = on(2023, 12, 5)
    meeting.report(meeting.session(world, at), world, at)
    meeting.report(meeting.session(world, at, title="Tres"), world, at, attendance=[{"sector": "government", "men": 3}])
    meeting.session(world, at, title="Borrador que nadie ve")

    told = say(read("/nl/anuario/2023/"), "//*[@id='encuentros']")
    assert "Attendance in all: 11 to 14." in told
    assert "3 people" not in told
    assert "Borrador" not in told

    used = {one.code for one in part.every_part() if "gatherings" not in (one.code, one.needs)}
    places.choose_parts(jurisdiction=world.jurisdiction, used=used, actor=world.coordination, at=at)
    for address in ("/nl/anuario/", "/nl/anuario/2023/", "/nl/anuario/2024/"):
        assert "event" not in say(read(address)).replace("events and data", "")


@pytest.mark.slow
@pytest.mark.postgres
def test_the_front_page_leads_to_the_years_and_they_to_each(world: SimpleNamespace) -> None:
    Commitment.objects.filter(pk=world.lab.pk).update(title="<script>alert(1)</script>")

    years = read("/nl/anuario/", "es")

    assert "/nl/anuario/" in read("/nl/resultados/").xpath("//@href")
    assert years.xpath("//main//h2/a/@href") == [f"/nl/anuario/{year}/" for year in range(2026, 2018, -1)]
    assert "2026 El año no ha terminado." in say(years)
    assert "<script>alert(1)</script>" in say(read("/nl/anuario/2023/"))
    assert "Nothing was published of this year" in say(read("/nl/anuario/2010/"))
    assert [Client().get(f"/nl/anuario/{year}/").status_code for year in ("2027", "0000", "1999")] == [404] * 3
    planning.withdraw_commitment(commitment=world.lab, reason="Error.", actor=world.coordination, at=TODAY)
    assert "alert" not in say(read("/nl/anuario/2023/"))


def test_a_place_without_anything_says_what_will_be_there(at: datetime) -> None:
    people.nuevo_leon(at)

    assert "There is no year to show yet" in say(read("/nl/anuario/"))


@pytest.mark.slow
def test_the_pages_ask_as_often_however_much_there_is(world: SimpleNamespace) -> None:
    def count() -> int:
        with CaptureQueriesContext(connection) as asked:
            read("/nl/anuario/"), read("/nl/anuario/2023/")
        return len(asked)

    at = on(2023, 12, 5)
    meeting.report(meeting.session(world, at), world, at)
    talking.ask(world, world.lab, at)
    count()
    few = count()

    finish(world, world.steps, at)
    planning.publish_commitment(commitment=worlds.lab(world, world.plan, at, "Otro"), actor=world.coordination, at=at)
    for _again in range(7):
        meeting.report(meeting.session(world, at), world, at)
    talking.ask(world, world.sheet, at)

    assert count() == few


def test_what_is_late_since_an_earlier_year_is_still_late(world: SimpleNamespace) -> None:
    assert "2 commitments overdue or unreported In all of 2024: 2" in say(read("/nl/anuario/2025/"))

    page = read("/nl/anuario/2026/")
    assert page.xpath("//*[@id='atrasado']//h3/a/text()") == [world.sheet.title, world.lab.title]
    assert "neither completed nor overdue" not in say(page)
    assert read("/nl/anuario/").xpath("//main//@href").count("/nl/atrasados/") == 1


def test_an_empty_year_shows_only_what_is_still_late(world: SimpleNamespace) -> None:
    page = read("/nl/anuario/2025/")

    assert page.xpath("//main//section/@id") == ["atrasado"]
    assert "This site has no commitment of 2025." in say(page)
    meeting.report(meeting.session(world, on(2025, 12, 5), on=date(2025, 12, 1)), world, on(2025, 12, 5))
    assert "No milestone fell due In all of 2024: 0 of" in say(read("/nl/anuario/2025/"))


@pytest.mark.slow
def test_a_gathering_that_is_known_only_by_its_year_stands_in_no_month(world: SimpleNamespace) -> None:
    meeting.report(meeting.session(world, TODAY, on=date(2025, 1, 1), precision="year"), world, TODAY)
    meeting.report(meeting.session(world, TODAY, on=date(2025, 3, 1)), world, TODAY)

    page = read("/nl/anuario/2025/")

    assert "January" not in say(page)
    assert "March 2025" in say(page, "//*[@id='encuentros']")
    assert say(page, "//*[@id='meses']//li") == "March 1 event was reported Month not known 1 event was reported"
    assert "2 events reported" in say(page)


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(
    ("today", "year", "said", "count"),
    [
        (TODAY, 2023, f"1 ended the year overdue. {WITH_EARLIER}", 2),
        (TODAY, 2025, EARLIER.replace("1", "2"), 2),
        (TODAY, 2026, EARLIER.replace("1", "2"), 2),
        (on(2023, 12, 5), 2023, f"It is overdue. {WITH_EARLIER}", 2),
        (TODAY, 2021, "1 ended the year overdue.", 1),
    ],
)
def test_the_answer_counts_as_many_late_as_the_figure_and_leads_to_what_is_late_today(
    world: SimpleNamespace, today: datetime, year: int, said: str, count: int
) -> None:
    for step in Milestone.objects.filter(commitment__in=(world.lab, world.sheet)):
        following.report(step, "in-progress", world.coordination, on(2021, 1, 4))
    with clock.frozen(today):
        page = read(f"/nl/anuario/{year}/")

    assert say(page, "//p[contains(@class, 'answer')]/*[@class='late']") == said
    assert say(page, "//a[@href='#atrasado']/*[1]") == str(count)
    assert "/nl/atrasados/" in page.xpath("//*[@class='split yearly']//@href")


@pytest.mark.slow
@pytest.mark.postgres
def test_a_step_falls_due_also_in_the_year_to_which_it_was_moved(world: SimpleNamespace) -> None:
    move = {"milestone": world.steps[0], "start": None, "reason": "Falta presupuesto.", "actor": world.coordination}
    planning.move_milestone(end=date(2024, 11, 30), at=on(2023, 7, 3), **move)
    planning.move_milestone(end=date(2025, 3, 31), at=on(2023, 8, 3), **move)

    page = read("/nl/anuario/2025/")
    assert "0 of 1 milestones that fell due" in say(page)
    assert "March 1 milestone fell due: 1 is past its date with no report" in say(page, "//*[@id='meses']")
    assert "November" not in say(read("/nl/anuario/2024/"), "//*[@id='meses']"), "moved again before its day came"

    planning.move_milestone(end=date(2026, 11, 30), at=on(2025, 6, 3), **move)
    assert "March 1 milestone fell due: 1 moved to a later date" in say(read("/nl/anuario/2025/"), "//*[@id='meses']")


@pytest.mark.slow
def test_a_year_tells_of_the_plan_that_was_first_published_in_it(at: datetime) -> None:
    world = worlds.drafts(at)
    worlds.publish(world, on(2018, 1, 1, hour=5))  # still December in Monterrey
    by = {"plan": world.plan, "reason": "Error.", "actor": world.coordination}

    page = read("/nl/anuario/2017/")
    assert say(page, "//*[@id='meses']//li") == "December 1 action plan was published"
    assert page.xpath("//*[@id='planes']//@href") == [world.plan.get_absolute_url()]

    planning.withdraw_plan(at=on(2018, 2, 1), **by)
    assert world.plan.name not in say(read("/nl/anuario/2017/"))
    planning.publish_plan(at=on(2018, 3, 1), **by)
    assert [world.plan.name in say(read(f"/nl/anuario/{year}/")) for year in (2017, 2018)] == [True, False]


@pytest.mark.slow
@pytest.mark.parametrize("which", ["commitment", "plan"])
def test_a_year_names_nothing_that_left_public_sight(world: SimpleNamespace, at: datetime, which: str) -> None:
    finish(world, world.steps[:1], at)
    talking.ask(world, world.lab, at)
    talking.ask(world, world.steps[0], at)
    assert world.lab.title in say(read("/nl/anuario/2023/"), "//*[@id='voces']")

    withdraw = getattr(planning, f"withdraw_{which}")
    withdraw(**{which: world.plan if which == "plan" else world.lab}, reason="Error.", actor=world.coordination, at=at)

    told = "".join(html.tostring(read(f"/nl/anuario/{year}"), encoding="unicode") for year in ("", "2023/", "2024/"))
    assert not any(one in told for one in (world.lab.title, world.lab.public_id, world.steps[0].public_id))
