"""Rules as they are written down: a Table Schema (Frictionless Data), with what that standard has no word for.

    {
      "fields": [
        {"name": "folio", "type": "string", "constraints": {"required": true, "pattern": "[0-9]{12}"}},
        {"name": "fecha", "type": "date", "format": "any", "constraints": {"minimum": "2019-01-01"}}
      ],
      "primaryKey": ["folio"],
      "foreignKeys": [{"fields": ["clave"], "reference": {"resource": "municipios", "fields": ["clave"]}}],
      "missingValues": ["", "S/D"],
      "tequio": {
        "order": [["fecha_solicitud", "fecha_respuesta"]],
        "compare": [["aprobado", ">=", "ejercido"]],
        "sums": [{"total": "total", "parts": ["mujeres", "hombres"], "tolerance": 0}],
        "implies": [{"if": "estatus", "values": ["Concluido"], "then": "fecha_fin"}],
        "drift": {"rows": 23808, "share": 0.2},
        "severity": {"fecha.minimum": "warning"}
      }
    }

Dates are read in any common way of writing; `format` only says whether day or month comes first. Versions 1 and 2 of
the standard are read. Without `fieldsMatch`, a table may have more columns than are named, and in any order.
A field's own "tequio" says what else its reading needs, by the names of `Reading`: {"order": "mdy"}.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, fields, replace
from dataclasses import field as member
from datetime import datetime
from typing import Any

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.finding import Finding, Severity, error, warning
from tequio.tables.kinds.reading import Kind, Order, Reading
from tequio.tables.kinds.values import NotAValue, moment_of, number_of
from tequio.tables.limits import Unreadable
from tequio.tables.rules.rule import (
    Compared,
    Drift,
    Implies,
    Length,
    Listed,
    Matches,
    OneOf,
    Range,
    Readable,
    Required,
    Rule,
    Sign,
    Sums,
    Test,
    Unique,
)

_KINDS = {
    **{one.value: one for one in Kind},
    "year": Kind.INTEGER,
    "any": Kind.STRING,
    "time": Kind.STRING,
    "yearmonth": Kind.STRING,
    "geopoint": Kind.STRING,
    "geojson": Kind.STRING,
    "object": Kind.STRING,
    "array": Kind.STRING,
    "duration": Kind.STRING,
    "list": Kind.STRING,
}
_OURS = {"order", "compare", "sums", "implies", "drift", "severity"}
_MATCHES = ("exact", "equal", "subset", "superset", "partial")
# What of a reading the standard has no word for. Not what only spares a guess some work: the next file may differ.
_STANDARD = {"kind", "decimal", "group", "has_signs", "yes", "no", "missing"}
BEYOND = tuple(one.name for one in fields(Reading) if one.name not in {*_STANDARD, "scale", "zone", "is_iso"})
_YES, _NO = ("true", "True", "TRUE", "1"), ("false", "False", "FALSE", "0")


class BadRules(Unreadable):
    """Rules that cannot be followed, with the place in them that is wrong."""


@dataclass(frozen=True)
class Schema:
    """The columns that a table must have, how each is read, and its rules.

    `match` is its `fieldsMatch`; `own_lists` are the lists that are columns of the table itself, `unchecked` tells
    which of its words are not followed, and `document` is how it was written.
    """

    readings: Mapping[str, Reading]
    rules: tuple[Rule, ...]
    match: str = "subset"
    own_lists: Mapping[str, tuple[str, ...]] = member(default_factory=dict)
    unchecked: tuple[Finding, ...] = ()
    document: Mapping[str, Any] = member(default_factory=dict, compare=False)

    def lacking(self, columns: Sequence[str]) -> list[str]:
        """Return the columns that it names and a table does not have."""
        return [name for name in self.readings if name not in columns]

    def match_columns(self, columns: Sequence[str]) -> list[Finding]:
        """Say where the columns of a table are not as it asks, and what of it is not checked."""
        lacking, extra = self.lacking(columns), [name for name in columns if name not in self.readings]
        if self.match == "superset" or (self.match == "partial" and len(lacking) < len(self.readings)):
            lacking = []
        says = _("The column “%(column)s” is not in the file, and the rules ask for it.")
        found = [error("column-lacking", says, column=name) for name in lacking]
        if self.match in ("exact", "equal", "superset"):
            says = _("The column “%(column)s” is in the file, and the rules do not allow it.")
            found += [error("column-extra", says, column=name) for name in extra]
        if self.match == "exact" and not found and list(columns) != list(self.readings):
            says = _("The columns stand in another order than the rules ask: %(names)s. They were read by their names.")
            found.append(error("column-order", says, names=", ".join(self.readings)))
        return [*found, *self.unchecked]


def parse(document: Any) -> Schema:
    """Read a Table Schema; raise BadRules."""
    if not isinstance(document, Mapping) or not isinstance(document.get("fields"), list):
        raise BadRules("rules-shape", _("Rules are a JSON object with a list called “fields”."))
    try:
        return _read_document(document)
    except (TypeError, ValueError, AttributeError, OverflowError) as problem:
        says = _("The rules hold a value of the wrong kind: %(why)s")
        raise BadRules("rules-shape", says, why=str(problem)) from problem


def column_name(written: str) -> str:
    """Return the name of a field as a table calls its column: without spaces at its ends, or several in a row."""
    return " ".join(written.split())


def _read_document(document: Mapping[str, Any]) -> Schema:
    missing = tuple(_read_labelled(document.get("missingValues", [""]), "missingValues"))
    readings: dict[str, Reading] = {}
    for field in document["fields"]:
        if not isinstance(field, Mapping) or not isinstance(field.get("name"), str):
            raise BadRules("rules-field", _("Each of “fields” is an object with a “name”."))
        own = tuple(_read_labelled(field["missingValues"], "missingValues")) if "missingValues" in field else missing
        readings[column_name(field["name"])] = _amend_reading(_read_field(field, own), field)
    ours = document.get("tequio", {})
    _refuse_unknown(ours, _OURS, "tequio")
    tests = [*_field_tests(document["fields"], readings), *_key_tests(document), *_row_tests(ours)]
    graver = {name: _read_severity(said, name) for name, said in ours.get("severity", {}).items()}
    rules = [Rule(name, test, graver.get(name, Severity.ERROR)) for name, test in tests]
    for rule in rules:
        if unknown := [column for column in rule.columns if column not in readings]:
            says = _("The rule %(rule)s names a column that “fields” does not have: %(column)s")
            raise BadRules("rules-column", says, rule=rule.name, column=unknown[0])
    if stray := sorted(set(graver) - {rule.name for rule in rules}):
        raise BadRules("rules-severity", _("“severity” names a rule that there is not: %(name)s"), name=stray[0])
    match = document.get("fieldsMatch", "subset")
    match = match[0] if isinstance(match, list) and len(match) == 1 else match  # as the standard's profile has it
    _refuse_unknown({match: ""}, set(_MATCHES), "fieldsMatch")
    own_lists = {_name_list(wanted): wanted for _columns, name, wanted in read_references(document) if not name}
    return Schema(readings, tuple(rules), match, own_lists, tuple(_tell_unchecked(document["fields"])), document)


def _tell_unchecked(said: Sequence[Mapping[str, Any]]) -> Iterator[Finding]:
    for field in said:
        if "jsonSchema" in field.get("constraints", {}):
            yield warn_unchecked(field["name"], "jsonSchema")


def warn_unchecked(column: str, word: str) -> Finding:
    """Say that something which rules ask of a column is not followed."""
    says = _("Column “%(column)s”: “%(word)s” is not supported, and was not checked.")
    return warning("rule-not-checked", says, column=column_name(column), word=word)


def _amend_reading(reading: Reading, field: Mapping[str, Any]) -> Reading:
    """Add what a field says of its reading beyond the standard; each value is of the kind of the one it replaces."""
    said = field.get("tequio", {})
    _refuse_unknown(said, set(BEYOND), field["name"])
    changes: dict[str, Any] = {}
    for name, value in said.items():
        usual = getattr(reading, name)
        changes[name] = tuple(_read_texts(value, name)) if isinstance(usual, tuple) else type(usual)(value)
    reading = replace(reading, **changes)
    if reading.pattern:
        _read_pattern(reading.pattern, field["name"])
        if any(
            letter.isdigit() for word in reading.missing for letter in word
        ):  # a pattern would take -99 for a number
            reading = replace(reading, pattern="", signs=())
    if not (isinstance(reading.decimal, str) and isinstance(reading.group, str) and reading.decimal):
        raise TypeError("decimalChar, groupChar")
    return reading


def _read_field(field: Mapping[str, Any], missing: tuple[str, ...]) -> Reading:
    name, type_ = field["name"], field.get("type", "string")
    if type_ not in _KINDS:
        raise BadRules("rules-type", _("%(name)s has a type that is not known: %(type)s"), name=name, type=str(type_))
    kind = _KINDS[type_]
    reading = Reading(kind, missing=tuple(word for word in missing if word))
    if kind in (Kind.INTEGER, Kind.NUMBER):
        signs = field.get("bareNumber") is False
        return replace(
            reading, decimal=field.get("decimalChar", "."), group=field.get("groupChar", ""), has_signs=signs
        )
    if kind in (Kind.DATE, Kind.DATETIME):
        way = str(field.get("format", "default"))
        is_month_first = -1 < way.find("%m") < way.find("%d") and not way.startswith("%Y")
        order = Order.MONTH_FIRST if is_month_first else Order.DAY_FIRST
        return replace(reading, order=order, has_months=way == "any" or "%B" in way or "%b" in way)
    if kind is Kind.BOOLEAN:
        yes = tuple(_read_texts(field.get("trueValues", list(_YES)), "trueValues"))
        no = tuple(_read_texts(field.get("falseValues", list(_NO)), "falseValues"))
        return replace(reading, yes=yes, no=no)
    return reading


_CONSTRAINTS: Mapping[str, Callable[[str, Any], Test]] = {
    "required": lambda column, _said: Required(column),
    "unique": lambda column, _said: Unique((column,)),
    "pattern": lambda column, said: Matches(column, _read_pattern(said, column)),
    "enum": lambda column, said: OneOf(column, tuple(_read_texts(said, column))),
    "minimum": lambda column, said: Range(column, least=said),
    "maximum": lambda column, said: Range(column, most=said),
    "exclusiveMinimum": lambda column, said: Range(column, least=said, is_open=True),
    "exclusiveMaximum": lambda column, said: Range(column, most=said, is_open=True),
    "minLength": lambda column, said: Length(column, least=int(said)),
    "maxLength": lambda column, said: Length(column, most=int(said)),
}


def _field_tests(named: Sequence[Mapping[str, Any]], readings: Mapping[str, Reading]) -> Iterator[tuple[str, Test]]:
    for field in named:
        column, said = column_name(field["name"]), field.get("constraints", {})
        _refuse_unknown(said, {*_CONSTRAINTS, "jsonSchema"}, column)
        if _KINDS[field.get("type", "string")] is not Kind.STRING:
            yield f"{column}.type", Readable(column)
        for name, test in _CONSTRAINTS.items():
            if name in said and said[name] is not False:
                yield f"{column}.{name}", test(column, _read_constraint(name, said[name], readings[column]))
        if "categories" in field:
            yield f"{column}.categories", OneOf(column, tuple(_read_labelled(field["categories"], "categories")))


def _read_constraint(name: str, said: Any, reading: Reading) -> Any:
    """Return the value of a constraint as its test takes it: it may be written as in JSON, or as the cells are."""
    if name == "enum" and reading.kind is Kind.BOOLEAN:
        words = {True: reading.yes, False: reading.no}
        return [word for one in said for word in (words[one] if isinstance(one, bool) else [one])]
    if not name.lower().endswith(("minimum", "maximum")):
        return said
    if reading.kind in (Kind.DATE, Kind.DATETIME):
        try:
            datetime.fromisoformat(str(said))
        except ValueError:
            return moment_of(str(said), reading.order).isoformat()
    if reading.kind in (Kind.INTEGER, Kind.NUMBER):
        if isinstance(said, str) and (reading.decimal != "." or reading.group):
            with suppress(NotAValue):
                said = float(number_of(said, reading))
        if not math.isfinite(float(said)):
            raise ValueError(said)
    return said


def _key_tests(document: Mapping[str, Any]) -> Iterator[tuple[str, Test]]:
    key = _read_columns(document.get("primaryKey", []), "primaryKey")
    constrained = {column_name(one["name"]): one.get("constraints", {}) for one in document["fields"]}
    for column in key:
        if not constrained.get(column, {}).get("required"):
            yield f"{column}.required", Required(column)
    if key and not (len(key) == 1 and constrained.get(key[0], {}).get("unique")):
        yield "primaryKey", Unique(tuple(key))
    for place, unique in enumerate(document.get("uniqueKeys", [])):
        if columns := _read_columns(unique, "uniqueKeys"):
            yield f"uniqueKeys.{place}", Unique(tuple(columns))
    for place, (own, resource, wanted) in enumerate(read_references(document)):
        yield f"foreignKeys.{place}", Listed(own, resource or _name_list(wanted))


def read_references(document: Mapping[str, Any]) -> Iterator[tuple[tuple[str, ...], str, tuple[str, ...]]]:
    """Yield each foreign key: its columns, the table that it names (none for its own), and the columns there."""
    says = _("Each of “foreignKeys” has “fields” and a “reference” with a “resource”.")
    for foreign in document.get("foreignKeys", []):
        try:
            columns = _read_columns(foreign["fields"], "foreignKeys")
            resource = foreign["reference"].get("resource") or ""
            wanted = _read_columns(foreign["reference"].get("fields", []), "foreignKeys")
        except (TypeError, KeyError, AttributeError) as problem:
            raise BadRules("rules-foreign", says) from problem
        if not columns or (not resource and len(wanted) != len(columns)):
            raise BadRules("rules-foreign", says)
        yield tuple(columns), str(resource), tuple(wanted)


def _name_list(columns: Sequence[str]) -> str:
    return f"({', '.join(columns)})"


def _row_tests(ours: Mapping[str, Any]) -> Iterator[tuple[str, Test]]:
    try:
        for first, second in ours.get("order", []):
            yield f"order.{first}.{second}", Compared(first, Sign.AT_MOST, second)
        for first, sign, second in ours.get("compare", []):
            yield f"compare.{first}.{second}", Compared(first, Sign(sign), second)
        for one in ours.get("sums", []):
            yield f"sums.{one['total']}", Sums(one["total"], tuple(one["parts"]), float(one.get("tolerance", 0.005)))
        for one in ours.get("implies", []):
            yield f"implies.{one['if']}.{one['then']}", Implies(one["if"], tuple(one.get("values", ())), one["then"])
        if drift := ours.get("drift"):
            yield "drift", Drift(int(drift["rows"]), float(drift.get("share", 0.2)))
    except (TypeError, KeyError, ValueError) as problem:
        says = _("“tequio” holds a rule that cannot be read: %(why)s")
        raise BadRules("rules-row", says, why=str(problem)) from problem


def _read_pattern(pattern: Any, column: str) -> str:
    try:
        re.compile(pattern)
    except (re.error, TypeError) as problem:
        says = _("The pattern of %(column)s is no regular expression: %(why)s")
        raise BadRules("rules-pattern", says, column=column, why=str(problem)) from problem
    if re.search(r"\(\?[=!<]|\\[1-9]|(?<!\\)[*+?}]\+", pattern):
        says = _("The pattern of %(column)s looks ahead, looks back or repeats a group. Write it without that.")
        raise BadRules("rules-pattern", says, column=column)
    return str(pattern)


def _read_severity(said: Any, name: str) -> Severity:
    if said not in list(Severity):
        says = _("The severity of %(name)s is error, warning or note.")
        raise BadRules("rules-severity", says, name=name)
    return Severity(said)


def _refuse_unknown(said: Any, known: set[str], where: str) -> None:
    if not isinstance(said, Mapping):
        raise BadRules("rules-shape", _("%(where)s should hold a JSON object."), where=where)
    if unknown := sorted(set(said) - known):
        says = _("%(where)s has a word that is not known: %(word)s. Known are %(known)s.")
        raise BadRules("rules-word", says, where=where, word=unknown[0], known=", ".join(sorted(known)))


def _read_columns(said: Any, where: str) -> list[str]:
    return [column_name(one) for one in _read_texts([said] if isinstance(said, str) else said, where)]


def _read_labelled(said: Any, where: str) -> list[str]:
    """Read a list of values, each alone or as {"value": …, "label": …}."""
    bare = [one.get("value") if isinstance(one, Mapping) else one for one in said] if isinstance(said, list) else said
    return _read_texts(bare, where)


def _read_texts(said: Any, where: str) -> list[str]:
    if not isinstance(said, list) or not all(isinstance(one, str | int | float) for one in said):
        raise BadRules("rules-list", _("%(where)s should be a list of texts."), where=where)
    return [str(one) for one in said]
