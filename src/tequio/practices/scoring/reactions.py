"""What jurors are told by mail: that it is their turn, and never what anybody scored or proposed."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.jobs.actions import queue_letter
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse
from tequio.practices.applications.events import ApplicationWithdrawn
from tequio.practices.juries import queries as juries
from tequio.practices.juries.events import ConflictFound, JuryAmended, JuryMotionMade, JuryPublished, RubricApproved
from tequio.practices.juries.models import Jury
from tequio.practices.juries.vocab import BEFORE_REVEAL, Stage
from tequio.practices.scoring import queries
from tequio.practices.scoring.events import BallotSealed, BallotsRevealed, DecisionSealed
from tequio.web.letters import write_letter


def _find_news(jury: Jury, heard: Heard) -> Any:
    """Return what a fact means to jurors, if it still does."""
    if heard.type == JuryMotionMade.name:
        return juries.motions_in(jury).exists() and _("A proposal waits for the jury's vote.")
    if heard.type == ConflictFound.name:
        return _(
            "A conflict of interest was declared in a sealed ballot. See whether the jury has something to decide."
        )
    if heard.type == BallotSealed.name:
        is_last = heard.data["text"] == juries.write_text(jury)[1] and all(
            one.is_sealed or one.is_absent for one in jury.seats.all()
        )
        return is_last and _("All ballots are in. Any juror who sealed can open them.")
    if heard.type in (DecisionSealed.name, ApplicationWithdrawn.name):  # a withdrawal may move a tie up to a prize
        return (
            jury.stage == Stage.CLOSED and queries.open_count(jury).ties and _("The jury has something more to decide.")
        )
    return {
        (JuryPublished.name, Stage.RUBRIC): _("The jury's list is public. Its first task is to approve a rubric."),
        (RubricApproved.name, Stage.SCORING): _(
            "The rubric is approved. Once the call has closed, declare your conflicts and score."
        ),
        (JuryAmended.name, Stage.SCORING): _(
            "The jury's members or its last day to score changed, or an absence was noted. See whether it concerns you."
        ),
        (BallotsRevealed.name, Stage.CALIBRATION): _(
            "The ballots are open to the jury. Compare your scores with the others'."
        ),
    }.get((heard.type, Stage(jury.stage)))


def tell_jurors(heard: Heard) -> None:
    """Write to those who take part in the present stage."""
    key = "call__applications__public_id" if heard.type == ApplicationWithdrawn.name else "public_id"
    jury = juries.juries().filter(**{key: parse(heard.subject).id}).first()
    if not (jury and (news := _find_news(jury, heard))):
        return
    for seat in jury.seats.all() if jury.stage in BEFORE_REVEAL else queries.list_present(jury):
        if seat.member.account:
            context = {"jury": jury, "news": news}
            queue_letter(
                write_letter(
                    to=seat.member.account.email,
                    template="practices/juries/mail/news",
                    context=context,
                    place=jury.place,
                )
            )


REACTIONS: Reactions = {
    one: [tell_jurors]
    for one in (
        JuryPublished,
        JuryAmended,
        ConflictFound,
        JuryMotionMade,
        RubricApproved,
        BallotSealed,
        BallotsRevealed,
        DecisionSealed,
        ApplicationWithdrawn,
    )
}
