"""Reads of juries: who sits, who has a conflict with what, and what waits for a vote. No score is read here."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any

from django.db.models import Prefetch, QuerySet
from django.http import Http404
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _

from tequio.kit import secret
from tequio.kit.actor import Actor
from tequio.kit.articles import fill_sentence
from tequio.kit.canonical import encode_document
from tequio.kit.policy import Denied, Refused
from tequio.kit.reason import take_reason
from tequio.people.policies import can_act_for
from tequio.people.queries import Request, account_of, bodies_served_by
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import admitted_to, applications, bodies_of
from tequio.practices.applications.vocab import ApplicationState
from tequio.practices.juries.models import Juror, Jury, JuryMotion, JurySeat
from tequio.practices.juries.vocab import LEAST_VOICES, WAIT_DAYS, Amendment, Stage
from tequio.practices.models import Call
from tequio.practices.queries import lock_call
from tequio.record import queries as record
from tequio.record.queries import Resolved


def juries() -> QuerySet[Jury]:
    """Return every jury, with its seats and who sits in them."""
    seats = JurySeat.objects.select_related("institution__merged_into", "member__account")
    return Jury.objects.select_related("call__jurisdiction", "call__convener").prefetch_related(
        Prefetch("seats", seats)
    )


def public_juries() -> QuerySet[Jury]:
    """Return those whose list is public."""
    return juries().exclude(stage=Stage.FORMING)


def jury_of(call: Call) -> Jury | None:
    """Return the jury of a call, if it has one."""
    return juries().filter(call=call).first()


def find_jury(request: Request, public_id: str) -> Jury:
    """Return the jury of an address, if whoever asks may know of it."""
    jury = get_object_or_404(juries(), public_id=public_id, call__jurisdiction=request.jurisdiction)
    if not is_known_to(request.actor, jury):
        raise Http404
    return jury


def is_known_to(actor: Actor, jury: Jury) -> bool:
    """Tell whether somebody sees a jury: everybody once its list is public; before, its convener and its members."""
    return bool(jury.is_public or member_of(actor, jury) or can_act_for(actor, jury.call.answerer))


def lock_jury(jury: Jury) -> Jury:
    """Read a jury again under the lock of its call. Raises Denied if it was altered: no action signs that anew."""
    call = lock_call(jury.call)
    found = juries().get(pk=jury.pk)
    found.call = call
    check_signed(found)
    return found


def is_as_signed(jury: Jury) -> bool:
    """Tell whether a jury's stage, seats, rules and rubric are those that its newest entry cites."""
    chain = record.chain_of(jury.urn, most=1)
    stated = record.judge_entry(chain[0]).statement if chain else None
    return stated.data.get("text") == write_text(jury)[1] if stated else not (chain or jury.is_public)


def check_signed(jury: Jury) -> None:
    """Raise Denied unless they are."""
    if not is_as_signed(jury):
        raise Denied(_("This jury does not match the public record. Work cannot continue until its data are restored."))


def member_of(actor: Actor, jury: Jury) -> Juror | None:
    """Return somebody's membership of a jury."""
    account = account_of(actor)
    return next((one.member for one in jury.seats.all() if account and one.member.account_id == account.pk), None)


def own_seat(actor: Actor, jury: Jury) -> JurySeat:
    """Return the seat of somebody who is known to have one."""
    member = member_of(actor, jury)
    assert member is not None, "a policy asked before"  # noqa: S101
    return member.seat


def find_seat(jury: Jury, public_id: str) -> JurySeat:
    """Return a seat of a jury."""
    for seat in jury.seats.all():
        if seat.public_id == public_id:
            return seat
    raise Http404


def find_invited(token: str) -> JurySeat:
    """Return the seat that the link of an invitation offers."""
    seat = get_object_or_404(JurySeat, member__token_hash=secret.hash_of(token))
    return find_seat(juries().get(pk=seat.jury_id), seat.public_id)


def count_quorum(jury: Jury) -> int:
    """Say how many ballots a jury needs."""
    return jury.quorum or len(jury.seats.all()) // 2 + 1


def list_amendments(jury: Jury, *kinds: str) -> list[dict[str, str]]:
    """Return the public changes of some kinds, the oldest first."""
    return [one for one in jury.amendments if one["what"] in kinds]


def write_amendment(jury: Jury, what: str, seat: JurySeat | None, reason: str, at: datetime) -> dict[str, str]:
    """Return a public change as a jury keeps it. Raises Refused without a reason."""
    told = {"on": jury.place.day_of(at).isoformat(), "what": what, "reason": take_reason(reason)}
    return told | {"institution": seat.institution.urn if seat else ""}


