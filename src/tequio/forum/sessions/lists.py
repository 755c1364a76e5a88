"""The public list of sessions."""

from __future__ import annotations

from datetime import date
from operator import attrgetter

from django.utils.translation import gettext_lazy as _

from tequio.forum.sessions import queries
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import BADGES, SessionKind, SessionMode, SessionState
from tequio.kit.clock import now
from tequio.web.lists import API, DATA, FILES, PAGE, Address, Badge, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.process import Status
from tequio.web.templatetags.tequio import day
from tequio.web.ways import Link, Way


def _first_call_urn(session: Session) -> str | None:
    return session.first_call.urn if session.first_call else None


def _mark_state(one: Session) -> list[Badge]:
    is_past = one.state == SessionState.CALLED and one.on < one.jurisdiction.day_of(now())
    return [Badge(one.get_state_display(), BADGES[one.state]), *([Badge(Status.PAST.label)] if is_past else [])]


SESSIONS = PublicList(
    name="sessions",
    route="sesiones",
    title=_("Sessions"),
    lede=_("When each body meets, what it will deal with, and what came of it."),
    empty=_("The sessions will be here once they are called. A body's secretary calls them from the body's page."),
    rows=queries.public_sessions,
    place="body__jurisdiction",
    columns=(
        Column("session", _("Permanent name"), Urn, attrgetter("urn"), where=FILES),
        Column("name", _("Session"), value=attrgetter("name"), where=PAGE | FILES, is_title=True),
        Column("body", _("Permanent name of the body"), Urn, attrgetter("body.urn"), where=API | FILES),
        Column(
            "body_name",
            _("Body that meets"),
            value=attrgetter("body.name"),
            cell=lambda one: Link(str(one.body), one.body.get_absolute_url()),
            where=PAGE | FILES,
        ),
        Column("kind", _("Kind of session"), SessionKind, where=DATA),
        Column("number", _("Number of the session"), int, where=DATA),
        Column("first_call", _("Its first call, if this is the second"), Urn | None, _first_call_urn, where=DATA),
        Column("on", _("Day"), date, cell=lambda one: f"{day(one.on)}, {one.hour}"),
        Column("hour", _("Hour"), where=DATA),
        Column("mode", _("How people take part"), SessionMode),
        Column("where", _("Place"), where=DATA),
        Column("objective", _("What for"), where=DATA),
        Column("on_implementation", _("It deals with how the action plan is carried out"), bool, where=DATA),
        Column("short_notice", _("Why the notice is short"), where=DATA),
        Column("state", _("State"), SessionState, cell=_mark_state),
        Column("url", _("Page"), Address, value=Session.get_absolute_url, where=FILES),
    ),
    url=Session.get_absolute_url,
    searched=("objective", "venue", "body__name", "body__short_name", "items__text"),
    filters=(
        Filter("state", _("State"), [one for one in SessionState.choices if one[0] != SessionState.DRAFT]),
        Filter("kind", _("Kind of session"), SessionKind.choices),
    ),
    orders=(
        Order(_("The latest first"), ("-starts_at", "-pk")),
        Order(_("The earliest first"), ("starts_at",), "first"),
    ),
    beside=(Way(_("Add them to your calendar"), "forum:place_calendar"),),
    programs=ForPrograms("session", "A session of a body: when, where and what for, and whether it took place."),
)
