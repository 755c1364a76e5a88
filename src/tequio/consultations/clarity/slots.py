"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext as _

from tequio.consultations.clarity import queries
from tequio.consultations.clarity.lists import CLARITY_SURVEYS
from tequio.consultations.clarity.models import ClaritySurvey
from tequio.copies.queries import Citation, citations
from tequio.kit import finding
from tequio.kit.aspect import Invitation, take_first
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.people.models import Jurisdiction
from tequio.record import queries as record
from tequio.web import page
from tequio.web.process import say_effort


def fill() -> None:
    """Speak in the slots below."""
    record.resolvers.add(queries.resolve_urns)
    finding.add_rows("clarity-survey", CLARITY_SURVEYS.title, queries.listed_surveys, "institution.name", rank=7)
    dictionaries.add(lambda: CLARITY_SURVEYS.fields)
    open_tables.add(lambda: [CLARITY_SURVEYS.open_table(part="consultations")])
    citations.add(lambda: [Citation(ClaritySurvey.objects.all(), "address")])
    page.place_invitations.add_if_used(invite_to_rate)


def invite_to_rate(place: Jurisdiction | None, _on: date) -> list[Invitation]:
    """Invite to say whether a document or a site is understood."""
    return [
        Invitation(
            _("Is this text clear?"),
            one.title,
            one.get_absolute_url(),
            None,
            one.urn,
            place=one.jurisdiction,
            takes=say_effort(60),
            is_guarded=False,
        )
        for one in take_first(ClaritySurvey.objects.filter(is_open=True), place, "-pk")
    ]
