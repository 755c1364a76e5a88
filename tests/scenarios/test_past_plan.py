"""A plan that had ended when it came here is told as of its last report. No other plan can have its clock stopped."""

from __future__ import annotations

from datetime import UTC, date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.forum.standards.queries import judge_requirements
from tequio.kit import clock, ids
from tequio.kit.policy import Denied, Refused
from tequio.notices.tasks.reminders import gather_duties
from tequio.plans import actions as plans
from tequio.plans.actions import _publication
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.plans.tests.worlds import publish
from tequio.portal import tally
from tequio.record import keeper
from tequio.tracking import queries as tracking
from tequio.tracking.queries.word import words_of
from tequio.tracking.tests import worlds
from tests.scenarios.test_said_otherwise import MONDAY, look, named, served, world

pytestmark = pytest.mark.slow

__all__ = ["served", "world"]

LATER = datetime(2026, 6, 12, 15, 0, tzinfo=UTC)
UNTIL = date(2024, 11, 15)
SOURCE = "Informe final, noviembre de 2024."


def close(world: SimpleNamespace, on: date | None = UNTIL, **more: Any) -> None:
    said = {"plan": world.plan, "on": on, "source": SOURCE, "actor": world.coordination, "at": LATER}
    world.plan = plans.close_reporting(**said | more)
    keeper.settle(at=LATER)


def judge(one: Commitment) -> tracking.Verdict:
    return tracking.verdicts_of(Commitment.objects.filter(pk=one.pk), at=LATER)[one.pk]


def list_reminders(world: SimpleNamespace) -> list[str]:
    owed = gather_duties(world.jurisdiction, LATER, soon=7, long=30)
    return [uid for one in owed for uid in one.late if world.jurisdiction.urn not in uid]


