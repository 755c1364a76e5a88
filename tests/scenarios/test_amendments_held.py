"""A commitment is amended, and a stranger's monitor holds each amendment against the log: also what the site signs."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.contributions.tests import worlds as talk
from tequio.plans import actions, queries
from tequio.plans.actions import _amendment_effects, _publication
from tequio.plans.models import Amendment, FormRules, Milestone
from tequio.record import keeper
from tequio.tracking.queries import Verdict
from tequio.tracking.tests import worlds
from tests.scenarios.altering import edit
from tests.scenarios.test_said_otherwise import MONDAY, look, named, served, world

pytestmark = pytest.mark.slow

__all__ = ["served", "world"]

NEW = {"title": "Taller con vecinas", "end": date(2023, 4, 1), "precision": "month"}


def amend(world: SimpleNamespace, kind: str, leaf: Milestone | None = None, **more: Any) -> Amendment:
    by = {"reason": "Lo pidió la mesa.", "actor": world.coordination, "at": MONDAY}
    return actions.amend_commitment(
        commitment=leaf.commitment if leaf else world.sheet, kind=kind, milestone=leaf, **by | more
    )


def set_rule(world: SimpleNamespace, rule: str) -> FormRules:
    by = {"reason": "Lo acordó la mesa.", "actor": world.coordination, "at": MONDAY}
    return actions.set_amendment_rule(jurisdiction=world.jurisdiction, rule=rule, **by)


def accuse(world: SimpleNamespace, pages: int = 0) -> set[tuple[str, str]]:
    keeper.settle(at=MONDAY)
    return {(one["code"], one["field"].rpartition(".")[2]) for one in named(look(world, pages=pages))}


@pytest.mark.parametrize("has_looked", [False, True])
def test_an_honest_site_is_not_accused(world: SimpleNamespace, has_looked: bool) -> None:
    by, late = {"actor": world.coordination, "at": MONDAY}, worlds.milestone(world.lab, "Directorio")
    assert not (has_looked and accuse(world))
    talk.ask(world, world.finished, MONDAY)
    actions.move_milestone(milestone=late, start=None, end=date(2024, 1, 1), reason="Más tiempo.", **by)
    for leaf in (late, world.finished, world.silent):
        amend(world, "drop", leaf)
    amend(world, "add", world.silent, steps=[NEW], reference="Sesión 4")
    amend(world, "split", world.under_way, steps=[{"title": "Norte"}, {"title": "Sur"}])
    parts = [{"title": "Antes"}, {"title": "Después"}]
    moved = worlds.milestone(world.lab, "Informe")
    actions.move_milestone(milestone=moved, start=None, end=date(2029, 1, 1), reason="Más tiempo.", **by)
    assert amend(world, "split", moved, steps=parts).changes["was_due"]
    weights = {one.urn: None for one in world.sheet.milestones.all()}
    amend(world, "reweigh", weights=weights | {one.urn: 100 - one.weight * 2 for one in world.sheet.key_actions.all()})
    assert not (has_looked and accuse(world))
    amend(world, "restore", world.silent)
    later = {"values": {"end": date(2030, 1, 1)}, "revision": None, "reason": "Una errata."}
    assert actions.edit_section(commitment=world.lab, key="period", **later, **by).amended[-1]["was_due"]
    actions.withdraw_commitment(commitment=world.sheet, reason="Un momento.", **by)
    actions.remove_milestone(milestone=worlds.milestone(world.sheet, "Actividad 1.1"), revision=None, **by)
    actions.publish_commitment(commitment=world.sheet, reason="De nuevo.", **by)
    amend(world, "drop", worlds.milestone(world.sheet, "Actividad 1.2"))
    for rule in ("voted", "cited"):
        set_rule(world, rule)
    amend(world, "add", world.silent, steps=[NEW], reference="Sesión 5")
    set_rule(world, "voted")
    amend(world, "drop", world.silent)
    actions.withdraw_amendment(amendment=amend(world, "restore", late), reason="Mejor no.", **by)
    keeper.settle(at=MONDAY)

    found = look(world, files=12)

    assert found.exit_code == 0, found.lines()


def sign_as_correction(world: SimpleNamespace, _patch: Any) -> None:
    Milestone.objects.filter(pk=world.silent.pk).update(is_dropped=True)
    leaf = worlds.milestone(world.lab, "Informe")
    values = {"values": {"title": "Informe final"}, "revision": None, "reason": "Una errata."}
    actions.save_milestone(commitment=world.lab, milestone=leaf, **values, actor=world.coordination, at=MONDAY)


def do_more_than_it_says(world: SimpleNamespace, patch: Any) -> None:
    def publish_more(*args: Any, **more: Any) -> Any:
        Milestone.objects.filter(pk=world.finished.pk).update(weight=Decimal(90))
        return _publication.publish_text(*args, **more)

    patch.setattr(_amendment_effects, "publish_text", publish_more)
    amend(world, "drop", world.silent)


def call_it_done(world: SimpleNamespace, patch: Any) -> None:
    patch.setattr(_amendment_effects, "find_open_steps", lambda *_args: queries.OpenSteps())
    amend(world, "drop", worlds.milestone(world.lab, "Directorio"))


def give_time_in_silence(world: SimpleNamespace, patch: Any) -> None:
    patch.setattr(_amendment_effects, "_note_extension", lambda *_args: {})
    amend(world, "add", world.silent, steps=[NEW | {"end": date(2030, 1, 1)}])


def name_another_first_end(world: SimpleNamespace, patch: Any) -> None:
    patch.setattr(_amendment_effects, "_note_extension", lambda *_args: {"was_due": "2029-12-31"})
    amend(world, "add", world.silent, steps=[NEW | {"end": date(2030, 1, 1)}])


def give_time_while_withdrawn(world: SimpleNamespace, patch: Any) -> None:
    by = {"commitment": world.lab, "reason": "Un momento.", "actor": world.coordination, "at": MONDAY}
    patch.setattr(_amendment_effects, "_note_extension", lambda *_args: {})
    actions.withdraw_commitment(**by)
    actions.save_milestone(values=NEW | {"end": date(2030, 1, 1)}, revision=None, **by)
    actions.publish_commitment(**by)


def relax_the_rule_in_secret(world: SimpleNamespace, _patch: Any) -> None:
    relaxed = edit(set_rule(world, "voted"), amendments="reason")
    amend(world, "drop", world.silent)
    relaxed.undo()


def hide_that_the_rule_was_relaxed(world: SimpleNamespace, _patch: Any) -> None:
    *_earlier, rules = (set_rule(world, rule) for rule in ("voted", "reason", "voted"))
    edit(rules, rule_changes=[rules.rule_changes[0] | {"reason": "Otra."}])


def keep_it_out_of_the_headline(world: SimpleNamespace, patch: Any) -> None:
    amend(world, "drop", world.silent)
    patch.setattr(Verdict, "caveat", queries.Caveat())


@pytest.mark.parametrize(
    ("lie", "expected"),
    [
        (lambda w, _patch: edit(w.finished, weight=Decimal(90)), {("says", "weight")}),
        (lambda w, _patch: edit(w.silent, is_dropped=True), {("missing", ""), ("unsaid", "")}),
        (lambda w, _patch: edit(amend(w, "drop", w.silent), reason="Otra."), {("says", "reason")}),
        (sign_as_correction, {("shape", "is_owed")}),
        (do_more_than_it_says, {("shape", "weight")}),
        (call_it_done, {("shape", "was_late"), ("shape", "was_pending")}),
        (give_time_in_silence, {("shape", "was_due")}),
        (name_another_first_end, {("shape", "was_due")}),
        (give_time_while_withdrawn, {("shape", "was_due")}),
        (relax_the_rule_in_secret, {("shape", "rule")}),
        (hide_that_the_rule_was_relaxed, {("says", "#"), ("says", "reason")}),
        (keep_it_out_of_the_headline, {("page-says", "caveat")}),
    ],
)
def test_each_lie_is_named(
    world: SimpleNamespace, monkeypatch: Any, lie: Callable[[Any, Any], Any], expected: set[tuple[str, str]]
) -> None:
    lie(world, monkeypatch)

    assert accuse(world, pages=100 if lie is keep_it_out_of_the_headline else 0) >= expected
