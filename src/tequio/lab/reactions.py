"""The mails of a review, and the sum of what the subjects do."""

from __future__ import annotations

from tequio.jobs.actions import queue_letter
from tequio.kit.heard import Heard, Reactions, join_reactions
from tequio.kit.urn import parse
from tequio.lab import events, queries
from tequio.lab.maps import reactions as maps
from tequio.lab.pilots import reactions as pilots
from tequio.lab.programme import reactions as programme
from tequio.people.queries import coordination_of
from tequio.web.letters import write_letter


def tell_reviewers(heard: Heard) -> None:
    """Tell the coordination when a work begins the queue; of those that join it, the desk tells."""
    work = queries.works_of().filter(public_id=parse(heard.subject).id, sent_at=heard.at).first()
    if work and queries.waiting_works(place := work.jurisdiction).first() == work:
        for address in set(coordination_of(place, on=place.day_of(heard.at)).values_list("user__email", flat=True)):
            queue_letter(write_letter(to=address, template="lab/mail/waiting", context={"work": work}, place=place))


def tell_sender(heard: Heard) -> None:
    """Tell whoever sent a work what became of it."""
    work = queries.works_of().filter(public_id=parse(heard.subject).id).first()
    if work and work.sender:
        told, place = {"work": work, "news": heard.type.rpartition("-")[2]}, work.jurisdiction
        queue_letter(write_letter(to=work.sender.email, template="lab/mail/reviewed", context=told, place=place))


_ANSWERS = (events.WorkPublished, events.WorkReturned, events.WorkCorrected, events.WorkWithdrawn)
REACTIONS: Reactions = join_reactions(
    maps.REACTIONS,
    programme.REACTIONS,
    pilots.REACTIONS,
    {events.WorkSent: [tell_reviewers]},
    {one: [tell_sender] for one in _ANSWERS},
)
