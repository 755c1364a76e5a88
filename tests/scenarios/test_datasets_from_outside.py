"""Datasets as they are seen from outside: by a monitor, and in a browser."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import Any

import pytest

from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.models import Dataset
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_shelf import keep_apart, take_back
from tequio.kit import clock
from tequio.record import keeper
from tequio.replay.monitor import Asked, watch
from tests.browser import Visit
from tests.scenarios.altering import edit, swap, swap_copy

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
# What CSV and JSON may write differently.
TYPED = """monto,exacto,grande,medida,dia,hora,activo,clave,nota
1.50,12345678901234567.891,9007199254740993,1e-30,2023-01-02,2023-01-02 10:00:00.5,sí,007,"=1+1, ""dijo""
y calló"
0.10,0.001,-4,2.5e40,1899-12-31,2023-01-03 00:00:00,no,010,
,,,,,,,011,ñ
"""


@pytest.mark.one_database
def test_a_monitor_finds_an_honest_catalogue_well_and_notices_other_words_and_bytes(
    live_server: Any, settings: Any, tmp_path: Path, at: datetime
) -> None:
    def look() -> set[tuple[str, str]]:
        asked = Asked(pages=20, files=100, per_minute=1_000_000, rest=lambda _seconds: None)
        found = watch(live_server.url, tmp_path / "monitor", asked, edition="", now=clock.now)
        return {(one.code, one.values["thing"]) for one in found.findings if one.verdict == "SAYS OTHERWISE"}

    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    with clock.frozen(at):
        world = keep_apart(settings, tmp_path, at)
        take_back(world, at)
        erase_version(version=world.shelved_first, reason="Tenía un domicilio.", **world.by)
        typed, other = (worlds.published(world, at, text).current for text in (TYPED, TYPED.replace("1.50", "7.50")))
        keeper.settle(at=at)
        assert look() == set()

        edit(world.shelved, title="Otras funciones")
        swap(world.shelved_csv, "")
        swap_copy(typed, other)
        swap(other.distributions.get(shape="cells.parquet").blob, "")

        dataset = world.shelved
        assert look() == {
            ("text", dataset.urn),
            ("says", dataset.urn),
            ("file", dataset.current.urn),
            ("cell", typed.urn),
            ("file", typed.urn),
            ("file", other.urn),  # both have that file
        }


@pytest.mark.browser
def test_without_a_script_the_form_warns_of_a_licence_and_asks_for_a_plan(
    visit: Visit, settings: Any, tmp_path: Path, at: datetime
) -> None:
    world = keep_apart(settings, tmp_path, at)
    page = visit("/nl/datos/nuevo/", cookies={"sessionid": world.browser.cookies["sessionid"].value}, javascript=False)
    warning, plan = page.get_by_text("no son datos abiertos"), page.get_by_label("Qué se hará para distinguir")
    assert (warning.is_visible(), plan.is_visible()) == (False, False)

    page.get_by_label("Título").fill("Becas otorgadas")
    page.locator("#id_description").fill("Cada beca, con su monto.")
    page.get_by_label("Área responsable").fill("Dirección de Becas")
    page.get_by_label("Tema").select_option("educ")
    page.get_by_label("Cada cuánto").select_option("annual")
    page.get_by_label("Licencia").select_option("cc-by-nc-sa-4.0")
    assert warning.is_visible()
    page.locator("[name=by_sex][value=no]").check()
    plan.fill("Se preguntará desde la convocatoria de 2024.")
    page.get_by_role("button", name="Guardar").click()

    assert page.get_by_role("heading", level=1).inner_text() == "Becas otorgadas"
    assert Dataset.objects.values_list("by_sex", "sex_plan").get() == (
        "no",
        "Se preguntará desde la convocatoria de 2024.",
    )
