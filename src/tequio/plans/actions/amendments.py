"""Amending a public commitment: add, split, drop, restore or reweigh, with a reason and the approval that is due."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from decimal import Decimal
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.approval import find_approval
from tequio.kit.canonical import hash_text
from tequio.kit.days import write_day
from tequio.kit.event import json_value
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import length, tidy
from tequio.kit.when import When
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer
from tequio.plans import checks, events, policies
from tequio.plans.actions._amendment_effects import (
    apply_amendment,
    describe_asked,
    lock_amendment_rule,
    name_amendment,
    publish_amendment,
)
from tequio.plans.actions._publication import lock_commitment
from tequio.plans.models import Amendment, Commitment, FormRules, Milestone
from tequio.plans.queries.moves import LONGEST_REFERENCE
from tequio.plans.vocab import AmendmentKind, AmendmentRule, AmendmentState
from tequio.record.actions import record

_Said = Mapping[str, Any]
_WORDS = ("title", "unit", "means", "name", "typed_post")


@transaction.atomic
def amend_commitment(
    *,
    commitment: Commitment,
    kind: str,
    milestone: Milestone | None = None,
    steps: Sequence[_Said] = (),
    weights: Mapping[str, Decimal | None] | None = None,
    reason: str,
    reference: str = "",
    actor: Actor,
    at: datetime,
) -> Amendment:
    """Amend a public commitment; where its place wants the vote of a session, propose it.

    `milestone` is the one to split, drop or restore, or after which to add. `steps` are the new ones, each with its
    `title`, and any of `start`, `end`, `precision` and `target`; an added one also `unit`, `means`, and the `name` of
    who answers. `weights` are all of them, by urn. Raises Denied for what cannot be amended, and Refused without a
    reason, without the session that the place asks for, or if the text is not the one that was recorded.
    """
    commitment = lock_commitment(commitment, None)
    leaf = reload_row(Milestone.with_dropped.filter(commitment=commitment), milestone.pk) if milestone else None
    require(policies.can_amend_commitment(actor, commitment, kind, leaf))
    rule, office = lock_amendment_rule(commitment), actor.office if isinstance(actor, Officer) else None
    made = Amendment(commitment=commitment, kind=kind, milestone=leaf, office=office, at=at)
    made.asked = json_value(_take_asked(made, steps, weights or {}))
    made.reason = take_reason(reason)
    if rule == AmendmentRule.VOTED:
        made.save()
        Commitment.objects.filter(pk=commitment.pk).update(has_amendments=True)
        record(events.AmendmentProposed(**describe_asked(made)), actor=actor, at=at)
        return made
    made.reference = tidy(reference)
    if rule == AmendmentRule.CITED and not made.reference:
        raise Refused("reference", _("Say which session approved it: here that is required."))
    if length(made.reference) > LONGEST_REFERENCE:
        raise Refused("reference", _("Name the session or agreement in fewer words."))
    apply_amendment(made, actor=actor, at=at)
    record(publish_amendment(made, rule, actor, at), actor=actor, at=at)
    return made


@transaction.atomic
def enact_amendment(*, amendment: Amendment, actor: Actor, at: datetime) -> Amendment:
    """Put in force an amendment that a session approved. Raises Denied before that, or once it no longer fits."""
    amendment = _lock_amendment(amendment)
    require(policies.can_enact_amendment(actor, amendment))
    approval = find_approval(amendment.urn)
    amendment.reference = approval.cite[:LONGEST_REFERENCE].strip() if approval else ""
    apply_amendment(amendment, actor=actor, at=at)
    record(publish_amendment(amendment, AmendmentRule.VOTED, actor, at), actor=actor, at=at)
    return amendment


@transaction.atomic
def withdraw_amendment(*, amendment: Amendment, reason: str, actor: Actor, at: datetime) -> Amendment:
    """Take back an amendment that waits, and say why. Raises Refused without a reason."""
    amendment = _lock_amendment(amendment)
    require(policies.can_withdraw_amendment(actor, amendment))
    amendment.state, amendment.answer, amendment.decided_at = AmendmentState.WITHDRAWN, take_reason(reason), at
    amendment.save()
    record(events.AmendmentWithdrawn(**name_amendment(amendment), why=hash_text(amendment.answer)), actor=actor, at=at)
    return amendment


@transaction.atomic
def set_amendment_rule(*, jurisdiction: Jurisdiction, rule: str, reason: str, actor: Actor, at: datetime) -> FormRules:
    """Say in public who approves amendments in a place from now on, and why. Raises Refused without a reason."""
    require(policies.can_manage_plans(actor, jurisdiction))
    if rule not in AmendmentRule.values:
        raise Refused("rule", _("Choose one of the options."))
    rules, _is_new = FormRules.objects.select_for_update().get_or_create(jurisdiction=jurisdiction)
    if rules.amendments == rule:
        return rules
    was, why, urn = rules.amendments, take_reason(reason), jurisdiction.urn
    rules.amendments = rule
    rules.rule_changes.append({"at": at.astimezone(UTC).isoformat(), "was": was, "rule": rule, "reason": why})
    rules.save()
    record(events.AmendmentRuleSet(tenant=urn, subject=urn, was=was, rule=rule, why=hash_text(why)), actor=actor, at=at)
    return rules


def _lock_amendment(amendment: Amendment) -> Amendment:
    commitment = lock_commitment(amendment.commitment, None)
    found = lock_row(Amendment.objects.select_related("milestone"), amendment.pk)
    found.commitment = commitment
    return found


def _take_asked(amendment: Amendment, steps: Sequence[_Said], weights: Mapping[str, Decimal | None]) -> _Said:
    """Return what an amendment asks, whole and tidy; refuse what does not fit its kind."""
    leaf = amendment.milestone
    if leaf is None:
        return {"weights": _take_weights(amendment.commitment, weights)}
    if amendment.kind == AmendmentKind.ADD:
        added = _take_step(steps[0] if len(steps) == 1 else {})
        if added["end"] is None:
            raise Refused("end", _("Say by when it will be done."))
        return {"steps": [added]}
    return {"steps": _take_parts(leaf, steps)} if amendment.kind == AmendmentKind.SPLIT else {}


def _take_step(said: _Said) -> dict[str, Any]:
    step: dict[str, Any] = {name: tidy(said.get(name) or "") for name in _WORDS}
    step |= {name: said.get(name) for name in ("start", "end", "target")}
    step["precision"] = said.get("precision") or "day"
    if not step["title"]:
        raise Refused("title", _("Write at least a few words here."))
    if step["start"] and step["end"] and step["end"] < step["start"]:
        raise Refused("end", _("It cannot end before it starts."))
    return step


def _take_parts(leaf: Milestone, steps: Sequence[_Said]) -> list[dict[str, Any]]:
    """Return the parts of a milestone: together they promise no less, and none gains time."""
    if len(steps) < 2:
        raise Refused(None, _("Write at least two parts."))
    parts: list[dict[str, Any]] = [
        _take_step(one) | {"unit": leaf.unit, "means": "", "name": "", "typed_post": ""} for one in steps
    ]
    for part in parts:
        if part["end"] is None:
            part |= {"start": leaf.start, "end": leaf.end, "precision": leaf.precision}
        elif leaf.ends_on and When(part["end"], part["precision"]).last > leaf.ends_on:
            says = _("No part can end after %(day)s. To give it more time, move its date afterwards.")
            raise Refused(None, says % {"day": write_day(leaf.ends_on)})
    if leaf.target and sum(part["target"] or 0 for part in parts) != leaf.target:
        raise Refused(None, _("The targets of the parts must add up to %(n)s.") % {"n": json_value(leaf.target)})
    return parts


def _take_weights(commitment: Commitment, weights: Mapping[str, Decimal | None]) -> _Said:
    sets = checks.sibling_sets(commitment)
    before = {part.urn: part.weight for _name, parts in sets for part in parts}
    if before.keys() != weights.keys():
        raise Refused(None, _("Its milestones changed meanwhile. Look at the weights again."))
    if before == weights:
        raise Refused(None, _("These are its weights already."))
    for name, parts in sets:
        for part in parts:
            part.weight = weights[part.urn]
        if any(part.weight is not None and part.weight <= 0 for part in parts):
            raise Refused(None, _("The weight must be greater than 0."))
        if flaw := checks.find_weight_flaw(name, parts):
            raise Refused(None, flaw)
    return weights
