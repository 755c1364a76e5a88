"""Answers as open data: a table with one row for each response, and what each column means."""

from __future__ import annotations

import csv
import io
import json
from array import array
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from functools import lru_cache, partial
from typing import IO, Any

from django.db.models import QuerySet, TextField
from django.db.models.functions import Cast
from django.utils.translation import gettext as _

from tequio.kit import table
from tequio.kit.dataset import PAGE
from tequio.kit.dictionary import Field, column
from tequio.paper import spreadsheet
from tequio.paper.longsheet import LongSheet, write_workbook
from tequio.people.models import Jurisdiction
from tequio.people.queries import Visitor
from tequio.questionnaires import queries
from tequio.questionnaires.models import Answer, Question, Response
from tequio.questionnaires.vocab import DATES, NUMBERS, Channel, Kind
from tequio.record import queries as record

Record = dict[str, Any]
Tell = Callable[[int], None]  # is told how many rows are written
BATCH = 10_000  # cells that are read from the database together
_MORE = ("channel", "language", "name")
_ANSWER_COLUMNS = ("response", "question", "file__original__sha256", "chosen", "text", "number", "flag", "on", "url")
_TYPES = {
    Kind.YES_NO: "boolean",
    Kind.MULTIPLE: "codes, separated by |",
    Kind.SINGLE: "code",
    Kind.EVIDENCE: "address",
    Kind.RANKING: "codes, the first place first, separated by |",
    Kind.SCALE: "number",
    Kind.LOCATION: "latitude and longitude, or words",
}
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


def columns(questions: Iterable[Question], *, with_names: bool = False) -> list[Column]:
    """Return the columns of a table of responses to some questions; of two with one code, the first tells.

    What people said of themselves (`Profile`) is never among them: it is counted, and joined to no answer.
    """
    first = [
        Column("response", "urn", _("Permanent name of the response")),
        Column("version", "integer", _("Version of the questionnaire that was answered")),
        Column("institution", "text", _("Institution that answers; empty for a visitor")),
        Column("institution_urn", "urn", _("Its permanent name")),
        Column("submitted_at", "instant", _("When it was sent, in UTC")),
        Column("sha256", "hash", _("SHA-256 of the canonical text of the response, as the record cites it")),
    ]
    channels = "; ".join(f"{code}: {label}" for code, label in Channel.choices)
    last = [
        Column("response.channel", "code", _("How it came"), channels),
        Column("response.language", "code", _("Language in which it was answered")),
    ]
    if with_names:
        last.append(Column("response.name", "text", _("Name of whoever answers")))
    named: dict[str, Column] = {}
    for one in (*first, *(one for question in questions for one in _question_columns(question)), *last):
        named.setdefault(one.name, one)
    return list(named.values())


def describe_fields(named: Sequence[Column], questions: Iterable[Question]) -> list[Field]:
    """Return the columns for a workbook that people read: each under its question, with the words of its options."""
    codes: dict[str, tuple[tuple[str, Any], ...]] = {"response.channel": tuple(Channel.choices)}
    for question in (one for one in questions if one.kind != Kind.SCALE):
        for name in [f"{question.code}.{row}" for row in question.row_labels] or [question.code]:
            codes[name] = tuple((question.labels | dict(codes.get(name, ()))).items())
    meanings = Counter(one.meaning for one in named)
    return [
        Field("", one.name, one.type, one.meaning, one.meaning, codes.get(one.name, ()), (heading, heading))
        for one in named
        for heading in [one.meaning if meanings[one.meaning] == 1 else f"{one.meaning} [{one.name}]"]
    ]


