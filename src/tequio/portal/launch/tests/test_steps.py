"""What each step of a launch asks, notes and publishes. Today is 12 June 2023."""

from __future__ import annotations

from datetime import date, timedelta
from functools import partial
from types import SimpleNamespace

import pytest

from tequio.kit import clock
from tequio.people.actions import add_institution
from tequio.people.models import Invitation, Jurisdiction
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import rewrite
from tequio.plans import actions as plans
from tequio.plans.models import ActionPlan, FormRules
from tequio.portal.launch import actions, forms, queries
from tequio.portal.launch.queries import Duplicate, PriorReport, Verifier
from tequio.portal.models import Launch
from tequio.record import queries as record
from tequio.tracking.models import Period, Standing
from tequio.tracking.tests import worlds
from tests.refusals import denied, refused


@kept
def two_drafts(at):
    """Beside a public plan, a new one with the drafts `works` and `water`."""
    made = worlds.nuevo_leon(at)
    FormRules.objects.all().delete()
    by = {"actor": made.coordination, "at": at}
    values = {"name": "Plan nuevo", "start": date(2022, 7, 1), "end": date(2023, 12, 31)}
    made.new = plans.open_plan(jurisdiction=made.jurisdiction, values=values, **by)
    made.by = by | {"plan": made.new}
    made.works, made.water = (
        plans.save_plain_commitment(
            values={"title": name, "end": date(2023, 6, day), "precision": "day"},
            lists={"government": [{"name": name}]},
            **made.by,
        )
        for name, day in (("Obras Públicas", 11), ("Agua Potable", 12))
    )
    made.body = add_institution(
        jurisdiction=made.jurisdiction, name="Dirección de Obras Públicas", sector="government", **by
    )
    return made


@pytest.fixture
def world(db, at):
    with clock.frozen(at):
        yield two_drafts(at)


def test_only_the_coordination_takes_a_step(world):
    for act, said in (
        (actions.save_institutions, {"duplicates": [], "leads": {}}),
        (actions.save_progress, {"reports": []}),
        (actions.reset_progress, {}),
        (actions.save_rules, {"period_months": 3, "is_member": True}),
        (actions.invite_people, {"liaisons": {}, "verifier": None}),
        (actions.launch_plan, {"commitments": []}),
    ):
        with denied("launches a plan"):
            act(**said, **world.by | {"actor": world.liaison})


def test_what_was_noted_is_published_with_its_drafts_and_the_rest_can_follow(world, at):
    plan, place, day = world.new, world.jurisdiction, date(2023, 6, 1)
    rewrite(world.lab, state="draft")
    done, stuck = queries.list_milestones(plan)
    reports = [PriorReport(done, "finished", day), PriorReport(stuck, "stuck")]
    actions.save_institutions(
        duplicates=queries.find_duplicates(place, queries.list_institutions(plan)), leads={}, **world.by
    )
    for one in reports:
        actions.save_progress(reports=[one], **world.by)
    actions.save_rules(period_months=3, is_member=True, **world.by)
    assert (queries.get_launch(world.plan).progress, queries.find_misnamed(plan)) == ({}, {world.works.pk})
    actions.launch_plan(commitments=[world.works], **world.by)
    plan = ActionPlan.objects.get(pk=plan.pk)
    assert (plan.state, plan.version, plan.jurisdiction.is_ogp_member) == ("published", "final", True)
    assert sorted(one.ends_on.month for one in Period.objects.all()) == [6, 9, 12]
    assert list(Standing.objects.values_list("milestone", "status", "finished_on")) == [(done.pk, "finished", day)]
    assert world.works.parties.get().name == world.body.name
    assert Launch.objects.get().saved_steps == ["institutions", "progress", "rules"]
    assert (list(queries.list_milestones(plan)), "rules" in queries.list_steps(plan, at)) == ([stuck], False)
    assert [len(queries.preview_plan(plan, chosen, reports, at)) for chosen in ([], [world.water])] == [1, 2]
    actions.launch_plan(commitments=[world.water], **world.by)
    assert (worlds.standing(stuck).status, Launch.objects.exists()) == ("stuck", False)


