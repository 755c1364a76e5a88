"""Who may form a jury, sit in it and give it a rubric; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.kit import secret
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.policies import is_addressee
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import admitted_to
from tequio.practices.juries import queries
from tequio.practices.juries.models import Jury, JurySeat
from tequio.practices.juries.vocab import BEFORE_REVEAL, SeatState, Stage
from tequio.practices.models import Call
from tequio.practices.policies import can_run_call, is_unsettled
from tequio.practices.vocab import CallPhase, CallState
from tequio.web.templatetags.tequio import day

_REVEALED = _("The ballots were opened: the first round is over.")


def can_form_jury(actor: Actor, call: Call) -> Decision:
    """Whoever convenes a public call, until its ruling."""
    if not call.is_public:
        return no(_("Publish the call before you form its jury."))
    return can_run_call(actor, call) and is_unsettled(call)


def can_keep_jury(actor: Actor, jury: Jury) -> Decision:
    """Look after its seats and its last day: the same, until the ballots are opened."""
    return can_form_jury(actor, jury.call) and (YES if jury.stage in BEFORE_REVEAL else no(_REVEALED))


def can_add_seat(actor: Actor, jury: Jury) -> Decision:
    """Nobody packs a jury that scores: it then grows only for an application that too few can score."""
    allowed = can_keep_jury(actor, jury)
    if allowed and jury.rubric and not queries.find_underscored(jury):
        return no(_("Once the rubric is approved, a seat is added only if an application has too few jurors."))
    return allowed


def has_enough_seats(jury: Jury, seats: int) -> Decision:
    """Tell whether so many seats meet the rules of a jury, and if not, how many would."""
    least = max(jury.quorum or 1, jury.least_scores)
    return (
        YES if seats >= least else no(_("By its rules, this jury needs at least %(least)s members.") % {"least": least})
    )


def can_shrink(jury: Jury) -> Decision:
    """Tell whether a jury can do with one seat less: a public one keeps to its rules."""
    return has_enough_seats(jury, len(jury.seats.all()) - 1) if jury.is_public else YES


def is_unsealed(seat: JurySeat) -> Decision:
    """Tell whether the first round of a seat is still open, and if not, why."""
    if seat.jury.stage not in BEFORE_REVEAL:
        return no(_REVEALED)
    return no(_("This ballot is sealed: nobody changes it or sets it aside.")) if seat.is_sealed else YES


def can_replace_juror(actor: Actor, seat: JurySeat) -> Decision:
    """Give a seat to somebody else, unless its ballot is sealed."""
    return can_keep_jury(actor, seat.jury) and is_unsealed(seat)


def can_remove_seat(actor: Actor, seat: JurySeat) -> Decision:
    """Take an institution out, until the rubric is approved."""
    if seat.jury.rubric:
        return no(_("Once the rubric is approved, no seat is removed. Replace its member, or note an absence."))
    return can_keep_jury(actor, seat.jury)


def can_invite_juror(actor: Actor, seat: JurySeat) -> Decision:
    """Send the invitation that waits."""
    return can_keep_jury(actor, seat.jury) and (
        YES if seat.member.email else no(_("This invitation was already accepted."))
    )


def can_take_seat(actor: Actor, seat: JurySeat, token: str, at: datetime) -> Decision:
    """Whoever reads the mail, in its days; one seat for each person."""
    invited = seat.member
    if not (secret.opens(token, invited.token_hash) and invited.expires_at and at < invited.expires_at):
        return no(_("This invitation has expired: ask the coordination to send it again."))
    if queries.member_of(actor, seat.jury):
        return no(_("Nobody can hold two seats in one jury."))
    return is_unsettled(seat.jury.call) and is_unsealed(seat) and is_addressee(actor, invited.email)


def is_juror(actor: Actor, jury: Jury) -> Decision:
    """Tell whether somebody sits in a jury that is at work, and if not, why."""
    if queries.member_of(actor, jury) is None:
        return no(_("Only the members of this jury can do that."))
    if jury.call.state == CallState.CANCELLED:
        return is_unsettled(jury.call)
    return YES if jury.is_public else no(_("The jury begins its work once its list is public."))


def can_vote_rubric(actor: Actor, jury: Jury) -> Decision:
    """Propose a rubric and vote on one: the jury itself, until one is approved."""
    return is_juror(actor, jury) and (no(_("The rubric is approved, and no longer changes.")) if jury.rubric else YES)


def can_declare_conflicts(actor: Actor, jury: Jury, at: datetime) -> Decision:
    """A juror, from the closing of the call until their ballot is sealed."""
    if not (allowed := is_juror(actor, jury)):
        return allowed
    if jury.call.phase_at(at) != CallPhase.CLOSED:
        return no(_("The jury sees the applications once the call has closed."))
    return is_unsealed(queries.own_seat(actor, jury))


def has_declared(actor: Actor, jury: Jury) -> Decision:
    """Tell whether somebody is a juror who made their declaration, and if not, why."""
    allowed = is_juror(actor, jury)
    if allowed and queries.own_seat(actor, jury).state == SeatState.ACCEPTED:
        return no(_("Declare your conflicts of interest first, even if you have none."))
    return allowed


def is_impartial(actor: Actor, jury: Jury, *found: Application) -> Decision:
    """Tell whether somebody is a juror of some applications, with no conflict; only they read them."""
    if not (allowed := has_declared(actor, jury)):
        return allowed
    if admitted_to(jury.call).filter(pk__in=[one.pk for one in found]).count() < len(found):
        return no(_("This application does not compete."))
    if {one.urn for one in found} & queries.find_conflicts(jury, found)[queries.own_seat(actor, jury).pk]:
        return no(_("You have a conflict of interest with this application: the others judge it."))
    return YES


def can_note_absence(actor: Actor, seat: JurySeat, at: datetime) -> Decision:
    """Stop waiting for a ballot: its own juror at any time, the convener after the last day."""
    jury = seat.jury
    is_own = queries.member_of(actor, jury) == seat.member
    if not (allowed := (is_juror(actor, jury) if is_own else can_run_call(actor, jury.call)) and is_unsealed(seat)):
        return allowed
    if jury.stage != Stage.SCORING or seat.is_absent:
        return no(_("No ballot is expected from this member."))
    if not is_own and jury.place.day_of(at) <= jury.scores_due:
        return no(_("Nobody is noted as absent until the last day to score has passed."))
    return YES


def can_spare_seat(seat: JurySeat) -> Decision:
    """Tell whether the others are enough without the ballot of a seat, and if not, what is left to do."""
    if queries.suffice(seat.jury, [one for one in seat.jury.seats.all() if not one.is_absent and one != seat]):
        return YES
    return no(_("Without this ballot there is no quorum, or too few scores. Its member has to be replaced."))


def can_make_second_call(actor: Actor, jury: Jury, at: datetime) -> Decision:
    """Go on with half of the ballots: the convener, who has seen none, once the others were waited for in vain."""
    if not (allowed := can_keep_jury(actor, jury)):
        return allowed
    sealed = [one for one in jury.seats.all() if one.is_sealed]
    if jury.stage != Stage.SCORING or len(sealed) == len(jury.seats.all()) or queries.suffice(jury, sealed):
        return no(_("This jury needs no second call."))
    if jury.place.day_of(at) <= (due := queries.find_ballots_due(jury)):
        said = _("If too few have sealed by %(day)s, the jury can then go on with half of its ballots, on second call.")
        return no(said % {"day": day(due)})
    if not queries.suffice(jury, sealed, on_second_call=True):
        return no(_("Not even half of the ballots, or of the scores, are in. Replace whoever has not sealed."))
    return YES


def can_find_conflicts(actor: Actor, jury: Jury) -> Decision:
    """Speak of a conflict in a sealed ballot, also after the ruling: the jurors who take part, and the convener."""
    member = queries.member_of(actor, jury)
    allowed = has_declared(actor, jury) if member and not member.seat.is_absent else can_run_call(actor, jury.call)
    if allowed and jury.call.state == CallState.CANCELLED:
        return is_unsettled(jury.call)
    if allowed and not any(one.is_sealed for one in jury.seats.all()):
        return no(_("No ballot is sealed yet: each juror can still correct their declaration."))
    return allowed


def can_declare_late_conflict(actor: Actor, challenge: queries.Challenge) -> Decision:
    """Each of them once, of a score that counts; no juror of an application with which they have a conflict."""
    seat, voice = challenge.seat, queries.find_voice(actor, challenge)
    if not (allowed := can_find_conflicts(actor, seat.jury)):
        return allowed
    competes = admitted_to(seat.jury.call).filter(pk=challenge.application.pk).exists()
    if not (competes and seat.is_sealed and seat in challenge.impartial):
        return no(_("That member has no sealed score of this application that counts."))
    if not (voice or can_run_call(actor, seat.jury.call)):
        return no(_("You have a conflict of interest with this application: the others judge it."))
    if (voice.urn in challenge.voices) if voice else challenge.voices:
        return no(
            _("This conflict was pointed out already. It waits for its juror, or for the majority of the others.")
        )
    return YES
