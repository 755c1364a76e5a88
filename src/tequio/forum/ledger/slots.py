"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext as _

from tequio.forum import queries as bodies
from tequio.forum.ledger.lists import ATTENDANCE
from tequio.forum.models import Body, Holder
from tequio.forum.queries.wording import fill_with_seat
from tequio.forum.sessions.queries import Matter, waiting_matters
from tequio.forum.sessions.vocab import ItemKind
from tequio.gatherings.queries import Panel
from tequio.kit.actor import Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries


def fill() -> None:
    """Speak in the slots below."""
    bodies.body_panels.add(lead_to_attendance)
    waiting_matters.add(list_nominations)
    dictionaries.add(lambda: ATTENDANCE.fields)
    open_tables.add(lambda: [ATTENDANCE.open_table(part="forum")])


def lead_to_attendance(body: Body, actor: Actor, at: datetime) -> Panel | None:
    """Lead from a public body's page to its attendance and its Popolo."""
    del actor, at
    return Panel(90, "forum/ledger/_panel.html", {}) if body.is_public else None


def list_nominations(body: Body, at: datetime) -> list[Matter]:
    """Bring to the next agenda the substitutes of whom a body has still to take note (R086)."""
    del at
    waiting = bodies.waiting_holders(body).select_related("seat__body__jurisdiction", "seat__institution")
    return [_put_nomination(one) for one in waiting]


def _put_nomination(holder: Holder) -> Matter:
    """Put it below the roll call: whoever is accredited then counts in every other vote."""
    said = {"post": holder.title, "number": holder.letter_number}
    text = _("Nomination of %(post)s as substitute for the %(seat)s")
    if holder.letter_number:
        text = _("Nomination of %(post)s as substitute for the %(seat)s, by letter %(number)s")
    title = _("Who has held the seat “%(seat)s”") % {"seat": holder.seat.label}
    words = fill_with_seat(text, said, holder.seat, "post")
    return Matter(holder.urn, words, holder.get_absolute_url(), title, under=ItemKind.ROLL)
