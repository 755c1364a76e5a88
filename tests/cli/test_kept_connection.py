"""A connection to SQLite lasts from one request to the next, as long as its file does."""

from __future__ import annotations

import sqlite3
from contextlib import closing

import pytest
from django.db import OperationalError
from django.db.utils import ConnectionHandler

from tequio.config.given.database import configure_database
from tequio.config.ops.restore import _fold_journal


def write(file, word):
    with closing(sqlite3.connect(file)) as made:
        made.executescript(f"CREATE TABLE said AS SELECT '{word}'")
    return file


def request(kept, sql="SELECT * FROM said"):
    kept.close_if_unusable_or_obsolete()
    with kept.cursor() as cursor:
        return cursor.execute(sql).fetchall()


@pytest.fixture
def kept(tmp_path, django_db_blocker):
    settings = configure_database(f"sqlite:///{write(tmp_path / 'site', 'old')}", tmp_path, is_test=False)
    with django_db_blocker.unblock(), closing(ConnectionHandler({"default": settings})["default"]) as connection:
        yield connection


def test_a_visitor_who_comes_a_minute_later_finds_it_open(kept):
    request(kept, "INSERT INTO said VALUES ('more')")
    opened = kept.connection
    kept.close_at -= 60

    assert request(kept) == [("old",), ("more",)]
    assert kept.connection is opened


def test_the_next_request_reads_a_restored_file_with_all_that_others_wrote_since(kept, tmp_path):
    request(kept, "INSERT INTO said VALUES ('more')")
    _fold_journal(tmp_path / "site")
    write(tmp_path / "apart", "restored").replace(tmp_path / "site")

    with closing(kept.copy()) as other:
        request(other, "INSERT INTO said VALUES ('since')")

        assert request(kept) == [("restored",), ("since",)]


def test_one_that_could_not_write_is_opened_again(kept):
    request(kept, "PRAGMA query_only=ON")
    with pytest.raises(OperationalError, match="readonly"):
        request(kept, "DELETE FROM said")

    request(kept, "DELETE FROM said")

    assert request(kept) == []
