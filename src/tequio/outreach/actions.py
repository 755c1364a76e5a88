"""Writing, publishing, correcting and withdrawing the items of outreach, of whichever kind."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any, TypeVar

from django.db import transaction
from django.db.models import ProtectedError

from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.policy import require
from tequio.kit.reason import take_reason
from tequio.outreach import events, policies
from tequio.outreach.models import Item
from tequio.outreach.vocab import State
from tequio.people.models import Jurisdiction, refuse_deletion
from tequio.record.actions import audit, record

T = TypeVar("T", bound=Item)


@transaction.atomic
def draft_item(
    *, kind: type[T], jurisdiction: Jurisdiction, values: Mapping[str, Any], actor: Actor, at: datetime
) -> T:
    """Write down an item, private until it is published. `values` are fields of its TOLD; raises Refused."""
    require(policies.can_keep_outreach(actor, jurisdiction))
    item = kind(jurisdiction=jurisdiction)
    item.take_values(values)
    item.save()
    audit(events.ItemDrafted(**item.envelope, after={"item": str(item)}), actor=actor, at=at)
    return item


@transaction.atomic
def change_item(
    *, item: T, values: Mapping[str, Any], reason: str = "", revision: int | None = None, actor: Actor, at: datetime
) -> T:
    """Change an item; once it is public, with a reason. Raises Refused if somebody else saved since `revision`."""
    item = item.lock_row()
    require(policies.can_change_item(actor, item))
    before = item.public_data
    item.take_values(values)
    if item.public_data == before:
        return item
    item.count_change(reason, revision)
    item.save()
    if item.is_public:
        record(events.ItemCorrected(**_cite_item(item), why=hash_text(item.reason)), actor=actor, at=at)
    else:
        audit(events.ItemDrafted(**item.envelope, after={"item": str(item)}), actor=actor, at=at)
    return item


@transaction.atomic
def delete_item(*, item: Item, actor: Actor, at: datetime) -> None:
    """Delete an item that was never public, unless others belong to it."""
    item = item.lock_row()
    require(policies.can_delete_item(actor, item))
    audit(events.ItemDeleted(**item.envelope, before={"item": str(item)}), actor=actor, at=at)
    try:
        item.delete()
    except ProtectedError as held:
        raise refuse_deletion(held) from held


@transaction.atomic
def publish_item(*, item: T, actor: Actor, at: datetime) -> T:
    """Put an item in its public list. Once more changes nothing."""
    item = item.lock_row()
    require(policies.can_publish_item(actor, item))
    if item.is_public:
        return item
    item.state = State.PUBLISHED
    item.take_values({})
    item.save()
    record(events.ItemPublished(**_cite_item(item)), actor=actor, at=at)
    return item


@transaction.atomic
def withdraw_item(*, item: T, reason: str, actor: Actor, at: datetime) -> T:
    """Take an item from its public list; its page stays, with the reason."""
    item = item.lock_row()
    require(policies.can_withdraw_item(actor, item))
    item.state, item.reason = State.WITHDRAWN, take_reason(reason)
    item.save()
    record(events.ItemWithdrawn(**item.envelope, kind=item.kind, why=hash_text(item.reason)), actor=actor, at=at)
    return item


def _cite_item(item: Item) -> dict[str, Any]:
    return item.envelope | {"kind": item.kind, "text": item.write_text()[1]}
