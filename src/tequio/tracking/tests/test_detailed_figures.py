"""The figures of a plan's detailed pages say what they count."""

from __future__ import annotations

from datetime import UTC, date, datetime

from django.urls import reverse
from lxml import html

from tequio.people.tests.rows import put
from tequio.plans.models import Party
from tequio.tracking import actions
from tequio.tracking.crossings.queries.crossings import stakeholders


def read_page(client, name, *arguments):
    page = client.get(reverse(f"tracking:{name}", args=arguments), headers={"Accept-Language": "en"})
    return " ".join(" ".join(html.fromstring(page.content.decode()).xpath("//main//text()")).split())


def name_plan(story):
    return story.jurisdiction.slug, story.plan.public_id, story.plan.slug


def test_a_closed_period_tells_parts_that_add_up_and_no_zero_for_silence(story, client):
    later = datetime(2023, 7, 16, 15, tzinfo=UTC)
    actions.close_period(period=story.half, reason="Venció.", actor=story.coordination, at=later)
    said = read_page(client, "period", *name_plan(story), story.half.public_id)

    assert "11 % verified · 9 % reported, not verified · 9 % still to do · 71 % with no report" in said
    assert f"{story.lab.title} 39 % 21 %" in said
    assert f"{story.sheet.title} No report" in said


def test_punctuality_says_of_which_milestones_it_is(story, client):
    said = read_page(client, "plan_workload", *name_plan(story))

    assert "On time, of those finished or overdue" in said
    assert " 2 of " in said.partition("Secretaría de Cultura")[2]


def test_the_percentage_of_a_milestone_is_of_its_target(story, client):
    put(story.counted, start=None, end=date(2023, 1, 31), original_ends_on=date(2023, 1, 31))

    assert "75 % of its target, as reported" in read_page(client, "overdue", story.jurisdiction.slug)


def test_a_sector_is_counted_once_whether_typed_or_of_the_directory(story):
    typed = Party.objects.filter(commitment=story.lab, institution=None).first()
    put(typed, level="Government")
    made = stakeholders(story.plan)
    count = sum(row.cells[1].text == "Government" for row in made.rows)

    assert count > 1
    assert [one for one in made.told if one.startswith("Government")] == [f"Government: {count}"]
