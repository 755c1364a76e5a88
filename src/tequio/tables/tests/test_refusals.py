"""Values, rules and decisions that cannot be followed are refused."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tequio.tables import checked, dictionary
from tequio.tables.kinds.reading import MOST_DIGITS, Kind, Reading
from tequio.tables.kinds.values import NotAValue, value_of
from tequio.tables.limits import Unreadable
from tequio.tables.personal import treatment
from tequio.tables.personal.decisions import Decisions
from tequio.tables.personal.tests.made_up import table
from tequio.tables.reading.tests.makers import raw_xlsx
from tequio.tables.rules.schema import BadRules, parse
from tequio.tables.store.indexes import create_index
from tequio.tables.store.preparing import compare_versions
from tequio.tables.store.tests.publishing import published


@pytest.mark.parametrize(
    ("kind", "good", "bad"),
    [
        (Kind.INTEGER, "123000000000", "1.23E+11"),
        (Kind.NUMBER, "9" * MOST_DIGITS, "9" * (MOST_DIGITS + 1)),
        (Kind.DATETIME, "2024-01-31 12:00 pm", "2024-01-31 13:00 pm"),
        (Kind.DATETIME, "2024-01-31 24:00", "2024-01-31 24:01"),
        (Kind.DATETIME, "9999-12-31 23:59", "9999-12-31 24:00"),
    ],
)
def test_a_number_that_would_lose_digits_and_an_hour_that_there_is_not(kind: Kind, good: str, bad: str) -> None:
    assert value_of(good, Reading(kind))
    with pytest.raises(NotAValue):
        value_of(bad, Reading(kind))


@pytest.mark.parametrize(
    ("said", "words"),
    [
        ({"tequio": {"severity": {"a.minimum": "warning"}}}, "a rule that there is not: a.minimum"),
        ({"tequio": []}, "tequio should hold a JSON object"),
        ({"foreignKeys": [{"fields": ["a"], "reference": {}}]}, "Each of “foreignKeys”"),
        ({"fields": [{"name": "a", "type": "number", "constraints": {"minimum": "inf"}}]}, "wrong kind: inf"),
    ],
)
def test_rules_that_are_badly_written(said: dict[str, Any], words: str) -> None:
    with pytest.raises(BadRules, match=words):
        parse({"fields": [{"name": "a"}]} | said)


def test_a_pattern_that_the_database_cannot_follow(tmp_path: Path) -> None:
    (path := tmp_path / "t.csv").write_text("area,monto\nObras,1\nSalud,2\n")
    rules = parse({"fields": [{"name": "area", "constraints": {"pattern": "a{1001}"}}]})
    with pytest.raises(BadRules, match="cannot be followed"):
        checked.check_file(path, checked.Terms(rules, is_personal=False))


def test_a_dictionary_that_unpacks_to_too_much(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(dictionary, "_MOST_BYTES", 100)
    with pytest.raises(Unreadable, match="grows beyond"):
        dictionary.apply_dictionary({"fields": []}, raw_xlsx(tmp_path / "d.xlsx", ""))


def test_counts_by_too_many_groups(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(treatment, "MOST_GROUPS", 2)
    with table({"area": ["a", "b", "c"]}) as connection, pytest.raises(Unreadable, match="more than 2 groups"):
        treatment.apply(connection, "data", Decisions(by=("area",)), "public")


def test_an_index_without_room_says_that_the_disk_is_full(tmp_path: Path) -> None:
    with pytest.raises(OSError, match="No space"), create_index(tmp_path / "index") as index:
        index.executescript("PRAGMA max_page_count = 1; CREATE TABLE words (word)")


@pytest.mark.slow
def test_a_key_that_repeats_is_left_aside_and_whole_rows_are_compared(tmp_path: Path) -> None:
    before, after = (published(b"area,monto\nObras,1\nObras,%d\n" % n, tmp_path)[0].database for n in (2, 3))
    changes, _examples = compare_versions(before, after, ["area"])
    assert (changes["key"], changes["added"], changes["removed"]) == ([], 1, 1)
