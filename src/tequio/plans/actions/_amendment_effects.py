"""What an amendment does to the rows of a locked commitment, and how it says so."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from datetime import UTC, date, datetime
from decimal import Decimal
from fractions import Fraction
from typing import Any

from django.db.models import F
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.event import json_value
from tequio.kit.policy import Refused
from tequio.kit.reason import take_reason
from tequio.people.queries import Officer
from tequio.plans import events, words
from tequio.plans.actions._publication import publish_text, read_text, record_change, refuse_forged_text
from tequio.plans.actions._single_step import sync_single_steps
from tequio.plans.actions.parties import replace_parties
from tequio.plans.models import Amendment, Commitment, FormRules, KeyAction, Means, Milestone
from tequio.plans.queries.amendments import OpenSteps, find_open_steps
from tequio.plans.vocab import AmendmentKind, AmendmentRule, AmendmentState, PublicationKind, Section, State
from tequio.record.actions import record

_Said = Mapping[str, Any]
_WHOLE = 100_000  # in thousandths of a per cent, as the column holds them


def lock_amendment_rule(commitment: Commitment) -> str:
    """Return who approves its amendments, which stays so until this one is stated: the monitor compares both facts."""
    rules = FormRules.objects.select_for_update().filter(jurisdiction=commitment.plan.jurisdiction_id)
    return rules.values_list("amendments", flat=True).first() or AmendmentRule.REASON


def apply_amendment(amendment: Amendment, *, actor: Actor, at: datetime) -> None:
    """Change the rows as an amendment asks, and put it in force. The caller publishes the text."""
    commitment, leaf = amendment.commitment, amendment.milestone
    before, standing = read_text(commitment), find_open_steps(commitment, at)
    if leaf is None:
        parts: list[KeyAction | Milestone] = [*commitment.key_actions.all(), *commitment.milestones.all()]
        for part in parts:
            part.weight = amendment.asked["weights"].get(part.urn, part.weight)
            part.save(update_fields=["weight"])
    else:
        _change_steps(amendment, leaf, actor, at)
    _put_in_force(amendment, before, standing, at)
    refuse_forged_text(commitment, before, amendment.version or 0)


def note_republication(commitment: Commitment, *, reason: str, actor: Actor, at: datetime) -> None:
    """Keep as an amendment what became of the milestones, weights and end of a commitment while it was withdrawn."""
    before = json.loads(commitment.publications.latest("number").document)
    now = read_text(commitment)
    if words.read_shape(before) != words.read_shape(now) or _note_extension(commitment, before, now):
        office = actor.office if isinstance(actor, Officer) else None
        made = Amendment(commitment=commitment, kind=AmendmentKind.REPUBLISH, reason=reason, office=office, at=at)
        _put_in_force(made, before, find_open_steps(commitment, at), at)


def record_edit(
    commitment: Commitment, section: str, *, reason: str, before: _Said, after: _Said, actor: Actor, at: datetime
) -> None:
    """Close a change as `record_change` does; but one that puts off the end of a public commitment is an amendment.

    Where a session approves amendments, that is refused, also while the commitment is withdrawn.
    """
    is_of_period = commitment.state != State.DRAFT and "period" in (section, *after)
    if is_of_period and (last := commitment.publications.order_by("number").last()):
        commitment.save()
        published = json.loads(last.document)
        has_moved = any(published[name] != json_value(getattr(commitment, name)) for name in ("end", "precision"))
        is_later = has_moved and _note_extension(commitment, published, read_text(commitment))
        if is_later and lock_amendment_rule(commitment) != AmendmentRule.REASON:
            says = _(
                "Here only a session can give a commitment more time. Leave its end as it was; then, once it is "
                "public, choose “Amend its milestones” on its page and add the milestone that ends later."
            )
            raise Refused("end", says)
        if is_later and commitment.state == State.PUBLISHED:
            sync_single_steps(commitment)
            made = Amendment(commitment=commitment, kind=AmendmentKind.EXTEND, reason=take_reason(reason), at=at)
            made.office = actor.office if isinstance(actor, Officer) else None
            _put_in_force(made, published, find_open_steps(commitment, at), at)
            record(publish_amendment(made, AmendmentRule.REASON, actor, at), actor=actor, at=at)
            return
    record_change(commitment, section, reason=reason, before=before, after=after, actor=actor, at=at)


def publish_amendment(amendment: Amendment, rule: str, actor: Actor, at: datetime) -> events.CommitmentAmended:
    """Publish the text that an amendment in force made, and return its fact."""
    commitment = amendment.commitment
    commitment.revision += 1
    commitment.save()
    made = publish_text(commitment, PublicationKind.CORRECTED, reason=amendment.reason, actor=actor, at=at)
    return events.CommitmentAmended(
        **describe_asked(amendment),
        number=made.number,
        text=made.sha256,
        changes=encode_document(amendment.changes)[1],
        rule=rule,
        reference=hash_text(amendment.reference) if amendment.reference else None,
    )


def name_amendment(amendment: Amendment) -> dict[str, Any]:
    """Return how its facts name an amendment."""
    whole = amendment.commitment
    return {"tenant": whole.plan.jurisdiction.urn, "subject": whole.urn, "amendment": amendment.urn}


def describe_asked(amendment: Amendment) -> dict[str, Any]:
    """Return what its facts say of what an amendment asks."""
    return name_amendment(amendment) | {
        "kind": amendment.kind,
        "milestone": amendment.milestone.urn if amendment.milestone else None,
        "asked": encode_document(amendment.asked)[1],
        "why": hash_text(amendment.reason),
    }


def _put_in_force(amendment: Amendment, before: _Said, standing: OpenSteps, at: datetime) -> None:
    commitment = amendment.commitment
    after = read_text(commitment)
    was, now = words.read_shape(before), words.read_shape(after)
    keys = {one.urn: one.pk for one in Milestone.with_dropped.filter(commitment=commitment)}
    today = commitment.plan.jurisdiction.day_of(at).isoformat()
    # Only a withdrawn commitment deletes a milestone, and only one on which nobody reported.
    deleted = {one["id"]: words.find_last_day(one, before) for one in before["milestones"] if one["id"] not in keys}
    # While it was withdrawn, a pending one may have been put under a key action that ends later.
    ends = deleted | {
        one["id"]: words.find_last_day(one, before)
        for one in before["milestones"]
        if keys.get(one["id"]) in standing.pending
    }
    dropped = [key for key in was if key not in now]
    changes = {
        "id": amendment.urn,
        "kind": str(amendment.kind),
        "at": at.astimezone(UTC).isoformat(),
        "added": [key for key in now if key not in was],
        "dropped": dropped,
        "weights": [
            {"id": key, "was": old, "now": new}
            for key in {**was, **now}
            for old, new in [(was.get(key, {}).get("weight"), now.get(key, {}).get("weight"))]
            if old != new
        ],
        "pending": [key for key in dropped if key in deleted or keys.get(key) in standing.pending],
        "late": [key for key in was if keys.get(key) in standing.late or (ends.get(key) or today) < today],
        **_note_extension(commitment, before, after),
    }
    amendment.state, amendment.decided_at = AmendmentState.IN_FORCE, at
    amendment.version = commitment.publications.latest("number").number + 1
    amendment.save()
    commitment.has_amendments, commitment.amended = True, [*commitment.amended, changes]


def _note_extension(commitment: Commitment, before: _Said, after: _Said) -> dict[str, str]:
    """Say when a commitment had to end, if it now ends later: a verdict holds it to its end or its last step's."""
    moved = Milestone.with_dropped.filter(commitment=commitment, original_ends_on__isnull=False)
    first = {one.urn: str(one.original_ends_on) for one in moved}

    def find_end(text: _Said) -> str:
        ends = {one["id"]: one["ends_on"] for one in text.get("dropped", ())}
        ends |= {one["id"]: words.find_last_day(one, text) for one in text["milestones"]}
        own = words.find_last_day(text, text) if text["end"] else ""
        return max([own, *(first.get(key) or end or "" for key, end in ends.items())])

    was = find_end(before)
    return {"was_due": was} if was and was < find_end(after) else {}


