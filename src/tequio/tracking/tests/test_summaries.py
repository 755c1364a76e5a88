"""A plan, a commitment and an institution are summed up by their own steps."""

from __future__ import annotations

from datetime import date
from fractions import Fraction

from tequio.contributions.tests import worlds as talk
from tequio.kit.when import When
from tequio.people.tests.rows import DAY, assert_has, put
from tequio.tracking import actions, queries
from tequio.tracking.models import Rules
from tequio.tracking.queries import counts, questions, shares, sides, word, word_page
from tequio.tracking.tests import worlds
from tequio.tracking.tests.worlds_under_way import TODAY


def verdict(story, at):
    return queries.verdicts_of([story.lab], at=at)[story.lab.pk]


def test_a_glance_a_curve_and_each_loom_agree_with_the_steps(story, at):
    (glance,) = queries.glance_at_plans([story.plan], at=at)
    assert_has(glance, reported=Fraction(11, 56), verified=Fraction(3, 28), unknown=Fraction(5, 7), late_steps=15)
    course = queries.trace_course(story.plan, glance.verdicts, at=at)
    assert (course.moved, course.curve.reported, course.curve.verified) == (1, [date(2023, 2, 20), TODAY], [TODAY])
    lab = glance.verdicts[1]
    assert_has(
        lab.by_milestone[story.moved.pk], first_end=When(date(2023, 10, 31), "month"), begins_on=date(2023, 9, 1)
    )
    looms = (queries.loom(queries.leaves_of(story.lab, at=at)), queries.cards([story.lab], at=at)[0].loom)
    for woven in (lab, word.words_of([story.culture], at=at)[story.culture.pk], *(one[0] for one in looms)):
        marks = [(one.is_accepted, one.is_late, one.is_late_unreported, one.is_claim) for one in woven.threads[:4]]
        assert marks == [(1, 0, 0, 0), (0, 1, 1, 0), (0, 0, 0, 0), (0, 0, 0, 1)]
    put(story.returned, submitted_at=at + DAY)
    put(story.waiting, submitted_at=at - DAY)
    moved = queries.last_moved(story.lab.milestones.all())
    assert (moved[story.stuck.pk], moved[story.claimed.pk]) == (at + DAY, at)


def test_other_voices_are_those_that_stand_and_are_not_the_government(story, at):
    for one in (story.lab, story.sheet):
        actions.assess_commitment(
            commitment=one, track="government", completion="complete", explanation="Ya.", **story.by
        )
    assert verdict(story, at).judged == ("substantial",)
    assert sides.sides_aspect(story.lab, story.citizen, at).sentence == "Society says: substantial"
    assert "assessed 1 commitment" in queries.plan_sides_aspect(story.plan, story.citizen, at).sentence
    assert (queries.reporters_of(story.lab), queries.reporters_of(story.sheet)) == ([story.culture.name], [])
    (tracks,) = queries.tracks_of([story.lab], jurisdiction=story.jurisdiction)
    assert [[one.track for one in on_it] for _degree, on_it in tracks.scale] == [
        [],
        [],
        [],
        ["society"],
        ["government"],
    ]
    assert [one.track for one in tracks.silent_sides] == ["irm"]


def test_a_transversal_one_is_kept_on_the_day_when_the_last_party_did_its_minimum(story, at):
    north, south = (story.lab.shares.create(name=name, minimum=1) for name in ("Norte", "Sur"))
    ally = story.lab.shares.create(name="Aliada", role="ally")
    north.milestones.set([story.kept, story.silent, story.stuck])
    south.milestones.set([story.claimed, story.counted, story.moved])
    ally.milestones.set([story.last])
    joint = shares.joint_of(story.lab)
    assert_has(joint, complying_count=1, is_complete=False, allies=(ally,), unassigned=(story.last,))
    assert (sum(joint.parties[1].reported.done), joint.parties[1].figures.reported) == (1, Fraction(7, 12))
    put(worlds.standing(story.counted), value=80, accepted_value=80)  # its target, but it is not finished
    assert shares.joint_of(story.lab).complying_count == 1
    assert verdict(story, at).code == "late"
    south.milestones.add(story.last)
    assert verdict(story, at).code == "claimed"
    put(worlds.standing(story.claimed), is_claim=False)
    put(worlds.standing(story.stuck), status="finished", finished_on=date(2030, 1, 1))
    assert_has(verdict(story, at), code="kept", kept_on=TODAY)
    assert shares.joint_of(story.lab).is_complete


