"""What the actions on a call begin with."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.consultations import queries
from tequio.consultations.models import Consultation
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused
from tequio.kit.text import tidy


def lock_call(consultation: Consultation) -> Consultation:
    """Read a call again, and keep others from changing it meanwhile."""
    return lock_row(queries.consultations(), consultation.pk)


def name_call(consultation: Consultation) -> dict[str, Any]:
    """Return the place and the subject of an event."""
    return {"tenant": consultation.jurisdiction.urn, "subject": consultation.urn}


def take_words(field: str, words: str, longest: int, *, is_needed: bool = True) -> str:
    """Return words, tidy. Raises Refused for too many, or for none where some are needed."""
    words = tidy(words)
    if is_needed and not words:
        raise Refused(field, _("Write something here."))
    if len(words) > longest:
        raise Refused(field, _("It has more than %(most)s characters: shorten it.") % {"most": longest})
    return words
