"""Who may apply, read and admit; and the reason when not. The call of each was held to the record."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.policies import can_judge
from tequio.people.queries import account_of
from tequio.practices.applications import queries
from tequio.practices.applications.models import Application
from tequio.practices.applications.vocab import SENT, UNSENT, ApplicationState
from tequio.practices.models import Call
from tequio.practices.policies import can_run_call, is_receiving, is_unsettled
from tequio.practices.queries import is_scored


def can_apply(actor: Actor, call: Call, at: datetime) -> Decision:
    """Anybody with an account, while the call is open."""
    return is_receiving(call, at) if account_of(actor) else no(_("Sign in to apply: anybody can open an account."))


def is_applicant(actor: Actor, application: Application) -> Decision:
    """Tell whether an application is somebody's own."""
    account = account_of(actor)
    return YES if account and account.pk == application.account_id else no(_("Only whoever applied can do that."))


def can_read_application(actor: Actor, application: Application) -> Decision:
    """Its applicant; the convener while it is sent; the jury once it is admitted, or to admit it."""
    if application.state in SENT and can_run_call(actor, application.call):
        return YES
    if application.state == ApplicationState.ADMITTED and any(queries.readers.ask(application, actor)):
        return YES
    allowed = is_applicant(actor, application)
    return YES if not allowed and queries.find_deputy(application, actor) else allowed


def can_write_application(actor: Actor, application: Application, at: datetime) -> Decision:
    """Change it, or its evidence, and send it: its applicant, until the call closes."""
    if application.erased_at:
        return no(_("The personal data of this application were erased."))
    if application.state not in UNSENT:
        return no(_("It was sent. To change it, withdraw it and send it again before the call closes."))
    return is_applicant(actor, application) and is_receiving(application.call, at)


def can_withdraw_application(actor: Actor, application: Application) -> Decision:
    """Take it back: its applicant, or the installation for her, until the jury rules."""
    if application.state not in SENT:
        return no(_("This application has not been sent."))
    return (YES if isinstance(actor, System) else is_applicant(actor, application)) and is_unsettled(application.call)


def can_erase_application(actor: Actor, application: Application) -> Decision:
    """Its applicant, while it is not sent; and the installation, when its time is over."""
    if isinstance(actor, System):
        return YES
    return is_applicant(actor, application) if application.state in UNSENT else no(_("Withdraw the application first."))


def can_decide_admission(actor: Actor, application: Application) -> Decision:
    """Admit it or not, and think again until the jury scores: the convener; on her own, a juror decides."""
    call = application.call
    if queries.find_deputy(application, actor):
        return is_unsettled(call)
    if not (allowed := can_run_call(actor, call) and is_unsettled(call)):
        return allowed
    if application.state not in SENT:
        return no(_("This application has not been sent."))
    if any(is_scored.ask(call)):
        return no(_("The jury is scoring already."))
    bodies = queries.bodies_of(call, [application])[application.pk]
    return can_judge(actor, by=application.account_id, bodies=bodies, since=call.on_its_clock(call.opens_at).date())
