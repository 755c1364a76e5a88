"""A question is put, and the seats of that moment answer it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.forum.floor import events, verdict
from tequio.forum.floor.actions._log import Pen, take_pen, take_words
from tequio.forum.floor.actions.presence import accredit_substitute
from tequio.forum.floor.models import Step, Vote
from tequio.forum.floor.policies import can_run_session
from tequio.forum.floor.vocab import ACCREDITS, LONGEST_KEY, Ballot, StepKind, VoteMethod, VotePurpose, VoteResult
from tequio.forum.queries import waiting_holders
from tequio.forum.sessions.models import Item, Session
from tequio.forum.sessions.vocab import SessionState
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit, record


@transaction.atomic
def open_vote(
    *,
    question: str,
    method: str,
    purpose: str = VotePurpose.MATTER,
    item: Item | None = None,
    session: Session,
    key: str = "",
    when: datetime | None = None,
    actor: Actor,
    at: datetime,
) -> Step:
    """Put a question to the seats: one at a time, and only with quorum."""
    pen = take_pen(session, key, when, at)
    require(can_run_session(actor, pen.session))
    if done := pen.find_repeat(StepKind.VOTING):
        return done
    step = _put_question(pen, question, method, purpose, item)
    audit(pen.trace(step), actor=actor, at=at)
    return step


@transaction.atomic
def close_vote(
    *,
    vote: Vote,
    ballots: Mapping[str, str] | None = None,
    totals: Mapping[str, int] | None = None,
    casting: str = "",
    seen: Collection[str] | None = None,
    session: Session,
    key: str = "",
    when: datetime | None = None,
    actor: Actor,
    at: datetime,
) -> Step:
    """Count a vote, once, and freeze who counted. One that approves the nomination of a substitute accredits her.

    `ballots` has what each seat said, by its public id; `totals` how many said each thing. One that was opened as
    unanimous takes ballots too, if it turns out otherwise. `seen` has the seats that the secretary saw voting: if
    they are others by now, nothing is counted.
    """
    pen = take_pen(session, key, when, at)
    require(can_run_session(actor, pen.session))
    if done := pen.find_repeat(StepKind.RESULT):
        return done
    pen.expect(SessionState.OPEN)
    vote = reload_row(Vote.objects.select_related("item"), pen.own("vote", vote).pk)
    quorum = _check_voters(pen, vote, seen)
    _count_ballots(vote, quorum.voters, ballots or {}, totals)
    _judge_vote(vote, pen.floor.rules, quorum, casting)
    step, fact = _freeze_result(pen, vote, quorum)
    record(fact, actor=actor, at=at)
    _accredit_nominee(pen, vote, actor)
    return step


@transaction.atomic
def vote_unanimously(
    *,
    question: str,
    purpose: str = VotePurpose.MATTER,
    item: Item | None = None,
    seen: Collection[str] | None = None,
    closing_key: str = "",
    session: Session,
    key: str = "",
    when: datetime | None = None,
    actor: Actor,
    at: datetime,
) -> Step:
    """Put a question and count it as unanimous: both steps or none, the second named by `closing_key`."""
    pen = take_pen(session, key, when, at)
    require(can_run_session(actor, pen.session))
    if done := pen.find_repeat(StepKind.VOTING):
        return done
    vote = Vote.objects.get(steps=_put_question(pen, question, VoteMethod.UNANIMITY, purpose, item))
    pen = take_pen(session, closing_key, when, at)
    quorum = _check_voters(pen, vote, seen)
    _count_ballots(vote, quorum.voters, {}, None)
    _judge_vote(vote, pen.floor.rules, quorum, "")
    step, fact = _freeze_result(pen, vote, quorum)
    record(fact, actor=actor, at=at)
    _accredit_nominee(pen, vote, actor)
    return step


def _put_question(pen: Pen, question: str, method: str, purpose: str, item: Item | None) -> Step:
    pen.expect(SessionState.OPEN)
    if other := pen.floor.open_vote:
        raise Refused(None, _("Another vote is open: «%(question)s». Close it first.") % {"question": other.question})
    if method not in VoteMethod.values or purpose not in VotePurpose.values:
        raise Refused("method", _("Say how the vote is taken."))
    pen.expect_quorum(item := pen.choose_item(item))
    said = {"question": take_words("question", question), "method": method, "purpose": purpose}
    vote = Vote.objects.create(session=pen.session, key=pen.key, item=item, **said)
    return pen.write(StepKind.VOTING, vote=vote, item=item)


def _freeze_result(pen: Pen, vote: Vote, quorum: verdict.Quorum) -> tuple[Step, events.VoteClosed]:
    vote.frozen, vote.closed_at = pen.floor.freeze(vote.item), pen.when
    vote.save()
    if vote.purpose == VotePurpose.AGENDA and vote.is_approved:
        pen.session.agenda_approved_at = pen.session.agenda_approved_at or pen.when
    step = pen.write(StepKind.RESULT, vote=vote, item=vote.item, frozen=vote.frozen)
    said = {name: getattr(vote, name) for name in ("method", "yes", "no", "abstain", "casting", "result")}
    said |= {"question": hash_text(vote.question), "ballots": encode_document(vote.ballots)[1]}
    return step, events.VoteClosed(**pen.names, vote=vote.urn, present=quorum.present, needed=quorum.needed, **said)


def _accredit_nominee(pen: Pen, vote: Vote, actor: Actor) -> None:
    if not (vote.is_approved and vote.purpose == VotePurpose.MATTER and vote.item and ":holder:" in vote.item.matter):
        return
    key = vote.key[: LONGEST_KEY - len(ACCREDITS)] + ACCREDITS
    for holder in waiting_holders(pen.session.body):
        if holder.urn == vote.item.matter:
            accredit_substitute(
                holder=holder, vote=vote, session=pen.session, key=key, when=pen.when, actor=actor, at=pen.at
            )


def _check_voters(pen: Pen, vote: Vote, seen: Collection[str] | None) -> verdict.Quorum:
    if vote.is_struck:
        raise Refused(None, _("This vote was struck out."))
    if vote.result:
        said = {"yes": vote.yes, "no": vote.no}
        raise Refused(
            None,
            _("This vote was closed already, with %(yes)s in favour and %(no)s against. Nothing was counted again.")
            % said,
        )
    pen.expect_quorum(vote.item)
    quorum = pen.floor.quorum_for(vote.item)
    if seen is not None and set(seen) != set(quorum.voters):
        raise Refused(None, _("Who may vote has changed since your page loaded: check and count again."))
    if not quorum.voters:
        raise Refused(None, _("Nobody who is present may vote on this point."))
    return quorum


def _count_ballots(
    vote: Vote, voters: Collection[str], ballots: Mapping[str, str], totals: Mapping[str, int] | None
) -> None:
    if vote.method == VoteMethod.UNANIMITY and (ballots or totals):
        vote.method = VoteMethod.ROLL_CALL if ballots else VoteMethod.TOTALS
    if vote.method == VoteMethod.UNANIMITY:
        ballots = dict.fromkeys(voters, Ballot.YES)
    if vote.method in (VoteMethod.UNANIMITY, VoteMethod.ROLL_CALL):
        if set(ballots) != set(voters) or not set(ballots.values()) <= set(Ballot.values):
            raise Refused("ballots", _("Record the vote of each member who may vote, and of nobody else."))
        vote.ballots = {seat: str(said) for seat, said in ballots.items()}
        totals = Counter(vote.ballots.values())
    counts = [(totals or {}).get(name) or 0 for name in Ballot.values]
    if min(counts) < 0 or sum(counts) != len(voters):
        said = {"sum": sum(counts), "voters": len(voters)}
        raise Refused(
            "totals",
            _("The votes add up to %(sum)s, and %(voters)s seats may vote. A blank ballot is an abstention.") % said,
        )
    vote.yes, vote.no, vote.abstain = counts


def _judge_vote(vote: Vote, rules: verdict.Rules, quorum: verdict.Quorum, casting: str) -> None:
    is_approved = verdict.approves(rules, len(quorum.voters), vote.yes, vote.no)
    if verdict.needs_casting(rules, quorum, vote.yes, vote.no):
        if casting not in (Ballot.YES, Ballot.NO):
            raise Refused("casting", _("It is a tie: say how the presidency casts its vote."))
        vote.casting, is_approved = str(casting), casting == Ballot.YES
    vote.result = (VoteResult.APPROVED if is_approved else VoteResult.REJECTED).value
