"""Milestones in tables of any columns, in lists and in lines: the same ones, with their dates and who answers."""

from __future__ import annotations

from datetime import date
from io import BytesIO

import docx
import openpyxl
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.paper import reading
from tequio.paper.tests import papers
from tequio.paper.text import Document
from tequio.planreader.draft import Contact, DraftMilestone, DraftObjective
from tequio.planreader.notes import Notes
from tequio.planreader.rows import rows_of
from tequio.planreader.schedule import read_milestones
from tequio.planreader.tree import leaves
from tests.chance import tries

Told = tuple[str, str, str, str]

BUY: Told = ("Comprar cuatro escáneres", "2025-01-01", "2025-03-31", "Secretaría de Cultura")
SHOW: Told = ("Publicar el portal", "2026-06-01", "2026-06-30", "Archivo General")


def read(document: Document) -> tuple[tuple[DraftObjective, ...], Notes]:
    notes = Notes()
    found, _ = read_milestones(list(rows_of(document, document.lines)), notes)
    return found, notes


def tell(milestone: DraftMilestone) -> Told:
    """Return a milestone's text, days, and who is responsible for it."""
    start, end = milestone.start and milestone.start.on, milestone.end and milestone.end.ends_on
    agencies = "; ".join(one.agency.text for one in milestone.responsible if one.agency)
    return milestone.text.text if milestone.text else "", str(start), str(end), agencies


def tell_all(document: Document) -> list[Told]:
    return [tell(milestone) for objective in read(document)[0] for milestone in objective.milestones]


def codes(document: Document) -> set[str]:
    return {finding.code for finding in read(document)[1].findings}


def table(rows: list[list[str]], *merged: tuple[int, int, int, int]) -> Document:
    """Return a table of a Word file; areas are merged from one cell to another."""
    made = docx.Document()
    grid = made.add_table(rows=len(rows), cols=len(rows[0]))
    for at, row in enumerate(rows):
        for column, said in enumerate(row):
            grid.cell(at, column).text = said
    for top, left, bottom, right in merged:
        grid.cell(top, left).merge(grid.cell(bottom, right)).text = rows[top][left]
    held = BytesIO()
    made.save(held)
    return reading.read(held.getvalue())


@pytest.mark.parametrize(
    "lines",
    [
        "- Comprar cuatro escáneres (enero a marzo de 2025), Secretaría de Cultura\n"
        "- Publicar el portal (junio de 2026), Archivo General",
        "1. Comprar cuatro escáneres — responsable: Secretaría de Cultura — ene-mar 2025\n"
        "2. Publicar el portal — responsable: Archivo General — junio 2026",
        "Hito 1: Comprar cuatro escáneres. Responsable: Secretaría de Cultura. Fecha: enero a marzo de 2025.\n"
        "Hito 2: Publicar el portal. Responsable: Archivo General. Fecha: 06/2026.",
        "• Comprar cuatro escáneres\nResponsable: Secretaría de Cultura\nInicio: 01/01/2025\nTérmino: 31/03/2025\n\n"
        "• Publicar el portal\n· Responsable: Archivo General\n· Fecha: jun-26",
        "Comprar cuatro escáneres, enero a marzo de 2025, Secretaría de Cultura; "
        "Publicar el portal, junio de 2026, Archivo General",
        "Hito\tResponsable\tInicio\tTérmino\n"
        "Comprar cuatro escáneres\tSecretaría de Cultura\tene-25\tmar-25\n"
        "Publicar el portal\tArchivo General\tjun-26\tjun-26",
        "\tHito\n\tResponsable\n\tFecha de inicio\n\tFecha de término\n\n"
        "\tComprar cuatro escáneres\n\tSecretaría de Cultura\n\tenero 2025\n\tmarzo 2025\n\n"
        "\tPublicar el portal\n\tArchivo General\n\tjunio 2026\n\tjunio 2026",
        "1) Comprar cuatro escáneres. Resp. Secretaría de Cultura. Fecha: enero a marzo de 2025\n"
        "2) Publicar el portal, a cargo del Archivo General, en junio de 2026",
        "* Comprar cuatro escáneres: enero - marzo 2025 (Secretaría de Cultura)\n"
        "* Publicar el portal: junio 2026 (Archivo General)",
        "Hito\nResponsable\nInicio\nTérmino\nComprar cuatro escáneres\nSecretaría de Cultura\nenero 2025\nmarzo 2025\n"
        "Publicar el portal\nArchivo General\njunio 2026\njunio 2026",
    ],
)
def test_milestones_in_lines_are_read_with_their_dates_and_who_answers(lines: str) -> None:
    assert tell_all(reading.read(lines.encode())) == [BUY, SHOW]


