"""Totals among the rows are in no figure unless somebody asks for them, and whoever uploads them has the last word."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest
from django.test import Client
from lxml import html

from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.test_explorer_pages import Page
from tequio.catalogue.tests.worlds_checking import check_here, send_file
from tequio.catalogue.uploads import actions
from tequio.catalogue.uploads.models import Upload
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.people.tests.worlds import nuevo_leon

PLACES = "municipio,casos\nRepública Mexicana,60\nArmería,10\nColima,20\nComala,30\n"
pytestmark = pytest.mark.slow


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return nuevo_leon(at)


def test_sums_and_rankings_leave_them_out_and_the_table_shows_them(world: SimpleNamespace, at: datetime) -> None:
    url = worlds.published(world, at, PLACES).current.get_absolute_url()  # type: ignore[union-attr]

    grouped, ranked = Page(f"{url}tabla/?agrupar=municipio&medir=casos.suma"), Page(f"{url}tabla/?orden=-casos")

    assert grouped.read("//tbody//th") == ranked.read("//tbody/tr/td[1]") == ["Comala", "Colima", "Armería"]
    assert grouped.sentence.endswith("en 3 de 4 filas. Quedan fuera las filas que son totales de otras.")
    for query in ("?columnas=municipio", "?es_total=si&orden=-casos"):
        assert Page(f"{url}tabla/{query}").read("//tr[@class='total']/td[1]") == [
            "República Mexicana (fila de totales)"
        ]
    (link,) = Page(f"{url}tabla/?municipio=República Mexicana&medir=casos.suma").read("//*[@class='empty stack']//a")
    assert link == "Usar esos totales"
    asked = f"{url}tabla.json?medir=casos.suma"
    assert [Client().get(asked + more).json()["rows"] for more in ("", "&es_total=si")] == [[[3, 60]], [[1, 60]]]
    assert Client().get(f"{url}respuesta.csv?medir=casos.suma").getvalue().split()[-1] == b"3,60"


def test_they_are_set_aside_or_called_data_and_that_is_remembered_until_undone(
    world: SimpleNamespace, at: datetime
) -> None:
    def press(upload: Upload, button: str) -> Upload:
        (pressed,) = html.fromstring(client.get(upload.get_absolute_url()).text).xpath(
            f"//button[contains(., '{button}')]"
        )
        client.post(pressed.xpath("ancestor::form/@action")[0], {pressed.get("name"): pressed.get("value")})
        return check_here(upload, at)

    def measure(upload: Upload) -> tuple[int, int]:
        assert upload.version
        return upload.version.rows, upload.version.columns.count()

    with clock.frozen(at):
        dataset, client = worlds.draft(world, at), Client()
        client.force_login(world.liaison.user)
        first = check_here(send_file(world, dataset, at, PLACES), at)
        assert client.get(first.get_absolute_url()).text.count("quien sume una columna") == 1
        first = press(first, "Apartar los totales")
        assert (measure(first), first.is_clean) == ((3, 2), True)
        second = check_here(send_file(world, dataset, at, PLACES.replace("Comala", "Tecomán")), at)
        assert measure(second) == (3, 2)
        assert measure(second := press(second, "Deshacer")) == (4, 3)
        assert measure(second := press(second, "No son totales")) == (4, 2)
        with pytest.raises(Refused):
            actions.recheck_upload(upload=second, totals="all", actor=world.liaison, at=at)
