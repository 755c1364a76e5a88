"""A pilot at each of its stages, upon the Nuevo León of plans. The citizen leads its team."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.lab.pilots import actions
from tequio.lab.pilots.models import Handover, Pilot, PilotReport
from tequio.lab.pilots.vocab import DAYS
from tequio.lab.tests import worlds, worlds_programme
from tequio.people.tests.kept import kept
from tequio.plans.tests import worlds as plans
from tequio.tracking.evaluations import actions as evaluations

PROTOTYPE = {
    "title": "Aguaviso",
    "problem": "Nadie avisa de los cortes.",
    "hypothesis": "Si avisamos, la gente juntará agua.",
    "sort": "service",
    "licence": "mit",
    "repository": "https://codigo.example/aguaviso",
}
EDITION = {
    "notes": "Un mensaje por colonia.",
    "link": "",
    "testers": "Vecinas",
    "count": 12,
    "feedback": "Llega tarde.",
    "response": "Sale la víspera.",
}
RESULTS = {
    "title": "Resultados del aviso",
    "results": "Tres de cada cuatro hogares juntaron agua.",
    "learnings": "El aviso también debe llegar en papel.",
    "adjustments": "Decir a qué hora vuelve el agua.",
}


@kept
def with_pilot(at: datetime) -> SimpleNamespace:
    """A plan, a team, and its pilot."""
    world = plans.nuevo_leon(at)
    world.lab_team = worlds_programme.make_team(world, at)
    world.pilot = open_pilot(world, at)
    return world


@kept
def with_offer(at: datetime) -> SimpleNamespace:
    """The same, evaluated and offered to the liaison's institution."""
    world = with_pilot(at)
    evaluate(world, at)
    world.handover = offer(world, at)
    return world


def open_pilot(world: SimpleNamespace, at: datetime, **more: Any) -> Any:
    """Publish a pilot that begins today, with thirty days for each stage."""
    today = world.jurisdiction.day_of(at)
    days = {name: today + timedelta(days=30 * number) for number, name in enumerate(DAYS)}
    words = {
        "title": "Avisos de cortes",
        "summary": "¿Cuándo se va el agua?",
        "plan": "Probar un aviso.",
        "why": "Urge.",
    }
    return worlds.publish(world, at, Pilot, **words | days | {"team": world.lab_team} | more)


def evaluate(world: SimpleNamespace, at: datetime, copied: tuple[str, ...] = ("civil-society", "academia")) -> None:
    """Publish its results, and what the government and some other sectors make of them."""
    by = {"actor": world.coordination, "at": at}
    if not hasattr(world, "pilot_report"):
        world.pilot_report = worlds.publish(world, at, PilotReport, pilot=world.pilot, **RESULTS)
    held = actions.evaluate_pilot(
        pilot=world.pilot, commitment=world.lab, criteria=["Sirve"], ends_on=at.date(), **by
    ).evaluation
    evaluations.score_evaluation(evaluation=held, scores={1: (5, "")}, **by)
    for score, sector in enumerate(copied, start=2):
        evaluations.copy_scores(evaluation=held, sector=sector, name=f"Grupo {score}", scores={1: (score, "")}, **by)
    evaluations.publish_evaluation(evaluation=held, findings="Sirve, con ajustes.", **by)
    world.pilot = Pilot.objects.get(pk=world.pilot.pk)


def offer(world: SimpleNamespace, at: datetime, to: Any = None) -> Any:
    """Offer it to an institution, which has ten days."""
    told = {"title": "Entrega del aviso", "summary": "Enviar los avisos.", "answer_by": at.date() + timedelta(days=10)}
    return worlds.publish(world, at, Handover, pilot=world.pilot, institution=to or world.institutions.culture, **told)
