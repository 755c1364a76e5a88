"""A register of requests, as an office keeps it,…"""

from __future__ import annotations

import io
import shlex
from datetime import date, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from openpyxl import Workbook

from tequio.diagnostics.cli import import_export
from tequio.diagnostics.requests import actions, tasks
from tequio.diagnostics.requests.imports.columns import ColumnFinder
from tequio.diagnostics.requests.imports.tables import Unfit, read_export
from tequio.diagnostics.requests.models import RequestImport
from tequio.diagnostics.requests.queries.counting import standing_requests
from tequio.diagnostics.requests.vocab import Matching
from tequio.diagnostics.tests.test_requests_privacy import FORM, PLANTED, browser, fill_form, find_traces, list_files
from tequio.diagnostics.tests.worlds_requests import CULTURE, bring, write_csv
from tequio.kit import clock
from tequio.kit.policy import Refused
from tests.chance import dice
from tests.refusals import refused

__all__ = ["browser"]

OWN = (
    "No. de solicitud,Fecha de recepción,Síntesis de solicitud\n001/2023,10/02/2023,Becas\n002/2023,11/02/2023,Becas\n"
)
ODD = (
    f"Registro de {PLANTED[0]}\n\nNúm.,Contestada (fecha límite),Llegó,Lo que piden,Turnó {PLANTED[1]}\n"
    "UT-1,01/03/2023,10/02/2023,Padrón de becas,Sí\nUT-2,02/03/2023,11/02/2023,Monto de las becas,No\n"
)
TWINS = {
    "folio": (["Folio PNT", "No. de solicitud"], "UT-7"),
    "day": (["FECHA_SOLICITUD", "Fecha de recepción (dd/mm/aaaa)"], "10/02/2023"),
    "addressee": (["DEPENDENCIA", "SUJETO OBLIGADO"], CULTURE),
    "text": (["Descripción", "Síntesis de la solicitud"], "Becas"),
    "kind": (["Tipo de solicitud", "Tipo"], "Datos personales"),
}
FILLERS = ["", " ", "-", "N/A", "NULL", "s/d", "S/N", "0", "00/00/0000", "9999-99-99", "#REF!", "Pendiente", "XXX"]


def read_text(text: str | bytes, folder: Path, finder: ColumnFinder | None = None) -> list[Any]:
    (folder / "f").write_bytes(text.encode() if isinstance(text, str) else text)
    return [cells for _row, cells in read_export(folder / "f", folder, finder=finder)]


def list_kept(world: SimpleNamespace) -> list[tuple[Any, ...]]:
    kept = standing_requests(world.jurisdiction).order_by("pk")
    return list(kept.values_list("day__day", "addressee__institution__name", "terms"))


def test_gives_the_value_wherever_it_stands_among_placeholders(tmp_path: Path) -> None:
    chance = dice(64)
    header = chance.sample([heading for headings, _value in TWINS.values() for heading in headings], 10)
    rows = []
    for _row in range(200):
        filled = {chance.choice(headings): value for headings, value in TWINS.values()}
        rows.append([filled.get(heading) or chance.choice(FILLERS) for heading in header])

    assert read_text(write_csv(rows, header), tmp_path) == [{name: one[1] for name, one in TWINS.items()}] * 200


@pytest.mark.parametrize(
    ("text", "missing", "proposed"),
    [
        (OWN, ["addressee"], {}),
        ("Folio,Fecha,Dependencia,Asunto\n1,10/02/2023,N/A,Becas", ["addressee"], {}),
        (ODD, ["folio", "day", "addressee", "text"], {"folio": "Núm.", "day": "Llegó", "text": "Lo que piden"}),
        ("Folio,Fecha,Institución,Descripción,Pide\n1,10/02/2023,DIF,,Las becas", ["text"], {"text": "Pide"}),
        ("Folio,Fecha,Institución,Descripción,Fecha de respuesta\n1,-,DIF,Becas,10/02/2023", ["day"], {}),
        (
            '[{"clave": "A1", "fecha": "2023-02-10", "institucion": "DIF", "asunto": "Becas"}]',
            ["folio"],
            {"folio": "clave"},
        ),
    ],
)
def test_is_asked_for_what_it_lacks(text: str, missing: list[str], proposed: dict[str, str], tmp_path: Path) -> None:
    with pytest.raises(Unfit, match="headings"):
        read_text(text, tmp_path, finder := ColumnFinder())
    question = finder.ask()

    assert question.missing == missing
    assert {name: one for name, one in question.columns.items() if name in missing} == proposed


def test_never_has_a_request_shown_as_its_headings(tmp_path: Path) -> None:
    with pytest.raises(Unfit, match="headings"):
        read_text(f"UT-1,10/02/2023,{PLANTED[0]},Becas\n" * 3, tmp_path, finder := ColumnFinder())

    assert finder.ask() is None


