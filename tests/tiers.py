"""Which tier a test belongs to, a pytest plugin. `pytest --markers` describes the marks."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

NOT_QUICK = {"slow", "soak", "browser"}
_FIRST_MARK = re.compile(r"(?m)^pytestmark = \[?\s*pytest\.mark\.(\w+)")


@pytest.fixture(scope="session")
def the_database() -> None:
    """Run on each database, though this process never opens it."""


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Spare the quick tier the import of a file whose `pytestmark` begins by leaving it."""
    if config.option.markexpr == "quick" and collection_path.match("test_*.py"):
        first = _FIRST_MARK.search(collection_path.read_text(encoding="utf-8"))
        if first and first[1] in NOT_QUICK:
            return True
    return None


def pytest_itemcollected(item: pytest.Function) -> None:
    """Derive `quick`, `database` and `postgres` from a test's marks and fixtures."""
    marks, fixtures = {one.name for one in item.iter_markers()}, set(item.fixturenames)
    if not marks & NOT_QUICK:
        item.add_marker("quick")
    if "django_db" in marks or fixtures & {"django_db_setup", "the_database"}:
        item.add_marker("database")
    if commits(item) or "the_database" in fixtures:  # these differ most between databases
        item.add_marker("postgres")


def commits(item: pytest.Function) -> bool:
    """Tell whether a test runs real transactions."""
    is_marked = any(one.kwargs.get("transaction") for one in item.iter_markers("django_db"))
    return is_marked or bool({"transactional_db", "live_server"} & set(item.fixturenames))