@pytest.fixture
def followed(served: SimpleNamespace, monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
    """A plan that was written into the record while it ran."""
    made = worlds.drafts(MONDAY)
    with monkeypatch.context() as patch:
        patch.setattr(ids, "time", SimpleNamespace(time_ns=lambda: int(MONDAY.timestamp()) * 10**9))
        publish(made, MONDAY)
    made.site, made.state = served.site, served.state
    keeper.settle(at=MONDAY)
    return made


def test_silence_adds_no_delay_and_a_reported_delay_stays_as_it_was(world: SimpleNamespace) -> None:
    assert judge(world.sheet).delay
    assert list_reminders(world)
    close(world)

    silent, late = judge(world.sheet), judge(world.lab)
    assert (silent.word, silent.delay, silent.late) == ("Sin informe", 0, 0)
    assert late.delay == (UNTIL - world.under_way.ends_on).days > 0
    assert (late.late, late.kept) == (1, 1)
    rows = tracking.leaves(Milestone.objects.filter(commitment__state="published"), at=LATER)
    assert {row.milestone: row.days_late for row in rows if row.is_late} == {world.under_way: late.delay}
    assert {row.word for row in rows if not row.is_confirmed} == {"Sin informe"}
    assert {one.milestone for one in tracking.alerts_of(rows)} <= {world.under_way, world.finished}
    assert list(tracking.late_milestones(at=LATER)) == [world.under_way]
    assert list(tracking.overdue_milestones(at=LATER, jurisdiction=world.jurisdiction)) == [world.under_way]
    body = world.liaison.office.institution
    assert {one.days_late for one in words_of([body], at=LATER)[body.pk].late} <= {late.delay}
    assert list_reminders(world) == []
    unknown = sum(not row.is_confirmed and row.milestone.ends_on <= UNTIL for row in rows if row.milestone.ends_on)
    finding = tracking.course_of(world.plan, at=LATER).finding
    assert finding.startswith("Al 15 de noviembre de 2024 debían terminarse")
    assert f"Este sitio no tiene informes de {unknown}" in finding
    assert sum(one.late for one in tally.catch_up(LATER)) == 1
    with clock.frozen(LATER):
        assert named(look(world, pages=100)) == []
        for thing in (world.plan, world.lab, world.sheet):
            assert "Con información hasta el 15 de noviembre de 2024" in Client().get(thing.get_absolute_url()).text


def test_a_step_that_was_not_due_by_that_day_is_not_late(world: SimpleNamespace) -> None:
    close(world, world.under_way.ends_on)

    assert (judge(world.lab).delay, judge(world.lab).headline) == (0, "En su último informe aún no estaba cumplido.")
    assert not tracking.late_milestones(at=LATER).exists()
    with clock.frozen(LATER):
        assert named(look(world, pages=100)) == []
        front = Client().get("/?page=1").text
    assert "No consta <strong>ningún atraso</strong>." in front
    assert 'class="count">?<' in front
    assert "de los planes pasados, no se sabe" in Client().get("/nl/atrasados/").text


def test_the_coordination_sets_the_day_and_takes_it_off(world: SimpleNamespace) -> None:
    client, url = Client(), reverse("plans:close_reporting", args=[world.jurisdiction.slug, world.plan.public_id])
    client.force_login(world.coordination.user)
    with clock.frozen(LATER):
        assert client.post(url, {"on": "2031-01-01", "source": SOURCE}).status_code == 422
        assert client.post(url, {"on": UNTIL.isoformat(), "source": SOURCE}).status_code == 302
        assert not judge(world.sheet).delay
        assert client.post(url, {"on": "", "source": "Era otro plan."}).status_code == 302
    assert judge(world.sheet).is_late_unreported
    with pytest.raises(Denied):
        close(world, actor=world.liaison)


def test_a_plan_that_ran_here_cannot_be_closed_even_with_its_end_corrected(followed: SimpleNamespace) -> None:
    with pytest.raises(Refused, match="Solo un plan"):
        close(followed)
    by = {"reason": "Terminó antes.", "actor": followed.coordination, "at": LATER}
    plan = ActionPlan.objects.get(pk=followed.plan.pk)
    plans.change_plan(plan=plan, values={"end": plan.start, "precision": "day"}, revision=plan.revision, **by)
    with pytest.raises(Refused, match="Solo un plan"):
        close(followed)


def test_a_closed_plan_takes_no_date_that_comes_due_here(world: SimpleNamespace) -> None:
    close(world)
    by = {"reason": "Sigue.", "actor": world.coordination, "at": LATER}
    with pytest.raises(Refused, match="Solo un plan"):
        plans.change_plan(plan=world.plan, values={"end": date(2090, 12, 31)}, revision=world.plan.revision, **by)


def test_the_monitor_names_a_day_that_no_fact_states(world: SimpleNamespace) -> None:
    ActionPlan.objects.filter(pk=world.plan.pk).update(reported_until=UNTIL)
    with clock.frozen(LATER):
        found = named(look(world, pages=0))

    assert ("says", world.plan.urn, "reported_until") in {(one["code"], one["thing"], one["field"]) for one in found}


def test_the_monitor_names_a_fact_that_stops_the_clock(followed: SimpleNamespace, monkeypatch: Any) -> None:
    monkeypatch.setattr(_publication, "is_past_plan", lambda _plan, at: True)
    close(followed)
    with clock.frozen(LATER):
        tally.catch_up(LATER)
        found = {(one["code"], one["thing"], one["field"]) for one in named(look(followed, pages=0))}

    assert found >= {("figure", followed.plan.urn, "reported_until"), ("late-unlisted", followed.lab.urn, "missed_on")}


def test_requirements_are_unknown_where_all_plans_are_past(world: SimpleNamespace) -> None:
    def read_lights() -> set[tuple[str, bool]]:
        return {(one.light, one.due is not None) for one in judge_requirements(world.jurisdiction, LATER.date())}

    assert ("unmet", True) in read_lights()
    close(world)

    assert read_lights() == {("met", False), ("unknown", False)}
    with clock.frozen(LATER):
        page = Client().get(reverse("forum:standards", args=[world.jurisdiction.slug])).text
    assert "Este sitio solo tiene información hasta el 15 de noviembre de 2024." in page
    close(world, None)
    assert ("unmet", True) in read_lights()


def test_no_later_year_says_that_a_past_plan_is_owed(world: SimpleNamespace, client: Client) -> None:
    close(world)

    with clock.frozen(LATER):
        years = client.get(f"/nl/anuario/{LATER.year}/").content.decode()
        rows = client.get(f"/nl/anuario/{LATER.year}.csv").content.decode()

    assert "de años anteriores" not in years.lower()
    assert "earlier-commitment" not in rows
    with clock.frozen(LATER):
        its_year = client.get("/nl/anuario/2023/").content.decode()
    assert ("sin informe" in its_year, "sin terminar" in its_year, "no se cumplía" in its_year) == (True, False, False)
    assert ("Con información hasta el 15 de noviembre" in its_year, "compromisos cumplidos" in its_year) == (
        True,
        False,
    )
