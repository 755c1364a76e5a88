"""A row has a page of its own: so a ruling, a committee or a scholarship is published, with made-up data here."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.catalogue.actions.datasets import WORKFLOW
from tequio.catalogue.models import Version
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.test_explorer_pages import Page
from tequio.catalogue.tests.worlds_checking import check_here, send_file
from tequio.catalogue.uploads import actions
from tequio.catalogue.uploads.vocab import Stage
from tequio.kit.policy import Denied
from tequio.people.tests.worlds import nuevo_leon

PORTAL = "https://tribunal.example"
SUMMARY = "La jueza escuchó a la niña en un lugar seguro y ordenó una pensión. " * 3 + "<b>Fin</b>"
RULINGS = "sentencia,fecha,rama,asunto,resumen,infografia,version_publica\n" + "".join(
    f"S-{n},2020-0{1 + n // 4}-1{n},{'Familiar' if n % 2 else 'Penal'},Asunto {n},{SUMMARY},"
    f"{f'{PORTAL}/{n}.png' if n else 'javascript:alert(1)'},{f'{PORTAL}/{n}.pdf' if n else ''}\n"
    for n in range(6)
)
WORKS = "obra,programa,zona,monto,beneficiarios,comite\n" + "".join(
    f"Obra {n},Mi colonia,Zona {n % 2},{n + 1}000.50,{40 + n},Comité {'Norte' if n < 2 else 'Sur'}\n" for n in range(6)
)
SCHOLARS = "nombre,generacion,ingreso,carrera\n" + "".join(
    f"{given} {family},{4 + n // 5},{2019 + n // 5}-08-03,Derecho\n"
    for n, (given, family) in enumerate(
        (given, family)
        for given in ("María", "José", "Ana", "Luis", "Rosa")
        for family in ("Pérez Ejemplo", "López Prueba")
    )
)


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return nuevo_leon(at)


def open_table(version: Any, query: str = "") -> Page:
    return Page(f"{version.get_absolute_url()}tabla/{query}")


def read_cells(page: Page) -> dict[str, str]:
    return dict(zip(page.read("//main//dl//dt"), page.read("//main//dl//dd/*[1]"), strict=True))


@pytest.mark.slow
def test_a_ruling_has_its_summary_infographic_and_public_version_and_months_are_counted(
    world: Any, at: datetime
) -> None:
    dataset = worlds.published(world, at, RULINGS, frequency="monthly", has_gender_focus=True)

    ruling = open_table(dataset.current, "?rama.es=Familiar&orden=-fecha").click("S-3", "//tbody")

    assert ruling.url.endswith("/v1/fila/4/")
    assert list(read_cells(ruling).values())[:5] == ["S-3", "13/01/2020", "Familiar", "Asunto 3", SUMMARY]
    assert ruling.tree.xpath("//main//dd/a[@rel]/@href") == [f"{PORTAL}/3.png", f"{PORTAL}/3.pdf"]
    assert read_cells(ruling.click("Siguiente"))["sentencia"] == "S-4"
    assert [row[1].split()[0] for row in open_table(dataset.current, "?agrupar=fecha.mes").rows] == ["4", "2"]
    assert dataset.due_on is not None


def test_only_an_address_of_the_web_is_a_link_and_only_rows_that_stand_have_a_page(world: Any, at: datetime) -> None:
    dataset = worlds.published(world, at, RULINGS)
    address = f"{dataset.current.get_absolute_url()}fila/{{}}/"

    first, last = Page(address.format(1)), Page(address.format(6))

    assert (read_cells(first)["infografia"], first.tree.xpath("//main//dd/a[@rel]")) == ("javascript:alert(1)", [])
    assert [one.read("//main//a[@class='btn plain']") for one in (first, last)] == [["Siguiente"], ["Anterior"]]
    assert [Client().get(address.format(n)).status_code for n in (0, 7, 10**9)] == [404] * 3
    WORKFLOW.withdraw(item=dataset, reason="Tenía un error.", actor=world.liaison, at=at)
    assert Client().get(address.format(1)).status_code == 410


@pytest.mark.slow
def test_a_work_leads_to_all_the_works_of_its_committee(world: Any, at: datetime) -> None:
    work = open_table(worlds.published(world, at, WORKS).current).click("Obra 1", "//tbody")

    assert list(read_cells(work).values()) == ["Obra 1", "Mi colonia", "Zona 1", "2,000.50", "41", "Comité Norte"]
    assert [row[0] for row in work.click("Todas", "//dl/div[dt = 'comite']").rows] == ["Obra 0", "Obra 1"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("decision", "has_names"),
    [
        ({"do": "aggregate", "by": ["generacion"], "least": 5}, False),
        ({"column": "nombre", "do": "keep", "because": "Cada persona firmó su consentimiento."}, True),
    ],
)
def test_scholars_are_counted_and_named_only_on_a_stated_ground(
    world: Any, at: datetime, decision: dict[str, Any], has_names: bool
) -> None:
    by = {"actor": world.liaison, "at": at}
    upload = check_here(send_file(world, worlds.draft(world, at), at, SCHOLARS), at)
    assert (upload.stage, Version.objects.count()) == (Stage.UNDECIDED, 0)
    with pytest.raises(Denied):
        actions.publish_upload(upload=upload, **by)

    upload = check_here(actions.decide_upload(upload=upload, decisions=[decision], **by), at)
    version = actions.publish_upload(upload=upload, **by)

    cells = read_cells(Page(f"{version.get_absolute_url()}fila/1/"))
    assert ("nombre" in cells, version.rows) == (has_names, 10 if has_names else 2)
    upload.refresh_from_db()
    assert ("firmó su consentimiento" in str(upload.decisions)) == has_names
