"""Which SQL is let through to the database: one SELECT over the version's own table, of parts that are on the list.

DuckDB's own parser gives the tree, in the child process only: ten nested WITHs (138 bytes) hang that parser for good.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

import duckdb

from tequio.tables.query import allowed
from tequio.tables.query.refused import MOST_BYTES_OF_SQL, Refused

MOST_PARTS = 3_000
MOST_DEPTH = 60
MOST_TABLES = 30
MOST_GROUPINGS = 64

Node = Mapping[str, Any]

_QUERIES = {"SELECT_NODE", "SET_OPERATION_NODE", "RECURSIVE_CTE_NODE"}
_SOURCES = {"BASE_TABLE", "SUBQUERY", "JOIN", "TABLE_FUNCTION", "EXPRESSION_LIST", "EMPTY", "SHOW_REF"}
_MODIFIERS = {"ORDER_MODIFIER", "LIMIT_MODIFIER", "DISTINCT_MODIFIER"}
_ORDERS = {"ORDER_DEFAULT", "ASCENDING", "DESCENDING"}
_TYPES = _QUERIES | _SOURCES | _MODIFIERS | _ORDERS
_CLASSES = {
    "BETWEEN", "CASE", "CAST", "COLLATE", "COLUMN_REF", "COMPARISON", "CONJUNCTION", "CONSTANT", "FUNCTION",
    "LAMBDA", "OPERATOR", "POSITIONAL_REFERENCE", "STAR", "SUBQUERY", "TYPE", "WINDOW",
}  # fmt: skip
# Columns that are functions when the table has no such column: they would tell how the server is set up.
_SPOKEN = {"current_catalog", "current_role", "current_schema", "current_user", "session_user", "user"}
_CLOCK = {"current_date", "current_time", "current_timestamp", "localtime", "localtimestamp"}
_CHANCE = {"now", "today", "random", "uuid"}
_INTERVALS = {"to_days", "to_weeks", "to_months", "to_quarters", "to_years"}
_SIGNS = {"-", "+", "trunc"}
_DATE = re.compile(r"\d{4}-\d\d-\d\d")
_PATH = re.compile(r"(?<![\w.~-])(?:[A-Za-z]:|\.{1,2})?(?:[/\\][\w.~+=-]+)+[/\\]?")
_POINTER = re.compile(r"\n(LINE (\d{1,5}): (?:\.\.\.)?)(.*)\n( *)\^+\s*$")
_LONGEST_DETAIL = 300
_READ_OF_A_DETAIL = 4_000


def judge(sql: str, *, tables: Iterable[str], parser: duckdb.DuckDBPyConnection, must_last: bool = False) -> None:
    """Let a question pass or raise Refused. `parser` is any connection: nothing of the SQL is run on it.

    An answer that `must_last` may depend on neither the clock nor chance.
    """
    if len(sql.encode("utf-8", "replace")) > MOST_BYTES_OF_SQL:
        raise Refused("sql-too-long", most=MOST_BYTES_OF_SQL)
    root = _parse_sql(sql, parser)
    own = tuple(name.lower() for name in tables)
    try:
        _Walk(frozenset(own), own[0], must_last=must_last).judge_query(root, frozenset())
    except RecursionError:
        raise Refused("sql-too-deep", most=MOST_DEPTH) from None


def scrub(message: str) -> str:
    """Return what the database says, on one line and without anything that looks like a path of the server."""
    first = message[:_READ_OF_A_DETAIL].split("\n\n", 1)[0].split("\nLINE ", 1)[0].split("Traceback", 1)[0]
    return _PATH.sub("…", " ".join(first.split()))[:_LONGEST_DETAIL]


def locate_error(message: str, sql: str) -> int:
    """Return the character of some SQL that the database's message points at; -1 if it points at none."""
    found, lines = _POINTER.search(message[-_READ_OF_A_DETAIL:]), sql.split("\n")
    if not found or not 0 <= (line := int(found[2]) - 1) < len(lines):
        return -1
    start = lines[line].find(found[3].removesuffix("..."))
    return -1 if start < 0 else sum(map(len, lines[:line])) + line + start + len(found[4]) - len(found[1])