def test_a_heading_in_a_list_is_a_title_and_a_greeting_is_nothing() -> None:
    document = reading.read(b"Etapa de uso:\n- Publicar (2026)\n- Medir (2026)\n\nSaludos cordiales")

    [objective] = read(document)[0]

    assert [(group.title and group.title.text, len(group.milestones)) for group in objective.groups] == [
        ("Etapa de uso:", 2)
    ]


COLUMNS = {
    "text": (("Hito", "Actividad", "Acción", "Descripción del hito", "19. Hitos"), BUY[0], SHOW[0]),
    "start": (("Inicio", "Fecha de inicio", "Desde", "Mes de inicio\n(mes/año)"), "enero 2025", "01/06/2026"),
    "end": (("Término", "Fecha de término", "Fecha límite", "Conclusión"), "mar-25", "30 de junio de 2026"),
    "responsible": (("Responsable", "Institución responsable", "Dependencia"), BUY[3], SHOW[3]),
    "means": (("Medio de verificación", "Evidencia", "Entregable"), "Informe de compra", "Enlace"),
    "target": (("Meta",), "4 escáneres", "1 portal"),
    "label": (("No.", "#", "Número"), "1", "2"),
    "": (("Presupuesto", "Observaciones"), "$300.00", "Ninguna"),
}


@pytest.mark.slow
@tries(60)
@given(st.permutations(sorted(COLUMNS)), st.data())
def test_columns_are_known_by_their_headings_in_any_order_and_with_some_missing(
    order: list[str], data: st.DataObject
) -> None:
    kept = [name for name in order if name in ("text", "start", "end", "responsible") or data.draw(st.booleans())]
    titles = [data.draw(st.sampled_from(COLUMNS[name][0])) for name in kept]
    document = table([titles, [COLUMNS[name][1] for name in kept], [COLUMNS[name][2] for name in kept]])

    assert tell_all(document) == [BUY, SHOW]
    first, _ = read(document)[0][0].milestones
    assert (first.label.text if first.label else "") == ("1" if "label" in kept else "")
    assert (str(first.target.number) if first.target else "") == ("4" if "target" in kept else "")
    assert [one.text.text for one in first.means] == (["Informe de compra"] if "means" in kept else [])


def test_merged_cells_hold_for_every_row_and_column_that_they_cover() -> None:
    rows = [
        ["Hito", "Calendario", "", "Responsable"],
        ["", "Inicio", "Término", ""],
        ["Etapa 1", "", "", ""],
        [BUY[0], "ene-25", "mar-25", BUY[3]],
        [SHOW[0], "jun-26", "jun-26", ""],
    ]

    document = table(rows, (0, 0, 1, 0), (0, 1, 0, 2), (0, 3, 1, 3), (2, 0, 2, 3), (3, 3, 4, 3))

    assert tell_all(document) == [BUY, (*SHOW[:3], BUY[3])]
    assert [group.title and group.title.text for group in read(document)[0][0].groups] == ["Etapa 1"]


def test_a_workbook_is_read_with_its_merged_cells_its_dates_and_their_numbers() -> None:
    book = openpyxl.Workbook()
    sheet = book.active
    assert sheet
    sheet.append(["Hito", "Calendario", None, "Responsable"])
    sheet.append([None, "Inicio", "Término"])
    sheet.append([BUY[0], date(2025, 1, 1), 45747, BUY[3]])
    sheet.append([SHOW[0], "jun-26", "30/06/2026"])
    for area in ("A1:A2", "B1:C1", "D1:D2", "D3:D4"):
        sheet.merge_cells(area)
    held = BytesIO()
    book.save(held)

    assert tell_all(reading.read(held.getvalue())) == [BUY, (*SHOW[:3], BUY[3])]


def test_a_target_that_is_merged_over_milestones_counts_once() -> None:
    rows = [["Hito", "Término", "Meta"], [BUY[0], "mar-25", "6,000 expedientes"], [SHOW[0], "jun-26", ""]]

    document = table(rows, (1, 2, 2, 2))

    assert [one.target and one.target.number for one in read(document)[0][0].milestones] == [6000, None]
    assert "figure-merged" in codes(document)


def test_an_end_alone_is_no_doubt() -> None:
    document = reading.read("- Publicar a más tardar el 30 de junio de 2026 (Archivo General)".encode())

    [milestone] = read(document)[0][0].milestones

    assert milestone.start is None
    assert milestone.end
    assert str(milestone.end.on) == "2026-06-30"
    assert codes(document) == {"means-missing"}