def _change_steps(amendment: Amendment, leaf: Milestone, actor: Actor, at: datetime) -> None:
    """Add, split, drop or restore; where its siblings have weights, they keep their proportions and add up to 100."""
    commitment, kind = amendment.commitment, amendment.kind
    siblings = commitment.milestones.filter(key_action=leaf.key_action_id)
    siblings.update(is_single_step=False)
    weights = {one.pk: Fraction(one.weight or 0) for one in siblings}
    is_weighted, usual = all(weights.values()), Fraction(100, max(1, len(weights)))
    made = _add_steps(leaf, amendment.asked.get("steps", ()))
    if kind == AmendmentKind.ADD:
        weights[made[0].pk] = usual
        _name_answerer(made[0], amendment.asked["steps"][0], actor, at)
    elif kind == AmendmentKind.RESTORE:
        own = Fraction(leaf.weight or 100)
        weights[leaf.pk] = 100 * own / (100 - own) if own < 100 else usual
        Milestone.with_dropped.filter(pk=leaf.pk).update(is_dropped=False)
    else:
        own = weights.pop(leaf.pk)
        weights |= {one.pk: own / len(made) for one in made}
        _hand_down(leaf, made)
        Milestone.objects.filter(pk=leaf.pk).update(is_dropped=True)
        commitment.milestones.filter(overlaps=leaf).update(overlaps=None)
    if not is_weighted:
        siblings.update(weight=None)
        return
    for key, weight in _fit_weights(weights).items():
        siblings.filter(pk=key).update(weight=weight)


