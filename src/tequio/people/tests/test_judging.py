"""Nobody judges their own work, that of their institution, or that of one tied to it."""

from datetime import timedelta
from functools import partial
from types import SimpleNamespace

import pytest
from django.db.models import Value
from django.utils import translation

from tequio.kit.canonical import hash_text
from tequio.people import actions, policies, queries
from tequio.people.models import Tenure
from tequio.people.oversight import actions as oversight
from tequio.people.oversight.forms import LineForm
from tequio.people.oversight.lists import LINES
from tequio.people.queries.lines import Chart
from tequio.people.queries.overseers import find_position, list_overseers
from tequio.people.templatetags.oversight import say_closeness
from tequio.people.tests.facts import stated
from tequio.people.tests.rows import clone, day, listed, put, saved
from tequio.people.tests.worlds_oversight import line, rule
from tequio.people.vocab import Reach
from tests.refusals import refused


@pytest.fixture
def may_judge(world, at):
    """Ask whether the monitoring body may judge the work of Culture; the rule, the bench and the lists must agree."""

    def ask(after=0, within=Reach.SAME_HEAD):
        work = {"bodies": [world.institutions.culture.pk], "since": day(after), "within": within}
        may = bool(policies.can_judge(world.monitoring, by=None, **work))
        assert (
            queries.bench_of(world.jurisdiction, at).offices(roles=["monitoring-body"], **work)
            == [world.monitoring.office] * may
        )
        own = queries.own_work(world.monitoring, day=Value(day(after)), within=within)
        assert Tenure.objects.filter(own, user=world.liaison.user).exists() is not may
        return may

    return ask


@pytest.mark.parametrize("end", [{"ends_on": day(-3)}, {"cut_on": day(-2)}], ids=["ended", "cut"])
def test_a_past_office_bars_the_work_of_its_days_there_and_where_it_was_tied(world, at, may_judge, end):
    user, bodies = world.monitoring.user, world.institutions
    past = clone(world.liaison.user.tenures.get(), user=user, starts_on=day(-9), **end)
    assert [may_judge(-3), may_judge(-2)] == [False, True]
    assert [queries.bodies_served_by([user.pk], since=day(n)) for n in (-3, -2)] == [
        {user.pk: {bodies.monitoring.pk, bodies.culture.pk}},
        {user.pk: {bodies.monitoring.pk}},
    ]
    put(past, office=world.other_liaison.office)
    line(bodies.culture, "belongs-to", bodies.participation, at)
    assert [may_judge(-3), may_judge(-2)] == [False, True]
    put(bodies.participation, merged_into=bodies.culture)
    assert not may_judge(-3, Reach.INSTITUTION)
    assert Chart(world.jurisdiction.pk).lines == []


def test_the_bench_has_only_offices_held_here_today_by_somebody_else(world, other, at):
    own, work = world.monitoring.user.tenures.get(), {"bodies": [], "since": day()}
    clone(own, office=other.monitoring.office)
    clone(own, office=world.civil_society.office, starts_on=day(1))
    world.civil_society.user.tenures.all().delete()
    offices = partial(
        queries.bench_of(world.jurisdiction, at).offices,
        roles=["monitoring-body", "civil-society", "coordination"],
        **work,
    )
    assert (offices(), offices(by=own.user_id)) == (
        [own.office, world.coordination.office],
        [world.coordination.office],
    )
    assert not policies.can_judge(world.monitoring, by=own.user_id, **work)


def test_a_tie_bars_as_far_as_both_the_place_and_the_decision_reach(world, other, at, may_judge):
    head, culture, _, _, watcher = vars(world.institutions).values()
    rule(other, "institution", at)
    line(culture, "belongs-to", head, at)
    tie = line(watcher, "belongs-to", head, at, ends_on=day())
    assert [may_judge(), may_judge(1), may_judge(0, Reach.DIRECT)] == [False, True, True]
    assert rule(world, "same-head", at) is None
    made = rule(world, "direct", at)
    assert stated("people.judging-rule-set", "reach", "set_on", "why")[1:] == [
        ("direct", "2023-06-12", hash_text(made.reason))
    ]
    assert may_judge()
    put(tie, other=culture)
    assert [may_judge(), may_judge(0, Reach.SUCCESSION)] == [False, True]
    put(tie, institution=head, other=watcher)
    assert not may_judge()


@pytest.mark.parametrize("sides", [("culture", "monitoring"), ("monitoring", "culture")])
def test_a_succession_ties_both_ways(world, by, at, may_judge, sides):
    old, heir = (getattr(world.institutions, one) for one in sides)
    actions.end_institution(institution=old, successors=[heir], day=day(), **by)
    assert [may_judge(0, Reach.SUCCESSION), may_judge(0, Reach.INSTITUTION)] == [False, True]
    rule(world, "institution", at)
    assert may_judge()


