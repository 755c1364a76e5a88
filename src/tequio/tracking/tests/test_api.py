"""Programs read what was reported, each value under its own name."""

from __future__ import annotations

from decimal import Decimal

import pytest

from tequio.people.tests.rows import assert_has, put
from tequio.tracking.tests.checks import read_api, sha256

NOW = "2023-06-12T15:00:00Z"


def urns(name, **asked):
    return [one["urn"] for one in read_api(name, **asked)]


def test_milestones_say_how_they_stand_and_are_narrowed_by_status(story):
    kept, silent, counted, claimed, stuck, moved, _last = read_api("milestones", commitment=story.lab)
    assert_has(kept, commitment=story.lab.urn, plan=story.plan.urn, number="1.", title=story.kept.title)
    assert_has(kept, status="finished", began_on="2023-01-10", finished_on="2023-02-20", finished_at=NOW, since=NOW)
    assert_has(silent, is_late=True, is_late_unreported=True, is_confirmed=False, since=None)
    assert_has(counted, note="Van sesenta.", unit="personas", is_late=False, began_at=NOW, finished_at=None)
    assert [Decimal(counted[name]) for name in ("target", "value", "accepted_value")] == [80, 60, 40]
    assert_has(claimed, status="claim", finished_on=None, evidence={"submitted": 1, "accepted": 0, "returned": 0})
    assert_has(stuck, is_confirmed=True, evidence={"submitted": 0, "accepted": 0, "returned": 1})
    assert_has(moved, begins_on="2023-09-01", ends_on="2023-12-31", first_ends_on="2023-10-31")
    assert urns("milestones", status="stuck") == [story.stuck.urn]
    assert urns("milestones", commitment=story.lab, status="not-started") == [
        story.silent.urn,
        story.moved.urn,
        story.last.urn,
    ]


def test_evidence_and_changes_name_their_offices(story):
    assert urns("evidence") == [story.accepted.urn, story.partial.urn]
    (piece,) = read_api("evidence", milestone=story.kept)
    assert_has(piece, milestone=story.kept.urn, kind="agreement", title="Minuta de la mesa", credit="Unidad de Datos")
    assert_has(piece, institution=story.culture.urn, reviewer=story.coordination.office.urn, reviewed_at=NOW)
    assert_has(
        piece, dated_on="2023-02-15", file_url=story.accepted.url, is_shown=True, sha256=sha256(story.accepted.url)
    )
    _begun, claim, accepted = read_api("changes", milestone=story.kept)
    assert_has(
        claim,
        was="in-progress",
        status="claim",
        note="Firmadas.",
        happened_on="2023-02-20",
        institution=story.culture.urn,
    )
    assert_has(
        accepted, was="claim", status="finished", cause="acceptance", note="", office=story.coordination.office.urn
    )


def test_moves_and_proposals_keep_both_dates(story):
    (move,), (proposal,) = read_api("moves"), read_api("proposals", milestone=story.last)
    assert_has(
        move, was_begins_on="2023-08-01", begins_on="2023-09-01", ends_on="2023-12-31", first_ends_on="2023-10-31"
    )
    assert_has(move, days=61, reason="Se amplió.", reference="Acuerdo 4", office=story.coordination.office.urn)
    assert_has(proposal, begins_on="2023-11-01", ends_on="2024-03-31", state="waiting", institution=story.culture.urn)


def test_assessments_say_which_stands_and_periods_their_days(story):
    old, new = read_api("assessments")
    assert_has(old, is_current=False, reply=None)
    assert_has(
        new, is_current=True, track="society", completion="substantial", early_results="moderate", opened="major"
    )
    assert_has(new, explanation="Avanza.", references="Entrevistas", office=story.monitoring.office.urn)
    assert new["reply"] == {"at": NOW, "text": "Gracias.", "office": story.liaison.office.urn}
    assert_has(
        read_api("periods")[0],
        starts_on="2023-01-01",
        ends_on="2023-06-30",
        opens_on="2023-07-01",
        closes_on="2023-07-15",
        snapshot_url="",
    )
    put(story.plan, state="withdrawn")
    assert read_api("periods") == []


@pytest.mark.slow
def test_each_filter_narrows_its_list(story):
    put(story.evaluation, state="published")
    put(story.proof, state="accepted")
    for asked, names in (
        ({"plan": story.other_plan}, "evidence changes moves assessments periods evaluations occasions formats"),
        ({"commitment": story.sheet}, "moves proposals assessments evaluations filled-formats indicator-evidence"),
        ({"jurisdiction": story.abroad.jurisdiction}, "milestones"),
        ({"milestone": story.kept}, "moves"),
        ({"kind": "call"}, "evidence"),
        ({"kind": "meeting"}, "occasions"),
        ({"track": "irm"}, "assessments"),
    ):
        assert [name for name in names.split() if read_api(name, **asked)] == []
