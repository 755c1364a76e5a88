"""Who is in the room, and as what."""

from __future__ import annotations

from datetime import datetime

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.forum.actions import confirm_holder
from tequio.forum.floor import events
from tequio.forum.floor.actions._log import Pen, take_pen, take_words
from tequio.forum.floor.models import Attendee, Step, Vote
from tequio.forum.floor.policies import can_correct_notes, can_run_session
from tequio.forum.floor.vocab import StepKind
from tequio.forum.models import Holder
from tequio.forum.policies import can_keep_body
from tequio.forum.sessions.models import Item, Session
from tequio.forum.sessions.vocab import SessionState
from tequio.forum.vocab import LONGEST_TITLE, SEATED, Capacity
from tequio.kit.actor import Actor
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit

_GATHERED = (SessionState.CALLED, SessionState.OPEN, SessionState.SUSPENDED)


@transaction.atomic
def note_arrival(
    *,
    holder: Holder | None = None,
    capacity: str = "",
    title: str = "",
    name: str = "",
    institution: str = "",
    is_remote: bool = False,
    session: Session,
    key: str = "",
    when: datetime | None = None,
    actor: Actor,
    at: datetime,
) -> Step:
    """Note that the holder of a seat came, or somebody without one. Whoever is there already does not come twice."""
    pen = take_pen(session, key, when, at)
    require(can_run_session(actor, pen.session))
    if done := pen.find_repeat(StepKind.ARRIVAL):
        return done
    pen.expect(*_GATHERED)
    if holder:
        holder = reload_row(Holder.objects.select_related("seat__institution"), holder.pk)
        attendee = _seat_attendee(pen, holder)
    else:
        attendee = _admit_guest(pen, capacity, title, name, institution)
    if (there := pen.floor.arrivals.get(attendee.pk)) and there.is_remote == is_remote:
        return there
    sits = holder is not None and holder.sits_at(pen.when, pen.session.jurisdiction)
    step = pen.write(StepKind.ARRIVAL, attendee=attendee, item=pen.floor.item, is_remote=is_remote, is_accredited=sits)
    audit(pen.trace(step), actor=actor, at=at)
    return step


@transaction.atomic
def note_departure(
    *, attendee: Attendee, session: Session, key: str = "", when: datetime | None = None, actor: Actor, at: datetime
) -> Step:
    """Note that somebody left. Whoever has left does not leave twice."""
    pen = take_pen(session, key, when, at)
    require(can_run_session(actor, pen.session))
    if done := pen.find_repeat(StepKind.DEPARTURE):
        return done
    pen.expect(*_GATHERED)
    left = [one for one in pen.floor.of_kind(StepKind.DEPARTURE) if one.attendee_id == attendee.pk]
    if left and attendee.pk not in pen.floor.arrivals:
        return left[-1]
    pen.expect_present(attendee)
    step = pen.write(StepKind.DEPARTURE, attendee=attendee, item=pen.floor.item)
    audit(pen.trace(step), actor=actor, at=at)
    return step


@transaction.atomic
def note_recusal(
    *,
    attendee: Attendee,
    item: Item | None = None,
    text: str = "",
    session: Session,
    key: str = "",
    when: datetime | None = None,
    actor: Actor,
    at: datetime,
) -> Step:
    """Note that a holder takes no part in a point and its sub-items, and why: somebody else may fill the seat."""
    pen = take_pen(session, key, when, at)
    require(can_run_session(actor, pen.session))
    if done := pen.find_repeat(StepKind.RECUSAL):
        return done
    pen.expect(SessionState.OPEN)
    pen.expect_present(attendee)
    if attendee.holder_id is None:
        raise Refused("attendee", _("Only somebody who holds a seat can be recused."))
    if (item := pen.choose_item(item)) is None:
        raise Refused("item", _("Say from which point of the agenda."))
    for earlier in pen.floor.of_kind(StepKind.RECUSAL):
        if (earlier.attendee_id, earlier.item_id) == (attendee.pk, item.pk):
            return earlier
    step = pen.write(StepKind.RECUSAL, attendee=attendee, item=item, text=take_words("text", text, is_required=False))
    audit(pen.trace(step), actor=actor, at=at)
    return step


