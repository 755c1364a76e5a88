"""Surveys with many answers, for the tests and the benchmark of results.

version = worlds_results.survey(world, at)
worlds_results.crowd(version, at, [{"need": "water", "trust": 4}] * 12)   # in bulk, as people
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

from tequio.questionnaires.models import Answer, Question, Response, Version
from tequio.questionnaires.tests import worlds


def list_options(**labels: str) -> list[dict[str, str]]:
    """Return options, or the rows of a matrix."""
    return [{"code": code, "label": label} for code, label in labels.items()]


NEEDS = list_options(water="Agua", bus="Transporte", parks="Parques")
QUESTIONS: list[dict[str, Any]] = [
    {"code": "need", "kind": "single", "text": "¿Qué te hace más falta?", "options": NEEDS, "has_other": True},
    {"code": "used", "kind": "multiple", "text": "¿Qué usaste este mes?", "options": NEEDS},
    {"code": "asked", "kind": "yes-no", "text": "¿Has pedido información?"},
    {
        "code": "trust",
        "kind": "scale",
        "text": "¿Cuánto confías?",
        "options": list_options(**{"1": "Nada", "5": "Mucho"}),
    },
    {"code": "order", "kind": "ranking", "text": "Ordénalas por urgencia", "options": NEEDS},
    {
        "code": "state",
        "kind": "matrix",
        "text": "¿Cómo están?",
        "options": list_options(good="Bien", bad="Mal"),
        "rows": NEEDS[:2],
    },
    {"code": "age", "kind": "number", "text": "¿Qué edad tienes?", "unit": "años"},
    {"code": "day", "kind": "date", "text": "¿Cuándo fue?"},
    {"code": "where", "kind": "location", "text": "¿Dónde?"},
    {"code": "why", "kind": "long", "text": "¿Por qué?"},
]


def survey(world: SimpleNamespace, at: datetime, questions: Any = QUESTIONS, **values: Any) -> Version:
    """An open survey of people whose results are shown, with a question of each kind unless told otherwise."""
    said = {"title": "Lo que hace falta", "audience": "anybody", "is_public": False, "shows_results": True} | values
    made = worlds.questionnaire(world, at, sections=[{"title": "Tu colonia", "questions": questions}], **said)
    return worlds.publish(made, world, at)


def crowd(version: Version, at: datetime, people: Iterable[Mapping[str, Any]], **columns: Any) -> list[Response]:
    """Write what some people sent, each as values by code; `columns` are those of every response."""
    asked, said = {one.code: one for one in version.questions.all()}, list(people)
    sent = {"version": version, "state": "submitted", "started_at": at, "submitted_at": at, **columns}
    made = Response.objects.bulk_create(Response(**sent) for _one in said)
    Answer.objects.bulk_create(
        Answer(response=response, question=asked[code], **choose_column(asked[code], value))
        for response, values in zip(made, said, strict=True)
        for code, value in values.items()
    )
    return made


def choose_column(question: Question, value: Any) -> dict[str, Any]:
    """Return a value in the column of its type."""
    if question.kind == "single":
        return {"choices": [value]}
    columns: dict[type, str] = {list: "choices", bool: "flag", date: "on", str: "text"}
    return {columns.get(type(value), "number"): value}
