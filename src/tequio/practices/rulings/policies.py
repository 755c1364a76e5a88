"""Who may freeze, read and publish a ruling; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.formalities.signing.models import Instrument
from tequio.formalities.signing.queries import is_party
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.practices.models import Call
from tequio.practices.policies import can_run_call, is_unsettled
from tequio.practices.rulings import queries
from tequio.practices.rulings.models import Ruling

_UNSIGNED = _("The results are published once no signature is awaited and more than half have signed.")


def can_freeze_ruling(actor: Actor, call: Call) -> Decision:
    """Put the act to the jury: the convener, once the order is final and while no other act stands."""
    if not (allowed := can_run_call(actor, call) and is_unsettled(call)):
        return allowed
    return YES if queries.has_final_order(call) else no(_("The jury has not reached its final order yet."))


def can_read_ruling(actor: Actor, ruling: Ruling) -> Decision:
    """Everybody once it is published; before, the convener and those who sign."""
    if ruling.published_on or can_run_call(actor, ruling.call) or is_party(actor, ruling.instrument):
        return YES
    return no(_("The results are not public yet."))


def can_publish_ruling(actor: Actor, ruling: Ruling, at: datetime | None = None) -> Decision:
    """The convener, once the act is signed: by a majority, or by some after the others were waited for."""
    if not (allowed := can_run_call(actor, ruling.call)):
        return allowed
    if ruling.published_on:
        return no(_("The jury has ruled, and its results are final."))
    if queries.is_outdated(ruling):
        return no(_("A score was set aside after this ruling was written. Another one must be signed."))
    return _is_signed(ruling.instrument, at)


def _is_signed(act: Instrument | None, at: datetime | None) -> Decision:
    return YES if act and (queries.is_enough(act) or (at and queries.list_overdue(act, at))) else no(_UNSIGNED)


def can_freeze_addendum(actor: Actor, ruling: Ruling) -> Decision:
    """Put a recount to the jury: the convener, once a score is set aside after the ruling, while no other stands."""
    if not (allowed := can_run_call(actor, ruling.call)):
        return allowed
    if not queries.list_set_aside(ruling)[1]:
        return no(_("An addendum is made only when a score was set aside after the ruling."))
    return no(_("The addendum was sent for signature already.")) if queries.find_addendum(ruling) else YES


def can_publish_addendum(actor: Actor, ruling: Ruling, at: datetime | None = None) -> Decision:
    """The convener, once it is signed as a ruling has to be."""
    return can_run_call(actor, ruling.call) and _is_signed(queries.find_addendum(ruling), at)


def can_set_ceremony(actor: Actor, ruling: Ruling) -> Decision:
    """The convener, once somebody is known to be recognised."""
    if not ruling.published_on or ruling.results["is_void"]:
        return no(_("There are no diplomas to hand over."))
    return can_run_call(actor, ruling.call)
