"""What the changes of agreements share."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext as _

from tequio.agreements.pacts.events import PactPrepared
from tequio.agreements.pacts.models import Pact, PactTemplate
from tequio.agreements.pacts.queries.reading import pacts
from tequio.agreements.vocab import LONGEST_LINE
from tequio.formalities.correspondence.queries import tidy_pasted
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused
from tequio.people.models import Jurisdiction


def lock_pact(key: int) -> Pact:
    """Wait for an agreement, and then read it whole."""
    lock_row(Pact.objects, key)
    return reload_row(pacts(), key)


def lock_numbers(place: Jurisdiction) -> None:
    """Let those who number something in a place take turns."""
    lock_row(Jurisdiction.objects, place.pk, no_key=True)


def take_words(field: str, typed: str, most: int = LONGEST_LINE) -> str:
    """Return words tidy; Refused where there are none, or too many."""
    words = tidy_pasted(typed)
    if not 0 < len(words) <= most:
        raise Refused(field, _("Write from 1 to %(most)s characters.") % {"most": most})
    return words


def trace_work(thing: Pact | PactTemplate, **after: Any) -> PactPrepared:
    """Return the private trace of a change."""
    return PactPrepared(tenant=thing.jurisdiction.urn, subject=thing.urn, after=after)
