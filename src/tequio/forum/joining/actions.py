"""Every change of calls to civil society, and of their register."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence import actions as correspondence
from tequio.formalities.correspondence import queries as letters
from tequio.formalities.correspondence.models import Letter, Unit
from tequio.forum.joining import events, policies, queries
from tequio.forum.joining.models import Appeal, Interest
from tequio.forum.models import Body
from tequio.forum.policies import can_keep_body
from tequio.jobs.actions import queue_letter
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Decision, Refused, no, require
from tequio.kit.text import tidy
from tequio.people.actions import Workflow
from tequio.record.actions import audit, record
from tequio.record.queries import entries_of
from tequio.web.letters import write_letter


class AppealWorkflow(Workflow[Appeal]):
    """The life of a call. It is withdrawn only while nobody has answered; after that it gets a last day."""

    model = Appeal
    drafted = deleted = events.AppealKept
    published, corrected, withdrawn = events.AppealPublished, events.AppealCorrected, events.AppealWithdrawn
    cites_revision = True

    def can_keep(self, actor: Actor, item: Appeal) -> Decision:
        return can_keep_body(actor, item.body)

    def can_withdraw(self, actor: Actor, item: Appeal) -> Decision:
        allowed = super().can_withdraw(actor, item)
        if allowed and item.interests.exists():
            return no(_("Somebody has answered it, so it stays: correct it, and give it a last day."))
        return allowed

    def lock(self, item: Appeal) -> Appeal:
        return lock_row(Appeal.objects.select_related("body__jurisdiction"), item.pk)

    def hash_words(self, item: Appeal) -> str:
        return queries.write_appeal(item)[1]

    def check_ready(self, item: Appeal, at: datetime) -> None:
        if not (allowed := policies.can_publish_appeal(SYSTEM, item)):
            raise Refused(None, allowed.reason)

    def check_unused(self, item: Appeal) -> None:
        """Spare the query: nobody answers a draft."""

    def build_event(self, kind: Any, item: Appeal, **more: Any) -> Any:
        return super().build_event(kind, item, what="deleted" if "before" in more else "drafted", **more)


WORKFLOW = AppealWorkflow()


@transaction.atomic
def draft_appeal(*, body: Body, values: Mapping[str, Any], actor: Actor, at: datetime) -> Appeal:
    """Write a call, private until it is published. `values` has title, text, and maybe legal_basis and closes_on."""
    require(can_keep_body(actor, body))
    appeal = Appeal(body=body)
    appeal.take_values(values)
    appeal.save()
    _leave_trace(appeal, appeal.urn, "drafted", actor, at)
    return appeal


@transaction.atomic
def express_interest(
    *, appeal: Appeal, values: Mapping[str, Any], language: str = "", actor: Actor, at: datetime
) -> Interest:
    """Keep what a group sent by the form, in private. The very same again changes nothing.

    `values` has applicant, signatories and email, and may have legal_basis, contact and message.
    """
    appeal = WORKFLOW.lock(appeal)
    require(policies.can_express_interest(appeal, at))
    said = _take_line(values) | {name: tidy(values.get(name, "")) for name in ("contact", "email", "message")}
    if same := appeal.interests.filter(**said).first():
        return same
    interest = appeal.interests.create(**said, language=language, dated_on=appeal.body.jurisdiction.day_of(at))
    _leave_trace(appeal, interest.urn, "expressed", actor, at)
    return interest


@transaction.atomic
def list_interest(*, interest: Interest, values: Mapping[str, Any], actor: Actor, at: datetime) -> Interest:
    """Enter in the register what came by the form, in the words of whoever keeps it. Once more changes nothing."""
    interest = _lock_interest(interest)
    require(policies.can_list_interest(actor, interest.appeal))
    if interest.is_listed:
        return interest
    return _enter_line(interest, values, actor, at)


@transaction.atomic
def register_interest(
    *, appeal: Appeal, letter: Letter, values: Mapping[str, Any], actor: Actor, at: datetime
) -> Interest:
    """Enter in the register what came by a letter, also after the last day; the letter stays as private as it is."""
    appeal = WORKFLOW.lock(appeal)
    require(policies.can_list_interest(actor, appeal))
    place = appeal.body.jurisdiction
    if not letters.offer_letters(actor, place).filter(pk=letter.pk).exists():
        raise Refused("letter", _("Choose another letter of the register."))
    if Interest.objects.filter(letter=letter).exists():
        raise Refused("letter", _("This letter is an expression of interest already."))
    interest = Interest(appeal=appeal, letter=letter, dated_on=letter.dated_on or place.day_of(at))
    basis = values.get("legal_basis") or letters.read_words(letter)["legal_basis"]
    return _enter_line(interest, {**values, "legal_basis": basis}, actor, at)


@transaction.atomic
def draft_answer(*, interest: Interest, unit: Unit, values: Mapping[str, Any], actor: Actor, at: datetime) -> Letter:
    """Write the draft of the letter that answers an expression of interest; it is answered once that is issued."""
    interest = _lock_interest(interest)
    require(can_keep_body(actor, interest.appeal.body))
    if interest.answer and not interest.answer.is_voided:
        raise Refused(None, _("Its answer was written already."))
    asked = letters.offer_letters(actor, interest.appeal.body.jurisdiction).filter(pk=interest.letter_id or 0).first()
    interest.answer = correspondence.draft_letter(unit=unit, values={**values, "answers": asked}, actor=actor, at=at)
    interest.save()
    _leave_trace(interest.appeal, interest.urn, "answer-drafted", actor, at)
    return interest.answer


@transaction.atomic
def mail_answer(*, interest: Interest, actor: Actor, at: datetime) -> None:
    """Send the words of its issued answer to whoever left an address, once."""
    interest = _lock_interest(interest)
    require(can_keep_body(actor, interest.appeal.body))
    answer, place = interest.answer, interest.appeal.body.jurisdiction
    if not (answer and answer.folio_id and interest.email) or answer.is_voided or interest.mailed_id == answer.pk:
        return
    told = {"interest": interest, "letter": answer}
    queue_letter(
        write_letter(
            to=interest.email,
            template="forum/joining/mail/answer",
            context=told,
            language=interest.language,
            place=place,
        )
    )
    interest.mailed = answer
    interest.save()
    _leave_trace(interest.appeal, interest.urn, "answer-mailed", actor, at)


@transaction.atomic
def erase_contact(*, interest: Interest, actor: Actor, at: datetime) -> None:
    """Erase the name, the address and the message of whoever sent the form; its line of the register stays."""
    interest = _lock_interest(interest)
    require(can_keep_body(actor, interest.appeal.body))
    interest.contact = interest.email = interest.message = ""
    interest.save()
    _leave_trace(interest.appeal, interest.urn, "contact-erased", actor, at)


@transaction.atomic
def remove_interest(*, interest: Interest, actor: Actor, at: datetime) -> None:
    """Erase an expression of interest whole. Its letters stay in their register."""
    interest = _lock_interest(interest)
    require(can_keep_body(actor, interest.appeal.body))
    interest.delete()
    is_stated = entries_of(interest.urn).filter(type=events.InterestRemoved.name).exists()  # after a restore
    if interest.is_listed and not is_stated:
        record(
            events.InterestRemoved(tenant=interest.appeal.body.jurisdiction.urn, subject=interest.urn),
            actor=actor,
            at=at,
        )
    else:
        _leave_trace(interest.appeal, interest.urn, "erased", actor, at)


def _lock_interest(interest: Interest) -> Interest:
    found = Interest.objects.select_related("appeal__body__jurisdiction", "answer")
    return lock_row(found, interest.pk)


def _leave_trace(appeal: Appeal, subject: str, what: str, actor: Actor, at: datetime) -> None:
    audit(events.AppealKept(tenant=appeal.body.jurisdiction.urn, subject=subject, what=what), actor=actor, at=at)


def _take_line(values: Mapping[str, Any]) -> dict[str, Any]:
    if not (applicant := " ".join(tidy(values["applicant"]).split())):
        raise Refused("applicant", _("Write something here."))
    return {
        "applicant": applicant,
        "signatories": values["signatories"],
        "legal_basis": tidy(values.get("legal_basis", "")),
    }


def _enter_line(interest: Interest, values: Mapping[str, Any], actor: Actor, at: datetime) -> Interest:
    for name, value in _take_line(values).items():
        if isinstance(value, str) and letters.cut_private(value) != value:
            raise Refused(
                name, _("This is published: take out the email address, telephone number or personal ID number.")
            )
        setattr(interest, name, value)
    interest.is_listed = True
    interest.save()
    place, text = interest.appeal.body.jurisdiction.urn, queries.write_interest(interest)[1]
    record(events.InterestListed(tenant=place, subject=interest.urn, text=text), actor=actor, at=at)
    return interest
