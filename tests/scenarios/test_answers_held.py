"""“Was it kept?” is answered by rules and by a stored tally, and stated by no fact. The monitor works it out again."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from itertools import combinations_with_replacement, product
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache import caches
from django.test import Client

from tequio.kit import clock
from tequio.kit.when import When
from tequio.plans import actions as drafting
from tequio.plans.tests import worlds as plans
from tequio.portal import tally
from tequio.portal.models import NEVER, CommitmentTally, PlaceTally, StateTally
from tequio.record import keeper
from tequio.replay import figures, pages
from tequio.replay.promises import Promise, coarsen
from tequio.tracking import queries as tracking
from tequio.tracking.queries.lateness import DatedRow
from tequio.tracking.tests import worlds
from tequio.tracking.verdict import Case, Step
from tests.scenarios.altering import Change, edit
from tests.scenarios.lies import one
from tests.scenarios.test_said_otherwise import MONDAY, look, named, served, world

pytestmark = pytest.mark.slow

__all__ = ["served", "world"]

LATER = datetime(2026, 6, 12, 15, 0, tzinfo=UTC)  # every date of the plan has passed
# What is told, how, and the findings that name it: each with its code and its field.
LIES: list[tuple[str, Callable[[Any], Change], set[tuple[str, str]]]] = [
    ("more are kept", lambda w: edit(one(StateTally, late__gt=0), kept=2), {("figure", "all_kept")}),
    ("none is late", lambda w: edit(one(StateTally, late__gt=0), late=0), {("figure", "all_late")}),
    (
        "silence is miscounted",
        lambda w: edit(one(StateTally, late__gt=0), unreported=0),
        {("figure", "all_unreported")},
    ),
    ("more were promised", lambda w: edit(one(StateTally, late__gt=0), commitments=9), {("figure", "all_commitments")}),
    (
        "a place promised nothing",
        lambda w: edit(one(PlaceTally, jurisdiction=w.jurisdiction), first=[]),
        {("figure", "all_commitments")},
    ),
    (
        "a late one is left out",
        lambda w: edit(one(CommitmentTally, commitment=w.lab), due_on=NEVER),
        {("late-unlisted", "missed_on"), ("figure", "all_late")},
    ),
    (
        "a date that never moved was another at first",
        lambda w: edit(w.silent, original_ends_on=date(2030, 1, 1)),
        {("page-concludes", "promised_on")},
    ),
]


def test_each_lie_about_what_is_kept_or_late_is_named(world: SimpleNamespace) -> None:
    with clock.frozen(LATER):
        honest = look(world)
        assert named(honest) == []
        assert "figures-match" in {found.code for found in honest.findings}

        for words, tell, expected in LIES:
            change = tell(world)
            caches["pages"].clear()
            found = look(world, pages=100 if ("page-concludes", "promised_on") in expected else 0)
            change.undo()

            assert {(said["code"], said["field"]) for said in named(found)} == expected, words
            assert found.exit_code == 1


def test_silence_that_the_api_or_a_page_hides_is_named(world: SimpleNamespace, monkeypatch: Any) -> None:
    monkeypatch.setattr(DatedRow, "is_late_unreported", False)
    monkeypatch.setattr(Case, "is_late_unreported", False)
    with clock.frozen(LATER):
        found = named(look(world, pages=100))

    assert {said["field"] for said in found} == {"is_late_unreported"}
    things = {said["thing"] for said in found}
    assert things >= {world.silent.urn, world.sheet.urn}
    assert not things & {world.under_way.urn, world.lab.urn}


def test_a_claim_that_was_taken_back_is_no_ground_to_accuse(world: SimpleNamespace) -> None:
    unbegun = worlds.milestone(world.lab, "Inventario")
    worlds.report(unbegun, "not-started", world.liaison, MONDAY, note="Falta el equipo.")
    for leaf in (world.under_way, world.silent, unbegun):
        kinds = tracking.leaf(leaf, at=MONDAY).announced or ["report"]
        pieces = [worlds.hand_in(leaf, world.liaison, MONDAY, kind) for kind in kinds]
        worlds.report(leaf, "finished", world.liaison, MONDAY)
        worlds.give_back(pieces[0], world.coordination, MONDAY)
    keeper.settle(at=MONDAY)

    with clock.frozen(LATER):
        assert [tracking.leaf(one, at=LATER).is_late_unreported for one in (world.silent, unbegun)] == [True, False]
        assert named(look(world, pages=0)) == []


def test_what_was_kept_late_cannot_pass_for_kept_in_time(world: SimpleNamespace) -> None:
    """Each party does its one step, long after the end; the others stay open, and are owed no more."""
    leaves = list(world.lab.milestones.exclude(pk=world.finished.pk))
    shares = [{"role": "party", "name": "Norte", "minimum": 1, "milestones": leaves}]
    with clock.frozen(LATER):
        drafting.save_shares(
            commitment=world.lab, rows=shares, revision=None, reason="Se sumó.", actor=world.coordination, at=LATER
        )
        worlds.finish(world.under_way, world.liaison, world.coordination, LATER)
        keeper.settle(at=LATER)
        assert sum(row.kept for row in tally.catch_up(LATER)) == 1
        assert named(look(world)) == []

        edit(world.under_way, original_ends_on=date(2030, 1, 1))
        caches["pages"].clear()
        said = {found["field"]: found for found in named(look(world))}

    assert (said["outcome"]["recorded"], said["outcome"]["shown"]) == ("kept-late", "kept")
    assert said["outcome"]["thing"] == world.lab.urn


def test_a_step_beyond_the_minimum_makes_nothing_late_for_the_site_or_the_monitor(world: SimpleNamespace) -> None:
    shares = [{"role": "party", "name": "Norte", "minimum": 1, "milestones": list(world.lab.milestones.all())}]
    with clock.frozen(LATER):
        drafting.save_shares(
            commitment=world.lab, rows=shares, revision=None, reason="Se sumó.", actor=world.coordination, at=LATER
        )
        worlds.finish(world.under_way, world.liaison, world.coordination, LATER)
        keeper.settle(at=LATER)

        assert (world.lab.urn, "outcome", "kept") in pages.read(Client().get(world.lab.get_absolute_url()).text)
        assert named(look(world)) == []


def test_of_very_many_that_are_late_only_the_number_is_compared(world: SimpleNamespace, monkeypatch: Any) -> None:
    monkeypatch.setattr(figures, "MOST_LATE", 0)
    with clock.frozen(LATER):
        tally.catch_up(LATER)
        edit(one(CommitmentTally, commitment=world.lab), due_on=NEVER)

        assert {(said["code"], said["field"]) for said in named(look(world, pages=0))} == {("figure", "all_late")}


def test_a_sum_that_is_ahead_of_the_log_is_no_lie(world: SimpleNamespace) -> None:
    drafting.publish_commitment(
        commitment=plans.lab(world, world.plan, MONDAY, title="Otro más"), actor=world.coordination, at=MONDAY
    )

    assert named(look(world, pages=0)) == []
    assert look(world, pages=0, rest=lambda _seconds: keeper.settle(at=MONDAY)).exit_code == 0


def test_pages_say_to_programs_all_that_the_monitor_compares(world: SimpleNamespace) -> None:
    """A template that is written anew and loses a mark leaves the monitor content, and blind."""

    def marks(url: str, urn: str) -> set[str]:
        return {field for thing, field, _value in pages.read(Client().get(url).content.decode()) if thing == urn}

    lab, leaf = world.lab.get_absolute_url(), world.finished.get_absolute_url()
    assert marks("/?page=1", "") == {"commitments", "kept", "late", "unreported"}
    assert marks("/?page=1", world.jurisdiction.urn) == {"commitments", "late", "unreported"}
    assert marks("/atrasados/", "") == {"late"}
    assert marks(lab, world.lab.urn) == {"title", "outcome", "promised_on", "is_late_unreported", "caveat"}
    assert all(marks(lab, step.urn) == {"status"} for step in (world.finished, world.under_way, world.silent))
    assert marks(leaf, world.finished.urn) == {"title", "status", "ends_on"}
    assert marks(leaf, world.piece.urn) == {"sha256", "submitted_at", "kind", "institution", "reviewed_at", "reviewer"}


TODAY = datetime(2024, 6, 15, 11, 0, tzinfo=UTC)
PAST, NEXT = When(date(2020, 12, 1), "month"), When(date(2024, 12, 5), "day")
DONE = Step("finished", is_reported=True, finished_on=date(2020, 11, 3))
STANDINGS = (
    Step(),
    *(Step(status, is_reported=True) for status in ("stuck", "incomplete")),
    DONE,
    replace(DONE, finished_on=date(2021, 3, 9)),
    replace(DONE, is_claim=True),
)
DATES = ((None, None), (PAST, None), (NEXT, None), (NEXT, PAST), (PAST, NEXT))
STEPS = [replace(step, end=end, first_end=first) for step, (end, first) in product(STANDINGS, DATES)]


def tell_step(step: Step) -> dict[str, Any]:
    days = {"ends_on": step.end and step.end.last, "first_ends_on": step.first_end and step.first_end.last}
    told = {name: day and str(day) for name, day in (days | {"finished_on": step.finished_on}).items()}
    return told | {"status": "claim" if step.is_claim else step.status, "is_confirmed": step.is_reported}


@pytest.mark.parametrize("end", [None, PAST, NEXT])
def test_the_monitor_and_the_site_judge_alike(end: When | None) -> None:
    for steps in (some for count in range(4) for some in combinations_with_replacement(STEPS, count)):
        case = Case(steps, TODAY.date(), end=end)
        promise = Promise(end and end.last, {str(number): tell_step(step) for number, step in enumerate(steps)})

        assert set(promise.list_outcomes(TODAY)) == {coarsen("outcome", case.code)}, steps
        assert promise.promised_on == (case.promised and case.promised.last), steps
        assert set(promise.list_unreported(TODAY)) == {case.is_late_unreported}, steps
        missed = promise.due_on if all(promise.is_late(TODAY)) else None
        assert missed == (case.on - timedelta(days=case.delay) if case.delay else None), steps


def test_around_a_midnight_either_answer_is_right() -> None:
    promise = Promise(None, {"1": {"status": "stuck", "ends_on": "2024-06-14"}})

    said = [promise.list_outcomes(TODAY + timedelta(hours=hours)) for hours in (-26, 0, 1)]

    assert said == [["open", "open"], ["open", "late"], ["late", "late"]]
