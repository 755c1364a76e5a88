"""The public log as it stands: its keys, its witnesses, its newest checkpoint."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

from django.conf import settings
from django.db.models import OuterRef, QuerySet, Subquery
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.kit.address import is_lasting
from tequio.kit.ids import made_at
from tequio.kit.slot import Slot
from tequio.record.events import KeyAdded, KeyRetired, LogOpened
from tequio.record.models import Checkpoint, Entry, Log, Witness
from tequio.record.queries.marks import Standing
from tequio.record.queries.names import LOG, urn
from tequio.tlog import checkpoint, merkle
from tequio.tlog import policy as tlog
from tequio.tlog.folder import Folder
from tequio.tlog.note import Malformed, Note, Unverified, VerifierKey
from tequio.tlog.tiles import CHECKPOINT, Broken, Reader

LATER = "(?:[2-9]|[1-9][0-9]+)"  # the folder of a log after the first
PREFIX = "/bitacora"
_LATE = timedelta(days=1)
RIVAL_ADVICE = gettext_lazy(
    "If a copy of this site runs somewhere (a cloned machine), stop it and delete its keys; then run here "
    "`tequio record reopen --yes`, and give the new key to the witnesses. If an older state was restored here, run "
    "`tequio record rebuild --from` with the address of a mirror."
)
_KEYS = (LogOpened.name, KeyAdded.name, KeyRetired.name)

# Where it is told which installations witness each other.
partner_pages: Slot[[], str] = Slot("record.partner_pages")


@dataclass(frozen=True)
class Rival:
    """Another history that was signed with this log's key: who follows it, how large it is, when that was last seen."""

    witness: str
    size: int
    root: str
    at: datetime

    def __str__(self) -> str:
        says = _(
            "%(witness)s follows another history of this log: on %(at)s it signed %(size)s entries with root %(root)s, "
            "which bear this log's key and are not this site's."
        )
        at = f"{self.at:%Y-%m-%d %H:%M} UTC"
        return says % {"witness": self.witness, "at": at, "size": self.size, "root": self.root[:8]}


@dataclass(frozen=True)
class Head:
    """What everybody may know of the log at this moment."""

    log: Log
    checkpoint: Checkpoint | None
    waiting: int
    waits_since: datetime | None
    witnesses: tuple[Witness, ...]
    unwitnessed_since: datetime | None

    @property
    def rivals(self) -> list[Rival]:
        """The histories of this log that witnesses follow instead of this one."""
        return [read_rival(one) for one in self.witnesses if one.rival]

    @property
    def seen(self) -> int:
        """How many witnesses signed the newest checkpoint, or a later tree."""
        ends = self.checkpoint.ends if self.checkpoint else 0
        return sum(one.ends >= ends for one in self.witnesses) if ends else 0


def present_log() -> Log | None:
    """Return the log that grows now; None before it was opened."""
    return Log.objects.order_by("-number").first()


def is_misnamed(log: Log) -> bool:
    """Tell whether a log bears the name of one machine or house, from a trial, while the site has one that lasts."""
    return not is_lasting(log.origin) and is_lasting(settings.LOG_ORIGIN)


def why_closed() -> str:
    """Say what the public log waits for, if it is not open yet."""
    if settings.LOG_ORIGIN:
        return _("It opens by itself, seconds after the site first serves.")
    return _("It bears the site's public address for ever, and opens once that is set: TEQUIO_BASE_URL.")


def frozen_logs() -> QuerySet[Log]:
    """Return the earlier logs, whose key was lost; what they published stays."""
    return Log.objects.order_by("number")[: max(0, Log.objects.count() - 1)]


def has_later_log() -> bool:
    """Tell, without the database, whether a second log was published: without one, no ark was continued here."""
    return folder_of(2).root.is_dir()


def list_published() -> Iterator[tuple[str, datetime | None]]:
    """Yield every checkpoint that was published, and when."""
    found = Checkpoint.objects.filter(published_at__isnull=False).order_by("ends")
    return found.values_list("note", "published_at").iterator()


def find_inherited() -> list[int]:
    """Return the numbers of the logs from whose ark somebody went on."""
    later = Log.objects.filter(number__gt=1) if has_later_log() else ()
    firsts = ((log, Entry.objects.filter(idx=log.base).first()) for log in later)
    return [log.number - 1 for log, row in firsts if row and row.stated and row.stated.evidence]


def witnesses() -> QuerySet[Witness]:
    """Return who watches now and counts for the quorum, the first to come first."""
    return Witness.objects.filter(retired_at=None, is_partner=False).order_by("added_at", "pk")


def partners() -> QuerySet[Witness]:
    """Return the other installations that cosign now."""
    return Witness.objects.filter(retired_at=None, is_partner=True).order_by("added_at", "pk")


def head() -> Head | None:
    """Return how the log stands; None before it was opened."""
    log = present_log()
    if log is None:
        return None
    newest = Checkpoint.objects.filter(log=log, published_at__isnull=False).order_by("-size").first()
    waiting = Entry.objects.filter(idx__isnull=True).order_by("id")
    first = waiting.values_list("event_id", flat=True).first()
    watching = tuple(witnesses())
    return Head(
        log, newest, waiting.count(), made_at(first) if first else None, watching, _unwitnessed_since(log, watching)
    )


def read_rival(witness: Witness) -> Rival:
    """Read what a witness follows instead of this log."""
    note = Note.parse(witness.rival.encode())
    stated = checkpoint.Checkpoint.parse(note.text)
    seen = checkpoint.cosignature_times(note, [VerifierKey.parse(witness.key)]).values()
    at = datetime.fromtimestamp(max(seen), UTC) if seen else witness.asked_at or witness.added_at
    return Rival(witness.name, stated.size, stated.root.hex(), at)


