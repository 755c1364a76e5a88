"""Taking over the logs of another site, of which only what was published is known: no key, no salt, no witness.

They stay as they were, byte by byte. The next log is this site's own, and its first entry cites where the last ended.
A crash leaves no row, and at most the published files of those logs, which the same attempt writes again.
"""

from __future__ import annotations

import shutil
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import datetime
from itertools import islice
from pathlib import Path
from uuid import UUID

from django.conf import settings
from django.db import transaction
from django.utils.translation import gettext as _

from tequio.kit import urn
from tequio.kit.event import Proof
from tequio.kit.policy import Refused
from tequio.record import leaf, queries, sequencer, snapshot
from tequio.record.actions import found_installation
from tequio.record.events import LogOpened
from tequio.record.models import Checkpoint, Entry, Log, SubjectHead
from tequio.record.publisher import POLICY
from tequio.tlog import checkpoint, lineage, merkle, mirror
from tequio.tlog.note import Malformed, Note
from tequio.tlog.tiles import CHECKPOINT, Reader, Source

_Heads = dict[str, tuple[int, str | None]]
_BATCH = 1000


@contextmanager
def take_over(
    *, site: str, logs: Sequence[Source], signed: Mapping[str, datetime], line: str, cites: Proof, at: datetime
) -> Iterator[None]:
    """Found this installation upon some logs, the first first; what the caller does within stands or falls with it.

    `signed` are earlier checkpoints, with when each was published; `line` names the next log; `cites` is what they came
    in. Raises Refused, or Malformed, Unverified and tiles.Broken for what does not hold.
    """
    _refuse_other_files(logs[0])
    try:
        with transaction.atomic():
            found_installation(site=site, at=at)
            heads: _Heads = {}
            taken: list[Log] = []
            for source in logs:
                taken.append(_take_log(source, taken[-1] if taken else None, heads))
                _take_checkpoints(taken[-1], source, {source.read(CHECKPOINT).decode(): at, **signed})
            SubjectHead.objects.bulk_create(
                SubjectHead(subject=name, seq=seq, leaf_hash=bytes.fromhex(hash or ""))
                for name, (seq, hash) in heads.items()
            )
            last, note = taken[-1], Note.parse(logs[-1].read(CHECKPOINT))
            if queries.urn("log", str(last.number + 1)) in heads:
                raise Malformed("an entry speaks for the log that is still to begin")
            own = Note(note.text, tuple(one for one in note.signatures if one.name == last.origin))
            sequencer.open_log(at=at, previous=str(own), base=last.base + last.size, line=line, cites=(cites,))
            yield
            _copy_files(taken, logs)
    finally:
        queries.forget_site()


def _refuse_other_files(first: Source) -> None:
    """Refuse a folder that holds another log; take away what an attempt with this one has left."""
    root = Path(settings.LOG_ROOT)
    is_signed_here = any(Path(settings.KEYS_ROOT).glob("*.signed"))
    if is_signed_here or ((root / CHECKPOINT).exists() and (root / CHECKPOINT).read_bytes() != first.read(CHECKPOINT)):
        raise Refused(None, _("%(folder)s holds another public log. Begin in an empty home.") % {"folder": root})
    shutil.rmtree(root / "tile", ignore_errors=True)


def _take_log(source: Source, before: Log | None, heads: _Heads) -> Log:
    stated = checkpoint.Checkpoint.parse(Note.parse(source.read(CHECKPOINT)).text)
    number, base = (before.number + 1, before.base + before.size) if before else (1, 0)
    reader, tree = Reader(source, stated.size), merkle.Range()
    rows = (_chain_entry(raw, idx, heads) for idx, raw in enumerate(reader.entries(), base))
    while batch := list(islice(rows, _BATCH)):
        for row in Entry.objects.bulk_create(batch):
            tree.push(bytes(row.leaf_hash))
    first = Entry.objects.filter(idx=base, type=LogOpened.name, subject=queries.urn("log", str(number))).first()
    if first is None or first.stated is None or tree.root() != stated.root:
        raise Malformed(f"the entries of {stated.origin} are not those of its checkpoint, or not of this site")
    ended = checkpoint.Checkpoint(before.origin, before.size, bytes(before.root)) if before else None
    if lineage.read_previous(first.stated) != ended:
        raise Malformed(f"{stated.origin} does not go on from the log before it")
    head = {"size": stated.size, "root": stated.root, "frontier": b"".join(tree.hashes)}
    log = Log.objects.create(number=number, origin=stated.origin, base=base, opened_at=first.at, **head)
    checkpoint.open_signed(source.read(CHECKPOINT), queries.keys_of(log))
    return log


def _chain_entry(raw: bytes, idx: int, heads: _Heads) -> Entry:
    """Return the row of an entry, which must continue its subject's chain."""
    said = leaf.read_leaf(raw)
    if said is None or said.moment is None or urn.parse(said.subject).site != queries.site():
        raise Malformed(f"entry {idx} cannot be read, or is not of this site")
    if heads.get(said.subject, (0, None)) != (said.seq - 1, said.prev):
        raise Malformed(f"entry {idx} does not continue {said.subject}")
    heads[said.subject] = said.seq, said.hash.hex()
    named = {name: getattr(said, name) for name in ("type", "tenant", "subject", "seq", "actor")}
    return Entry(event_id=UUID(said.id), at=said.moment, entry=raw, leaf_hash=said.hash, idx=idx, **named)


def _take_checkpoints(log: Log, source: Source, signed: Mapping[str, datetime]) -> None:
    """Keep the checkpoints of a log: pages name the one that first covered each fact."""
    nodes, rows = Reader(source, log.size).nodes, {}
    for note, at in signed.items():
        stated = checkpoint.Checkpoint.parse(Note.parse(note.encode()).text)
        if stated.origin == log.origin:
            if stated.size > log.size or merkle.root(nodes, stated.size) != stated.root:
                raise Malformed(f"the checkpoint of size {stated.size} is of another history")
            head = {"size": stated.size, "ends": log.base + stated.size, "root": stated.root}
            rows[stated.size] = Checkpoint(log=log, note=note, signed_at=at, published_at=at, **head)
    Checkpoint.objects.bulk_create(rows.values(), batch_size=_BATCH)


def _copy_files(logs: Iterable[Log], sources: Iterable[Source]) -> None:
    for log, source in zip(logs, sources, strict=True):
        store = queries.store_of(log)
        mirror.mirror(source, store, queries.keys_of(log))
        store.write(POLICY, str(queries.policy()).encode())
        snapshot.repeat(log)
