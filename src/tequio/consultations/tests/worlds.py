"""Worlds for tests of calls, built by calling actions.

call = worlds.published(world, at, takes_proposals=True)   # open from that day, for thirty days
call = worlds.draft(world, at, title="…")
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.consultations import actions, policies, queries
from tequio.consultations.models import Consultation
from tequio.consultations.priorities import actions as priorities
from tequio.consultations.priorities.models import Ranking
from tequio.consultations.priorities.vocab import Factor
from tequio.people.tests.worlds import STRANGER
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires.actions import Given
from tequio.questionnaires.models import Response, Version
from tequio.record import queries as record

_TOPICS = [{"code": code, "label": code.capitalize()} for code in ("agua", "transporte", "cultura")]
SECTIONS = [
    {
        "title": "Tu colonia",
        "questions": [
            {"code": "tema", "kind": "single", "text": "¿Qué es lo más urgente?", "options": _TOPICS},
            {"code": "falta", "kind": "long", "text": "¿Qué falta?"},
            {"code": "mas", "kind": "long", "text": "¿Algo más?"},
        ],
    }
]


def call_values(world: SimpleNamespace, at: datetime, **more: Any) -> dict[str, Any]:
    """Return what a call says."""
    today = world.jurisdiction.day_of(at)
    return {
        "title": "¿Qué necesita tu colonia?",
        "purpose": "Elegir el tema del piloto.",
        "audience": "Quienes viven en el estado",
        "channels": ["web", "paper"],
        "directions": "En las bibliotecas públicas.",
        "opens_on": today,
        "closes_on": today + timedelta(days=30),
    } | more


def draft(world: SimpleNamespace, at: datetime, **more: Any) -> Consultation:
    """Write a call."""
    values = call_values(world, at, **more)
    return actions.WORKFLOW.draft(jurisdiction=world.jurisdiction, values=values, actor=world.coordination, at=at)


def published(world: SimpleNamespace, at: datetime, **more: Any) -> Consultation:
    """Write a call and publish it."""
    return actions.WORKFLOW.publish(item=draft(world, at, **more), actor=world.coordination, at=at)


def asking(world: SimpleNamespace, at: datetime, **more: Any) -> Consultation:
    """Publish a call that asks a topic to choose and two things in one's own words."""
    values = {"title": "Necesidades", "audience": "anybody", "asks_profile": True, "shows_results": True}
    survey = questionnaires.open_questionnaire(
        jurisdiction=world.jurisdiction, values=values, sections=SECTIONS, actor=world.coordination, at=at
    )
    return published(world, at, **{"questionnaire": survey, "invited": 200} | more)


def answer(
    world: SimpleNamespace, call: Consultation, at: datetime, topic: str = "agua", text: str = "", **more: Any
) -> Response:
    """Let somebody answer; with `channel="paper"`, the coordination types it in. `also` answers the last question."""
    given = {"tema": Given(choices=[topic]), "falta": Given(text=text), "mas": Given(text=more.pop("also", ""))}
    version, by = Version.objects.get(questionnaire=call.questionnaire_id), more.get("channel") and world.coordination
    return questionnaires.enter_response(version=version, given=given, actor=by or STRANGER, at=at, **more)


def conclude(world: SimpleNamespace, call: Consultation, at: datetime) -> Consultation:
    """Close a call if it is open, and publish its results."""
    by = {"consultation": call, "actor": world.coordination, "at": at}
    if policies.can_close_consultation(world.coordination, call, at):
        actions.close_consultation(reason="Ya respondieron.", **by)
    return actions.publish_results(conclusions="Falta agua.", decision="El piloto será del agua.", **by)


def ranking(world: SimpleNamespace, at: datetime, topics: Mapping[str, Sequence[int]], **weights: int) -> Ranking:
    """Write a ranking whose topics have these scores of feasibility, demand and data."""
    by = {"actor": world.coordination, "at": at}
    made = priorities.draft_ranking(
        jurisdiction=world.jurisdiction, title="Tema del piloto", purpose="Elegirlo.", weights=weights, **by
    )
    for title, given in topics.items():
        scores = {factor: (score, f"Razón de {factor}.") for factor, score in zip(Factor.values, given, strict=False)}
        priorities.save_topic(ranking=made, title=title, scores=scores, **by)
    return made


def read_facts(kind: str = "") -> list[dict[str, Any]]:
    """Return what the public facts say; only those of one kind of this room, if it is named."""
    found = (one for one in record.feed() if not kind or one.type == f"consultations.{kind}")
    return [json.loads(bytes(one.entry))["data"] for one in found]


def stand_results(world: SimpleNamespace, at: datetime) -> None:
    """Add to the standing world a call with results, one that lacks them, and rankings."""
    by = {"actor": world.coordination, "at": at}
    world.call_closed = published(world, at, title="Consulta cerrada")
    actions.close_consultation(consultation=world.call_closed, reason="Ya respondieron.", **by)
    call = asking(world, at, title="Consulta con resultados")
    answer(world, call, at, text="Falta agua por las tardes.")
    world.call_answer = queries.open_answers(call).get()
    actions.code_answers(consultation=call, found={world.call_answer.pk: ["Agua"]}, **by)
    actions.quote_answer(consultation=call, answer=world.call_answer, text="Falta agua", **by)
    world.call_need = actions.save_need(consultation=call, title="Luz", mechanism="gathering", stated=20, **by)
    world.call_concluded = conclude(world, call, at)
    world.ranking_draft = ranking(world, at, {"Aire": (5, 2, 5), "Rutas": (3, 4, 2)})
    world.ranking_topic = world.ranking_draft.candidates.first()
    made = ranking(world, at, {"Aire": (5, 2, 5)}, demand=2)
    (topic,) = priorities.bring_needs(ranking=made, needs=[world.call_need.public_id], **by)
    priorities.save_topic(ranking=made, topic=topic, title="Luz", scores=dict.fromkeys(Factor.values, (4, "Sí.")), **by)
    world.ranking = priorities.WORKFLOW.publish(item=made, **by)
