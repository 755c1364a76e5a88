"""Which questions are asked, given what was answered before them. Nothing here reads or writes a table.

A condition is `{}` (always), `{"all": […]}`, `{"any": […]}`, `{"not": …}` or a leaf `{"code", "op", "value"}`. It only
looks at earlier questions, so one pass from the top decides all. A question that is not asked counts as unanswered.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import Enum, auto
from typing import Any

from tequio.kit import text as words
from tequio.kit.event import json_value
from tequio.questionnaires.models import Question, Section
from tequio.questionnaires.vocab import (
    DATES,
    DEEPEST_CONDITION,
    MOST_RULES,
    NUMBERS,
    TEXTS,
    Kind,
    Op,
)

Tree = Mapping[str, Any]
JOINS = ("all", "any")
_ORDERS = {Op.LT: operator.lt, Op.LE: operator.le, Op.GT: operator.gt, Op.GE: operator.ge}
_SAME = (Op.IS, Op.IS_NOT)
# What can be asked of the answer to each kind of question.
OPS: dict[str, tuple[Op, ...]] = (
    dict.fromkeys(Kind, (Op.ANSWERED,))
    | dict.fromkeys((Kind.SINGLE, Kind.YES_NO, *TEXTS), (*_SAME, Op.ANSWERED))
    | dict.fromkeys((Kind.MULTIPLE, Kind.RANKING, Kind.MATRIX), (Op.HAS, Op.ANSWERED))
    | dict.fromkeys((Kind.SCALE, *NUMBERS, *DATES), (*_SAME, *_ORDERS, Op.ANSWERED))
)
_NUMBER = re.compile(r"-?[0-9]{1,18}(?:\.[0-9]{1,8})?")
_DAY = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")


class Trouble(Enum):
    """Why a condition cannot stand."""

    MISSING = auto()  # the question that it looks at is not there
    LATER = auto()  # …or does not come before it
    KIND = auto()  # …or takes another kind of answer
    VALUE = auto()  # …or can never have that answer


@dataclass(frozen=True)
class Fault:
    """A leaf that cannot stand, and whose it is."""

    part: Section | Question
    leaf: Tree
    trouble: Trouble


def shown_codes(sections: Iterable[Section], values: Mapping[str, Any]) -> set[str]:
    """Return the codes of the questions that are asked of whoever answered `values`, {code: answer_value}."""
    counted: dict[str, Any] = {}
    for section in sections:
        if holds(section.shown_if, counted):
            for question in section.questions.all():
                if holds(question.shown_if, counted):
                    value = values.get(question.code)
                    counted[question.code] = _Written(value) if value and question.kind in TEXTS else value
    return set(counted)


def holds(tree: Tree, values: Mapping[str, Any]) -> bool:
    """Tell whether a condition is met; what `values` lacks was not answered."""
    return judge(tree, {one["code"]: values.get(one["code"]) for one in leaves(tree)}) is True


def judge(tree: Tree, known: Mapping[str, Any]) -> bool | None:
    """Tell whether a condition is met; None if that depends on a question that `known` lacks."""
    if "not" in tree:
        inner = judge(tree["not"], known)
        return None if inner is None else not inner
    for join, decisive in zip(JOINS, (False, True), strict=True):
        if join in tree:
            found = {judge(one, known) for one in tree[join]}
            return decisive if decisive in found else None if None in found else not decisive
    if "op" not in tree:
        return True
    return _judge_leaf(tree, known[tree["code"]]) if tree["code"] in known else None


def leaves(tree: Tree) -> Iterator[Tree]:
    """Yield each comparison of a condition."""
    if "op" in tree:
        yield tree
    for one in [tree["not"]] if "not" in tree else tree.get("all") or tree.get("any") or ():
        yield from leaves(one)


def split_rules(tree: Tree) -> tuple[str, list[Tree]]:
    """Return a condition as a list of rules, and whether all of them must be met or any."""
    for join in JOINS:
        if join in tree:
            return join, list(tree[join])
    return "all", [tree] if tree else []


def join_rules(join: str, rules: Sequence[Tree]) -> dict[str, Any]:
    """Return the condition of some rules; a single one stands alone."""
    return {join: list(rules)} if len(rules) > 1 else dict(rules[0]) if rules else {}


def tidy_tree(tree: Any) -> dict[str, Any]:
    """Return a condition with its values as text; raise ValueError for what is none, or is too large."""
    made = _tidy_branch(tree, DEEPEST_CONDITION) if tree else {}
    if sum(1 for _leaf in leaves(made)) > MOST_RULES:
        raise ValueError(tree)
    return made


def list_parts(sections: Iterable[Section]) -> list[Section | Question]:
    """Return each section followed by its questions."""
    parts: list[Section | Question] = []
    for section in sections:
        parts += [section, *section.questions.all()]
    return parts


def find_fault(parts: Sequence[Section | Question]) -> Fault | None:
    """Return the first thing that the condition of one of some parts needs and does not have."""
    everywhere = {one.code for one in parts if isinstance(one, Question)}
    earlier: dict[str, Question] = {}
    for part in parts:
        for leaf in leaves(part.shown_if):
            asked = earlier.get(leaf["code"])
            if asked is None:
                return Fault(part, leaf, Trouble.LATER if leaf["code"] in everywhere else Trouble.MISSING)
            if leaf["op"] not in OPS[asked.kind]:
                return Fault(part, leaf, Trouble.KIND)
            if leaf["op"] != Op.ANSWERED and not _can_compare(asked, leaf["value"]):
                return Fault(part, leaf, Trouble.VALUE)
        if isinstance(part, Question):
            earlier[part.code] = part
    return None


def list_earlier(sections: Iterable[Section], part: Section | Question) -> list[Question]:
    """Return the questions that the condition of a section or a question may look at."""
    parts = list_parts(sections)
    return [one for one in parts[: parts.index(part)] if isinstance(one, Question)]


def list_gates(sections: Iterable[Section]) -> list[tuple[str, Tree]]:
    """Return each question's code, in order, with all that must be met for it to be asked."""
    return [
        (one.code, join_rules("all", [tree for tree in (section.shown_if, one.shown_if) if tree]))
        for section in sections
        for one in section.questions.all()
    ]