def _parse_sql(sql: str, parser: duckdb.DuckDBPyConnection) -> Node:
    (text,) = parser.execute("SELECT json_serialize_sql(?::VARCHAR)", [sql]).fetchall()[0]
    try:
        said = json.loads(text)
    except RecursionError:
        raise Refused("sql-too-deep", most=MOST_DEPTH) from None
    if said["error"]:
        if said.get("error_type") == "not implemented":
            raise Refused("sql-not-a-select")
        at = len(sql.encode()[: int(said["position"])].decode(errors="ignore")) if "position" in said else -1
        raise Refused("sql-unreadable", detail=scrub(said.get("error_message", "")), at=at)
    statements = said["statements"]
    if not statements:
        raise Refused("sql-empty")
    if len(statements) > 1:
        raise Refused("sql-several", n=len(statements))
    root: Node = statements[0]["node"]
    return root


@dataclass
class _Walk:
    """One passage through the tree. `scope` is always the names of the WITHs that are visible there."""

    own: frozenset[str]
    table: str
    parts: int = 0
    tables: int = 0
    # How many reads of tables each WITH stands for: two that double each other ten times are a thousand.
    weights: dict[str, int] = field(default_factory=dict)
    must_last: bool = False

    def judge_query(self, node: Node, scope: frozenset[str], depth: int = 0) -> None:
        """Judge a query: its WITHs in order, each seeing those before it, then the rest."""
        if node.get("type") not in _QUERIES:
            raise Refused("sql-part", name=str(node.get("type")))
        self._count_part(depth)
        for entry in node["cte_map"]["map"]:
            scope = self._judge_with(entry, scope, depth)
        if node["type"] == "RECURSIVE_CTE_NODE":
            # The first part does not see its own name: there it would be a table or a view of the database.
            self.judge_query(node["left"], scope, depth + 1)
            self.judge_query(node["right"], scope | {node["cte_name"].lower()}, depth + 1)
            self._judge_below({key: part for key, part in node.items() if key not in ("left", "right")}, scope, depth)
            return
        if len(node.get("group_sets") or ()) > MOST_GROUPINGS:
            raise Refused("sql-too-many-parts", most=MOST_GROUPINGS)
        self._judge_below(node, scope, depth)

    def _judge_with(self, entry: Node, scope: frozenset[str], depth: int) -> frozenset[str]:
        name, before = entry["key"].lower(), self.tables
        self.weights[name] = 1
        self._judge_part(entry["value"], scope, depth + 1)
        self.weights[name] = max(1, self.tables - before)
        return scope | {name}

    def _judge_below(self, node: Node, scope: frozenset[str], depth: int) -> None:
        if self.must_last and node.get("sample"):
            raise Refused("sql-passing", name="SAMPLE")
        for key, part in node.items():
            if key != "cte_map":
                self._judge_part(part, scope, depth + 1)

    def _judge_part(self, part: Any, scope: frozenset[str], depth: int) -> None:
        if isinstance(part, list):
            for one in part:
                self._judge_part(one, scope, depth)
        elif isinstance(part, dict):
            self._judge_node(part, scope, depth)

    def _judge_node(self, node: Node, scope: frozenset[str], depth: int) -> None:
        kind, name = node.get("class"), node.get("type")
        if kind is not None:
            self._judge_expression(node, depth)
        elif isinstance(name, str):
            if name in _QUERIES:
                return self.judge_query(node, scope, depth)
            if name not in _TYPES:
                raise Refused("sql-part", name=name)
            self._judge_source(node, scope)
        return self._judge_below(node, scope, depth)

    def _count_part(self, depth: int) -> None:
        self.parts += 1
        if self.parts > MOST_PARTS:
            raise Refused("sql-too-many-parts", most=MOST_PARTS)
        if depth > MOST_DEPTH * 2:  # a level of SQL is about two of the tree
            raise Refused("sql-too-deep", most=MOST_DEPTH)

    def _judge_expression(self, node: Node, depth: int) -> None:
        self._count_part(depth)
        kind = node["class"]
        if self.must_last:
            _require_lasting(node)
        if kind == "PARAMETER":
            raise Refused("sql-parameter", name=f"${node.get('identifier', '')}")
        if kind not in _CLASSES:
            raise Refused("sql-part", name=str(kind))
        if kind in ("FUNCTION", "WINDOW"):
            _judge_function(node, allowed.FUNCTIONS)
        if kind == "COLUMN_REF" and str(node["column_names"][-1]).lower() in _SPOKEN:
            raise Refused("sql-function", name=str(node["column_names"][-1]))

    def _judge_source(self, node: Node, scope: frozenset[str]) -> None:
        name = node["type"]
        if name == "BASE_TABLE":
            self._judge_base(node, scope)
        elif name == "TABLE_FUNCTION":
            _judge_function(node["function"], allowed.TABLE_FUNCTIONS)
            self._count_tables(1)
        elif name == "SHOW_REF" and not (node.get("query") and node.get("show_type") in ("DESCRIBE", "SUMMARY")):
            raise Refused("sql-part", name="SHOW")

    def _judge_base(self, node: Node, scope: frozenset[str]) -> None:
        path = [str(part).lower() for part in node["qualified_name"]["path"]]
        if node.get("at_clause"):
            raise Refused("sql-part", name="AT")
        if path in [["main", own] for own in self.own]:
            return self._count_tables(1)
        if len(path) == 1 and path[0] in scope:
            return self._count_tables(self.weights.get(path[0], 1))
        if len(path) == 1 and path[0] in self.own:
            return self._count_tables(1)
        raise Refused("sql-unknown-table", name=".".join(node["qualified_name"]["path"]), table=self.table)

    def _count_tables(self, times: int) -> None:
        self.tables += times
        if self.tables > MOST_TABLES:
            raise Refused("sql-too-many-tables", most=MOST_TABLES)


