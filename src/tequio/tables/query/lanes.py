"""The sandbox as a web server uses it: one lane for strangers' SQL, and one for SQL that was reviewed and published.

Each has its own processes, started by its first question, and its own kept answers. A stranger never waits: either a
seat is free, or the request ends at once and leaves its thread to others.
"""

from __future__ import annotations

import atexit
import json
import math
import os
import re
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from operator import length_hint
from typing import Any

from tequio.tables.query.keeping import Kept
from tequio.tables.query.refused import Refused
from tequio.tables.query.sandbox import Answer, Sandbox
from tequio.tables.query.serving import Result

MOST_ROWS, MOST_COLUMNS, MOST_CELLS = 10_000, 100, 100_000
# Seconds of the sandbox that a visitor owes: past the first all such share one seat, past the second they get none.
HEAVY, SPENT = 5.0, 60.0
_FORGIVEN = 0.25  # of each second that passes
_PATIENCE = 10.0  # seconds that a reviewed question waits for another
_REST = 30.0  # seconds in which a reviewed question that took too much is not tried again
_KEPT, _PER_CELL = 32_000_000, 48  # bytes
_SHUFFLES = re.compile(r"\b(group\s+by|distinct|union|join)\b", re.IGNORECASE)
_SORTS = re.compile(r"\border\s+by\b", re.IGNORECASE)


class Seats:
    """Who may ask now: so many visitors at once, each with one question."""

    def __init__(self, most: int, clock: Callable[[], float] = time.monotonic) -> None:
        self._most, self._clock = most, clock
        self._lock = threading.Lock()
        self._seated: dict[str, bool] = {}  # and whether each is heavy
        self._even_at: dict[str, float] = {}  # when each will owe nothing

    @contextmanager
    def take(self, visitor: str) -> Iterator[None]:
        """Seat a visitor, who then owes the time that it lasted. Raises Refused."""
        with self._lock:
            since = self._clock()
            self._even_at = {one: at for one, at in self._even_at.items() if at > since}
            even_at = self._even_at.get(visitor, since)
            if (owed := (even_at - since) * _FORGIVEN) > SPENT:
                raise Refused("spent")
            is_taken = visitor in self._seated or (owed > HEAVY and any(self._seated.values()))
            if is_taken or len(self._seated) >= self._most:
                raise Refused("busy")
            self._seated[visitor] = owed > HEAVY
        try:
            yield
        finally:
            with self._lock:
                del self._seated[visitor]
                self._even_at[visitor] = even_at + (self._clock() - since) / _FORGIVEN


class _Lane:
    def __init__(self, **options: Any) -> None:
        self.kept = Kept[Result](_KEPT)
        self.sandbox: Sandbox | None = None
        self._options, self._lock = options, threading.Lock()

    def ask(self, path: str, sql: str) -> Result:
        with self._lock:
            if self.sandbox is None:
                self.sandbox = Sandbox(most_rows=MOST_ROWS, must_last=True, **self._options)
                atexit.register(self.sandbox.close)
        result = _settle_answer(self.sandbox.ask(path, sql), sql)
        self.kept.add((path, sql), result)
        return result


class Lanes:
    """Answers SQL about versions (their .duckdb). `seats` is how many threads strangers' questions may keep."""

    def __init__(self, seats: int) -> None:
        self.seats = Seats(seats)
        self._strangers, self._reviewed = _Lane(workers=seats, gives_way=True), _Lane(workers=1)
        self._turn = threading.Lock()
        self._failed: dict[tuple[str, str], tuple[float, Refused]] = {}

    def ask_as_stranger(self, path: str, sql: str, visitor: str) -> Result:
        """Answer anybody. Raises Refused."""
        if kept := self._reviewed.kept.get((path, sql)) or self._strangers.kept.get((path, sql)):
            return kept
        with self.seats.take(visitor):
            return self._strangers.ask(path, sql)

    def ask_reviewed(self, path: str, sql: str) -> Result:
        """Answer a published question, once for all who come meanwhile. Raises Refused."""
        if kept := self._reviewed.kept.get((path, sql)):
            return kept
        if not self._turn.acquire(timeout=_PATIENCE):
            raise Refused("busy")
        try:
            return self._reviewed.kept.get((path, sql)) or self._try_reviewed(path, sql)
        finally:
            self._turn.release()

    def _try_reviewed(self, path: str, sql: str) -> Result:
        self._failed = {key: one for key, one in self._failed.items() if one[0] > time.monotonic()}
        if failed := self._failed.get((path, sql)):
            raise Refused(failed[1].code, **failed[1].values)
        try:
            return self._reviewed.ask(path, sql)
        except Refused as no:
            if no.code in ("too-slow", "too-big"):
                self._failed[path, sql] = (time.monotonic() + _REST, no)
            raise

    def forget_removed(self) -> None:
        """Keep neither an answer nor a process of a version whose file is gone."""
        for lane in (self._strangers, self._reviewed):
            if lane.sandbox:
                lane.sandbox.forget_removed()
            for name in lane.kept.list_versions():
                if not os.path.exists(name):
                    lane.kept.drop(name)


def lacks_order(sql: str) -> bool:
    """Tell whether some SQL seems to leave the order of its rows to the database."""
    return bool(_SHUFFLES.search(sql)) and not _SORTS.search(sql)


def _settle_answer(answer: Answer, sql: str) -> Result:
    """Return an answer that a page and a spreadsheet can hold, in an order that no upgrade of the database changes."""
    if len(answer.columns) > MOST_COLUMNS:
        raise Refused("too-wide", most=MOST_COLUMNS)
    rows = [tuple(map(_flatten_cell, row)) for row in answer.rows[: MOST_CELLS // len(answer.columns)]]
    if lacks_order(sql):  # a day beyond Python's calendar comes as text among the others
        rows.sort(key=lambda row: [(one is None, isinstance(one, str), one) for one in row])
    size = sum(_PER_CELL + length_hint(one) for row in (answer.columns, answer.types, *rows) for one in row)
    columns = tuple(zip(answer.columns, answer.types, strict=True))
    return Result(columns, tuple(rows), is_cut=answer.is_cut or len(rows) < len(answer.rows), size=size + 1_000)


def _flatten_cell(value: Any) -> Any:
    if isinstance(value, float) and not math.isfinite(value):
        return None  # of a division by zero
    if isinstance(value, list | tuple | dict):
        return json.dumps(_name_keys(value), ensure_ascii=False, default=str)
    return value.hex() if isinstance(value, bytes) else value


def _name_keys(value: Any) -> Any:
    if isinstance(value, dict):
        return {str(key): _name_keys(one) for key, one in value.items()}
    return [_name_keys(one) for one in value] if isinstance(value, list | tuple) else value
