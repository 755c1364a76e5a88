"""A period asks its reports of those who owe them, on its days, and keeps what was true when it closed."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal
from functools import partial

from django.urls import reverse
from django.utils import translation

from tequio.people.models import Institution
from tequio.people.tests.rows import DAY, assert_has, put
from tequio.plans.models import Commitment
from tequio.tracking import actions, queries
from tequio.tracking.forms.periods import SpanForm
from tequio.tracking.models import Period, PeriodReport
from tequio.tracking.queries import Span, past, periods
from tequio.tracking.tests import worlds
from tequio.tracking.tests.checks import last_fact, make_row, read_api, read_table, sha256
from tequio.tracking.tests.worlds_under_way import HALF, TODAY
from tests.refusals import denied, refused

OPENS, LAST = (datetime(2023, 7, day, 15, tzinfo=UTC) for day in (1, 15))


def send(story, at=LAST, why="Sin dinero.", **more):
    reasons = {one.public_id: why for one in (story.silent, story.counted, story.stuck)}
    return actions.send_report(**{"period": story.half, "reasons": reasons, "actor": story.liaison, "at": at} | more)


def test_a_reason_is_asked_of_what_should_have_begun_or_advances_little():
    of_hundred = partial(make_row, "in-progress", target=Decimal(100))
    asked = [
        make_row(),
        make_row(start=TODAY),
        make_row("stuck"),
        make_row("incomplete"),
        of_hundred(told={"value": 49}),
    ]
    asked += [
        make_row("in-progress", end=TODAY - DAY, original_ends_on=TODAY),
        make_row("in-progress", end=TODAY, original_ends_on=TODAY - DAY),
    ]
    spared = [
        make_row(start=TODAY + DAY),
        make_row("in-progress", end=TODAY),
        of_hundred(told={"value": 50}),
        make_row("finished"),
    ]
    assert [periods.needs_reason(row, Period(ends_on=TODAY)) for row in asked + spared] == [True] * 7 + [False] * 4


def test_only_public_bodies_that_exist_are_missed():
    bodies = [Institution(sector=one) for one in ("government", "autonomous", "oversight", "academia")]
    owed = [
        queries.Owed(one, [], None, {}, Period()) for one in (*bodies, Institution(sector="government", ended_on=TODAY))
    ]
    assert queries.missing_reports(owed) == owed[:3]


def test_periods_share_no_day_with_others_of_their_plan(story):
    lay, day = partial(actions.lay_periods, plan=story.plan, **story.by), date(2024, 1, 1)
    one_day = Span("x" * 80, day, day, day, day)
    assert_has(
        last_fact(story.plan, "periods-laid"),
        first="2023-01-01",
        last="2023-12-31",
        periods=[story.half.urn, story.next.urn],
    )
    for spans, words, field in (
        ([replace(one_day, name="x" * 81)], "short name", "name"),
        ([replace(one_day, starts_on=day - DAY)], "overlaps", "starts_on"),
        ([replace(one_day, starts_on=date(2022, 1, 1), ends_on=HALF.starts_on)], "overlaps", "starts_on"),
        ([one_day, replace(one_day, name="Otro")], "overlaps", "starts_on"),
        ([replace(one_day, ends_on=day + DAY)], "due after", "closes_on"),
        ([replace(one_day, opens_on=day + DAY)], "due after", "closes_on"),
    ):
        with refused(words, field):
            lay(spans=spans)
    lay(plan=story.other_plan, spans=[HALF], actor=story.abroad.coordination)
    (made,) = lay(spans=[one_day])
    assert list(queries.periods_of(story.plan)) == [story.half, story.next, made]


def test_suggestions_run_to_the_last_day_of_the_plan_and_skip_what_touches_a_period(story, at):
    put(story.plan, start=date(2022, 8, 10), end=date(2024, 4, 1), precision="day")
    put(story.half, starts_on=date(2022, 12, 31))
    put(story.next, ends_on=date(2024, 1, 1))
    first, last = queries.suggested_periods(story.plan, at, months=3)
    assert_has(first, starts_on=date(2022, 8, 10), ends_on=date(2022, 9, 30))
    assert_has(last, starts_on=date(2024, 4, 1), ends_on=date(2024, 4, 1), closes_on=date(2024, 4, 16))


def test_the_last_report_counts_and_is_late_only_after_the_last_day(story):
    with denied("not open"):
        send(story, OPENS - DAY)
    with refused("Give a reason for what has not started"):
        send(story, OPENS, why=" ")
    assert not PeriodReport.objects.exists()
    first = send(story, summary="Vamos.")
    assert_has(first, is_late=False, summary="Vamos.", person=story.liaison.user, institution=story.culture)
    assert send(story, summary="Vamos.") == first
    assert send(story) != first
    last = send(story, LAST + DAY, why="Lluvias.")
    assert_has(last_fact(story.plan, "period-reported"), is_late=True, reasons=3, first="2023-01-01", last="2023-06-30")
    assert (periods.reports_of(story.half), periods.reports_of(story.next)) == ({story.culture.pk: last}, {})
    assert [len(one) for one in queries.personal_judgements(story.liaison.user).values()] == [2, 0, 1, 3]
    assert not any(queries.personal_judgements(story.other_liaison.user).values())
    for of_others in ({"period": story.next}, {"institution": story.participation}):
        put(last, **of_others)
        assert_has(last := send(story, LAST + DAY, why="Lluvias."), period=story.half, institution=story.culture)


def test_the_desk_asks_from_the_opening_until_all_is_explained(story):
    def due(actor, at):
        return [(one.kind, one.due) for one in queries.period_duties(actor, at) if one.kind != "move"]

    asked = [("period", date(2023, 7, 15))]
    assert (due(story.liaison, OPENS - DAY), due(story.liaison, OPENS)) == ([], asked)
    assert (due(story.coordination, LAST), due(story.coordination, LAST + DAY)) == ([], [("close", None)])
    assert due(story.abroad.coordination, LAST + DAY) == []
    report = send(story)
    assert (due(story.liaison, LAST), due(story.other_liaison, LAST + DAY)) == ([], asked)
    report.reasons.filter(milestone=story.stuck).delete()
    assert due(story.liaison, LAST) == asked
    put(story.half, closed_at=LAST)
    assert due(story.liaison, LAST) == due(story.coordination, LAST + DAY) == []
    put(story.plan, state="withdrawn")
    assert not periods.periods_to_close(story.jurisdiction.pk, on=date(2025, 1, 1))


def test_a_snapshot_holds_figures_steps_reports_and_gaps(story):
    send(story, summary="Vamos.").reasons.filter(milestone=story.stuck).delete()
    close = partial(actions.close_period, period=story.half, reason="Venció.", actor=story.coordination, at=LAST + DAY)
    snapshot = close()
    assert_has(story.half, closed_at=LAST + DAY)
    assert_has(snapshot, reason="Venció.", sha256=sha256(snapshot.document))
    assert_has(last_fact(story.plan, "period-closed"), document=snapshot.sha256, why=sha256("Venció."))
    assert_has(body := snapshot.body, reported="11/56", verified="3/28", unknown="5/7", ends_on="2023-06-30")
    assert_has(
        body["commitments"][0],
        reported="11/28",
        verified="3/14",
        unknown="3/7",
        government="limited",
        society="substantial",
        irm=None,
    )
    assert [(one["summary"], one["is_late"]) for one in body["reports"]] == [("Vamos.", False)]
    assert_has(body["missing"][0], is_sent=True, unexplained=[story.stuck.public_id])
    assert_has(body["missing"][1], is_sent=False, institution=story.participation.urn)
    put(story.sheet, state="withdrawn")
    kept, silent, counted, claimed, _stuck, moved, _last = read_table("cortes", story)
    assert_has(kept, began_on="2023-01-10", finished_on="2023-02-20", evidence_accepted=1, period_ends_on=HALF.ends_on)
    assert_has(silent, is_late_unreported=True, reasons="Sin dinero.")
    assert_has(counted, is_late=True, days_late=16, is_late_unreported=False, value="60")
    assert_has(claimed, status="claim", evidence_submitted=1, evidence_accepted=0)
    assert_has(moved, starts_on="2023-09-01", ends_on="2023-12-31", original_ends_on="2023-10-31")
    assert read_api("periods")[0]["snapshot_sha256"] == snapshot.sha256
    for again in (close, partial(send, story)):
        with denied("is closed"):
            again()
    worlds.add_steps(story.lab, 1)
    worlds.report(story.silent, "in-progress", story.liaison, LAST + 2 * DAY, happened_on=TODAY)
    (then,) = past.recall_commitments([story.lab], at=LAST + DAY, closed=snapshot.period)
    assert (len(then.rows), then.rows[1].is_confirmed) == (7, False)


def test_without_gaps_it_closes_without_a_reason(story):
    Commitment.objects.update(state="withdrawn")
    actions.close_period(period=story.half, actor=story.coordination, at=LAST + DAY)
    assert_has(last_fact(story.plan, "period-closed"), missing=[], why=None)


def test_two_snapshots_differ_by_what_moved_came_or_went():
    step = {"title": "Paso", "status": "not-started", "value": None, "ends_on": "2023-06-30"}
    step |= {"is_late": False, "is_confirmed": False, "evidence_accepted": 0}
    whole = {"id": "c", "title": "Datos", "verified": "0/1", "government": "limited", "irm": None}

    def body(reported, society, **steps):
        return {
            "commitments": [whole | {"reported": reported, "society": society}],
            "milestones": [step | one | {"id": key} for key, one in steps.items()],
        }

    before = body("0/1", None, same={}, told={}, moved={}, gone={})
    after = body(
        "2/3", "limited", same={}, told={"is_confirmed": True}, moved={"ends_on": "2023-05-31", "is_late": True}, new={}
    )
    with translation.override("en"):
        found = queries.compare_snapshots(before, after)
        told, moved, gone, new = found.milestones
        assert [one[1:] for one in found.commitments[0].column_changes] == [("0 %", "67 %"), ("–", "Limited")]
        assert told.column_changes == [("Status", "No report", "Not started")]
        assert [one[1:] for one in moved.column_changes] == [
            ("No report", "Past its date, no report"),
            ("30/06/2023", "31/05/2023"),
        ]
    assert [(one.is_gone, one.is_new) for one in (moved, gone, new)] == [(False, False), (True, False), (False, True)]


def test_a_far_deadline_of_a_period_is_asked_about():
    typed = {"name": "Cierre", "starts_on": "2026-07-01", "ends_on": "2026-12-31", "opens_on": "2027-01-01"}
    far, earliest = typed | {"closes_on": "2027-12-01"}, date(2027, 1, 8)

    assert "334" in SpanForm(far, earliest=earliest).non_field_errors()[0]
    assert SpanForm(typed | {"closes_on": "2027-01-12"}, earliest=earliest).is_valid()
    sure = SpanForm(far | {"until_20271201": "on"}, earliest=earliest)
    assert (sure.is_valid(), sure.span.closes_on) == (True, date(2027, 12, 1))


def test_a_wrong_day_is_corrected_in_the_open_until_it_has_passed(story, client):
    by = {"period": story.half, "reason": "Se capturó mal.", "actor": story.coordination}
    due, later = story.half.closes_on, story.half.closes_on + 5 * DAY
    with denied("Only the coordination"):
        actions.correct_period(values={"name": "Otro"}, **by | {"actor": story.liaison}, at=OPENS)
    with refused("need their days", "closes_on"):
        actions.correct_period(values={"closes_on": due - 10 * DAY}, **by, at=OPENS)
    with refused("Say why", "reason"):
        actions.correct_period(values={"closes_on": later}, **by | {"reason": " "}, at=OPENS)

    period = actions.correct_period(values={"closes_on": later}, **by, at=OPENS)

    assert_has(period.corrections[0], closes_on=str(due), reason="Se capturó mal.", day="2023-07-01")
    assert_has(last_fact(story.plan, "period-corrected"), closes_on=str(later))
    url = reverse("tracking:period", args=["nl", story.plan.public_id, story.plan.slug, period.public_id])
    assert "al 15 de julio de 2023." in client.get(url).text
    assert not send(story, at=LAST + DAY).is_late
    with refused("has passed, so it stays", "closes_on"):
        actions.correct_period(values={"closes_on": later + 30 * DAY}, **by, at=LAST + 20 * DAY)
