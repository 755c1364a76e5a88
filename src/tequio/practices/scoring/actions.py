"""Every change of scores. No fact and no trace holds a mark: only the digest of a salted envelope."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit import secret
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people.policies import can_sweep_directories
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import admitted_to, find_altered
from tequio.practices.juries import queries as juries
from tequio.practices.juries.events import JuryMotionMade, JuryVoteCast
from tequio.practices.juries.models import Juror, Jury, JuryMotion, JurySeat
from tequio.practices.juries.vocab import Matter, SeatState, Stage
from tequio.practices.models import Call
from tequio.practices.scoring import events, policies, queries
from tequio.practices.scoring.models import Envelope, Scorecard, ScoreFile
from tequio.practices.scoring.vocab import BALLOT, REVISION
from tequio.record.actions import audit, record


@transaction.atomic
def save_scorecards(
    *, jury: Jury, drafts: Mapping[Application, Mapping[str, Any]], actor: Actor, at: datetime
) -> list[Scorecard]:
    """Keep a juror's drafts, however little they say: `marks` (some may be None), `for_applicant`, `for_jury`."""
    jury = juries.lock_jury(jury)
    require(policies.can_score_application(actor, jury, *drafts))
    seat, cards = juries.own_seat(actor, jury), []
    for application, said in drafts.items():
        _check_marks(jury, [0 if one is None else one for one in said["marks"]])
        words = {name: tidy(said.get(name, "")) for name in ("for_applicant", "for_jury")}
        cards.append(Scorecard(member=seat.member, application=application, marks=said["marks"], **words))
    seat.member.cards.filter(application__in=list(drafts)).delete()
    audit(events.ScorecardSaved(**jury.chain), actor=seat, at=at)
    return Scorecard.objects.bulk_create(cards)


@transaction.atomic
def seal_ballot(*, jury: Jury, actor: Actor, at: datetime) -> str:
    """Seal all of a juror's marks for good, and return the digest. It ends an absence that was noted."""
    jury = juries.lock_jury(jury)
    require(policies.can_seal_ballot(actor, jury))
    seat = juries.own_seat(actor, jury)
    tasks = queries.list_tasks(seat)
    if owed := [one.application.folio for one in tasks if one.is_owed]:
        raise Refused(
            None,
            _("These applications still lack a mark, or the reason for their applicant: %(folios)s.")
            % {"folios": ", ".join(owed)},
        )
    if altered := [one.folio for one in find_altered(admitted_to(jury.call))]:
        raise Refused(
            None,
            _("These applications no longer say what was sent, and have to be restored: %(folios)s.")
            % {"folios": ", ".join(altered)},
        )
    seat.member.conflicts = [one.application.urn for one in tasks if one.is_conflict]
    seat.member.save()
    seat.member.cards.exclude(pk__in=[one.card.pk for one in tasks if one.card]).delete()
    marks = {one.application.urn: one.card.marks for one in tasks if one.card}
    seat.digest = _seal_envelope(
        jury,
        BALLOT,
        seat=seat.urn,
        rubric=encode_document(jury.rubric)[1],
        marks=marks,
        conflicts=seat.member.conflicts,
    )
    seat.state, seat.is_absent = SeatState.SEALED, False
    seat.save()
    record(events.BallotSealed(**juries.cite_jury(jury), digest=seat.digest), actor=seat, at=at)
    return seat.digest


@transaction.atomic
def reveal_ballots(*, jury: Jury, actor: Actor, at: datetime) -> None:
    """Open all ballots to the jury at once, or none if one is not as it was sealed. Drafts of the absent go unread."""
    jury = juries.lock_jury(jury)
    require(policies.can_reveal_ballots(actor, jury))
    if jury.stage != Stage.SCORING:
        return
    jury.stage = Stage.CALIBRATION
    jury.save()
    Scorecard.objects.filter(member__seat__jury=jury, member__seat__is_absent=True).delete()
    record(events.BallotsRevealed(**juries.cite_jury(jury)), actor=juries.own_seat(actor, jury), at=at)
    queries.open_count(jury)  # a broken seal undoes all of the above