def test_a_milestone_goes_on_where_its_own_cell_is_blank() -> None:
    rows = [["Hito", "Inicio", "Término", "Evidencia"], [BUY[0], "ene-25", "mar-25", "Acta"], ["", "", "", "Factura"]]

    [milestone] = read(table(rows))[0][0].milestones

    assert [one.text.text for one in milestone.means] == ["Acta", "Factura"]


def test_fields_beside_their_names_are_milestones_too() -> None:
    rows = [["Hito 1", BUY[0]], ["Responsable", BUY[3]], ["Inicio", "ene-25"], ["Término", "mar-25"]]
    rows += [["Hito 2", SHOW[0]], ["Responsable", SHOW[3]], ["Fecha", "junio 2026"]]

    assert tell_all(table(rows)) == [BUY, SHOW]


@pytest.mark.parametrize("has_years", [True, False])
def test_marks_below_months_say_when(has_years: bool) -> None:
    years, year = (["Hito", "Responsable", "2025", "", "", "2026"], "") if has_years else ([], " 25")
    months = ["" if has_years else "Hito", "" if has_years else "Responsable", f"Ene{year}", f"Feb{year}", f"Mar{year}"]
    rows = [
        months + ["Jun" if has_years else "Jun 26"],
        [BUY[0], BUY[3], "X", "X", "X", ""],
        [SHOW[0], SHOW[3], "", "", "", "X"],
    ]

    document = table([years, *rows], (0, 0, 1, 0), (0, 1, 1, 1), (0, 2, 0, 4)) if has_years else table(rows)

    assert tell_all(document) == [BUY, SHOW]


def test_a_table_whose_headings_nobody_knows_is_left_as_it_stands() -> None:
    document = table([["Rubro", "Monto"], ["Papel", "300"], ["Tinta", "200"]])

    assert read(document)[0] == ()
    assert codes(document) == {"table-unknown"}


def test_a_table_without_headings_is_told_by_its_dates_and_doubted() -> None:
    document = table([["1", BUY[0], "ene-25", "mar-25", BUY[3]], ["2", SHOW[0], "jun-26", "jun-26", SHOW[3]]])

    assert tell_all(document) == [BUY, SHOW]
    assert "columns-guessed" in codes(document)


def test_who_answers_is_an_institution_and_a_person_is_private() -> None:
    titles = ["Actividad", "Dependencia", "Área", "Responsable", "Puesto", "Correo", "Fecha"]
    rows = [
        titles,
        ["Comprar", BUY[3], "Dirección de Patrimonio", "María López Garza", "Directora", "m@x.example", "2025"],
        ["Publicar", "", "", "Raúl Treviño Garza, Archivo General", "", "", "2025"],
        ["Medir", "Secretaría de Cultura y Archivo General", "", "", "", "", "2025"],
        ["Contar", "María López Garza", "", "", "", "", "2025"],
    ]

    found, _ = read(table(rows))

    assert [tell(one)[3] for one in found[0].milestones] == [
        "Secretaría de Cultura",
        "Archivo General",
        "Secretaría de Cultura; Archivo General",
        "",
    ]
    [first] = found[0].milestones[0].responsible
    assert first.unit
    assert first.unit.text == "Dirección de Patrimonio"
    assert [(one.post and one.post.text, len(one.contacts)) for one in first.people] == [("Directora", 2)]
    public = " ".join(leaf.text for leaf in leaves(found) if not isinstance(leaf, Contact))
    assert not any(name in public for name in ("López", "Treviño", "m@x.example"))


def test_a_table_says_the_same_in_word_and_in_opendocument() -> None:
    rows = [["Hito", "Responsable", "Inicio", "Término"], [BUY[0], BUY[3], "ene-25", "mar-25"]]

    for make in (papers.as_docx, papers.as_odt):
        assert tell_all(reading.read(make([rows]))) == [BUY]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("said", "target"),
    [
        ("1 500 expedientes", ("1500", "expedientes")),
        ("6,000 expedientes", ("6000", "expedientes")),
        ("12 a 15 talleres", None),
        ("1.500 expedientes", None),
        ("3 mil expedientes", None),
    ],
)
def test_a_target_is_its_whole_figure_or_a_doubt(said: str, target: tuple[str, str] | None) -> None:
    document = table([["Hito", "Meta"], ["Revisar", said]])

    [milestone] = read(document)[0][0].milestones

    found = milestone.target and milestone.unit and (str(milestone.target.number), milestone.unit.text)
    assert found == target
    assert ("figure-unclear" in codes(document)) == (target is None)
