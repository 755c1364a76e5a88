"""What changes a sheet, or its copies. Each locks its sheet first."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.row import has_changes
from tequio.kit.text import fold
from tequio.people import actions as people
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_act_in, can_erase_entry
from tequio.people.queries import Officer, account_of
from tequio.practices.applications.models import Application
from tequio.practices.bank import events, policies, queries
from tequio.practices.bank.actions._filling import fill_sheet, take_address, take_text
from tequio.practices.bank.models import PracticeCopy, PracticeSheet
from tequio.practices.bank.vocab import HEADINGS, LONGEST_COPY, MOST_WAITING, TEXTS, PracticeKind, SheetState
from tequio.practices.checks import take_words
from tequio.record.actions import audit, record


@transaction.atomic
def draft_sheet(
    *, jurisdiction: Jurisdiction, kind: str, values: Mapping[str, Any], actor: Actor, at: datetime
) -> PracticeSheet:
    """Write down a practice outside any call, private until it is published."""
    require(can_act_in(actor, jurisdiction))
    sheet = PracticeSheet(jurisdiction=jurisdiction, kind=kind, changed_on=jurisdiction.day_of(at))
    fill_sheet(sheet, values)
    require(policies.can_keep_sheet(actor, sheet))
    sheet.contact = account_of(actor) if values.get("is_contact") else None
    sheet.save()
    audit(events.SheetDrafted(**sheet.chain, after={"title": sheet.title}), actor=actor, at=at)
    return sheet


@transaction.atomic
def enter_application(
    *, application: Application, award: str, prize: int | None, actor: Actor, at: datetime
) -> PracticeSheet:
    """Publish an application as a sheet, with the results of its call. Its evidence and a person's name stay out."""
    require(policies.can_enter_application(actor, application))
    call, kind = application.call, PracticeKind.OPEN_GOVERNMENT
    sheet = PracticeSheet(**{name: getattr(application, name) for name in (*TEXTS[kind], "sector", "components")})
    sheet.jurisdiction, sheet.kind, sheet.source = call.jurisdiction, kind, call.title
    sheet.application, sheet.award, sheet.prize, sheet.contact_id = application, award, prize, application.account_id
    if not application.is_individual:
        sheet.institution = application.institution
        sheet.author = "" if application.institution else application.applicant
    _put_in_bank(sheet, actor, at)
    return sheet


