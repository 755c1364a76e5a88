"""What the actions of sessions share."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db.models import ProtectedError, QuerySet
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.files.actions import forget_file
from tequio.forum.models import Body
from tequio.forum.sessions import events, queries
from tequio.forum.sessions.models import Amendment, Item, Paper, Session
from tequio.forum.sessions.vocab import (
    COLUMNS,
    LONGEST_ITEM,
    LONGEST_MINUTES,
    MOST_ITEMS,
    ItemKind,
    SessionKind,
    SessionMode,
    SessionState,
)
from tequio.forum.vocab import LONGEST_TITLE
from tequio.kit import link, when
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.locking import lock_row
from tequio.kit.ordinal import MOST
from tequio.kit.policy import Refused
from tequio.kit.text import tidy
from tequio.record.actions import audit, record


def lock_session(session: Session) -> Session:
    """Lock a session: whoever changes it, its agenda or its floor does."""
    return lock_row(queries.sessions_at_hand(), session.pk)


def name_session(session: Session) -> dict[str, Any]:
    """Return what every event of a session begins with."""
    return {"tenant": session.jurisdiction.urn, "subject": session.urn}


def take_words(field: str, text: str, most: int) -> str:
    """Return words, tidy. Raises Refused if they are too many."""
    if len(words := tidy(text)) > most:
        raise Refused(field, _("Shorten this to %(most)s characters.") % {"most": most})
    return words


def fill_session(session: Session, values: Mapping[str, Any]) -> None:
    """Give a session when, where and what for. Raises Refused for what no call could say."""
    for name in (name for name in COLUMNS if name in values):
        value, most = values[name], getattr(Session._meta.get_field(name), "max_length", None) or LONGEST_ITEM
        setattr(session, name, take_words(name, value, most) if isinstance(value, str) else value)
    if session.kind not in SessionKind.values or session.mode not in SessionMode.values:
        raise Refused(None, _("Choose the kind of session, and how people take part."))
    if session.starts_at is None or not when.EARLIEST <= session.starts_at.year <= when.LATEST:
        raise Refused("on", _("Check the year."))
    if not 0 < session.minutes <= LONGEST_MINUTES:
        raise Refused("minutes", _("Write a number from 1 to %(most)s.") % {"most": LONGEST_MINUTES})
    for name in ("remote_url", "watch_url"):
        if getattr(session, name) and link.slip(getattr(session, name)):
            raise Refused(name, _("Write the whole address, beginning with https://"))
    session.time_zone = session.time_zone or session.jurisdiction.time_zone
    _number_session(session)


def _number_session(session: Session) -> None:
    """Give a session the next number, or see that its own is free that year: some bodies count anew in January."""
    lock_row(Body.objects, session.body_id)
    session.number = session.number or queries.offer_number(session.body, session.kind)
    if not 0 < session.number <= MOST:
        raise Refused("number", _("Write a number from 1 to %(most)s.") % {"most": MOST})
    if is_number_taken(session):
        raise Refused("number", _("This body has a session of this kind with this number in that year already."))


def is_number_taken(session: Session) -> bool:
    """Tell whether another session of its body, kind and year has the number of one."""
    others = queries.sessions_at_hand().filter(body=session.body, kind=session.kind, number=session.number)
    others = others.exclude(pk=session.pk).exclude(state__in=(SessionState.CANCELLED, SessionState.NOT_HELD))
    return any(one.on.year == session.on.year for one in others)


def check_place(session: Session) -> None:
    """Raise Refused unless a call tells the seats where to go."""
    if lacking := queries.find_lacking_place(session):
        raise lacking


def give_notice(session: Session, short_notice: str, at: datetime) -> queries.Notice:
    """Write down the notice of a call that leaves now. Raises Refused if it is short and nobody says why."""
    notice = queries.reckon_notice(session, on=session.jurisdiction.day_of(at))
    session.short_notice = take_words("short_notice", short_notice, LONGEST_ITEM) if notice.is_short else ""
    if notice.is_short and not session.short_notice:
        raise Refused("short_notice", _("%(notice)s Choose a later day, or say why.") % {"notice": notice})
    session.notice_owed, session.notice_given = notice.owed, notice.given
    session.notice_in_working_days = notice.in_working_days
    return notice


def append_item(session: Session, parent: Item | None, **said: Any) -> Item:
    """Write an item after its siblings; a point of no stated kind, before the general matters and the act."""
    siblings = list(session.items.filter(parent=parent))
    if len(siblings) >= MOST_ITEMS:
        raise Refused(
            None, _("An agenda has at most %(most)s points, and a point as many sub-items.") % {"most": MOST_ITEMS}
        )
    item, place = Item(session=session, parent=parent, order=0, **said), len(siblings)
    while "kind" not in said and place and siblings[place - 1].kind in (ItemKind.GENERAL, ItemKind.ACT):
        place -= 1
    number_items([*siblings[:place], item, *siblings[place:]])
    return item


def number_items(siblings: list[Item]) -> None:
    """Give items their places, from 1."""
    for order, item in enumerate(siblings, start=1):
        if item.order != order:
            item.order = order
            item.save()


def read_waiting(session: Session) -> list[queries.Matter]:
    """Return what waits for a session, in the language in which agendas are written."""
    with translation.override(settings.LANGUAGE_CODE):
        return queries.find_waiting(session)


def append_matter(session: Session, matter: queries.Matter, point: Item | None) -> Item:
    """Write the item of something that waited, with its page as a paper."""
    said = {"text": matter.text, "presenter": matter.presenter[:LONGEST_TITLE], "matter": matter.urn}
    item = append_item(session, point, **said)
    if matter.url:
        title = (matter.title or matter.text)[:LONGEST_TITLE]
        Paper.objects.create(session=session, item=item, title=title, url=matter.url)
    return item


def amend_session(session: Session, change: str, *, at: datetime, **said: Any) -> None:
    """Write down a change of a public call, and give it the next number for the calendars."""
    session.sequence, session.changed_at = session.sequence + 1, at
    session.save()
    Amendment.objects.create(session=session, sequence=session.sequence, change=change, at=at, **said)


def _state_change(session: Session, change: str, *, actor: Actor, at: datetime, **said: Any) -> None:
    """State a change: a trace of a draft; of a public session a fact, and a line that everybody reads."""
    if not session.is_public:
        audit(events.SessionDrafted(**name_session(session), after={"change": change}), actor=actor, at=at)
        return
    amend_session(session, change, at=at, **said)
    told: dict[str, Any] = {"on": session.on, "change": change, "sequence": session.sequence}
    record(
        events.CallChanged(**name_session(session), **told, text=queries.write_call_text(session)[1]),
        actor=actor,
        at=at,
    )


def drop_papers(papers: QuerySet[Paper], *, at: datetime) -> None:
    """Delete papers, and erase the files that nothing else stands on."""
    kept = [one.file for one in papers.select_related("file") if one.file]
    papers.delete()
    for file in {one.pk: one for one in kept}.values():
        with suppress(ProtectedError):
            forget_file(file=file, actor=SYSTEM, at=at)