def _require_lasting(node: Node) -> None:
    column, function = str(node.get("column_names", [""])[-1]).lower(), str(node.get("function_name", "")).lower()
    is_until_today = function == "age" and len(node.get("arguments", ())) == 1
    if column in _CLOCK or function in _CLOCK | _CHANCE or is_until_today:
        raise Refused("sql-passing", name=column or function)
    if function == "list_aggregate":  # it calls any aggregate by a text, also those that draw samples
        raise Refused("sql-function", name=function)


def _judge_function(node: Node, known: frozenset[str]) -> None:
    name = str(node.get("function_name", "")).lower()
    if name not in known:
        raise Refused("sql-function", name=name)
    if node.get("catalog") or node.get("schema") not in ("", "main", None):
        raise Refused("sql-method", name=name)
    most = allowed.CAPPED.get(name)
    if most is None:
        return
    arguments = [one["expression"] for one in node.get("arguments", ())]
    is_row = name in allowed.TABLE_FUNCTIONS
    widths = arguments if is_row else arguments[1 : 3 if name == "to_base" else 2]
    if not all(_is_small(one, most, is_row=is_row) for one in widths):
        raise Refused("sql-argument", name=name, most=most)


def _is_small(node: Node, most: int, *, is_row: bool) -> bool:
    """Whether an argument is a constant of bounded size; in a row of values also a date, or an interval of days."""
    if node["class"] == "CONSTANT":
        return _constant_is_small(node["literal"], most)
    if node["class"] == "CAST":
        return _is_small(node["child"], most, is_row=is_row)
    if node["class"] == "FUNCTION" and node["function_name"] in _SIGNS | (_INTERVALS if is_row else set()):
        arguments = [one["expression"] for one in node["arguments"]]
        return len(arguments) == 1 and _is_small(arguments[0], most, is_row=is_row)
    return False


def _constant_is_small(literal: Node, most: int) -> bool:
    """Whether a number is small, also written as text ('2000000000' is cast in silence); other text is short."""
    text = str(literal.get("text", "")).replace("_", "")
    if literal.get("kind") == "INTEGER":
        return text.isdecimal() and len(text) < 10 and int(text) <= most
    if literal.get("kind") != "STRING":
        return False
    return bool(_DATE.fullmatch(text)) or (text.isdecimal() and len(text) < 10 and int(text) <= most)
