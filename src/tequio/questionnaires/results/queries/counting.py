"""Responses as counts: JSON that adds up, and whose size does not grow with their number.

    {"responses": 40, "paper": 6, "heard": {…}, "questions": {"colour single": {"#": 38, "red": 21, "blue": 17}}}

Equal answers are grouped as they are read; each group falls into cells that never depend on what others answered.
"""

from __future__ import annotations

import json
import math
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from decimal import Decimal
from itertools import islice
from typing import Any

from django.db.models import Case, Count, F, Q, QuerySet, TextField, Value, When
from django.db.models.functions import Cast

from tequio.people.queries import count_heard
from tequio.questionnaires.models import Answer, Question, Questionnaire, Response, Version
from tequio.questionnaires.results.vocab import ANSWERED, AT_ONCE, IN_WORDS, MOST_CELLS, REST, SUM
from tequio.questionnaires.vocab import CHOICES, DATES, MOST_DECIMALS, NUMBERS, POINT, Channel, Kind

Counts = dict[str, Any]
OPEN_ENDED = frozenset({*NUMBERS, *DATES, Kind.LOCATION})


def standing_responses(questionnaire: Questionnaire) -> QuerySet[Response]:
    """Return the responses that count and still have their answers."""
    versions = Version.objects.filter(questionnaire=questionnaire)
    return Response.objects.filter(version__in=versions, erased_at=None).only_submitted().order_by()


def published_questions(questionnaire: Questionnaire) -> list[Question]:
    """Return the questions of all published versions, the newest version first."""
    found = Question.objects.filter(version__questionnaire=questionnaire, version__published_at__isnull=False)
    order = ("-version__number", "section__order", "section", "order", "pk")
    return list(found.select_related("section").annotate(edition=F("version__number")).order_by(*order))


def name_question(question: Question) -> str:
    """Return what questions share whose answers add up: a code, a kind, and whatever gives a value its meaning."""
    meaning: list[Any] = []
    if question.kind == Kind.SCALE:
        meaning = [question.points[0], question.points[-1]]
    elif question.kind == Kind.RANKING:
        meaning = [question.places, *sorted(question.labels)]
    elif question.kind in NUMBERS:
        meaning = [question.unit]
    return " ".join(map(str, [question.code, question.kind, *meaning]))


def count_responses(questionnaire: Questionnaire, responses: QuerySet[Response]) -> Counts:
    """Count some responses to a questionnaire, in four queries."""
    asked = {one.pk: (one, name_question(one)) for one in published_questions(questionnaire)}
    located = [key for key, (one, _name) in asked.items() if one.kind == Kind.LOCATION]
    answers = Answer.objects.filter(response__in=responses.order_by().values("pk")).order_by()
    where = Case(When(question__in=located, then="text"), default=Value(""), output_field=TextField())
    as_text = (Cast(one, TextField()) for one in ("number", "on", "choices"))
    tables: dict[str, Counter[str]] = defaultdict(Counter)
    for (key, *value), people in _group_alike(answers.values_list("question", "flag", *as_text, where).iterator()):
        question, name = asked[key]
        cells = tables[name]
        cells[ANSWERED] += people
        for cell, weight in _find_cells(question, *value):
            is_one_too_many = question.kind in OPEN_ENDED and cell not in cells and len(cells) > MOST_CELLS
            cells[REST if is_one_too_many else cell] += people * weight
    sums = responses.aggregate(responses=Count("pk"), paper=Count("pk", filter=Q(channel=Channel.PAPER)))
    return sums | {"heard": count_heard(responses), "questions": {name: dict(one) for name, one in tables.items()}}


def add_counts(one: Mapping[str, Any], other: Mapping[str, Any]) -> Counts:
    """Return the counts of two crowds together."""
    both = dict(one)
    for key, value in other.items():
        both[key] = add_counts(one.get(key, {}), value) if isinstance(value, dict) else one.get(key, 0) + value
    return both


def _group_alike(rows: Iterator[tuple[Any, ...]]) -> Iterator[tuple[tuple[Any, ...], int]]:
    """Count equal rows, some at a time: to group them all, SQLite would hold them all in memory."""
    while some := Counter(islice(rows, AT_ONCE)):
        yield from some.items()


def _find_cells(
    question: Question, flag: bool | None, amount: str | None, on: str | None, chosen: str, where: str
) -> Iterator[tuple[str, int]]:
    """Yield the cells in which one answer counts, each with what it adds."""
    kind, number = question.kind, Decimal(amount) if amount else None
    choices = [] if chosen == "[]" else json.loads(chosen)
    if kind in CHOICES:
        yield from ((code, 1) for code in choices)
    elif kind == Kind.MATRIX:
        yield from ((cell, 1) for said in choices for cell in (said, f"{said.partition(':')[0]}:{ANSWERED}"))
    elif kind == Kind.RANKING:
        yield from ((code, 1) for code in choices[:1])
        last = min(question.places + 1, len(question.options))
        yield from ((f"{code}:{SUM}", last - place) for place, code in enumerate(choices, start=1))
    elif number is not None:
        yield SUM, round(number.scaleb(MOST_DECIMALS))
        yield str(int(number) if kind == Kind.SCALE else _floor_number(number)), 1
    elif flag is not None:
        yield "yes" if flag else "no", 1
    elif on is not None:
        yield on[:7], 1
    elif kind == Kind.LOCATION:
        point = POINT.fullmatch(where)
        yield " ".join(str(math.floor(Decimal(point[n]) * 10)) for n in (1, 2)) if point else IN_WORDS, 1


def _floor_number(number: Decimal) -> int:
    """Return where the band of a number begins: each whole number up to 9, then 10, 20… 90, 100, 200…; -1 below 0."""
    if number < 0:
        return -1
    width: int = 10 ** (len(str(int(number))) - 1)
    return int(number) // width * width
