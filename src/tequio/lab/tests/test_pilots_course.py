"""A stage of a pilot is done when its proof is public, and only the institution answers for its adoption."""

from __future__ import annotations

from datetime import date
from functools import partial

import pytest

from tequio.consultations.priorities.actions import WORKFLOW
from tequio.consultations.tests.worlds import ranking
from tequio.kit import clock
from tequio.lab.maps.models import Map
from tequio.lab.models import Work
from tequio.lab.pilots import actions, answering, forms, policies, reactions, slots
from tequio.lab.pilots.models import Handover, Pilot, PilotReport, Prototype
from tequio.lab.pilots.queries import telling
from tequio.lab.pilots.queries.course import Course, follow_promise
from tequio.lab.programme.models import Team
from tequio.lab.tests import worlds_pilots
from tequio.lab.tests.worlds_running import addressees, asking, manage, offered, place_work, running
from tequio.people.tests.facts import facts
from tequio.people.tests.rows import DAY, alter, read_columns
from tequio.people.tests.worlds import STRANGER, officer
from tequio.plans.models import Template
from tequio.plans.tests import worlds as planned
from tequio.tracking.queries import bodies_of_milestone
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = running(at)
    with clock.frozen(at):
        yield world


@pytest.fixture
def later(db, at):
    world = offered(at)
    with clock.frozen(at):
        yield world


def reply(world, answer="accepted", reason="Lo haremos.", **more):
    return actions.answer_handover(
        handover=world.handover, answer=answer, reason=reason, **world.by | {"actor": world.liaison} | more
    )


def owed(who, at):
    return [(one.uid.rpartition(":")[2], one.due) for one in telling.list_handover_duties(who, at)]


def test_it_is_in_the_stage_after_the_last_that_was_done_unless_it_is_stopped(world, at):
    pilot = world.pilot

    def stands(days):
        course = Course(Pilot.objects.get(pk=pilot.pk), at + days * DAY)
        return course.present and course.present.anchor, sum(one.is_late for one in course.stages)

    def ways(who):
        return [one.url.split("/")[-2] for one in answering.read_pilot(asking(world, who), pilot)["ways"]]

    assert [ways(one) for one in (world.liaison, world.citizen, world.coordination)] == [
        [],
        ["prototipo", "informe"],
        ["prototipo", "informe", "detener"],
    ]
    editions = [{"on": f"2023-06-0{n}", "feedback": said} for n, said in enumerate(("", "Sirve", "Sirve"), 1)]
    made = place_work(world, Prototype, pilot=pilot, editions=editions, state="draft")
    with refused("cannot be earlier", "report_by"):
        worlds_pilots.open_pilot(world, at, report_by=at.date())
    other = worlds_pilots.open_pilot(world, at, prototype_by=at.date())
    place_work(world, PilotReport, pilot=other)
    PilotReport(pilot=pilot).clean()
    assert [stands(n) for n in (-1, 0, 30, 31)] == [("inicio", 0), ("prototipo", 0), ("prototipo", 0), ("prototipo", 1)]
    assert not policies.can_offer_proof(world.liaison, made)
    alter(made, state="published")
    assert (stands(31), Course(pilot, at).stages[1].done_on, Course(other, at).present.anchor) == (
        ("resultados", 0),
        date(2023, 6, 2),
        "evaluacion",
    )
    assert [addressees(reactions.tell_team, one, at) for one in (made, pilot)] == [["ciudadania"], []]
    assert [telling.describe_proof(made)[one] for one in ("kind", "credit")] == ["prototype", pilot.team.title]
    stopped = manage(world, actions.stop_pilot, pilot=pilot, reason="Sin datos.")
    assert (stands(99), read_columns(pilot, "stopped_on why_stopped revision")) == (
        (None, 0),
        (at.date(), "Sin datos.", pilot.revision + 1),
    )
    assert facts("lab.pilot-stopped") == [{"text": stopped.write_text()[1]}] != [{"text": pilot.write_text()[1]}]
    with denied("not under way"):
        actions.evaluate_pilot(pilot=pilot, commitment=world.lab, criteria=["Sirve"], ends_on=at.date(), **world.by)
    assert not policies.can_stop_pilot(world.coordination, stopped)
    for _twice in range(2):
        manage(world, actions.resume_pilot, pilot=pilot)
    assert facts("lab.pilot-resumed") == [{"text": pilot.write_text()[1]}]


