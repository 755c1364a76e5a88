"""A questionnaire with a ranking, a matrix, a scale and a location, conditions on them, and a second language."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.questionnaires import actions
from tequio.questionnaires.models import Version


def options(**labels: str) -> list[dict[str, str]]:
    """Options or rows, by their codes."""
    return [{"code": code, "label": label} for code, label in labels.items()]


def rule(code: str, op: str, value: Any = None) -> dict[str, Any]:
    """A leaf of a condition."""
    return {"code": code, "op": op} | ({} if value is None else {"value": value})


LANGUAGES = [{"code": "es", "name": "Español"}, {"code": "en", "name": "English"}]
SECTIONS: list[dict[str, Any]] = [
    {
        "code": "use",
        "title": "Tu uso de los datos",
        "questions": [
            {
                "code": "used",
                "kind": "yes-no",
                "text": "¿Has usado datos abiertos?",
                "is_required": True,
                "translations": {"en": {"text": "Have you used open data?"}},
            },
            {
                "code": "ease",
                "kind": "scale",
                "text": "¿Qué tan fácil fue?",
                "is_required": True,
                "options": [{"code": "1", "label": "Muy difícil"}, {"code": "5", "label": "Muy fácil"}],
                "shown_if": rule("used", "is", "yes"),
            },
            {"code": "why", "kind": "long", "text": "¿Qué falló?", "shown_if": rule("ease", "le", 2)},
            {
                "code": "topics",
                "kind": "ranking",
                "text": "Ordena los temas",
                "options": options(water="Agua", health="Salud", roads="Caminos"),
                "translations": {"en": {"text": "Rank the topics", "options": {"water": "Water"}}},
            },
        ],
    },
    {
        "code": "water",
        "title": "El agua",
        "shown_if": rule("topics", "has", "water"),
        "questions": [
            {
                "code": "service",
                "kind": "matrix",
                "text": "¿Cómo es el servicio?",
                "is_required": True,
                "rows": options(pressure="La presión", bills="Los recibos"),
                "options": options(bad="Mal", fair="Regular", good="Bien"),
            },
            {
                "code": "where",
                "kind": "location",
                "text": "¿Dónde falta?",
                "shown_if": rule("service", "has", "pressure:bad"),
            },
        ],
    },
]


def draft(world: SimpleNamespace, at: datetime, sections: Any = SECTIONS, languages: Any = LANGUAGES) -> Version:
    """Its first version, not published yet."""
    values = {"title": "Datos que hacen falta", "audience": "offices", "is_public": True}
    made = actions.open_questionnaire(
        jurisdiction=world.jurisdiction,
        values=values,
        sections=sections,
        languages=languages,
        actor=world.coordination,
        at=at,
    )
    return made.versions.get()