def _add_steps(beside: Milestone, steps: Sequence[_Said]) -> list[Milestone]:
    """Put new milestones after another, under its headings."""
    later = Milestone.with_dropped.filter(commitment=beside.commitment_id, order__gt=beside.order)
    later.update(order=F("order") + len(steps))
    place = {name: getattr(beside, name) for name in ("commitment_id", "objective_id", "group_id", "key_action_id")}
    return [
        Milestone.objects.create(
            **place,
            **{name: date.fromisoformat(step[name]) for name in ("start", "end") if step[name]},
            **{name: step[name] for name in ("title", "precision", "target", "unit")},
            order=beside.order + number,
        )
        for number, step in enumerate(steps, start=1)
    ]


def _name_answerer(leaf: Milestone, step: _Said, actor: Actor, at: datetime) -> None:
    lines = filter(None, map(str.strip, step["means"].splitlines()))
    Means.objects.bulk_create(
        Means(commitment=leaf.commitment, milestone=leaf, order=order, text=line)
        for order, line in enumerate(lines, start=1)
    )
    if step["name"]:
        row = {name: step[name] for name in ("name", "typed_post") if step[name]}
        replace_parties(leaf.commitment, [row], Section.MILESTONE, of=leaf, actor=actor, at=at)


def _hand_down(leaf: Milestone, parts: Sequence[Milestone]) -> None:
    """Let whoever answered for a milestone answer for its parts; the last one has to prove what it had to."""
    for part in parts:
        for party in leaf.parties.all():
            posts = list(party.posts.all())
            party.pk, party.milestone = None, part
            party.save()
            party.posts.set(posts)
        part.shares.set(leaf.shares.all())
    for means in leaf.means.all() if parts else ():
        means.pk, means.milestone = None, parts[-1]
        means.save()


def _fit_weights(weights: Mapping[int, Fraction]) -> dict[int, Decimal]:
    """Scale weights to add up to 100 exactly, none below a thousandth; what rounding leaves goes to who lost most."""
    total = sum(weights.values())
    exact = {key: weight * _WHOLE / total for key, weight in weights.items()}
    fitted = {key: max(1, int(weight)) for key, weight in exact.items()}
    for key in sorted(exact, key=lambda key: fitted[key] - exact[key])[: max(0, _WHOLE - sum(fitted.values()))]:
        fitted[key] += 1
    fitted[max(fitted, key=fitted.__getitem__)] += _WHOLE - sum(fitted.values())
    return {key: Decimal(weight).scaleb(-3) for key, weight in fitted.items()}