def test_one_with_results_gets_one_evaluation_and_a_withdrawn_one_gets_nothing(world, at):
    pilot = world.pilot
    assert not policies.can_evaluate_pilot(world.coordination, pilot)
    place_work(world, PilotReport, pilot=pilot)
    pilot = manage(
        world, actions.evaluate_pilot, pilot=pilot, commitment=world.lab, criteria=["Sirve"], ends_on=at.date() + DAY
    )
    assert read_columns(pilot.evaluation, "thing starts_on ends_on") == (pilot.title, at.date(), at.date() + DAY)
    assert [one["evaluation"] for one in facts("lab.pilot-put-to-evaluation")] == [pilot.evaluation.urn]
    assert not any(
        (
            policies.can_evaluate_pilot(world.coordination, pilot),
            pilot.was_evaluated(),
            Prototype(pilot=pilot).is_left_to_author,
        )
    )
    pilot.state = "withdrawn"
    assert not any(
        (
            pilot.is_running,
            policies.can_resume_pilot(world.coordination, pilot),
            policies.can_add_work(world.citizen, pilot, Prototype),
        )
    )


def test_only_the_winner_of_a_public_ranking_needs_no_reason(world, at):
    ranked, pilot = ranking(world, at, {"Aire": (2, 2, 2), "Agua": (5, 5, 5)}), world.pilot
    assert (list(pilot.offer_rows("topic")), slots.lead_from_ranking(ranked, world.coordination)) == ([], [])
    ranked = WORKFLOW.publish(item=ranked, **world.by)
    water, air = ranked.candidates.order_by("title")
    assert [len(slots.lead_from_ranking(ranked, one)) for one in (world.coordination, world.liaison)] == [1, 0]
    maps = [place_work(world, Map, **more) for more in ({}, {"state": "draft"}, {"jurisdiction": world.elsewhere})]
    form = forms.PilotForm(None, item=Pilot(jurisdiction=world.jurisdiction))
    assert (form.initial["topic"], list(dict(form.fields["maps"].choices))) == (water.pk, [maps[0].urn])
    assert not Pilot(jurisdiction=world.elsewhere).offer_rows("topic")
    for topic in (air, None):
        with refused("did not come first", "why"):
            pilot.take_values({"topic": topic, "why": ""})
    pilot.take_values({"topic": water, "maps": [maps[0].urn] * 11})
    assert forms.EvaluatingForm(
        {"criteria": "Sirve", "ends_on": at.date(), "commitment": world.lab.pk}, pilot=pilot
    ).is_valid()
    assert place_work(world, Team, challenge=pilot.team.challenge).is_left_to_author
    assert alter(Pilot.objects.get(), state="draft").team.is_left_to_author
    for one in maps[1:]:
        with refused("the available options", "maps"):
            pilot.take_values({"maps": [one.urn]})


