"""Logs that follow each other: the first entry of each cites the last checkpoint of the one before.

A bundle carries what earlier logs told of its subjects, counted backwards from its own log, which is 0:

    earlier/0-0.json .tlog-proof     the first entry of the bundle's log
    earlier/1-57.json .tlog-proof    entry 57 of the log before it; 1-0 leads one further back
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import count

from tequio.kit.tongue import gettext_noop as _
from tequio.tlog import merkle, signed
from tequio.tlog.bundle import Bundle
from tequio.tlog.checkpoint import Checkpoint
from tequio.tlog.entry import Entry
from tequio.tlog.finding import Finding, false, proven, unproven
from tequio.tlog.included import Included, Tree
from tequio.tlog.note import Malformed, Note
from tequio.tlog.proof import Proof

_OPENED = "record.log-opened"
_NAME = re.compile(r"earlier/([0-9]+)-([0-9]+)\.json")


def read_previous(first: Entry) -> Checkpoint | None:
    """Return where the log before ended, as the first entry of a log cites it. Raises Malformed."""
    cited = first.data.get("previous") if first.type == _OPENED else None
    return Checkpoint.parse(Note.parse(str(cited).encode(errors="replace")).text) if cited else None


def tell_link(origin: str, first: Entry, ended: Checkpoint) -> Iterator[Finding]:
    """Say that one log goes on from another and, where it came in an ark, what that leaves open."""
    says = _("%(origin)s goes on from %(earlier)s, after its first %(size)s entries")
    yield proven("log-continued", says, origin=origin, earlier=ended.origin, size=ended.size)
    if first.evidence:
        says = _("that whoever kept %(earlier)s agreed, or that it ended there: anybody can go on from an ark")
        yield unproven("consent", says, earlier=ended.origin)


def judge_earlier(bundle: Bundle, tree: Tree) -> tuple[list[Included], list[Finding]]:
    """Return the entries of earlier logs that a bundle proves, the oldest first, and what is to be said of them."""
    held: dict[int, list[int]] = {}
    for named in filter(None, map(_NAME.fullmatch, bundle.files)):
        held.setdefault(int(named[1]), []).append(int(named[2]))
    stated = tree.signed.stated
    found: list[Included] = []
    findings: list[Finding] = []
    try:
        for back in count():
            entries = [_prove_entry(bundle, stated, back, index) for index in sorted(held.get(back, ()))]
            found[:0] = entries if back else ()
            if not entries or entries[0].index or not (ended := read_previous(entries[0].entry)):
                break
            findings += [*tell_link(stated.origin, entries[0].entry, ended), _judge_key(entries[0].entry, ended, tree)]
            stated = ended
    except Malformed as error:
        return [], [report_break(str(error))]
    return found, findings


def report_break(why: str) -> Finding:
    """Say that an earlier log is not what the next one cites."""
    return false("earlier-otherwise", _("An earlier log is not what the next one cites: %(why)s."), why=why)


def _prove_entry(bundle: Bundle, stated: Checkpoint, back: int, index: int) -> Included:
    name = f"earlier/{back}-{index}"
    entry = Entry.parse(bundle.files[f"{name}.json"])
    proof = Proof.parse(bundle.files.get(f"{name}.tlog-proof", b""))
    if not merkle.includes(stated.root, entry.hash, index, stated.size, proof.hashes):
        raise Malformed(f"{name}.json")
    return Included(index, entry)


def _judge_key(first: Entry, ended: Checkpoint, tree: Tree) -> Finding:
    if not any(key.name == ended.origin for key in tree.keys):
        return unproven(
            "earlier-key", _("who signed %(earlier)s: your policy names no key of it"), earlier=ended.origin
        )
    opened = signed.read(str(first.data["previous"]).encode(errors="replace"), tree.keys)
    return opened if isinstance(opened, Finding) else replace(signed.log_signed(opened), code="earlier-signed")
