"""Tests in which several connections write at once. A pytest plugin."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from threading import Barrier, get_ident
from typing import Any
from unittest.mock import patch

import pytest
from django.db import connection, connections

from tests.tiers import commits
from tests.waiting import HANG


@pytest.fixture(autouse=True)
def database_in_a_file(request: pytest.FixtureRequest) -> Iterator[None]:
    """Give a test that commits a file, as a site has: in memory SQLite fails at once where it would wait for a lock.

    A live server stays in memory, where all its threads share one connection.
    """
    if connection.vendor != "sqlite" or not commits(request.node) or "live_server" in request.fixturenames:
        yield
        return
    request.getfixturevalue("transactional_db")
    path = request.getfixturevalue("tmp_path_factory").mktemp("database") / "test.sqlite3"
    with closing(sqlite3.connect(path)) as copy:
        connection.connection.backup(copy)
        copy.execute("PRAGMA journal_mode=WAL")  # SQLite does not wait where several change the mode at once
    in_memory = connections["default"]
    with (
        # A late thread of the live server would take it for the file, and close it.
        patch.object(in_memory, "is_in_memory_db", return_value=True),
        patch.dict(connection.settings_dict, NAME=str(path)),  # every thread reads these
    ):
        connections["default"] = connections.create_connection("default")
        connection.ensure_connection()
        yield
        connection.close()
    connections["default"] = in_memory


@pytest.fixture(autouse=True)
def statements_by_thread(request: pytest.FixtureRequest) -> Iterator[None]:
    """Give each thread of a live server statements of its own, by a comment.

    Python's sqlite3 caches them by their text, and hands one to two threads at once (python/cpython#118172).
    """
    if connection.vendor != "sqlite" or "live_server" not in request.fixturenames:
        yield
        return

    def mark(execute: Callable[..., Any], sql: str, *more: Any) -> Any:
        return execute(f"{sql} /* {get_ident()} */", *more)

    request.getfixturevalue("transactional_db")
    with connection.execute_wrapper(mark):
        yield


def do_together[Result](*acts: Callable[[], Result]) -> list[Result]:
    """Begin some acts at one instant, each with a connection of its own, and return what each gave."""
    ready = Barrier(len(acts))

    def do_one(act: Callable[[], Result]) -> Result:
        try:
            connection.ensure_connection()
            ready.wait(HANG)
            return act()
        finally:
            connection.close()

    with ThreadPoolExecutor(len(acts)) as pool:
        return list(pool.map(do_one, acts))
