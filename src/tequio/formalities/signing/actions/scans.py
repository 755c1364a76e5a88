"""A scan is looked at before it signs anything; and what was noted on a sheet by mistake is put right."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import UTC, date, datetime

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.files import actions as files
from tequio.files.models import File
from tequio.files.queries import examine_first
from tequio.formalities.signing import events, policies, queries
from tequio.formalities.signing.actions.sheets import (
    _check_day,
    _choose_lines,
    _cite_sheet,
    _keep_scan,
    _lock_instrument,
    _review_scan,
    _settle_lines,
    _state_change,
    _write_lines,
)
from tequio.formalities.signing.models import Instrument, Signatory
from tequio.formalities.signing.vocab import NOTED, LineState
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.record.actions import audit


@examine_first
@transaction.atomic
def draft_scan(
    *,
    instrument: Instrument,
    upload: UploadedFile[bytes] | None,
    replaces: File | None = None,
    actor: Actor,
    at: datetime,
) -> Instrument:
    """Keep a scan for its keepers to look at, and erase the one that waited; without an `upload`, only that."""
    instrument = _lock_instrument(instrument.pk)
    require(policies.can_keep_instrument(actor, instrument))
    if upload:
        require(policies.can_bring_scan(actor, instrument, replaces))
    waiting, tenant = instrument.draft_scan, instrument.jurisdiction.urn
    instrument.draft_scan = _keep_scan(instrument, upload, None, actor, at) if upload else None
    instrument.save()
    if waiting:
        files.forget_file(file=waiting, tenant=tenant, actor=SYSTEM, at=at)
    audit(events.ScanDrafted(tenant=tenant, subject=instrument.urn, after={"waits": bool(upload)}), actor=actor, at=at)
    return instrument


@transaction.atomic
def take_scan(
    *,
    instrument: Instrument,
    seen: str,
    numbers: Collection[int],
    signed_on: date,
    shows_personal_data: bool,
    replaces: File | None = None,
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> Instrument:
    """Say which lines the scan that was `seen` bears. One that it `replaces` is taken down, for a public reason."""
    instrument = _lock_instrument(instrument.pk)
    require(policies.can_bring_scan(actor, instrument, replaces))
    if (scan := instrument.draft_scan) is None or scan.public_id != seen:
        raise Refused(None, _("Another scan was brought meanwhile. Open the page again, and look at it."))
    day, borne = _check_day(instrument, signed_on, at), list(instrument.signatories.filter(scan=replaces or 0))
    if replaces and not borne:
        raise Refused(None, _("That scan was taken down already."))
    noted = instrument.signatories.filter(order__in=numbers, state__in=(LineState.DECLINED, LineState.UNSIGNED))
    _review_scan(instrument, scan, shows_personal_data, actor, at)
    changed = [one for one in (*borne, *noted) if one.order not in numbers or one.signed_on != day]
    if replaces:
        _note_correction(instrument, changed, [replaces], reason, at)
        _clear_lines(borne)
    instrument.draft_scan, lines = None, _choose_lines(instrument, numbers)
    for line in lines:
        line.scan, line.signed_on = scan, day
    if replaces is None:
        _settle_lines(instrument, lines, LineState.SCAN, actor, at)
        return instrument
    _write_lines(instrument, lines, LineState.SCAN, actor, at)
    _end_correction(instrument, [one for one in borne if one.order not in numbers], [replaces], actor, at)
    return instrument


@transaction.atomic
def correct_sheet(
    *,
    instrument: Instrument,
    numbers: Collection[int] = (),
    scans: Collection[File] = (),
    reason: str,
    actor: Actor,
    at: datetime,
) -> Instrument:
    """Let the lines that were noted by mistake wait again, and those of some scans. A scan left bare is erased."""
    instrument = _lock_instrument(instrument.pk)
    require(policies.can_correct_sheet(actor, instrument))
    sheet = instrument.signatories.select_related("scan")
    lines = list(sheet.filter(Q(order__in=numbers) | Q(scan__in=scans)))
    if not lines:
        raise Refused("numbers", _("Tick a line, or a scan."))
    if any(one.state not in NOTED for one in lines):
        raise Refused("numbers", _("Only a signature on paper, or a note that somebody did not sign, comes off."))
    kept = {one.scan for one in sheet if one not in lines}
    removed = list(dict.fromkeys(one.scan for one in lines if one.scan and one.scan not in kept))
    _note_correction(instrument, lines, removed, reason, at)
    _clear_lines(lines)
    _write_lines(instrument, [], LineState.WAITING, actor, at)
    _end_correction(instrument, lines, removed, actor, at)
    return instrument


def _note_correction(
    instrument: Instrument, lines: Sequence[Signatory], removed: Sequence[File], reason: str, at: datetime
) -> None:
    told = [
        {"number": one.order, "title": str(one), "state": one.state, "reason": one.reason}
        | {"signed_on": one.signed_on.isoformat() if one.signed_on else ""}
        for one in lines
    ]
    hashes = [{"original": one.original_id, "public_copy": one.public_copy_id} for one in removed]
    moment = f"{at.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"
    instrument.corrections.append({"at": moment, "reason": take_reason(reason), "lines": told, "removed": hashes})


def _clear_lines(lines: Sequence[Signatory]) -> None:
    found = Signatory.objects.filter(pk__in=[one.pk for one in lines])
    found.update(state=LineState.WAITING, settled_at=None, noted_by=None, reason="", scan=None, signed_on=None)


def _end_correction(
    instrument: Instrument, lines: Sequence[Signatory], removed: Sequence[File], actor: Actor, at: datetime
) -> None:
    """State a correction, erase its scans, and tell whoever rested something on a signature that is gone."""
    fact = events.ScanRemoved if removed else events.SheetCorrected
    _state_change(instrument, fact(**_cite_sheet(instrument), lines=tuple(one.order for one in lines)), actor, at)
    for scan in removed:
        files.forget_file(file=scan, tenant=instrument.jurisdiction.urn, actor=SYSTEM, at=at)
    if any(one.is_signed for one in lines):
        queries.undoers.ask(instrument, at)
