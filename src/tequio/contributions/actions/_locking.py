"""What every action of this room shares: the thread that it locks, and what its facts are about."""

from __future__ import annotations

from datetime import datetime
from typing import Any, cast

from tequio.contributions.models import Contribution, Thread
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer


def lock_thread(thread: Thread) -> Thread:
    """Lock a thread, so that whoever speaks and whoever closes take turns."""
    return lock_row(Thread.objects.select_related("jurisdiction"), thread.pk)


def ensure_thread(*, thing: str, subject: str, purpose: str, jurisdiction: Jurisdiction, at: datetime) -> Thread:
    """Return the thread about a thing, locked; opened here if nobody ever spoke about it."""
    found, _is_new = Thread.objects.get_or_create(
        thing=thing, purpose=purpose, defaults={"jurisdiction": jurisdiction, "subject": subject, "opened_at": at}
    )
    return lock_thread(found)


def lock_contribution(contribution: Contribution) -> Contribution:
    """Lock a contribution's thread and return it as it stands now."""
    thread = lock_thread(contribution.thread)
    found = lock_row(Contribution.objects, contribution.pk)
    found.thread = thread
    return found


def event_fields(contribution: Contribution) -> dict[str, Any]:
    """Name what a fact of this room is about."""
    return thread_event_fields(contribution.thread) | {"contribution": contribution.urn}


def thread_event_fields(thread: Thread) -> dict[str, Any]:
    """Name the thing that is spoken of, and whose chain tells it."""
    return {"tenant": thread.jurisdiction.urn, "subject": thread.subject, "thing": thread.thing}


def as_officer(actor: Actor) -> Officer:
    """Return the actor as the office that a policy has made sure of."""
    return cast(Officer, actor)