def read_records(
    responses: QuerySet[Response], questions: Iterable[Question], named: Sequence[Column], tell: Tell | None = None
) -> Iterator[Record]:
    """Yield one row for each response, a few at a time; every column is there, empty where nothing was answered."""
    empty: Record = dict.fromkeys(one.name for one in named)
    read_cells = lru_cache(BATCH // 5)(partial(_read_cells, {one.pk: Answer(question=one) for one in questions}))
    keys, step = array("q", responses.values_list("pk", flat=True).iterator()), max(1, BATCH // len(named))
    for start in range(0, len(keys), step):
        batch = responses.order_by().filter(pk__in=keys[start : start + step].tolist())  # but what is erased meanwhile
        rows = {key: empty | row for key, row in _describe_responses(batch, empty)}
        answers = (
            Answer.objects.filter(response__in=list(rows)).order_by().annotate(chosen=Cast("choices", TextField()))
        )
        for key, *value in answers.values_list(*_ANSWER_COLUMNS):
            rows[key].update(read_cells(*value))
        yield from (rows[key] for key in keys[start : start + step] if key in rows)
        if tell:
            tell(min(start + step, len(keys)))


def records(responses: Iterable[Response], named: Sequence[Column]) -> list[Record]:
    """Return the rows of a few responses at once, whichever versions they answer."""
    given = list(responses)
    asked = Question.objects.filter(version__in={one.version_id for one in given})
    found = Response.objects.filter(pk__in=[one.pk for one in given])
    rows = {row["response"]: row for row in read_records(found, asked, [Column("response", "urn", ""), *named])}
    return [{one.name: rows[response.urn][one.name] for one in named} for response in given]


def _describe_responses(batch: QuerySet[Response], wanted: Record) -> Iterator[tuple[int, Record]]:
    said = ("public_id", "version__number", "institution__name", "institution__public_id", "submitted_at", "sha256")
    for key, own, number, institution, its, at, sha256, *more in batch.values_list("pk", *said, *_MORE):
        row = {
            "response": record.urn("response", own),
            "version": number,
            "institution": institution,
            "institution_urn": its and record.urn("institution", its),
            "submitted_at": at and at.isoformat(),
            "sha256": sha256,
        }
        others = zip((f"response.{one}" for one in _MORE), more, strict=True)
        yield key, row | {name: value or None for name, value in others if name in wanted}


def _read_cells(readers: Mapping[int, Answer], question: int, file: str | None, chosen: str, *value: Any) -> Record:
    """Return the cells of one answer. One object for each question reads them all: one for each costs too much."""
    answer = readers[question]
    answer.text, answer.number, answer.flag, answer.on, answer.url = value
    answer.choices, code = [] if chosen == "[]" else json.loads(chosen), answer.question.code
    if answer.question.kind == Kind.MATRIX:
        return {f"{code}.{line}": option for line, option in answer.cells.items()}
    other = {f"{code}.other": answer.text} if answer.choices and answer.text else {}
    return {code: f"sha256:{file}" if file else answer.answer_value} | other


def write_records(file: IO[bytes], shape: str, named: Sequence[Column], rows: Iterable[Record]) -> None:
    """Write a table of any length as CSV, JSON or a workbook, row by row."""
    if shape == "xlsx":
        head, body, meanings, told = _lay_workbook(named, rows)
        sheets = [LongSheet(_("Answers"), head, body), LongSheet(_("Dictionary"), meanings, told)]
        left_out = _("Merged duplicates are left out, and so are answers that a correction replaced.")
        write_workbook(file, sheets, notes=[left_out], notes_name=_("Notes"))
        return
    text = io.TextIOWrapper(file, encoding="utf-8", newline="")
    if shape == "csv":
        names, writer = [one.name for one in named], csv.writer(text)
        writer.writerow(names)
        writer.writerows([table.cell_value(row[name]) for name in names] for row in rows)
    else:
        encode = json.JSONEncoder(ensure_ascii=False, default=_decimal_as_text).encode
        text.write(f'{{"fields": {encode([vars(one) for one in named])}, "records": [')
        text.writelines(f"{',' * bool(line)}\n{encode(row)}" for line, row in enumerate(rows))
        text.write("\n]}\n")
    text.detach()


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
    head, body, meanings, told = _lay_workbook(named, rows)
    sheets = [spreadsheet.Sheet(_("Answers"), head, list(body)), spreadsheet.Sheet(_("Dictionary"), meanings, told)]
    return spreadsheet.xlsx(sheets, title=title)


def _lay_workbook(
    named: Sequence[Column], rows: Iterable[Record]
) -> tuple[list[spreadsheet.Column], Iterator[list[Any]], list[spreadsheet.Column], list[list[str]]]:
    """Return the headings and rows of the answers, and those of their dictionary."""
    kinds = {"number": "number", "integer": "number", "date": "date"}
    head = [spreadsheet.Column(one.name, kinds.get(one.type, "text")) for one in named]
    body = ([_workbook_value(row[one.name], one.type) for one in named] for row in rows)
    meanings = [spreadsheet.Column(_("Column")), spreadsheet.Column(_("Type"))]
    meanings += [spreadsheet.Column(_("Meaning"), width=60), spreadsheet.Column(_("Options"), width=60)]
    return head, body, meanings, [[one.name, one.type, one.meaning, one.options] for one in named]


def _question_columns(question: Question) -> list[Column]:
    kind = question.kind
    type_ = "number" if kind in NUMBERS else kind if kind in DATES else _TYPES.get(Kind(kind), "text")
    meaning = f"{question.text} ({question.unit})" if question.unit else question.text
    options = "; ".join(f"{code}: {label}" for code, label in question.labels.items())
    if kind == Kind.MATRIX:
        lines = question.row_labels.items()
        return [Column(f"{question.code}.{row}", "code", f"{meaning} · {label}", options) for row, label in lines]
    made = [Column(question.code, type_, meaning, options)]
    if question.has_other:
        made.append(Column(f"{question.code}.other", "text", _("What was written as another answer")))
    return made


def _decimal_as_text(value: Any) -> Any:
    return format(value.normalize(), "f") if isinstance(value, Decimal) else value


def _workbook_value(value: Any, type_: str) -> Any:
    if isinstance(value, str) and type_ == "date":
        with suppress(ValueError):  # an older version may have asked for something else under the same code
            return date.fromisoformat(value)
    if value is None:
        return None
    if isinstance(value, str | Decimal | int) and not isinstance(value, bool):
        return value
    return table.cell_value(value) or None