def count_needed(jury: Jury, *, on_second_call: bool = False) -> tuple[int, int]:
    """Say how many ballots it takes to open them, and how many scores of each application: on second call, half."""
    if on_second_call or list_amendments(jury, Amendment.SECOND_CALL):
        return min(count_quorum(jury), (len(jury.seats.all()) + 1) // 2), (jury.least_scores + 1) // 2
    return count_quorum(jury), jury.least_scores


def find_ballots_due(jury: Jury) -> date:
    """Return the last day on which no second call is made. Whoever was seated late is waited for as long."""
    seated = [date.fromisoformat(one["on"]) for one in list_amendments(jury, Amendment.ADDED, Amendment.REPLACED)]
    return max([jury.scores_due, *seated]) + timedelta(days=WAIT_DAYS)


def suffice(jury: Jury, seats: Collection[JurySeat], *, on_second_call: bool = False) -> bool:
    """Tell whether the ballots of some seats make a quorum, and give each application enough scores."""
    ballots, scores = count_needed(jury, on_second_call=on_second_call)
    return len(seats) >= ballots and not _list_short(jury, seats, scores)


def find_own_work(jury: Jury, found: Collection[Application]) -> dict[int, set[str]]:
    """Return, for each seat, the applications of its institution, of its member, or of one that they serve."""
    call, seats = jury.call, jury.seats.all()
    whose = bodies_of(call, found)
    accounts = [one.member.account_id for one in seats if one.member.account_id]
    served = bodies_served_by(accounts, since=call.on_its_clock(call.opens_at).date())
    own = {}
    for seat in seats:
        account = seat.member.account_id or 0
        bodies = {seat.institution.current_id, *served.get(account, ())}
        own[seat.pk] = {one.urn for one in found if one.account_id == account or whose[one.pk] & bodies}
    return own


def find_conflicts(jury: Jury, found: Collection[Application]) -> dict[int, set[str]]:
    """Return what each seat does not score: its own work and what it declared; once sealed, as it stood then.

    To that comes what was set aside since.
    """
    own, late = find_own_work(jury, found), list_amendments(jury, Amendment.SET_ASIDE)
    return {
        one.pk: {*one.member.conflicts, *(() if one.is_sealed else own[one.pk])}
        | {it["application"] for it in late if it["seat"] == one.urn}
        for one in jury.seats.all()
    }


def split_set_aside(jury: Jury) -> tuple[list[dict[str, str]], list[dict[str, str]]]:
    """Return the scores set aside that the results leave out, and those that wait for an addendum to the ruling."""
    counted: list[dict[str, str]] = []
    waiting: list[dict[str, str]] = []
    for one in list_amendments(jury, Amendment.SET_ASIDE, Amendment.ADDENDUM):
        if one["what"] == Amendment.ADDENDUM:
            counted, waiting = counted + waiting, []
        else:
            (waiting if one["stage"] == Stage.PUBLISHED else counted).append(one)
    return counted, waiting


@dataclass(frozen=True)
class Challenge:
    """How the question stands whether a seat has a conflict with an application that it scored."""

    seat: JurySeat
    application: Application
    # The seats without a conflict with it, its own too; and who pointed it out: seats by urn, the convener as "".
    impartial: Sequence[JurySeat]
    voices: Collection[str]

    @property
    def others(self) -> list[JurySeat]:
        """Who else judges the application."""
        return [one for one in self.impartial if one != self.seat]

    @property
    def majority(self) -> int:
        """How many of them it takes to set the score aside."""
        return max(LEAST_VOICES, len(self.others) // 2 + 1)

    def is_carried_by(self, seat: JurySeat | None) -> bool:
        """Tell whether the word of a seat sets the score aside. That of the convener, who has none, never does."""
        backing = [one for one in self.others if one == seat or one.urn in self.voices]
        return seat is not None and (seat == self.seat or len(backing) >= self.majority)


def read_challenge(seat: JurySeat, application: Application) -> Challenge:
    """Return how that question stands."""
    jury, about = seat.jury, (seat.urn, application.urn)
    conflicts = find_conflicts(jury, [application])
    impartial = [one for one in jury.seats.all() if not one.is_absent and application.urn not in conflicts[one.pk]]
    raised = [
        one["by"] for one in list_amendments(jury, Amendment.RAISED) if (one["seat"], one["application"]) == about
    ]
    return Challenge(seat, application, impartial, raised)


def find_voice(actor: Actor, challenge: Challenge) -> JurySeat | None:
    """Return the seat from which somebody speaks on it, if they judge that application."""
    member = member_of(actor, challenge.seat.jury)
    return member.seat if member and member.seat in challenge.impartial else None


def list_to_admit(seat: JurySeat) -> list[Application]:
    """Return the convener's own applications that wait for admission, and with which a seat has no conflict."""
    call = seat.jury.call
    if not (found := list(applications().filter(call=call, state=ApplicationState.SUBMITTED).order_by("number"))):
        return []
    whose, barred = bodies_of(call, found), find_conflicts(seat.jury, found)[seat.pk]
    return [
        one
        for one in found
        if {call.convener.current_id, call.answerer.current_id} & whose[one.pk] and one.urn not in barred
    ]


def find_underscored(jury: Jury, *, without: JurySeat | None = None) -> list[str]:
    """Return the folios that too few can score, given conflicts and absences."""
    present = [one for one in jury.seats.all() if not one.is_absent and one != without]
    return _list_short(jury, present, count_needed(jury)[1])


def _list_short(jury: Jury, seats: Collection[JurySeat], least: int) -> list[str]:
    found = list(admitted_to(jury.call))
    conflicts = find_conflicts(jury, found)
    return [one.folio for one in found if sum(one.urn not in conflicts[seat.pk] for seat in seats) < least]


def motions_in(jury: Jury) -> QuerySet[JuryMotion]:
    """Return what waits for the vote of a jury."""
    return (
        JuryMotion.objects.filter(mover__seat__jury=jury)
        .select_related("mover__seat__institution")
        .prefetch_related("votes")
    )


def find_motion(jury: Jury, number: int) -> JuryMotion:
    """Return the motion on which somebody votes. Raises Refused if it stands no more: no vote passes to another."""
    if motion := motions_in(jury).prefetch_related(None).filter(number=number).first():
        return motion
    raise Refused(None, _("That proposal no longer stands. Read how things are now."))


@dataclass(frozen=True)
class Poll:
    """How the vote on a motion stands among the seats that may cast one."""

    motion: JuryMotion
    voters: Sequence[JurySeat]

    def _list_side(self, *, is_for: bool) -> list[JurySeat]:
        cast = {one.member_id for one in self.motion.votes.all() if one.is_for == is_for}
        return [one for one in self.voters if one.member.pk in cast]

    @property
    def ayes(self) -> list[JurySeat]:
        """Who is for it."""
        return self._list_side(is_for=True)

    @property
    def noes(self) -> list[JurySeat]:
        """Who is against it."""
        return self._list_side(is_for=False)

    @property
    def majority(self) -> int:
        """More than half of those who may vote."""
        return len(self.voters) // 2 + 1

    @property
    def silent(self) -> list[JurySeat]:
        """Who has not voted."""
        return [one for one in self.voters if one not in (*self.ayes, *self.noes)]

    @property
    def due_on(self) -> date | None:
        """The last day on which only a majority carries a closing; nothing of other motions."""
        made = self.motion.content.get("proposed_on")
        return date.fromisoformat(made) + timedelta(days=WAIT_DAYS) if made else None

    @property
    def lacks_one(self) -> bool:
        """Whether one more vote for it decides."""
        return len(self.ayes) + 1 >= self.majority

    def describe_votes(self, on: date) -> dict[str, Any]:
        """Return the motion, with who is for it and who against."""
        sides = {"for": [one.urn for one in self.ayes], "against": [one.urn for one in self.noes]}
        return {**self.motion.content, **sides, "on": on.isoformat()}

    def describe_outcome(self, on: date) -> dict[str, Any]:
        """Return what is kept of a motion that is carried; nothing while it is not."""
        return self.describe_votes(on) if len(self.ayes) >= self.majority else {}


def describe_jury(jury: Jury) -> dict[str, Any]:
    """Return what is public of a jury."""
    seats = [
        {"id": one.urn, "institution": one.institution.urn}
        | {name: getattr(one, name) for name in ("post", "designated_by", "state", "is_absent", "digest")}
        for one in jury.seats.all()
    ]
    return {
        "type": "jury",
        "id": jury.urn,
        "call": jury.call.urn,
        "stage": jury.stage,
        "published_on": jury.published_on and jury.published_on.isoformat(),
        "rules": {
            "scores_due": jury.scores_due.isoformat(),
            "quorum": count_quorum(jury),
            "least_scores": jury.least_scores,
            "outlier_points": jury.outlier_points,
            "tie_days": jury.tie_days,
            "stalled_days": jury.stalled_days,
        },
        "seats": seats,
        "rubric": jury.rubric or None,
        "amendments": jury.amendments,
        "scores_sha256": jury.scores_sha256,
    }


def write_text(jury: Jury) -> tuple[str, str]:
    """Return that as canonical JSON, and its SHA-256 in hex."""
    return encode_document(describe_jury(jury))


def cite_jury(jury: Jury) -> dict[str, Any]:
    """Return what every fact of a jury holds, of the jury as it was just saved."""
    return jury.chain | {"text": write_text(juries().get(pk=jury.pk))[1]}


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what public juries, and seats of them, some urns name."""
    named = [name.rpartition(":") for name in urns]
    found = {}
    if ids := [key for kind, _colon, key in named if kind.endswith(":jury")]:
        for jury in public_juries().prefetch_related(None).filter(public_id__in=ids):
            found[jury.urn] = Resolved(str(jury), jury.get_absolute_url(), **jury.chain)
    if ids := [key for kind, _colon, key in named if kind.endswith(":juror")]:
        seats = JurySeat.objects.filter(public_id__in=ids).exclude(jury__stage=Stage.FORMING)
        for seat in seats.select_related("institution__jurisdiction"):
            title = fill_sentence(_("Juror for %(institution)s"), {"institution": seat})
            found[seat.urn] = Resolved(title, seat.institution.get_absolute_url())
    return found
