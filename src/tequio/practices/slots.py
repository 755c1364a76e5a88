"""What this room says in the pages of others."""

from __future__ import annotations

from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.copies.queries import Citation, citations
from tequio.kit import finding
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.part import Part, parts
from tequio.people import queries as people
from tequio.people.electoral.queries import Outgoing, Outlet, outlets
from tequio.people.models import Jurisdiction
from tequio.people.queries import Ability
from tequio.practices import exports, policies, queries
from tequio.practices.applications import slots as applications
from tequio.practices.bank import slots as bank
from tequio.practices.juries import slots as juries
from tequio.practices.lists import CALLS
from tequio.practices.models import Call
from tequio.practices.rulings import slots as rulings
from tequio.practices.scoring import slots as scoring
from tequio.practices.vocab import WORDS, CallState
from tequio.record import queries as record
from tequio.web import page
from tequio.web.printouts import printers

PART = Part(
    "practices",
    _("Calls for practices"),
    _("Call for practices of open government, have a jury recognise the best, and share them in a bank."),
    ("reconocimientos", "postulaciones", "dictamenes", "diplomas", "banco-de-practicas", "replicas-locales"),
    lambda place: place.practice_calls.exists() or place.practice_sheets.exists(),
)


def fill() -> None:
    """Speak in the slots of the rooms below, and let each subject speak."""
    outlets.add(lambda: OUTLET)
    parts.add(lambda: [PART])
    applications.fill()
    juries.fill()
    scoring.fill()
    rulings.fill()
    bank.fill()
    record.resolvers.add(queries.resolve_urns)
    printers.add(lambda: {"practices:call": exports.print_call})
    finding.sources.add(queries.findable_calls)
    dictionaries.add(lambda: CALLS.fields)
    open_tables.add(lambda: [CALLS.open_table(part=PART.code)])
    page.place_invitations.add_if_used(queries.invite_to_calls)
    page.place_agenda.add_if_used(queries.list_coming_calls)
    people.abilities.add(lambda: [Ability(_("Write a call for practices"), policies.can_draft_calls, PART.code)])
    citations.add(lambda: [Citation(queries.public_calls(), "guide_url")])


def describe_call(call: Call) -> Outgoing:
    """Say to the electoral guard what a call promises."""
    return Outgoing(
        place=call.jurisdiction,
        subject=call.urn,
        title=call.title,
        url=call.get_absolute_url(),
        read=lambda: [*(getattr(call, name) for name in WORDS if name != "title"), call.on_its_clock(call.closes_at)],
        on=call.on_its_clock(call.opens_at).date(),
        institution=call.answerer.pk,
    )


def find_unclosed(place: Jurisdiction, today: date) -> QuerySet[Call]:
    """Return the public calls that had not closed when a day began."""
    dawn = datetime.combine(today, time(), ZoneInfo(place.time_zone))
    return place.practice_calls.filter(state=CallState.PUBLISHED, closes_at__gte=dawn)


OUTLET = Outlet(
    "call",
    _("Call for practices"),
    find_unclosed,
    describe_call,
    {f"practices:{step}_call" for step in ("draft", "change", "extend", "publish", "restore")},
)
