"""Asking the witnesses for their word, all at once, and keeping what each has seen.

A witness that does not answer keeps nobody waiting for longer than `TIMEOUT`: the site goes on, says how many have
seen its tree and since when too few have, and asks again each minute. For a partner nobody waits at all.
"""

from __future__ import annotations

import logging
import re
import secrets
from collections.abc import Iterable, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from hashlib import sha256

from django.db.models import Q
from django.urls import reverse

from tequio.kit.clock import now
from tequio.record import models, publisher, queries
from tequio.record.models import Installation, Log, Witness
from tequio.record.publisher import Behind, Diverged, Published
from tequio.record.vocab import MOST_WITNESSES
from tequio.tlog import checkpoint, merkle, remote, submission
from tequio.tlog.checkpoint import Checkpoint
from tequio.tlog.note import Malformed, Note, Signature, Unverified, VerifierKey, signature_lines
from tequio.tlog.submission import Refusal, Why
from tequio.tlog.tiles import Reader

log = logging.getLogger("tequio.record")

RETRY = 60.0  # seconds between two looks at who lags behind
TIMEOUT = 5.0
_RECENT = 100  # checkpoints: a witness that comes by itself may bring the signature of an hour ago
_AHEAD = 3600  # seconds that the clock of a witness may be fast
_ASTRAY = Refusal(Why.FALSE, "its clock is wrong")
_MOST_SAID = 20_000  # bytes
_START = re.compile(r"[0-9a-f]{32}")
# A name of the public internet: these endings never are one (RFC 6761, RFC 8375).
_HOST = re.compile(r"(?:[a-z0-9-]+\.)+(?!(?:example|test|invalid|localhost|local|internal|arpa)$)[a-z]{2,}")
MOST = MOST_WITNESSES


def ask(note: Note, tree: Published) -> Sequence[Signature]:
    """Ask every witness that can be reached to sign beneath a note; return what they signed."""
    return _ask_witnesses(queries.witnesses().exclude(url=""), note, tree)


def refresh(present: Log, *, at: datetime) -> int:
    """Ask again whoever lags behind the newest checkpoint or signed too long ago; return how many signed."""
    keys = publisher.signer_of(present).verifiers()
    found = queries.published_checkpoint(present, keys)
    if found is None:
        return 0
    stated, note = found
    lagging = queries.witnesses().filter(_lags(present, stated.size, at))
    tree = Published(present, queries.store_of(present), stated.size, stated.root)
    more = _ask_witnesses(lagging.exclude(url=""), note, tree)
    if more:
        publisher.republish(present, Note(note.text, tuple(more)))
    return len(more)


class Partners:
    """Asks other installations about what is published already. Threads only talk; whoever calls keeps the answers."""

    def __init__(self) -> None:
        self._threads = ThreadPoolExecutor(max_workers=MOST)
        self._asked: dict[Witness, tuple[Note, Published, Future[Signature | Refusal]]] = {}

    def ask(self, present: Log, *, at: datetime) -> None:
        """Begin to ask whoever lags behind, unless it is being asked or has just refused."""
        rested = Q(error="") | Q(asked_at__lt=at - timedelta(seconds=RETRY))
        due = [
            one for one in queries.partners().filter(rested, _lags(present, present.size, at)) if one not in self._asked
        ]
        found = queries.published_checkpoint(present, publisher.signer_of(present).verifiers()) if due else None
        if found is None:
            return
        stated, note = found
        tree = Published(present, queries.store_of(present), stated.size, stated.root)
        for one in due:
            if one.ends < present.base + tree.size or not one.asked_at or (at - one.asked_at).total_seconds() > RETRY:
                self._asked[one] = note, tree, self._threads.submit(_ask_partner, one, note, tree)

    def collect(self) -> None:
        """Keep the answers that have come. No refusal stops the log, whatever it shows."""
        for one, (note, tree, asked) in list(self._asked.items()):
            if not asked.done():
                continue
            del self._asked[one]
            answer = Refusal(Why.UNREACHABLE, str(asked.exception())) if asked.exception() else asked.result()
            if isinstance(answer, Signature) and _is_of_now(answer):
                publisher.republish(tree.log, Note(note.text, (answer,)))
                _note_cosignature(one, tree.size, tree.log.base + tree.size, answer)
            else:
                no = answer if isinstance(answer, Refusal) else _ASTRAY
                Witness.objects.filter(pk=one.pk).update(asked_at=now(), error=f"{no.why}: {no.says!r}"[:300])