def test_may_have_a_column_left_unread(tmp_path: Path) -> None:
    finder = ColumnFinder(Matching({"addressee": ""}, CULTURE))

    assert (
        read_text("Folio,Fecha,Dependencia,Asunto\n1,10/02/2023,Archivo,Becas", tmp_path, finder)[0]["addressee"]
        == CULTURE
    )


def test_counts_for_the_institution_and_not_its_desk_and_keeps_no_words_of_a_personal_sheet(
    world: SimpleNamespace, at: datetime
) -> None:
    book, file = Workbook(), io.BytesIO()
    for day, sheet in enumerate([book.active, book.create_sheet("DATOS PERSONALES 2023")], start=1):
        sheet.append(["Unidad de Transparencia"])
        sheet.append(["Sujeto obligado", "Dependencia", "No. de solicitud", "Fecha de recepción", "Síntesis"])
        sheet.append([CULTURE, "Dirección Jurídica", "001/2023", date(2023, 2, day), "Becas"])
    book.save(file)

    assert bring(world, at, file.getvalue()).personal == 1
    assert list_kept(world) == [(1, CULTURE, "|beca|"), (2, CULTURE, "")]


def test_is_refused_on_the_command_line_with_the_command_that_takes_it(world: SimpleNamespace, tmp_path: Path) -> None:
    (path := tmp_path / "mi registro.csv").write_text(ODD)
    told, lines = import_export(path, "nl", int)
    words = shlex.split(lines[-1])

    assert (told["stage"], told["missing"]) == ("failed", ["folio", "date", "institution", "description"])
    assert "Folio, Fecha de recepción, Institución, Descripción" in lines[1]
    assert "Llegó · Lo que piden" in lines[2]
    assert (words[2], words[-2:]) == (str(path), ["--institution", "INSTITUCIÓN"])
    assert import_export(path, "nl", int, "secretaria de cultura", words[6:-2:2])[0]["new"] == 2
    assert list_kept(world) == [(10, CULTURE, "|beca|"), (11, CULTURE, "|beca|")]

    path.write_text(OWN)
    assert import_export(path, "nl", int, CULTURE, ["date=Otra"])[0]["missing"] == ["date"]
    for institution, columns, words in (
        ("Secretaría de Kultura", [], CULTURE),
        ("", ["fecha=Llegó"], "folio, date"),
        ("", ["date=A", "folio=A"], "dos veces"),
    ):
        with pytest.raises(Refused) as no:
            import_export(path, "nl", int, institution, columns)
        assert words in str(no.value.reason)


@pytest.mark.postgres
def test_is_matched_in_the_browser_without_a_second_upload_and_leaves_nothing(
    world: SimpleNamespace, browser: Client, tmp_path: Path, django_capture_on_commit_callbacks: Any
) -> None:
    browser.post(FORM, fill_form(browser, ODD.encode()))
    batch = RequestImport.objects.get()
    tasks.run_import.call(batch.public_id)
    page = browser.get(batch.get_absolute_url(), follow=True)
    url, answer = page.redirect_chain[-1][0], {"folio": "0", "day": "2", "text": "3"}

    assert '<option value="2" selected>Llegó' in page.text
    assert (len(list_files(tmp_path)), find_traces(tmp_path)) == (1, [])
    assert "o la columna que la dice" in browser.post(url, answer, follow=True).text
    assert "dos veces" in browser.post(url, answer | {"text": "2", "institution": CULTURE}, follow=True).text

    browser.post(url, answer | {"institution": CULTURE})
    with django_capture_on_commit_callbacks(execute=True):
        tasks.run_import.call(batch.public_id)
    batch.refresh_from_db()

    assert (batch.read, batch.skipped, batch.matching, batch.salt) == (2, {}, "", "")
    assert list_kept(world) == [(10, CULTURE, "|beca|"), (11, CULTURE, "|beca|")]
    assert (list_files(tmp_path), find_traces(tmp_path)) == ([], [])
    with refused("no longer waits"):
        actions.match_columns(batch=batch, matching="", **world.by)


@pytest.mark.postgres
def test_is_erased_if_nobody_says_whose_it_is(
    world: SimpleNamespace, at: datetime, browser: Client, tmp_path: Path, django_capture_on_commit_callbacks: Any
) -> None:
    for institution in ("", "", CULTURE):
        browser.post(FORM, fill_form(browser, OWN.encode()) | {"institution": institution})
    with django_capture_on_commit_callbacks(execute=True):
        for one in RequestImport.objects.all():
            tasks.run_import.call(one.public_id)
        named, undone, forgotten = RequestImport.objects.all()
        assert "¿De quién son" in browser.get(forgotten.get_absolute_url(), follow=True).text
        actions.undo_import(batch=undone, **world.by)
        for hours, waiting in ((11, 1), (13, 0)):
            with clock.frozen(at + timedelta(hours=hours)):
                tasks.sweep_imports.call()
            assert RequestImport.objects.exclude(sealed="", salt="", matching="").count() == waiting

    assert (named.taken, list_files(tmp_path)) == (2, [])
