"""Writing down a session, and changing when, where and what for."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.forum.models import Body
from tequio.forum.policies import can_change_body
from tequio.forum.sessions import events, policies, queries
from tequio.forum.sessions.actions import _writing as writing
from tequio.forum.sessions.actions._letters import mail_call
from tequio.forum.sessions.actions._writing import _state_change
from tequio.forum.sessions.models import Item, Paper, Session
from tequio.forum.sessions.vocab import COLUMNS, LONGEST_ITEM, MOST_ITEMS, SKELETON, Change, ItemKind
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.record.actions import audit


@transaction.atomic
def draft_session(
    *,
    body: Body,
    values: Mapping[str, Any],
    with_skeleton: bool = True,
    with_waiting: bool = True,
    like: Session | None = None,
    repeated: Collection[str] = (),
    actor: Actor,
    at: datetime,
) -> Session:
    """Write down a session, private until it is called, with the points of every agenda and what waits for it.

    `values` are of vocab.COLUMNS; without a number it gets the next. Nothing waits for a session of the past.
    With `like`, it has the usual points as that session worded them, and its items whose public ids are `repeated`.
    """
    require(can_change_body(actor, body))
    session = Session(body=body, changed_at=at)
    writing.fill_session(session, values)
    session.save()
    standing = queries.read_standing_agenda(like) if like and like.body_id == body.pk else []
    points = _repeat_items(session, None, standing, repeated) or (_write_skeleton(session) if with_skeleton else [])
    by_kind = {one.kind: one for one in points}
    if with_skeleton and with_waiting and session.starts_at > at:
        for matter in writing.read_waiting(session)[:MOST_ITEMS]:
            writing.append_matter(session, matter, by_kind.get(matter.under) or by_kind.get(ItemKind.GENERAL))
    audit(events.SessionDrafted(**writing.name_session(session)), actor=actor, at=at)
    return session


@transaction.atomic
def draft_second_call(*, session: Session, values: Mapping[str, Any], actor: Actor, at: datetime) -> Session:
    """Write down the second call of a session that lacked quorum: its number, agenda and papers, at another time."""
    first = writing.lock_session(session)
    require(policies.can_call_again(actor, first))
    second = Session(body=first.body, first_call=first, changed_at=at)
    writing.fill_session(second, {name: getattr(first, name) for name in COLUMNS} | _keep_ordinal(values))
    _check_after_first(second)
    second.save()
    points, loose = queries.read_agenda(first)
    _copy_agenda(second, None, points, loose)
    audit(events.SessionDrafted(**writing.name_session(second)), actor=actor, at=at)
    return second


@transaction.atomic
def change_session(
    *,
    session: Session,
    values: Mapping[str, Any],
    revision: int | None = None,
    reason: str = "",
    short_notice: str = "",
    actor: Actor,
    at: datetime,
) -> Session:
    """Change when, where or what for. After the call it needs a reason, which is published, and the seats are told.

    Another day has its notice counted anew. Raises Refused if somebody else saved since `revision`.
    """
    session = writing.lock_session(session)
    require(policies.can_change_session(actor, session))
    before, day = {name: getattr(session, name) for name in COLUMNS}, session.on
    writing.fill_session(session, _keep_ordinal(values) if session.has_fixed_numerals else values)
    if all(getattr(session, name) == value for name, value in before.items()):
        return session
    if revision is not None and revision != session.revision:
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    _check_after_first(session)
    is_moved = session.starts_at != before["starts_at"]
    if session.is_public:
        reason = writing.take_words("reason", take_reason(reason), LONGEST_ITEM)
    if session.is_public and not session.is_retold:
        writing.check_place(session)
        _check_move(session, is_moved=is_moved, at=at)
        if session.on != day:
            writing.give_notice(session, short_notice, at)
    session.revision += 1
    session.save()
    change, was_at = (Change.MOVED, before["starts_at"]) if is_moved else (Change.DETAILS, None)
    _state_change(session, change, reason=reason, was_at=was_at, actor=actor, at=at)
    if session.is_public:
        mail_call(session, at)
    return session


def _write_skeleton(session: Session) -> list[Item]:
    with translation.override(settings.LANGUAGE_CODE):
        points = [
            Item(session=session, order=order, kind=kind, text=str(text))
            for order, (kind, text) in enumerate(SKELETON.items(), start=1)
        ]
    return Item.objects.bulk_create(points)


def _repeat_items(session: Session, parent: Item | None, items: list[Item], repeated: Collection[str]) -> list[Item]:
    made: list[Item] = []
    for item in items:
        if item.kind != ItemKind.OTHER or any(one.public_id in repeated for one in (item, *item.subitems)):
            said = {name: getattr(item, name) for name in ("kind", "text", "presenter")}
            made.append(Item.objects.create(session=session, parent=parent, order=len(made) + 1, **said))
            _repeat_items(session, made[-1], item.subitems, repeated)
    return made


def _keep_ordinal(values: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in values.items() if name not in ("kind", "number")}


def _check_after_first(session: Session) -> None:
    if session.first_call and session.starts_at <= session.first_call.starts_at:
        raise Refused("on", _("The second call is for a later day or hour than the first."))


def _check_move(session: Session, *, is_moved: bool, at: datetime) -> None:
    if is_moved and session.steps:
        raise Refused("on", _("The roll call has begun. Note that there is no quorum, or cancel the session."))
    if is_moved and session.starts_at <= at:
        raise Refused("on", _("That day and hour have passed."))


def _copy_agenda(session: Session, parent: Item | None, items: list[Item], papers: list[Paper]) -> None:
    for paper in papers:
        said = {name: getattr(paper, name) for name in ("title", "file", "letter", "url")}
        Paper.objects.create(session=session, item=parent, **said)
    for item in items:
        said = {name: getattr(item, name) for name in ("order", "kind", "text", "presenter", "matter", "is_withdrawn")}
        _copy_agenda(
            session, Item.objects.create(session=session, parent=parent, **said), item.subitems, item.documents
        )
