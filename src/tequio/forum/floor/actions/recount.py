"""A roll call or a count that was wrong is put right once, however much was decided since."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import copy
from dataclasses import replace
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.forum.actions import reopen_nomination
from tequio.forum.floor import events, verdict
from tequio.forum.floor.actions._log import Pen, take_pen, take_words
from tequio.forum.floor.actions.presence import _seat_attendee
from tequio.forum.floor.actions.striking import _expect_no_frozen_act, _name_struck, _undo_step
from tequio.forum.floor.actions.votes import _count_ballots, _judge_vote
from tequio.forum.floor.models import Step, Vote
from tequio.forum.floor.policies import can_correct_notes, can_correct_roll, can_run_session, is_correctable
from tequio.forum.floor.queries import Floor, undoers
from tequio.forum.floor.queries.recount import Unseen, list_moments, tell_changes
from tequio.forum.floor.vocab import Ballot, Fate, StepKind, VoteMethod
from tequio.forum.models import Holder
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import SessionState
from tequio.kit import ids
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.policy import Refused, require
from tequio.record.actions import record

Change = dict[str, Any]
_TALLY = ("yes", "no", "abstain", "casting", "ballots")


@transaction.atomic
def correct_roll(
    *,
    wrong: Collection[Step] = (),
    came: Collection[Holder] = (),
    came_before: Step | None = None,
    is_remote: bool = False,
    left: Collection[Holder] = (),
    left_before: Step | None = None,
    reason: str,
    seen: str | None = None,
    session: Session,
    key: str = "",
    actor: Actor,
    at: datetime,
) -> Step:
    """Say who was really there, and count again all that was counted since: a vote that no longer holds is struck out.

    `wrong` are arrivals and departures that did not happen. Those who `came` or `left` unnoted did so before one of
    `list_moments`. Raises Unseen, and changes nothing, if the consequences are others than those that were `seen`.
    """
    pen = take_pen(session, key, None, at)
    require(can_correct_roll(actor, pen.session))
    if done := pen.find_repeat(StepKind.RECOUNT):
        return done
    pen.expect(*SessionState.values)
    reason = take_words("reason", reason)
    if not (wrong or came or left):
        raise Refused(None, _("Tick what was noted by mistake, or who was left out."))
    changes = [_strike_move(pen, one) for one in wrong]
    changes += [_add_move(pen, "came", one, came_before, is_remote=is_remote) for one in came]
    changes += [_add_move(pen, "left", one, left_before) for one in left]
    changes += _strike_impossible(Floor(pen.session), {one["step"] for one in changes})
    changes += _count_again(Floor(pen.session))
    correction = pen.write(StepKind.RECOUNT, text=reason, changes=changes)
    floor = Floor(pen.session)
    fates = {one["step"]: one["fate"] for one in changes}
    votes = [fates[one.number] for one in floor.log if one.kind == StepKind.RESULT and one.number in fates]
    said: Change = {"recounted": votes.count(Fate.RECOUNTED), "annulled": len(votes) - votes.count(Fate.RECOUNTED)}
    said |= {name: floor.opening.frozen[name] for name in ("present", "seats", "needed") if floor.opening}
    record(events.RollCorrected(**pen.names, **said, why=hash_text(reason)), actor=actor, at=at)
    _follow_changes(floor, correction, seen, actor, at)
    return correction


@transaction.atomic
def correct_vote(
    *,
    vote: Vote,
    ballots: Mapping[str, str] | None = None,
    totals: Mapping[str, int] | None = None,
    casting: str = "",
    reason: str,
    seen: str | None = None,
    session: Session,
    key: str = "",
    actor: Actor,
    at: datetime,
) -> Step:
    """Say how a vote really went, as `close_vote` takes it. Raises Unseen as `correct_roll` does.

    No correction decides for the body: a vote that it would turn is struck out, with what rests on it.
    """
    pen = take_pen(session, key, None, at)
    require(can_correct_notes(actor, pen.session))
    if done := pen.find_repeat(StepKind.RETALLY):
        return done
    pen.expect(*SessionState.values)
    step = next((one for one in pen.floor.of_kind(StepKind.RESULT) if one.vote_id == vote.pk), None)
    if step is None or step.vote is None:
        raise Refused(None, _("That is no longer in this session, or was never saved. Choose again."))
    require(is_correctable(step.vote))
    reason, right = take_words("reason", reason), copy(step.vote)
    change = _count_anew(pen.floor, step, right, ballots or {}, totals, casting)
    if change["fate"] == Fate.RECOUNTED:
        Vote.objects.filter(pk=vote.pk).update(method=right.method)
    correction = pen.write(StepKind.RETALLY, text=reason, changes=list(_count_again(Floor(pen.session), change)))
    said: Change = {"vote": vote.urn, "method": str(right.method), "why": hash_text(reason)}
    record(events.VoteCorrected(**pen.names, **said), actor=actor, at=at)
    _follow_changes(Floor(pen.session), correction, seen, actor, at)
    return correction


@transaction.atomic
def follow_correction(*, correction: Step, step: Step, actor: Actor, at: datetime) -> None:
    """Do to a vote, or to what rests on one, what the last step of its session, a correction, found."""
    pen = take_pen(correction.session, "", None, at)
    require(can_run_session(actor, pen.session))
    change = next((one for one in correction.changes if one["step"] == step.number), None)
    if change is None or correction.number != pen.session.steps or step not in pen.floor.steps:
        return
    if change["fate"] == Fate.RECOUNTED and (vote := step.vote):
        tally = {name: change["after"][name] for name in _TALLY}
        Vote.objects.filter(pk=vote.pk).update(frozen=step.frozen, is_recounted=True, **tally)
        tally["ballots"] = encode_document(tally["ballots"])[1]
        fact = events.VoteRecounted(**pen.names, vote=vote.urn, present=step.frozen["present"], **tally)
        record(fact, actor=actor, at=at)
        return
    if step.holder:
        reopen_nomination(holder=step.holder, actor=actor, at=at)
        Step.objects.filter(pk=step.pk).update(is_struck=True)
        return
    if step.agreement:
        undoers.ask(step.agreement, actor, at)
    _expect_no_frozen_act(step)
    _undo_step(pen, step)
    pen.session.save(update_fields=["agenda_approved_at"])
    record(_name_struck(pen, step, correction.text), actor=actor, at=at)


def _follow_changes(floor: Floor, correction: Step, seen: str | None, actor: Actor, at: datetime) -> None:
    lines, changed = tell_changes(floor, correction), {one["step"] for one in correction.changes}
    # The latest first: what rests on a vote goes before it.
    for step in (one for one in reversed(floor.steps) if one.number in changed and (one.vote or one.agreement)):
        follow_correction(correction=correction, step=step, actor=actor, at=at)
    if seen not in (None, Unseen(lines).digest):
        raise Unseen(lines)


def _count_anew(
    floor: Floor, step: Step, vote: Vote, ballots: Mapping[str, str], totals: Mapping[str, int] | None, casting: str
) -> Change:
    """Give the copy of a vote other ballots, under the seats and rules of its moment, and return the change."""
    then = floor.go_back(floor.steps[: floor.steps.index(step)], step)
    quorum, result = then.quorum_for(vote.item), vote.result
    before = {name: getattr(vote, name) for name in _TALLY}
    vote.ballots, vote.casting = {}, ""
    _count_ballots(vote, quorum.voters, ballots, totals)
    _judge_vote(vote, then.rules, quorum, casting)
    if (after := {name: getattr(vote, name) for name in _TALLY}) == before:
        raise Refused(None, _("That is the count that stands already: change what was wrong."))
    seats = {name: step.frozen[name] for name in ("present", "seats", "needed")} | {"voters": len(quorum.voters)}
    fate = Fate.RECOUNTED if vote.result == result else Fate.OVERTURNED
    return {"step": step.number, "fate": fate, "before": seats | before, "after": seats | after}


def _strike_move(pen: Pen, step: Step) -> Change:
    if step not in pen.floor.of_kind(StepKind.ARRIVAL, StepKind.DEPARTURE):
        raise Refused("wrong", _("That is no longer in this session, or was never saved. Choose again."))
    Step.objects.filter(pk=step.pk).update(is_struck=True)
    return {"step": step.number, "fate": Fate.STRUCK}


def _add_move(pen: Pen, field: str, holder: Holder, moment: Step | None, *, is_remote: bool = False) -> Change:
    """Note an arrival or a departure now, in the place that it should have had."""
    if moment is None or moment not in list_moments(pen.floor):
        raise Refused(f"{field}_before", _("Say since when."))
    accreditations = (one for one in pen.floor.of_kind(StepKind.ACCREDITATION) if one.holder_id == holder.pk)
    later = next((one for one in accreditations if one.number > moment.number), None)
    own = replace(pen, key=ids.public_id(), when=moment.when)
    attendee = _seat_attendee(replace(own, when=later.when) if later else own, holder)
    sits = field == "came" and not later and holder.sits_at(moment.when, pen.session.jurisdiction)
    kind = StepKind.ARRIVAL if field == "came" else StepKind.DEPARTURE
    step = own.write(kind, attendee=attendee, before=moment.number, is_remote=is_remote, is_accredited=sits)
    return {"step": step.number, "fate": Fate.ADDED}


def _strike_impossible(floor: Floor, changed: Collection[int]) -> list[Change]:
    """Strike out what those whose presence changed can no longer have done: come twice, or act without being there."""
    people = {one.attendee_id for one in floor.log if one.number in changed}
    there: dict[int | None, bool] = {}
    found = []
    for step in floor.steps:
        if (who := step.attendee) and who.pk in people:
            is_arrival = step.kind == StepKind.ARRIVAL
            if there.get(who.pk) == step.is_remote if is_arrival else who.pk not in there:
                _refuse_if_added(step, changed)
                found.append(step.number)
            elif is_arrival:
                there[who.pk] = step.is_remote
            elif step.kind == StepKind.DEPARTURE:
                del there[who.pk]
        if step.number in floor.adjournments:
            there.clear()
    floor.session.log.filter(number__in=found).update(is_struck=True)
    return [{"step": number, "fate": Fate.STRUCK} for number in found]


def _refuse_if_added(step: Step, changed: Collection[int]) -> None:
    if step.number not in changed:
        return
    if step.kind == StepKind.ARRIVAL:
        raise Refused("came", _("%(who)s is noted as present at that moment already.") % {"who": step.attendee})
    raise Refused("left", _("%(who)s is not noted as present.") % {"who": step.attendee})


def _count_again(floor: Floor, known: Change | None = None) -> Iterator[Change]:
    """Count each quorum again with the steps before it, and yield what differs; that of one vote may be `known`."""
    kept: list[Step] = []
    fallen, unseated = set[int | None](), set[int | None]()
    for step in floor.steps:
        change = known if known and known["step"] == step.number else None
        if step.frozen and not change:
            change = _count_step(floor.go_back(kept, step), step)
        if step.kind in (StepKind.AGREEMENT, StepKind.ACCREDITATION) and (step.agreement or step).vote_id in fallen:
            change = {"step": step.number, "fate": Fate.BASELESS}
            unseated |= {step.holder_id} - {None}
        elif step.is_accredited and step.attendee and step.attendee.holder_id in unseated:
            step.is_accredited = False
            step.save(update_fields=["is_accredited"])
        if change is None or change["fate"] == Fate.RECOUNTED:
            kept.append(step)
        elif step.kind == StepKind.RESULT:
            fallen.add(step.vote_id)
        if change:
            yield change


def _count_step(then: Floor, step: Step) -> Change | None:
    vote = step.vote
    item = vote.item if vote else None
    before, after, quorum = step.frozen, then.freeze(item), then.quorum_for(item)
    told: list[Change] = [{name: one[name] for name in ("present", "seats", "needed")} for one in (before, after)]
    fate, is_same = Fate.RECOUNTED, told[0] == told[1]
    if vote:
        tally = _count_tally(vote, quorum.voters)
        fate, tally["casting"] = _judge_again(vote, then.rules, quorum, tally)
        is_same = is_same and before["voters"] == after["voters"]
        told[0] |= {name: getattr(vote, name) for name in _TALLY}
        told[1] |= tally | {"voters": len(quorum.voters)}
    if is_same or fate == Fate.RECOUNTED:
        Step.objects.filter(pk=step.pk).update(frozen=after)
        Vote.objects.filter(pk=step.vote_id or 0).update(frozen=after)
    return None if is_same else {"step": step.number, "fate": fate, "before": told[0], "after": told[1]}


def _count_tally(vote: Vote, voters: Sequence[str]) -> dict[str, Any]:
    """Return what is known of the ballots of some seats. Totals name nobody, so they stay as they were counted."""
    if not vote.is_named:
        return {name: getattr(vote, name) for name in _TALLY}
    said = dict.fromkeys(voters, Ballot.YES.value) if vote.method == VoteMethod.UNANIMITY else vote.ballots
    ballots = {seat: said[seat] for seat in voters if seat in said}
    return {name: list(ballots.values()).count(name) for name in Ballot.values} | {"ballots": ballots}


def _judge_again(vote: Vote, rules: verdict.Rules, quorum: verdict.Quorum, tally: Change) -> tuple[Fate, str]:
    """Say whether a vote stands, and the casting vote that it still needs."""
    if not (quorum.is_met and quorum.voters):
        return Fate.NO_QUORUM, ""
    results, casting = set[bool | None](), ""
    for yes, no in verdict.bound_tally(len(quorum.voters), tally["yes"], tally["no"], tally["abstain"]):
        if verdict.needs_casting(rules, quorum, yes, no):
            casting = vote.casting
            results.add(casting == Ballot.YES if casting else None)
        else:
            results.add(verdict.approves(rules, len(quorum.voters), yes, no))
    if results == {vote.is_approved}:
        return Fate.RECOUNTED, casting
    return (Fate.OVERTURNED if results == {not vote.is_approved} else Fate.UNSURE), ""
