"""What invitations say in the pages of others, and how they follow the list of a workshop."""

from __future__ import annotations

from datetime import datetime

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from tequio.gatherings.queries import audiences
from tequio.gatherings.registration import queries as registration
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.vocab import Kind
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.training import queries as training
from tequio.training.invitations import actions, queries
from tequio.training.invitations.models import Invitee
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    training.tools.add(lambda workshop: [Link(_("Invitations"), workshop.address("invitees"))])
    registration.invitations.add(queries.prefill_registration)
    audiences.add(lambda met: queries.find_silent(met).count() if met.kind == Kind.WORKSHOP else 0)
    registration.heralds.add(
        lambda seating, news, at: actions.tell_invitees(seating=seating, news=news, actor=SYSTEM, at=at)
    )
    registration.newcomers.add(_match_invitee)
    registration.joiners.add(
        lambda kept, gone, actor, at: actions.follow_join(kept=kept, gone=gone, actor=actor, at=at)
    )
    registration.erasers.add(_erase_cancelled)
    registration.list_erasers.add(_erase_everybody)


def _match_invitee(person: Registration, token: str, at: datetime) -> None:
    if person.seating.gathering.kind == Kind.WORKSHOP:
        actions.match_newcomer(person=person, token=token, actor=SYSTEM, at=at)


def _erase_cancelled(people: QuerySet[Registration]) -> None:
    if found := list(Invitee.objects.exclude(email="").filter(registration__in=people)):
        actions.erase_invitees(seating=found[0].seating, declining=found, actor=SYSTEM, at=now())


def _erase_everybody(seating: Seating, at: datetime) -> None:
    actions.erase_invitees(seating=seating, actor=SYSTEM, at=at)
