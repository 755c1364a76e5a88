"""A structured question as a person would write it in SQL, to go on from there. Only the sandbox runs it."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping, Sequence
from datetime import date, datetime
from functools import cache

import duckdb

from tequio.tables import engine
from tequio.tables.query import words
from tequio.tables.query.building import AGGREGATES, Builder, Value
from tequio.tables.query.question import Question

_NAME = r'"((?:[^"]|"")*)"'
_PIECE = re.compile(rf"regexp_matches\({_NAME}, \?\)|{_NAME}|\?")
_PARTS = {"": "{}", "year": "year({})", "month": "strftime({}, '%Y-%m')"}


def spell_name(name: str) -> str:
    """Write the name of a column, between quotes only if it needs them."""
    is_plain = re.fullmatch(r"[a-z_áéíóúñ][a-z0-9_áéíóúñ]*", name.lower()) and name.lower() not in _list_keywords()
    return name if is_plain else engine.quote_name(name)


def spell_question(question: Question, columns: Mapping[str, str], names: Sequence[str] = ()) -> str:
    """Write a question; `names` are those of its groups and measures, and its size, if any, is its limit."""
    chosen = [spell_name(one) for one in question.columns]
    groups = [_PARTS[one.part].format(spell_name(one.column)) for one in question.groups]
    measures = [AGGREGATES[m.measure].format(spell_name(m.column) if m.column else "*") for m in question.measures]
    called = [spell_name(one) for one in names]
    chosen += [one if one == name else f"{one} AS {name}" for one, name in zip(groups + measures, called, strict=True)]
    keys = [*((one.name, False) for one in question.groups), *((one.name, True) for one in question.measures)]
    known = dict(zip(keys, called, strict=True))
    order = {
        known.get((one.column, one.is_measure), spell_name(one.column)): one.is_descending for one in question.sort
    }
    order |= {one: False for one in called[: len(groups)] if one not in order}
    clauses = {
        "SELECT": ", ".join(chosen) or "*",
        "FROM": "data",
        "WHERE": _spell_conditions(question, columns),
        "GROUP BY": ", ".join(groups),
        "ORDER BY": ", ".join(name + " DESC" * goes_down for name, goes_down in order.items()),
        "LIMIT": question.size,
    }
    return "\n".join(f"{word} {rest}" for word, rest in clauses.items() if rest)


def _spell_conditions(question: Question, columns: Mapping[str, str]) -> str:
    conditions, parameters = Builder(question, columns).list_conditions()
    sought = [*question.words, *(str(one.values[0]) for one in question.filters if one.comparison == "contains")]
    texts, values = {words.pattern(one): one for one in sought}, iter(parameters)

    def spell(piece: re.Match[str]) -> str:
        if piece[0] == "?":
            return _spell_value(next(values))
        name = spell_name((piece[1] or piece[2]).replace('""', '"'))
        if not piece[1]:
            return name
        letters = unicodedata.normalize("NFD", texts[str(next(values))].lower())
        bare = "".join(one for one in letters if not unicodedata.combining(one))
        return f"contains(strip_accents(lower({name})), {_spell_value(bare)})"

    return _PIECE.sub(spell, "\n  AND ".join(conditions))


def _spell_value(value: Value) -> str:
    if isinstance(value, date):
        return f"{'TIMESTAMP' if isinstance(value, datetime) else 'DATE'} '{value}'"
    return "'" + value.replace("'", "''") + "'" if isinstance(value, str) else str(value).lower()


@cache
def _list_keywords() -> frozenset[str]:
    with duckdb.connect(config={"threads": 1}) as base:
        found = base.execute("SELECT keyword_name FROM duckdb_keywords() WHERE keyword_category <> 'unreserved'")
        return frozenset(name for (name,) in found.fetchall())
