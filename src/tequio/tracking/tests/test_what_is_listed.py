"""Lists, files and desks leave out what is withdrawn, and what is of another plan or place."""

from __future__ import annotations

from datetime import date
from functools import partial
from types import SimpleNamespace

import pytest
from django.http import Http404

from tequio.people.tests.rows import DAY, put
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.tracking import cli, forms, queries
from tequio.tracking.crossings.queries import crossings, holdings
from tequio.tracking.errands.queries import errand_duties
from tequio.tracking.evaluations import queries as evaluations
from tequio.tracking.evaluations.exports import SCORES
from tequio.tracking.evaluations.queries.findable import findable_evaluations
from tequio.tracking.formats import queries as formats
from tequio.tracking.formats.forms import AskForm
from tequio.tracking.links.queries import links_of
from tequio.tracking.queries import moves, periods, word_page
from tequio.tracking.queries.findable import findable_evidence
from tequio.tracking.tests.checks import read_api, read_table
from tequio.tracking.tests.worlds_under_way import TODAY
from tequio.tracking.views.asked import commitment_of, milestone_of, plan_of


def answered(readers):
    return {name for name, read in readers.items() if read()}


def test_what_is_public_ends_with_its_commitment_and_with_its_plan(story, at):
    put(story.evaluation, state="published")
    put(story.proof, state="accepted")
    lists = (
        "changes",
        "evidence",
        "moves",
        "proposals",
        "assessments",
        "evaluations",
        "occasions",
        "filled-formats",
        "indicator-evidence",
    )
    readers = {name: partial(read_api, name) for name in lists} | {
        "to report": lambda: queries.answered_by(story.coordination),
        "own": lambda: queries.own_milestones(story.liaison),
        "to review": lambda: queries.review_queue(story.coordination),
        "to decide": lambda: moves.proposals_to_decide(story.coordination),
        "monitored": lambda: queries.evidence_visible_to(story.monitoring),
        "periods": lambda: periods.periods_due(
            story.culture.pk, on=date(2023, 7, 1), jurisdiction=story.jurisdiction.pk
        ),
        "errands": lambda: errand_duties(story.other_liaison, at),
        "links": lambda: links_of(story.plan),
        "goals": lambda: crossings.sdgs(story.jurisdiction).rows,
        "alerts": lambda: evaluations.owed_alerts(Commitment.objects.all(), at),
        "met for": lambda: evaluations.commitments_of_gathering(story.session, story.citizen),
        "followed": lambda: word_page.commitments_within([story.culture.urn])[story.culture.urn],
        "found pieces": lambda: list(findable_evidence().every()),
        "found evaluations": lambda: list(findable_evaluations().every()),
        "named formats": lambda: formats.resolve_formats([story.filled.urn]),
        "parties": lambda: read_table("partes", story),
    }
    assert answered(readers) == set(readers)
    for table in (Commitment, ActionPlan):
        table.objects.update(state="withdrawn")
        assert answered(readers) == set(), table
        table.objects.update(state="published")


def test_a_plan_holds_only_its_own_published_commitments(story, at):
    put(story.evaluation, state="published")
    put(story.lab, resources_assured="partly")
    plan, seen = story.plan, (story.plan, story.citizen, at)
    readers = {name: partial(read_table, name, story) for name in ("evidencias", "cambios", "reprogramaciones")} | {
        "steps": lambda: queries.public_leaves(plan),
        "counts": lambda: any(queries.counts_of_plan(plan, at=at).values()),
        "course": lambda: not queries.course_of(plan, at=at).is_empty,
        "glance": lambda: queries.glance_at_plans([plan], at=at)[0].verdicts,
        "moves": lambda: queries.plan_moves_aspect(*seen),
        "assessed": lambda: "assessed 1 commitment" in queries.plan_sides_aspect(*seen).sentence,
        "unassured": lambda: queries.unassured_aspect(*seen),
        "resources": lambda: holdings.resources(plan).rows,
        "risks": lambda: crossings.risks(plan).rows,
        "goals": lambda: crossings.sdgs(story.jurisdiction).rows,
        "links": lambda: links_of(plan),
        "axes": lambda: formats.axes_of(plan),
        "axes offered": lambda: AskForm(plan=plan).fields["axes"].queryset,
        "areas offered": lambda: "policy" in forms.CommitmentSearch({}, plan=plan).fields,
        "leads offered": lambda: forms.CommitmentSearch({}, plan=plan).fields["institution"].choices[1:],
        "scores": lambda: list(SCORES.read(story.jurisdiction, at)),
        "files": lambda: story.kept.public_id in cli.table_files(plan, at=at)["hitos.csv"],
    }
    assert answered(readers) == set(readers)
    Commitment.objects.update(state="withdrawn")
    assert answered(readers) == set()
    Commitment.objects.update(state="published", plan=story.other_plan)
    assert answered(readers) == set()


