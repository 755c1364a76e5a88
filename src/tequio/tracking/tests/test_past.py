"""An earlier moment is told by what had been said by then."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from fractions import Fraction

from tequio.contributions.tests import worlds as talk
from tequio.people.tests.rows import DAY, assert_has, put
from tequio.tracking import actions, queries
from tequio.tracking.models import StatusChange
from tequio.tracking.queries import past
from tequio.tracking.tests import worlds
from tequio.tracking.tests.worlds_under_way import TODAY


def recall(story, at):
    return past.recall_commitments([story.lab], at=at)[0]


def test_what_happened_later_is_undone_and_what_happened_at_that_moment_stays(story, at):
    later = at + DAY
    worlds.accept(story.waiting, story.coordination, later)
    worlds.report(story.counted, "stuck", story.liaison, later, "Alto.", value=Decimal(70))
    worlds.accept(worlds.hand_in(story.counted, story.liaison, later), story.coordination, later)
    actions.decide_move(proposal=story.proposal, accept=True, actor=story.coordination, at=later)
    then = recall(story, at)
    _kept, _silent, counted, claimed, _stuck, moved, last = past.add_answerers(then.rows)
    assert_has(
        counted, code="in-progress", value=60, accepted_value=40, note="Van sesenta.", submitted_count=0, since=at
    )
    assert_has(claimed, code="claim", submitted_count=1, accepted_count=0, finished_on=TODAY)
    assert_has(moved, ends_on=date(2023, 12, 31), slippage=61)
    assert (last.ends_on, last.milestone.original_ends_on, last.answerers[0].institution) == (
        date(2024, 1, 31),
        None,
        story.culture,
    )
    assert then.evidence == [story.accepted, story.partial]
    assert_has(past.measure_together([then]), reported=Fraction(11, 28), verified=Fraction(3, 14))
    assert_has(then.verdict, kept=1, claimed=1, judged=("substantial",))
    history = queries.read_history([story.lab], at=later)
    assert_has(history.judge_at(at)[story.lab.pk], parts=then.verdict.parts, on=TODAY, judged=())
    assert history.judge_at(later)[story.lab.pk].kept == 2
    assert recall(story, later).rows[2].accepted_value == 70


def test_an_end_that_was_told_afterwards_is_a_claim_from_its_own_day_on(story):
    midnight = datetime(2023, 2, 20, 6, tzinfo=UTC)
    StatusChange.objects.filter(milestone=story.kept).update(is_claim=False)
    put(story.half, ends_on=date(2023, 2, 20))
    put(story.superseded, period=story.half)
    before, after = recall(story, midnight), recall(story, midnight + timedelta(hours=1))
    assert (before.rows[0].code, before.verdict.judged) == ("in-progress", ())
    assert_has(after.rows[0], code="claim", finished_on=date(2023, 2, 20), has_evidence=False)
    assert (after.verdict.judged, after.rows[5].milestone.begins_on) == (("not-started",), date(2023, 8, 1))


def test_a_returned_claim_was_no_report_and_a_disagreement_waited_until_its_answer(story, at):
    worlds.give_back(story.waiting, story.coordination, at)
    worlds.report(story.claimed, "in-progress", story.liaison, at + DAY)
    dispute, _token = talk.ask(story, story.lab, at, kind="dispute")
    talk.answer(dispute, story.liaison, at + DAY)
    moments = [recall(story, at + days * DAY) for days in (-1, 0, 1)]
    assert_has(moments[1].rows[3], code="not-started", is_confirmed=False, finished_on=None, returned_count=1)
    assert [one.verdict.is_disputed for one in moments] == [False, True, False]


def test_a_preview_takes_first_reports_as_claims(story, at):
    sheet, lab = queries.preview_verdicts([story.lab, story.sheet], {story.silent.pk: "finished"}, at=at)
    assert sheet.commitment == story.sheet
    assert_has(lab, kept=1, claimed=2, late=0)
    assert lab.by_milestone[story.silent.pk].is_reported
