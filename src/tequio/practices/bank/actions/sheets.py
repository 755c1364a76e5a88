"""What changes a sheet, or its copies. Each locks its sheet first."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.row import has_changes
from tequio.kit.text import fold
from tequio.people import actions as people
from tequio.people.actions import Workflow
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_act_in, can_erase_entry
from tequio.people.queries import Officer, account_of
from tequio.practices.applications.models import Application
from tequio.practices.bank import events, policies, queries
from tequio.practices.bank.actions._filling import fill_sheet, refuse_second_sheet, take_address, take_text
from tequio.practices.bank.models import PracticeCopy, PracticeSheet
from tequio.practices.bank.vocab import HEADINGS, LONGEST_COPY, MOST_WAITING, TEXTS, PracticeKind, SheetState
from tequio.practices.checks import take_words
from tequio.record.actions import audit, record


class SheetWorkflow(Workflow[PracticeSheet]):
    """The life of a sheet. What its applicant withdrew, or what was erased, never comes back."""

    model = PracticeSheet
    drafted, deleted = events.SheetDrafted, events.SheetDeleted
    published, corrected, withdrawn = events.SheetPublished, events.SheetCorrected, events.SheetWithdrawn

    def can_keep(self, actor: Actor, item: PracticeSheet) -> Decision:
        return policies.can_keep_sheet(actor, item)

    def can_withdraw(self, actor: Actor, item: PracticeSheet) -> Decision:
        return policies.can_withdraw_sheet(actor, item)

    def can_restore(self, actor: Actor, item: PracticeSheet) -> Decision:
        is_final = item.is_withdrawn and (item.is_erased or not item.reason)
        return item.is_changeable if is_final else super().can_restore(actor, item)

    def asks_reason(self, actor: Actor, item: PracticeSheet) -> bool:
        return bool(self.can_keep(actor, item))

    def fill(self, item: PracticeSheet, values: Mapping[str, Any], at: datetime) -> None:
        fill_sheet(item, values)
        item.changed_on = item.jurisdiction.day_of(at)

    def hash_words(self, item: PracticeSheet) -> str:
        return queries.write_text(item)[1]

    def check_return(self, item: PracticeSheet, at: datetime) -> None:
        refuse_second_sheet(item)

    def list_warnings(self, item: PracticeSheet, step: str) -> Iterable[Any]:
        if step == "withdraw" and (n := item.copies.filter(is_accepted=False).count()):
            yield ngettext(
                "%(n)s report of a copy that nobody read is erased.",
                "%(n)s reports of copies that nobody read are erased.",
                n,
            ) % {"n": n}
        if step == "restore":
            yield _("Nobody receives its messages until somebody chooses to.")

    def prepare(self, item: PracticeSheet, step: str, actor: Actor, at: datetime) -> None:
        """Let a withdrawn sheet lose its contact and the copies that wait; if it cannot come back, all of them."""
        if step == "withdraw":
            item.contact = None
            (item.copies.filter(is_accepted=False) if item.reason else item.copies.all()).delete()
        else:
            item.revision, item.changed_on = item.revision + 1, item.jurisdiction.day_of(at)


WORKFLOW = SheetWorkflow()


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
    audit(events.SheetDrafted(**sheet.envelope, after={"title": sheet.title}), actor=actor, at=at)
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
    sheet.state, sheet.changed_on = SheetState.PUBLISHED, call.jurisdiction.day_of(at)
    sheet.save()
    record(WORKFLOW.build_event(events.SheetPublished, sheet), actor=actor, at=at)
    return sheet


@transaction.atomic
def change_award(
    *, sheet: PracticeSheet, award: str, prize: int | None, reason: str, actor: Actor, at: datetime
) -> None:
    """Give a sheet what an addendum to its ruling gave it. The same again changes nothing."""
    sheet = WORKFLOW.lock(sheet)
    require(policies.can_change_award(actor, sheet))
    if (sheet.award, sheet.prize) == (award, prize):
        return
    sheet.award, sheet.prize, sheet.changed_on = award, prize, sheet.jurisdiction.day_of(at)
    if sheet.stands:
        WORKFLOW.save_revision(sheet, reason, None, actor, at)
    else:  # it may be published again
        sheet.save()
        audit(events.SheetDrafted(**sheet.envelope), actor=actor, at=at)


@transaction.atomic
def translate_sheet(
    *, sheet: PracticeSheet, values: Mapping[str, str], revision: int | None = None, actor: Actor, at: datetime
) -> PracticeSheet:
    """Keep the English of a sheet, whole or in part, in place of what it had."""
    sheet = WORKFLOW.lock(sheet)
    require(WORKFLOW.can_change(actor, sheet))
    written = {name: take_text(name, values.get(name, "")) for name in TEXTS[sheet.kind] if getattr(sheet, name)}
    sheet.english, sheet.outdated = {name: words for name, words in written.items() if words}, {}
    if not has_changes(sheet):
        return sheet
    sheet.check_revision(revision)
    sheet.revision, sheet.changed_on = sheet.revision + 1, sheet.jurisdiction.day_of(at)
    sheet.save()
    if sheet.is_public:
        record(WORKFLOW.build_event(events.SheetTranslated, sheet), actor=actor, at=at)
    else:
        audit(events.SheetDrafted(**sheet.envelope, after={"title": sheet.title}), actor=actor, at=at)
    return sheet


@transaction.atomic
def erase_sheet(*, sheet: PracticeSheet, actor: Actor, at: datetime) -> None:
    """Withdraw a sheet and erase its words, because those of its application are erased."""
    sheet = WORKFLOW.lock(sheet)
    require(can_erase_entry(actor, sheet.jurisdiction))
    for name in (*HEADINGS, "author", "link"):
        setattr(sheet, name, "")
    sheet.title, sheet.english, sheet.outdated = sheet.public_id, {}, {}
    sheet.reason = str(_("The personal data of this application were erased."))
    sheet.state, sheet.contact = SheetState.WITHDRAWN, None
    sheet.save()
    sheet.copies.all().delete()
    record(WORKFLOW.build_event(events.SheetWithdrawn, sheet), actor=actor, at=at)


@transaction.atomic
def choose_contact(*, sheet: PracticeSheet, is_contact: bool, actor: Actor, at: datetime) -> PracticeSheet:
    """Receive the messages of a sheet in place of whoever did, or let nobody receive them."""
    sheet = WORKFLOW.lock(sheet)
    require(policies.can_choose_contact(actor, sheet))
    sheet.contact = account_of(actor) if is_contact else None
    sheet.save()
    audit(events.SheetContactChosen(**sheet.envelope, after={"is_contact": is_contact}), actor=actor, at=at)
    return sheet


@transaction.atomic
def ask_about_sheet(*, sheet: PracticeSheet, sender: str, text: str, actor: Actor, at: datetime) -> None:
    """Write to whoever carried out a practice. Neither side learns the other's address."""
    sheet = WORKFLOW.lock(sheet)
    require(policies.can_ask_about(actor, sheet))
    to: dict[str, Any] = {"account": sheet.contact, "about": sheet.title, "jurisdiction": sheet.jurisdiction}
    people.write_to_account(**to, sender=sender, text=text, actor=actor, at=at)
    audit(events.SheetAsked(**sheet.envelope), actor=actor, at=at)


