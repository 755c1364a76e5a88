"""SQLite's journal goes into its database only while nobody can write, and keeps nothing that was erased."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from django.db import connections, transaction
from django.db.utils import ConnectionHandler

from tequio.config.given.database import configure_database
from tequio.kit import journal

PAGES = "INSERT INTO said VALUES (zeroblob(1024 * 1024))"


@pytest.fixture
def site(tmp_path, django_db_blocker):
    """Make a file the default database, with the settings of a site, and give its connection."""
    settings = configure_database(f"sqlite:///{tmp_path / 'site'}?timeout=1", tmp_path, is_test=False)
    usual = connections["default"]
    with django_db_blocker.unblock(), closing(ConnectionHandler({"default": settings})["default"]) as opened:
        connections["default"] = opened
        opened.cursor().execute("CREATE TABLE said (word)")
        yield opened
    connections["default"] = usual


@pytest.fixture
def other(site):
    with closing(sqlite3.connect(site.settings_dict["NAME"], timeout=0, isolation_level=None)) as opened:
        yield opened


def list_files_with(word, site):
    return sorted(one.name for one in Path(site.settings_dict["NAME"]).parent.iterdir() if word in one.read_bytes())


def test_sqlite_never_checkpoints_by_itself(site):
    for _each in range(6):
        site.cursor().execute(PAGES)

    assert journal.measure_journal(site) > 6 * 1024**2
    assert Path(site.settings_dict["NAME"]).stat().st_size < 1024**2


def test_commits_keep_the_journal_short_and_nobody_can_write_during_a_checkpoint(site, other):
    tries, sizes = [], []

    def write_meanwhile(sql):
        if "wal_checkpoint" in sql:
            try:
                other.execute("INSERT INTO said VALUES ('meanwhile')")
                tries.append("written")
            except sqlite3.OperationalError as error:
                tries.append(error.sqlite_errorname)

    site.connection.set_trace_callback(write_meanwhile)
    for _each in range(12):
        with transaction.atomic():
            site.cursor().execute(PAGES)
        sizes.append(journal.measure_journal(site))

    assert tries == ["SQLITE_BUSY"] * 3
    assert max(sizes) < 5 * 1024**2
    assert other.execute("SELECT count(*) FROM said").fetchone() == (12,)


def test_a_checkpoint_gives_way_to_a_writer(site, other):
    other.execute("BEGIN IMMEDIATE")
    assert not journal.checkpoint(site)

    other.execute("COMMIT")
    assert journal.checkpoint(site)


@pytest.mark.parametrize("is_copied", [False, True])
def test_what_was_erased_stands_in_no_file(site, is_copied):
    site.cursor().execute(PAGES)
    site.cursor().execute("INSERT INTO said VALUES ('xilotepetl')")
    if is_copied:
        journal.checkpoint(site)
    site.cursor().execute("DELETE FROM said WHERE word = 'xilotepetl'")
    assert "site-wal" in list_files_with(b"xilotepetl", site)

    journal.empty_journal()

    assert list_files_with(b"xilotepetl", site) == []
    assert site.cursor().execute("PRAGMA journal_size_limit").fetchone() == (journal.LONGEST_JOURNAL,)


def test_emptying_waits_for_a_reader_and_lets_others_write(site, other, monkeypatch):
    site.cursor().execute("INSERT INTO said VALUES ('xilotepetl')")
    with closing(sqlite3.connect(site.settings_dict["NAME"], isolation_level=None)) as reader:
        reader.execute("BEGIN")
        reader.execute("SELECT * FROM said").fetchall()
        site.cursor().execute("DELETE FROM said")

        def wait(_seconds):
            other.execute("INSERT INTO said VALUES ('meanwhile')")
            reader.execute("COMMIT")

        monkeypatch.setattr(journal, "sleep", wait)
        journal.empty_journal()

    assert other.execute("SELECT * FROM said").fetchall() == [("meanwhile",)]
    assert list_files_with(b"xilotepetl", site) == []


@pytest.mark.parametrize(
    ("version", "has_it"),
    [
        ((3, 40, 1), True),
        ((3, 44, 5), True),
        ((3, 44, 6), False),
        ((3, 46, 1), True),
        ((3, 50, 6), True),
        ((3, 50, 7), False),
        ((3, 51, 2), True),
        ((3, 51, 3), False),
        ((3, 53, 0), False),
    ],
)
def test_the_versions_that_sqlite_names_have_the_fault(version, has_it):
    assert journal.has_reset_fault(version) is has_it
