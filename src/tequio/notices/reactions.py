"""The mails that follow from a trace. Each may be told twice: a second mail, never a second subscription."""

from __future__ import annotations

from tequio.jobs.actions import queue_letter
from tequio.kit import urn
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.heard import Heard, Reactions
from tequio.notices import actions
from tequio.notices.events import FollowAsked
from tequio.notices.models import Follow
from tequio.notices.vocab import CONFIRM_WITHIN
from tequio.people.models import Jurisdiction
from tequio.record import queries as record
from tequio.web.letters import write_letter


def send_confirmation(heard: Heard) -> None:
    """Write to the address that asked to follow something. The link is made here, so that no trace holds it."""
    follow = Follow.objects.select_related("reader__user").filter(pk=heard.data["follow"]).first()
    if follow is None:
        return
    thing = record.resolve([follow.subject]).get(follow.subject)
    if thing is None:
        return
    token = actions.write_confirmation(follow=follow, actor=SYSTEM, at=now())
    letter = write_letter(
        to=follow.reader.email,
        template="notices/mail/confirm",
        context={"thing": thing, "token": token},
        language=follow.reader.language,
        # What has no place is a place.
        place=Jurisdiction.objects.filter(public_id=urn.parse(thing.tenant or follow.subject).id).first(),
    )
    queue_letter(letter, is_asked=True, until=follow.asked_at + CONFIRM_WITHIN)


REACTIONS: Reactions = {FollowAsked: [send_confirmation]}
