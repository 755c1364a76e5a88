"""Who may score, open the ballots and deliberate; and the reason when not. The convener does none of it."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.practices.applications.models import Application
from tequio.practices.applications.vocab import ApplicationState
from tequio.practices.juries import policies as jurors
from tequio.practices.juries import queries as juries
from tequio.practices.juries.models import Jury
from tequio.practices.juries.vocab import BEFORE_REVEAL, Stage
from tequio.practices.policies import can_run_call
from tequio.practices.scoring import queries
from tequio.practices.scoring.verdict import Count
from tequio.practices.scoring.vocab import MOST_REVISIONS
from tequio.web.templatetags.tequio import day


def can_see_ballot(actor: Actor, jury: Jury) -> Decision:
    """One's own: a juror who declared their conflicts, once there is a rubric."""
    return jurors.has_declared(actor, jury) and (
        YES if jury.rubric else no(_("Nobody scores until the jury approves its rubric."))
    )


def can_fill_ballot(actor: Actor, jury: Jury) -> Decision:
    """The same, until it is sealed."""
    return can_see_ballot(actor, jury) and jurors.is_unsealed(juries.own_seat(actor, jury))


def can_score_application(actor: Actor, jury: Jury, *found: Application) -> Decision:
    """Never one's own, that of one's institution, or one with which a conflict was declared."""
    return can_fill_ballot(actor, jury) and jurors.is_impartial(actor, jury, *found)


def can_seal_ballot(actor: Actor, jury: Jury, *, waits: bool | None = None) -> Decision:
    """Only once it is settled who competes: the first seal ends admissions. A page may know whether one `waits`."""
    allowed = can_fill_ballot(actor, jury)
    if allowed and waits is None:
        waits = jury.call.applications.filter(state=ApplicationState.SUBMITTED).exists()
    if allowed and waits:
        return no(_("Some applications still await admission: the jury's page says if one is yours to decide."))
    return allowed


def _has_sealed(actor: Actor, jury: Jury) -> Decision:
    allowed = jurors.is_juror(actor, jury)
    if allowed and not juries.own_seat(actor, jury).is_sealed:
        return no(_("Only those who sealed a ballot take part in this."))
    return allowed


def can_reveal_ballots(actor: Actor, jury: Jury) -> Decision:
    """A juror who sealed, once nobody is awaited, there is a quorum, and each application has enough scores."""
    if not (allowed := _has_sealed(actor, jury)):
        return allowed
    seats = [one for one in jury.seats.all() if not one.is_absent]
    if awaited := [str(one) for one in seats if not one.is_sealed]:
        return no(_("These ballots are still awaited: %(seats)s.") % {"seats": ", ".join(awaited)})
    if len(seats) < juries.count_needed(jury)[0]:
        return no(_("There are too few ballots for a quorum: whoever is absent has to be replaced."))
    if lacking := juries.find_underscored(jury):
        return no(
            _("Too few jurors can score %(folios)s. The convener has to add a seat.") % {"folios": ", ".join(lacking)}
        )
    return YES


def can_see_scores(actor: Actor, jury: Jury) -> Decision:
    """Those of the others: whoever sealed a ballot, once all were opened."""
    if jury.stage in BEFORE_REVEAL:
        return no(_("The ballots stay sealed until all are in and the jury opens them."))
    return _has_sealed(actor, jury)


def can_calibrate(actor: Actor, jury: Jury) -> Decision:
    """Revise, and propose an end to that: the same, until the jury ends it."""
    return can_see_scores(actor, jury) and (
        YES if jury.stage == Stage.CALIBRATION else no(_("The calibration has ended: the scores are final."))
    )


def can_close_late(actor: Actor, jury: Jury, poll: juries.Poll, at: datetime) -> Decision:
    """Carry a closing with half of the votes, if fewer are against: one of that half, after the wait."""
    if not (allowed := can_calibrate(actor, jury)):
        return allowed
    if poll.due_on is None:
        return no(_("Only a new proposal to end the calibration can be carried with half of the votes."))
    is_half = 2 * len(poll.ayes) >= len(poll.voters) and len(poll.ayes) > len(poll.noes)
    if jury.place.day_of(at) > poll.due_on and is_half and juries.own_seat(actor, jury) in poll.ayes:
        return YES
    said = _("After %(day)s, whoever voted for it can carry it with half of the votes, if fewer are against.")
    return no(said % {"day": day(poll.due_on)})


def can_compare_scores(actor: Actor, jury: Jury, count: Count, application: Application) -> Decision:
    """Read each juror's marks and notes about an application: only those who scored it."""
    allowed = can_see_scores(actor, jury)
    if allowed and juries.own_seat(actor, jury).urn not in count.marks.get(application.urn, {}):
        return no(_("You have no score of this application that counts."))
    return allowed


def can_revise_score(actor: Actor, jury: Jury, count: Count, application: Application) -> Decision:
    """One's own, a few times."""
    if not (allowed := can_calibrate(actor, jury) and can_compare_scores(actor, jury, count, application)):
        return allowed
    seat = juries.own_seat(actor, jury)
    if len(queries.list_revisions(count, seat, application.urn)) >= MOST_REVISIONS:
        return no(_("A score is revised at most %(most)s times.") % {"most": MOST_REVISIONS})
    return YES


def _sees_tie(actor: Actor, jury: Jury, count: Count, tied: Sequence[str]) -> Decision:
    if not (allowed := can_see_scores(actor, jury)):
        return allowed
    if jury.stage != Stage.CLOSED or not queries.is_tie(count, tied):
        return no(_("A tie is broken after the calibration, and only if a prize or a mention depends on it."))
    return YES


def can_draw_lots(actor: Actor, jury: Jury, count: Count, tied: Sequence[str], at: datetime) -> Decision:
    """End a tie on which the jury is split or silent: whoever sealed a ballot, once its days have passed."""
    allowed = _sees_tie(actor, jury, count, tied)
    if allowed and jury.place.day_of(at) <= (due := queries.find_tie_due(jury, count)):
        return no(_("If no order has a majority by %(day)s, any juror can then draw lots.") % {"day": day(due)})
    return allowed


def can_break_tie(actor: Actor, jury: Jury, count: Count, tied: Sequence[str]) -> Decision:
    """Propose an order, and vote on one: after the calibration, whoever has no conflict with any of them."""
    if not (allowed := _sees_tie(actor, jury, count, tied)):
        return allowed
    if juries.own_seat(actor, jury) not in queries.list_voters(jury, count, tied):
        return no(_("You have a conflict with one of the tied applications, so you abstain."))
    return YES


def can_publish_scores(actor: Actor, jury: Jury) -> Decision:
    """The convener, with the ruling, once the order is final."""
    allowed = can_run_call(actor, jury.call)
    if allowed and (jury.stage != Stage.CLOSED or queries.open_count(jury).ties):
        return no(_("Scores are published once, when the jury's order is final."))
    return allowed
