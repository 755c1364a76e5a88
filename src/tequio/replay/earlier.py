"""The logs that a site took over with an ark: each is served whole, and ends where the next one says."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import ExitStack
from datetime import datetime
from pathlib import Path

from tequio.tlog import lineage, merkle
from tequio.tlog.checkpoint import Checkpoint
from tequio.tlog.entry import Entry
from tequio.tlog.finding import Finding
from tequio.tlog.monitor import Watch
from tequio.tlog.note import Malformed, Note, VerifierKey
from tequio.tlog.policy import Policy
from tequio.tlog.remote import Remote
from tequio.tlog.tiles import CHECKPOINT, Broken, Reader, Source


def look_back(url: str, state: Path, keys: Sequence[VerifierKey], now: datetime) -> tuple[list[str], list[Finding]]:
    """Verify the logs before the one at an address; return their origins, the last first, and what was found.

    Only a first look reads all their entries. Raises Unreachable.
    """
    base, _slash, number = url.rpartition("/")
    if not number.isdecimal():
        return [], []
    with ExitStack() as stack:
        addresses = [base, *(f"{base}/{one}" for one in range(2, int(number) + 1))]
        try:
            return follow_logs([stack.enter_context(Remote(one)) for one in addresses], Watch(state), keys, now)
        except (Malformed, Broken, FileNotFoundError) as error:
            return [], [lineage.report_break(str(error))]


def follow_logs(
    stores: Sequence[Source], watch: Watch, keys: Sequence[VerifierKey], now: datetime
) -> tuple[list[str], list[Finding]]:
    """Do the same with the files of all logs, the first first. Raises Malformed, Broken."""
    openings = [_read_opening(one) for one in stores[1:]]
    if not any(first.evidence for _origin, first in openings):
        return [], []
    # Where the reader knows no key of an earlier log, its root is still the one that a log of a known key cites.
    named = Policy.parse(stores[-1].read("policy.txt").decode("utf-8", "replace")).keys
    known = [*keys, *(one for one in named if one.name not in {key.name for key in keys})]
    origins: list[str] = []
    findings: list[Finding] = []
    for store, (origin, first) in zip(stores, openings, strict=False):
        look = watch.look(store, keys=known, policy=Policy(), now=now, earlier=origins)
        if not look.is_saved or look.checkpoint is None:
            return [], [one for one in look.findings if one.exit]
        if look.checkpoint != lineage.read_previous(first):
            raise Malformed(look.checkpoint.origin)
        findings += lineage.tell_link(origin, first, look.checkpoint)
        origins.insert(0, look.checkpoint.origin)
    return origins, findings


def _read_opening(store: Source) -> tuple[str, Entry]:
    """Return the origin of a log and its first entry, as its checkpoint has it."""
    stated = Checkpoint.parse(Note.parse(store.read(CHECKPOINT)).text)
    reader = Reader(store, stated.size)
    first = Entry.parse(next(reader.entries(0, 1), b""))
    if not merkle.includes(
        stated.root, first.hash, 0, stated.size, merkle.inclusion_proof(reader.node, 0, stated.size)
    ):
        raise Malformed(stated.origin)
    return stated.origin, first
