"""Writing the record: a fact and its change stand in one transaction, or neither stands."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from datetime import datetime
from uuid import UUID

from django.db import connection, transaction
from django.db.models import TextField
from django.db.models.functions import Cast
from django.utils.translation import gettext_lazy as _

from tequio.kit import ids
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.event import Event, Fact, Trace, json_value
from tequio.kit.policy import Refused
from tequio.kit.slot import Slot
from tequio.kit.urn import SITE
from tequio.record import leaf, queries
from tequio.record.events import PartnerNamed, PartnerRetired
from tequio.record.models import Delivery, Entry, Installation, Log, Trail, Withheld, Witness
from tequio.record.vocab import MOST_WITNESSES
from tequio.tlog import merkle
from tequio.tlog.note import Malformed

# Which reactions hear which event: filled by config/reactions.py at start.
listeners: dict[str, tuple[str, ...]] = {}

# Filled by the rooms: each may refuse a change by raising, before its fact or its trace is taken.
gates: Slot[[Event, Actor, datetime], None] = Slot("record.gates")

# One statement opens the chain or locks its head, on both databases.
_LOCK_HEAD = """
    INSERT INTO record_subjecthead (subject, seq, leaf_hash) VALUES (%s, 0, NULL)
    ON CONFLICT (subject) DO UPDATE SET subject = excluded.subject RETURNING seq, leaf_hash
"""
_MOVE_HEAD = "UPDATE record_subjecthead SET seq = %s, leaf_hash = %s WHERE subject = %s"


class OutsideTransaction(RuntimeError):
    """A fact was stated outside a transaction, so its change could be lost without it."""


@transaction.atomic
def found_installation(*, site: str, at: datetime) -> Installation:
    """Give this installation its name, for ever.

    Raises Refused if the name cannot stand in a urn, or if there already is one.
    """
    if not SITE.fullmatch(site):
        raise Refused("site", _("Use only small letters without accents, digits and hyphens; for example: nuevo-leon."))
    if Installation.objects.exists():
        raise Refused("site", _("This installation already has its name, and names never change."))
    return Installation.objects.create(site=site, born_at=at)


def record(event: Fact, *, actor: Actor, at: datetime) -> Entry:
    """State a public fact: append its final bytes to its subject's chain.

    Runs in the caller's transaction, in three statements (more only for withheld values and reactions).
    """
    _inside_transaction()
    if not isinstance(event, Fact):
        raise TypeError("record() takes a Fact; a private Trace goes to audit()")
    gates.ask(event, actor, at)
    disclosures = leaf.disclose(event.withheld)
    event_id, handle = ids.uuid7(), actor.handle  # a visitor has another handle each time it is asked for
    with connection.cursor() as cursor:
        cursor.execute(_LOCK_HEAD, [event.subject])
        last, last_hash = cursor.fetchone()
        entry = leaf.leaf_bytes(
            id=str(event_id),
            type=event.name,
            at=at,
            tenant=event.tenant,
            subject=event.subject,
            seq=last + 1,
            prev=bytes(last_hash).hex() if last_hash is not None else None,
            actor=handle,
            data=event.data(),
            evidence=event.evidence,
            disclosures=disclosures,
            corrects=event.corrects,
        )
        digest = merkle.leaf_hash(entry)
        row = Entry.objects.create(
            event_id=event_id,
            type=event.name,
            at=at,
            tenant=event.tenant,
            subject=event.subject,
            seq=last + 1,
            actor=handle,
            entry=entry,
            leaf_hash=digest,
        )
        cursor.execute(_MOVE_HEAD, [last + 1, digest, event.subject])
    if disclosures:
        Withheld.objects.bulk_create(
            Withheld(entry=row, name=one.name, value=one.value, salt=one.salt) for one in disclosures
        )
    _announce(event, at, entry=row)
    return row


def audit(event: Trace, *, actor: Actor, at: datetime) -> Trail:
    """Leave a private trace in the caller's transaction: office, instant, before, after."""
    _inside_transaction()
    if not isinstance(event, Trace):
        raise TypeError("audit() takes a Trace; a public Fact goes to record()")
    gates.ask(event, actor, at)
    before: Mapping[str, object] = json_value(event.before)
    after: Mapping[str, object] = json_value(event.after)
    row = Trail.objects.create(
        type=event.name,
        at=at,
        tenant=event.tenant,
        subject=event.subject,
        actor=actor.handle,
        data=event.data(),
        before=before,
        after=after,
    )
    _announce(event, at, trail=row)
    return row


@transaction.atomic
def forget_trail(*, tenant: str, before: datetime) -> int:
    """Delete the private traces of a jurisdiction from before an instant, and return how many. Facts stay for ever."""
    count, _by_model = Trail.objects.filter(tenant=tenant, at__lt=before).delete()
    return count


