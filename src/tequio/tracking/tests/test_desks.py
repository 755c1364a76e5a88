"""Each office may do, and is asked for, what is its own."""

from __future__ import annotations

from datetime import date

import pytest

from tequio.people import actions as people
from tequio.people.models import Tenure
from tequio.people.tests.rows import DAY, put
from tequio.plans.models import Party
from tequio.tracking import policies, queries, slots
from tequio.tracking.models import Evidence, Rules
from tequio.tracking.queries import moves, unjudged
from tequio.tracking.queries.answering import choose_leads, find_sharers, is_sharing, sharing_bodies
from tequio.tracking.tests import worlds
from tequio.tracking.tests.checks import allowed
from tequio.tracking.tests.worlds_under_way import TODAY

REVIEWERS = {"coordination", "civil_society", "monitoring"}


def test_each_verb_has_its_offices(story, at):
    for expected, policy, *about in (
        ({"coordination", "liaison"}, policies.can_report_status, story.stuck),
        ({"liaison", *REVIEWERS}, policies.can_view_evidence, story.waiting),
        ({"liaison"}, policies.can_propose_move, story.stuck, at),
        ({"coordination"}, policies.can_decide_move, story.proposal),
        ({"coordination"}, moves.proposals_to_decide),
        ({"liaison"}, policies.can_withdraw_move, story.proposal),
        ({"coordination"}, policies.can_assess_commitment, story.lab, "government", at),
        ({"coordination", "monitoring"}, policies.can_assess_commitment, story.lab, "irm", at),
        ({"coordination"}, policies.can_lay_periods, story.plan),
        ({"coordination"}, policies.can_close_period, story.half, at + 40 * DAY),
        ({"liaison", "other_liaison"}, policies.can_send_report, story.half, at + 40 * DAY),
        (REVIEWERS | {f"foreign {one}" for one in REVIEWERS}, policies.can_open_review_queue, story.jurisdiction),
    ):
        assert allowed(story, policy, *about) == expected, policy.__name__
    put(story.plan, state="withdrawn")
    piece = Evidence.objects.get(pk=story.waiting.pk)
    assert not policies.can_lay_periods(story.coordination, story.plan)
    assert not policies.can_review_evidence(story.coordination, piece)
    assert not policies.can_assess_commitment(story.coordination, piece.milestone.commitment, "irm", at)


def test_civil_society_assesses_where_no_monitoring_body_can_and_it_does_not_answer(story, at):
    def may(actor):
        return bool(policies.can_assess_commitment(actor, story.lab, "society", at))

    assert (queries.has_monitoring_body(story.jurisdiction, at), may(story.civil_society)) == (True, False)
    Tenure.objects.filter(user=story.monitoring.user).delete()
    assert not queries.has_monitoring_body(story.jurisdiction, at)
    assert queries.society_judges(story.lab, at) == [story.civil_society.office]
    assert [may(one) for one in (story.civil_society, story.abroad.civil_society, story.coordination)] == [
        True,
        False,
        False,
    ]
    worlds.let_society_answer(story, at)
    assert not may(story.civil_society)


@pytest.mark.slow
def test_a_liaison_owes_open_steps_and_returned_pieces_and_the_coordination_its_decisions(story, at):
    put(story.moved, start=TODAY)
    put(worlds.standing(story.counted), status="incomplete")
    owed = queries.duties(story.liaison, at)
    assert [(one.kind, one.due) for one in owed] == [
        ("unreported", date(2023, 3, 31)),
        ("milestone", date(2023, 7, 31)),
        ("unreported", date(2023, 12, 31)),
        ("milestone", date(2024, 1, 31)),
        ("returned", None),
    ]
    assert (owed[0].is_late_unreported, owed[-1].is_awaited) == (True, True)
    assert queries.own_commitments(story.liaison) == [(story.lab.public_id, story.lab.title, 4)]
    assert list(queries.own_milestones(story.liaison))[-2:] == [story.kept, story.claimed]
    assert [one.kind for one in queries.period_duties(story.coordination, at)] == ["move"]
    Tenure.objects.filter(user=story.liaison.user).delete()
    *reviews, late, gap = queries.duties(story.coordination, at)
    assert late == owed[0]
    assert {one.uid for one in reviews} == {f"{one.urn}#review" for one in (story.waiting, story.proof)}
    assert gap.what.endswith("can report on 5 milestones.")
    assert queries.duties(story.abroad.coordination, at) == []
    put(story.lab, state="withdrawn")
    assert queries.duties(story.liaison, at) == queries.duties(story.coordination, at) == []


def test_nobody_decides_on_dates_that_they_or_their_institution_proposed(story, at):
    assert queries.deciders_of(story.proposal, at) == [story.coordination.office]
    assert [queries.is_decision_awaited(one, at) for one in (story.last, story.moved)] == [True, False]
    for person, office in ((story.coordination, story.liaison), (story.liaison, story.coordination)):
        put(story.proposal, person=person.user, office=office.office)
        assert not moves.proposals_to_decide(story.coordination)
        assert not policies.can_decide_move(story.coordination, story.proposal)
        assert not queries.is_decision_awaited(story.last, at)


