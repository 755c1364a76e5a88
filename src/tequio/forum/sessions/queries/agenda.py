"""An agenda with its papers, and what waits to be put on one."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import Exists, ForeignObjectRel, OuterRef, Q, QuerySet

from tequio.forum.models import Body
from tequio.forum.sessions.models import Amendment, Item, Paper, Session
from tequio.forum.sessions.queries.citing import read_cite
from tequio.forum.sessions.vocab import FIXED, ItemKind
from tequio.kit.slot import Slot


@dataclass(frozen=True)
class Matter:
    """Something that waits for a body: its urn, the words of its item in the language in force, and its public page."""

    urn: str
    text: str
    url: str = ""
    title: str = ""  # of that page, among the papers
    presenter: str = ""
    under: str = ItemKind.SPECIFIC


# What waits for a session of a body that begins at an instant. The call is public: so must their words be.
waiting_matters: Slot[[Body, datetime], Sequence[Matter]] = Slot("forum.waiting_matters")


def find_waiting(session: Session) -> list[Matter]:
    """Return what waits for a session and is not on its agenda, each thing once."""
    placed = set(session.items.filter(is_withdrawn=False).values_list("matter", flat=True))
    found = {one.urn: one for answer in waiting_matters.ask(session.body, session.starts_at) for one in answer}
    return [one for urn, one in found.items() if urn not in placed]


def read_agenda(session: Session) -> tuple[list[Item], list[Paper]]:
    """Return the points in order, each with its `subitems` and `documents`; and the papers that belong to no point."""
    items = {one.pk: one for one in session.items.all()}
    points: list[Item] = []
    loose: list[Paper] = []
    for item in items.values():
        item.subitems, item.documents = [], []
    for item in items.values():
        item.parent = items[item.parent_id] if item.parent_id else None
        (item.parent.subitems if item.parent else points).append(item)
    for paper in session.papers.select_related("file__public_copy", "letter__jurisdiction"):
        (items[paper.item_id].documents if paper.item_id else loose).append(paper)
    return points, loose


def read_standing_agenda(session: Session) -> list[Item]:
    """Return the points that another session may repeat, with their `subitems`: not what came for one occasion.

    There are none of an agenda that lacks a point which every agenda has.
    """
    items = list(session.items.filter(is_withdrawn=False, matter=""))
    by_key = {one.pk: one for one in items}
    for item in items:
        item.subitems = [one for one in items if one.parent_id == item.pk]
        if item.parent_id in by_key:
            item.parent = by_key[item.parent_id]
    points = [one for one in items if one.parent_id is None]
    return points if {one.kind for one in points}.issuperset(FIXED) else []


def find_item(session: Session, cite: str) -> Item | None:
    """Return the item that words such as «fracción IV, inciso c)» name."""
    if (read := read_cite(cite)) is None:
        return None
    point, letter = read
    items = session.items.select_related("parent")
    return (
        items.filter(parent__order=point, order=letter) if letter else items.filter(parent=None, order=point)
    ).first()


def is_referred_to(row: Item | Paper) -> bool:
    """Tell whether anything that happened in the session names an item or a paper, in whatever table."""
    return keep_referred_to(type(row).objects.filter(pk=row.pk)).exists()


def keep_referred_to(rows: QuerySet[Any]) -> QuerySet[Any]:
    """Keep of some items or papers those that are referred to."""
    named = [
        Exists(one.field.model._base_manager.filter(**{one.field.name: OuterRef("pk")}))
        for one in rows.model._meta.get_fields(include_hidden=True)
        if isinstance(one, ForeignObjectRel) and one.field.model not in (Item, Paper, Amendment)
    ]
    return rows.filter(Q(*named, _connector=Q.OR))
