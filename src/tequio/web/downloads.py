"""How a table leaves as a file: CSV, JSON with the meaning of its fields, or a workbook."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date, datetime
from decimal import Decimal
from operator import itemgetter
from typing import Any

from django.http import HttpResponse, HttpResponseBase
from django.utils.translation import gettext as _

from tequio.kit import table
from tequio.kit.dictionary import Field, with_heading
from tequio.kit.event import json_value
from tequio.paper import spreadsheet

TYPES = {
    "csv": "text/csv; charset=utf-8",
    "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    "geojson": "application/geo+json",
    "html": "text/html; charset=utf-8",
    "ics": "text/calendar; charset=utf-8",
    "json": "application/json; charset=utf-8",
    "odt": "application/vnd.oasis.opendocument.text",
    "pdf": "application/pdf",
    "png": "image/png",
    "svg": "image/svg+xml",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "zip": "application/zip",
}
_KINDS = {"integer": "number", "decimal": "number", "date": "date"}
Record = Mapping[str, Any]


Layout = Callable[[Sequence[Field], list[dict[str, Any]]], Any]


def hand_over(
    shape: str,
    name: str,
    fields: Sequence[Field],
    records: Iterable[Record],
    *,
    layout: Layout | None = None,
    is_open: bool = True,
) -> HttpResponse:
    """Answer with a table as a file: of open data, or for whoever asked alone."""
    rows = list(records)
    writers: dict[str, Callable[[], str | bytes]] = {
        "csv": lambda: as_csv(fields, rows),
        "json": lambda: as_json(fields, rows, layout),
        "xlsx": lambda: as_xlsx(fields, rows),
    }
    return describe_table(answer_file(shape, name, writers[shape](), is_open=is_open), fields, rows)


def describe_table[Answer: HttpResponseBase](
    answer: Answer, fields: Sequence[Field], records: Sequence[Record] | None = None
) -> Answer:
    """Say which table an answer holds, for the workbook that stands beside its CSV (web/excel.py)."""
    answer.table = (fields, records)  # type: ignore[attr-defined]
    return answer


def answer_file(shape: str, name: str, body: str | bytes, *, is_open: bool = True) -> HttpResponse:
    """Answer with a file that is written already: any page may read it, or no cache may keep it."""
    answer = HttpResponse(body, content_type=TYPES[shape])
    answer["Content-Disposition"] = f'attachment; filename="{name}.{shape}"'
    if is_open:
        answer["Access-Control-Allow-Origin"] = "*"
    else:
        answer["Cache-Control"] = "private, no-store"
    return answer


def as_csv(fields: Sequence[Field], records: Iterable[Record]) -> str:
    """Write records under the names of their fields."""
    return table.as_csv([one.name for one in fields], records)


def dictionary_csv(fields: Sequence[Field]) -> str:
    """Write what each field means."""
    header = ["field", "type", "description_es", "description_en"]
    return table.rows_as_csv(header, ([one.name, one.type, one.es, one.en] for one in fields))


def as_json(fields: Sequence[Field], records: Iterable[Record], layout: Layout | None = None) -> str:
    """Write records as JSON: with the meaning of each field beside them, or laid out otherwise."""
    plainly = [{name: json_value(value) for name, value in record.items()} for record in records]
    return json.dumps((layout or explain_fields)(fields, plainly), ensure_ascii=False, indent=1) + "\n"


def explain_fields(fields: Sequence[Field], records: list[dict[str, Any]]) -> dict[str, Any]:
    """Lay out records with the meaning of each field beside them."""
    meaning = [
        {"name": one.name, "type": one.type, "es": one.es, "en": one.en}
        | ({"codes": {code: str(label) for code, label in one.codes}} if one.codes else {})
        for one in fields
    ]
    return {"fields": meaning, "records": records}


def records_only(_fields: Sequence[Field], records: list[dict[str, Any]]) -> Any:
    """Lay out records alone, as files did that were released without their meaning."""
    return records


def as_xlsx(fields: Sequence[Field], records: Iterable[Record]) -> bytes:
    """Write records as a workbook, with the meaning of each field on a second sheet.

    Where a field has a heading it is for people: it says yes or no, and the words of its codes beside them.
    """
    if any(one.heading for one in fields):
        fields = [with_heading(one) for one in fields]
    shown = [part for one in fields for part in _workbook_columns(one)]
    body = [[_workbook_cell(say(record)) for _head, say in shown] for record in records]
    meanings = [
        spreadsheet.Column(_("Column")),
        spreadsheet.Column(_("Type")),
        spreadsheet.Column(_("Meaning"), width=60),
    ]
    explained = [[one.title, one.type, one.meaning] for one in fields]
    if any(one.heading for one in fields):
        meanings.append(spreadsheet.Column(_("Name in the CSV file")))
        explained = [[*line, one.name] for line, one in zip(explained, fields, strict=True)]
    data = spreadsheet.Sheet(_("Data"), [head for head, _say in shown], body)
    return spreadsheet.xlsx([data, spreadsheet.Sheet(_("Dictionary"), meanings, explained)], title="Tequio")


def _workbook_columns(field: Field) -> list[tuple[spreadsheet.Column, Callable[[Record], Any]]]:
    """Return the columns in which a field stands, each with the way to say it of a record."""
    head = spreadsheet.Column(field.title, _KINDS.get(field.type, "text"))
    if not field.heading:
        return [(head, itemgetter(field.name))]
    words = {code: str(label) for code, label in field.codes}

    def say_words(record: Record) -> Any:
        value = record[field.name]
        if field.tell and (told := field.tell(record)):
            return told
        if not words:
            return _say_yes_or_no(value)
        return "; ".join(
            words.get(one, str(one)) for one in (value if isinstance(value, list | tuple) else [value or ""])
        )

    beside = spreadsheet.Column(_("%(heading)s (code)") % {"heading": field.title})
    return [(head, say_words), (beside, itemgetter(field.name))] if words else [(head, say_words)]


def _say_yes_or_no(value: Any) -> Any:
    return (_("Yes") if value else _("No")) if isinstance(value, bool) else value


def _workbook_cell(value: Any) -> spreadsheet.Value:
    said: spreadsheet.Value = value
    if isinstance(value, bool | datetime) or not isinstance(value, date | Decimal | str | int):
        said = table.plain_value(value) or None
    if isinstance(said, str) and len(said) > spreadsheet.LONGEST:
        rest = _("… (a cell holds no more: the CSV file has the whole text)")
        return said[: spreadsheet.LONGEST - len(rest)] + rest
    return said
