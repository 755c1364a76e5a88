"""The part of ODK's XPath that a condition or a limit can say. Nothing is ever run: the rest is `Lacking`."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any, NamedTuple

from tequio.questionnaires import conditions
from tequio.questionnaires.exchange.vocab import MOST_NESTING, SIGNS
from tequio.questionnaires.models import Question
from tequio.questionnaires.vocab import DATES, MOST_DECIMALS, MOST_DIGITS, Kind, Op

Tree = dict[str, Any]
_TOKEN = re.compile(
    r"""\s*(?:\$\{(?P<field>[^{}\s]+)\}|(?P<text>'[^']*'|"[^"]*"|‘[^‘’']*[’']|“[^“”"]*[”"])"""
    r"|(?P<number>-?(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+))|(?P<sign>[<>!]=|[<>=(),.]|[a-zA-Z][-a-zA-Z]*))"
)
_NUMBER = re.compile(rf"-?(?:[0-9]{{1,{MOST_DIGITS}}}(?:\.[0-9]{{0,20}})?|\.[0-9]{{1,20}})")
_OPS = {sign: op for op, sign in SIGNS.items()}
_MIRRORED = {"<": ">", "<=": ">=", ">": "<", ">=": "<="}
_ORDERS = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}
_EXACT = 15  # digits that SQLite keeps of a number
_COUNTS = ("string-length", "count-selected")


class Lacking(ValueError):
    """A formula that a questionnaire cannot say."""


class Node(NamedTuple):
    """Part of a formula: a `field`, a `text`, the answer itself (`.`), or a sign or function with what it joins."""

    kind: str
    value: str = ""
    parts: tuple[Node, ...] = ()


@dataclass(frozen=True)
class Known:
    """What a name of the form stands for: a question, or a `row` of one. `codes` are its options by their names."""

    question: Question
    codes: Mapping[str, str] = field(default_factory=dict)
    row: str = ""


def read_relevant(formula: str, known: Mapping[str, Known]) -> Tree:
    """Return the condition that a formula means, given the questions before it. Raises Lacking."""
    node = parse_formula(formula)
    if node == Node("true"):
        return {}
    tree = _read_branch(node, known)
    try:
        return conditions.tidy_tree(tree)
    except ValueError:
        raise Lacking(formula) from None


def read_limits(formula: str, subject: Node, step: Decimal) -> tuple[Decimal | None, Decimal | None, bool]:
    """Return the least and the most that a constraint sets of something, and whether it says nothing else."""
    try:
        node = parse_formula(formula)
    except Lacking:
        return None, None, False
    lows: list[Decimal] = []
    highs: list[Decimal] = []
    parts = node.parts if node.kind == "and" else (node,)
    for part in parts:
        sign, left, right = _orient_comparison(part) if part.kind in _ORDERS else ("", node, node)
        if sign and left == subject and right.kind == "text" and (limit := read_decimal(right.value)) is not None:
            (lows if ">" in sign else highs).append(_step_inside(sign, limit, step))
    return max(lows, default=None), min(highs, default=None), len(lows) + len(highs) == len(parts)


def read_decimal(text: str) -> Decimal | None:
    """Return a number that a question can keep, else None."""
    if not _NUMBER.fullmatch(text):
        return None
    value = Decimal(text)
    return (
        value if value == round(value, MOST_DECIMALS) and len(value.normalize().as_tuple().digits) <= _EXACT else None
    )


def parse_formula(formula: str) -> Node:
    """Return the parts of a formula; brackets keep what they hold together. Raises Lacking."""
    tokens, at = [Node("end")], 0
    while at < len(formula):
        found = _TOKEN.match(formula, at)
        if found is None or found.lastgroup is None:
            raise Lacking(formula)
        kind, at, text = found.lastgroup, found.end(), found[found.lastgroup]
        said = {"text": Node("text", text[1:-1]), "number": Node("text", text), "field": Node("field", text)}
        tokens.append(said.get(kind) or Node("sign", text.lower()))
    stack = [tokens[0], *reversed(tokens[1:])]
    node = _parse_either(stack, MOST_NESTING)
    if len(stack) > 1:
        raise Lacking(formula)
    return node


def _step_inside(sign: str, limit: Decimal, step: Decimal) -> Decimal:
    """Return the last number that can be typed before a limit which is itself left out."""
    inside = read_decimal(str(limit + (step if sign == ">" else -step)))
    return limit if "=" in sign or limit % step or inside is None else inside


def _take_sign(stack: list[Node], *signs: str) -> str:
    return stack.pop().value if stack[-1].kind == "sign" and stack[-1].value in signs else ""


def _parse_joined(stack: list[Node], word: str, parse: Callable[[], Node]) -> Node:
    parts = [parse()]
    while _take_sign(stack, word):
        parts.append(parse())
    return parts[0] if len(parts) == 1 else Node(word, parts=tuple(parts))


def _parse_either(stack: list[Node], room: int) -> Node:
    return _parse_joined(stack, "or", lambda: _parse_joined(stack, "and", lambda: _parse_comparison(stack, room)))


