"""Who witnesses whom."""

from __future__ import annotations

from datetime import datetime

from django.db.models import Case, QuerySet, When

from tequio.observatory.witnessing.models import Partnership
from tequio.observatory.witnessing.vocab import Stage
from tequio.people.models import Jurisdiction
from tequio.record import queries as record


def first_place() -> Jurisdiction | None:
    """Return the place with which the installation was founded."""
    return Jurisdiction.objects.order_by("pk").first()


def open_partnerships() -> QuerySet[Partnership]:
    """Return all that have not ended, invitations included."""
    return Partnership.objects.exclude(stage=Stage.ENDED).order_by("pk")


def list_partnerships(*, with_invitations: bool) -> QuerySet[Partnership]:
    """Return all that ever began, those that ended last."""
    found = Partnership.objects.exclude(began_at=None)
    found = found | open_partnerships() if with_invitations else found
    return found.order_by(Case(When(stage=Stage.ENDED, then=1), default=0), "-pk")


def has_expired(partnership: Partnership, at: datetime) -> bool:
    """Tell whether it is an invitation that nobody accepted in time."""
    return partnership.stage == Stage.INVITED and partnership.expires_at is not None and partnership.expires_at <= at


def own_keys() -> list[str]:
    """Return the keys of this site's log; none before it opens."""
    log = record.present_log()
    return [str(key) for key in record.keys_of(log)] if log else []
