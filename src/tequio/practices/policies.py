"""Who may write and run calls; and the reason when not. Each takes a call that was held to the record."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_act_for, coordinates
from tequio.practices import queries
from tequio.practices.models import Call
from tequio.practices.vocab import CallPhase, CallState


def can_draft_calls(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Begin a call and say who convenes: the coordination of the place."""
    if coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination can start a call for practices."))


def can_run_call(actor: Actor, call: Call) -> Decision:
    """Act as its convener: the offices of that institution, and the coordination of the place."""
    return can_act_for(actor, call.answerer) or no(_("Only the convener and the coordination can do that."))


def is_unsettled(call: Call) -> Decision:
    """Tell whether something may still change in a call, and if not, why."""
    if call.state == CallState.CANCELLED:
        return no(_("This call for practices was cancelled."))
    if call.is_public and any(queries.is_ruled.ask(call)):
        return no(_("The jury has ruled, and its results are final."))
    return YES


def is_receiving(call: Call, at: datetime) -> Decision:
    """Tell whether a call takes applications at an instant, and if not, why."""
    phase = call.phase_at(at)
    if phase == CallPhase.CANCELLED:
        return is_unsettled(call)
    if phase == CallPhase.CLOSED:
        return no(_("The call closed on %(when)s and no longer takes applications.") % {"when": call.closing})
    if phase != CallPhase.OPEN:
        return no(_("The call opens on %(when)s.") % {"when": call.say_instant(call.opens_at)})
    return YES


def can_change_call(actor: Actor, call: Call) -> Decision:
    """Change a draft, or correct the words of a public one."""
    return can_run_call(actor, call) and is_unsettled(call)


def can_extend_call(actor: Actor, call: Call, at: datetime) -> Decision:
    """Let it close later: only one that said so, and only before it closes."""
    if not call.is_extensible:
        return no(_("This call said that it would not be extended. Nobody can extend it."))
    if call.phase_at(at) not in (CallPhase.COMING, CallPhase.OPEN):
        return no(_("Only a public call that has not closed can be extended."))
    return can_run_call(actor, call)


def can_cancel_call(actor: Actor, call: Call, at: datetime) -> Decision:
    """End a public call without results. Once its jury scores, only a ruling ends it, unless that jury stalls."""
    if not call.is_public:
        return no(_("A draft is not cancelled: delete it."))
    if not (allowed := can_change_call(actor, call)):
        return allowed
    if any(queries.is_scored.ask(call)) and not any(queries.is_stalled.ask(call, at)):
        return no(_("The jury is scoring already."))
    return YES


def can_restore_call(actor: Actor, call: Call, at: datetime) -> Decision:
    """Take a cancellation back, while that is fair to those who stopped working."""
    if not (allowed := can_run_call(actor, call)):
        return allowed
    if not call.cancelled_at:
        return no(_("This call for practices is not cancelled."))
    if at > (due := queries.find_return_due(call, call.cancelled_at)):
        said = _("Its cancellation could be taken back until %(when)s. Now only a new call is fair to everybody.")
        return no(said % {"when": call.say_instant(due)})
    return YES
