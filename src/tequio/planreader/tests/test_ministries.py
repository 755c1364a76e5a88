"""What ministries send is read as they meant it: their headings, their parties, their mails and their dates."""

from __future__ import annotations

import pytest

from tequio.paper.tests import papers
from tequio.planreader.recognise import Reading, read
from tequio.planreader.tests import forms
from tequio.planreader.tests.test_forms import left, only, told

TOLD = {"title": "Agua a la vista", "text": "Medir la red.", "problem": "Nadie sabe cuánta hay."}
ROWS = [["Título", TOLD["title"]], ["Compromiso", TOLD["text"]], ["Problema", TOLD["problem"]]]
LINES = "".join(f"{name}: {value}\n" for name, value in ROWS)
AGENCY, NAME, POST, MAIL = "Secretaría del Agua", "Lic. Fulana Ejemplo", "Directora de Datos", "f@agua.example"


def read_text(text: str) -> Reading:
    return read(text.encode(), "ficha")


def list_parties(reading: Reading) -> list[list[str]]:
    found = []
    for party in only(reading).parties:
        person = (party.person.post, *party.person.contacts) if party.person else ()
        found.append([each.text for each in (party.institution, party.unit, *person) if each])
    return found


@pytest.mark.parametrize("marks", ["I. II. III. IV.", "a) b) c) d)", "A.- B.- C.- D.-"])
def test_headings_are_counted_by_letters_too(marks: str) -> None:
    rows = [*ROWS, ["Supuestos", "Que llueva"]]
    reading = read_text("".join(f"{mark} {a}\n{b}\n" for mark, (a, b) in zip(marks.split(), rows, strict=True)))

    assert told(only(reading)) == TOLD
    assert left(reading)[-1] == "Que llueva"


def test_an_unknown_heading_ends_a_field_without_a_blank_line_before_it() -> None:
    reading = read_text(LINES.replace(": ", "\n") + "Opinión del área jurídica\nFalta validar.")

    assert told(only(reading)) == TOLD
    assert left(reading) == ["Opinión del área jurídica", "Falta validar."]


def test_what_is_attached_is_no_milestone() -> None:
    reading = read_text(LINES + "Hitos:\n- Medir (2031)\nAnexos:\n- Minuta")

    assert told(only(reading)) == TOLD | {"milestones": "Medir"}
    assert left(reading) == ["Anexos:", "- Minuta"]


def test_the_line_that_numbers_a_commitment_is_its_title() -> None:
    text = LINES.replace("Compromiso:", "¿En qué consiste el compromiso?").replace("Título", "Compromiso 3")

    assert told(only(read_text(text + f"Institución: {AGENCY}"))) == TOLD | {"government": AGENCY}


def test_instructions_and_remarks_beside_an_answer_are_left_over() -> None:
    guided = [["Campo", "Instrucciones", "Respuesta"], *([name, "Sea breve", value] for name, value in ROWS)]
    for rows in (guided, [[*row, "Sea breve"] for row in ROWS]):
        reading = read(forms.as_workbook(rows), "ficha")

        assert told(only(reading)) == TOLD
        assert left(reading).count("Sea breve") == 3


def test_the_name_of_a_sheet_promises_nothing() -> None:
    rows = [["GOBIERNO DEL ESTADO"], ROWS[0], ROWS[2], ["Responsable", AGENCY]]

    assert only(read(forms.as_workbook(rows, "Compromiso"), "ficha")).text is None


@pytest.mark.parametrize(
    "lines",
    [
        f"Dependencia: {AGENCY}\nResponsable: {NAME}\nCargo: {POST}\nCorreo: {MAIL}",
        f"Responsable: {NAME}\nCargo: {POST}\nDependencia: {AGENCY}\nCorreo: {MAIL}",
        f"Responsable: {NAME}, {POST}, {AGENCY}\nCorreo: {MAIL}",
        f"Responsables:\nNombre: {NAME}\nInstitución: {AGENCY}\nPuesto: {POST}\nE-mail: {MAIL}",
    ],
)
def test_a_party_is_told_label_by_label(lines: str) -> None:
    assert list_parties(read_text(LINES + lines)) == [[AGENCY, POST, NAME, MAIL]]


def test_a_label_in_a_cell_is_no_institution() -> None:
    rows = [["Dependencia:", AGENCY, "Nombre del enlace:", NAME], ["Cargo:", POST, "Correo:", MAIL]]

    assert list_parties(read(papers.as_docx([ROWS, rows]), "ficha")) == [[AGENCY, POST, NAME, MAIL]]