@transaction.atomic
def revise_score(
    *,
    jury: Jury,
    application: Application,
    marks: Sequence[int],
    reason: str,
    for_applicant: str = "",
    actor: Actor,
    at: datetime,
) -> None:
    """Give other marks, with a reason; the first ones are kept. Votes to close were on other scores, and lapse."""
    jury = juries.lock_jury(jury)
    count = queries.open_count(jury)
    require(policies.can_revise_score(actor, jury, count, application))
    _check_marks(jury, marks)
    seat = juries.own_seat(actor, jury)
    if list(marks) == count.marks[application.urn][seat.urn]:
        raise Refused(None, _("These are the marks that you had: change at least one."))
    if words := tidy(for_applicant):
        seat.member.cards.filter(application=application).update(for_applicant=words)
    JuryMotion.objects.filter(mover__seat__jury=jury).delete()
    digest = _seal_envelope(
        jury, REVISION, seat=seat.urn, marks={application.urn: list(marks)}, reason=take_reason(reason)
    )
    record(events.ScoreRevised(**juries.cite_jury(jury), digest=digest), actor=seat, at=at)


@transaction.atomic
def propose_closing(
    *,
    jury: Jury,
    void_prizes: Collection[int] = (),
    void_mentions: int = 0,
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> int:
    """Propose that the scores be final and, with a reason, that some places or all be void; return its number."""
    jury = juries.lock_jury(jury)
    require(policies.can_calibrate(actor, jury))
    if not (set(void_prizes) <= set(range(1, jury.call.winners + 1)) and 0 <= void_mentions <= jury.call.mentions):
        raise Refused(None, _("Only the places and mentions that the call offers can be void."))
    words = take_reason(reason) if void_prizes or void_mentions else tidy(reason)
    content = {"void_prizes": sorted(set(void_prizes)), "void_mentions": void_mentions, "reason": words}
    return _put_to_vote(jury, Matter.CLOSE, content | {"proposed_on": jury.place.day_of(at).isoformat()}, actor, at)


@transaction.atomic
def close_late(*, jury: Jury, number: int, reason: str, actor: Actor, at: datetime) -> None:
    """Carry a closing for which half voted, after waiting for the others. The decision names who stayed silent."""
    jury = juries.lock_jury(jury)
    require(policies.can_calibrate(actor, jury))
    poll = juries.Poll(juries.find_motion(jury, number), queries.list_present(jury))
    require(policies.can_close_late(actor, jury, poll, at))
    late = {"silent": [one.urn for one in poll.silent], "late_reason": take_reason(reason), "abstained": []}
    digest = _seal_envelope(jury, Matter.CLOSE, **poll.describe_votes(jury.place.day_of(at)), **late)
    _drop_rivals(juries.motions_in(jury), ())
    jury.stage = Stage.CLOSED
    jury.save()
    record(events.DecisionSealed(**juries.cite_jury(jury), digest=digest), actor=juries.own_seat(actor, jury), at=at)


@transaction.atomic
def propose_order(*, jury: Jury, order: Sequence[str], reason: str, actor: Actor, at: datetime) -> int:
    """Propose the order of tied applications (urns), and return its number. If nobody is impartial, lots give it."""
    jury = juries.lock_jury(jury)
    count = queries.open_count(jury)
    require(policies.can_break_tie(actor, jury, count, order))
    by_lot = not queries.list_impartial(jury, count, order)
    content = {
        "order": count.draw_lots(order) if by_lot else list(order),
        "by_lot": by_lot,
        "reason": take_reason(reason),
    }
    return _put_to_vote(jury, Matter.TIE, content, actor, at)


@transaction.atomic
def draw_lots(*, jury: Jury, order: Sequence[str], reason: str, actor: Actor, at: datetime) -> None:
    """Order by lots, without a vote, some tied applications (urns) on which no majority came about in time."""
    jury = juries.lock_jury(jury)
    count = queries.open_count(jury)
    require(policies.can_draw_lots(actor, jury, count, order, at))
    drawn = {"order": count.draw_lots(order), "by_lot": True, "for": [], "against": [], "abstained": []}
    digest = _seal_envelope(jury, Matter.TIE, **drawn, reason=take_reason(reason), on=jury.place.day_of(at).isoformat())
    _drop_rivals(juries.motions_in(jury), order)
    record(events.DecisionSealed(**juries.cite_jury(jury), digest=digest), actor=juries.own_seat(actor, jury), at=at)


@transaction.atomic
def vote_decision(*, jury: Jury, number: int, is_for: bool, actor: Actor, at: datetime) -> None:
    """Vote on a closing or a tie-break. With more than half of those who may vote for it, it is decided and sealed."""
    jury = juries.lock_jury(jury)
    require(policies.can_see_scores(actor, jury))
    seat, motion, count = juries.own_seat(actor, jury), juries.find_motion(jury, number), queries.open_count(jury)
    tied = motion.content.get("order", ())
    require(policies.can_break_tie(actor, jury, count, tied) if tied else policies.can_calibrate(actor, jury))
    motion.votes.update_or_create(member=seat.member, defaults={"is_for": is_for})
    voters = queries.list_voters(jury, count, tied)
    if outcome := juries.Poll(motion, voters).describe_outcome(jury.place.day_of(at)):
        abstained = [one.urn for one in queries.list_present(jury) if one not in voters]
        digest = _seal_envelope(jury, motion.matter, **outcome, abstained=abstained)
        _drop_rivals(juries.motions_in(jury), tied)
        jury.stage = Stage.CLOSED
        jury.save()
        record(events.DecisionSealed(**juries.cite_jury(jury), digest=digest), actor=seat, at=at)
    else:
        audit(JuryVoteCast(**jury.chain), actor=seat, at=at)


@transaction.atomic
def publish_scores(*, call: Call, actor: Actor, at: datetime) -> Jury:
    """Freeze the ranking and open every envelope to everybody. Only the publication of a ruling calls this."""
    jury = juries.lock_jury(Jury.objects.get(call=call))
    require(policies.can_publish_scores(actor, jury))
    text, digest = encode_document(queries.describe_count(jury, queries.open_count(jury)))
    ScoreFile.objects.create(jury=jury, text=text)
    jury.stage, jury.scores_sha256 = Stage.PUBLISHED, digest
    jury.save()
    record(events.ScoresPublished(**juries.cite_jury(jury), sha256=digest), actor=actor, at=at)
    return jury


@transaction.atomic
def erase_jurors(*, jury: Jury, seat: JurySeat | None = None, actor: Actor, at: datetime) -> None:
    """Forget who sat in a jury, or in one seat, what their conflicts were about, and their notes to each other."""
    require(can_sweep_directories(actor))
    jurors = Juror.objects.filter(seat=seat) if seat else Juror.objects.filter(seat__jury=jury)
    jurors.update(account=None, email="", token_hash=None, explanation="")
    Scorecard.objects.filter(member__in=jurors).update(for_jury="")
    audit(events.JurorsErased(**jury.chain), actor=actor, at=at)


def _check_marks(jury: Jury, marks: Sequence[int]) -> None:
    best = jury.rubric["best_mark"]
    if len(marks) != len(jury.rubric["criteria"]) or not all(type(one) is int and 0 <= one <= best for one in marks):
        raise Refused(None, _("Give each criterion a whole mark from 0 to %(best)s.") % {"best": best})


def _seal_envelope(jury: Jury, kind: str, **content: Any) -> str:
    """Keep something with a salt of its own, without which its few possible marks could be tried one by one."""
    text, digest = encode_document({"jury": jury.urn, "kind": kind, "salt": secret.make(), **content})
    Envelope.objects.create(jury=jury, text=text)
    return digest


def _drop_rivals(motions: Iterable[JuryMotion], tied: Collection[str]) -> None:
    """Delete the motions on one tie or, without any, those to close."""
    JuryMotion.objects.filter(
        pk__in=[one.pk for one in motions if set(one.content.get("order", ())) == set(tied)]
    ).delete()


def _put_to_vote(jury: Jury, matter: str, content: Mapping[str, Any], actor: Actor, at: datetime) -> int:
    seat = juries.own_seat(actor, jury)
    jury.motions_made += 1
    jury.save()
    _drop_rivals(seat.member.motions.all(), content.get("order", ()))
    seat.member.motions.create(number=jury.motions_made, matter=matter, content=content)
    audit(JuryMotionMade(**jury.chain), actor=seat, at=at)
    vote_decision(jury=jury, number=jury.motions_made, is_for=True, actor=actor, at=at)
    return jury.motions_made
