"""The rows of a dataset's version in force, as ckanext/datastore gives them, from the engine of the explorer."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any
from urllib.parse import urlencode

from django.utils.translation import gettext as _

from tequio.catalogue.ckan import names
from tequio.catalogue.ckan.exports import Told
from tequio.catalogue.ckan.fields import Sent
from tequio.catalogue.ckan.problems import Invalid, NotFound
from tequio.catalogue.ckan.queries import things
from tequio.catalogue.ckan.vocab import FIELD_TYPES, MOST_PIECES, MOST_RECORDS, RECORDS, TABLE
from tequio.catalogue.ckan.wish import say_choices, say_unknown
from tequio.catalogue.models import Column, Version
from tequio.catalogue.queries.copies import ask_version
from tequio.kit.route import address_of
from tequio.people.models import Jurisdiction
from tequio.tables.query.question import Group, Question, Sort, parse

SEARCH = (
    "resource_id", "limit", "offset", "filters", "q", "full_text", "sort", "fields", "distinct", "include_total",
    "records_format",
)  # fmt: skip
_IDLE = ("id", "language", "plain", "total_estimation_threshold")
_NUMBER = "_id"
_FORMATS = ("objects", "lists")
_ORDER = re.compile(r"(.+?)(?: (asc|desc))?(?: nulls last)?", re.IGNORECASE | re.DOTALL)


def search_records(sent: Sent, place: Jurisdiction | None) -> Told:
    """Answer datastore_search. Raises the engine's Refused too."""
    for name in sent.list_unknown([*SEARCH, *_IDLE]):
        raise Invalid("__extras", say_unknown(name, SEARCH))
    resource = sent.read_text("id") or sent.require_text("resource_id")
    limit, offset = min(sent.read_number("limit", RECORDS), MOST_RECORDS), sent.read_number("offset")
    if (shape := sent.read_text("records_format", _FORMATS[0])) not in _FORMATS:
        raise Invalid("records_format", say_choices(_FORMATS))
    is_counted = sent.read_truth("include_total", default=True)
    if not (version := things.find_standing(names.read_id(resource, [TABLE])[1], place).current):
        raise NotFound(_("There is nothing public here"))
    known = {one.name: _tell_field(one) for one in version.columns.defer("summary")}
    # What was taken from another CKAN has that column already.
    numbered_as = "" if _NUMBER in map(str.lower, known) else _NUMBER
    fields = {_NUMBER: {"id": _NUMBER, "type": "int"}, **known} if numbered_as else known
    shown = [_read_field("fields", one, fields) for one in dict.fromkeys(sent.read_names("fields"))] or list(fields)
    question = _make_question(sent, fields, shown, numbered_as)
    rows = _fetch_records(version, question, limit, offset)
    total = {"total": _count_records(version, question), "total_was_estimated": False} if is_counted else {}
    return {
        **{name: sent.values[name] for name in ("q", "sort") if name in sent.values},
        **({"filters": sent.read_object("filters")} if "filters" in sent.values else {}),
        **({"distinct": sent.read_truth("distinct")} if "distinct" in sent.values else {}),
        "resource_id": resource,
        "version": version.number,
        "include_total": is_counted,
        "limit": limit,
        "offset": offset,
        "records_format": shape,
        "total_estimation_threshold": None,
        "fields": [fields[name] for name in shown],
        "records": rows if shape == "lists" else [dict(zip(shown, row, strict=True)) for row in rows],
        "_links": _write_links(sent, limit, offset),
        **total,
    }


def _tell_field(column: Column) -> Told:
    info = {"label": column.title, "notes": column.description, "unit": column.unit, "type_override": ""}
    return {"id": column.name, "type": FIELD_TYPES.get(column.type.partition("(")[0], "text"), "info": info}


def _read_field(parameter: str, said: str, known: Mapping[str, Any]) -> str:
    for name in (said, said.removeprefix('"').removesuffix('"')):
        if name in known:
            return name
    raise Invalid(parameter, say_unknown(said, known))