@transaction.atomic
def forget_traces(*, subject: str) -> int:
    """Delete the private traces about a thing that is itself erased: they may hold its hash. Return how many."""
    count, _by_model = Trail.objects.filter(subject=subject).delete()
    return count


@transaction.atomic
def mask_trail(address: str) -> None:
    """Take a mail address out of the private traces; who did what, and when, stays."""
    pattern = re.compile(rf"(?:(?<=\\n)|(?<![\w.+-])){re.escape(address)}(?![\w-]|\.\w)", re.IGNORECASE)
    for column in ("data", "before", "after"):
        holding = Trail.objects.alias(text=Cast(column, TextField())).filter(text__icontains=address)
        for pk, value in holding.values_list("pk", column):
            Trail.objects.filter(pk=pk).update(**{column: json.loads(pattern.sub("…", json.dumps(value)))})


@transaction.atomic
def erase_withheld(*, event_id: UUID, names: Iterable[str], at: datetime, others: Iterable[UUID] = ()) -> int:
    """Erase personal values of an entry with their salts, and return how many. Its bytes stay, and tell nothing.

    Whoever calls states the erasure as a fact of its own, in the same transaction. `others` are more such entries.
    """
    kept = Withheld.objects.filter(
        entry__event_id__in=[event_id, *others], name__in=list(names), erased_at__isnull=True
    )
    return kept.update(value="", salt="", erased_at=at)


@transaction.atomic
def keep_unproven(*, event_id: UUID, values: Mapping[str, str]) -> None:
    """Keep personal values of an entry that came in an ark, so that they can be erased. Their salts stayed behind."""
    for row in Entry.objects.filter(event_id=event_id):
        Withheld.objects.bulk_create(Withheld(entry=row, name=name, value=value) for name, value in values.items())


@transaction.atomic
def name_partner(*, site: str, key: str, url: str, is_private: bool, at: datetime) -> None:
    """Name another installation as a witness that counts in no quorum, or take its new key.

    Raises Refused if it would be one too many, or if its key is another witness's.
    """
    named = hold_log()
    queries.partners().filter(url=url).update(retired_at=at)
    if Witness.objects.filter(retired_at=None).count() >= MOST_WITNESSES:
        raise Refused(None, _("A log has at most %(n)s witnesses.") % {"n": MOST_WITNESSES})
    if Witness.objects.filter(key=key).exclude(is_partner=True, url=url).exists():
        raise Refused(None, _("This witness is here already."))
    said = {"name": site, "url": url, "is_partner": True, "is_private": is_private, "added_at": at, "retired_at": None}
    Witness.objects.update_or_create(key=key, defaults=said)
    try:
        queries.policy()
    except Malformed as error:
        raise Refused(None, _("It cannot stand beside the others: %(why)s.") % {"why": error}) from error
    record(PartnerNamed(tenant=named, subject=named, site=site, key=key), actor=SYSTEM, at=at)


@transaction.atomic
def retire_partner(*, url: str, at: datetime) -> None:
    """Stop asking another installation, if it was named. What it signed stays."""
    for one in queries.partners().filter(url=url):
        named = hold_log()
        Witness.objects.filter(pk=one.pk).update(retired_at=at)
        record(PartnerRetired(tenant=named, subject=named, site=one.name, key=one.key), actor=SYSTEM, at=at)


def hold_log() -> str:
    """Keep others from changing who watches the log until the transaction ends; return its urn. Raises Refused."""
    log = Log.objects.select_for_update().order_by("-number").first()
    if log is None:
        raise Refused(None, _("The log is not open yet") + f". {queries.why_closed()}")
    return queries.urn("log", str(log.number))


def take_unheard(reaction: str, *, most: int) -> set[str]:
    """Return the subjects of some facts that a reaction has still to hear, to whoever does its work in its stead.

    They count as heard if the caller's transaction is kept.
    """
    _inside_transaction()
    waiting = Delivery.objects.filter(reaction=reaction, entry__isnull=False).order_by("pk")
    subjects = dict(waiting.values_list("pk", "entry__subject")[:most])
    Delivery.objects.filter(pk__in=subjects).delete()
    return set(subjects.values())


def _announce(event: Event, at: datetime, *, entry: Entry | None = None, trail: Trail | None = None) -> None:
    reactions = listeners.get(event.name, ())
    if reactions:
        Delivery.objects.bulk_create(
            Delivery(entry=entry, trail=trail, reaction=reaction, not_before=at) for reaction in reactions
        )


def _inside_transaction() -> None:
    if not connection.in_atomic_block:
        raise OutsideTransaction("state facts inside transaction.atomic, beside the change that they tell")
