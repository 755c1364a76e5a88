"""Surveys that people answer, and a person before one."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from django.test import Client
from django.urls import reverse

from tequio.questionnaires import actions
from tequio.questionnaires.models import Response, Version
from tequio.questionnaires.tests import worlds

_OFTEN = [{"code": "daily", "label": "A diario"}, {"code": "weekly", "label": "Cada semana"}]
IF_PARK = {"code": "park", "op": "is", "value": "yes"}
SHORT = [
    {
        "title": "Tu colonia",
        "questions": [
            {"code": "park", "kind": "yes-no", "text": "¿Hay un parque cerca?", "is_required": True},
            {"code": "often", "kind": "single", "text": "¿Cuándo vas?", "options": _OFTEN, "shown_if": IF_PARK}
            | {"is_required": True},
            {"code": "years", "kind": "number", "text": "¿Cuántos años llevas aquí?"},
            {"code": "wish", "kind": "long", "text": "¿Qué le falta a tu colonia?"},
        ],
    }
]


def write_long(count: int = 200) -> list[dict[str, Any]]:
    """Return sections of twenty texts, q1 to q200. The second is asked only of whoever wrote "sí" in q1."""
    sections: list[dict[str, Any]] = []
    for first in range(1, count, 20):
        asked = [{"code": f"q{n}", "kind": "short", "text": f"Pregunta {n}"} for n in range(first, first + 20)]
        sections.append({"title": f"Parte {len(sections) + 1}", "questions": asked})
    sections[1]["shown_if"] = {"code": "q1", "op": "is", "value": "sí"}
    return sections


def open_survey(
    world: SimpleNamespace, at: datetime, sections: Any = SHORT, languages: Any = (), **values: Any
) -> Version:
    """Publish a questionnaire that anybody may answer."""
    made = actions.open_questionnaire(
        jurisdiction=world.jurisdiction,
        values={"title": "Cómo vives tu colonia", "audience": "anybody"} | values,
        sections=sections,
        languages=languages,
        actor=world.coordination,
        at=at,
    )
    return worlds.publish(made, world, at)


def give(**typed: Any) -> dict[str, actions.Given]:
    """Return what was typed as actions take it; lists for choices."""
    return {
        code: actions.Given(choices=one) if isinstance(one, list) else actions.Given(one) for code, one in typed.items()
    }


def type_sheet(version: Version, world: SimpleNamespace, at: datetime, name: str = "", **typed: Any) -> Response:
    """Type in a sheet of paper as coordination."""
    return actions.enter_response(
        version=version, given=give(**typed), channel="paper", name=name, actor=world.coordination, at=at
    )


def address_of(version: Version, name: str) -> str:
    """Return an address of a version's questionnaire."""
    asked = version.questionnaire
    return reverse(f"questionnaires:{name}", args=[asked.jurisdiction.slug, asked.public_id])


def begin(client: Client, version: Version, **more: str) -> str:
    """Read a survey's page, begin to answer, and return the private link."""
    client.get(address_of(version, "questionnaire"))
    return client.post(address_of(version, "start"), more)["Location"]


def read_kept(response: Response) -> dict[str, Any]:
    """Return what a response holds, by code."""
    return {one.question.code: one.answer_value for one in response.answers.all()}
