"""A protected count of people has one wording: `write_amount` of its `Bounds` (decision 0032)."""

from __future__ import annotations

import re

import pytest

from tests.house.sources import ROOT, nobody

SOURCE = ROOT / "src" / "tequio"
BY_HAND = re.compile(
    r"""≈|ALMOST EQUAL|["'](?:(?:More|Fewer) than|About) (?:%\(|\{)[^ ]*["']|["']%\(\w+\)s or (?:more|fewer)["']"""
)
# The wording itself; what a source or an estimate rounded; and the released text of the column `arithmetic`.
EXCUSED = re.compile(r"kit/figures\.py|outreach/social/|diagnostics/indices/|tables/|diagnostics/needs/verdict\.py")


def test_no_module_words_a_protected_count_by_hand() -> None:
    found = {path.relative_to(SOURCE).as_posix(): path for path in SOURCE.rglob("*.py")}
    names = {name: path for name, path in found.items() if "/tests/" not in name}

    assert names
    nobody(name for name, path in names.items() if not EXCUSED.match(name) and BY_HAND.search(path.read_text()))


@pytest.mark.parametrize(
    "text", ['f"≈{count:,}"', '_("More than %(n)s")', '_("Fewer than %(n)s")', '_("%(n)s or more")']
)
def test_each_way_by_hand_is_seen(text: str) -> None:
    assert BY_HAND.search(text)
