"""A plan in which each milestone of the lab stands otherwise, beside an empty plan of another place."""

from __future__ import annotations

from datetime import date, datetime
from decimal import Decimal
from functools import partial
from types import SimpleNamespace

from tequio.gatherings.tests import worlds as meetings
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import DAY
from tequio.plans.models import ActionPlan
from tequio.tracking import actions, queries
from tequio.tracking.errands import actions as errands
from tequio.tracking.evaluations import actions as evaluations
from tequio.tracking.tests import worlds

TODAY = date(2023, 6, 12)
HALF = queries.Span("2023-1", date(2023, 1, 1), date(2023, 6, 30), date(2023, 7, 1), date(2023, 7, 15))
NEXT = queries.Span("2023-2", date(2023, 7, 1), date(2023, 12, 31), date(2024, 1, 1), date(2024, 1, 15))
PILOT = {"title": "Piloto", "thing": "El laboratorio", "starts_on": TODAY - DAY, "ends_on": TODAY}
STEPS = {
    "kept": "Reglas",  # due in February
    "silent": "Directorio",  # due in March: 73 days ago
    "counted": "Convenios",  # due in June; 60 of 80 are reported, 40 proven
    "claimed": "Inventario",  # due in June; its piece waits
    "stuck": "Repositorio",  # due in July; its piece was returned
    "moved": "Convocatoria",  # from October to December
    "last": "Informe",  # due in January; March is proposed
}


@kept
def under_way(at: datetime) -> SimpleNamespace:
    """Of the lab 11/28 is reported, 3/14 verified and 3/7 unknown; of the sheet nobody has said anything."""
    world = worlds.drafts(at)
    worlds.counted(worlds.milestone(world.lab, "Convenios"), "80")
    worlds.plans.publish(world, at)
    world.by, world.by_liaison = ({"actor": one, "at": at} for one in (world.coordination, world.liaison))
    world.culture, world.participation = world.institutions.culture, world.institutions.participation
    world.abroad = worlds.people.mexico(at)
    world.other_plan = ActionPlan.objects.create(
        jurisdiction=world.abroad.jurisdiction,
        name="Otro plan",
        start=world.plan.start,
        end=world.plan.end,
        state="published",
    )
    vars(world).update({name: worlds.milestone(world.lab, title) for name, title in STEPS.items()})
    _report(world, at)
    _move_dates(world)
    _judge(world, at)
    world.half, world.next = actions.lay_periods(plan=world.plan, spans=[HALF, NEXT], **world.by)
    world.filled = worlds.filled_format(world, at)
    world.format, world.proof = world.filled.format, worlds.prove(world.filled, world.liaison, at)
    world.errand = errands.ask_errand(
        milestone=world.counted,
        text="Enviar la lista",
        institutions=[world.participation],
        due_on=TODAY,
        **world.by_liaison,
    )
    for row in (world.moved, world.accepted, world.partial, world.returned, world.granted):
        row.refresh_from_db()
    return world


def _report(world: SimpleNamespace, at: datetime) -> None:
    by = world.liaison
    worlds.report(world.kept, "in-progress", by, at, happened_on=date(2023, 1, 10))
    world.accepted = worlds.hand_in(world.kept, by, at, "agreement", dated_on=date(2023, 2, 15))
    worlds.report(world.kept, "finished", by, at, "Firmadas.", happened_on=date(2023, 2, 20))
    worlds.accept(world.accepted, world.coordination, at)
    worlds.report(world.counted, "in-progress", by, at, "Van sesenta.", value=Decimal(60))
    world.partial = worlds.hand_in(world.counted, by, at, "agreement", value=Decimal(40))
    worlds.accept(world.partial, world.coordination, at)
    world.waiting = worlds.hand_in(world.claimed, by, at)
    worlds.report(world.claimed, "finished", by, at)
    worlds.report(world.stuck, "stuck", by, at, "Falta gente.")
    world.returned = worlds.hand_in(world.stuck, by, at, "link")
    worlds.give_back(world.returned, world.coordination, at)


def _move_dates(world: SimpleNamespace) -> None:
    propose = partial(actions.propose_move, reason="Se amplió.", reference="Acuerdo 4", **world.by_liaison)
    world.granted = propose(milestone=world.moved, start=date(2023, 9, 1), end=date(2023, 12, 1))
    actions.decide_move(proposal=world.granted, accept=True, **world.by)
    world.proposal = propose(milestone=world.last, start=world.last.start, end=date(2024, 3, 1))


def _judge(world: SimpleNamespace, at: datetime) -> None:
    assess = partial(actions.assess_commitment, commitment=world.lab, track="society", actor=world.monitoring, at=at)
    world.superseded = assess(completion="not-started", explanation="Nada.")
    world.assessment = assess(
        completion="substantial",
        explanation="Avanza.",
        references="Entrevistas",
        early_results="moderate",
        opened="major",
    )
    actions.answer_assessment(assessment=world.assessment, words="Gracias.", **world.by_liaison)
    criteria = [{"name": "Utilidad", "explanation": "Sirve."}]
    draft = evaluations.draft_evaluation(commitment=world.lab, values=PILOT, criteria=criteria, **world.by)
    world.evaluation = evaluations.WORKFLOW.publish(item=draft, **world.by)
    world.evaluator = evaluations.score_evaluation(
        evaluation=draft, scores={1: (4, "Se usa.")}, comment="Bien.", actor=world.monitoring, at=at
    )
    world.session = meetings.report(meetings.session(world, at, on=date(2023, 5, 12), precision="day"), world, at)
    evaluations.link_gathering(commitment=world.lab, gathering=world.session, **world.by)
