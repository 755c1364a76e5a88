"""Who may ask beneficiaries, answer, and read what they add."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.consultations.deliveries.models import Programme
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.policies import can_act_for


def can_keep_programme(actor: Actor, programme: Programme) -> Decision:
    """Change it, add deliveries, take their codes and read comments: its institution and the coordination."""
    allowed = programme.is_changeable and can_act_for(actor, programme.answerer)
    if allowed and programme.is_erased:
        return no(_("Its folios and comments were erased: only the totals remain."))
    return allowed


def can_confirm_delivery(actor: Actor, programme: Programme, *, on: date) -> Decision:
    """Answer: whoever holds a code, until the last day."""
    is_open = programme.stands and on <= programme.closes_on
    return YES if is_open else no(_("The time to answer about this delivery is over."))


def can_erase_deliveries(actor: Actor, programme: Programme, *, on: date) -> Decision:
    """Erase folios and comments: the site itself, when their day has come."""
    return (
        YES
        if isinstance(actor, System) and on >= programme.erased_on
        else no(_("The folios and comments are still within the period for keeping them."))
    )
