"""A read whose SQL is written once in a process. Writing it takes the ORM ten times as long as the database to answer.

    @prepared
    def _parties(commitments: Sequence[int]) -> QuerySet[Party]:
        return Party.objects.filter(commitment__in=commitments).select_related("institution")

    _parties([4, 7])  # a list of rows, as list() of that queryset gives

The function is called once for each shape of its arguments, with stand-ins. So it may only hand them to exact lookups
and `__in`, and must read nothing else that changes: no clock, no language, no `if` on a value. No row is remembered.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import nullcontext
from copy import copy
from functools import lru_cache, wraps
from itertools import count
from threading import RLock
from typing import Any

from django.db import DEFAULT_DB_ALIAS, connections
from django.db.models import QuerySet

# Of each argument: the type of its values, and how many they are if it is a list.
Shape = tuple[tuple[type, int | None], ...]

LONGEST = 64  # a longer list is asked as ever: its rows cost more than its SQL
_FIRST = 2_111_000_000  # of the stand-ins: a number that fits any column, and that no constant of a query is
# Python's sqlite3 lets go of the interpreter at every cell, and threads that read at once spend their time handing it
# to each other. So they take turns. Its readers wait for no writer (WAL), so that no turn is long.
_turn = RLock()


def prepared[**Keys, Row](build: Callable[Keys, QuerySet[Any, Row]]) -> Callable[Keys, list[Row]]:
    """Turn a function of keys (numbers, texts, or lists of either) that returns a queryset into one that reads it."""

    @lru_cache(maxsize=LONGEST)
    def prepare(shape: Shape) -> _Statement:
        return _Statement(build, shape)

    @wraps(build)
    def read(*keys: Keys.args, **named: Keys.kwargs) -> list[Row]:
        lists: list[Any] = [[one] if isinstance(one, int | str) else one for one in keys]
        if named or not all(map(_is_plain, lists)):
            return list(build(*keys, **named))
        lengths = [len(one) if isinstance(one, list) else None for one in keys]
        shape: Shape = tuple(zip((type(row[0]) for row in lists), lengths, strict=True))
        return prepare(shape).read([value for row in lists for value in row])

    return read


def _is_plain(values: object) -> bool:
    return isinstance(values, list) and 0 < len(values) <= LONGEST and {*map(type, values)} in ({int}, {str})


class _Statement:
    """A queryset with its SQL, and where each key stands among its parameters."""

    def __init__(self, build: Callable[..., QuerySet[Any, Any]], shape: Shape) -> None:
        numbers = count(_FIRST)
        lists = [[kind(next(numbers)) for _one in range(length or 1)] for kind, length in shape]
        self.queryset = build(*(row if length else row[0] for row, (_kind, length) in zip(lists, shape, strict=True)))
        self.compiler = self.queryset.query.get_compiler(DEFAULT_DB_ALIAS)
        self.sql, self.parameters = self.compiler.as_sql()
        columns = [one[0] for one in self.compiler.select[: self.compiler.col_count]]
        self.converters = self.compiler.get_converters(columns)
        self.stand_ins = [value for row in lists for value in row]
        if any(one not in self.parameters for one in self.stand_ins):
            raise TypeError(f"{build.__qualname__} changes or leaves out a key, so it cannot be prepared")

    def read(self, values: Sequence[int | str]) -> list[Any]:
        """Run it with some keys, on the connection of this thread."""
        real = dict(zip(self.stand_ins, values, strict=True))
        parameters = [real.get(one, one) if isinstance(one, int | str) else one for one in self.parameters]
        compiler: Any = copy(self.compiler)
        compiler.connection = connections[DEFAULT_DB_ALIAS]
        compiler.as_sql = lambda: (self.sql, parameters)
        compiler.get_converters = lambda _columns: self.converters
        queryset: Any = self.queryset.all()
        queryset.query.get_compiler = lambda *_args, **_kwargs: compiler
        with _turn if compiler.connection.vendor == "sqlite" else nullcontext():
            return list(queryset)
