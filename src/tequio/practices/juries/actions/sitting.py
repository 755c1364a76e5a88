"""What jurors do before they score. In the record their seat acts, never their account or an office of theirs."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.canonical import encode_document
from tequio.kit.criteria import take_criteria
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.people.actions import open_invited_account
from tequio.people.models import User
from tequio.people.queries import account_of
from tequio.practices.applications.models import Application
from tequio.practices.juries import events, policies, queries
from tequio.practices.juries.models import Juror, Jury, JuryMotion, JurySeat
from tequio.practices.juries.vocab import BEST_MARK, Amendment, Matter, SeatState, Stage
from tequio.record.actions import audit, record


@transaction.atomic
def take_seat(*, seat: JurySeat, token: str, password: str = "", actor: Actor, at: datetime) -> User:
    """Accept a seat with the account of the invited address, which is opened here if it has none."""
    jury = queries.lock_jury(seat.jury)
    seat = queries.find_seat(jury, seat.public_id)
    require(policies.can_take_seat(actor, seat, token, at))
    account = account_of(actor) or open_invited_account(email=seat.member.email, password=password, actor=SYSTEM, at=at)
    Juror.objects.filter(seat=seat).update(account=account, email="", token_hash=None, expires_at=None)
    seat.state = SeatState.ACCEPTED
    seat.save()
    if jury.is_public:
        record(events.JurorSeated(**queries.cite_jury(jury)), actor=seat, at=at)
    else:
        audit(events.JuryPrepared(**jury.chain, after={"what": seat.state}), actor=seat, at=at)
    return account


@transaction.atomic
def declare_conflicts(
    *, jury: Jury, conflicts: Collection[Application], explanation: str = "", actor: Actor, at: datetime
) -> None:
    """Say with which applications one has a conflict, beside those that the site knows of; none is an answer too."""
    jury = queries.lock_jury(jury)
    require(policies.can_declare_conflicts(actor, jury, at))
    seat = queries.own_seat(actor, jury)
    member, said = seat.member, (sorted({one.urn for one in conflicts}), tidy(explanation))
    if conflicts and not said[1]:
        raise Refused("explanation", _("Say in a few words what the conflict is."))
    if seat.state == SeatState.DECLARED and said == (member.conflicts, member.explanation):
        return
    (member.conflicts, member.explanation), seat.state = said, SeatState.DECLARED
    member.save()
    seat.save()
    record(events.ConflictsDeclared(**queries.cite_jury(jury)), actor=seat, at=at)


@transaction.atomic
def declare_late_conflict(*, seat: JurySeat, application: Application, reason: str, actor: Actor, at: datetime) -> None:
    """Say in public that a sealed score has a conflict. Its own juror, or most of the others, thereby set it aside.

    The convener only points it out. Votes under way were on other scores, and lapse.
    """
    jury = queries.lock_jury(seat.jury)
    challenge = queries.read_challenge(queries.find_seat(jury, seat.public_id), application)
    require(policies.can_declare_late_conflict(actor, challenge))
    voice = queries.find_voice(actor, challenge)
    what = Amendment.SET_ASIDE if challenge.is_carried_by(voice) else Amendment.RAISED
    about: dict[str, Any] = {"seat": seat.urn, "application": application.urn}
    more = {"folio": application.folio, "by": voice.urn if voice else "", "stage": str(jury.stage)}
    jury.amendments.append(queries.write_amendment(jury, what, seat, reason, at) | about | more)
    jury.save()
    if what == Amendment.SET_ASIDE:
        JuryMotion.objects.filter(mover__seat__jury=jury).delete()
    record(events.ConflictFound(**queries.cite_jury(jury), what=what, **about), actor=voice or actor, at=at)


@transaction.atomic
def propose_rubric(
    *, jury: Jury, criteria: Sequence[tuple[str, int]], best_mark: int, guide: str = "", actor: Actor, at: datetime
) -> int:
    """Put a rubric to the jury, with one's vote and instead of one's earlier proposal; return its number."""
    jury = queries.lock_jury(jury)
    require(policies.can_vote_rubric(actor, jury))
    if not 1 <= best_mark <= BEST_MARK:
        raise Refused(
            "best_mark", _("The highest mark must be a whole number from 1 to %(most)s.") % {"most": BEST_MARK}
        )
    seat = queries.own_seat(actor, jury)
    jury.motions_made = number = jury.motions_made + 1
    jury.save()
    content = {"criteria": take_criteria(criteria), "best_mark": best_mark, "guide": tidy(guide), "version": number}
    seat.member.motions.all().delete()
    seat.member.motions.create(number=number, matter=Matter.RUBRIC, content=content)
    audit(events.JuryMotionMade(**jury.chain), actor=seat, at=at)
    vote_rubric(jury=jury, number=number, is_for=True, actor=actor, at=at)
    return number


@transaction.atomic
def vote_rubric(*, jury: Jury, number: int, is_for: bool, actor: Actor, at: datetime) -> None:
    """Vote on a proposed rubric. With more than half of the seats for it, it is approved and frozen."""
    jury = queries.lock_jury(jury)
    require(policies.can_vote_rubric(actor, jury))
    seat, motion = queries.own_seat(actor, jury), queries.find_motion(jury, number)
    motion.votes.update_or_create(member=seat.member, defaults={"is_for": is_for})
    if outcome := queries.Poll(motion, list(jury.seats.all())).describe_outcome(jury.place.day_of(at)):
        jury.rubric, jury.stage = outcome, Stage.SCORING
        jury.save()
        JuryMotion.objects.filter(mover__seat__jury=jury).delete()
        record(events.RubricApproved(**queries.cite_jury(jury), rubric=encode_document(outcome)[1]), actor=seat, at=at)
    else:
        audit(events.JuryVoteCast(**jury.chain), actor=seat, at=at)