def _make_question(sent: Sent, fields: Mapping[str, Told], shown: list[str], numbered_as: str) -> Question:
    """Ask through the engine's own reader, which holds a question to its limits."""
    if not sent.read_truth("plain", default=True):
        raise Invalid("plain", say_choices(["true"]))
    is_distinct = sent.read_truth("distinct") and numbered_as not in shown
    filters = [_read_filter("filters", *one, fields) for one in sent.read_object("filters").items()]
    words = sent.read_text("full_text")
    if isinstance(said := sent.values.get("q"), dict) or str(said).lstrip().startswith('{"') or said == "{}":
        filters += [one for pair in sent.read_object("q").items() for one in _read_words(*pair, fields)]
    else:
        words += f" {sent.read_text('q')}"
    sortable = dict.fromkeys(shown) if is_distinct else fields
    orders = [_read_order(one, sortable) for one in sent.read_names("sort")]
    asked = replace(parse({"filters": filters, "search": words, "sort": orders}), numbered_as=numbered_as)
    if is_distinct:
        return replace(asked, groups=tuple(map(Group, shown)), counts_groups=True)
    # Rows come by their numbers anyway, and sooner.
    return replace(asked, columns=tuple(shown), sort=() if asked.sort[:1] == (Sort(numbered_as),) else asked.sort)


def _read_filter(parameter: str, said: str, value: Any, fields: Mapping[str, Told]) -> Told:
    name = _read_field(parameter, said, fields)
    if value is None:
        return {"column": name, "is": "missing"}
    values = value if isinstance(value, list) else [value]
    if not values or not all(isinstance(one, str | int) for one in values):
        raise Invalid(parameter, _("“%(name)s” takes a value, or a list of values.") % {"name": name})
    is_text = fields[name]["type"] == "text"
    return {"column": name, "is": "in", "value": [str(one) if is_text else one for one in values]}


def _read_words(said: str, value: Any, fields: Mapping[str, Told]) -> list[Told]:
    """Look for each word in a column of text, and for the value itself in any other."""
    if fields[name := _read_field("q", said, fields)]["type"] != "text":
        return [_read_filter("q", name, value, fields)]
    return [{"column": name, "is": "contains", "value": one} for one in Sent({"q": value}).read_text("q").split()]


def _read_order(said: str, known: Mapping[str, Any]) -> Told:
    found = None if said in known else _ORDER.fullmatch(said.strip())
    name, way = (found[1].strip(), found[2] or "") if found else (said, "")
    return {"column": _read_field("sort", name, known), "descending": way.lower() == "desc"}


def _fetch_records(version: Version, question: Question, limit: int, offset: int) -> list[Any]:
    """Return a whole page or none: programs take a short one for the last."""
    rows: list[Any] = []
    for _piece in range(MOST_PIECES):
        if len(rows) == limit or offset >= version.rows:
            return rows
        found = ask_version(version, replace(question, size=limit - len(rows), skip=offset + len(rows)))
        rows += found.rows
        if not found.is_cut or len(rows) == limit:
            return rows
    says = _("These rows are too large for one answer. Ask for %(most)s at most, or download the file.")
    raise Invalid("limit", says % {"most": max(1, len(rows) * 3 // 4)})


def _count_records(version: Version, question: Question) -> int | None:
    """All pages and orders share the count."""
    if not (question.filters or question.words or question.is_grouped):
        return version.rows
    return ask_version(version, replace(question, sort=(), size=1, is_counted=True)).total


def _write_links(sent: Sent, limit: int, offset: int) -> dict[str, str]:
    """Lead on, as CKAN does also from the last page. The paths hold below a place and below the site alike."""
    kept = {name: value for name, value in sent.values.items() if name not in ("offset", "_")}
    query = {name: one if isinstance(one, str) else json.dumps(one, ensure_ascii=False) for name, one in kept.items()}
    start = f"{address_of('catalogue:ckan', '3/', 'datastore_search')}?{urlencode(query)}"
    links = {"start": start, "next": f"{start}&offset={offset + limit}"}
    return links | ({"prev": f"{start}&offset={max(0, offset - limit)}"} if offset else {})
