"""Answers as open data: a table with one row for each response, and what each column means."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext as _

from tequio.kit import table
from tequio.kit.dataset import PAGE
from tequio.kit.dictionary import Field, column
from tequio.paper import spreadsheet
from tequio.people.models import Jurisdiction
from tequio.people.queries import Visitor
from tequio.questionnaires import queries
from tequio.questionnaires.models import Question, Response
from tequio.questionnaires.vocab import DATES, NUMBERS, Kind

Record = dict[str, Any]
_TYPES = {Kind.YES_NO: "boolean", Kind.MULTIPLE: "codes, separated by |", Kind.SINGLE: "code", Kind.EVIDENCE: "address"}
ANSWER_FIELDS = (
    column("questionnaire", "urn", "Nombre permanente del cuestionario", "Permanent name of the questionnaire"),
    column("response", "urn", "Nombre permanente de la respuesta", "Permanent name of the response"),
    column("institution", "text", "Institución que responde", "Institution that answers"),
    column("submitted_at", "datetime", "Cuándo se envió (UTC)", "When it was sent (UTC)"),
    column("code", "text", "Clave de la pregunta", "Code of the question"),
    column("question", "text", "Pregunta", "Question"),
    column("answer", "text", "Respuesta; de una opción, su clave", "Answer; of an option, its code"),
    column("other", "text", "Lo que se escribió como otra respuesta", "What was written as another answer"),
)


@dataclass(frozen=True)
class Column:
    """A column: its name, type, meaning, and what it may hold."""

    name: str
    type: str
    meaning: str
    options: str = ""


def columns(questions: Iterable[Question]) -> list[Column]:
    """Return the columns of a table of responses to some questions."""
    first = [
        Column("response", "urn", _("Permanent name of the response")),
        Column("version", "integer", _("Version of the questionnaire that was answered")),
        Column("institution", "text", _("Institution that answers; empty for a visitor")),
        Column("institution_urn", "urn", _("Its permanent name")),
        Column("submitted_at", "instant", _("When it was sent, in UTC")),
        Column("sha256", "hash", _("SHA-256 of the canonical text of the response, as the record cites it")),
    ]
    return first + [one for question in questions for one in _question_columns(question)]


def describe_fields(named: Sequence[Column], questions: Iterable[Question]) -> list[Field]:
    """Return the columns for a workbook that people read: each under its question, with the words of its options."""
    codes = {one.code: tuple(one.labels.items()) for one in questions}
    meanings = Counter(one.meaning for one in named)
    return [
        Field("", one.name, one.type, one.meaning, one.meaning, codes.get(one.name, ()), (heading, heading))
        for one in named
        for heading in [one.meaning if meanings[one.meaning] == 1 else f"{one.meaning} [{one.name}]"]
    ]


def records(responses: Iterable[Response], named: Sequence[Column]) -> list[Record]:
    """Return one row for each response; every column is there, empty where nothing was answered."""
    rows = []
    for response in responses:
        row: Record = dict.fromkeys((one.name for one in named), None)
        row |= {
            "response": response.urn,
            "version": response.version.number,
            "institution": response.institution.name if response.institution else None,
            "institution_urn": response.institution.urn if response.institution else None,
            "submitted_at": response.submitted_at.isoformat() if response.submitted_at else None,
            "sha256": response.sha256,
        }
        for answer in response.answers.all():
            code = answer.question.code
            row[code] = answer.answer_value
            if answer.choices and answer.text:
                row[f"{code}.other"] = answer.text
        rows.append({name: row[name] for name in row if name in {one.name for one in named}})
    return rows


def read_answers(place: Jurisdiction, _at: datetime) -> Iterator[Record]:
    """Yield each answer that everybody may read in a place, as records of ANSWER_FIELDS with their page."""
    for asked in queries.questionnaires_of(place, Visitor()):
        for response in queries.with_answers(queries.responses_of(asked, Visitor())):
            for answer in response.answers.all():
                yield {
                    "questionnaire": asked.urn,
                    "response": response.urn,
                    "institution": str(response.institution),
                    "submitted_at": response.submitted_at,
                    "code": answer.question.code,
                    "question": answer.question.text,
                    "answer": answer.answer_value,
                    "other": answer.text if answer.choices else "",
                    PAGE: asked.get_absolute_url(),
                }


def as_csv(named: Sequence[Column], rows: Iterable[Record]) -> str:
    """Write the table as CSV."""
    return table.as_csv([one.name for one in named], rows)


def as_json(named: Sequence[Column], rows: Iterable[Record]) -> str:
    """Write the table as JSON with its dictionary beside it; numbers stay exact as text."""
    meaning = [vars(one) for one in named]
    said = [{name: _decimal_as_text(value) for name, value in row.items()} for row in rows]
    return json.dumps({"fields": meaning, "records": said}, ensure_ascii=False, indent=1) + "\n"


def as_xlsx(title: str, named: Sequence[Column], rows: Iterable[Record]) -> bytes:
    """Write the table as a workbook, with its dictionary on a second sheet."""
    kinds = {"number": "number", "integer": "number", "date": "date"}
    head = [spreadsheet.Column(one.name, kinds.get(one.type, "text")) for one in named]
    body = [[_workbook_value(row[one.name], one.type) for one in named] for row in rows]
    meanings = [spreadsheet.Column(_("Column")), spreadsheet.Column(_("Type"))]
    meanings += [spreadsheet.Column(_("Meaning"), width=60), spreadsheet.Column(_("Options"), width=60)]
    told = [[one.name, one.type, one.meaning, one.options] for one in named]
    sheets = [spreadsheet.Sheet(_("Answers"), head, body), spreadsheet.Sheet(_("Dictionary"), meanings, told)]
    return spreadsheet.xlsx(sheets, title=title)


def _question_columns(question: Question) -> list[Column]:
    kind = question.kind
    type_ = "number" if kind in NUMBERS else kind if kind in DATES else _TYPES.get(Kind(kind), "text")
    meaning = f"{question.text} ({question.unit})" if question.unit else question.text
    options = "; ".join(f"{code}: {label}" for code, label in question.labels.items())
    made = [Column(question.code, type_, meaning, options)]
    if question.has_other:
        made.append(Column(f"{question.code}.other", "text", _("What was written as another answer")))
    return made


def _decimal_as_text(value: Any) -> Any:
    return format(value.normalize(), "f") if isinstance(value, Decimal) else value


def _workbook_value(value: Any, type_: str) -> Any:
    if isinstance(value, str) and type_ == "date":
        return date.fromisoformat(value)
    if isinstance(value, str | Decimal | int) and not isinstance(value, bool):
        return value
    return table.cell_value(value) or None
