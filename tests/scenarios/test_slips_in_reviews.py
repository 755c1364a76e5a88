"""Slips in a public review are put right. A stranger's monitor accuses nobody, unless a correction is hidden."""

from __future__ import annotations

from datetime import date
from types import SimpleNamespace

import pytest

from tequio.contributions import actions as speaking
from tequio.contributions.models import Contribution
from tequio.drafting import actions, queries
from tequio.drafting.models import Document
from tequio.drafting.tests import worlds
from tequio.people.actions import erase_entry
from tequio.people.tests import worlds as places
from tequio.record import keeper
from tequio.record.vocab import Basis
from tests.scenarios.test_said_otherwise import MONDAY, look, named, served  # noqa: F401

pytestmark = pytest.mark.slow


@pytest.fixture
def world(served: SimpleNamespace) -> SimpleNamespace:  # noqa: F811
    """A place with a guide under review."""
    made = places.nuevo_leon(MONDAY)
    made.site, made.state, made.guide = served.site, served.state, worlds.in_review(made, MONDAY)
    return made


def list_accused(world: SimpleNamespace) -> set[str]:
    """Publish the record, look at the site, and name the fields that it says otherwise."""
    keeper.settle(at=MONDAY)
    found = look(world, pages=0)
    assert named(found) or found.exit_code == 0, found.lines()
    return {one.get("field", one["code"]) for one in named(found)}


def test_a_review_that_was_shortened_cannot_hide_it(world: SimpleNamespace) -> None:
    by = {"document": world.guide, "actor": world.coordination, "at": MONDAY}
    actions.change_phase(phase="review", closes_on=date(2023, 12, 7), **by)
    for day in (date(2023, 8, 1), date(2023, 7, 12)):
        actions.shorten_phase(closes_on=day, reason=f"Era el {day}.", **by)
    assert list_accused(world) == set()

    Document.objects.update(shortenings=[])

    assert "shortenings.0.reason" in list_accused(world)


def test_an_edit_is_proven_and_erased_and_the_old_words_cannot_come_back(world: SimpleNamespace) -> None:
    by = {"actor": places.STRANGER, "at": MONDAY}
    about = {"thing": world.guide.urn, "jurisdiction": world.jurisdiction, "kind": "comment", "purpose": "review"}
    said = [speaking.submit_contribution(**about, text="Trasnporte.", name="Vecina", **by) for _ in range(3)]
    first = [speaking.edit_contribution(contribution=one, token=key, text="Tranporte.", **by) for one, key in said]
    for one, token in said:
        speaking.edit_contribution(contribution=one, token=token, text="Transporte.", **by)
    assert list_accused(world) == set()

    speaking.erase_contribution(contribution=said[0][0], token=said[0][1], keeps_text=False, **by)
    erase_entry(event_id=first[1].edit, basis=Basis.values[0], actor=world.coordination, at=MONDAY)
    assert list_accused(world) == set()

    Contribution.objects.filter(state="shown").update(text="Trasnporte.", edit=None, edited_at=None)
    assert list_accused(world) == {"text", "edited_at"}


def test_a_withdrawn_draft_keeps_its_hash_and_its_reason(world: SimpleNamespace) -> None:
    by = {"actor": world.coordination, "at": MONDAY}
    assert list_accused(world) == set()
    actions.DRAFT_WORKFLOW.withdraw(item=queries.newest_draft(world.guide), reason="Era otro archivo.", **by)
    final = actions.issue_final(document=worlds.written(world, MONDAY), **by)
    actions.DRAFT_WORKFLOW.withdraw(item=final, reason="No es la que se aprobó.", **by)
    assert list_accused(world) == set()
    worlds.reissue(world, world.guide, MONDAY)
    assert list_accused(world) == set()

    Document.objects.update(withdrawals=[])

    assert "withdrawals.number=1.reason" in list_accused(world)
