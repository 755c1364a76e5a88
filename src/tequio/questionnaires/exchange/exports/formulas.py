"""Conditions and limits as the XPath of ODK."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass

from tequio.kit.event import json_value
from tequio.questionnaires.conditions import Tree
from tequio.questionnaires.exchange.vocab import SIGNS
from tequio.questionnaires.models import Question
from tequio.questionnaires.vocab import DATES, NUMBERS, TEXTS, Kind, Op

# XPath has no escapes, and pyxform straightens quotes and reads "${" even within them.
_CUTS = re.compile(r"(['‘’]+)|(?<=\$)(?=\{)")


@dataclass(frozen=True)
class Named:
    """A question, and the names that it, its options and its rows have in the form, by their codes."""

    question: Question
    name: str
    options: Mapping[str, str]
    rows: Mapping[str, str]


def write_relevant(tree: Tree, named: Mapping[str, Named]) -> str:
    """Write a condition so that it reads back as the same tree."""
    if "not" in tree:
        return f"not({write_relevant(tree['not'], named)})"
    for join, word, neutral in (("all", " and ", "true()"), ("any", " or ", "false()")):
        if join in tree:
            parts = [_write_member(one, named) for one in tree[join]]
            return word.join(parts if len(parts) > 1 else [*parts, neutral])
    return _write_leaf(tree, named[tree["code"]]) if "op" in tree else ""


def write_constraint(question: Question) -> str:
    """Write the limits that a question sets of its own."""
    if question.kind in TEXTS:
        return f"string-length(.) <= {question.max_length}" if question.max_length else ""
    limits = ((">=", question.minimum), ("<=", question.maximum)) if question.kind in NUMBERS else ()
    return " and ".join(f". {sign} {json_value(limit)}" for sign, limit in limits if limit is not None)


def _write_member(tree: Tree, named: Mapping[str, Named]) -> str:
    written = write_relevant(tree, named)
    return f"({written})" if "all" in tree or "any" in tree else written


def _write_leaf(leaf: Tree, asked: Named) -> str:
    kind, op, value, field = asked.question.kind, leaf["op"], leaf.get("value", ""), f"${{{asked.name}}}"
    if kind == Kind.MATRIX:
        if op == Op.ANSWERED:
            return f"concat({', '.join(f'${{{one}}}' for one in asked.rows.values())}) != ''"
        row, _colon, option = value.partition(":")
        return f"${{{asked.rows[row]}}} = '{asked.options[option]}'"
    if op == Op.ANSWERED:
        return f"{field} != ''"
    if op == Op.HAS:
        return f"selected({field}, '{asked.options[value]}')"
    if kind in DATES:
        value = f"date('{value}')" if kind == Kind.DATE else f"date('{value}-01')"
    elif kind not in NUMBERS and kind != Kind.SCALE:
        value = _quote_text(asked.options.get(value, value))
    return f"{field} {SIGNS[op]} {value}"


def _quote_text(text: str) -> str:
    pieces = [f'"{one}"' if one[0] in "'‘’" else f"'{one}'" for one in _CUTS.split(text) if one]
    return pieces[0] if len(pieces) == 1 else f"concat({', '.join(pieces)})"
