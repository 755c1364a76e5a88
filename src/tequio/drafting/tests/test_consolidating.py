"""The tables of a gathering begin one document."""

from __future__ import annotations

from datetime import datetime

from django.test import Client

from tequio.drafting import actions, queries
from tequio.drafting.marks import write_marks
from tequio.drafting.models import Document
from tequio.gatherings.tables.actions import add_table
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser, forum, table
from tequio.kit import clock


def test_the_public_tables_become_a_draft_that_the_gathering_leads_to(db: None, client: Client, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    met, staff, by = forum(world, at), browser(world.coordination), {"actor": world.coordination, "at": at}
    table(world, met, at, "Agua", proposals="Medir pozos\nAbrir aforos", wording="Publicar cada mes.")
    add_table(gathering=met, values={"theme": "Reservada", "wording": "Aún no."}, **by)
    said = {"title": "Documento único", "kind": "other", "authors": [world.institutions.culture.pk]}

    with clock.frozen(at):
        assert staff.post(met.address("drafting:from_tables"), said).status_code == 302
        document = Document.objects.get()
        assert "Documento único" not in client.get(met.get_absolute_url()).text
        lines = write_marks(queries.lines_of(queries.working_copy(document))).split("\n")
        actions.issue_draft(document=document, changes="", **by)
        assert document.get_absolute_url() in client.get(met.get_absolute_url()).text

    assert [one for one in lines if one] == [
        "# Mesa 1: Agua",
        "## Lo que se propuso",
        "1. Medir pozos",
        "2. Abrir aforos",
        "## Redacción acordada",
        "Publicar cada mes.",
    ]
