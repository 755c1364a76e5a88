"""What this subject says in the pages of others."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.agreements.pacts import actions, policies, tasks
from tequio.agreements.pacts.lists import PACTS, TEMPLATES
from tequio.agreements.pacts.queries import owing, telling
from tequio.catalogue.queries.citing import citers
from tequio.formalities.signing import queries as signing
from tequio.jobs import queries as jobs
from tequio.kit import finding
from tequio.kit.actor import SYSTEM
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.people import queries as people
from tequio.record import queries as record


def fill(part: str) -> None:
    """Speak in the slots below, for the part of the site that agreements belong to."""
    record.resolvers.add(telling.resolve_pacts)
    finding.add_rows("pact-template", TEMPLATES.title, TEMPLATES.rows, rank=9)
    citers.add(telling.cite_pacts)
    signing.kept_pages.add(telling.link_signed_pact)
    signing.stakes.add(telling.tell_stake)
    signing.undoers.add(lambda instrument, at: actions.suspend_pact(instrument=instrument, actor=SYSTEM, at=at))
    signing.closers.add(tasks.notice_closed_sheet)
    finding.sources.add(telling.findable_pacts)
    people.duties.add_if_used(owing.list_pact_duties)
    people.abilities.add(
        lambda: [people.Ability(_("Propose, publish and end data agreements"), policies.can_keep_pacts, part)]
    )
    jobs.timetables.add(tasks.timetable)
    dictionaries.add(lambda: [*PACTS.fields, *TEMPLATES.fields])
    open_tables.add(lambda: [PACTS.open_table(part=part), TEMPLATES.open_table(part=part)])
