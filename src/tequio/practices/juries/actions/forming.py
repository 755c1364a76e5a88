"""A jury's rules and seats. Once its list is public, each change has a public reason."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import datetime, timedelta
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit import secret
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.people.models import Institution
from tequio.people.policies import can_write_link
from tequio.people.queries import names_person
from tequio.people.vocab import INVITATION_DAYS
from tequio.practices.juries import events, policies, queries
from tequio.practices.juries.models import Juror, Jury, JurySeat
from tequio.practices.juries.vocab import MOST_SEATS, WAIT_DAYS, Amendment, SeatState, Stage
from tequio.practices.models import Call
from tequio.practices.policies import can_run_call
from tequio.practices.queries import lock_call
from tequio.record.actions import audit, record

RULES = ("scores_due", "quorum", "least_scores", "outlier_points", "tie_days", "stalled_days")


@transaction.atomic
def set_jury_rules(*, call: Call, values: Mapping[str, Any], reason: str = "", actor: Actor, at: datetime) -> Jury:
    """Begin the jury of a call, or change its RULES. Once it has a rubric only its last day changes, never abruptly."""
    call = lock_call(call)
    found = queries.jury_of(call)
    jury = queries.lock_jury(found) if found else Jury(call=call)
    require(policies.can_keep_jury(actor, jury))
    changed = {name: values[name] for name in RULES if name in values and values[name] != getattr(jury, name)}
    if not changed:
        return jury
    if jury.rubric and set(changed) != {"scores_due"}:
        raise Refused(None, _("Once the rubric is approved, only the last day changes."))
    if "scores_due" in changed and changed["scores_due"] <= jury.place.day_of(max(at, call.closes_at)):
        raise Refused("scores_due", _("Choose a day after today, and after the call closes."))
    earliest = jury.place.day_of(max(at, call.closes_at)) + timedelta(days=WAIT_DAYS)
    if jury.rubric and changed["scores_due"] < min(jury.scores_due, earliest):
        said = _("It can be brought forward only so far that the jury still has %(days)s days to score.")
        raise Refused("scores_due", said % {"days": WAIT_DAYS})
    for name, value in changed.items():
        setattr(jury, name, value)
    _state_amendment(jury, Amendment.RULES, None, reason, actor, at)
    return jury


@transaction.atomic
def add_seat(
    *,
    jury: Jury,
    institution: Institution,
    email: str,
    post: str = "",
    designated_by: str = "",
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> JurySeat:
    """Give a seat to an institution of the directory, and invite whoever will sit in it."""
    jury = queries.lock_jury(jury)
    require(policies.can_add_seat(actor, jury))
    if institution.jurisdiction_id != jury.place.pk or not institution.is_listed:
        raise Refused("institution", _("Choose an institution from the directory."))
    if any(one.institution.current_id == institution.current_id for one in jury.seats.all()):
        raise Refused("institution", _("This institution has a seat in the jury already."))
    if len(jury.seats.all()) >= MOST_SEATS:
        raise Refused(None, _("A jury has at most %(most)s members.") % {"most": MOST_SEATS})
    seat = JurySeat(jury=jury, institution=institution)
    _fill_seat(seat, email, post=post, designated_by=designated_by)
    _state_amendment(jury, Amendment.ADDED, seat, reason, actor, at)
    return invite_juror(seat=seat, actor=actor, at=at)


@transaction.atomic
def replace_juror(
    *, seat: JurySeat, email: str, post: str = "", designated_by: str = "", reason: str = "", actor: Actor, at: datetime
) -> JurySeat:
    """Invite somebody else to a seat. The drafts, conflicts and open votes of whoever leaves are deleted unread."""
    seat = _lock_seat(seat)
    require(policies.can_replace_juror(actor, seat))
    _fill_seat(seat, email, post=post, designated_by=designated_by)
    _state_amendment(seat.jury, Amendment.REPLACED, seat, reason, actor, at)
    return invite_juror(seat=seat, actor=actor, at=at)


@transaction.atomic
def remove_seat(*, seat: JurySeat, reason: str = "", actor: Actor, at: datetime) -> None:
    """Take an institution out of a jury that has no rubric yet."""
    seat = _lock_seat(seat)
    require(policies.can_remove_seat(actor, seat))
    seat.delete()
    _state_amendment(seat.jury, Amendment.REMOVED, seat, reason, actor, at)


@transaction.atomic
def invite_juror(*, seat: JurySeat, actor: Actor, at: datetime) -> JurySeat:
    """Send the invitation of a seat, with a new link; an earlier one stops working."""
    seat = _lock_seat(seat)
    require(policies.can_invite_juror(actor, seat))
    seat.member.token_hash, seat.member.expires_at = None, at + timedelta(days=INVITATION_DAYS)
    seat.member.save()
    audit(events.JurorInvited(**seat.jury.chain, seat=seat.public_id), actor=actor, at=at)
    return seat


@transaction.atomic
def write_juror_link(*, seat: JurySeat, actor: Actor, at: datetime) -> str:
    """Make the secret that a mail is about to carry, and keep its hash; nothing if that invitation waits no more."""
    require(can_write_link(actor))
    token = secret.make()
    if not Juror.objects.filter(pk=seat.member.pk).exclude(email="").update(token_hash=secret.hash_of(token)):
        return ""
    audit(events.JurorLinkWritten(**seat.jury.chain, seat=seat.public_id), actor=actor, at=at)
    return token


@transaction.atomic
def publish_jury(*, jury: Jury, actor: Actor, at: datetime) -> Jury:
    """Make the list of a jury public, so that it begins its work."""
    jury = queries.lock_jury(jury)
    require(policies.can_keep_jury(actor, jury))
    if jury.is_public:
        return jury
    _check_size(jury)
    jury.stage, jury.published_on = Stage.RUBRIC, jury.place.day_of(at)
    jury.save()
    record(events.JuryPublished(**queries.cite_jury(jury)), actor=actor, at=at)
    return jury


@transaction.atomic
def note_absence(*, seat: JurySeat, reason: str, actor: Actor, at: datetime) -> JurySeat:
    """Stop waiting for a ballot. It opens nothing, and its juror may still seal until the others are opened."""
    seat = _lock_seat(seat)
    require(policies.can_note_absence(actor, seat, at))
    jury = seat.jury
    if not (spared := policies.can_spare_seat(seat)):
        raise Refused(None, spared.reason)
    seat.is_absent = True
    seat.save()
    _state_amendment(
        jury, Amendment.ABSENT, seat, reason, seat if queries.member_of(actor, jury) == seat.member else actor, at
    )
    return seat


@transaction.atomic
def make_second_call(*, jury: Jury, reason: str, actor: Actor, at: datetime) -> None:
    """Let half of the ballots be enough. Whoever has not sealed is absent, and may still seal until they are opened."""
    jury = queries.lock_jury(jury)
    require(policies.can_make_second_call(actor, jury, at))
    awaited = [one for one in jury.seats.all() if not one.is_sealed]
    JurySeat.objects.filter(pk__in=[one.pk for one in awaited]).update(is_absent=True)
    jury.amendments += [queries.write_amendment(jury, Amendment.SECOND_CALL, one, reason, at) for one in awaited]
    jury.save()
    record(events.JuryAmended(**queries.cite_jury(jury), what=Amendment.SECOND_CALL), actor=actor, at=at)


@transaction.atomic
def note_missing_signatures(
    *, jury: Jury, seats: Collection[JurySeat], act: str, reason: str, actor: Actor, at: datetime
) -> None:
    """Say which seats did not sign the PDF whose SHA-256 is `act`, and why it counts; with its publication."""
    jury = queries.lock_jury(jury)
    require(can_run_call(actor, jury.call))
    jury.amendments += [
        queries.write_amendment(jury, Amendment.UNSIGNED, one, reason, at) | {"act": act} for one in seats
    ]
    jury.save()
    record(events.JuryAmended(**queries.cite_jury(jury), what=Amendment.UNSIGNED), actor=actor, at=at)


@transaction.atomic
def note_addendum(*, jury: Jury, reason: str, actor: Actor, at: datetime) -> None:
    """Let the results leave out all that was set aside until now. Only the publication of an addendum calls this."""
    jury = queries.lock_jury(jury)
    require(can_run_call(actor, jury.call))
    jury.amendments.append(queries.write_amendment(jury, Amendment.ADDENDUM, None, reason, at))
    jury.save()
    record(events.JuryAmended(**queries.cite_jury(jury), what=Amendment.ADDENDUM), actor=actor, at=at)


def _lock_seat(seat: JurySeat) -> JurySeat:
    return queries.find_seat(queries.lock_jury(seat.jury), seat.public_id)


def _fill_seat(seat: JurySeat, email: str, **words: str) -> None:
    address = email.strip().lower()
    members = [one.member for one in seat.jury.seats.all()]
    if any(
        one.account.email == address if one.account else one.email == address and one.seat != seat for one in members
    ):
        raise Refused("email", _("This person is in the jury already."))
    for name, said in words.items():
        if "@" in said or names_person(tidy(said)):
            raise Refused(name, _("This is public: write a post or an institution, never a person."))
        setattr(seat, name, tidy(said))
    seat.state, seat.is_absent = SeatState.INVITED, False
    seat.save()
    Juror.objects.filter(seat=seat).delete()
    Juror.objects.create(seat=seat, email=address)


def _check_size(jury: Jury) -> None:
    if not (enough := policies.has_enough_seats(jury, JurySeat.objects.filter(jury=jury).count())):
        raise Refused(None, enough.reason)


def _state_amendment(jury: Jury, what: str, seat: JurySeat | None, reason: str, actor: Actor, at: datetime) -> None:
    if jury.is_public:
        _check_size(jury)
        jury.amendments.append(queries.write_amendment(jury, what, seat, reason, at))
        jury.save()
        record(events.JuryAmended(**queries.cite_jury(jury), what=what), actor=actor, at=at)
    else:
        jury.save()
        audit(events.JuryPrepared(**jury.chain, after={"what": what}), actor=actor, at=at)
