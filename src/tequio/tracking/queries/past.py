"""How commitments stood at an earlier moment: their history is read up to it, and the rules of today judge the result.

What counts is what had been told by then and, if asked for, what an office later said had happened by that day: that
is a claim, for nobody had accepted it. Milestones and weights are those of that moment; words and who answers
have no history here: they are today's.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from copy import copy
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet, Subquery

from tequio.contributions.models import Contribution
from tequio.evidence.vocab import EvidenceState, ReviewDecision
from tequio.kit.month import Precision, last_day
from tequio.plans.models import Commitment, KeyAction, Milestone, Move
from tequio.tracking import progress
from tequio.tracking.models import Assessment, Evidence, Period, Review, Standing, StatusChange
from tequio.tracking.queries.answering import find_parties
from tequio.tracking.queries.figures import CommitmentProgress, Measured, _measure_commitment, _select_actions
from tequio.tracking.queries.proof import announced_kinds
from tequio.tracking.queries.rows import LeafRow, standing_of
from tequio.tracking.queries.rules import rules_of
from tequio.tracking.queries.tracks import Tracks, _make_tracks, assessments_of
from tequio.tracking.queries.verdicts import _STANDING, STEP_ORDER, Verdict, _make_step, verdicts_of
from tequio.tracking.verdict import Step
from tequio.tracking.vocab import Cause, Status, Track

_TOLD = ("milestone", "cause", "status", "is_claim", "value", "note", "at", "happened_on")


@dataclass(frozen=True)
class Past:
    """A commitment at a moment; `evidence` had been accepted by then, each piece on its `reviewed_at`.

    Its rows do not say when each began, nor, until `add_answerers`, who answers.
    """

    verdict: Verdict
    tracks: Tracks
    rows: Sequence[LeafRow]
    evidence: Sequence[Evidence]

    @property
    def commitment(self) -> Commitment:
        return self.verdict.commitment

    @property
    def progress(self) -> CommitmentProgress:
        return self.tracks.progress


@dataclass(frozen=True)
class History:
    """All that some commitments went through, for whoever asks of many moments and needs only their verdicts."""

    today: Mapping[int, Verdict]
    milestones: Mapping[int, Milestone]
    changes: Mapping[int, Sequence[Any]]
    moves: Mapping[int, Sequence[Move]]

    def judge_at(self, at: datetime) -> dict[int, Verdict]:
        """Return the verdicts at a moment, by commitment, without what other sides said; no query."""
        found = {}
        for key, verdict in self.today.items():
            place = verdict.commitment.plan.jurisdiction
            keys: Iterable[int] = verdict.by_milestone
            if verdict.amendments:
                own = [one for one in self.milestones.values() if one.commitment_id == key]
                keys = [one.pk for one in _undo_amendments(own, verdict.amendments, at)]
            steps = {leaf: self._rewind_step(leaf, at, verdict.by_milestone.get(leaf)) for leaf in keys}
            found[key] = verdict.judge_again(steps, on=place.day_of(at), at=at)
        return found

    def _rewind_step(self, key: int, at: datetime, today: Step | None) -> Step:
        history, move = self.changes.get(key, ()), next((one for one in self.moves.get(key, ()) if one.at > at), None)
        is_told_later = any(one.at > at for one in history)
        if today and not is_told_later and move is None:
            return today
        leaf = copy(self.milestones[key])
        standing = _rewind_standing(leaf, history, at) if is_told_later else standing_of(leaf)
        if move:
            _undo_move(leaf, move)
        return _recall_step(leaf, standing)


def read_history(commitments: Iterable[Commitment], *, at: datetime) -> History:
    """Read the history of some commitments, whose places must be at hand, in a fixed number of queries."""
    today = verdicts_of(commitments, at=at)
    asked = Milestone.with_dropped.filter(commitment__in=list(today))
    milestones = {one.pk: one for one in asked.select_related("key_action", "standing").order_by(*STEP_ORDER)}
    for one in milestones.values():
        one.commitment = today[one.commitment_id].commitment
    moves = defaultdict(list)
    for move in Move.objects.filter(milestone__in=asked).order_by("number"):
        moves[move.milestone_id].append(move)
    return History(today, milestones, _read_changes(asked), moves)


def recall_commitments(commitments: Iterable[Commitment], *, at: datetime, closed: Period | None = None) -> list[Past]:
    """Return some public commitments as they stood at a moment, in a fixed number of queries; needs their places.

    With a period that `closed` at that moment, they are what its snapshot froze: nothing that was told or added later.
    """
    body = closed.snapshot.body if closed else None
    frozen = {one["id"] for name in ("commitments", "milestones") for one in body[name]} if body else None
    whose = {one.pk: one for one in commitments if frozen is None or one.public_id in frozen}
    asked = Milestone.with_dropped.filter(commitment__in=list(whose))
    today = verdicts_of(whose.values(), at=at)
    actions, leaves = _recall_trees(today, asked, at)
    wanted = [leaf for leaf in leaves if frozen is None or leaf.public_id in frozen]
    rows: dict[int, list[LeafRow]] = defaultdict(list)
    accepted: dict[int, list[Evidence]] = defaultdict(list)
    for row, pieces in _recall_rows(wanted, asked, at, is_frozen=closed is not None):
        rows[row.milestone.commitment_id].append(row)
        accepted[row.milestone.commitment_id] += pieces
    said = _recall_assessments(whose, at)
    verdicts = _recall_verdicts(today, rows, said, at)
    rules = {place.pk: rules_of(place) for place in {one.plan.jurisdiction for one in whose.values()}}
    found = []
    for key, one in whose.items():
        measured = _measure_commitment(one, actions[key], [row.milestone for row in rows[key]])
        tracks = _make_tracks(measured, rules[one.plan.jurisdiction_id], said)
        found.append(Past(verdicts[key], tracks, rows[key], accepted[key]))
    return found


def measure_together(recalled: Iterable[Past]) -> Measured:
    """Return the figures that a plan of these commitments had."""
    return Measured(progress.mean(one.progress.figures for one in recalled))


def add_answerers(rows: Sequence[LeafRow]) -> list[LeafRow]:
    """Return some recalled rows with who answers for each today."""
    found = find_parties([(one.pk, one.commitment_id, one.key_action_id) for one in (row.milestone for row in rows)])
    return [
        replace(row, answerers=tuple(answerers), leads=tuple(leads))
        for row in rows
        for _named, answerers, leads in [found[row.milestone.pk]]
    ]


def _recall_trees(
    today: Mapping[int, Verdict], asked: QuerySet[Milestone], at: datetime
) -> tuple[dict[int, list[KeyAction]], list[Milestone]]:
    """Return the key actions of each commitment and the milestones of all, in their order, as they were at a moment."""
    actions: dict[int, list[KeyAction]] = defaultdict(list)
    for action in _select_actions(list(today)):
        actions[action.commitment_id].append(action)
    leaves = defaultdict(list)
    for leaf in asked.select_related("standing", "objective").order_by("objective__order", "objective", "order", "pk"):
        leaves[leaf.commitment_id].append(leaf)
    found = []
    for key, verdict in today.items():
        actions[key] = _undo_amendments(actions[key], verdict.amendments, at)
        above = {one.pk: one for one in actions[key]}
        order = {pk: place for place, pk in enumerate(above)}
        own = _undo_amendments(leaves[key], verdict.amendments, at)
        for leaf in own:
            leaf.commitment = verdict.commitment
            if leaf.key_action_id in above:
                leaf.key_action = above[leaf.key_action_id]
        found += sorted(own, key=lambda leaf: order.get(leaf.key_action_id or 0, -1))
    return actions, found


def _undo_amendments[Part: (KeyAction, Milestone)](
    parts: Iterable[Part], amendments: Sequence[Mapping[str, Any]], at: datetime
) -> list[Part]:
    """Return the milestones, or key actions, that a commitment had at a moment, with their weights of then."""
    later = [one for one in amendments if datetime.fromisoformat(one["at"]) > at]
    if not later:
        return [one for one in parts if not getattr(one, "is_dropped", False)]
    was_owed, weights = dict[str, bool](), dict[str, Any]()
    for changes in reversed(later):
        was_owed |= dict.fromkeys(changes["added"], False) | dict.fromkeys(changes["dropped"], True)
        weights |= {one["id"]: one["was"] for one in changes["weights"]}
    found: list[Any] = [copy(one) for one in parts if was_owed.get(one.urn, not getattr(one, "is_dropped", False))]
    for one in found:
        one.is_dropped = False
        if one.urn in weights:
            one.weight = weights[one.urn] and Decimal(weights[one.urn])
    return found


def _read_changes(asked: QuerySet[Milestone]) -> dict[int, list[Any]]:
    changes: dict[int, list[Any]] = defaultdict(list)
    for change in StatusChange.objects.filter(milestone__in=asked).order_by("pk").values_list(*_TOLD, named=True):
        changes[change.milestone].append(change)
    return changes


def _recall_rows(
    wanted: Iterable[Milestone], asked: QuerySet[Milestone], at: datetime, *, is_frozen: bool
) -> list[tuple[LeafRow, list[Evidence]]]:
    """Turn back, in memory, the `wanted` milestones of those that are `asked` of the database."""
    changes = _read_changes(asked)
    pieces: dict[int, list[Any]] = defaultdict(list)
    handed_in = Evidence.objects.filter(milestone__in=asked, submitted_at__lte=at)
    last = Review.objects.filter(evidence=OuterRef("pk"), at__lte=at)[:1]
    later = Review.objects.filter(evidence=OuterRef("pk"), at__gt=at)
    then: dict[str, Any] = {"reviewed_at": Subquery(last.values("at")), "decided": Subquery(last.values("decision"))}
    piece: Any
    for piece in handed_in.annotate(**then, is_changed=Exists(later)).order_by("submitted_at", "pk"):
        if piece.is_changed:
            piece.state = piece.decided if piece.decided in ReviewDecision.values else EvidenceState.SUBMITTED
        pieces[piece.milestone_id].append(piece)
    moved = {one.milestone_id: one for one in Move.objects.filter(milestone__in=asked, at__gt=at).order_by("-number")}
    found, kinds = [], announced_kinds(asked)
    for leaf in wanted:
        standing, history = standing_of(leaf), changes[leaf.pk]
        if any(one.at > at for one in history):
            standing = _rewind_standing(leaf, history, at, is_frozen=is_frozen)
        accepted = [one for one in pieces[leaf.pk] if one.is_accepted]
        for one in accepted:
            one.milestone = leaf
        standing.accepted_value = max((one.value or Decimal(0) for one in accepted), default=Decimal(0))
        if leaf.pk in moved:
            _undo_move(leaf, moved[leaf.pk])
        counted = Counter((one.kind, one.state) for one in pieces[leaf.pk])
        on = leaf.commitment.plan.jurisdiction.day_of(at)
        found.append((LeafRow(leaf, standing, on, kinds.get(leaf.pk, ()), counted, parties=()), accepted))
    return found


def _rewind_standing(leaf: Milestone, history: Iterable[Any], at: datetime, *, is_frozen: bool = False) -> Standing:
    dated = date.min if is_frozen else _find_day(leaf.commitment, at)
    known = (one for one in history if one.at <= at or (one.happened_on and one.happened_on <= dated))
    return _replay_changes(leaf, known, at)


def _find_day(commitment: Commitment, at: datetime) -> date:
    """Return the last day of which something had passed at a moment: midnight ends the day before."""
    return commitment.plan.jurisdiction.day_of(at - timedelta.resolution)


def _replay_changes(leaf: Milestone, changes: Iterable[Any], at: datetime) -> Standing:
    """Give a milestone, in memory, the standing that some lines of its history leave; see actions.save_standing."""
    standing = leaf.standing = Standing(milestone=leaf)
    unclaimed = unfinished = None  # what an undone claim goes back to; and once an acceptance was undone
    for one in changes:
        is_claim = one.is_claim or (one.at > at and one.status == Status.FINISHED and not standing.is_finished)
        if (one.status, is_claim) != (standing.status, standing.is_claim):
            standing.since = one.at
        if one.status != Status.FINISHED:
            standing.finished_at = standing.finished_on = None
        elif standing.finished_at is None or one.happened_on:
            standing.finished_at, standing.finished_on = one.at, one.happened_on
        standing.status, standing.is_claim, standing.value = one.status, is_claim, one.value
        if one.cause in (Cause.RETURN, Cause.WITHDRAWAL):
            standing.is_confirmed, standing.note = unclaimed is not None, unclaimed.note if unclaimed else ""
            continue
        standing.is_confirmed, standing.note = True, one.note if one.cause == Cause.REPORT else standing.note
        unfinished = unfinished if one.status == Status.FINISHED else one
        unclaimed = unfinished if one.cause == Cause.UNDOING else unclaimed if one.is_claim else one
    return standing


def _undo_move(leaf: Milestone, move: Move) -> None:
    """Give a milestone, in memory, the dates that it had before a move."""
    end = move.was_ends_on
    leaf.start, leaf.end = move.was_begins_on, end
    if end and leaf.precision == Precision.MONTH and end == last_day(end.year, end.month):
        leaf.end = end.replace(day=1)
    else:
        leaf.precision = Precision.DAY
    if move.number == 1:
        leaf.original_begins_on = leaf.original_ends_on = None


def _recall_assessments(whose: Mapping[int, Commitment], at: datetime) -> dict[tuple[int, str], Assessment]:
    """Return what each side had said last: by then, or later of a period that had ended by then."""
    found: dict[tuple[int, str], Assessment] = {}
    for one in assessments_of(whose):
        if one.at <= at or (one.period and one.period.ends_on <= _find_day(whose[one.commitment_id], at)):
            found.setdefault((one.commitment_id, one.track), one)
    return found


def _recall_verdicts(
    today: Mapping[int, Verdict],
    rows: Mapping[int, Sequence[LeafRow]],
    said: Mapping[tuple[int, str], Assessment],
    at: datetime,
) -> dict[int, Verdict]:
    found = dict(today)
    waiting = _keep_waiting([one.public_id for verdict in found.values() for one in verdict.disputes], at)
    for key, verdict in found.items():
        steps = {row.milestone.pk: _recall_step(row.milestone, row.standing) for row in rows[key]}
        others = (said.get((key, track)) for track in Track if track != Track.GOVERNMENT)
        found[key] = replace(
            verdict.judge_again(steps, on=verdict.on, at=at),
            disputes=tuple(replace(one, is_waiting=True) for one in verdict.disputes if one.public_id in waiting),
            judged=tuple(one.completion for one in others if one),
        )
    return found


def _keep_waiting(disputes: Collection[str], at: datetime) -> set[str]:
    raised = Contribution.objects.filter(public_id__in=disputes, submitted_at__lte=at).exclude(answered_at__lte=at)
    return set(raised.values_list("public_id", flat=True))


def _recall_step(leaf: Milestone, standing: Standing) -> Step:
    action = leaf.key_action
    above = (action.start, action.end, action.precision) if action else (None, None, "")
    told = (getattr(standing, name) for name in _STANDING)
    return _make_step(leaf.commitment.plan, leaf.start, leaf.end, leaf.precision, leaf.original_ends_on, *above, *told)
