"""Every change of applications. An applicant stands in the record as a visitor, whatever office she holds."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.db.models import Max
from django.utils.translation import gettext_lazy as _

from tequio.evidence.checks import check_address
from tequio.files import actions as files
from tequio.files.queries import examine_first
from tequio.files.vocab import Licence
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.people.actions import erase_entry
from tequio.people.policies import can_erase_entry
from tequio.people.queries import Visitor, account_of
from tequio.practices.applications import checks, events, policies, queries
from tequio.practices.applications.models import Application, Attachment
from tequio.practices.applications.vocab import (
    MOST_APPLICATIONS,
    MOST_ATTACHMENTS,
    SENT,
    TEXTS,
    WRITTEN,
    ApplicationState,
    AttachmentKind,
)
from tequio.practices.models import Call
from tequio.practices.queries import lock_call
from tequio.practices.vocab import LONGEST_LINE
from tequio.record.actions import audit, record
from tequio.record.queries import entries_of, withheld_in
from tequio.record.vocab import Basis


@transaction.atomic
def draft_application(*, call: Call, values: Mapping[str, Any], actor: Actor, at: datetime) -> Application:
    """Begin an application with some of vocab.WRITTEN. A draft needs only its title, and may pass every limit."""
    call = lock_call(call)
    require(policies.can_apply(actor, call, at))
    application = Application(call=call, account=account_of(actor))
    if call.applications.filter(account=application.account).count() >= MOST_APPLICATIONS:
        raise Refused(
            None, _("One account writes at most %(most)s applications to a call.") % {"most": MOST_APPLICATIONS}
        )
    _fill_application(application, values)
    application.save()
    audit(events.ApplicationDrafted(**_name_application(application)), actor=Visitor(), at=at)
    return application


@transaction.atomic
def change_application(
    *, application: Application, values: Mapping[str, Any], revision: int | None = None, actor: Actor, at: datetime
) -> Application:
    """Change an application that is not sent. Raises Refused if it was saved elsewhere since `revision`."""
    application = _lock_application(application)
    require(policies.can_write_application(actor, application, at))
    before = [getattr(application, name) for name in WRITTEN]
    _fill_application(application, values)
    if before == [getattr(application, name) for name in WRITTEN]:
        return application
    if revision not in (None, application.revision):
        raise Refused(None, _("You saved this in another window meanwhile. Save again to keep what is written here."))
    application.revision += 1
    application.save()
    audit(events.ApplicationDrafted(**_name_application(application)), actor=Visitor(), at=at)
    return application


@examine_first
@transaction.atomic
def attach_evidence(
    *,
    application: Application,
    kind: str,
    title: str,
    url: str = "",
    upload: UploadedFile[bytes] | None = None,
    has_consent: bool,
    actor: Actor,
    at: datetime,
) -> Attachment:
    """Add a file or an address to an application that is not sent."""
    application = _lock_application(application)
    require(policies.can_write_application(actor, application, at))
    piece = Attachment(application=application, kind=kind, title=tidy(title), url=url.strip(), consented_at=at)
    if application.attachments.count() >= MOST_ATTACHMENTS:
        raise Refused(
            None,
            _("You can add up to %(most)s items of evidence. Link to a folder with the rest.")
            % {"most": MOST_ATTACHMENTS},
        )
    if kind not in AttachmentKind.values:
        raise Refused("kind", _("Choose what kind of evidence it is."))
    if not 0 < len(piece.title) <= LONGEST_LINE:
        raise Refused("title", _("Say in one sentence what it shows."))
    if not has_consent:
        raise Refused(
            "has_consent", _("Before you hand in the evidence, get permission from anyone who appears in it.")
        )
    if (upload is None) == (not piece.url):
        raise Refused("upload", _("Hand in either a file or a link, but not both."))
    if upload is None:
        check_address(piece.url)
    else:
        piece.file = files.keep_file(
            upload=upload,
            title=piece.title,
            credit=application.public_id,
            licence=Licence.RESERVED,
            dated_on=None,
            tenant=application.call.jurisdiction.urn,
            actor=SYSTEM,
            at=at,
        )
    piece.save()
    audit(events.ApplicationDrafted(**_name_application(application)), actor=Visitor(), at=at)
    return piece


@transaction.atomic
def remove_evidence(*, attachment: Attachment, actor: Actor, at: datetime) -> None:
    """Take a piece of evidence out of an application that is not sent; its file is erased."""
    application = _lock_application(attachment.application)
    require(policies.can_write_application(actor, application, at))
    _drop_evidence(application, at, pk=attachment.pk)
    audit(events.ApplicationDrafted(**_name_application(application)), actor=Visitor(), at=at)


@transaction.atomic
def submit_application(*, application: Application, actor: Actor, at: datetime) -> Application:
    """Send an application: it gets its folio, and the record its salted digest. Once more changes nothing.

    Raises Denied after the closing, and Refused with the first point of the checklist that it does not meet.
    """
    application = _lock_application(application)
    require(policies.is_applicant(actor, application))
    if application.state in SENT:
        return application
    require(policies.can_write_application(actor, application, at))
    call = application.call
    for point in checks.check_application(application, call.on_its_clock(at).date()):
        if point.fault:
            raise Refused(point.field, f"{point.asked} {point.fault}")
    application.number = application.number or call.applications.aggregate(last=Max("number", default=0))["last"] + 1
    application.state, application.submitted_at, application.reason = ApplicationState.SUBMITTED, at, ""
    application.affiliations = queries.find_affiliations(application)
    sealed = {"text": queries.write_sealed(application), "name": application.applicant}
    fact = events.ApplicationSubmitted(
        **_name_application(application), call=call.urn, folio=application.folio, withheld=sealed
    )
    application.fact = record(fact, actor=Visitor(), at=at).event_id
    application.save()
    return application


@transaction.atomic
def withdraw_application(*, application: Application, actor: Actor, at: datetime) -> Application:
    """Take an application back. While the call is open it may be changed and sent again, under the same folio."""
    application = _lock_application(application)
    require(policies.can_withdraw_application(actor, application))
    application.state = ApplicationState.WITHDRAWN
    application.save()
    fact = events.ApplicationWithdrawn(**_name_application(application), folio=application.folio)
    record(fact, actor=Visitor(), at=at)
    return application


@transaction.atomic
def decide_admission(
    *, application: Application, is_admitted: bool, reason: str, seen: str = "", actor: Actor, at: datetime
) -> Application:
    """Admit an application or not, with a reason for its applicant. The same again changes nothing.

    `seen` is the `fact` of the version that was read. Raises Refused if another one was sent since.
    """
    application = _lock_application(application)
    require(policies.can_decide_admission(actor, application))
    actor = queries.find_deputy(application, actor) or actor
    state = ApplicationState.ADMITTED if is_admitted else ApplicationState.REJECTED
    if not (reason := tidy(reason)):
        raise Refused("reason", _("Give the reason: the applicant will read it."))
    if seen not in ("", str(application.fact)):
        raise Refused(None, _("It was sent again meanwhile: go back and read it before you decide."))
    if is_admitted and (application.erased_at or queries.find_altered(Application.objects.filter(pk=application.pk))):
        raise Refused(None, _("This is not the text that was sent: it does not match the public record."))
    if (application.state, application.reason) == (state, reason):
        return application
    application.state, application.reason = state, reason
    application.save()
    kind = events.ApplicationAdmitted if is_admitted else events.ApplicationRejected
    fact = kind(**_name_application(application), folio=application.folio, withheld={"reason": reason})
    record(fact, actor=actor, at=at)
    return application


@transaction.atomic
def erase_application(*, application: Application, is_asked: bool = False, actor: Actor, at: datetime) -> None:
    """Erase an application, but for its folio. One that was admitted keeps its words, unless erasure `is_asked`."""
    application = _lock_application(application)
    require(policies.can_erase_application(actor, application))
    _drop_evidence(application, at)
    keeps_words = application.state == ApplicationState.ADMITTED and not is_asked
    application.contact, application.erased_at, application.is_expired = "", at, True
    if not (keeps_words and application.allows_bank):  # the bank passes messages on to its account
        application.account, application.affiliations = None, []
    application.save()
    if application.number is None:
        application.delete()
    elif not keeps_words:
        basis = Basis.ENDED if actor == SYSTEM and not is_asked else Basis.ASKED
        for entry in filter(withheld_in, entries_of(application.urn)):
            erase_entry(event_id=entry.event_id, basis=basis, actor=SYSTEM, at=at)
    audit(events.ApplicationErased(**_name_application(application)), actor=SYSTEM, at=at)


@transaction.atomic
def erase_contact(*, application: Application, actor: Actor, at: datetime) -> None:
    """Erase whom an application names as its contact, and nothing else of it."""
    application = _lock_application(application)
    require(can_erase_entry(actor, application.call.jurisdiction))
    application.contact, application.revision = "", application.revision + 1
    application.save()
    audit(events.ApplicationErased(**_name_application(application)), actor=actor, at=at)


@transaction.atomic
def erase_copies(*, application: Application, names: Collection[str], actor: Actor, at: datetime) -> list[str]:
    """Erase from an application what one of its entries loses, and return the names of what it still had."""
    application = _lock_application(application)
    require(can_erase_entry(actor, application.call.jurisdiction))
    columns = {"name": ("applicant", "contact"), "text": TEXTS, "reason": ("reason",)}
    had = [name for name in names if any(getattr(application, one) for one in columns.get(name, ()))]
    if not had:
        return had
    queries.erasers.ask(application, had, at)
    for column in (one for name in had for one in columns[name]):
        setattr(application, column, "")
    if "text" in had:
        _drop_evidence(application, at)
        application.erased_at = at
    application.save()
    audit(events.ApplicationErased(**_name_application(application)), actor=actor, at=at)
    return had


def _lock_application(application: Application) -> Application:
    """Read it again under the lock of its call, which folios and the jury's round take too."""
    call = lock_call(application.call)
    found = reload_row(Application.objects.select_related("institution"), application.pk)
    found.call = call
    return found


def _name_application(application: Application) -> dict[str, Any]:
    return {"tenant": application.call.jurisdiction.urn, "subject": application.urn}


def _fill_application(application: Application, values: Mapping[str, Any]) -> None:
    for name in values.keys() & set(WRITTEN):
        setattr(application, name, tidy(values[name]) if isinstance(values[name], str) else values[name])
    if not application.title:
        raise Refused("title", _("Write something here."))
    if application.institution and application.institution.jurisdiction_id != application.call.jurisdiction_id:
        raise Refused("institution", _("Choose an institution from this government's directory."))


def _drop_evidence(application: Application, at: datetime, **which: int) -> None:
    for piece in application.attachments.filter(**which).select_related("file"):
        piece.delete()
        if piece.file:
            hashes = {piece.file.original_id, piece.file.public_copy_id}
            files.forget_file(file=piece.file, tenant=application.call.jurisdiction.urn, actor=SYSTEM, at=at)
            files.drop_bytes(hashes=hashes, actor=SYSTEM, at=at)