def _unwitnessed_since(log: Log, watching: tuple[Witness, ...]) -> datetime | None:
    """Return since when too few witnesses have seen what is published; None while enough have, or there is none."""
    needed = log.quorum or 1
    reached = sorted((one.ends for one in watching), reverse=True)
    if not reached:
        return None
    seen = reached[needed - 1] if len(reached) >= needed else 0
    first = Checkpoint.objects.filter(log=log, ends__gt=seen, published_at__isnull=False).order_by("ends").first()
    return first.published_at if first else None


def keys_of(log: Log) -> list[VerifierKey]:
    """Return the keys that verify a log's checkpoints, as the log itself states them, the first first.

    Raises Malformed if an entry that names one is damaged.
    """
    keys: list[str] = []
    for row in Entry.objects.filter(subject=urn(LOG, str(log.number)), type__in=_KEYS).order_by("seq"):
        if row.stated is None:
            raise Malformed(f"entry {row.idx} of the record is damaged, which names a key of {log.origin}")
        key = str(row.stated.data.get("key", ""))
        keys = [one for one in keys if one != key] if row.stated.type == KeyRetired.name else [*keys, key]
    return [VerifierKey.parse(key) for key in keys]


def url_of(log: Log) -> str:
    """Return where a log's files are served."""
    return f"{settings.BASE_URL}{PREFIX}{'' if log.number == 1 else f'/{log.number}'}"


def store_of(log: Log) -> Folder:
    """Return where the files of a log are: the first in LOG_ROOT, a later one in a folder of its number below."""
    return folder_of(log.number)


def folder_of(number: int) -> Folder:
    """Return where the files of a log are, by its number."""
    root = Path(settings.LOG_ROOT)
    return Folder(root if number == 1 else root / str(number))


def published_entry(standing: Standing) -> bytes | None:
    """Return the bytes that everybody reads at an entry's place in the public log; None while none can be read.

    It asks the files alone: whoever alters the database does not alter them.
    """
    if standing.index is None or standing.size is None:
        return None
    store = folder_of(standing.number)
    try:
        size = checkpoint.Checkpoint.parse(Note.parse(store.read(CHECKPOINT)).text).size
        return next(Reader(store, size).entries(standing.index, standing.index + 1), None)
    except OSError, Broken, Malformed:
        return None


def published_checkpoint(log: Log, keys: Sequence[VerifierKey]) -> tuple[checkpoint.Checkpoint, Note] | None:
    """Return the checkpoint that everybody sees, verified; None before the first. Raises Malformed, Unverified."""
    try:
        return checkpoint.open_signed(store_of(log).read(CHECKPOINT), keys)
    except FileNotFoundError:
        return None


def read_unsigned(number: int, size: int) -> Checkpoint | None:
    """Return how the public log stood at a size whose signature is not kept here: a restore loses those in between."""
    log = Log.objects.filter(number=number).first()
    try:
        found = published_checkpoint(log, keys_of(log)) if log else None
        if log is None or found is None or not 0 < size <= found[0].size:
            return None
        root = merkle.root(Reader(store_of(log), found[0].size).nodes, size)
    except OSError, Broken, Malformed, Unverified:
        return None
    return Checkpoint(log=log, size=size, ends=log.base + size, root=root)


def covering(ends: int) -> tuple[Log, Checkpoint] | None:
    """Return the log and the published checkpoint that first covered so many entries; None while there is none."""
    found = Checkpoint.objects.select_related("log").filter(ends__gte=ends, published_at__isnull=False)
    row = found.order_by("ends").first()
    return (row.log, row) if row else None


def standing_at(idx: int) -> Standing:
    """Return how far what was published at a number has come, also where the database has no such entry."""
    found, watching = covering(idx + 1), list(witnesses())
    if found is None:
        return Standing(watching=len(watching))
    log, row = found
    seen = sum(one.ends > idx for one in watching)
    return Standing(idx - log.base, log.number, row.size, bytes(row.root).hex(), seen, len(watching))


def logged_late(row: Entry, standing: Standing) -> datetime | None:
    """Return when a fact was first published, where that is more than a day after it happened as its office says."""
    if standing.size is None:
        return None
    found = Checkpoint.objects.filter(log=standing.number, size=standing.size).values_list("published_at", flat=True)
    at = found.first()
    happened = row.stated.moment if row.stated else None
    return at if at and happened and at - happened > _LATE else None


def find_first_told(subjects: Collection[str]) -> dict[str, datetime]:
    """Return since when the record tells of some subjects: since it was published, where that was late. One query."""
    covers = Checkpoint.objects.filter(published_at__isnull=False, ends__gt=OuterRef("idx")).order_by("ends")
    rows = Entry.objects.filter(subject__in=subjects, seq=1).annotate(
        logged=Subquery(covers.values("published_at")[:1])
    )
    moments = ((row, row.stated.moment) for row in rows if row.stated)
    return {row.subject: row.logged if row.logged and row.logged - at > _LATE else at for row, at in moments if at}


def policy() -> tlog.Policy:
    """Return whom this site names as its witnesses, and how many of them it asks for."""
    logs = [(key, url_of(log)) for log in Log.objects.order_by("number") for key in keys_of(log)]
    counted, beside = (
        [tlog.Witness(key.name, key, one.url) for one in some for key in [VerifierKey.parse(one.key)]]
        for some in (witnesses(), partners())
    )
    log = present_log()
    return tlog.simple(logs, counted, log.quorum if log else 0, beside=beside)
