"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.formalities.signing import queries
from tequio.formalities.signing.lists import INSTRUMENTS
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.people import queries as people
from tequio.record import queries as record
from tequio.web import page


def list_duties(officer: people.Officer, _at: datetime) -> list[Duty]:
    """Say which documents wait for the signature of an office."""
    return [
        Duty(
            uid=f"{one.instrument.urn}:sign-{one.order}",
            kind=_("Signature"),
            what=one.instrument.title,
            url=one.instrument.address("sign", one.order),
            about=str(one),
            step=_("Read and sign"),
            is_awaited=True,
        )
        for one in queries.waiting_lines().filter(office=officer.office)
    ]


def fill() -> None:
    """Speak in the slots below."""
    record.resolvers.add(queries.resolve_urns)
    people.duties.add(list_duties)
    files.visibility.add(queries.scans_visible)
    files.originals.add(queries.scans_kept)
    files.judges.add(queries.scans_kept)
    files.uses.add(queries.scans_used)
    dictionaries.add(lambda: INSTRUMENTS.fields)
    open_tables.add(lambda: [INSTRUMENTS.open_table()])
    page.place_aspects.add(INSTRUMENTS.aspect)
