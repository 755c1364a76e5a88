"""Lists, files and cards say nothing that a reader would quote wrongly."""

# ruff: noqa: F811 - fixtures of the neighbours

from __future__ import annotations

from datetime import date, datetime, timedelta
from io import BytesIO
from types import SimpleNamespace
from typing import Any

import openpyxl
import pytest
from django.test import Client

from tequio.kit import clock
from tequio.kit.dictionary import column, with_heading
from tequio.people import actions as people
from tequio.people.models import Institution
from tequio.plans import actions as plans
from tequio.plans.models import Share
from tequio.portal.queries.cards import find_card
from tequio.portal.tests.places import found_place
from tequio.portal.tests.test_cloth import LAB, read, read_csv, titles, world  # noqa: F401
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.slow


def join_lab(world: SimpleNamespace, step: str, **more: Any) -> Institution:
    body = Institution.objects.create(jurisdiction=world.gto, name="Instituto del Agua", sector="government", **more)
    share = Share.objects.create(commitment=world.lab, name=body.name, institution=body)
    share.milestones.add(worlds.milestone(world.lab, step))
    return body


def read_book(address: str) -> list[dict[str, Any]]:
    head, *rows = openpyxl.load_workbook(BytesIO(Client().get(address).content)).worksheets[0].values
    return [dict(zip(head, row, strict=True)) for row in rows]


def test_returned_evidence_is_not_called_none(world: SimpleNamespace, at: datetime) -> None:
    piece = worlds.hand_in(worlds.milestone(world.lab, "Reglas"), world.liaison, at)
    worlds.give_back(piece, world.coordination, at)

    assert "Evidencia: 1 devuelta" in read("/nl/atrasados/")
    assert "sus pasos: 1 devuelta" in read("/atrasados/")


@pytest.mark.postgres
def test_an_institution_is_found_by_any_name_once_its_step_is_late(world: SimpleNamespace, at: datetime) -> None:
    join_lab(world, "Inventario", short_name="IDA2", aliases=["Contraloría hídrica"])
    last = worlds.milestone(world.lab, "Inventario").end

    assert titles("institucion=IDA2") == []
    with clock.frozen(at + (last - at.date()) + timedelta(days=40)):
        for name in ("ida2", "contraloria+hidrica", "instituto+agua"):
            assert titles(f"institucion={name}") == [LAB]
        assert titles("institucion=instituto+agua+cultura") == []


def test_a_new_short_name_is_heard_and_an_unlisted_one_stays_private(world: SimpleNamespace, at: datetime) -> None:
    join_lab(world, "Reglas", short_name="Reservada", is_listed=False)
    culture = world.institutions.culture
    assert titles("institucion=Reservada") == titles("institucion=SECULT") == []

    kept = {"name": culture.name, "sector": culture.sector, "branch": "", "is_obliged": False, "aliases": []}
    people.change_institution(institution=culture, short_name="SECULT", **kept, actor=world.coordination, at=at)

    assert titles("institucion=SECULT") == [LAB]


def test_silence_is_not_told_as_not_started(world: SimpleNamespace, at: datetime) -> None:
    told, silent = (worlds.milestone(world.lab, name) for name in ("Reglas", "Directorio"))
    worlds.report(told, "not-started", world.liaison, at, note="Falta la firma")

    assert [one["status"] for one in read_csv("/pasos-atrasados.csv?q=decidir")] == ["not-started", "no-report"]
    for step, word in ((told, "No iniciado"), (silent, "Pasó su fecha, sin informe")):
        status = Client().get(step.get_absolute_url()).content.decode().split('data-value="not-started">')[1]
        assert status.split("</span>")[0].strip().endswith(word)
        for name in ("hitos", "avance"):
            rows = read_book(f"{world.plan.get_absolute_url()}{name}.csv?formato=xlsx")
            assert [row["Estatus"] for row in rows if row["Hito o actividad"] == step.title] == [
                "Sin informe" if (step, name) == (silent, "avance") else word
            ]
    for address in ("/", "/nl/", "/nl/tarjeta/"):
        assert "sin empezar o sin informe" in read(address).lower()
        assert "no iniciado:" not in Client().get(address).content.decode().lower()


@pytest.mark.parametrize("address", ["/atrasados/", "/nl/"])
def test_days_of_delay_say_since_when_they_count(world: SimpleNamespace, address: str, at: datetime) -> None:
    assert "su primer paso sin informe venció el 28 de febrero de 2023" in read(address)
    worlds.report(worlds.milestone(world.lab, "Reglas"), "in-progress", world.liaison, at)
    assert "Su paso más atrasado lleva 104 días de atraso." in read(address)


def test_a_workbook_has_whole_headings_names_and_words(world: SimpleNamespace) -> None:
    assert (
        "Espera la revisión de su evidencia" in read_book(f"{world.plan.get_absolute_url()}avance.csv?formato=xlsx")[0]
    )
    rows = read_book("/nl/atrasados/?formato=xlsx")

    assert {(row["Lugar"], row["Nombre del plan"]) for row in rows} == {("Nuevo León", world.plan.name)}
    kinds = {kind for row in rows for kind in row["Tipos sin ninguna pieza"].split("; ")}
    assert "Directorio" in kinds
    assert not kinds & {"any", "report", "directory"}
    for meaning in ("Peso (%)", "Cuándo llegó (UTC)", "Valor alcanzado, según se reporta"):
        assert with_heading(column("x", "text", f"{meaning}; si no, vacío", "")).title == meaning


def test_a_place_tells_of_its_part_elsewhere_while_that_is_public(world: SimpleNamespace, at: datetime) -> None:
    join_lab(world, "Reglas")
    before = Client().get("/guanajuato/")

    assert world.lab.get_absolute_url() in before.content.decode()
    assert "Instituto del Agua es responsable de su parte." in read("/guanajuato/")
    assert read("/").count("Participa en 1 compromiso de otro gobierno.") == 1

    plans.withdraw_commitment(commitment=world.lab, reason="Se repite", actor=world.coordination, at=at)

    assert Client().get("/guanajuato/")["ETag"] != before["ETag"]
    assert "Participa en " not in read("/")
    assert LAB not in read("/guanajuato/")


@pytest.mark.parametrize("days", ["abc", "2.000"])
def test_a_filter_that_was_not_applied_is_said_first(world: SimpleNamespace, days: str) -> None:
    page = Client().get(f"/atrasados/?dias={days}").content.decode()

    assert page.index("Este filtro no se aplicó") < page.index("como 1250, sin punto") < page.index('class="delays')


def test_a_narrowed_list_says_so(world: SimpleNamespace) -> None:
    assert "Esta lista está filtrada. Estado: Guanajuato." in read("/atrasados/?estado=11")
    assert "filtrada" not in read("/atrasados/?orden=lugar")


def test_a_card_counts_every_step_and_warns_of_what_is_late(world: SimpleNamespace, at: datetime) -> None:
    card = find_card(found_place(world, "Jalisco", at, *[date(2021, 1, 1)] * 6), "", "", at=at)

    assert card is not None
    assert [words for _face, words in card.legend] == ["Pasó su fecha, sin informe: 6"]
    assert (len(card.rows), card.dye, card.is_warning) == (4, "", True)


def test_a_place_takes_part_also_through_an_institution_of_the_plans_own_place(world: SimpleNamespace) -> None:
    Share.objects.create(
        commitment=world.lab, name="Guanajuato", jurisdiction=world.gto, institution=world.institutions.culture
    )

    assert LAB in read("/guanajuato/")
    assert "Participa en compromisos" not in read("/nl/")