def _ask_partner(partner: Witness, note: Note, tree: Published) -> Signature | Refusal:
    with remote.guarded(remote.Guard(partner.url) if partner.is_private else remote.Guard()):
        return _ask_witness(partner, note, tree)


def _lags(present: Log, size: int, at: datetime) -> Q:
    old = Q(cosigned_at__isnull=True) | Q(cosigned_at__lt=at - timedelta(seconds=present.refresh_every))
    return Q(ends__lt=present.base + size) | old


def accept(present: Log, lines: str) -> int:
    """Take cosignatures that a witness brings by itself, over any checkpoint that was published; return how many.

    Raises note.Malformed. What no known witness signed over a published checkpoint is left aside.
    """
    taken = 0
    for one in signature_lines(lines):
        for witness in queries.witnesses():
            for row in models.Checkpoint.objects.filter(log=present, published_at__isnull=False).order_by("-size")[
                :_RECENT
            ]:
                note = Note.parse(row.note.encode())
                if _is_of_now(one) and VerifierKey.parse(witness.key).has_signed(note.text, one):
                    _note_cosignature(witness, row.size, row.ends, one)
                    publisher.republish(present, Note(note.text, (one,)))
                    taken += 1
                    break
    return taken


def refuse_behind(present: Log) -> None:
    """Raise publisher.Behind if a witness shows a larger tree, signed by this log's own key, than is known here.

    It is what remains when database, tiles and the signer's memory were all put back from an older copy.
    """
    signer = publisher.signer_of(present)
    last = signer.last_signed()
    known = max(present.size, last.size if last else 0)
    for witness in queries.witnesses().exclude(url=""):
        shown, note = _read_shown(witness, present, signer.verifiers())
        if shown is not None and shown.size > known:
            Witness.objects.filter(pk=witness.pk).update(rival=str(note))
            says = f"{witness.name} has seen {shown.size} entries of this log, and here are {known}"
            raise Behind(
                f"{says}. If an older state was restored, bring the published files back with "
                "`tequio record rebuild --from`; if a copy of this site runs elsewhere, see `tequio record state`"
            )


def describe_place(present: Log) -> str:
    """Say which start of this installation answers here, and which keys it has: by that, a copy knows the original."""
    return "".join(f"{line}\n" for line in (_read_start(), *queries.keys_of(present)))


def refuse_as_copy(present: Log) -> None:
    """Raise Diverged if the site that answers under the log's own name is another one, and has this log's key.

    Whoever restores a site elsewhere signs nothing until its name leads there. No answer, or any other, tells nothing.
    """
    Installation.objects.update(started=secrets.token_hex(16))
    address, before = find_original(present), _read_start()
    if not address:
        return
    try:
        answer = remote.fetch(address, timeout=TIMEOUT, whole=TIMEOUT, most_bytes=_MOST_SAID)
    except remote.Unreachable:
        return
    start, *keys = answer.body.decode("ascii", "replace").split("\n")
    if answer.status != 200 or not _START.fullmatch(start) or start in (before, _read_start()):
        return
    if {str(key) for key in queries.keys_of(present)} & set(keys):
        raise Diverged(
            f"this is a copy: the site at {address} is another one, runs, and has the same key. "
            "Nothing is signed here. Stop one of them, or delete the keys of the copy"
        )


