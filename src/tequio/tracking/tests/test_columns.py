"""Each column of a download holds what its name says."""

from __future__ import annotations

import re
from datetime import date

from tequio.people.tests.rows import assert_has, put
from tequio.record import queries as record
from tequio.tracking import exports, queries, slots
from tequio.tracking.tests.checks import read_table


def test_a_milestone_has_its_days_numbers_and_pieces(story, at):
    kept, silent, counted, claimed, stuck, moved, *_rest = read_table("hitos", story)
    assert_has(
        kept, began_on=date(2023, 1, 10), finished_on=date(2023, 2, 20), finished_at=at, since=at, accepted_value=None
    )
    assert_has(kept, number="1.", group="Mesa de trabajo", counts_for=story.culture.name, plan_name=story.plan.name)
    assert_has(
        silent,
        is_late=True,
        days_late=73,
        is_late_unreported=True,
        is_confirmed=False,
        kinds_missing="directory; minutes",
    )
    assert_has(counted, target=80, value=60, accepted_value=40, unit="personas", evidence_accepted=1, began_at=at)
    assert_has(claimed, status="claim", kinds_missing="", kinds_unaccepted="report", evidence_submitted=1)
    assert_has(stuck, evidence_returned=1, evidence_submitted=0, evidence_accepted=0)
    assert_has(moved, ends_on=date(2023, 12, 31), original_ends_on=date(2023, 10, 31), slippage_days=61)
    (status,) = (one for one in exports.MILESTONE_FIELDS if one.name == "status")
    assert [status.tell(one) for one in (kept, silent, moved)] == ["", "Past its date, no report", "No report"]


def test_progress_has_what_each_step_adds(story):
    kept, silent, counted, claimed, *_rest, activity = read_table("avance", story)
    assert_has(kept, is_verified=True, is_claim=False, adds_unknown="0/1", target=None, accepted_value=None)
    assert_has(silent, is_known=False, adds_unknown="1/7")
    assert_has(counted, target=80, value=60, accepted_value=40, reported="3/4", verified="1/2")
    assert_has(counted, adds_reported="3/28", adds_verified="1/14", evidence=story.partial.public_id)
    assert_has(claimed, status="claim", is_claim=True, is_verified=False, reported="1/1", verified="0/1", evidence="")
    assert_has(activity, key_action_weight=25, key_action_share="1/4", milestone_share="1/6", share="1/24")


def test_plans_commitments_parties_and_pieces_have_theirs(story):
    put(story.stuck, end=date(2023, 5, 1))
    put(story.institutions.civil_society, is_listed=False)
    (plan,), (lab, sheet) = read_table("planes", story), read_table("compromisos", story)
    assert_has(plan, name=story.plan.name, starts_on=date(2022, 1, 1), ends_on=date(2024, 12, 31))
    assert_has(lab, outcome="late", steps=7, steps_kept=1, steps_late=2, steps_late_unreported=1, days_late=73)
    assert_has(
        lab, ends_on=date(2024, 6, 30), responsible=story.culture.name, is_late_unreported=False, text=story.lab.text
    )
    assert (sheet["is_late_unreported"], sheet["answer"][:24]) == (True, "It is not completed yet.")
    lead, unlisted, _name, of_step, *_rest = read_table("partes", story)
    assert_has(lead, institution=story.culture.urn, section="government", role="lead", milestone="")
    assert (unlisted["institution"], of_step["milestone"]) == ("", story.kept.public_id)
    first, second = read_table("evidencias", story)
    assert (first["evidence"], second["evidence"]) == (story.accepted.public_id, story.partial.public_id)
    for row, thing in ((plan, story.plan), (lab, story.lab), (of_step, story.kept)):
        assert thing.get_absolute_url() in row.values()


def test_changes_moves_and_sides_have_theirs(story, at):
    *_newer, counted, accepted, claim, _begun = read_table("cambios", story)
    assert_has(counted, value=60, note="Van sesenta.", institution=story.culture.name, at=at)
    assert_has(accepted, was="claim", status="finished", cause="acceptance")
    assert_has(claim, status="claim", happened_on=date(2023, 2, 20))
    (move,) = read_table("reprogramaciones", story)
    assert_has(
        move, was_begins_on=date(2023, 8, 1), was_ends_on=date(2023, 10, 31), original_ends_on=date(2023, 10, 31)
    )
    assert_has(
        move,
        begins_on=date(2023, 9, 1),
        ends_on=date(2023, 12, 31),
        days=61,
        reason="Se amplió.",
        reference="Acuerdo 4",
    )
    government, society, irm, of_sheet, *_rest = read_table("valoraciones", story)
    assert_has(government, completion="limited", is_computed=True, is_different=True)
    assert_has(society, completion="substantial", is_computed=False, early_results="moderate", opened="major")
    assert_has(society, explanation="Avanza.", references="Entrevistas", reply="Gracias.", reply_at=at, at=at)
    assert_has(irm, completion="", is_computed=False)
    assert_has(of_sheet, completion="no-evidence", is_different=False)


def test_workloads_alerts_and_the_queue_have_theirs(story, at):
    put(story.stuck, end=date(2023, 5, 1))
    found = queries.public_leaves(story.plan)
    rows = queries.leaves(found, at=at)
    loads = queries.workloads(rows, queries.plan_progress(story.plan).commitments, queries.responsible_of(found))
    most, culture = exports.workloads(loads)
    assert_has(most, milestones=14, mean_days=None, moved=0)
    assert_has(culture, finished=2, late=2, late_unreported=1, moved=1, without_evidence=4, without_report=3)
    assert_has(culture, reported_percent=39, verified_percent=21, on_time=2, mean_days=-13, told_later=1)
    assert loads[1].due_count == 4
    (alert,) = exports.alerts(queries.alerts_of([rows[5]], unlinked=[story.moved.pk]))
    assert_has(
        alert,
        milestone=story.moved.public_id,
        alert="broken-link",
        ends_on=date(2023, 12, 31),
        original_ends_on=date(2023, 10, 31),
    )
    (piece,) = exports.queue(queries.waiting_evidence(story.coordination))
    assert_has(piece, evidence=story.waiting.public_id, proves=story.claimed.title, milestone=story.claimed.title)
    assert_has(piece, commitment_title=story.lab.title, institution=story.culture.name)


def test_the_calendar_has_the_last_day_of_each_dated_milestone(story, at):
    put(story.last, end=None)
    calendar = exports.milestones_ics(story.lab, queries.leaves_of(story.lab, at=at), base_url="", at=at).decode()
    assert set(re.findall(r"DTSTART;VALUE=DATE:2023(\d+)", calendar)) == {"0228", "0331", "0630", "0731", "1231"}
    assert calendar.count(f"SEQUENCE:{record.entries_of(story.lab.urn)[0].stated.seq}") == 6


def test_the_official_form_and_the_summary_say_how_it_goes(story, at):
    words = {
        story.silent.pk: "Past its date, no report",
        story.claimed.pk: "Reported, not verified",
        story.last.pk: "Not started",
    }
    assert slots.leaf_states(words) == words
    *_head, figures, heading, late = slots.progress_blocks(story.lab, at)
    assert figures.text == (
        "1 of 7 milestones verified. The rest: 1 reported as finished, not verified, 1 past its date with no report,"
        " 2 pending, not overdue and 2 neither due nor reported on yet."
    )
    assert heading.text == "Past its date, no report:"
    assert late == slots.Items((story.silent.title,))
    put(story.lab, state="draft")
    assert slots.progress_blocks(story.lab, at) == []
    assert slots.leaf_states(words)[story.silent.pk] == "Not started"