def test_the_marks_of_a_list_are_no_part_of_a_name() -> None:
    assert list_parties(read_text(f"{LINES}Corresponsables:\na) {AGENCY}\n• Red del Río")) == [
        [AGENCY],
        ["Red del Río"],
    ]


def test_a_table_of_parties_stands_inside_a_cell() -> None:
    def write(rows: list[list[str]]) -> str:
        cells = ("".join(f"<table:table-cell><text:p>{one}</text:p></table:table-cell>" for one in row) for row in rows)
        return (
            "<table:table>" + "".join(f"<table:table-row>{row}</table:table-row>" for row in cells) + "</table:table>"
        )

    inner = write([["Servidor público", "Ente público", "Cargo"], [NAME, AGENCY, POST]])
    data = papers.raw_odt(write([*ROWS, ["Dependencia responsable", f"</text:p>{inner}<text:p>"]]))

    assert list_parties(read(data, "ficha")) == [[AGENCY, POST, NAME]]


@pytest.mark.parametrize(
    "said",
    [
        "3 y 16 (meta 16.10)",
        "ODS 3, 16; metas 16.10",
        "Objetivos 3 y 16 (16.10)",
        "3 y 16 (artículos 6, 7 y 8), meta 16.10",
    ],
)
def test_goals_are_told_by_their_numbers_alone(said: str) -> None:
    draft = only(read_text(f"{LINES}ODS: {said}"))

    assert ([goal.number for goal in draft.goals], [target.code for target in draft.targets]) == ([3, 16], ["16.10"])


@pytest.mark.slow
@pytest.mark.parametrize("lines", [["Presupuesto propio"], ["Presupuesto: $500", "Personal: dos personas"]])
def test_a_resource_that_begins_like_the_title_of_a_column_is_kept(lines: list[str]) -> None:
    draft = only(read(papers.as_docx([[*ROWS, ["Recursos", "\n".join(lines)]]]), "ficha"))

    assert [each.text.text for each in draft.resources] == lines


def test_a_field_goes_on_below_milestones_with_labels() -> None:
    steps = "".join(f"Hito {n}: Medir\nResponsable: {AGENCY}\n" for n in (1, 2))

    draft = only(read_text(LINES.replace(": ", "\n") + f"Hitos\n{steps}Presupuesto\n$500"))

    assert ([each.text.text for each in draft.resources], len(draft.milestones)) == (["$500"], 2)


def list_steps(reading: Reading) -> list[str]:
    return [
        f"{step.text and step.text.text}|{step.end and step.end.on}|{party.agency and party.agency.text}"
        for step in only(reading).milestones
        for party in step.responsible
    ]


def test_headings_are_counted_inside_chapters() -> None:
    text = "1. Datos\n1.1 {}\n2. Contenido\n2.1 {}\n2.2 {}\n".format(*LINES.splitlines())
    farewell = "Sin otro particular, le envío un saludo" + " y le reitero mi más distinguida consideración" * 2

    assert told(only(read_text(f"{text}{farewell}.\n{NAME}"))) == TOLD


def test_fields_run_on_in_one_paragraph() -> None:
    text = LINES.replace("\n", " ") + "\nInicio: marzo 2031  Término: ago32"

    assert told(only(read_text(text))) == TOLD | {"start": "03/2031", "end": "08/2032"}


def test_a_rule_below_a_heading_is_no_answer() -> None:
    assert told(only(read_text(LINES.replace(": ", "\n-----\n")))) == TOLD


@pytest.mark.parametrize(
    "steps",
    [
        "1.\tDiagnóstico / feb-31 a may-31 / SEDAG",
        "1. Diagnóstico\n• Responsable: SEDAG\n• Fechas: mayo 2031",
        "- Diagnóstico (01 / 05 / 2031), SEDAG",
        "- Diagnóstico: mayo de 2031, SEDAG",
        "| Responsable | Hito o meta | Fin |\n|---|---|---|\n| SEDAG | Diagnóstico | may31 |",
    ],
)
def test_milestones_are_typed_with_any_signs(steps: str) -> None:
    assert list_steps(read_text(f"{LINES}Hitos:\n{steps}")) == ["Diagnóstico|2031-05-01|SEDAG"]


