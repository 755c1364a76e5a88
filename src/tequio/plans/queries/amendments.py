"""What was amended in commitments: what a headline must say of it, and what was first promised beside what holds."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from fractions import Fraction
from typing import Any, NamedTuple

from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit import urn
from tequio.kit.days import write_day
from tequio.kit.event import json_value
from tequio.kit.route import address_of, make_slug
from tequio.kit.slot import Slot
from tequio.kit.when import When
from tequio.plans import words
from tequio.plans.checks import form_rules_of
from tequio.plans.models import Amendment, Commitment, Milestone
from tequio.plans.vocab import AmendmentKind, AmendmentRule, AmendmentState, PublicationKind, State

_Text = Mapping[str, Any]


class OpenSteps(NamedTuple):
    """The keys of the milestones of a commitment that are not verified, and of those that are or made it late."""

    pending: frozenset[int] = frozenset()
    late: frozenset[int] = frozenset()


# Filled by the room above, which knows how each milestone stands.
open_steps: Slot[[Commitment, datetime], OpenSteps] = Slot("plans.open_steps")


@dataclass(frozen=True)
class Promised:
    """A milestone or key action in one text: its last day, and how many per cent of the commitment it weighs."""

    ends_on: date | None
    weight: str | None
    percent: float

    def __str__(self) -> str:
        return " · ".join(filter(None, [write_day(self.ends_on), f"{round(self.percent, 1):g}\N{NO-BREAK SPACE}%"]))


@dataclass(frozen=True)
class Beside:
    """A milestone or key action as it was first promised and as it holds; None where a text does not have it."""

    title: str
    url: str
    first: Promised | None
    now: Promised | None
    is_split: bool = False

    @property
    def is_amended(self) -> bool:
        return self.first is None or self.now is None or self.first.weight != self.now.weight


def find_open_steps(commitment: Commitment, at: datetime) -> OpenSteps:
    """Return which milestones of a commitment are pending and late."""
    return next(iter(open_steps.ask(commitment, at)), OpenSteps())


def amendment_rule_of(commitment: Commitment) -> AmendmentRule:
    """Return which approval the place of a commitment asks of an amendment."""
    return AmendmentRule(form_rules_of(commitment.plan.jurisdiction).amendments)


def public_amendments() -> QuerySet[Amendment]:
    """Return the amendments of public commitments that have a fact of their own, whatever became of them."""
    found = Amendment.objects.filter(commitment__state=State.PUBLISHED, commitment__plan__state=State.PUBLISHED)
    return found.exclude(kind=AmendmentKind.REPUBLISH).select_related("commitment__plan__jurisdiction", "milestone")


def amendments_of(commitment: Commitment) -> list[Amendment]:
    """Return all amendments of a commitment, the newest first; no query where it has none."""
    found = commitment.amendments.select_related("milestone", "office__institution").order_by("-pk")
    return list(found) if commitment.has_amendments else []


def find_dropping(milestone: Milestone) -> Amendment | None:
    """Return the amendment by which a milestone is no longer owed; no query for any other."""
    if not milestone.is_dropped:
        return None
    found = milestone.commitment.amendments.filter(milestone=milestone, state=AmendmentState.IN_FORCE)
    return found.filter(kind__in=(AmendmentKind.DROP, AmendmentKind.SPLIT)).order_by("version").last()


def describe_amendment(amendment: Amendment) -> list[str]:
    """Say what an amendment asks, line by line: enough for a session to vote on it."""
    leaf, whole, steps = amendment.milestone, amendment.commitment, amendment.asked.get("steps", ())
    lines = [leaf.title] if leaf and amendment.kind != AmendmentKind.ADD else []
    for step in steps:
        end = When(date.fromisoformat(step["end"]), step["precision"]).words if step["end"] else ""
        target = f"{step['target']} {step['unit']}".strip() if step["target"] else ""
        said = " · ".join(filter(None, [step["title"], end, target, step["name"], step["means"]]))
        lines.append(_("New milestone: %(what)s") % {"what": said})
    if asked := amendment.asked.get("weights"):
        rows: list[Any] = [*whole.key_actions.all(), *Milestone.with_dropped.filter(commitment=whole)]
        parts = {one.urn: one for one in rows}
        was = {key: json_value(one.weight) for key, one in parts.items()}
        if amendment.changes:
            was = asked | {one["id"]: one["was"] for one in amendment.changes["weights"]}
        changed = (key for key in parts if key in asked and asked[key] != was[key])
        lines += [f"{parts[key].title}: {_write_weight(was[key])} → {_write_weight(asked[key])}" for key in changed]
    if was_due := amendment.changes.get("was_due"):
        lines.append(
            _("Until then, the commitment had to end by %(day)s.") % {"day": write_day(date.fromisoformat(was_due))}
        )
    return lines


def _write_weight(weight: str | None) -> str:
    return f"{weight}\N{NO-BREAK SPACE}%" if weight else _("like the others")


def write_caveat(caveat: words.Caveat) -> str:
    """Write what the headline of a commitment must add; nothing if no amendment can have made it look better."""
    said = []
    if caveat.dropped and caveat.dropped == caveat.dropped_late:
        said.append(
            ngettext("An overdue milestone was dropped.", "%(n)s overdue milestones were dropped.", caveat.dropped)
        )
    elif caveat.dropped_late:
        said.append(_("%(n)s pending milestones were dropped, %(late)s of them overdue."))
    elif caveat.dropped:
        said.append(
            ngettext("A pending milestone was dropped.", "%(n)s pending milestones were dropped.", caveat.dropped)
        )
    if caveat.is_extended:
        said.append(_("An amendment gave it more time than was first promised."))
    if caveat.is_changed_late and not caveat.dropped_late:  # that says the worst already
        said.append(_("Its milestones were amended when it was already behind."))
    return " ".join(said) % {"n": caveat.dropped, "late": caveat.dropped_late}


def compare_promises(commitment: Commitment) -> list[Beside]:
    """Return each milestone as it was first published beside what holds, and each key action whose weight changed."""
    texts = commitment.publications.exclude(kind=PublicationKind.REVIEW).values_list("document", flat=True)
    oldest, newest = texts.order_by("number").first(), texts.order_by("-number").first()
    if oldest is None or newest is None:
        return []
    first, now = json.loads(oldest), json.loads(newest)
    before, after, place = _weigh_text(first), _weigh_text(now), commitment.plan.jurisdiction.slug
    how = {key: one["kind"] for one in now.get("amendments", ()) for key in one["dropped"]}
    with_page = {one["id"]: one["title"] for one in (*now.get("dropped", ()), *now["milestones"])}
    rows = (*first["key_actions"], *first["milestones"], *now["key_actions"], *now["milestones"])
    titles = {one["id"]: one["title"] for one in rows} | with_page
    found = []
    for key, title in titles.items():
        name, slug = urn.parse(key), make_slug(title) or "hito"
        url = address_of("tracking:milestone", place, name.id, slug) if key in with_page else ""
        one = Beside(title, url, before.get(key), after.get(key), how.get(key) == AmendmentKind.SPLIT)
        if name.kind == "milestone" or one.is_amended:
            found.append(one)
    return found


def _weigh_text(text: _Text) -> dict[str, Promised]:
    """Return the key actions and milestones of a text by their urns, weighed as tracking/progress.py does."""
    actions = _share_whole(text["key_actions"])
    shares = dict(actions)
    for key in actions or [None]:
        own = _share_whole([one for one in text["milestones"] if one["key_action"] == key])
        shares |= {leaf: share * actions.get(key or "", 1) for leaf, share in own.items()}
    ends = {one["id"]: words.find_last_day(one, text) for one in text["milestones"]}
    return {
        key: Promised(date.fromisoformat(end) if end else None, one["weight"], float(100 * shares.get(key, 0)))
        for one in (*text["key_actions"], *text["milestones"])
        for key, end in [(one["id"], ends.get(one["id"]))]
    }


def _share_whole(parts: Sequence[_Text]) -> dict[Any, Fraction]:
    is_weighted = all(one["weight"] for one in parts)
    weights = {one["id"]: Fraction(one["weight"] if is_weighted else 1) for one in parts}
    total = sum(weights.values())
    return {key: weight / total for key, weight in weights.items()}
