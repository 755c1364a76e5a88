"""What every test may rely on: no network but loopback, a founded installation on request."""

from __future__ import annotations

import os
import shutil
import socket
from collections.abc import Iterator
from datetime import UTC, datetime
from functools import partial
from typing import Any
from unittest.mock import patch

import pytest
from django.conf import settings
from django.db import connection
from django.utils import translation

from tequio.kit.stack import reserve_stack

pytest_plugins = [
    "tests.chance",
    "tests.same_sql",
    "tests.tiers",
    "tests.flush",
    "tests.engines",
    "tests.races",
    "tests.browser",
    "tests.smtp",
    "tests.installation",
    "tests.standing",
]
# They read the same pages, which a process asks for once.
CRAWLS = """
    contracts/test_hurry.py contracts/test_looks.py contracts/test_markup.py contracts/test_proven.py
    contracts/test_screened.py contracts/test_sharing.py figures/test_figures.py
"""


def pytest_configure(config: pytest.Config) -> None:
    """Hash passwords quickly, and keep the processes that tests start away from the shell's own site."""
    settings.PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
    os.environ["TEQUIO_HOME"] = str(settings.HOME / "children")
    os.environ["DATABASE_URL"] = os.environ.get("TEQUIO_TEST_DATABASE_URL", "")
    if settings.TESTING:  # the settings made a temporary home
        config.add_cleanup(partial(shutil.rmtree, settings.HOME, ignore_errors=True))


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Begin with the tests that share what is slow to build: one process takes the first, and all divide the last."""
    names = "released", "interop", "cli", "scenarios/test_one_person.py", "scenarios/test_real_places.py"
    dear = {config.rootpath / "tests" / name: place for place, name in enumerate(names)}
    crawls = {config.rootpath / "tests" / name for name in CRAWLS.split()}

    def rank(item: pytest.Item) -> int:
        is_apart = "django_db_setup" not in item.fixturenames and not item.get_closest_marker("django_db")
        usual = len(dear) + (item.path not in crawls)
        return dear.get(item.path, dear.get(item.path.parent, usual)) if is_apart else usual

    for item in items:
        item.setup, item.runtest = reserve_stack(item.setup), reserve_stack(item.runtest)
    items.sort(key=rank)
    if config.option.markexpr == "quick":  # few enough for one process: no other builds that world or parses the source
        items.sort(key=lambda item: "standing" not in item.fixturenames and item.path.parent.name != "house")


@pytest.fixture(scope="session")
def django_db_modify_db_settings(django_db_modify_db_settings: None) -> None:
    """Make the tables of the tests' database at once; test_building compares them with what the migrations make."""
    from django.core.management.commands.migrate import Command

    from tequio.config.ops import building

    if (database := settings.DATABASES["default"])["ENGINE"].endswith("sqlite3"):
        database["TEST"]["NAME"] = None  # in memory, which pytest-django grants only to Django's own engine
    replay = Command.handle

    def handle(self: Command, *args: Any, **options: Any) -> None:
        building.build()
        replay(self, *args, **options)
        if connection.vendor == "sqlite":  # in memory each read would note a lock, in a list that all statements walk
            connection.connection.execute("PRAGMA read_uncommitted=ON")

    Command.handle = handle  # type: ignore[method-assign]


@pytest.fixture(scope="session", autouse=True)
def no_late_writer() -> Iterator[None]:
    """Let no thread write the use of datasets into a later test; one that wants it written says so."""
    with patch("tequio.catalogue.usage.counters._start_writer"):
        yield


@pytest.fixture(autouse=True)
def only_loopback(monkeypatch: pytest.MonkeyPatch) -> None:
    """Refuse any connection that leaves this machine."""
    connect = socket.socket.connect

    def guarded(self: socket.socket, address: Any) -> None:
        host = address[0] if isinstance(address, tuple) else ""
        if host not in ("", "127.0.0.1", "::1", "localhost"):
            raise RuntimeError(f"a test tried to reach {host}")
        connect(self, address)

    monkeypatch.setattr(socket.socket, "connect", guarded)


@pytest.fixture(autouse=True)
def forgetful() -> Iterator[None]:
    """Let no test inherit the site's name, what its places do without, its datasets, their readers, or a language."""
    from tequio.catalogue.ckan.queries.roster import forget_roster
    from tequio.catalogue.finding.queries.searching import forget_index
    from tequio.catalogue.usage import counters
    from tequio.kit import part
    from tequio.record import queries

    part._UNUSED.clear()
    counters._readers.clear()
    forget_index()
    forget_roster()
    queries.forget_site()
    yield
    queries.forget_site()
    translation.deactivate()


@pytest.fixture(autouse=True)
def nothing_owed() -> Iterator[None]:
    """Let no test pay for another: these limits count in memory, which no rollback reaches."""
    from tequio.catalogue.queries import copies
    from tequio.portal.api import root

    throttle, seats = root.throttle, copies._LANES.seats
    yield
    throttle._asked.clear()
    seats._even_at.clear()


@pytest.fixture
def at() -> datetime:
    """A fixed instant: a Monday morning in Monterrey."""
    return datetime(2023, 6, 12, 15, 0, tzinfo=UTC)


@pytest.fixture
def site(db: None, at: datetime) -> str:
    """An installation called nl."""
    from tequio.record import actions

    return actions.found_installation(site="nl", at=at).site
