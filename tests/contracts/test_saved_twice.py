"""Whoever saves without a change writes nothing in the record: it is public, and for ever.

`SAVES` says how each thing that can be set, changed, corrected or sent again is saved, by its fact and the action.
Every one is saved twice, each time with another reason: the first save states its fact, the second none. To add an
action, add its line to saves.py; a fact that is called `…Changed`, `…Corrected` or `…Set` is missed here.
"""

from __future__ import annotations

from datetime import timedelta
from types import SimpleNamespace

import pytest

from tequio.kit.event import BY_NAME, Fact
from tequio.record.models import Entry
from tests.contracts.saves import SAVES
from tests.house.sources import nobody
from tests.standing import AT

pytestmark = pytest.mark.django_db

KIND = ("Changed", "Corrected", "Set")
EXCUSED = {
    "record.policy-changed": "no action of a room states it, and the same witness is refused",
    "formalities.sheet-corrected": "it unticks a line, and the same line is refused: test_sheet_corrections.py",
    "forum.roll-corrected": "it strikes or adds a note, and the same note is refused: test_roll_correction.py",
    "forum.vote-corrected": "the same count is refused: test_roll_correction.py",
    "questionnaires.response-corrected": "the same answers are refused: questionnaires/tests/test_corrections.py",
    "tracking.format-corrected": "the same answers are refused: test_undo_review.py",
}
# What the first save has a room below state, before its own fact.
BELOW = {"drafting.phase-changed": ["contributions.thread-opened"]}


# `by` holds the actor, who coordinates the place unless the line says otherwise, and the instant.
@pytest.mark.postgres
@pytest.mark.parametrize(("fact", "action"), SAVES)
def test_what_is_saved_without_a_change_is_no_news(standing: SimpleNamespace, fact: str, action: str) -> None:
    def stated(days: int) -> list[str]:
        """Save, and return the names of the facts that it stated."""
        before = set(Entry.objects.values_list("pk", flat=True))
        SAVES[fact, action](standing, {"actor": standing.coordination, "at": AT + timedelta(days=days)})
        return list(Entry.objects.exclude(pk__in=before).values_list("type", flat=True))

    assert stated(1) == [*BELOW.get(fact, ()), fact]
    assert stated(2) == []


def test_every_change_is_saved_twice() -> None:
    tried = {fact for fact, _action in SAVES} | set(EXCUSED)
    facts = {
        name: one for name, one in BY_NAME.items() if issubclass(one, Fact) and one.__module__.startswith("tequio")
    }

    nobody(
        f"{name} has no line in SAVES" for name in facts if facts[name].__name__.endswith(KIND) and name not in tried
    )