def _parse_comparison(stack: list[Node], room: int) -> Node:
    left = _parse_value(stack, room)
    return Node(sign, parts=(left, _parse_value(stack, room))) if (sign := _take_sign(stack, *_OPS)) else left


def _parse_value(stack: list[Node], room: int) -> Node:
    if not room or stack[-1].kind == "end":
        raise Lacking
    token = stack.pop()
    if token.kind != "sign" or token.value == ".":
        return Node(".") if token.kind == "sign" else token
    is_call = token.value[0].isalpha() and token.value not in ("and", "or", "text", "field")
    if not (_take_sign(stack, "(") if is_call else token.value == "("):
        raise Lacking
    parts = [] if stack[-1] == Node("sign", ")") else [_parse_either(stack, room - 1)]
    while is_call and _take_sign(stack, ","):
        parts.append(_parse_either(stack, room - 1))
    if not _take_sign(stack, ")") or not (is_call or parts):
        raise Lacking
    if token.value in ("concat", "date") and parts and all(one.kind == "text" for one in parts):
        return Node("text", "".join(one.value for one in parts))
    return Node(token.value, parts=tuple(parts)) if is_call else parts[0]


def _orient_comparison(node: Node) -> tuple[str, Node, Node]:
    left, right = node.parts
    return (_MIRRORED.get(node.kind, node.kind), right, left) if left.kind == "text" else (node.kind, left, right)


def _read_branch(node: Node, known: Mapping[str, Known]) -> Tree:
    if node.kind in ("and", "or"):
        join, neutral = ("all", Node("true")) if node.kind == "and" else ("any", Node("false"))
        return {join: [_read_branch(one, known) for one in node.parts if one != neutral]}
    if node.kind == "not" and len(node.parts) == 1:
        return {"not": _read_branch(node.parts[0], known)}
    if node.kind == "selected" and len(node.parts) == 2 and node.parts[1].kind == "text":
        asked = _find_field(node.parts[0], known)
        is_list = asked.question.kind in (Kind.MULTIPLE, Kind.RANKING)
        return _compare_answer(asked, Op.HAS if is_list else Op.IS, node.parts[1].value)
    if node.kind not in _OPS:
        raise Lacking
    sign, left, right = _orient_comparison(node)
    if right.kind != "text":
        raise Lacking
    if left.kind in _COUNTS and len(left.parts) == 1:
        emptiness = {(">", "0"): "!=", ("!=", "0"): "!=", (">=", "1"): "!=", ("=", "0"): "=", ("<", "1"): "="}
        return _ask_answered(emptiness.get((sign, right.value), ""), left.parts[0], known)
    if not right.value:
        return _ask_answered(sign, left, known)
    return _compare_answer(_find_field(left, known), _OPS[sign], right.value)


def _find_field(node: Node, known: Mapping[str, Known]) -> Known:
    if node.kind != "field" or node.value not in known:
        raise Lacking
    return known[node.value]


def _ask_answered(sign: str, node: Node, known: Mapping[str, Known]) -> Tree:
    """Return that something is not empty (!=) or is (=): an answer, a row of a matrix, or all its rows together."""
    fields = [_find_field(one, known) for one in (node.parts if node.kind == "concat" else [node])]
    if sign not in ("=", "!=") or not fields or any(one.question is not fields[0].question for one in fields):
        raise Lacking
    question = fields[0].question
    tree: Tree = {"code": question.code, "op": Op.ANSWERED}
    if fields[0].row and {one.row for one in fields} != set(question.row_labels):
        if len(fields) > 1:
            raise Lacking
        tree = {"any": [_compare_answer(fields[0], Op.IS, name) for name in fields[0].codes]}
    return tree if sign == "!=" else {"not": tree}


def _compare_answer(asked: Known, op: Op, value: str) -> Tree:
    question = asked.question
    number = read_decimal(value)
    if SIGNS.get(op) in _ORDERS and number is not None and asked.codes and value not in _list_points(question):
        # Options that are named by numbers: which of them is all that a condition can say.
        met = [one for one in asked.codes if (n := read_decimal(one)) is not None and _ORDERS[SIGNS[op]](n, number)]
        return conditions.join_rules("any", [_compare_answer(asked, Op.IS, one) for one in met or [""]])
    if asked.codes and question.kind != Kind.SCALE:
        value = asked.codes.get(value, "")
    elif question.kind in DATES:
        value = value.removesuffix("-01") if question.kind == Kind.MONTH else value
    leaf: Tree = {"code": question.code, "op": op, "value": value}
    if asked.row and op in (Op.IS, Op.IS_NOT):
        leaf |= {"op": Op.HAS, "value": f"{asked.row}:{value}"}
    if conditions.find_fault([question, Question(shown_if=conditions.tidy_tree(leaf))]):
        raise Lacking
    return {"not": leaf} if asked.row and op == Op.IS_NOT else leaf


def _list_points(question: Question) -> list[str]:
    return [str(one) for one in question.points] if question.kind == Kind.SCALE else []