@transaction.atomic
def tell_copy(
    *, sheet: PracticeSheet, organisation: str, place: str, text: str, url: str = "", actor: Actor, at: datetime
) -> PracticeCopy:
    """Say that an organisation repeated a practice. Anybody may; it waits until somebody accepts it."""
    sheet = WORKFLOW.lock(sheet)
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
    audit(events.CopyTold(**sheet.envelope), actor=actor, at=at)
    return copy


@transaction.atomic
def accept_copy(*, copy: PracticeCopy, actor: Actor, at: datetime) -> None:
    """Publish a copy on its sheet, and count it. Once more changes nothing."""
    sheet = WORKFLOW.lock(copy.sheet)
    require(policies.can_accept_copy(actor, copy))
    _refuse_twin(copy)
    if not sheet.copies.filter(pk=copy.pk, is_accepted=False).update(is_accepted=True, sender=None):
        return
    record(WORKFLOW.build_event(events.CopyAccepted, sheet), actor=actor, at=at)


@transaction.atomic
def erase_copy(*, copy: PracticeCopy, actor: Actor, at: datetime) -> None:
    """Erase a copy; the record tells of it if it was public."""
    sheet = WORKFLOW.lock(copy.sheet)
    require(policies.can_keep_copies(actor, sheet))
    if not (found := sheet.copies.filter(pk=copy.pk).first()):
        return
    found.delete()
    if found.is_accepted:
        record(WORKFLOW.build_event(events.CopyRemoved, sheet), actor=actor, at=at)
    else:
        audit(events.CopyDiscarded(**sheet.envelope), actor=actor, at=at)


def _refuse_twin(copy: PracticeCopy) -> None:
    if any(fold(str(one)) == fold(str(copy)) for one in copy.sheet.copies.filter(is_accepted=True).exclude(pk=copy.pk)):
        raise Refused("organisation", _("The sheet already counts this organisation in this state or municipality."))
