"""Who may freeze, sign and void; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.files.models import File
from tequio.formalities.signing import queries
from tequio.formalities.signing.models import Instrument, Signatory
from tequio.formalities.signing.vocab import NOTED, InstrumentState
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_act_in

_CLOSED = {
    InstrumentState.COMPLETE.value: _("Signing has ended: the signature sheet can no longer be changed."),
    InstrumentState.VOID.value: _("This document was voided: it can no longer be signed."),
}


def can_freeze_instrument(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Any office of the place, and the installation; each room above asks its own, narrower, question first."""
    return YES if isinstance(actor, System) else can_act_in(actor, jurisdiction)


def can_keep_instrument(actor: Actor, instrument: Instrument) -> Decision:
    """Look after it: whoever keeps it."""
    return YES if queries.keeps(actor, instrument) else no(_("Only whoever keeps this document may do this."))


def can_keep_sheet(actor: Actor, instrument: Instrument) -> Decision:
    """Bring a scan, or note who did not sign: whoever keeps it, until its signing ends."""
    if instrument.state in _CLOSED:
        return no(_CLOSED[instrument.state])
    return can_keep_instrument(actor, instrument)


def can_void_instrument(actor: Actor, instrument: Instrument) -> Decision:
    """Take it back: the same, unless it is final."""
    if instrument.is_final:
        return no(_("This document cannot be voided: it is corrected by an addendum."))
    if (allowed := can_keep_sheet(actor, instrument)) and instrument.corrections and queries.list_stakes(instrument):
        return no(_("This document cannot be voided: something public rests on it."))
    return allowed


def can_correct_sheet(actor: Actor, instrument: Instrument) -> Decision:
    """Take back what was noted by mistake, or replace a scan: whoever keeps it, also after its signing ended."""
    if instrument.state == InstrumentState.VOID:
        return no(_CLOSED[instrument.state])
    if not any(one.state in NOTED for one in queries.list_lines(instrument)):
        return no(_("This sheet has no scan and no note that could be corrected."))
    return can_keep_instrument(actor, instrument)


def can_bring_scan(actor: Actor, instrument: Instrument, replaces: File | None) -> Decision:
    """Bring a scan for lines that wait, or in place of another."""
    return can_correct_sheet(actor, instrument) if replaces else can_keep_sheet(actor, instrument)


def can_sign_line(actor: Actor, line: Signatory) -> Decision:
    """Sign or decline: only the office of the line. Who declined may still sign, until the signing ends."""
    if not queries.holds_line(actor, line):
        return no(
            _("Only the person who holds this line's role can sign it. If you hold several roles, choose that one.")
        )
    return _is_unsigned(line)


def can_settle_line(actor: Actor, line: Signatory) -> Decision:
    """Bring the PDF that was signed elsewhere, or say that a line stays unsigned: its office, or whoever keeps it."""
    if not (queries.holds_line(actor, line) or queries.keeps(actor, line.instrument)):
        return no(_("Only whoever signs this line, or keeps the document, may do this."))
    return _is_unsigned(line)


def _is_unsigned(line: Signatory) -> Decision:
    if line.is_signed:
        return no(_("This line is signed already."))
    return no(_CLOSED[line.instrument.state]) if line.instrument.state in _CLOSED else YES
