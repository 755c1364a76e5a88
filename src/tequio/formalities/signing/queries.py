"""Reads of what is signed."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import Prefetch, Q, QuerySet
from django.utils.dateparse import parse_date

from tequio.files import queries as files
from tequio.files.models import Blob, File
from tequio.formalities.signing.models import Instrument, Signatory
from tequio.formalities.signing.vocab import NOTED, InstrumentState, LineState, Match
from tequio.kit.actor import Actor, System
from tequio.kit.canonical import encode_document
from tequio.kit.slot import Slot
from tequio.people.models import Tenure
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, account_of
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.web.ways import Link

# Filled by the rooms above: does this officer keep this instrument too? Unsaid is no.
keepers: Slot[[Actor, Instrument], Any] = Slot("formalities.keepers")
# And the way to what an instrument is the paper of, for whoever keeps that: it may be private.
kept_pages: Slot[[Actor, Instrument], Link | None] = Slot("formalities.kept_pages")
# And what public thing rests on its signatures, in a sentence that says what happens to it without one of them.
stakes: Slot[[Instrument], str | None] = Slot("formalities.stakes")
# Whoever rested something on them undoes that, in the transaction that takes a signature off.
undoers: Slot[[Instrument, datetime], None] = Slot("formalities.undoers")
# Whoever waits for a sheet to close is told, in the transaction that closes it.
closers: Slot[[Instrument], None] = Slot("formalities.closers")


@dataclass(frozen=True)
class Sheet:
    """What formalities/signing/_signatures.html shows to one reader. `mine` are the lines that she may still sign."""

    instrument: Instrument
    lines: list[Signatory]
    mine: list[Signatory]
    may_keep: bool
    may_correct: bool = False

    @property
    def signed(self) -> int:
        """How many lines bear a signature."""
        return sum(one.is_signed for one in self.lines)

    @property
    def scans(self) -> list[File]:
        """The scans of signatures on paper, each once."""
        return list(dict.fromkeys(one.scan for one in self.lines if one.scan))

    @property
    def corrections(self) -> list[dict[str, Any]]:
        """What stood on the sheet before each correction, in words."""
        said = dict(LineState.choices)
        return [
            one
            | {"at": datetime.fromisoformat(one["at"])}
            | {
                "lines": [
                    line | {"state": said[line["state"]], "signed_on": parse_date(line["signed_on"])}
                    for line in one["lines"]
                ]
            }
            for one in self.instrument.corrections
        ]


def _whole_lines() -> QuerySet[Signatory]:
    return Signatory.objects.select_related("office", "noted_by__institution", "scan__public_copy")


def instruments() -> QuerySet[Instrument]:
    """Return every instrument, with its sheet."""
    found = Instrument.objects.select_related("jurisdiction", "pdf", "signed")
    return found.prefetch_related(Prefetch("signatories", _whole_lines()))


def public_instruments() -> QuerySet[Instrument]:
    """Return the instruments that everybody may see."""
    return instruments().filter(is_public=True)


def keeps(actor: Actor, instrument: Instrument) -> bool:
    """Tell whether somebody keeps an instrument: whoever froze it, the coordination, or whom a room above names."""
    if not isinstance(actor, Officer):
        return isinstance(actor, System)
    is_own = actor.office.pk == instrument.keeper_id or coordinates(actor, instrument.jurisdiction_id)
    return is_own or any(keepers.ask(actor, instrument))


def holds_line(actor: Actor, line: Signatory) -> bool:
    """Tell whether somebody acts for the office of a line, or has its account."""
    if (account := account_of(actor)) and account.pk == line.account_id:
        return True
    return isinstance(actor, Officer) and actor.office.pk == line.office_id


def took_over(actor: Actor, line: Signatory) -> bool:
    """Tell whether the office of a line was held, on the day that it was frozen, by others and not by an actor."""
    day = line.instrument.jurisdiction.day_of(line.instrument.frozen_at)
    held = set(Tenure.objects.in_force(on=day).filter(office=line.office_id).values_list("user", flat=True))
    return bool(held) and not (isinstance(actor, Officer) and actor.user.pk in held)


def is_party(actor: Actor, instrument: Instrument) -> bool:
    """Tell whether somebody keeps an instrument, or stands on its sheet."""
    return keeps(actor, instrument) or any(holds_line(actor, one) for one in instrument.signatories.all())


def shows_files(actor: Actor, instrument: Instrument) -> bool:
    """Tell whether somebody reads an instrument's files. Of a void one, the public is told only that it was."""
    return (instrument.is_public and instrument.state != InstrumentState.VOID) or is_party(actor, instrument)


def list_lines(instrument: Instrument) -> list[Signatory]:
    """Return the lines of a sheet with all that is told of them; one query, unless they were read with it."""
    is_read = "signatories" in getattr(instrument, "_prefetched_objects_cache", ())
    return list(instrument.signatories.all() if is_read else _whole_lines().filter(instrument=instrument))


def read_sheet(instrument: Instrument, actor: Actor, *, is_keeper: bool | None = None) -> Sheet:
    """Return who signed an instrument, how and when, and what a reader may do; a room may know who `is_keeper`."""
    lines, is_open = list_lines(instrument), instrument.state == InstrumentState.OPEN
    mine = [one for one in lines if is_open and not one.is_signed and holds_line(actor, one)]
    is_mendable = instrument.state != InstrumentState.VOID and any(one.state in NOTED for one in lines)
    if is_keeper is None:
        is_keeper = (is_open or is_mendable) and keeps(actor, instrument)
    return Sheet(instrument, lines, mine, is_open and is_keeper, is_mendable and is_keeper)


