"""The rules of a resource: its schema as the standard means it, and the other resources that its keys name."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from typing import Any

from tequio.kit.tongue import Phrase
from tequio.kit.tongue import gettext_noop as _
from tequio.tables import engine, loading
from tequio.tables.finding import Finding, error
from tequio.tables.kinds.reading import Kind, Reading
from tequio.tables.kinds.values import value_of
from tequio.tables.limits import Unreadable
from tequio.tables.packages.descriptor import Package, refuse_descriptor
from tequio.tables.packages.resource import open_resource
from tequio.tables.rules import schema as rules
from tequio.tables.rules.engine import Catalogue
from tequio.tables.rules.rule import Listed, Rule
from tequio.tables.rules.schema import Schema

_PROBE = datetime(2003, 4, 5, 16, 7, 8)  # noqa: DTZ001 - each of its numbers could be taken for another
_CHECKED = ("string", "integer", "number", "date", "datetime", "boolean", "year", "any")
_BOUNDS = ("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum")


def read_rules(package: Package, name: str, scratch: Path) -> tuple[Schema | None, dict[str, Catalogue]]:
    """Return the schema of a resource, if it has one, and the lists that it names. Raises Unreadable."""
    document = package.read_property(name, "schema")
    if document is None:
        return None, {}
    document, unchecked = _leave_unsupported({"fieldsMatch": "exact", **document})
    schema = rules.parse(document)
    lists: dict[str, Catalogue] = {}
    kept: dict[str, Rule] = {one.name: one for one in schema.rules}
    for place, (columns, other, wanted) in enumerate(rules.read_references(document)):
        if not other or other.startswith("inegi:"):
            continue
        label, rule = f"{other} ({', '.join(wanted)})", kept.pop(f"foreignKeys.{place}")
        try:
            if len(wanted) != len(columns):
                raise refuse_descriptor(rule.name)
            if label not in lists:
                lists[label] = _read_keys(package, other, wanted, scratch / f"list-{place}")
            kept[rule.name] = replace(rule, test=Listed(columns, label))
        except Unreadable as no:
            says = _("%(column)s: its values could not be looked up in %(list)s. %(why)s")
            why = Phrase(no.says, **no.values)
            unchecked.append(error("foreign-key-unchecked", says, column=", ".join(columns), list=label, why=why))
    return replace(schema, rules=tuple(kept.values()), unchecked=(*schema.unchecked, *unchecked)), lists


def _read_keys(package: Package, other: str, wanted: Sequence[str], scratch: Path) -> Catalogue:
    scratch.mkdir()
    source = open_resource(package, package.choose_table(other), scratch)
    with loading.load_table(source, scratch=scratch, limits=package.limits) as table:
        if lacking := [one for one in wanted if one not in table.columns]:
            says = _("The column “%(column)s” is not in the file, and the rules ask for it.")
            raise Unreadable("column-lacking", says, column=lacking[0])
        cells = ", ".join(map(engine.quote_name, wanted))
        return table.connection.execute(f"SELECT DISTINCT {cells} FROM data").fetchall()


def _leave_unsupported(document: Mapping[str, Any]) -> tuple[Mapping[str, Any], list[Finding]]:
    """Make text of each field whose type or format would not be followed, and say so."""
    if not isinstance(document.get("fields"), list):
        return document, []
    fields, found = [], []
    for field in document["fields"]:
        plain = (
            {word: said for word, said in field.items() if word != "constraints"} if isinstance(field, dict) else field
        )
        (reading,) = rules.parse({"fields": [plain]}).readings.values()
        if word := _find_unsupported(field, reading):
            said = field.get("constraints")
            kept = {one: said[one] for one in said if one not in _BOUNDS} if isinstance(said, dict) else {}
            found.append(rules.warn_unchecked(field["name"], word))
            fields.append({**field, "type": "string", "format": "default", "constraints": kept})
        else:
            fields.append(field)
    return {**document, "fields": fields}, found


def _find_unsupported(field: Mapping[str, Any], reading: Reading) -> str:
    type_, way = field.get("type", "string"), str(field.get("format", "default")).removeprefix("fmt:")
    if type_ not in _CHECKED:
        return f"type: {type_}"
    if way in ("default", "any"):
        return ""
    if reading.kind in (Kind.DATE, Kind.DATETIME):
        return "" if _is_understood(way, reading) else f"format: {way}"
    return f"format: {way}" if type_ == "string" else ""


def _is_understood(way: str, reading: Reading) -> bool:
    """Tell whether a moment that is written by a pattern is read as that pattern means it."""
    try:
        written = _PROBE.strftime(way.replace("%z", "+0000"))
        meant = datetime.strptime(written, way).replace(tzinfo=None)  # noqa: DTZ007
        return value_of(written, reading) == (meant.date() if reading.kind is Kind.DATE else meant)
    except ValueError, re.error:
        return False
