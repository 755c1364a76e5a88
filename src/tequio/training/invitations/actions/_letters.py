"""The mail of an invitation. It is written when it leaves, so no name, address or link waits in line."""

from __future__ import annotations

from django.urls import reverse

from tequio.gatherings.registration.policies import can_register
from tequio.jobs.actions import deliver_letter, mail_job
from tequio.kit.clock import now
from tequio.training.invitations import queries
from tequio.training.invitations.models import Invitee
from tequio.web.letters import write_letter


@mail_job
def mail_invitee(invitee_id: int, is_reminder: bool, news: str = "") -> None:
    """Invite somebody, unless they have answered meanwhile or can no longer register; or tell them of some `news`."""
    silent = Invitee.objects.exclude(email="").filter(pk=invitee_id, registration=None)
    invitee = silent.select_related("seating__gathering__jurisdiction", "seating__gathering__convener").first()
    is_open = bool(invitee and can_register(invitee.seating, now()))
    if invitee is None or not (is_open or news):
        return
    gathering = invitee.seating.gathering
    place = gathering.jurisdiction
    secret = [place.slug, gathering.public_id, queries.sign_invitation(invitee)]
    context = {
        "gathering": gathering,
        "seating": invitee.seating,
        "is_reminder": is_reminder,
        "news": news,
        "is_open": is_open,
        "accept": reverse("gatherings:register_invited", args=secret),
        "decline": reverse("training:decline_invitation", args=secret),
    }
    deliver_letter(
        write_letter(
            to=invitee.email,
            template="training/mail/invitation",
            context=context,
            place=place,
            promotes=(place.urn, gathering.urn) if is_open else None,  # news invite too, while one can register
        )
    )