def list_stakes(instrument: Instrument) -> list[str]:
    """Say what happens to all that rests on an instrument if it loses a signature."""
    return [str(one) for one in stakes.ask(instrument) if one]


def read_pdf(blob: Blob) -> bytes:
    """Return the bytes of an instrument's PDF, frozen or signed."""
    with files.open(blob) as kept:
        return kept.read()


def describe_lines(instrument: Instrument) -> list[dict[str, str]]:
    """Return what programs are told of each line: posts, offices and hashes, never a name."""
    return [
        {
            "number": str(one.order),
            "title": one.title,
            "institution": one.institution,
            "office": one.office.urn if one.office else "",
            "state": one.state,
            "at": f"{one.settled_at:%Y-%m-%dT%H:%M:%SZ}" if one.settled_at else "",
            "noted_by": one.noted_by.urn if one.noted_by else "",
            "reason": one.reason,
            "signed_on": one.signed_on.isoformat() if one.signed_on else "",
            "file_sha256": one.scan.original_id if one.scan else one.edition_id or "",
            "certificate_sha256": one.certificate.get("sha256", ""),
            "issuer": {True: "trusted", False: "unchecked"}.get(one.certificate.get("is_trusted"), ""),
        }
        for one in list_lines(instrument)
    ]


def write_text(instrument: Instrument) -> tuple[str, str]:
    """Return an instrument and its sheet as canonical JSON, and the SHA-256 of that in hex: what its facts cite."""
    told = {
        "type": "instrument",
        "id": instrument.urn,
        "jurisdiction": instrument.jurisdiction.urn,
        "about": instrument.about,
        "title": instrument.title,
        "sha256": instrument.sha256,
        "signed_sha256": instrument.signed_id or "",
        "state": instrument.state,
        "reason": instrument.reason,
        "lines": describe_lines(instrument),
    }
    return encode_document(told | ({"corrections": instrument.corrections} if instrument.corrections else {}))


def match_file(instrument: Instrument, data: bytes) -> Match:
    """Say what some bytes are to an instrument. They are hashed, and never opened."""
    known: dict[str | None, Match] = {
        sha256: Match.REMOVED for one in instrument.corrections for scan in one["removed"] for sha256 in scan.values()
    }
    for line in list_lines(instrument):
        known[line.edition_id] = Match.EARLIER
        if line.scan:
            known |= dict.fromkeys((line.scan.original_id, line.scan.public_copy_id), Match.SCAN)
    known |= {instrument.signed_id: Match.SIGNED, instrument.pdf_id: Match.FROZEN}
    begins_alike = hashlib.sha256(data[: instrument.pdf.size]).hexdigest() == instrument.pdf_id
    return known.get(hashlib.sha256(data).hexdigest(), Match.EXTENDED if begins_alike else Match.OTHER)


def waiting_lines() -> QuerySet[Signatory]:
    """Return the lines that still wait for their signature."""
    found = Signatory.objects.filter(state=LineState.WAITING, instrument__state=InstrumentState.OPEN)
    return found.select_related("instrument__jurisdiction").order_by("instrument_id", "order")


def lines_on_desk(officer: Officer) -> QuerySet[Signatory]:
    """Return the lines that an office signs, and those of the sheets that it keeps whose institution ended."""
    kept = Q(instrument__keeper=officer.office)
    if coordinates(officer, officer.jurisdiction_id):
        kept |= Q(instrument__jurisdiction=officer.jurisdiction_id)
    return waiting_lines().filter(Q(office=officer.office) | Q(kept, office__institution__ended_on__isnull=False))


def find_about(instrument: Instrument) -> Resolved | None:
    """Return what an instrument is the paper of, if everybody may see that."""
    return record.resolve([instrument.about]).get(instrument.about)


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what instruments some urns name: the public ones."""
    prefix = record.urn("instrument", "")
    if not (ids := [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]):
        return {}
    found = Instrument.objects.filter(public_id__in=ids, is_public=True).select_related("jurisdiction")
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in found
    }


def _instruments_of(pks: Collection[int]) -> dict[int, Instrument]:
    found = Signatory.objects.filter(Q(scan__in=pks) | Q(instrument__draft_scan__in=pks))
    lines = found.select_related("instrument__jurisdiction")
    return {
        pk: one.instrument for one in lines for pk in (one.scan_id, one.instrument.draft_scan_id) if pk and pk in pks
    }


def scans_visible(pks: Collection[int], actor: Actor) -> set[int]:
    """Keep the scans that somebody may see."""
    found = _instruments_of(pks).items()
    return {pk for pk, one in found if (keeps if pk == one.draft_scan_id else shows_files)(actor, one)}


def scans_kept(pks: Collection[int], actor: Actor) -> set[int]:
    """Keep the scans of the instruments that somebody keeps: she opens the original, and says who reads the copy."""
    return {pk for pk, one in _instruments_of(pks).items() if keeps(actor, one)}


def scans_used(pks: Collection[int]) -> dict[int, files.Use]:
    """Say which instrument some scans belong to."""
    return {pk: files.Use(one.title, one.get_absolute_url()) for pk, one in _instruments_of(pks).items()}
