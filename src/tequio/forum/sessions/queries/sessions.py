"""Which sessions somebody may see, and the text that the record cites of each."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from django.db.models import OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import JSONObject, TruncDate
from django.http import Http404
from django.shortcuts import get_object_or_404

from tequio.files.queries import Use
from tequio.forum.models import Body, Holder
from tequio.forum.queries import keeps
from tequio.forum.sessions.models import Item, Paper, Session
from tequio.forum.sessions.queries.agenda import read_agenda
from tequio.forum.sessions.vocab import SessionState
from tequio.forum.vocab import Capacity
from tequio.gatherings.queries import Panel as Panel
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.ordinal import MOST
from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction
from tequio.people.queries import Request
from tequio.record import queries as record

AGENDA = 50  # the order of the agenda among the panels
# More sections of a session's page: filled by the subjects above.
session_panels: Slot[[Session, Actor, datetime], Panel | None] = Slot("forum.session_panels")
# What a call that is issued on a day rests on, in words that follow «on the basis of»; empty without rules in force.
call_grounds: Slot[[Session, date], str] = Slot("forum.call_grounds")


def sessions_at_hand() -> QuerySet[Session]:
    """Return every session, with its body and its place."""
    return Session.objects.select_related("body__jurisdiction")


def public_sessions() -> QuerySet[Session]:
    """Return the sessions that everybody may see, of every place."""
    return sessions_at_hand().exclude(state=SessionState.DRAFT).select_related("first_call")


def sessions_with_chair(place: Jurisdiction) -> QuerySet[Any]:
    """Return every session with its `chair`: who presided over its body when its call last changed, or None."""
    at, day = OuterRef("changed_at"), OuterRef("changed_on")
    sitting = Holder.objects.filter(
        Q(ended_at=None) | Q(ended_at__gt=at),
        Q(term_ends_on=None) | Q(term_ends_on__gte=day),
        Q(seat__starts_on=None) | Q(seat__starts_on__lte=day),
        Q(seat__ends_on=None) | Q(seat__ends_on__gte=day),
        seat__body=OuterRef("body"),
        seat__presides=True,
        capacity=Capacity.TITULAR,
        since__lte=at,
    )
    named = sitting.values(said=JSONObject(name="name", title="title", institution="seat__institution__name"))
    found = sessions_at_hand().alias(changed_on=TruncDate("changed_at", tzinfo=ZoneInfo(place.time_zone)))
    return found.annotate(chair=Subquery(named[:1]))


def find_chair(session: Session) -> Any:
    """Return the `chair` of a session; no query if it was read with it."""
    found: Any = session if hasattr(session, "chair") else sessions_with_chair(session.jurisdiction).get(pk=session.pk)
    return found.chair


def find_session(request: Request, public_id: str, among: QuerySet[Session] | None = None) -> Session:
    """Return the session of an address, if its reader may see it; else raise Http404."""
    among = sessions_at_hand() if among is None else among
    found = get_object_or_404(among, body__jurisdiction=request.jurisdiction, public_id=public_id)
    if not (found.is_public or keeps(request.actor, found.body)):
        raise Http404
    return found


def offer_number(body: Body, kind: str) -> int:
    """Return the number that follows that of a body's latest session of a kind; a cancelled one leaves its own free."""
    latest = body.sessions.filter(kind=kind).exclude(state=SessionState.CANCELLED).order_by("-starts_at", "-number")
    taken = [(one.on.year, one.number) for one in latest.select_related("body__jurisdiction")[:MOST]]
    return min(MOST, max((number for year, number in taken if year == taken[0][0]), default=0) + 1)


def resolve_sessions(urns: Iterable[str]) -> dict[str, record.Resolved]:
    """Say what sessions some urns name: the public ones."""
    prefix = record.urn("session", "")
    wanted = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return {
        one.urn: record.Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in (public_sessions().filter(public_id__in=wanted) if wanted else ())
    }


def call_document(session: Session) -> dict[str, Any]:
    """Return the public text of a call and its agenda: what its facts cite."""
    points, loose = read_agenda(session)
    named = ("kind", "number", "objective", "minutes", "mode", "where", "watch_url", "on_implementation", "is_retold")
    notice = ("notice_owed", "notice_given", "notice_in_working_days", "short_notice")
    return {
        "type": "session",
        "id": session.urn,
        "jurisdiction": session.jurisdiction.urn,
        "body": session.body.urn,
        "first_call": session.first_call.urn if session.first_call else None,
        "on": session.on.isoformat(),
        "hour": session.hour,
        "time_zone": session.time_zone,
        **{name: getattr(session, name) for name in (*named, *notice)},
        # Only where it is said: a text that the record cited before keeps its bytes.
        **({"accessibility": session.accessibility} if session.accessibility else {}),
        "remote_url": session.public_remote_url,
        "agenda": [_write_item(one) for one in points],
        "papers": [_write_paper(one) for one in loose],
        "changes": [
            {"sequence": one.sequence, "change": one.change, "reason": one.reason} for one in session.amendments.all()
        ],
    }


def write_call_text(session: Session) -> tuple[str, str]:
    """Return the canonical JSON of a call, and its SHA-256 in hex."""
    return encode_document(call_document(session))


def _write_item(item: Item) -> dict[str, Any]:
    said = {name: getattr(item, name) for name in ("mark", "kind", "text", "presenter", "matter", "is_withdrawn")}
    papers, items = [_write_paper(one) for one in item.documents], [_write_item(one) for one in item.subitems]
    return said | {"papers": papers, "items": items}


def _write_paper(paper: Paper) -> dict[str, Any]:
    return {
        "title": paper.title,
        "sha256": paper.file.original_id if paper.file else None,
        "letter": paper.letter.urn if paper.letter else None,
        "url": paper.url,
    }


def paper_files_visible(files: Collection[int], actor: Actor) -> set[int]:
    """Return which of some files an actor may see as papers: those of public sessions, and of drafts that it keeps."""
    return {pk for pk, one in _sessions_by_file(files) if one.is_public or keeps(actor, one.body)}


def paper_files_kept(files: Collection[int], actor: Actor) -> set[int]:
    """Return which of some files are papers of a body that an actor keeps: it decides who reads them."""
    return {pk for pk, one in _sessions_by_file(files) if keeps(actor, one.body)}


def sessions_of_files(files: Collection[int]) -> dict[int, Use]:
    """Say of some files that they are papers of a session."""
    return {pk: Use(one.title, one.get_absolute_url()) for pk, one in _sessions_by_file(files)}


def _sessions_by_file(files: Collection[int]) -> list[tuple[int, Session]]:
    papers = Paper.objects.filter(file__in=set(files)).select_related("session__body__jurisdiction")
    return [(one.file_id, one.session) for one in papers if one.file_id]
