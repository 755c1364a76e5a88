"""What this room says in the pages of others."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.consultations import policies, queries
from tequio.consultations.clarity import slots as clarity
from tequio.consultations.cocreation import slots as cocreation
from tequio.consultations.deliveries import slots as deliveries
from tequio.consultations.lists import CONSULTATIONS, NEED_COLUMNS, QUOTATION_COLUMNS, TURNOUT, UNANSWERED, read_needs
from tequio.consultations.models import Consultation
from tequio.consultations.priorities import slots as priorities
from tequio.consultations.proposals import slots as proposals
from tequio.consultations.queries import process
from tequio.consultations.selection import slots as selection
from tequio.consultations.vocab import State
from tequio.kit import finding
from tequio.kit.aspect import Invitation
from tequio.kit.dataset import OpenTable, open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.kit.part import Part, parts
from tequio.people import queries as people
from tequio.people.electoral.queries import Outgoing, Outlet, outlets
from tequio.people.models import Jurisdiction
from tequio.people.queries import Ability, Officer
from tequio.questionnaires.queries import owners, read_wording
from tequio.record import queries as record
from tequio.web import page
from tequio.web.lists import describe_columns

PART = Part(
    "consultations",
    CONSULTATIONS.title,
    _("Ask everybody, publish what came of it, and rank what to do first."),
    (
        CONSULTATIONS.route,
        "propuestas",
        "proyectos-del-nucleo",
        "comites",
        "prioridades",
        "tasas-de-respuesta",
        "sin-respuesta",
        "encuestas-de-lenguaje",
        "entregas",
    ),
    lambda place: any(
        rows.exists() for rows in (place.consultations, place.rankings, place.clarity_surveys, place.programmes)
    ),
    needs="questionnaires",
)
ABILITY = Ability(_("Call consultations, and publish their results"), policies.can_keep_consultations, PART.code)


def fill() -> None:
    """Speak in the slots of the rooms below."""
    outlets.add(lambda: OUTLET)
    parts.add(lambda: [PART])
    record.resolvers.add(queries.resolve_urns)
    finding.sources.add(queries.findable_consultations)
    owners.add(queries.find_owner)
    dictionaries.add(lambda: [*CONSULTATIONS.fields, *TURNOUT.fields, *UNANSWERED.fields])
    dictionaries.add(lambda: describe_columns(NEED_COLUMNS, "necesidades.csv"))
    dictionaries.add(lambda: describe_columns(QUOTATION_COLUMNS, "citas.csv"))
    open_tables.add(lambda: [CONSULTATIONS.open_table(part=PART.code), _describe_needs()])
    page.place_invitations.add_if_used(list_open_calls)
    page.place_invitations.add_if_used(process.invite_to_surveys, app="questionnaires")
    page.place_agenda.add_if_used(list_coming_calls)
    page.place_outcomes.add_if_used(process.tell_last_decision)
    people.abilities.add(lambda: [ABILITY])
    people.duties.add_if_used(list_results_owed)
    cocreation.fill()
    priorities.fill()
    selection.fill()
    proposals.fill()
    clarity.fill()
    deliveries.fill()


def list_open_calls(place: Jurisdiction | None, on: date) -> list[Invitation]:
    """Invite to the calls that are open on a day."""
    return process.invite_to_calls(Consultation.objects.filter(opens_on__lte=on, closes_on__gte=on), place, "closes_on")


def list_coming_calls(place: Jurisdiction | None, on: date) -> list[Invitation]:
    """Put the calls that open after a day in the agenda."""
    return process.invite_to_calls(Consultation.objects.filter(opens_on__gt=on), place, "opens_on")


def list_results_owed(officer: Officer, at: datetime) -> Sequence[Duty]:
    """Lead the coordination to the calls that closed and have not said what came of them."""
    place = officer.office.institution.jurisdiction
    if not policies.can_keep_consultations(officer, place):
        return []
    what, step = (
        _("It closed, and people wait for its results"),
        pgettext_lazy("consultation", "Work on the consultation"),
    )
    return [
        Duty(f"{one.urn}:conclude", str(PART.name), what, one.address("workbench"), None, one.title, step, True)
        for one in place.consultations.without_results(on=place.day_of(at))
    ]


def _describe_needs() -> OpenTable:
    title = _("The needs that consultations found")
    return OpenTable("necesidades-consultadas", title, describe_columns(NEED_COLUMNS), read_needs, PART.code)


def describe_consultation(call: Consultation) -> Outgoing:
    """Say to the electoral guard to what a call invites, with its questions."""
    words = [call.purpose, call.audience, call.directions, call.closes_on]
    return Outgoing(
        place=call.jurisdiction,
        subject=call.urn,
        title=call.title,
        url=call.get_absolute_url(),
        read=lambda: [*words, call.questionnaire and [call.questionnaire.title, *read_wording(call.questionnaire)]],
        on=call.opens_on,
    )


OUTLET = Outlet(
    "consultation",
    _("Open consultation"),
    lambda place, today: place.consultations.filter(state=State.PUBLIC, closes_on__gte=today),
    describe_consultation,
    {"consultations:draft", "consultations:change", "consultations:extend", "consultations:first_day"},
)
