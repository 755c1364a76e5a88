"""What requests for information add to the standing world."""

from __future__ import annotations

from datetime import datetime
from decimal import Decimal
from types import SimpleNamespace

from tequio.diagnostics.requests import actions
from tequio.diagnostics.requests.sealing import seal_matching
from tequio.diagnostics.requests.vocab import Matching
from tequio.diagnostics.tests.worlds_requests import bring, draft, make_rows, name_topic


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add an import with a bad row and an unknown name, one that asks, a topic, a draft and a corrected report."""
    by = {"actor": world.coordination, "at": at}
    rows = [*make_rows(10, "Sueldos"), *make_rows(2, "Museos", to="Archivo Norte"), *make_rows(1, "", day="")]
    world.request_import = bring(world, at, rows)
    salt, question = "salt-of-an-import", Matching({}, "", ["addressee"], ["Folio", "B", "C"])
    batch = actions.open_import(jurisdiction=world.jurisdiction, sealed="0" * 64, salt=salt, **by)
    world.asking_import = actions.end_import(
        batch=batch, failure="headings", question=seal_matching(salt, question), **by
    )
    world.request_topic = name_topic(world, at, "Sueldos", is_suggested=True)
    world.demand_draft = draft(world, at, title="Solicitudes por revisar")
    report, staff = actions.WORKFLOW.publish(item=draft(world, at), **by), {world.institutions.culture.pk: Decimal(3)}
    world.demand = actions.set_staff(report=report, staff=staff, reason="Faltaba el personal.", **by)
