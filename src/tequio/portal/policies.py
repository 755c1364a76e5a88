"""Who may see what an office hands over, and who puts a picture on a page."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.kit import clock
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.electoral.queries import periods_ahead
from tequio.people.models import Jurisdiction, Tenure
from tequio.people.policies import coordinates
from tequio.people.queries import account_of, tenures_at


def can_hand_over(actor: Actor, tenure: Tenure) -> Decision:
    """See and take the list of an office: whoever held it, whoever holds it, and the coordination of its place."""
    account = account_of(actor)
    if account == tenure.user or coordinates(actor, tenure.office.institution.jurisdiction_id):
        return YES
    if account and any(held.office_id == tenure.office_id for held in tenures_at(account, clock.now())):
        return YES
    return no(_("Only whoever holds this role, and the coordination, may see what it hands over."))


def can_change_cover(actor: Actor, place: Jurisdiction) -> Decision:
    """Put or erase the picture of an event, a consultation or a call: the coordination of its place."""
    return YES if coordinates(actor, place) else no(_("Only the coordination changes the picture of this page."))


def takes_pictures(place: Jurisdiction, at: datetime) -> Decision:
    """Any day outside its electoral periods."""
    day = place.day_of(at)
    is_closed = any(one.covers(day) for one in periods_ahead(place.public_id, day))
    return no(_("During an electoral period no picture can be added.")) if is_closed else YES


def can_change_synonyms(actor: Actor, place: Jurisdiction) -> Decision:
    """Say which words the search of a place takes for others: its coordination."""
    return YES if coordinates(actor, place) else no(_("Only the coordination changes the synonyms of the search."))
