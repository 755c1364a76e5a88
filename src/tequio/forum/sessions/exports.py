"""A session as calendars keep it, and its call on paper."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime

from django.conf import settings
from django.utils.translation import get_language, pgettext
from django.utils.translation import gettext as _

from tequio.forum.sessions import queries
from tequio.forum.sessions.models import Item, Paper, Session
from tequio.forum.sessions.vocab import SessionMode, SessionState
from tequio.kit.articles import fill_sentence
from tequio.kit.days import spell_day, write_day
from tequio.paper import ical, typeset, writing
from tequio.people.queries import make_letterhead


def make_meeting(session: Session, *, is_for_seats: bool = False) -> ical.Meeting:
    """Return a session for a calendar; the address to take part from afar is in it only for whoever may have it."""
    page = settings.BASE_URL + session.get_absolute_url()
    remote = session.remote_url if is_for_seats and session.mode != SessionMode.IN_PERSON else session.public_remote_url
    ways = ((_("From afar"), remote), (_("To watch it"), session.watch_url), (_("Agenda and papers"), page))
    return ical.Meeting(
        uid=session.urn,
        starts_at=session.starts_at,
        ends_at=session.ends_at,
        title=session.title,
        changed_at=session.changed_at,
        text="\n".join(filter(None, [session.objective, *(f"{what}: {url}" for what, url in ways if url)])),
        where=session.where or remote,
        url=page,
        revision=session.sequence,
        is_cancelled=session.state == SessionState.CANCELLED,
    )


def write_calendar(sessions: Iterable[Session], *, name: str, at: datetime) -> bytes:
    """Write public sessions as an iCalendar."""
    return ical.ics(map(make_meeting, sessions), name=name, at=at)


def write_call_pdf(session: Session) -> bytes:
    """Typeset a call as it reads now, for everybody."""
    place = session.jurisdiction
    day = place.day_of(session.changed_at)
    version = _("Version %(n)s") % {"n": session.sequence + 1} if session.is_public else _("Draft, not published")
    paper = writing.Paper(
        title=_("Call to the %(session)s") % {"session": session},
        language=get_language() or settings.LANGUAGE_CODE,
        dated=day.isoformat(),
        header=session.body.name,
        footer=session.full_name,
        blocks=tuple(_call_blocks(session)),
        letterhead=make_letterhead(place, authority=session.body.name, day=day, version=version),
        address=settings.BASE_URL + session.get_absolute_url() if session.is_public else "",
    )
    return typeset.pdf(paper)


def _call_blocks(session: Session) -> Iterator[writing.Block]:
    is_cancelled = session.state == SessionState.CANCELLED
    if is_cancelled:
        yield writing.Paragraph(_("This session was cancelled."), "lede")
    elif session.is_retold:
        yield writing.Paragraph(_("It was written down after it took place: nobody was called from here."), "aside")
    else:
        called = _("The members of %(body)s, titular and substitute, are called to this session.")
        yield writing.Paragraph(fill_sentence(called, {"body": session.body.name}), "lede")
    yield writing.Items(tuple(f"{what}: {said}" for what, said in _list_particulars(session) if said))
    points, loose = queries.read_agenda(session)
    yield writing.Heading(_("Order of business"))
    rows = [_item_row(one) for point in points for one in (point, *point.subitems)]
    if rows:
        yield writing.table(
            (pgettext("agenda", "Point"), _("Matter"), _("Who presents it"), _("Papers")), rows, (1, 6, 2.4, 2.6)
        )
    if loose:
        yield from (writing.Heading(_("Other papers")), writing.Items(tuple(one.title for one in loose)))
    if changes := list(session.amendments.select_related("item__parent")):
        yield writing.Heading(_("What changed after the call"))
        lines = (f"{write_day(session.jurisdiction.day_of(one.at))}. {one} {one.reason}".strip() for one in changes)
        yield writing.Items(tuple(lines))
    if not (session.is_retold or is_cancelled):
        yield writing.Signatures(((_("Who calls it"), session.body.name),))


def _list_particulars(session: Session) -> list[tuple[str, str]]:
    is_private = session.mode != SessionMode.IN_PERSON and not session.remote_is_public
    weekday, day = spell_day(session.on, "l"), spell_day(session.on)
    return [
        (_("Session"), session.full_name),
        (_("What for"), session.objective),
        (_("Day"), f"{weekday} {day}"),
        (
            _("Hour"),
            _("%(hour)s, %(place)s time") % {"hour": session.hour, "place": session.jurisdiction.name},
        ),
        (_("How people take part"), session.get_mode_display()),
        (_("Place"), session.where),
        (_("Accessibility of the venue"), session.accessibility),
        (_("From afar"), _("Members get the link with the call.") if is_private else session.public_remote_url),
        (_("To watch it"), session.watch_url),
        (_("Quorum"), session.quorum_rule),
        (_("Notice of the call"), session.notice_words),
        (_("Why the notice is short"), session.short_notice),
    ]


def _item_row(item: Item) -> tuple[str, str, str, str]:
    mark = f"{item.parent.mark} {item.mark})" if item.parent else item.mark
    text = _("Withdrawn: %(text)s") % {"text": item.text} if item.is_withdrawn else item.text
    papers: list[Paper] = [] if item.is_withdrawn else item.documents
    return mark, text, item.presenter, "; ".join(one.title for one in papers)
