"""A session as calendars keep it, and its call on paper."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime

from django.conf import settings
from django.utils.translation import get_language, ngettext, pgettext
from django.utils.translation import gettext as _

from tequio.forum.queries.wording import fill_wording, spell_count, word_body
from tequio.forum.sessions import queries
from tequio.forum.sessions.models import Item, Paper, Session
from tequio.forum.sessions.vocab import SessionMode, SessionState
from tequio.kit.days import spell_day, write_day
from tequio.paper import ical, typeset, writing
from tequio.paper.richtext import Run, write_runs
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
        title=_("Call to the %(session)s") % {"session": session.name},
        language=get_language() or settings.LANGUAGE_CODE,
        dated=day.isoformat(),
        footer=f"{session.full_name} · {session.body.name}",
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
    is_summons = not (session.is_retold or is_cancelled)
    yield from _summon_members(session) if is_summons else [writing.Paragraph(_say_what_was_set(session))]
    yield from _label_words(pgettext("act", "Objective"), session.objective)
    yield from _label_words(_("Accessibility of the venue"), session.accessibility)
    points, loose = queries.read_agenda(session)
    yield writing.Heading(_("Order of business"))
    rows = [_item_row(one) for point in points for one in (point, *point.subitems)]
    if rows:
        yield writing.table(
            (pgettext("agenda", "Point"), _("Matter"), _("Who presents it"), _("Papers")), rows, (1, 6, 2.4, 2.6)
        )
    yield from _label_words(_("Other papers"), "; ".join(one.title for one in loose))
    if changes := list(session.amendments.select_related("item__parent")):
        yield writing.Heading(_("What changed after the call"))
        lines = (f"{write_day(session.jurisdiction.day_of(one.at))}. {one} {one.reason}".strip() for one in changes)
        yield writing.Items(tuple(lines))
    if is_summons:
        yield from _sign_call(session)


def _summon_members(session: Session) -> Iterator[writing.Block]:
    """Address the members, and say on what ground they are called, for when, and where."""
    addressed = _("To the titular and substitute members of the %(body)s")
    yield _set_off(fill_wording(addressed, {"body": word_body(session.body.name)}, "body"))
    yield _set_off(pgettext("call", "By hand"))
    basis = "".join(queries.call_grounds.ask(session, session.jurisdiction.day_of(session.changed_at)))
    called = _("You are called to the %(session)s, to be held %(when)s.")
    if basis:
        called = _("On the basis of %(basis)s, you are called to the %(session)s, to be held %(when)s.")
    name = _("%(session)s, on second call") % {"session": session.spelled} if session.first_call_id else session.spelled
    yield writing.Paragraph(called % {"basis": basis, "session": name, "when": _say_when(session)})
    how = {"mode": session.get_mode_display().lower(), "where": session.where.rstrip(".")}
    mode = _("The session will be %(mode)s, at %(where)s.") if session.where else _("The session will be %(mode)s.")
    said = [fill_wording(mode, how, "where")]
    if session.public_remote_url:
        said.append(_("The link to take part is %(url)s.") % {"url": session.public_remote_url})
    elif session.mode != SessionMode.IN_PERSON:
        said.append(_("The link is sent by email."))
    if session.watch_url:
        said.append(_("It can be watched at %(url)s.") % {"url": session.watch_url})
    yield writing.Paragraph(" ".join(said))


def _say_what_was_set(session: Session) -> str:
    said = {"session": session.spelled, "when": _say_when(session), "where": session.where.rstrip(".")}
    if session.where:
        return fill_wording(_("The %(session)s was set %(when)s, at %(where)s."), said, "where")
    return _("The %(session)s was set %(when)s.") % said


def _say_when(session: Session) -> str:
    said = {"day": f"{spell_day(session.on, 'l')} {spell_day(session.on)}", "hour": session.hour}
    return _("on %(day)s at %(hour)s, %(place)s time") % (said | {"place": session.jurisdiction.name})


def _sign_call(session: Session) -> Iterator[writing.Block]:
    """End with quorum and notice, in the one paragraph that stays on the page of the signature."""
    rule, (issuer, signer) = session.quorum_rule, _find_signer(session)
    quorum = _("There is a quorum with %(rule)s.") % {"rule": rule[:1].lower() + rule[1:]} if rule else ""
    short = _("The notice is shorter than the rules ask, for this reason: %(why)s") % {"why": session.short_notice}
    said = " ".join(filter(None, (quorum, _say_notice(session), short if session.short_notice else "")))
    issuer = fill_wording(issuer, {"body": word_body(session.body.name)}, "body")
    yield writing.Paragraph("\n".join((said, "", _("Sincerely"), issuer)).strip())
    yield writing.Signatures((signer,))


def _find_signer(session: Session) -> tuple[str, tuple[str, str]]:
    """Return in whose name a call is signed, and by which post of which institution: the chair, or the secretary."""
    if chair := queries.find_chair(session):
        post = ", ".join(filter(None, (chair["name"], chair["title"])))
        return _("The presidency of the %(body)s"), (post, chair["institution"] or "")
    if office := session.body.secretary:
        return _("The secretary of the %(body)s"), (office.title, office.institution.name)
    return _("For the %(body)s"), (_("Name, post and signature"), "")


def _say_notice(session: Session) -> str:
    if not (days := session.notice_given):
        return ""
    counted = ngettext("%(count)s calendar day", "%(count)s calendar days", days)
    if session.notice_in_working_days:
        counted = ngettext("%(count)s working day", "%(count)s working days", days)
    # A later version bears a later date than the day from which the notice counts.
    said = _("The session was called %(days)s ahead.") if session.sequence else _("This call is issued %(days)s ahead.")
    return said % {"days": counted % {"count": spell_count(days)}}


def _label_words(term: str, words: str) -> list[writing.Paragraph]:
    said = " ".join(words.split())
    stop = "" if said.endswith((".", "?", "!")) else "."
    return [_set_off(f"{term}:", f" {said}{stop}")] if said else []


def _set_off(lead: str, rest: str = "") -> writing.Paragraph:
    return writing.Paragraph(write_runs([Run(lead, bold=True), Run(rest)]), is_rich=True)


def _item_row(item: Item) -> tuple[str, str, str, str]:
    mark = f"{item.parent.mark} {item.mark})" if item.parent else item.mark
    text = _("Withdrawn: %(text)s") % {"text": item.text} if item.is_withdrawn else item.text
    papers: list[Paper] = [] if item.is_withdrawn else item.documents
    return mark, text, item.presenter, "; ".join(one.title for one in papers)