def test_a_piece_says_what_each_may_do_with_it(story, at):
    for leaf, actor, expected in (
        (story.claimed, story.liaison, (True, False, True)),
        (story.claimed, story.coordination, (True, True, False)),
        (story.stuck, story.citizen, (False, False, False)),
        (story.stuck, story.liaison, (True, False, False)),
    ):
        assert [(one.is_open, one.may_review, one.may_withdraw) for one in queries.pieces_of(leaf, actor)] == [expected]
        assert bool(queries.own_pieces(actor, leaf)) is expected[2]
    assert queries.reviewers_of(story.claimed, at) == {story.waiting.pk: [story.coordination.office]}
    assert queries.reviewers_of(story.kept, at) == {}


def test_evidence_that_nobody_can_review_asks_for_an_invitation(story, at):
    Evidence.objects.update(office=story.coordination.office)
    Tenure.objects.filter(user=story.monitoring.user).delete()
    assert unjudged.find_unjudged(story.jurisdiction, at) == []
    story.lab.parties.filter(institution=story.institutions.civil_society).delete()
    assert not policies.can_review_evidence(story.civil_society, Evidence.objects.get(pk=story.waiting.pk))
    assert unjudged.find_unjudged(story.jurisdiction, at) == [story.waiting]
    assert queries.unjudged_duties(story.liaison, at) == []
    for place, address in ((story.abroad, "/nl/personas/invitar/?role=monitoring-body"), (story, "/nl/personas/")):
        people.invite(
            institution=place.institutions.monitoring,
            role="monitoring-body",
            email="nueva@example.org",
            actor=place.coordination,
            at=at,
        )
        assert [one.url for one in queries.unjudged_duties(story.coordination, at)] == [address]
    for hidden in ({"state": "withdrawn"}, {"state": "published", "plan": story.other_plan}):
        put(story.lab, **hidden)
        assert unjudged.find_unjudged(story.jurisdiction, at) == []


def test_a_party_answers_for_what_names_it_and_the_nearest_is_told(story):
    (first, second, _third), other = worlds.activities(story.sheet, "1"), worlds.activities(story.sheet, "2")[0]
    academy, lead, society = story.institutions.monitoring, story.participation.pk, story.institutions.civil_society.pk
    story.sheet.parties.filter(key_action=first.key_action).update(institution=academy)
    story.sheet.parties.create(section="milestone", milestone=first, name="Cultura", institution=story.culture)
    sharers, who = (
        find_sharers([first, second, other, story.kept]),
        queries.responsible_of(story.sheet.milestones.all()),
    )
    for leaf, named in ((first, [story.culture.pk, academy.pk]), (second, [academy.pk]), (other, [lead])):
        assert (
            queries.bodies_of_milestone(leaf) == slots.responsible_institutions([leaf.urn])[leaf.urn] == {lead, *named}
        )
        assert sharing_bodies(leaf) == sharers[leaf.pk] == {society, *named}
        assert [one.institution_id for one in who[leaf.pk]] == named[:1]
        assert is_sharing(story.liaison, leaf) is (leaf == first)
    assert [
        queries.answered_by(one).count()
        for one in (story.liaison, story.monitoring, story.coordination, story.abroad.coordination)
    ] == [8, 3, 21, 0]
    assert allowed(story, lambda one: not one.is_visitor and queries.take_part(one, story.kept)) == {
        "liaison",
        "civil_society",
    }
    assert slots.responsible_institutions([story.accepted.urn]) == {story.accepted.urn: {story.culture.pk}}


def test_a_share_answers_for_its_own_steps_and_a_place_through_its_coordination(story, at):
    story.lab.parties.all().delete()
    for leaf, named in (
        (story.silent, {"jurisdiction": story.abroad.jurisdiction}),
        (story.counted, {"jurisdiction": story.abroad.jurisdiction, "institution": story.abroad.institutions.culture}),
        (story.stuck, {"institution": story.participation, "role": "ally"}),
    ):
        story.lab.shares.create(name=leaf.title, **named).milestones.add(leaf)
    actors = (story.abroad.coordination, story.abroad.liaison, story.coordination, story.liaison)
    assert [list(queries.own_milestones(one)) for one in actors] == [[story.silent], [story.counted], [], []]
    assert queries.answering_bodies(story.lab) == {story.abroad.institutions.culture.pk}
    assert queries.find_unanswered([story.silent, story.counted, story.stuck]) == {story.stuck.pk}
    assert not slots.responsible_institutions([story.stuck.urn])[story.stuck.urn]
    assert {leaf for gap in queries.find_gaps(story.jurisdiction, [story.lab], at) for leaf in gap.milestones} == {
        story.stuck,
        story.moved,
        story.last,
    }


def test_the_rule_of_who_answers_holds_in_its_own_place_and_spares_who_supervises(story):
    rules = Rules.objects.create(jurisdiction=story.abroad.jurisdiction, answerers=["coresponsible"], quiet_days=5)
    assert not queries.own_milestones(story.civil_society)
    assert queries.rules_of(story.jurisdiction).quiet_days == 90
    assert queries.find_added_answerers(rules, ["coresponsible", "milestone"]) == []
    put(rules, jurisdiction=story.jurisdiction)
    assert [queries.own_milestones(one).count() for one in (story.civil_society, story.liaison)] == [14, 0]


def test_the_government_leads_before_others_and_nobody_of_a_part():
    ranked = [
        Party(section="government", role="lead"),
        Party(section="government"),
        Party(section="other", role="lead"),
        Party(section="nongovernment"),
    ]
    never = [Party(role="lead", key_action_id=1), Party(role="lead", milestone_id=1), Party(section="other")]
    for place in range(5):
        assert choose_leads(ranked[place:] + never) == ranked[place : place + 1]