def test_a_review_says_how_near_its_author_stood_on_its_day(world, by, at):
    old, culture, _, named, watcher = vars(world.institutions).values()
    line(culture, "belongs-to", watcher, at, ends_on=day())
    line(named, "appointed-by", old, at, starts_on=day(-5))
    old = actions.end_institution(institution=old, successors=[culture], day=day(), **by)
    context = {"jurisdiction": world.jurisdiction, "request": SimpleNamespace()}

    def say(judge, judged, after=0):
        with translation.override("en"):
            found = say_closeness(context, judge, judged, at + timedelta(after))["closeness"]
            return found and found.headline

    assert say(watcher, culture) == say(watcher, lambda: [culture.pk]) == "The watcher commands the watched."
    assert say(watcher, old) == "The watcher is on the side that inherited this work."
    assert say(named, lambda: [culture.pk], -1) == "The watched side appoints its own watcher."
    assert [say(watcher, culture, 1), say(watcher, old, -1), say(named, old, -6), say(culture, culture)] == [None] * 4


def test_an_overseer_stands_by_its_sector_its_office_or_the_lines_of_that_day(world, other, at):
    chief, culture, under, civil, monitoring = vars(world.institutions).values()
    watch = line(culture, "watches", chief, at, starts_on=day(), ends_on=day())
    head = line(under, "belongs-to", chief, at)
    line(culture, "appointed-by", chief, at)
    ending = clone(culture, name="Contraloría", sector="oversight", ended_on=day(1))
    clone(ending, name="Unida", merged_into=ending)
    clone(ending, name="Sin publicar", is_listed=False)
    chart = Chart(world.jurisdiction.pk)
    today, tomorrow = (list_overseers(world.jurisdiction, chart, day(n)) for n in (0, 1))
    assert [one.body for one in today] == [culture, chief, ending, monitoring, civil], "warnings come first"
    assert all(one.is_overseer for one in today)
    assert [one.body for one in tomorrow] == [monitoring, chief, civil]
    found = [find_position(under, chart, day(n), has_office=False) for n in (-1, 0, 1)]
    assert [(one.heads, one.watchers, one.is_overseer) for one in found] == [
        ([head], each, False) for each in ([], [watch], [])
    ]
    assert len(LineForm(place=world.jurisdiction).fields["other"].choices[1:]) == 6
    assert Chart(other.jurisdiction.pk).lines == []


def test_a_line_is_stated_once_for_each_day_and_its_correction_keeps_the_former_source(world, by, at):
    one, two = world.institutions.monitoring, world.institutions.culture
    state = partial(line, one, "watches", two, at)
    first = state(starts_on=day(-5), ends_on=day(-3), source="Ley", source_url="https://example.org/ley")
    assert stated(
        "people.oversight-line-stated", "institution", "kind", "other", "starts_on", "ends_on", "source", "source_url"
    ) == [(one.urn, "watches", two.urn, "2023-06-07", "2023-06-09", hash_text("Ley"), hash_text(first.source_url))]
    correct = partial(oversight.correct_oversight_line, line=first, reason="Otra fuente.", **by)
    state(ends_on=day(-6))
    state(starts_on=day(-2))
    for wider in ({"starts_on": day(-6)}, {"ends_on": day(-2)}):
        with refused("already stated"):
            correct(values=wider)
    for _twice in range(2):
        correct(values={"source": "Decreto"})
    assert saved(first, "changes") == [
        {"on": "2023-06-12", "reason": "Otra fuente.", "source": "Ley", "source_url": first.source_url}
    ]
    assert stated("people.oversight-line-corrected", "source", "why") == [
        (hash_text("Decreto"), hash_text("Otra fuente."))
    ]
    assert listed(LINES, correct(values={"is_withdrawn": True}, reason="No fue."), "reason") == "No fue."
    state(starts_on=day(-4), ends_on=day(-4))
    with refused("already stated"):
        correct(values={"is_withdrawn": False})
    put(two, ended_on=day(-3))
    assert saved(first, "last_day") == day(-4)


def test_an_office_acts_for_its_institution_and_the_coordination_for_all_of_its_place(world, other):
    culture = world.institutions.culture
    merged = clone(culture, name="Unida", merged_into=culture)
    clone(culture, name="Sin publicar", is_listed=False)
    for actor, offered in (
        (world.coordination, set(vars(world.institutions).values())),
        (world.liaison, {culture}),
        (world.monitoring, {world.institutions.monitoring}),
        (other.coordination, set()),
        (world.citizen, set()),
    ):
        assert set(policies.offer_institutions(actor, world.jurisdiction)) == offered
        assert bool(policies.can_act_for(actor, merged)) is (culture in offered)
