"""What this subject says in the pages of others."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.formalities.signing import queries as signing
from tequio.formalities.signing.models import Instrument
from tequio.forum.acts import policies, queries
from tequio.forum.acts.lists import ACTS
from tequio.forum.acts.models import Act, Addendum
from tequio.forum.acts.papers.grounds import find_grounds
from tequio.forum.acts.vocab import HAS_ACT
from tequio.forum.floor.queries import session_addenda
from tequio.forum.models import Body
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.queries import AGENDA, Matter, call_grounds, session_panels, waiting_matters
from tequio.gatherings.queries import Panel
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.people import queries as people
from tequio.record import queries as record
from tequio.web import page
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    record.resolvers.add(queries.resolve_urns)
    finding.sources.add(queries.findable_acts)
    dictionaries.add(lambda: ACTS.fields)
    open_tables.add(lambda: [ACTS.open_table(part="forum")])
    page.closed_to_crawlers.add(lambda: ["/*/actas/*.zip", "/*/actas/*/con-anexos.pdf"])
    people.duties.add_if_used(queries.list_duties)
    files.visibility.add(queries.show_originals)
    files.originals.add(queries.keep_originals)
    files.judges.add(queries.keep_originals)
    files.illustrated.add(queries.describe_illustrated)
    files.uses.add(_find_uses)
    signing.keepers.add(queries.keeps_sheet)
    signing.stakes.add(tell_stake)
    session_panels.add(show_act)
    call_grounds.add(lambda session, on: find_grounds(session, on).call)
    session_addenda.add(list_addenda)
    waiting_matters.add(list_unapproved)


def show_act(session: Session, actor: Actor, at: datetime) -> Panel | None:
    """Lead from a session to its act, or to the draft; everybody is told of one that is still owed."""
    del at
    if session.state not in HAS_ACT:
        return None
    act = queries.find_act(session)
    may_write = policies.can_write_act(actor, act)
    is_told = may_write or session.closed_at
    return Panel(AGENDA - 10, "forum/acts/_panel.html", {"act": act, "may_write": may_write}) if is_told else None


def list_addenda(session: Session) -> list[Link]:
    """Name each addendum to the act of a session, with the part that it corrects."""
    found = Addendum.objects.filter(act__session=session).select_related("act__session__body__jurisdiction")
    found = found.defer("act__text") if session.sealed_at else found.none()
    return [Link(f"{one}: {one.document['correction']['part']}", one.get_absolute_url()) for one in found]


def list_unapproved(body: Body, at: datetime) -> list[Matter]:
    """Put on a body's agenda the acts of its earlier sessions that it has still to approve."""
    with translation.override(settings.LANGUAGE_CODE):
        text = _("Reading and, as the case may be, approval of the minutes of the %(session)s")
        return [
            Matter(act.urn, text % {"session": act.session}, act.session.get_absolute_url(), act.session.name)
            for act in queries.find_unapproved(body, at)
        ]


def _find_uses(pks: Collection[int]) -> dict[int, files.Use]:
    found = Act.objects.filter(original__in=pks).select_related("session__body__jurisdiction")
    return {one.original_id: files.Use(str(one.session), one.get_absolute_url()) for one in found if one.original_id}


def tell_stake(instrument: Instrument) -> str | None:
    """Say what an act loses with a signature."""
    is_signed = instrument.completed_at and instrument.about.startswith(record.urn("act", ""))
    return (
        _("Without one of these signatures, the minutes say again that signatures are missing.") if is_signed else None
    )