def test_the_search_finds_accepted_evidence_and_published_evaluations(story):
    pieces, reports = findable_evidence(), findable_evaluations()
    assert list(pieces.every()) == [story.accepted.urn, story.partial.urn]
    assert [one.title for one in pieces.read([story.accepted.urn, story.waiting.urn])] == ["Minuta de la mesa"]
    assert list(reports.read([story.evaluation.urn])) == []
    put(story.evaluation, state="published", findings="Sirve.")
    assert [one.text for one in reports.read([story.evaluation.urn])] == ["El laboratorio\nSirve.\nUtilidad"]
    for source, count in ((pieces, 4), (reports, 1)):
        above = (story.plan, story.lab, story.sheet, story.culture)
        assert [len(list(source.under(one.urn))) for one in above] == [count, count, 0, 0]


def test_what_is_late_is_unfinished_past_its_last_day_the_latest_first(story, at):
    def listed(which):
        return list(which(at=at, jurisdiction=story.jurisdiction).filter(commitment=story.lab))

    put(story.counted, end=TODAY, precision="day")
    put(story.stuck, end=TODAY - DAY, precision="day")
    put(story.moved, original_ends_on=TODAY)
    put(story.last, original_ends_on=TODAY - DAY)
    assert listed(queries.late_milestones) == [story.stuck, story.silent]
    assert listed(queries.overdue_milestones) == [story.last, story.stuck, story.silent]
    assert list(queries.milestones_without_evidence())[14:] == [story.silent, story.stuck, story.moved, story.last]
    assert queries.counts_of_plan(story.plan, at=at) == {"late_count": 14 + 2, "unproven_count": 14 + 4}


def test_commitments_are_narrowed_by_lead_status_and_resources(story):
    put(story.sheet, resources_assured="partly")
    for asked, expected in (
        ({"institution": story.culture.public_id}, [story.lab]),
        ({"status": "stuck"}, [story.lab]),
        ({"status": "incomplete"}, []),
        ({"status": "late"}, [story.sheet]),
        ({"resources": "unassured"}, [story.sheet]),
        ({"order": "end"}, [story.sheet, story.lab]),
        ({"q": "barrio juntas"}, [story.lab]),
    ):
        form = forms.CommitmentSearch(asked, plan=story.plan)
        assert list(form.narrow_commitments(Commitment.objects.all(), late=story.sheet.milestones.all())) == expected


def test_milestones_alerts_and_sides_are_narrowed_as_asked(story, at):
    search = partial(forms.MilestoneSearch, jurisdiction=story.jurisdiction, plans=ActionPlan.objects.all())
    assert list(search({}).fields["institution"].queryset) == [story.culture, story.participation]
    assert not search({}, jurisdiction=story.abroad.jurisdiction).fields["institution"].queryset
    for form, count in (
        (search({"institution": story.culture.public_id}), 7),
        (search({"plan": story.other_plan.public_id}), 0),
        (forms.OwnSearch({"status": "open"}), 14 + 5),
        (forms.OwnSearch({"status": "not-started"}), 14 + 3),
    ):
        assert form.narrow_milestones(Milestone.objects.all()).count() == count
    alerts = forms.AlertSearch({"severity": "high"}).narrow_alerts(
        queries.alerts_of(queries.leaves_of(story.lab, at=at))
    )
    assert [one.milestone for one in alerts] == [story.silent, story.stuck]
    lab, sheet = both = queries.tracks_of([story.lab, story.sheet], jurisdiction=story.jurisdiction)
    asked = ({}, {"show": "different"}, {"show": "alone"}, {"q": "DATOS"})
    assert [forms.TracksSearch(one).narrow_tracks(both) for one in asked] == [both, [lab], [sheet], [lab]]


def test_a_page_finds_only_what_its_reader_sees_in_its_own_place(story, client):
    here, elsewhere = story.jurisdiction, story.abroad.jurisdiction
    put(story.sheet, state="withdrawn")
    for name in ("hitos.csv", "ogp.csv"):
        table = client.get(story.plan.get_absolute_url() + name).text
        assert (story.lab.title in table, story.sheet.title in table) == (True, False)
    for state, actor, place in (
        ("published", story.citizen, elsewhere),
        ("published", story.coordination, elsewhere),
        ("withdrawn", story.citizen, here),
    ):
        put(story.plan, state=state)
        for find, thing in (
            (plan_of, story.plan),
            (commitment_of, story.lab),
            (milestone_of, story.kept),
        ):
            with pytest.raises(Http404):
                find(SimpleNamespace(actor=actor, jurisdiction=place), thing.public_id)
