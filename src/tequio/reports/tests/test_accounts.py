"""The report of a period tells that period, and only what everybody may see."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import translation

from tequio import reports
from tequio.agreements.tests import worlds_pacts
from tequio.catalogue.tests import worlds as catalogue
from tequio.contributions import actions as contributions
from tequio.contributions.tests import worlds as talk
from tequio.diagnostics.tests import worlds as diagnostics
from tequio.forum.followup import actions as followup
from tequio.forum.tests import worlds as forum
from tequio.forum.tests import worlds_floor
from tequio.gatherings.actions import WORKFLOW as GATHERING_WORKFLOW
from tequio.gatherings.tests import worlds as gatherings
from tequio.kit.days import keep_digits
from tequio.kit.part import every_part
from tequio.paper.writing import Picture, Table
from tequio.plans import actions as plans
from tequio.plans.models import Commitment
from tequio.plans.tests import worlds as planned
from tequio.reports.sections.accounts import SECTIONS
from tequio.reports.sections.telling import Figure, Gap, Scope, Subchapter
from tequio.reports.tests import worlds as written
from tequio.tracking import actions, queries
from tequio.tracking.queries.past import recall_commitments
from tequio.tracking.queries.snapshots import _describe_commitment, _describe_milestone
from tequio.tracking.tests import worlds

KINDS = ("axis", "study", "oversight", "self-assessment", "institution")
JULY, AUGUST = datetime(2023, 7, 20, 15, tzinfo=UTC), datetime(2023, 8, 21, 15, tzinfo=UTC)
HALF = queries.Span("Primer semestre", date(2023, 1, 1), date(2023, 6, 30), date(2023, 7, 1), date(2023, 7, 15))
SECOND = {"first": date(2023, 7, 1), "last": date(2023, 12, 31)}


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    made = worlds.nuevo_leon(at)
    translation.activate("en")
    made.half = Scope(made.jurisdiction, date(2024, 3, 1), HALF.starts_on, HALF.ends_on)
    made.of_plan = replace(made.half, plan=made.plan)
    made.of_axis = replace(made.of_plan, commitment=made.lab)
    made.of_body = replace(made.half, institution=made.institutions.culture)
    return made


@keep_digits  # as a report collects them
def tell(section: str, scope: Scope) -> list[Any]:
    return list(SECTIONS[section](scope))


def figures(section: str, scope: Scope) -> dict[str, str]:
    told = tell(section, scope)
    return {one.key: one.value.replace("\xa0", "") for one in told if isinstance(one, Figure)}


def printed(section: str, scope: Scope) -> str:
    return repr([one for one in tell(section, scope) if not isinstance(one, Gap)])


def rows_of(section: str, scope: Scope) -> dict[str, tuple[str, ...]]:
    return {row[0]: row[1:] for one in tell(section, scope) if isinstance(one, Table) for row in one.rows}


def sections_of(kind: str) -> list[str]:
    outline = json.loads((Path(reports.__file__).parent / "data" / f"{kind}.outline.json").read_text())
    return [one["section"] for one in outline["chapters"] if "section" in one]


def close_half(world: SimpleNamespace, at: datetime) -> Any:
    (period,) = actions.lay_periods(plan=world.plan, spans=[HALF], actor=world.coordination, at=at)
    actions.close_period(period=period, reason="Se avisó dos veces.", actor=world.coordination, at=JULY)
    return queries.periods_of(world.plan).get()


def move(world: SimpleNamespace, title: str, end: date, at: datetime) -> None:
    leaf = worlds.milestone(world.lab, title)
    plans.move_milestone(milestone=leaf, start=leaf.start, end=end, reason="Llovió.", actor=world.coordination, at=at)


@pytest.mark.slow
@pytest.mark.postgres
def test_what_happens_after_a_period_changes_nothing_of_its_reports(world: SimpleNamespace, at: datetime) -> None:
    worlds.finish(worlds.milestone(world.lab, "Reglas"), world.liaison, world.coordination, at)
    claimed = worlds.milestone(world.lab, "Inventario")
    piece = worlds.hand_in(claimed, world.liaison, at)
    worlds.report(claimed, "finished", world.liaison, at)
    worlds.report(worlds.milestone(world.lab, "Convenios"), "stuck", world.liaison, at, "Falta una firma.")
    move(world, "Directorio", date(2023, 5, 1), at)
    scopes = {"axis": world.of_axis, "oversight": world.half, "self-assessment": world.of_plan}
    asked = [
        (name, one) for kind, one in (scopes | {"institution": world.of_body}).items() for name in sections_of(kind)
    ]
    before = [tell(*one) for one in asked]

    worlds.accept(piece, world.coordination, JULY)
    worlds.finish(worlds.milestone(world.lab, "Convenios"), world.liaison, world.coordination, JULY)
    move(world, "Directorio", date(2023, 12, 1), JULY)
    move(world, "Repositorio", date(2023, 12, 1), JULY)
    said = {"track": "society", "completion": "limited", "explanation": "Falta mucho."}
    actions.assess_commitment(commitment=world.lab, **said, actor=world.monitoring, at=JULY)

    assert [tell(*one) for one in asked] == before
    key = world.lab.public_id
    assert figures("axis_progress", world.of_axis) == {
        f"{key}-verified": "14%",
        f"{key}-reported": "29%",
        f"{key}-unreported": "1",
        f"{key}-late": "1",  # one of them was due on the period's last day
    }
    assert rows_of("axis_progress", world.of_axis)["Convenios con aliadas"][1:] == (
        "Stuck\nOverdue",
        "Falta una firma.",
    )
    assert rows_of("plan_moves", world.of_plan).popitem()[1][:3] == ("31/03/2023", "31/05/2023", "Llovió.")
    assert figures("axis_progress", replace(world.of_axis, **SECOND))[f"{key}-verified"] == "43%"
    assert rows_of("plan_voices", replace(world.of_plan, **SECOND))[f"1. {world.lab}"][1] == "Limited"
    assert world.institutions.culture.name in rows_of("place_late", world.half)["Convenios con aliadas"][0]
    assert figures("institution_word", world.of_body) == {
        "steps": "7",
        "kept": "1",
        "late": "1",
        "unreported": "1",
        "unproven": "5",
    }
    assert figures("institution_kept", replace(world.of_body, **SECOND)) == {"kept": "2", "pieces": "2"}


def test_what_is_told_later_of_a_day_in_the_period_is_reported_and_not_verified(world: SimpleNamespace) -> None:
    for title, day in (("Inventario", date(2023, 6, 30)), ("Informe", date(2023, 7, 1))):
        leaf = worlds.milestone(world.lab, title)
        piece = worlds.hand_in(leaf, world.liaison, JULY, kind=queries.evidence_lacking(leaf)[0])
        worlds.accept(piece, world.coordination, JULY)
        worlds.report(leaf, "finished", world.liaison, JULY, happened_on=day)

    assert list(figures("axis_progress", world.of_axis).values())[:2] == ["0%", "14%"]


@pytest.mark.slow
def test_a_closed_period_is_told_as_its_snapshot_froze_it(world: SimpleNamespace, at: datetime) -> None:
    counted = worlds.counted(worlds.milestone(world.lab, "Inventario"), "10", at=at)
    worlds.report(counted, "in-progress", world.liaison, at, value=Decimal(6))
    worlds.accept(worlds.hand_in(counted, world.liaison, at, value=Decimal(4)), world.coordination, at)
    undone = worlds.milestone(world.lab, "Convenios")
    piece = worlds.hand_in(undone, world.liaison, at, kind="agreement")
    worlds.report(undone, "finished", world.liaison, at)
    worlds.give_back(piece, world.coordination, at)
    worlds.finish(worlds.milestone(world.lab, "Reglas"), world.liaison, world.coordination, JULY)
    period = close_half(world, at)

    worlds.accept(worlds.hand_in(counted, world.liaison, AUGUST, value=Decimal(6)), world.coordination, AUGUST)
    worlds.report(undone, "in-progress", world.liaison, AUGUST, happened_on=date(2023, 6, 1))
    move(world, "Convenios", date(2023, 12, 1), AUGUST)
    worlds.add_steps(world.lab, 2)
    plans.publish_commitment(commitment=planned.lab(world, world.plan, at, "Otro"), actor=world.coordination, at=AUGUST)

    recalled = recall_commitments(Commitment.objects.filter(plan=world.plan), at=JULY, closed=period)
    frozen = period.snapshot.body
    assert [_describe_commitment(one.tracks) for one in recalled] == frozen["commitments"]
    assert [_describe_milestone(row, []) for one in recalled for row in one.rows] == frozen["milestones"]
    assert "20 July 2023, when the period “Primer semestre” was closed" in printed("plan_summary", world.of_plan)
    assert rows_of("plan_summary", world.of_plan)[world.institutions.culture.name] == ("No report",)
    assert list(figures("plan_bands", world.of_plan).values()) == ["10% (2, 0, 0, 0, 0)", "11% (2, 0, 0, 0, 0)"]
    parts = [one.key for one in tell("plan_commitments", world.of_plan) if isinstance(one, Subchapter)]
    assert parts == [world.lab.public_id, world.sheet.public_id]


def test_an_axis_tells_its_answers_its_accepted_evidence_and_what_lacks(world: SimpleNamespace, at: datetime) -> None:
    filled = worlds.filled_format(world, at)
    worlds.prove(filled, world.liaison, at, title="Lista reservada")
    worlds.hand_in(worlds.milestone(world.lab, "Inventario"), world.liaison, at, title="Minuta reservada")

    told = printed("axis_formats", world.of_axis)
    assert figures("axis_formats", world.of_axis)[f"{filled.public_id}-datasets-count"].startswith("7")
    assert filled.response.sha256 in told
    assert "is awaiting review" in told
    assert "reservada" not in told + printed("axis_progress", world.of_axis)
    assert "has no evidence" in printed("axis_missing", world.of_axis)
    assert "de la mesa” is past its date (28 February 2023), no report" in printed("axis_missing", world.of_axis)
    later = replace(world.of_axis, **SECOND)
    assert "No indicator format" in printed("axis_formats", later)
    assert "“2023-1”, due on 12/06/2023, lies outside" in repr(tell("axis_formats", later))


@pytest.mark.slow
def test_a_study_tells_what_was_found_only_once_that_is_published(world: SimpleNamespace, at: datetime) -> None:
    area = diagnostics.asking(world, at)
    diagnostics.answer(area.recipients.all()[0], at)
    scope = Scope(world.jurisdiction, at.date(), diagnosis=area.diagnosis)

    def whole() -> str:
        return "".join(printed(name, scope) for name in sections_of("study"))

    assert figures("study_participants", scope) == {"answered": "1", "asked": "4", "rate": "25%"}
    assert not any(words in whole() for words in ("Marco jurídico", "Sueldos", "@"))
    diagnostics.publish(world, area.diagnosis, at)
    assert all(words in whole() for words in ("Marco jurídico", "Falta tiempo", "Capacitar cada año"))
    assert rows_of("study_findings", scope)
    assert any(isinstance(one, Picture) and "Sueldos: 1" in one.alt for one in tell("study_findings", scope))
    assert not tell("study_scope", replace(scope, diagnosis=diagnostics.draft(world, at)))


@pytest.mark.slow
@pytest.mark.postgres
def test_meetings_and_agreements_are_told_as_they_stood(world: SimpleNamespace, at: datetime) -> None:
    owed = {"responsible": world.institutions.culture, "due_on": HALF.ends_on}
    agreement = worlds_floor.held(forum.secretariat(world, at), at, **owed).agreements.get()
    followup.report_agreement(agreement=agreement, kind="reported", text="Hecho.", actor=world.liaison, at=JULY)
    gatherings.report(gatherings.session(world, at, on=date(2023, 5, 1)), world, at)
    gatherings.session(world, at, on=date(2023, 5, 1), title="Borrador reservado")

    assert figures("period_sessions", world.half) == {"sessions": "1", "agreements": "1"}
    assert figures("place_late", world.half)["agreements"] == "1"
    assert rows_of("institution_agreements", world.of_body).popitem()[1][-1] == "Pending\nOverdue"
    assert rows_of("institution_agreements", replace(world.of_body, **SECOND)).popitem()[1][-1].startswith("Reported")
    assert figures("period_gatherings", world.half) == {"gatherings": "1", "people": "10"}
    assert "reservado" not in repr(tell("period_gatherings", world.half))
    assert "achievement 3" in printed("period_lessons", world.half)
    assert "last met on 12/06/2023" in printed("period_requirements", world.half)
    assert not tell("period_lessons", replace(world.half, **SECOND))

    world.jurisdiction.unused_parts = [one.code for one in every_part()]
    world.jurisdiction.save()
    world.jurisdiction.refresh_from_db()
    for name in ("period_sessions", "period_gatherings", "period_lessons", "institution_agreements"):
        assert not tell(name, world.of_body)
    assert figures("place_late", world.half)["agreements"] == "0"
    assert "last met" not in printed("period_requirements", world.half)


@pytest.mark.slow
def test_an_institution_counts_its_answers_and_its_data(world: SimpleNamespace, at: datetime) -> None:
    said = {"thing": world.lab.urn, "jurisdiction": world.jurisdiction, "kind": "question", "actor": worlds.STRANGER}
    asked = [contributions.submit_contribution(text=f"¿Duda {n}?", **said, at=at)[0] for n in range(3)]
    talk.answer(asked[0], world.liaison, at)
    talk.answer(asked[1], world.liaison, AUGUST)
    dataset = catalogue.published(world, JULY)
    worlds_pacts.approve(world, JULY)
    worlds_pacts.enact(world, JULY)
    later = replace(world.of_body, **SECOND)

    assert list(figures("institution_questions", world.of_body).values())[:3] == ["1", "1", "2"]
    assert figures("institution_questions", later) == {"answered": "1", "in-time": "0", "waiting": "1", "overdue": "1"}
    assert "Duda" not in printed("institution_questions", later)
    assert figures("institution_datasets", world.of_body) == {"datasets": "0", "versions": "0"}
    assert dataset.title in printed("institution_datasets", later)
    assert rows_of("institution_datasets", later)["Visitas"][-1] == "Not delivered"


@pytest.mark.slow
def test_more_commitments_cost_no_more_queries_and_drafts_are_not_told(world: SimpleNamespace, at: datetime) -> None:
    scopes = {"oversight": world.half, "self-assessment": world.of_plan, "institution": world.of_body}

    def add_commitment(title: str) -> None:
        made = planned.lab(world, world.plan, at, title)
        world.lab = plans.publish_commitment(commitment=made, actor=world.coordination, at=at)
        worlds.finish(worlds.milestone(made, "Reglas"), world.liaison, world.coordination, at)
        worlds.report(worlds.milestone(made, "Convenios"), "in-progress", world.liaison, JULY)
        move(world, "Directorio", date(2023, 5, 1), at)
        said = {"track": "society", "completion": "limited", "explanation": "Falta mucho."}
        actions.assess_commitment(commitment=world.lab, **said, actor=world.monitoring, at=at)

    def count_queries() -> tuple[dict[str, int], str]:
        counts, everything = {}, ""
        for kind, scope in scopes.items():
            for name in sections_of(kind):
                with CaptureQueriesContext(connection) as caught:
                    told = tell(name, scope)
                keys = [one.key for one in told if isinstance(one, Figure)]
                assert len(keys) == len(set(keys))
                counts[name], everything = len(caught), everything + repr(told)
        return counts, everything

    add_commitment("Tercero")
    few, _told = count_queries()
    add_commitment("Cuarto")
    planned.lab(world, world.plan, at, "Borrador reservado")
    more, told = count_queries()

    assert more == few
    assert "Cuarto" in told
    assert "reservado" not in told


@pytest.mark.slow
@pytest.mark.postgres
def test_each_kind_is_published_and_printed_in_spanish(world: SimpleNamespace, at: datetime) -> None:
    area = diagnostics.asking(world, at)
    diagnostics.answer(area.recipients.all()[0], at)
    worlds.filled_format(world, at)
    expected = {
        "axis": (world.lab, "envió este formato el 12 de junio de 2023"),
        "study": (diagnostics.publish(world, area.diagnosis, at), "Capacitar cada año."),
        "oversight": (None, "Ninguno de sus 2 compromisos cuenta como cumplido."),
        "self-assessment": (world.plan, "Las tres valoraciones"),
        "institution": (world.institutions.culture, "Es responsable de 7 pasos"),
    }

    for kind, (about, words) in expected.items():
        report = written.begin(world, JULY, kind, about=about, first_on=HALF.starts_on, last_on=HALF.ends_on)
        assert words in written.read_pdf(written.draft_file(written.publish(world, report, JULY)))


def test_the_templates_name_every_section_and_no_other() -> None:
    assert {name for kind in KINDS for name in sections_of(kind)} == set(SECTIONS)


@pytest.mark.parametrize(
    ("on", "precision", "when"), [(date(2023, 12, 1), "month", "December 2023"), (date(2023, 1, 1), "year", "2023")]
)
def test_a_gathering_without_a_known_day_is_of_each_period_in_which_it_may_have_been(
    world: SimpleNamespace, on: date, precision: str, when: str
) -> None:
    at = datetime(2024, 2, 1, 15, tzinfo=UTC)
    gatherings.report(gatherings.session(world, at, on=on, precision=precision), world, at)
    inside = replace(world.half, first=date(2023, 12, 2), last=date(2023, 12, 28))
    after = replace(world.half, first=date(2024, 1, 1), last=date(2024, 1, 31))

    assert list(rows_of("period_gatherings", inside)) == [when]
    assert "may belong to another period" in printed("period_gatherings", inside)
    assert "another period" not in printed("period_gatherings", replace(inside, first=on, last=date(2023, 12, 31)))
    assert "achievement 3" in printed("period_lessons", inside)
    assert not rows_of("period_gatherings", after)
    assert not tell("period_lessons", after)


def test_a_gathering_lacks_no_report_while_its_month_lasts(world: SimpleNamespace, at: datetime) -> None:
    GATHERING_WORKFLOW.publish(item=gatherings.session(world, at), actor=world.coordination, at=at)

    for today, lacks in ((date(2023, 12, 5), False), (date(2024, 1, 1), True)):
        told = tell("period_gatherings", replace(world.half, today=today, **SECOND))
        assert any(isinstance(one, Gap) for one in told) is lacks


@pytest.mark.slow
@pytest.mark.postgres
def test_a_date_that_moved_before_the_period_was_closed_is_told_once(world: SimpleNamespace, at: datetime) -> None:
    move(world, "Directorio", date(2023, 12, 1), datetime(2023, 7, 10, 15, tzinfo=UTC))
    close_half(world, at)

    assert figures("plan_moves", world.of_plan) == {"moves": "0"}
    assert figures("plan_moves", replace(world.of_plan, **SECOND)) == {"moves": "1"}
    after = replace(world.of_plan, first=date(2023, 8, 1), last=SECOND["last"])
    assert "Dates that were moved before this period: 1." in printed("plan_moves", after)