def test_an_offer_is_answered_by_its_institution_and_goes_to_one_at_a_time(later, at, monkeypatch):
    offer, pilot, staff = later.handover, later.pilot, later.coordination
    lawyer = officer(later.institutions.culture, "legal", "legal@example.org", at)
    assert [owed(one, at) for one in (later.liaison, later.other_liaison, lawyer)] == [
        [("answer", at.date() + 10 * DAY)],
        [],
        [],
    ]
    assert [addressees(one, offer, at) for one in (reactions.tell_receivers, reactions.tell_makers)] == [
        ["enlace"],
        ["ciudadania", "coordinacion"],
    ]
    assert not any(
        (
            policies.can_add_work(staff, pilot, Handover),
            policies.can_evaluate_pilot(staff, pilot),
            policies.can_plan_handover(staff, offer),
        )
    )
    assert later.institutions.civil_society not in offer.offer_rows("institution")
    assert policies.can_stop_pilot(staff, pilot)
    assert [one.done_on for one in Course(pilot, at).stages[2:]] == [at.date(), at.date(), None]
    assert addressees(reactions.tell_receivers, pilot, at) == addressees(reactions.tell_makers, pilot, at) == []
    for other in (staff, lawyer, later.citizen):
        with denied("Only the liaison"):
            reply(later, actor=other)
    with refused("Somebody else saved"):
        reply(later, revision=0)
    for reason, days in (("No.", 0), ("Sin personal.", 1), ("Sin personal.", 1)):
        offer = reply(later, "declined", reason, at=at + days * DAY)
    assert read_columns(offer, "answer reply answered_on") == ("declined", "Sin personal.", at.date())
    assert facts("lab.handover-answered")[1:] == [{"text": offer.write_text()[1], "is_accepted": False}]
    assert not any(
        (
            owed(later.liaison, at),
            offer.is_changeable,
            Course(pilot, at).offer,
            policies.can_add_work(later.citizen, pilot, Handover),
        )
    )
    second = worlds_pilots.offer(later, at, later.institutions.participation)
    with refused("Another institution", "answer"):
        reply(later)
    assert not policies.can_answer_handover(later.other_liaison, alter(second, state="withdrawn"))
    reply(later)
    assert (Course(pilot, at).present, owed(later.liaison, at)) == (None, [("plan", None)])
    assert not policies.can_stop_pilot(staff, pilot)
    assert policies.can_plan_handover(staff, Handover.objects.get(pk=offer.pk))
    alter(pilot, stopped_on=at.date())
    with denied("not under way"):
        reply(later)
    assert owed(later.liaison, at) == []
    monkeypatch.setattr("tequio.lab.pilots.models.LEAST_SECTORS", 4)
    assert not pilot.was_evaluated()
    assert policies.can_evaluate_pilot(staff, alter(pilot, stopped_on=None))
    with denied("three sectors"):
        worlds_pilots.offer(later, at)
    alter(later.lab, state="draft")
    assert Pilot.objects.get().shown_evaluation is None


def test_what_was_adopted_is_owed_until_it_is_a_public_promise(later, at):
    plan = partial(manage, later, handover=reply(later), actor=later.liaison)
    offer = plan(
        actions.adopt_as_commitment,
        plan=later.plan,
        template=Template.objects.get(code="national-sheet"),
        title="Avisar",
        ends_on=at.date() + DAY,
    )
    draft = Handover.objects.get().promise
    assert (draft.title, draft.text, follow_promise(offer, at), len(owed(later.liaison, at))) == (
        "Avisar",
        "Lo haremos.",
        {},
        1,
    )
    assert read_columns(draft.milestones.get(), "start end") == (at.date(), at.date() + DAY)
    assert bodies_of_milestone(draft.milestones.get()) == {later.institutions.culture.pk}
    assert list(forms.NewMilestoneForm(None, handover=offer, actor=later.liaison).fields["commitment"].queryset) == [
        draft
    ]
    assert plan(actions.adopt_as_milestone, commitment=draft, title="Medir", ends_on=at.date()).promise.title == "Medir"
    assert read_columns(reply(later, "declined"), "became commitment milestone") == ("", None, None)
    reply(later)
    leaf = planned.milestone(later.lab, "Informe")
    with refused("unfinished milestone", "milestone"):
        plan(actions.adopt_in_milestone, milestone=later.sheet.milestones.first())
    for actor in (later.liaison, later.coordination):
        offer = plan(actions.adopt_in_milestone, milestone=leaf, actor=actor)
    assert (facts("lab.handover-planned")[2:], offer.public_data["became"]) == (
        [{"text": offer.write_text()[1]}],
        leaf.urn,
    )
    assert (follow_promise(offer, at)["promise"], owed(later.liaison, at)) == (leaf, [])
    assert {one.commitment for one in telling.milestones_to_join(offer)} == {later.lab}
    assert not policies.can_plan_handover(later.liaison, offer)
    with refused("public promise", "answer"):
        reply(later, "declined")
    promises = (later.lab, leaf, planned.milestone(later.lab, "Reglas"), later.sheet)
    assert [len(telling.lead_to_lab(one, STRANGER, at)) for one in promises] == [2, 1, 0, 0]
    Work.objects.exclude(pk=offer.pk).update(state="withdrawn")
    assert telling.lead_to_lab(later.lab, STRANGER, at) == []
