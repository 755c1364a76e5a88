"""Who may write in the bank; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.policies import can_act_for, can_act_in, can_judge, can_write_to_account, coordinates, holds
from tequio.people.queries import account_of
from tequio.practices.applications.models import Application
from tequio.practices.applications.policies import is_applicant
from tequio.practices.applications.vocab import ApplicationState
from tequio.practices.bank.models import PracticeCopy, PracticeSheet
from tequio.practices.bank.vocab import SheetState
from tequio.practices.policies import can_run_call


def can_keep_sheet(actor: Actor, sheet: PracticeSheet) -> Decision:
    """The offices of its institution, and the coordination of the place."""
    if sheet.institution:
        return can_act_for(actor, sheet.answerer)
    return (
        YES
        if coordinates(actor, sheet.jurisdiction_id)
        else no(_("Only the coordination writes the practices of those who have no role here."))
    )


def is_in_bank(sheet: PracticeSheet) -> Decision:
    """Tell whether everybody reads a sheet now."""
    return YES if sheet.state == SheetState.PUBLISHED else no(_("This practice is not in the bank."))


def can_withdraw_sheet(actor: Actor, sheet: PracticeSheet) -> Decision:
    """Whoever keeps it, and whoever put it forward to a call."""
    is_own = sheet.application and is_applicant(actor, sheet.application)
    return is_in_bank(sheet) and (YES if is_own else can_keep_sheet(actor, sheet))


def is_contact(actor: Actor, sheet: PracticeSheet) -> bool:
    """Tell whether somebody receives the messages of a sheet."""
    account = account_of(actor)
    return account is not None and account.pk == sheet.contact_id


def can_choose_contact(actor: Actor, sheet: PracticeSheet) -> Decision:
    """Receive its messages, or stop them: whoever may withdraw it, whoever receives them, and the installation."""
    return YES if isinstance(actor, System) or is_contact(actor, sheet) else can_withdraw_sheet(actor, sheet)


def can_ask_about(actor: Actor, sheet: PracticeSheet) -> Decision:
    """Anybody, while somebody receives its messages."""
    return is_in_bank(sheet) and can_write_to_account(actor, sheet.contact)


def can_enter_application(actor: Actor, application: Application) -> Decision:
    """Its convener, if it met the minimum and its applicant agreed."""
    if application.state != ApplicationState.ADMITTED or not application.allows_bank or application.erased_at:
        return no(_("Only an admitted application enters the bank, and only if its applicant agreed."))
    return can_run_call(actor, application.call)


def reads_copies(actor: Actor) -> bool:
    """Tell whether somebody's office reads the copies that are told in its place."""
    return holds(actor, "coordination") or holds(actor, "monitoring-body")


def can_keep_copies(actor: Actor, sheet: PracticeSheet) -> Decision:
    """Read those that wait, and erase any: the coordination and the monitoring body of the place."""
    if isinstance(actor, System):
        return YES
    if reads_copies(actor) and can_act_in(actor, sheet.jurisdiction):
        return is_in_bank(sheet)
    return no(_("Only the coordination and the monitoring body read these reports."))


def can_accept_copy(actor: Actor, copy: PracticeCopy) -> Decision:
    """The same, but nobody counts what she told, nor the copies of her own institution's practice."""
    bodies = [one.current_id for one in (copy.sheet.institution, copy.sheet.answerer) if one]
    return can_keep_copies(actor, copy.sheet) and can_judge(actor, by=copy.sender_id, bodies=bodies, since=copy.told_on)


def can_change_award(actor: Actor, sheet: PracticeSheet) -> Decision:
    """The convener of the call that it came from, with an addendum to the ruling."""
    if sheet.application is None:
        return no(_("This application does not compete."))
    return can_run_call(actor, sheet.application.call)