def test_cards_tell_of_dates_periods_and_resources(story, at):
    seen = (story.citizen, at)
    assert_has(
        queries.moves_aspect(story.lab, *seen), sentence="1 date changed. Other dates are proposed.", is_urgent=True
    )
    put(story.proposal, state="declined")
    assert_has(queries.moves_aspect(story.lab, *seen), sentence="1 date changed.", is_urgent=False)
    assert queries.moves_aspect(story.sheet, *seen) is queries.resources_aspect(story.lab, *seen) is None
    assert queries.unassured_aspect(story.plan, *seen) is None
    for assured in ("no", "partly"):
        put(story.lab, resources_assured=assured)
        assert queries.resources_aspect(story.lab, *seen).is_urgent is (assured == "no")
    for days, words in ((33, "until"), (300, "were due by")):
        assert_has(
            queries.periods_aspect(story.plan, story.citizen, at + days * DAY),
            sentence=f"2023-1: reports {words} 15 July 2023.",
            is_urgent=True,
        )
    put(story.half, closed_at=at)
    assert_has(
        queries.periods_aspect(story.plan, story.citizen, at + 33 * DAY),
        sentence="1 period has closed.",
        is_urgent=False,
    )
    assert queries.periods_aspect(story.other_plan, *seen).sentence == "None is set yet."
    story.plan.state = story.lab.state = "withdrawn"
    assert not any(
        card(story.lab, *seen) for card in (queries.moves_aspect, queries.questions_aspect, sides.sides_aspect)
    )
    assert not any(
        card(story.plan, *seen)
        for card in (
            queries.periods_aspect,
            queries.plan_moves_aspect,
            queries.plan_sides_aspect,
            queries.plan_questions_aspect,
        )
    )


def test_a_promise_has_its_own_lists_and_is_counted_within_a_period(story, monkeypatch):
    lab, sheet = queries.promise_of(story.lab), queries.promise_of(story.sheet)
    assert ([len(rows) for _label, rows in lab.parties], len(lab.baselines)) == ([1, 2], 2)
    assert lab.alignment[-1][1] == "5.b, 16.6, 16.8, 16.10, 16.b"
    assert (sheet.baselines, sheet.alignment, sheet.publication.commitment) == ([], [], story.sheet)
    monkeypatch.setattr(counts.counters, "_fillers", [lambda _commitment, *days: days])
    assert counts.list_counted(story.lab, story.half) == [date(2023, 1, 1), date(2023, 6, 30)]


def test_an_institution_answers_for_its_steps_and_those_that_it_took(story, at):
    society, foreign = story.institutions.civil_society, story.abroad.institutions.culture
    story.lab.shares.create(name="Fuera", institution=foreign).milestones.add(story.kept)
    story.lab.shares.create(name="Aliada", institution=society, role="ally").milestones.add(story.kept)
    put(story.stuck, end=date(2023, 5, 1))
    found = word.words_of([story.culture, society, foreign], at=at)
    own = found[story.culture.pk]
    assert (own.headline, own.stakes[0].is_lead) == ("It is responsible for 7 milestones, with 1 verified.", True)
    assert (
        " ".join(own.detail.split())
        == "The rest: 1 reported as finished, not verified, 1 running overdue, 1 past its date with no report,"
        " 1 pending, not overdue and 2 neither due nor reported on yet."
    )
    assert_has(found[society.pk], steps=[], detail="It takes part in 2 commitments.", dye="")
    assert_has(found[foreign.pk], headline="It is responsible for one milestone, which is verified.", dye="accepted")
    shown = word_page.tell_word(story.culture, {"ver": "atrasados"}, at)[1]["shown"]
    assert [one.days_late for one in shown] == [73, 12]
    put(story.participation, merged_into=story.culture)
    Rules.objects.create(jurisdiction=story.jurisdiction, answerers=["other"])
    stakes = word.words_of([story.culture], at=at)[story.culture.pk].stakes
    assert [(one.commitment, len(one.steps)) for one in stakes] == [(story.sheet, 14), (story.lab, 7)]


def test_questions_wait_for_the_institution_that_can_answer_them(story, at):
    def ask(thing, days=0, **more):
        return talk.ask(story, thing, at + days * DAY, **more)[0]

    def read(body=story.culture):
        return questions.questions_to(body, [story.lab, story.sheet], at=at + 3 * DAY)

    direct, of_piece, answered = (
        ask(story.culture, 1),
        ask(story.accepted, kind="dispute"),
        ask(story.culture, text="¿Y cuándo?"),
    )
    talk.answer(answered, story.coordination, at)
    put(ask(story.stuck), state="hidden")
    ask(story.lab, actor=story.liaison)
    ask(story.sheet)
    found = read()
    assert [(one.contribution, one.about, one.days) for one in found.waiting] == [
        (of_piece, story.lab, 3),
        (direct, None, 2),
    ]
    assert_has(found, answered=[answered], has_dispute=True)
    assert queries.find_objections(verdict(story, at).disputes).keys() == {
        story.accepted.public_id,
        story.kept.public_id,
    }
    put(story.accepted, state="returned")
    put(story.culture, ended_on=TODAY)
    direct.points.update(assignee=story.institutions.monitoring)
    assert_has(read(), waiting=[], answered=[])
    assert [one.contribution for one in read(story.institutions.monitoring).waiting] == [direct]
    assert read(story.institutions.coordination).answered == [answered]
