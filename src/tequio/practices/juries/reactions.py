"""The invitation to a seat."""

from __future__ import annotations

from tequio.jobs.actions import queue_letter
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.heard import Heard, Reactions
from tequio.practices.juries import actions, events
from tequio.practices.juries.models import JurySeat
from tequio.web.letters import write_letter


def send_jury_invitation(heard: Heard) -> None:
    """Write to whoever was invited. The link is made here, so that no trace holds it."""
    seat = (
        JurySeat.objects.select_related("member", "institution", "jury__call__jurisdiction")
        .filter(public_id=heard.data["seat"])
        .first()
    )
    if seat and (token := actions.write_juror_link(seat=seat, actor=SYSTEM, at=now())):
        letter = write_letter(
            to=seat.member.email,
            template="practices/juries/mail/invitation",
            context={"seat": seat, "token": token},
            place=seat.jury.place,
        )
        queue_letter(letter, is_asked=True, until=seat.member.expires_at)


REACTIONS: Reactions = {events.JurorInvited: [send_jury_invitation]}
