"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires.checks import Given
from tequio.tables.personal.tests import made_up
from tequio.tracking import actions
from tequio.tracking.errands import actions as errands
from tequio.tracking.evaluations import actions as evaluations
from tequio.tracking.formats import actions as formats
from tequio.tracking.queries import Span
from tequio.tracking.tests import worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add what became of the laboratory: evidence, formats, an assessment, dates, sessions and evaluations."""
    _add_evidence(world, at)
    _add_formats(world, at)
    _fill_format(world, at)
    _add_assessment(world, at)
    _add_periods(world, at)
    evaluations.link_gathering(commitment=world.lab, gathering=world.gathering, actor=world.coordination, at=at)
    _add_evaluations(world, at)
    asked = {"text": "Enviar la lista de convenios", "institutions": [world.institutions.participation]}
    world.errand = errands.ask_errand(milestone=world.milestone, **asked, actor=world.liaison, at=at)


def _add_evidence(world: SimpleNamespace, at: datetime) -> None:
    """Add a piece that was accepted, one that was withdrawn, and one that waits for its review."""
    finished = worlds.milestone(world.lab, "Reglas")
    world.accepted = worlds.hand_in(finished, world.liaison, at, kind="agreement", upload=worlds.text_file())
    worlds.accept(world.accepted, world.coordination, at)
    world.taken_back = worlds.hand_in(finished, world.liaison, at, kind="agreement")
    actions.withdraw_evidence(evidence=world.taken_back, actor=world.liaison, at=at)
    signed = worlds.text_file(f"Convenio con la persona de CURP {made_up.a_curp(1)}.\n")  # so it is private
    world.pending = worlds.hand_in(world.milestone, world.liaison, at, kind="agreement", upload=signed)


def _add_formats(world: SimpleNamespace, at: datetime) -> None:
    """Add a format in force, which two years owe, and another in draft."""
    by: dict[str, Any] = {"actor": world.coordination}
    before, day = at - timedelta(days=20), at.date()
    world.format = formats.open_format(plan=world.plan, at=before, **by)
    days = {"opens_on": day - timedelta(days=20), "closes_on": day - timedelta(days=7)}
    formats.propose_format(format=world.format, **days, at=before, **by)
    world.format = formats.approve_format(format=world.format, session="Segunda sesión", at=at, **by)
    world.draft_format = formats.open_format(plan=world.plan, at=at, **by)
    asked = {"format": world.format, "axes": [world.lab], "due_on": day}
    world.filled = formats.ask_format(**asked, label="2022", at=at, **by)[0]
    world.owed = formats.ask_format(**asked, label="2023", at=at, **by)[0]


def _fill_format(world: SimpleNamespace, at: datetime) -> None:
    """Send the format of the first year, with evidence of an indicator."""
    by: dict[str, Any] = {"actor": world.liaison, "at": at}
    questions = world.filled.response.version.questions.filter(is_required=True)
    given = {one.code: Given(text="7") for one in questions}
    questionnaires.save_answers(response=world.filled.response, given=given, **by)
    world.filled = formats.submit_format(filled=world.filled, **by)
    proof = {"kind": "report", "title": "Informe", "credit": "Cultura", "url": "https://nl.example/informe"}
    world.lost_proof = formats.prove_indicator(filled=world.filled, indicator="web", **proof | {"kind": "link"}, **by)
    formats.withdraw_proof(piece=world.lost_proof, **by)
    world.returned_proof = formats.prove_indicator(
        filled=world.filled, indicator="web", **proof | {"kind": "other"}, **by
    )
    formats.review_indicator(
        piece=world.returned_proof, decision="returned", reason="No abre.", actor=world.coordination, at=at
    )
    world.proof = formats.prove_indicator(filled=world.filled, indicator="web", **proof, **by)


def _add_assessment(world: SimpleNamespace, at: datetime) -> None:
    """Add an opinion of the monitoring body."""
    world.assessment = actions.assess_commitment(
        commitment=world.lab,
        track="society",
        completion="limited",
        explanation="Faltan convenios.",
        actor=world.monitoring,
        at=at,
    )


def _add_periods(world: SimpleNamespace, at: datetime) -> None:
    """Add proposed dates, an open period and two that closed."""
    by = {"actor": world.coordination, "at": at}
    leaf = world.slow = worlds.milestone(world.lab, "Inventario")
    world.proposal = actions.propose_move(
        milestone=leaf, start=leaf.start, end=date(2023, 9, 1), reason="Se amplió.", actor=world.liaison, at=at
    )
    halves = [((2022, 1, 1), (2022, 6, 30)), ((2022, 7, 1), (2022, 12, 31)), ((2023, 1, 1), (2023, 6, 10))]
    spans = [
        Span(str(first), date(*first), date(*last), date(*last), date(*last) + timedelta(days=1))
        for first, last in halves
    ]
    before = at - timedelta(days=365)  # so that the reports of all were due
    made = actions.lay_periods(plan=world.plan, spans=spans, actor=world.coordination, at=before)
    world.first_period, world.second_period, world.period = made
    for closed in (world.first_period, world.second_period):
        actions.close_period(period=closed, reason="Nadie reportó.", **by)


def _add_evaluations(world: SimpleNamespace, at: datetime) -> None:
    """Add an evaluation in each state."""
    by = {"actor": world.coordination, "at": at}
    day = at.date() - timedelta(days=3)
    world.evaluation_draft, world.evaluation_open, world.evaluation, unscored = (
        evaluations.draft_evaluation(
            commitment=world.lab,
            values={"title": "Evaluación", "thing": "El piloto", "starts_on": day, "ends_on": day},
            criteria=[{"name": "Utilidad"}],
            **by,
        )
        for _n in range(4)
    )
    world.evaluation_unscored = evaluations.WORKFLOW.publish(item=unscored, **by)
    for one in (world.evaluation_open, world.evaluation):
        evaluations.WORKFLOW.publish(item=one, **by)
        for who in (world.coordination, world.civil_society, world.monitoring):
            evaluations.score_evaluation(evaluation=one, scores={1: (4, "")}, actor=who, at=at)
    world.evaluation = evaluations.publish_evaluation(evaluation=world.evaluation, findings="Sirve.", **by)