class Route:
    """The way of a pen through some gates. Two ways that meet, knowing the same of what is to come, are walked once."""

    def __init__(self, gates: Sequence[tuple[str, Tree]]) -> None:
        self.gates = gates
        # The last place that looks at each question, and the last that needs each condition.
        self._last_look = {leaf["code"]: place for place, (_code, tree) in enumerate(gates) for leaf in leaves(tree)}
        self._last_need = {repr(one): place for place, (_code, tree) in enumerate(gates) for one in _list_needs(tree)}
        self._ends: dict[tuple[int, str, str], int] = {}

    def find_next(self, start: int, known: Mapping[str, Any], failed: Tree | None = None) -> int:
        """Return the first place from `start` that some answers, or a failed condition, leave open."""
        known, name, place, passed = dict(known), repr(failed), start, []
        while place < len(self.gates):
            if len(known) <= MOST_RULES:  # more would cost more to compare than to walk
                known = {code: value for code, value in known.items() if self._last_look.get(code, -1) >= place}
                state = (place, repr(known), name if self._last_need.get(name, -1) >= place else "")
                if state in self._ends:
                    place = self._ends[state]
                    break
                passed.append(state)
            code, tree = self.gates[place]
            if failed not in _list_needs(tree) and judge(tree, known) is not False:
                break
            known[code] = None
            place += 1
        self._ends |= dict.fromkeys(passed, place)
        return place


def _list_needs(tree: Tree) -> tuple[Tree, ...]:
    return (tree, *tree.get("all", ()))


class _Written(str):
    """Words that somebody typed: they are compared without case or accents, as a code is not."""

    __slots__ = ()


def _judge_leaf(leaf: Tree, value: Any) -> bool:
    op = leaf["op"]
    if value is None or value in ("", []):
        return bool(op == Op.IS_NOT)
    if op == Op.ANSWERED:
        return True
    wanted = leaf["value"]
    if op == Op.HAS:
        return wanted in value
    if isinstance(value, bool):
        value = "yes" if value else "no"
    elif isinstance(value, Decimal | int):
        wanted = Decimal(wanted)
    elif isinstance(value, _Written):
        value, wanted = words.fold(value), words.fold(wanted)
    return bool(_ORDERS[op](value, wanted) if op in _ORDERS else (value == wanted) == (op == Op.IS))


def _tidy_branch(tree: Any, room: int) -> dict[str, Any]:
    if not isinstance(tree, Mapping) or not room:
        raise ValueError(tree)
    if set(tree) == {"not"}:
        return {"not": _tidy_branch(tree["not"], room - 1)}
    for join in JOINS:
        if set(tree) == {join} and isinstance(tree[join], list | tuple) and tree[join]:
            return {join: [_tidy_branch(one, room - 1) for one in tree[join]]}
    # The first release named this shorter leaf.
    leaf = {"code": tree["code"], "op": Op.IS, "value": tree["is"]} if set(tree) == {"code", "is"} else tree
    if not isinstance(leaf.get("code"), str) or leaf.get("op") not in Op.values or set(leaf) - {"code", "op", "value"}:
        raise ValueError(tree)
    made = {"code": leaf["code"], "op": str(leaf["op"])}
    return made if leaf["op"] == Op.ANSWERED else made | {"value": _write_value(leaf.get("value"))}


def _write_value(value: Any) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if not isinstance(value, str | int | Decimal | date):
        raise ValueError(value)
    return words.tidy(str(json_value(value)))


def _can_compare(question: Question, value: str) -> bool:
    kind = question.kind
    if kind in TEXTS:
        return bool(value)
    if kind in NUMBERS or kind == Kind.SCALE:
        return _NUMBER.fullmatch(value) is not None and (kind in NUMBERS or Decimal(value) in question.points)
    if kind in DATES:
        day = value if kind == Kind.DATE else f"{value}-01"
        try:
            return bool(_DAY.fullmatch(day) and date.fromisoformat(day))
        except ValueError:
            return False
    if kind == Kind.MATRIX:
        row, _colon, option = value.partition(":")
        return row in question.row_labels and option in question.labels
    return value in question.offered