@transaction.atomic
def accredit_substitute(
    *,
    holder: Holder,
    vote: Vote | None = None,
    session: Session,
    key: str = "",
    when: datetime | None = None,
    actor: Actor,
    at: datetime,
) -> Step:
    """Take note of a substitute, by a vote that approved: from this step on she fills the seat, and no earlier one."""
    pen = take_pen(session, key, when, at)
    require(can_run_session(actor, pen.session))
    if done := pen.find_repeat(StepKind.ACCREDITATION):
        return done
    pen.expect(SessionState.OPEN)
    for earlier in pen.floor.of_kind(StepKind.ACCREDITATION):
        if earlier.holder_id == holder.pk:
            return earlier
    if not Holder.objects.filter(pk=holder.pk, seat__body=pen.session.body_id, since=None, ended_at=None).exists():
        raise Refused("holder", _("That substitute is not awaiting accreditation by this body."))
    voted = next((one for one in pen.floor.votes if vote and one.pk == vote.pk and one.is_approved), None)
    if voted is None:
        raise Refused("vote", _("A substitute is accredited by a vote that approved: take the vote first."))
    confirm_holder(holder=holder, when=pen.when, actor=actor, at=at)
    step = pen.write(StepKind.ACCREDITATION, holder=holder, vote=voted, item=voted.item)
    audit(pen.trace(step), actor=actor, at=at)
    return step


@transaction.atomic
def correct_attendees(*, holder: Holder, actor: Actor, at: datetime) -> None:
    """Give a holder's corrected name and post to the sessions whose act is not frozen yet. It adds no step."""
    body = holder.seat.body
    require(can_keep_body(actor, body))
    if not Attendee.objects.filter(holder=holder, session__sealed_at=None).update(name=holder.name, title=holder.title):
        return
    trace = events.AttendeeCorrected(tenant=body.jurisdiction.urn, subject=body.urn, after={"holder": holder.urn})
    audit(trace, actor=actor, at=at)


@transaction.atomic
def correct_guest(
    *,
    attendee: Attendee,
    title: str,
    name: str = "",
    institution: str = "",
    reason: str,
    session: Session,
    key: str = "",
    actor: Actor,
    at: datetime,
) -> Step:
    """Correct the post, name or institution of somebody without a seat; the step says what stood before, and why."""
    pen = take_pen(session, key, None, at)
    require(can_correct_notes(actor, pen.session))
    if done := pen.find_repeat(StepKind.RENAMING):
        return done
    pen.expect(*SessionState.values)
    guest = reload_row(pen.session.attendees.filter(holder=None), attendee.pk)
    said = _name_guest(title, name, institution)
    if not (changed := [one for one in said if said[one] != getattr(guest, one)]):
        raise Refused(None, _("That is what stands already: change what was wrong."))
    reason = take_words("reason", reason)
    with translation.override(settings.LANGUAGE_CODE):  # it is kept, and read by everybody
        # A name is not repeated: it may be that of somebody who never came.
        lines = [_("The name of «%(post)s» was changed.") % {"post": said["title"]}] * ("name" in changed)
        for one in (one for one in changed if one != "name"):
            lines.append(_("It said «%(old)s», and says «%(new)s».") % {"old": getattr(guest, one), "new": said[one]})
        lines.append(_("Reason: %(reason)s") % {"reason": reason})
    Attendee.objects.filter(pk=guest.pk).update(**said)
    step = pen.write(StepKind.RENAMING, text=" ".join(lines))
    audit(pen.trace(step), actor=actor, at=at)
    return step


def _seat_attendee(pen: Pen, holder: Holder) -> Attendee:
    seat = holder.seat
    if not any(one.id == seat.public_id for one in pen.floor.rules.seats):
        raise Refused("holder", _("That seat is no part of this body on the day of the session."))
    if not (holder.is_waiting or holder.sits_at(pen.when, pen.session.jurisdiction)):
        raise Refused(
            "holder", _("%(who)s does not hold the seat on that day: note them as a guest.") % {"who": holder.title}
        )
    said = {"key": pen.key, "seat": seat.public_id, "capacity": holder.capacity, "title": holder.title}
    said |= {"name": holder.name, "institution": seat.institution.name if seat.institution else seat.label}
    return Attendee.objects.get_or_create(session=pen.session, holder=holder, defaults=said)[0]


def _admit_guest(pen: Pen, capacity: str, title: str, name: str, institution: str) -> Attendee:
    """Return whoever came back in the same words, or somebody new: two may have one post."""
    if capacity not in Capacity.values or capacity in SEATED:
        raise Refused("capacity", _("Say in what capacity they take part: guest, presenter or facilitation."))
    said = {"capacity": capacity} | _name_guest(title, name, institution)
    away = pen.session.attendees.filter(**said).exclude(pk__in=[pk for pk in pen.floor.arrivals if pk is not None])
    return away.first() or Attendee.objects.create(session=pen.session, key=pen.key, **said)


def _name_guest(title: str, name: str, institution: str) -> dict[str, str]:
    return {
        "title": take_words("title", title, most=LONGEST_TITLE),
        "name": take_words("name", name, most=200, is_required=False),
        "institution": take_words("institution", institution, most=LONGEST_TITLE, is_required=False),
    }
