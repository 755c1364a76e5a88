"""The columns and the order of a read, written once for each shape of it (decision 0049).

Django works them out anew for every read, column by column, and a page reads dozens of tables with their neighbours.
They follow from the model, what comes with it, and the tables that are joined already: never from a value. Conditions
and annotations, which hold the values, are written each time. No row is remembered.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from functools import cache, lru_cache
from typing import Any, NamedTuple

from django.apps import apps
from django.core.exceptions import EmptyResultSet, FullResultSet
from django.db.backends.base.operations import BaseDatabaseOperations
from django.db.models.expressions import Col
from django.db.models.sql.compiler import SQLCompiler

SHAPES = 1024  # that a process remembers: those that it met last


class _Written(NamedTuple):
    """What Django wrote for a shape, the tables that it joined for that, and how often it used each."""

    found: Any
    joined: dict[str, Any]
    used: dict[str, int]


@lru_cache(maxsize=SHAPES)
def _find_shelf(_shape: Hashable) -> list[_Written]:
    return []


class Compiler(SQLCompiler):
    """Writes the same SQL as Django's own, to which it leaves whatever is unusual."""

    _converters: dict[int, Any] | None = None  # of the columns that are no annotation; None if nothing was recalled

    def setup_query(self, with_col_aliases: bool = False) -> None:
        """Recall the columns, and write the annotations among them."""
        query: Any = self.query
        self._converters = None
        if with_col_aliases or not _is_usual(query):
            return super().setup_query(with_col_aliases)
        annotations = query.annotation_select
        try:
            written = [(one, one.select_format(self, *self.compile(one)), name) for name, one in annotations.items()]
        except EmptyResultSet, FullResultSet:
            return super().setup_query()
        names, is_deferred = query.deferred_loading
        shape = ("columns", repr(query.select_related), frozenset(names), is_deferred, tuple(annotations))
        columns, self.klass_info, self.annotation_col_map, self._converters = self._recall(shape, self._write_columns)
        self.select = [*columns]
        self.col_count = len(columns)
        for one in written:
            self.select[self.annotation_col_map[one[2]]] = one
        return None

    def _write_columns(self) -> tuple[Any, ...]:
        super().setup_query()
        columns: Any = [None if one[2] else one for one in self.select]  # an annotation has a name, and may hold values
        converters = super().get_converters([one and one[0] for one in columns])
        return columns, self.klass_info, self.annotation_col_map, converters

    def get_converters(self, expressions: Any) -> Any:
        """Return what turns the cells of each column into values."""
        if self._converters is None:
            return super().get_converters(expressions)
        if not self.annotation_col_map:
            return self._converters
        annotations: Any = [one if name else None for one, _sql, name in self.select]
        return self._converters | super().get_converters(annotations)

    def get_order_by(self) -> Any:
        """Recall an order that names only fields."""
        query: Any = self.query
        fields = query.order_by or (query.default_ordering and query.model and query.model._meta.ordering) or ()
        if not fields or self._converters is None or not all(_is_field(one, query) for one in fields):
            return super().get_order_by()
        shape = ("order", query.order_by, query.standard_ordering)
        order, self._meta_ordering = self._recall(shape, self._write_order)
        # The day of an instant, say, depends on the zone of whoever asks.
        return [*order] if all(isinstance(one.expression, Col) for one, _sql in order) else super().get_order_by()

    def _write_order(self) -> tuple[Any, Any]:
        return super().get_order_by(), self._meta_ordering

    def _recall(self, shape: Hashable, write: Callable[[], Any]) -> Any:
        """Return what `write` returns, and leave the tables of the query as it leaves them."""
        query: Any = self.query
        tables, uses = query.alias_map, query.alias_refcount
        joins = tuple(
            (alias, one.table_name, one.parent_alias, one.join_type, getattr(one, "join_field", None), not uses[alias])
            for alias, one in tables.items()
        )
        shelf = _find_shelf((self.connection.vendor, query.model, query.alias_prefix, joins, shape))
        if not shelf:
            before = dict(uses)
            found = write()
            joined = {alias: one for alias, one in tables.items() if alias not in before}
            shelf.append(_Written(found, joined, {alias: now - before.get(alias, 0) for alias, now in uses.items()}))
            return found
        found, joined, used = shelf[0]
        for alias, one in joined.items():
            tables[alias] = one
            query.table_map.setdefault(one.table_name, []).append(alias)
        for alias, times in used.items():
            uses[alias] = uses.get(alias, 0) + times
        return found


def _is_usual(query: Any) -> bool:
    """Tell whether it reads whole rows of one of today's models, by itself and with no SQL of its own."""
    is_whole = query.default_cols and query.selected is None and query.model and query.model._meta.apps is apps
    is_apart = query.combinator or query.subquery or query.external_aliases or query._filtered_relations
    return bool(is_whole) and not (is_apart or query.extra or query.extra_order_by or query.extra_tables)


def _is_field(order: object, query: Any) -> bool:
    if not isinstance(order, str):
        return False
    name = order.removeprefix("-")
    return name not in query.annotations and name.partition("__")[0] not in query.annotations


@cache
def _join_compilers(own: type[SQLCompiler]) -> type[SQLCompiler]:
    return type("Compiler", (Compiler, own), {})


class Operations(BaseDatabaseOperations):
    """Puts this compiler before a database's own."""

    def compiler(self, compiler_name: str) -> Any:
        """Return the class that writes a kind of statement."""
        own: Any = super().compiler(compiler_name)
        return _join_compilers(own) if compiler_name == "SQLCompiler" else own