@transaction.atomic
def change_sheet(
    *,
    sheet: PracticeSheet,
    values: Mapping[str, Any],
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> PracticeSheet:
    """Change a sheet; once it is public, with a reason that is published. A reason alone changes nothing."""
    sheet = _lock_sheet(sheet)
    require(policies.can_change_sheet(actor, sheet))
    fill_sheet(sheet, values)
    require(policies.can_keep_sheet(actor, sheet))  # nobody hands it to another institution
    if not has_changes(sheet):
        return sheet
    sheet.reason = take_reason(reason) if sheet.is_public else ""
    text = _save_revision(sheet, revision, at)
    if sheet.is_public:
        record(events.SheetCorrected(**sheet.chain, text=text, why=hash_text(sheet.reason)), actor=actor, at=at)
    else:
        audit(events.SheetDrafted(**sheet.chain, after={"title": sheet.title}), actor=actor, at=at)
    return sheet


@transaction.atomic
def change_award(
    *, sheet: PracticeSheet, award: str, prize: int | None, reason: str, actor: Actor, at: datetime
) -> None:
    """Give a sheet what an addendum to its ruling gave it. The same again changes nothing."""
    sheet = _lock_sheet(sheet)
    require(policies.can_change_award(actor, sheet))
    if (sheet.award, sheet.prize) == (award, prize):
        return
    sheet.award, sheet.prize, sheet.reason = award, prize, take_reason(reason)
    text = _save_revision(sheet, None, at)
    record(events.SheetCorrected(**sheet.chain, text=text, why=hash_text(sheet.reason)), actor=actor, at=at)


@transaction.atomic
def translate_sheet(
    *, sheet: PracticeSheet, values: Mapping[str, str], revision: int | None = None, actor: Actor, at: datetime
) -> PracticeSheet:
    """Keep the English of a sheet, whole or in part, in place of what it had."""
    sheet = _lock_sheet(sheet)
    require(policies.can_change_sheet(actor, sheet))
    written = {name: take_text(name, values.get(name, "")) for name in TEXTS[sheet.kind] if getattr(sheet, name)}
    sheet.english, sheet.outdated = {name: words for name, words in written.items() if words}, {}
    if not has_changes(sheet):
        return sheet
    text = _save_revision(sheet, revision, at)
    if sheet.is_public:
        record(events.SheetTranslated(**sheet.chain, text=text), actor=actor, at=at)
    else:
        audit(events.SheetDrafted(**sheet.chain, after={"title": sheet.title}), actor=actor, at=at)
    return sheet


@transaction.atomic
def delete_sheet(*, sheet: PracticeSheet, actor: Actor, at: datetime) -> None:
    """Delete a sheet that was never public."""
    sheet = _lock_sheet(sheet)
    require(policies.can_delete_sheet(actor, sheet))
    audit(events.SheetDeleted(**sheet.chain, before={"title": sheet.title}), actor=actor, at=at)
    sheet.delete()


@transaction.atomic
def publish_sheet(*, sheet: PracticeSheet, actor: Actor, at: datetime) -> PracticeSheet:
    """Put a draft in the bank. Once more changes nothing."""
    sheet = _lock_sheet(sheet)
    require(policies.can_change_sheet(actor, sheet))
    if sheet.is_public:
        return sheet
    _put_in_bank(sheet, actor, at)
    return sheet


@transaction.atomic
def withdraw_sheet(*, sheet: PracticeSheet, reason: str = "", actor: Actor, at: datetime) -> PracticeSheet:
    """Take a practice from the bank, with its copies and its contact. An office says why; an applicant need not."""
    sheet = _lock_sheet(sheet)
    require(policies.can_withdraw_sheet(actor, sheet))
    sheet.reason = take_reason(reason) if policies.can_keep_sheet(actor, sheet) else ""
    _take_from_bank(sheet, actor, at)
    return sheet


@transaction.atomic
def erase_sheet(*, sheet: PracticeSheet, actor: Actor, at: datetime) -> None:
    """Withdraw a sheet and erase its words, because those of its application are erased."""
    sheet = _lock_sheet(sheet)
    require(can_erase_entry(actor, sheet.jurisdiction))
    for name in (*HEADINGS, "author", "link"):
        setattr(sheet, name, "")
    sheet.title, sheet.english, sheet.outdated = sheet.public_id, {}, {}
    sheet.reason = str(_("The personal data of this application were erased."))
    _take_from_bank(sheet, actor, at)


@transaction.atomic
def choose_contact(*, sheet: PracticeSheet, is_contact: bool, actor: Actor, at: datetime) -> PracticeSheet:
    """Receive the messages of a sheet in place of whoever did, or let nobody receive them."""
    sheet = _lock_sheet(sheet)
    require(policies.can_choose_contact(actor, sheet))
    sheet.contact = account_of(actor) if is_contact else None
    sheet.save()
    audit(events.SheetContactChosen(**sheet.chain, after={"is_contact": is_contact}), actor=actor, at=at)
    return sheet


@transaction.atomic
def ask_about_sheet(*, sheet: PracticeSheet, sender: str, text: str, actor: Actor, at: datetime) -> None:
    """Write to whoever carried out a practice. Neither side learns the other's address."""
    sheet = _lock_sheet(sheet)
    require(policies.can_ask_about(actor, sheet))
    to: dict[str, Any] = {"account": sheet.contact, "about": sheet.title, "jurisdiction": sheet.jurisdiction}
    people.write_to_account(**to, sender=sender, text=text, actor=actor, at=at)
    audit(events.SheetAsked(**sheet.chain), actor=actor, at=at)


@transaction.atomic
def tell_copy(
    *, sheet: PracticeSheet, organisation: str, place: str, text: str, url: str = "", actor: Actor, at: datetime
) -> PracticeCopy:
    """Say that an organisation repeated a practice. Anybody may; it waits until somebody accepts it."""
    sheet = _lock_sheet(sheet)
    require(policies.is_in_bank(sheet))
    copy = PracticeCopy(
        sheet=sheet,
        organisation=take_words("organisation", organisation, is_needed=True),
        place=take_words("place", place, is_needed=True),
        text=take_words("text", text, LONGEST_COPY, is_needed=True),
        url=take_address("url", url),
        told_on=sheet.jurisdiction.day_of(at),
        sender=actor.user if isinstance(actor, Officer) else None,
    )
    _refuse_twin(copy)
    if sheet.copies.filter(is_accepted=False).count() >= MOST_WAITING:
        raise Refused(None, _("Too many reports on this practice wait to be read. Try again in a few days."))
    copy.save()
    audit(events.CopyTold(**sheet.chain), actor=actor, at=at)
    return copy


@transaction.atomic
def accept_copy(*, copy: PracticeCopy, actor: Actor, at: datetime) -> None:
    """Publish a copy on its sheet, and count it. Once more changes nothing."""
    sheet = _lock_sheet(copy.sheet)
    require(policies.can_accept_copy(actor, copy))
    _refuse_twin(copy)
    if not sheet.copies.filter(pk=copy.pk, is_accepted=False).update(is_accepted=True, sender=None):
        return
    record(events.CopyAccepted(**sheet.chain, text=queries.write_text(sheet)[1]), actor=actor, at=at)


@transaction.atomic
def erase_copy(*, copy: PracticeCopy, actor: Actor, at: datetime) -> None:
    """Erase a copy; the record tells of it if it was public."""
    sheet = _lock_sheet(copy.sheet)
    require(policies.can_keep_copies(actor, sheet))
    if not (found := sheet.copies.filter(pk=copy.pk).first()):
        return
    found.delete()
    if found.is_accepted:
        record(events.CopyRemoved(**sheet.chain, text=queries.write_text(sheet)[1]), actor=actor, at=at)
    else:
        audit(events.CopyDiscarded(**sheet.chain), actor=actor, at=at)


def _lock_sheet(sheet: PracticeSheet) -> PracticeSheet:
    return lock_row(PracticeSheet.objects, sheet.pk)


def _save_revision(sheet: PracticeSheet, revision: int | None, at: datetime) -> str:
    """Save a sheet, unless somebody did since `revision`, and return the hash of its text."""
    if revision not in (None, sheet.revision):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    sheet.revision, sheet.changed_on = sheet.revision + 1, sheet.jurisdiction.day_of(at)
    sheet.save()
    return queries.write_text(sheet)[1]


def _put_in_bank(sheet: PracticeSheet, actor: Actor, at: datetime) -> None:
    sheet.state = SheetState.PUBLISHED
    record(events.SheetPublished(**sheet.chain, text=_save_revision(sheet, None, at)), actor=actor, at=at)


def _take_from_bank(sheet: PracticeSheet, actor: Actor, at: datetime) -> None:
    sheet.state, sheet.contact = SheetState.WITHDRAWN, None
    sheet.save()
    sheet.copies.all().delete()
    record(events.SheetWithdrawn(**sheet.chain, why=hash_text(sheet.reason)), actor=actor, at=at)


def _refuse_twin(copy: PracticeCopy) -> None:
    if any(fold(str(one)) == fold(str(copy)) for one in copy.sheet.copies.filter(is_accepted=True).exclude(pk=copy.pk)):
        raise Refused("organisation", _("The sheet already counts this organisation in this state or municipality."))
