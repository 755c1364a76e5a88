"""What this room says in the pages of others."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.contributions import queries as contributions
from tequio.copies.queries import Citation, citations
from tequio.gatherings import queries
from tequio.gatherings.lists import GATHERINGS, LESSONS
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries.findable import findable_gatherings
from tequio.gatherings.registration import slots as registration
from tequio.gatherings.tables import slots as tables
from tequio.gatherings.vocab import REPORT_NAMES, State
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.aspect import Outcome, take_first
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.kit.month import Precision, end_of
from tequio.kit.part import Part, parts
from tequio.people import queries as people
from tequio.people.electoral.queries import Outgoing, Outlet, outlets
from tequio.people.electoral.vocab import Audience, Channel
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer
from tequio.record import queries as record
from tequio.web import page
from tequio.web.lists import SHAPES

# Kept because 0.2.0 offered it.
PLACE_PAGES = frozenset(
    f"gatherings:{name}_{shape}" for name in ("gatherings", "lessons") for shape in ("data", *SHAPES)
)


PART = Part(
    "gatherings",
    gettext_lazy("Events"),
    gettext_lazy("Announce where people meet, and tell afterwards how many took part and what was learned."),
    ("encuentros", "aprendizajes"),
    lambda place: place.gatherings.exists() or place.lessons.exists(),
)


def fill() -> None:
    """Speak in the slots of the rooms below."""
    outlets.add(lambda: OUTLET)
    parts.add(lambda: [PART])
    record.resolvers.add(queries.resolve_urns)
    people.duties.add_if_used(duties)
    contributions.responsible.add(queries.find_conveners)
    queries.panels.add(invite_comments)
    finding.sources.add(findable_gatherings)
    dictionaries.add(lambda: [*GATHERINGS.fields, *LESSONS.fields])
    open_tables.add(lambda: [one.open_table(part=PART.code) for one in (GATHERINGS, LESSONS)])
    page.place_outcomes.add_if_used(tell_last_gathering)
    registration.fill()
    tables.fill()
    citations.add(lambda: [Citation(Gathering.objects.exclude(state=State.DRAFT), "links")])


def invite_comments(gathering: Gathering, actor: Actor, at: datetime) -> queries.Panel | None:
    """Lead whoever cannot come, or could not, to where comments are taken and answered (C09); one query."""
    del actor
    if gathering.state not in (State.ANNOUNCED, State.REPORTED):
        return None
    place = gathering.jurisdiction
    count, waiting = contributions.count_talk(gathering.urn)
    told = {
        "url": reverse("contributions:thread", args=[place.slug, "gathering", gathering.public_id]),
        "count": count,
        "waiting": waiting,
        "is_past": gathering.is_reported or (gathering.precision == "day" and gathering.on < place.day_of(at)),
    }
    return queries.Panel(queries.REPORT + 40, "gatherings/_comments.html", told)


def duties(officer: Officer, at: datetime) -> Sequence[Duty]:
    """Say which recommendations an officer's institution has to see to, and by when."""
    del at
    return [
        Duty(
            uid=f"{one.urn}:settle",
            kind=_("Task") if one.gathering and one.gathering.kind in REPORT_NAMES else _("Recommendation"),
            what=one.short,
            url=reverse("gatherings:settle", args=[one.jurisdiction.slug, one.public_id]),
            due=one.due_on,
            about=one.gathering.title if one.gathering else one.source,
            step=_("Say what was done"),
        )
        for one in queries.lessons_owed(officer.institution_id)
    ]


def describe_gathering(met: Gathering) -> Outgoing:
    """Say to the electoral guard to what a gathering invites, and whom."""
    words = [met.purpose, met.hours, met.venue, met.url, met.region, met.accessibility]
    return Outgoing(
        place=met.jurisdiction,
        subject=met.urn,
        title=met.title,
        url=met.get_absolute_url(),
        read=lambda: [*words, met.convener and met.convener.name, *queries.annexes.ask(met)],
        channel=Channel.EVENT,
        audience=Audience.SERVANTS if met.is_for_servants else Audience.PUBLIC,
        on=met.on,
        until=None if met.precision == Precision.DAY else end_of(met.on, met.precision),
        institution=met.convener_id,
    )


def find_coming(place: Jurisdiction, today: date) -> QuerySet[Gathering]:
    """Return the gatherings that are announced and whose day, month or year has not passed."""
    return place.gatherings.filter(queries.coming_on(today))


def tell_last_gathering(place: Jurisdiction | None) -> list[Outcome]:
    """Tell what happened at the last gathering for everybody that has its report."""
    found = take_first(Gathering.objects.filter(state=State.REPORTED, is_for_servants=False), place, "-on", "-pk")
    verb = _("See what happened")
    return [
        Outcome(
            one.get_kind_display(),
            one.title,
            one.get_absolute_url(),
            one.on,
            one.jurisdiction,
            one.decisions or one.summary,
            verb,
            one.precision,
        )
        for one in found[:1]
    ]


OUTLET = Outlet(
    "gathering",
    gettext_lazy("Event or workshop"),
    find_coming,
    describe_gathering,
    {
        *(f"gatherings:{one}" for one in ("create", "edit", "announce", "seating")),
        *(f"training:{one}" for one in ("create", "edit", "programme", "invitees")),
    },
)
