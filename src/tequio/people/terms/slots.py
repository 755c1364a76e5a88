"""Which word a label without a document says: that of today, in the place at hand."""

from __future__ import annotations

from tequio.kit.clock import now, today
from tequio.kit.term import Term, changed_terms
from tequio.people.models import place_at_hand


def fill() -> None:
    """Speak in the slots below."""
    changed_terms.add(has_changed_here)


def has_changed_here(term: Term) -> bool:
    """Tell whether a term has changed by today in the place of the page; outside any, by the general law."""
    place = place_at_hand.get()
    return place.has_new_term(term, place.day_of(now())) if place else term.since <= today("UTC")