def test_a_table_of_milestones_has_an_unknown_column_and_a_total() -> None:
    steps = [["Actividad", "Avance", "F. término", "Responsable"], ["Medir", "Poco", "may-31", "SEDAG"], ["Total: 1"]]

    reading = read(forms.as_workbook([*ROWS, *steps]), "ficha")

    assert list_steps(reading) == ["Medir|2031-05-01|SEDAG"]
    assert left(reading)[-2:] == ["Poco", "Total: 1"]


def test_a_heading_may_offer_its_plural() -> None:
    table = [["Nombre(s) y apellidos", "Dependencia / Entidad"], [NAME, AGENCY]]

    assert list_parties(read(papers.as_docx([ROWS, "Área(s) responsable(s)", table]), "ficha")) == [[AGENCY, NAME]]


def test_goals_and_values_are_named_in_a_line() -> None:
    draft = only(read_text(f"{LINES}ODS: 6. Agua limpia; 16 Paz y justicia\nValores: Transparencia y participación"))

    assert [goal.number for goal in draft.goals] == [6, 16]
    assert [each.value.code for each in draft.ogp_values] == ["transparency", "participation"]


@pytest.mark.parametrize("lead", ["Hito 1: ", "8. Hitos:\n8.1 ", "Los hitos son los siguientes:\n1. "])
def test_milestones_come_without_their_heading(lead: str) -> None:
    assert list_steps(read_text(f"{LINES}{lead}Medir (mayo 2031), SEDAG")) == ["Medir|2031-05-01|SEDAG"]


def test_a_remark_between_milestones_does_not_end_them() -> None:
    reading = read_text(f"{LINES}Hitos:\n- Medir (2031)\nObservaciones:\nNinguna\n- Abrir (2032)")

    assert told(only(reading))["milestones"] == "Medir; Abrir"


@pytest.mark.parametrize("said", ["Va mal.\na) Recursos: pocos.", "Va mal.\nLas causas son:\nFalta gente."])
def test_prose_keeps_its_own_points(said: str) -> None:
    assert told(only(read_text(f"{LINES}Situación actual:\n{said}"))) == TOLD | {"situation": said}


@pytest.mark.slow
@pytest.mark.parametrize(
    "titles",
    [
        ["Institución", "Siglas", "Nombre", "Cargo"],
        ["Institución a la que pertenece", "Clave", "Nombre de quien atiende", "Cargo que desempeña"],
    ],
)
def test_the_columns_of_parties_have_words_of_their_own(titles: list[str]) -> None:
    data = papers.as_docx([ROWS, "4. Responsables", [titles, [AGENCY, "SA", NAME, POST]]])

    assert list_parties(read(data, "ficha")) == [[AGENCY, POST, NAME]]


def test_a_chapter_or_a_hint_has_a_column_of_its_own() -> None:
    chapters = [["Datos", *ROWS[0]], ["", *ROWS[1]], ["", *ROWS[2]]]
    for rows in (chapters, [[name, "(sea breve)", value] for name, value in ROWS]):
        assert told(only(read(papers.as_docx([rows]), "ficha"))) == TOLD


def test_a_title_leaves_its_quotation_marks() -> None:
    assert told(only(read_text(LINES.replace("Agua a la vista", "“Agua a la vista”")))) == TOLD


@pytest.mark.parametrize("agency", ["Auditoría Superior del Estado", "Tesorería Municipal", "Servicios de Salud"])
def test_not_only_ministries_answer_for_a_milestone(agency: str) -> None:
    assert list_steps(read_text(f"{LINES}Hitos:\n- Medir (mayo 2031) - {agency}")) == [f"Medir|2031-05-01|{agency}"]


def test_two_cells_of_a_row_hold_a_field_each() -> None:
    cells = [f"{name}:\n{value}" for name, value in (*ROWS, ["Responsable", f"{AGENCY} (Biól. Zutana Ejemplo)"])]

    assert told(only(read(papers.as_docx([[cells[:2], cells[2:]]]), "ficha"))) == TOLD | {"government": AGENCY}


def test_a_form_asks_questions_and_lists_what_is_delivered() -> None:
    rows = [["¿Cómo se llama?", TOLD["title"]], *ROWS[1:], ["¿Cuándo se hará?", "2031"]]
    steps = [["Entregable", "Responsable", "Fin"], ["Mapa", "SEDAG", "may-31"]]

    draft = only(read(papers.as_docx([rows, "", steps]), "ficha"))

    assert told(draft) == TOLD | {"start": "01/2031", "end": "12/2031", "milestones": "Mapa"}
