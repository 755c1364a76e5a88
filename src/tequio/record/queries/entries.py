"""The entries themselves: those of a subject, the feed, one of them with its neighbours; and the private trail."""

from __future__ import annotations

from dataclasses import dataclass

from django.db import connection
from django.db.models import Count, Max, QuerySet, Value

from tequio.kit.event import BY_NAME, Fact
from tequio.kit.prepared import prepared
from tequio.kit.topic import Topic
from tequio.record import leaf
from tequio.record.models import Delivery, Entry, Trail
from tequio.record.queries.truth import State, find_published, judge_entry
from tequio.record.vocab import COLUMNS
from tequio.tlog import merkle

_TENANTS = """
    WITH RECURSIVE hop(tenant) AS (
        SELECT min(tenant) FROM record_entry
        UNION ALL
        SELECT (SELECT min(tenant) FROM record_entry WHERE tenant > hop.tenant) FROM hop WHERE hop.tenant IS NOT NULL
    ) SELECT tenant FROM hop WHERE tenant IS NOT NULL
"""


@dataclass(frozen=True)
class Link:
    """An entry's place in its subject's chain, checked when it is read."""

    earlier: Entry | None
    later: Entry | None
    bytes_hold: bool
    chain_holds: bool
    unlike: tuple[str, ...] = ()  # the columns of the table that say something else than the bytes

    @property
    def unlike_in_words(self) -> str:
        """What those columns hold."""
        return ", ".join(str(COLUMNS[name]) for name in self.unlike)


def entries_of(*subjects: str) -> QuerySet[Entry]:
    """Return the entries of some subjects, newest first."""
    return Entry.objects.filter(subject__in=subjects).order_by("-id")


def tenants() -> list[str]:
    """Return the urns of the jurisdictions that have entries, hopping along the index instead of reading it whole."""
    with connection.cursor() as cursor:
        cursor.execute(_TENANTS)
        return [row[0] for row in cursor.fetchall()]


def link(row: Entry) -> Link:
    """Return what stands before and after an entry, and whether its bytes and its chain hold; one query.

    An entry before it that the database lacks comes from the public log.
    """
    truth = judge_entry(row)
    stated = truth.statement
    place = stated or row
    beside = {
        one.seq: one for one in Entry.objects.filter(subject=place.subject, seq__in=(place.seq - 1, place.seq + 1))
    }
    earlier, cited = beside.get(place.seq - 1), stated.prev if stated else None
    return Link(
        earlier=earlier or (find_published(cited) if cited else None),
        later=beside.get(place.seq + 1),
        bytes_hold=truth.state is State.SIGNED,
        chain_holds=stated is not None and (merkle.leaf_hash(bytes(earlier.entry)).hex() if earlier else None) == cited,
        unlike=unlike(row, stated) if stated else (),
    )


def unlike(row: Entry, stated: leaf.Stated) -> tuple[str, ...]:
    """Name the columns of a row that say something else than the bytes of its entry.

    One visitor is as good as another: the first release drew a handle for the bytes and another for the table.
    """
    said: dict[str, object] = {"event_id": stated.id, "at": stated.at}
    said |= {name: getattr(stated, name) for name in ("type", "tenant", "subject", "seq", "actor")}
    said["leaf_hash"] = stated.hash
    found = {**vars(row), "event_id": str(row.event_id), "at": leaf.instant(row.at), "leaf_hash": bytes(row.leaf_hash)}
    if all(":visitor:" in one for one in (row.actor, stated.actor)):
        found["actor"] = stated.actor
    return tuple(name for name in said if found[name] != said[name])


def feed(*, tenant: str = "", type: str = "") -> QuerySet[Entry]:
    """Return every entry, newest first, of one jurisdiction and of one kind or one topic if asked."""
    entries = Entry.objects.order_by("-id")
    if tenant:
        entries = entries.filter(tenant=tenant)
    if type in set(Topic):
        kinds = [name for name, event in BY_NAME.items() if issubclass(event, Fact) and event.topic == type]
        return entries.filter(type__in=kinds)
    return entries.filter(type=type) if type else entries


def has_unheard(reaction: str) -> bool:
    """Tell whether a reaction has still to hear of some fact."""
    return bool(_select_unheard(reaction))


@prepared
def _select_unheard(reaction: str) -> QuerySet[Delivery, tuple[bool]]:
    return Delivery.objects.filter(reaction=reaction, entry__isnull=False).order_by().values_list(Value(True))[:1]


def list_unheard(reaction: str) -> set[str]:
    """Return the subjects of the facts that a reaction has still to hear."""
    waiting = Delivery.objects.filter(reaction=reaction, entry__isnull=False)
    return set(waiting.values_list("entry__subject", flat=True))


def newest_number() -> int:
    """Return the number of the newest entry; 0 before the first."""
    return Entry.objects.order_by("-id").values_list("id", flat=True).first() or 0


def count_entries(*types: str) -> int:
    """Count the entries of some kinds, in all places."""
    return Entry.objects.filter(type__in=types).count()


def count_traces(*types: str) -> tuple[int, int]:
    """Return how many private traces of some kinds are kept, in all places, and the number of the newest."""
    found = Trail.objects.filter(type__in=types).aggregate(count=Count("pk"), newest=Max("pk", default=0))
    return found["count"], found["newest"]


def entries_after(event_id: str, *, type: str = "", subject: str = "", tenant: str = "") -> QuerySet[Entry]:
    """Return the entries that follow one, oldest first; from the first where it is empty."""
    asked = {"type": type, "subject": subject, "tenant": tenant}
    found = Entry.objects.filter(**{name: value for name, value in asked.items() if value}).order_by("id")
    return found.filter(pk__gt=Entry.objects.filter(event_id=event_id).values("pk")[:1]) if event_id else found


def entry(event_id: str) -> Entry | None:
    """Return one entry by its event id."""
    return Entry.objects.filter(event_id=event_id).first()


def of_types(*types: str, tenant: str) -> QuerySet[Entry]:
    """Return the entries of some kinds about a place, newest first."""
    return Entry.objects.filter(type__in=types, tenant=tenant).order_by("-id")


def withheld_in(row: Entry) -> int:
    """Count the personal values of an entry that are kept apart; 0 where there was none, or all were erased."""
    return row.withheld.filter(erased_at__isnull=True).count()


def trail_of(subject: str) -> QuerySet[Trail]:
    """Return the private traces about a subject, newest first."""
    return Trail.objects.filter(subject=subject).order_by("-id")
