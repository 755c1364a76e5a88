"""What is true of an entry: whether this site keeps it as it was signed, and what was signed where it does not.

What was published is the truth, and its files alone are asked: whoever alters the database does not alter them. An
entry that waits for its number has only its own fingerprint. Whatever tells of an entry begins here.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from enum import StrEnum
from functools import cached_property
from itertools import islice
from uuid import UUID

from django.db.models import F, Subquery

from tequio.kit.cache import watch_edits_by_hand
from tequio.record.leaf import Stated as Stated
from tequio.record.leaf import read_leaf
from tequio.record.models import Entry, Log, SubjectHead
from tequio.record.queries.log import folder_of
from tequio.tlog import checkpoint, merkle
from tequio.tlog.folder import Folder
from tequio.tlog.merkle import HASH
from tequio.tlog.note import Malformed, Note
from tequio.tlog.tiles import CHECKPOINT, WIDTH, Broken, Reader

# An entry gets its name before its number, and others may overtake it in between; many may be gone in a row.
_BEFORE, _AFTER = 100, 1000
_LONGEST_CHAIN = 100_000


class State(StrEnum):
    """What became of an entry in the database."""

    SIGNED = "signed"
    ALTERED = "altered"
    DAMAGED = "damaged"
    DELETED = "deleted"


@dataclass(frozen=True)
class Truth:
    """What became of an entry here, and the bytes that were signed; None where nobody can tell which those were."""

    state: State
    signed: bytes | None

    @cached_property
    def statement(self) -> Stated | None:
        """What the signed bytes say; None where they cannot be read."""
        return read_leaf(self.signed) if self.signed else None


def judge_entries(rows: Iterable[Entry]) -> list[Truth]:
    """Hold some entries against the public log; a hash for each, and no query."""
    published = Published()
    return [_judge_entry(row, published) for row in rows]


def judge_entry(row: Entry) -> Truth:
    """Hold one entry against the public log."""
    return _judge_entry(row, Published())


def find_published(fingerprint: str) -> Entry | None:
    """Return the published entry of a fingerprint (hex), as a row that is not saved."""
    return Published().find_row(bytes.fromhex(fingerprint))


def _judge_entry(row: Entry, published: Published) -> Truth:
    kept = bytes(row.entry)
    if not row.pk:
        return Truth(State.DELETED, kept)
    own, signed = merkle.leaf_hash(kept), published.hash_at(row.idx)
    if own == signed:
        return Truth(State.SIGNED, kept)
    found = published.entry_at(row.idx) if signed and row.idx is not None else None
    stated = read_leaf(found) if found else None
    if stated and stated.id in {str(row.event_id), row.stated.id if row.stated else ""}:
        return Truth(State.ALTERED if row.stated else State.DAMAGED, found)
    # It waits for its number, or somebody changed that: nothing but its own fingerprint can be compared.
    if row.stated and own == bytes(row.leaf_hash):
        return Truth(State.SIGNED, kept)
    return Truth(State.ALTERED if row.stated else State.DAMAGED, None)


class Published:
    """The published entries by their number among all of the site, read from the files of its logs."""

    def __init__(self) -> None:
        self._tiles: dict[tuple[int, int], bytes] = {}

    @cached_property
    def _trees(self) -> list[tuple[int, Reader]]:
        """Where each log begins, and its files, the newest first. Most sites have one log, which begins at 0."""
        watch_edits_by_hand()
        bases = [(1, 0)]
        if folder_of(2).root.exists():
            bases = list(Log.objects.order_by("-number").values_list("number", "base"))
        trees = [(base, _open_tree(folder_of(number))) for number, base in bases]
        return [(base, tree) for base, tree in trees if tree]

    def hash_at(self, idx: int | None) -> bytes | None:
        """Return the fingerprint that was published at a number; None where there is none."""
        for base, tree in self._trees if idx is not None else ():
            if idx is not None and base <= idx < base + tree.size:
                tile, place = divmod(idx - base, WIDTH)
                return self._read_tile(base, tree, tile)[place * HASH : (place + 1) * HASH] or None
        return None

    def entries(self, start: int, end: int) -> Iterator[tuple[int, bytes]]:
        """Yield the entries that were published from one number up to another, each with its own."""
        for base, tree in reversed(self._trees):
            first = max(start - base, 0)
            with suppress(OSError, Broken):
                yield from enumerate(tree.entries(first, max(end - base, first)), base + first)

    def entry_at(self, idx: int) -> bytes | None:
        """Return the bytes that were published at a number; None where they cannot be read."""
        return next((entry for _idx, entry in self.entries(idx, idx + 1)), None)

    def find_row(self, fingerprint: bytes) -> Entry | None:
        """Return the published entry of a fingerprint, as a row that is not in the database; the newest are near."""
        for base, tree in self._trees:
            for tile in reversed(range(-(-tree.size // WIDTH))):
                at = self._read_tile(base, tree, tile).find(fingerprint)
                if at >= 0:
                    idx = base + tile * WIDTH + at // HASH
                    return _make_row(self.entry_at(idx), idx)
        return None

    def _read_tile(self, base: int, tree: Reader, tile: int) -> bytes:
        if (base, tile) not in self._tiles:
            try:
                self._tiles[base, tile] = tree.tile(0, tile)
            except OSError, Broken:
                self._tiles[base, tile] = b""
        return self._tiles[base, tile]


def _open_tree(store: Folder) -> Reader | None:
    try:
        return Reader(store, checkpoint.Checkpoint.parse(Note.parse(store.read(CHECKPOINT)).text).size)
    except OSError, Malformed:
        return None


def deleted_entry(event_id: UUID) -> Entry | None:
    """Return an entry that the public log holds and the database lacks, as a row that is not saved; else None.

    Its name says when it was made: it stands near those that were made then.
    """
    numbered = Entry.objects.filter(idx__isnull=False, event_id__lt=event_id).order_by("-event_id")
    near = numbered.values_list("idx", flat=True).first() or 0
    for idx, entry in Published().entries(max(0, near - _BEFORE), near + _AFTER):
        if str(event_id).encode() in entry:
            row = _make_row(entry, idx)
            if row and row.event_id == event_id:
                return row
    return None


def _make_row(entry: bytes | None, idx: int) -> Entry | None:
    """Return a published entry as the row that the database should have; it has no key, and is not saved."""
    stated = read_leaf(entry) if entry else None
    if entry is None or stated is None or stated.moment is None:
        return None
    return Entry(
        event_id=UUID(stated.id),
        type=stated.type,
        at=stated.moment,
        tenant=stated.tenant,
        subject=stated.subject,
        seq=stated.seq,
        actor=stated.actor,
        entry=entry,
        leaf_hash=stated.hash,
        idx=idx,
    )


def chain_of(subject: str, *, before: int | None = None, most: int) -> list[Entry]:
    """Return the newest entries of a subject, with those between them that only the public log still holds; one query.

    `before` is the key of a row: only what is older. What was deleted before it was published cannot be put back.
    """
    heads = SubjectHead.objects.filter(subject=subject, seq__gt=0)
    found = Entry.objects.filter(subject=subject, **({"pk__lt": before} if before else {})).order_by("-id")
    rows = list(
        found.annotate(newest=Subquery(heads.values("seq")), newest_hash=Subquery(heads.values("leaf_hash")))[:most]
    )
    head = vars(rows[0]) if rows else heads.values(newest=F("seq"), newest_hash=F("leaf_hash")).first() or {}
    older = 0 if before else head.get("newest") or 0  # how many should follow
    published, whole = Published(), list[Entry]()
    for row in rows if len(rows) == most else [*rows, None]:
        seq = (row.stated or row).seq if row else 0
        if seq < older:
            above = _judge_entry(whole[-1], published).statement if whole else None
            cited = above.prev if above else bytes(head.get("newest_hash") or b"").hex()
            whole += islice(_walk_back(published, cited), min(older - seq, most))
        if row:
            whole.append(row)
            older = seq - 1
    return whole


def read_history(subject: str) -> tuple[list[Stated], int]:
    """Return all that was signed of a subject, oldest first, and how many of these the public log holds; one query.

    Nothing, if its chain does not hold from the first entry to its head: what is missing may take any other back.
    """
    rows, published = chain_of(subject, most=_LONGEST_CHAIN), Published()
    history, proven = list[Stated](), 0
    for row in reversed(rows):
        stated = _judge_entry(row, published).statement
        cited = history[-1].hash.hex() if history else None
        if stated is None or (stated.subject, stated.seq, stated.prev) != (subject, len(history) + 1, cited):
            return [], 0
        history.append(stated)
        if published.hash_at(row.idx) == stated.hash:
            proven = stated.seq
    is_whole = all(vars(row)["newest"] == len(history) for row in rows if row.pk)
    return (history, proven) if is_whole else ([], 0)


def _walk_back(published: Published, cited: str | None) -> Iterator[Entry]:
    """Yield the published entry of a fingerprint, the one that it cites, and so on."""
    while cited and (row := published.find_row(bytes.fromhex(cited))):
        yield row
        cited = row.stated.prev if row.stated else None
