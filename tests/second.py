"""The second database runs what uses one, a pytest plugin: who asks for none was tested in the first pass.

A test uses the database by its fixtures (`db`, `live_server`, a `world` that needs them…); one that drives other
processes asks for `the_database`. With `@pytest.mark.one_database` it waits for `make soak`, which leaves nothing out:
for what is dear, and differs between databases only in what other tests ask of both. So does a test whose every
statement others send there (`statements.py`), unless it commits, asks for `the_database`, or its file names PostgreSQL.
"""

from __future__ import annotations

import os
import re
from functools import cache
from pathlib import Path

import pytest

from tests.chance import IS_SOAK
from tests.statements import find_repeats, read_heard

IS_SECOND = os.environ.get("TEQUIO_TEST_SECOND") == "1"
IS_BRIEF = IS_SECOND and not IS_SOAK
_USED_BY = {"django_db_setup", "the_database"}
_NEVER_REPEATS = {"the_database", "transactional_db", "live_server"}


@pytest.fixture(scope="session")
def the_database() -> None:
    """Run on each database, though this process never opens it."""


@pytest.hookimpl(trylast=True)  # after -m and -k: what does not run stands for nothing
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Leave out what was tested before, on the second database."""
    if not IS_SECOND:
        return
    due = {one.nodeid: one for one in items if _is_due(one)}
    heard = {test: one for test, one in read_heard().items() if test in due} if IS_BRIEF else {}
    for test, one in heard.items():
        one.is_singular |= _is_singular(due[test])
    kept = due.keys() - find_repeats(heard)
    config.hook.pytest_deselected(items=[one for one in items if one.nodeid not in kept])
    items[:] = [one for one in items if one.nodeid in kept]


def _is_due(item: pytest.Item) -> bool:
    uses_it = item.get_closest_marker("django_db") or _USED_BY & set(getattr(item, "fixturenames", ()))
    return bool(uses_it) and not (IS_BRIEF and item.get_closest_marker("one_database"))


def _is_singular(item: pytest.Item) -> bool:
    commits = any(one.kwargs.get("transaction") for one in item.iter_markers("django_db"))
    return commits or bool(_NEVER_REPEATS & set(item.fixturenames)) or _names_postgresql(item.path)


@cache
def _names_postgresql(file: Path) -> bool:
    return bool(re.search(r"(?i)postgres|\.vendor|(both|each).database", file.read_text(encoding="utf-8")))
