"""What the secretary notes. Each action adds one step, and returns it.

`key` names the step before the site knows of it: the same key again changes nothing. `when` is the hour at which it
happened, if that is not `at`. What the state of the session does not allow is Refused, so that a note that waited
in a browser is shown with its words.
"""

from __future__ import annotations

from tequio.forum.floor.actions.agreements import correct_agreement, take_agreement
from tequio.forum.floor.actions.course import (
    close_session,
    declare_not_held,
    keep_intervention,
    open_session,
    resume_session,
    suspend_session,
    take_item,
)
from tequio.forum.floor.actions.passing import note_succession
from tequio.forum.floor.actions.presence import (
    accredit_substitute,
    correct_attendees,
    correct_guest,
    note_arrival,
    note_departure,
    note_recusal,
)
from tequio.forum.floor.actions.recount import correct_roll, correct_vote, follow_correction
from tequio.forum.floor.actions.striking import strike_step
from tequio.forum.floor.actions.votes import close_vote, open_vote, vote_unanimously

__all__ = [
    "note_succession",
    "accredit_substitute",
    "close_session",
    "close_vote",
    "correct_agreement",
    "correct_attendees",
    "correct_guest",
    "correct_roll",
    "correct_vote",
    "declare_not_held",
    "follow_correction",
    "keep_intervention",
    "note_arrival",
    "note_departure",
    "note_recusal",
    "open_session",
    "open_vote",
    "resume_session",
    "strike_step",
    "suspend_session",
    "take_agreement",
    "take_item",
    "vote_unanimously",
]
