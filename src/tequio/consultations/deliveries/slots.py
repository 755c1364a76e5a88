"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext as _

from tequio.consultations.deliveries import queries, tasks
from tequio.consultations.deliveries.lists import PROGRAMMES
from tequio.consultations.deliveries.models import Programme
from tequio.jobs import queries as jobs
from tequio.kit import finding
from tequio.kit.aspect import Invitation, take_first
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.people.models import Jurisdiction
from tequio.record import queries as record
from tequio.web import page


def fill() -> None:
    """Speak in the slots below."""
    record.resolvers.add(queries.resolve_urns)
    finding.add_rows(
        "programme",
        PROGRAMMES.title,
        queries.listed_programmes,
        "support",
        "institution.name",
        open_until=lambda one: one.closes_on,
    )
    dictionaries.add(lambda: PROGRAMMES.fields)
    open_tables.add(lambda: [PROGRAMMES.open_table(part="consultations")])
    page.place_invitations.add_if_used(invite_to_confirm)
    jobs.timetables.add(tasks.timetable)


def invite_to_confirm(place: Jurisdiction | None, on: date) -> list[Invitation]:
    """Invite whoever was to get some aid to say whether it came."""
    found = Programme.objects.filter(closes_on__gte=on, deliveries_stated__gt=0)
    return [
        Invitation(
            _("Did your aid arrive?"),
            one.title,
            one.get_absolute_url(),
            one.closes_on,
            one.urn,
            place=one.jurisdiction,
            verb=_("Say whether it arrived"),
            takes=_("With the code on your receipt; you need no account"),
            is_guarded=False,
        )
        for one in take_first(found, place, "closes_on", "pk")
    ]