def test_progress_can_be_forgotten_and_is_asked_from_the_plans_first_day(world, at):
    Launch.objects.create(plan=world.new, progress={"a": ["stuck", ""]}, saved_steps=["progress", "rules"])
    actions.reset_progress(**world.by)
    assert Launch.objects.values_list("progress", "saved_steps").get() == ({}, ["rules"])
    assert record.trail_of(world.new.urn)[0].data == {"step": "progress"}
    for days, ends in ((18, [6, 12]), (19, [12]), (400, [12])):
        assert [one.ends_on.month for one in queries.list_periods(world.new, 6, at + timedelta(days=days))] == ends
    assert queries.list_periods(world.new, 0, at) == []
    for day, count in ((12, 5), (13, 4)):
        assert len(queries.list_steps(rewrite(world.new, start=date(2023, 6, day)), at)) == count


def test_of_two_look_alikes_the_one_with_offices_stays_and_a_public_one_is_not_ticked(world):
    short, find = world.works.parties.get().institution, partial(queries.find_duplicates, world.jurisdiction)
    assert (find([short]), find([])) == ([Duplicate(world.body, short, True)], [])
    rewrite(world.liaison.office, institution=short)
    assert find([short]) == [Duplicate(short, world.body, False)]
    rewrite(world.other_liaison.office, institution=world.body)
    assert find([short]) == []
    world.water.parties.update(section="other")
    assert queries.list_unassigned(world.new) == [world.water]
    world.water.shares.create(name="Sonora")
    assert queries.list_unassigned(world.new) == []


def test_only_what_is_past_is_finished_at_once_or_incomplete(world, at):
    past, due = leaves = list(queries.list_milestones(world.new))
    form = partial(forms.ProgressForm, launch=queries.get_launch(world.new), milestones=leaves, at=at)
    status, day, other = f"status-{past.public_id}", f"day-{past.public_id}", f"status-{due.public_id}"
    for sent, told in (
        ({"is_all_done": "on"}, [("finished", None), ("", None)]),
        ({"is_all_done": "on", "was_on_time": "on", other: "finished"}, [("finished", past.end), ("finished", None)]),
        ({"is_all_done": "on", status: "incomplete"}, [("incomplete", None), ("", None)]),
        ({"was_on_time": "on", status: "finished", day: "2023-06-12"}, [("finished", at.date()), ("", None)]),
    ):
        filled = form(sent)
        assert filled.is_valid()
        assert [(one.status, one.finished_on) for one in filled.arguments["reports"]] == told
    assert set(form({other: "incomplete", day: "2023-06-01"}).errors) == {other, day}
    assert set(form({status: "finished", day: "2023-06-13"}).errors) == {day}
    ticked = forms.PublishForm({"commitments": [world.water.public_id]}, ready=[world.works, world.water])
    assert ticked.chosen == [world.water]


def test_a_verifier_is_another_person_of_another_institution_and_may_review_then(world, at):
    place = rewrite(world.jurisdiction, reviewers=["coordination"], reviewers_of_coordination=["civil-society"])
    world.coordination.user.email = "yo@example.org"
    form = partial(forms.PeopleForm, gaps=[SimpleNamespace(invites=world.body)], officer=world.coordination)
    typed = {
        "email": "ojo@example.org",
        "institution": "Ojo Vecinal",
        "sector": "academia",
        f"liaison-{world.body.public_id}": "obras@example.org",
    }
    wrong = {
        "email": ("yo@example.org", "obras@example.org", ""),
        "institution": ("", "secretaria de gobierno abierto", "ojo@example.org", "Director de Museos"),
    }
    for field, values in wrong.items():
        assert [list(form(typed | {field: one}).errors) for one in values] == [[field]] * len(values)
    with refused("choose its sector", "sector"):
        actions.invite_people(liaisons={}, verifier=Verifier("ojo@example.org", "Ojo", "", True), **world.by)
    assert (filled := form(typed)).is_valid()
    actions.invite_people(**filled.arguments, **world.by)
    place.refresh_from_db()
    liaison, verifier = (one.office for one in Invitation.objects.order_by("email"))
    assert (liaison.institution, liaison.role_id, verifier.institution.sector) == (world.body, "liaison", "academia")
    assert (place.reviewers, set(place.reviewers_of_coordination)) == (
        ["coordination"],
        {"civil-society", "monitoring-body"},
    )
    assert {liaison, verifier} & set(queries.list_verifiers(place, at)) == {verifier}
    actions.invite_people(liaisons={}, verifier=Verifier("otro@example.org", "Ojo Vecinal", "", True), **world.by)
    assert set(Jurisdiction.objects.get().reviewers) == {"coordination", "monitoring-body"}