def find_original(present: Log) -> str:
    """Return where the site answers under the log's name; empty if that is no name of the public internet."""
    host = present.origin.partition("/")[0]
    return f"https://{host}{reverse('record:place')}" if _HOST.fullmatch(host) else ""


def _read_start() -> str:
    return Installation.objects.values_list("started", flat=True).first() or ""


def _ask_witnesses(witnesses: Iterable[Witness], note: Note, tree: Published) -> list[Signature]:
    asked = list(witnesses)
    if not asked:
        return []
    with ThreadPoolExecutor(max_workers=len(asked)) as all_at_once:
        answers = list(all_at_once.map(lambda one: _ask_witness(one, note, tree), asked))
    signatures = []
    for witness, answer in zip(asked, answers, strict=True):
        if isinstance(answer, Signature) and _is_of_now(answer):
            _note_cosignature(witness, tree.size, tree.log.base + tree.size, answer)
            signatures.append(answer)
        else:
            _note_refusal(witness, answer if isinstance(answer, Refusal) else _ASTRAY, tree)
    if rivals := Witness.objects.filter(pk__in=[one.pk for one in asked]).exclude(rival="").first():
        raise Diverged(
            f"{rivals.name} holds another history of this log, signed with its key: nothing is published. "
            "A copy of this site runs elsewhere, or its past was changed here: see `tequio record state`"
        )
    return signatures


def _read_shown(
    witness: Witness, present: Log, keys: Sequence[VerifierKey]
) -> tuple[Checkpoint, Note] | tuple[None, None]:
    """Return the newest checkpoint of this log that a witness shows; None if it shows none that our key signed."""
    named = sha256(present.origin.encode()).hexdigest()
    try:
        answer = remote.fetch(f"{witness.url.rstrip('/')}/{named}/checkpoint", timeout=TIMEOUT, whole=TIMEOUT)
        return checkpoint.open_signed(answer.body, keys) if answer.status == 200 else (None, None)
    except remote.Unreachable, Malformed, Unverified:
        return None, None


def _ask_witness(witness: Witness, note: Note, tree: Published) -> Signature | Refusal:
    key = VerifierKey.parse(witness.key)
    # What it signed of an earlier log of this site is of another origin: it begins this one from nothing.
    old = witness.size if witness.ends >= tree.log.base else 0
    return submission.push(
        witness.url, note.encode(), key, lambda first, _size: tree.proof(first), old=old, timeout=TIMEOUT
    )


def _is_of_now(signature: Signature) -> bool:
    """Tell whether a cosignature states an instant that has been."""
    return 0 < signature.time < now().timestamp() + _AHEAD


def _note_cosignature(witness: Witness, size: int, ends: int, signature: Signature) -> None:
    at = datetime.fromtimestamp(signature.time, UTC)
    Witness.objects.filter(pk=witness.pk).update(cosigned_at=at, asked_at=now(), error="", rival="")
    Witness.objects.filter(pk=witness.pk, ends__lt=ends).update(size=size, ends=ends)


def _note_refusal(witness: Witness, refusal: Refusal, tree: Published) -> None:
    rival = witness.rival if refusal.why is Why.UNREACHABLE else ""  # its silence takes nothing back
    if refusal.why in (Why.AHEAD, Why.INCONSISTENT):
        log.error("%s saw another history: %s", witness.name, refusal.says)
        shown, note = _read_shown(witness, tree.log, publisher.signer_of(tree.log).verifiers())
        # Its word alone stops nothing: only a tree that this log's own key signed.
        rival = str(note) if shown is not None and not _begins(shown, tree) else ""
    error = f"{refusal.why}: {refusal.says}"[:300]
    Witness.objects.filter(pk=witness.pk).update(asked_at=now(), error=error, rival=rival)


def _begins(shown: Checkpoint, tree: Published) -> bool:
    if shown.size > tree.size:
        return False
    return merkle.root(Reader(tree.store, tree.size).nodes, shown.size) == shown.root
