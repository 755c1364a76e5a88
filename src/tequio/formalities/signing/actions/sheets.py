"""A sheet, from its freezing to its last line. Each action locks the instrument first, so that signers take turns."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict
from datetime import UTC, date, datetime
from typing import Any

from allauth.mfa.models import Authenticator
from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.files import actions as files
from tequio.files.models import Blob, File
from tequio.files.queries import examine_first, open_incoming
from tequio.files.vocab import CREDIT_LENGTH, TITLE_LENGTH, Licence
from tequio.formalities.signing import events, policies, queries, signer
from tequio.formalities.signing.models import Instrument, Signatory
from tequio.formalities.signing.vocab import (
    FRESH_FOR,
    LONGEST_LINE,
    LONGEST_NAME,
    LONGEST_TITLE,
    MOST_LINES,
    InstrumentState,
    LineState,
)
from tequio.kit.actor import Actor
from tequio.kit.event import Fact
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people.models import Jurisdiction, Office
from tequio.people.queries import Officer, Visitor, account_of
from tequio.record.actions import audit, record

_PDF = "application/pdf"


@transaction.atomic
def freeze_instrument(
    *,
    jurisdiction: Jurisdiction,
    about: str,
    title: str,
    pdf: bytes,
    signatories: Sequence[Mapping[str, Any]],
    is_public: bool = True,
    is_final: bool = False,
    actor: Actor,
    at: datetime,
) -> Instrument:
    """Keep a PDF byte for byte, and put it to those who sign it.

    The PDF is one that a room made or cleaned itself. Each signatory has a title and, where known, an institution (in
    words), a name, and an office or an account. Raises Refused without any, or if the bytes are no PDF.
    """
    require(policies.can_freeze_instrument(actor, jurisdiction))
    if not pdf.startswith(b"%PDF-"):
        raise Refused(None, _("Only a PDF can be sent for signature."))
    if not 0 < len(signatories) <= MOST_LINES:
        raise Refused(None, _("A signature sheet has from 1 to %(most)s lines.") % {"most": MOST_LINES})
    instrument = Instrument(jurisdiction=jurisdiction, about=about, title=tidy(title)[:LONGEST_TITLE], frozen_at=at)
    lines = [_make_line(instrument, order, one) for order, one in enumerate(signatories, start=1)]
    instrument.pdf, instrument.keeper, instrument.is_public = _keep_pdf(pdf, actor, at), _office_of(actor), is_public
    instrument.is_final = is_final
    instrument.save()
    Signatory.objects.bulk_create(lines)
    if is_public:
        record(events.InstrumentFrozen(**_cite_sheet(instrument), lines=len(lines)), actor=actor, at=at)
    else:
        trace = events.InstrumentPrepared(tenant=jurisdiction.urn, subject=instrument.urn, after={"about": about})
        audit(trace, actor=actor, at=at)
    return instrument


@transaction.atomic
def void_instrument(*, instrument: Instrument, reason: str, actor: Actor, at: datetime) -> Instrument:
    """Take a document back before its signing ends; its page stays, with the reason. Once more changes nothing."""
    instrument = _lock_instrument(instrument.pk)
    require(policies.can_keep_instrument(actor, instrument))
    if instrument.state == InstrumentState.VOID:
        return instrument
    require(policies.can_void_instrument(actor, instrument))
    instrument.state, instrument.voided_at, instrument.reason = InstrumentState.VOID, at, take_reason(reason)
    instrument.save()
    _state_change(instrument, events.InstrumentVoided(**_cite_sheet(instrument)), actor, at)
    return instrument


@transaction.atomic
def publish_instrument(*, instrument: Instrument, actor: Actor, at: datetime) -> Instrument:
    """Let everybody see a document that was signed in private, with its sheet. Once more changes nothing."""
    instrument = _lock_instrument(instrument.pk)
    require(policies.can_keep_instrument(actor, instrument))
    if instrument.is_public:
        return instrument
    instrument.is_public = True
    instrument.save()
    record(events.InstrumentPublished(**_cite_sheet(instrument)), actor=actor, at=at)
    return instrument


@transaction.atomic
def sign_in_platform(
    *, signatory: Signatory, sha256: str, factor: Authenticator, actor: Actor, at: datetime
) -> Signatory:
    """Sign a line over the SHA-256 that its holder was shown.

    `factor` is the second step that she has just passed. The form tries it, outside this transaction: a refusal here
    must not give back a try, nor a code that was used.
    """
    line = _lock_line(signatory)
    require(policies.can_sign_line(actor, line))
    _check_shown(line, sha256)
    if line.name and queries.took_over(actor, line):
        raise Refused(None, _("This line belongs to %(name)s, who held your role before you.") % {"name": line.name})
    if factor.user != account_of(actor) or factor.last_used_at is None or factor.last_used_at < at - FRESH_FOR:
        raise Refused(None, _("Do the two-step verification again, then sign straight away."))
    _settle_lines(line.instrument, [line], LineState.PLATFORM, actor, at)
    return line


@transaction.atomic
def sign_with_key(
    *, signatory: Signatory, sha256: str, credential: signer.Credential, actor: Actor, at: datetime
) -> Signatory:
    """Sign a line inside the PDF (PAdES), after those who did so before. Nothing of the key is kept."""
    line = _lock_line(signatory)
    require(policies.can_sign_line(actor, line))
    _check_shown(line, sha256)
    before = queries.read_pdf(line.instrument.latest)
    _take_edition(line, before, signer.add_signature(before, credential, number=line.order, title=str(line)), actor, at)
    _settle_lines(line.instrument, [line], LineState.PADES, actor, at)
    return line


@transaction.atomic
def take_signed_pdf(*, signatory: Signatory, pdf: bytes, actor: Actor, at: datetime) -> Signatory:
    """Take for a line the PDF that was signed elsewhere: the same bytes and one valid signature, or it is Refused."""
    line = _lock_line(signatory)
    require(policies.can_settle_line(actor, line))
    before = queries.read_pdf(line.instrument.latest)
    if not pdf.startswith(before) and pdf.startswith(queries.read_pdf(line.instrument.pdf)):
        raise Refused("upload", _("Somebody else signed since this PDF was downloaded. Download it again and sign it."))
    _take_edition(line, before, pdf, actor, at)
    _settle_lines(line.instrument, [line], LineState.PADES, actor, at)
    return line


@examine_first
@transaction.atomic
def add_scan(
    *,
    instrument: Instrument,
    upload: UploadedFile[bytes],
    numbers: Collection[int],
    signed_on: date | None = None,
    shows_personal_data: bool | None = None,
    actor: Actor,
    at: datetime,
) -> Instrument:
    """Keep a scan of signatures on paper, for the lines that it bears; `signed_on` is today unless told.

    It is private until whoever keeps the sheet says, here or on seeing it, that it shows no personal data.
    """
    instrument = _lock_instrument(instrument.pk)
    require(policies.can_keep_sheet(actor, instrument))
    lines, day = _choose_lines(instrument, numbers), _check_day(instrument, signed_on, at)
    scan = _keep_scan(instrument, upload, day, actor, at)
    for line in lines:
        line.scan, line.signed_on = scan, day
    _settle_lines(instrument, lines, LineState.SCAN, actor, at)
    if shows_personal_data is not None:
        _review_scan(instrument, scan, shows_personal_data, actor, at)
    return instrument


@transaction.atomic
def note_unsigned(*, signatory: Signatory, reason: str, actor: Actor, at: datetime) -> Signatory:
    """Say why a line stays without its signature: its holder declines, or whoever keeps the sheet notes it."""
    line = _lock_line(signatory)
    require(policies.can_settle_line(actor, line))
    if line.state != LineState.WAITING:
        raise Refused(None, _("The sheet says already why this line is not signed."))
    how = LineState.DECLINED if queries.holds_line(actor, line) else LineState.UNSIGNED
    _settle_lines(line.instrument, [line], how, actor, at, take_reason(reason))
    return line


def _choose_lines(instrument: Instrument, numbers: Collection[int]) -> list[Signatory]:
    lines = list(instrument.signatories.filter(order__in=numbers))
    if not lines or len(lines) != len(set(numbers)) or any(one.is_signed for one in lines):
        raise Refused("numbers", _("Choose the lines that this scan bears, among those that are not signed yet."))
    return lines


def _check_day(instrument: Instrument, signed_on: date | None, at: datetime) -> date:
    place = instrument.jurisdiction
    if signed_on and not place.day_of(instrument.frozen_at) <= signed_on <= place.day_of(at):
        raise Refused("signed_on", _("Choose a day between the day it was sent for signature and today."))
    return signed_on or place.day_of(at)


def _keep_scan(
    instrument: Instrument, upload: UploadedFile[bytes], day: date | None, actor: Actor, at: datetime
) -> File:
    scan = files.keep_file(
        upload=upload,
        title=(_("Signatures on paper: %(title)s") % {"title": instrument.title})[:TITLE_LENGTH],
        credit=instrument.jurisdiction.name[:CREDIT_LENGTH],
        licence=Licence.OFFICIAL_TEXT,
        dated_on=day,
        is_scan=True,
        tenant=instrument.jurisdiction.urn,
        actor=actor,
        at=at,
    )
    if not scan.is_picture and scan.original.media_type != _PDF:
        raise Refused("upload", _("A scan is a PDF or a picture."))
    return scan


def _review_scan(instrument: Instrument, scan: File, is_personal: bool, actor: Actor, at: datetime) -> None:
    tenant = instrument.jurisdiction.urn
    files.review_scans(file=scan, shows_personal_data=is_personal, tenant=tenant, actor=actor, at=at)


def _office_of(actor: Actor) -> Office | None:
    return actor.office if isinstance(actor, Officer) else None


def _make_line(instrument: Instrument, order: int, told: Mapping[str, Any]) -> Signatory:
    limits = {"title": LONGEST_LINE, "institution": LONGEST_LINE, "name": LONGEST_NAME}
    words = {name: tidy(str(told.get(name) or ""))[:most] for name, most in limits.items()}
    if not words["title"]:
        raise Refused(None, _("Each line of a signature sheet names a post."))
    return Signatory(
        instrument=instrument, order=order, office=told.get("office"), account=told.get("account"), **words
    )


def _lock_instrument(pk: int) -> Instrument:
    # Without joins: after waiting for a lock, PostgreSQL would join the new row to what it read before.
    return lock_row(Instrument.objects, pk)


def _lock_line(line: Signatory) -> Signatory:
    return reload_row(_lock_instrument(line.instrument_id).signatories, line.pk)


def _check_shown(line: Signatory, sha256: str) -> None:
    if sha256 != line.instrument.sha256:
        raise Refused(None, _("This is not the document that you were shown. Open its page again, and read it."))


def _keep_pdf(pdf: bytes, actor: Actor, at: datetime) -> Blob:
    with open_incoming() as incoming:
        incoming.write(pdf)
        incoming.settle()
        return files.keep_bytes(path=incoming.path, sha256=incoming.sha256, media_type=_PDF, actor=actor, at=at)


def _take_edition(line: Signatory, before: bytes, after: bytes, actor: Actor, at: datetime) -> None:
    """Check the signature that was added to a PDF, wherever it was made, and let the next one follow it."""
    line.certificate = asdict(signer.check_signature(before, after, at=at))
    line.edition = line.instrument.signed = _keep_pdf(after, actor, at)


def _settle_lines(
    instrument: Instrument, lines: Sequence[Signatory], how: str, actor: Actor, at: datetime, reason: str = ""
) -> None:
    """Write what became of some lines, end the signing with the last one, and state it."""
    is_complete = _write_lines(instrument, lines, how, actor, at, reason)
    numbers = tuple(one.order for one in lines)
    fact = events.LinesSettled(**_cite_sheet(instrument), lines=numbers, how=how, is_complete=is_complete)
    # Whoever signs with an account does not do it for an office that they may also hold.
    is_personal = all(one.account_id and not one.noted_by for one in lines) and account_of(actor)
    _state_change(instrument, fact, Visitor() if is_personal else actor, at)


def _write_lines(
    instrument: Instrument, lines: Sequence[Signatory], how: str, actor: Actor, at: datetime, reason: str = ""
) -> bool:
    """Write what became of some lines, and tell whether the signing has ended."""
    for line in lines:
        line.state, line.settled_at, line.reason = how, at.astimezone(UTC), reason
        line.noted_by = None if how != LineState.SCAN and queries.holds_line(actor, line) else _office_of(actor)
        line.save()
    sheet = list(instrument.signatories.all())
    is_complete = all(one.state != LineState.WAITING for one in sheet) and any(one.is_signed for one in sheet)
    instrument.state = InstrumentState.COMPLETE if is_complete else InstrumentState.OPEN
    instrument.completed_at = (instrument.completed_at or at) if is_complete else None
    instrument.save()
    if is_complete:
        queries.closers.ask(instrument)
    return is_complete


def _cite_sheet(instrument: Instrument) -> dict[str, Any]:
    named = {"tenant": instrument.jurisdiction.urn, "subject": instrument.urn}
    return named | {"sha256": instrument.sha256, "text": queries.write_text(instrument)[1]}


def _state_change(instrument: Instrument, fact: Fact, actor: Actor, at: datetime) -> None:
    if instrument.is_public:
        record(fact, actor=actor, at=at)
    else:
        told = {"what": fact.name, **fact.data()}
        audit(events.SheetChanged(tenant=fact.tenant, subject=fact.subject, after=told), actor=actor, at=at)
