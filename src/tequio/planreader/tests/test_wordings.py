"""A form in an office's own words: each value is in its field, and what nobody knows stays beside the draft."""

from __future__ import annotations

import pytest

from tequio.paper.tests import papers
from tequio.planreader.draft import Contact
from tequio.planreader.recognise import Reading, read
from tequio.planreader.tests import forms
from tequio.planreader.tests.test_forms import left, only, told
from tequio.planreader.tree import leaves

ROWS = [("Título", "Agua"), ("Compromiso", "Medir la red."), ("Problema", "Nadie mide.")]
MAIL = "".join(f"{label}: {value}\n" for label, value in ROWS)


def read_mail(more: str) -> Reading:
    return read((MAIL + more).encode(), "correo.txt")


def read_book(*more: tuple[str, ...]) -> Reading:
    return read(forms.as_workbook([*ROWS, *more]), "ficha.xlsx")


def list_steps(reading: Reading) -> list[str]:
    return [
        "|".join(
            [
                step.text.text.rstrip(".") if step.text else "",
                *(f"{day.on:%m/%y}" if day else "" for day in (step.start, step.end)),
                *(one.agency.text for one in step.responsible if one.agency),
            ]
        )
        for step in only(reading).milestones
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("label", "field"),
    [
        ("Panorama actual", "situation"),
        ("Punto de partida", "situation"),
        ("Brechas de género", "gender_impact"),
        ("Grupos de atención prioritaria", "vulnerability"),
        ("¿Cómo abona a la solución?", "contribution"),
        ("Instancia coordinadora", "government"),
        ("OSC acompañantes", "nongovernment"),
        ("En coordinación con", "coresponsible"),
        ("Hoja de ruta", "milestones"),
    ],
)
def test_a_field_is_known_by_its_key_words(label: str, field: str) -> None:
    assert told(only(read_book((label, "Red del Río"))))[field] == "Red del Río"


@pytest.mark.parametrize(
    ("more", "field", "value"),
    [
        ("Contexto regional: Hay sequía.", "situation", "Hay sequía."),
        ("Lo que sigue:\n- Medir (mayo 2031)\n- Publicar (junio 2031)", "milestones", "Medir; Publicar"),
    ],
)
def test_a_field_that_was_guessed_is_doubted(more: str, field: str, value: str) -> None:
    reading = read_mail(more)

    assert told(only(reading))[field] == value
    assert [one.params["field"] for one in reading.findings if one.code == "section-guessed"] == [field]


@pytest.mark.slow
@pytest.mark.parametrize("above", ["", "Responsable: Red del Río\n", "Hitos:\n- Medir (mayo 2031)\n"])
@pytest.mark.parametrize("label", ["Clave presupuestaria:", "¿Requiere reforma legal?", "Costo para el usuario:"])
def test_an_unknown_label_is_never_swallowed(above: str, label: str) -> None:
    assert left(read_mail(f"{above}{label} Por ver")) == [f"{label} Por ver"]


def test_an_unknown_label_ends_a_table() -> None:
    table = [("Institución", "Cargo", "Correo"), ("Red del Río", "Vocal", "a@b.example")]
    reading = read_book(("Corresponsables",), *table, ("Folio interno", "Por ver"))

    assert told(only(reading))["coresponsible"] == "Red del Río"
    assert left(reading) == [*left(read_book()), "Folio interno\tPor ver"]


def test_an_unknown_heading_in_bold_ends_a_list() -> None:
    pair = "<w:p><w:r><w:rPr><w:b/></w:rPr><w:t>{}</w:t></w:r></w:p><w:p><w:r><w:t>{}</w:t></w:r></w:p>"
    rows = [*ROWS, ("Corresponsables", "Red del Río"), ("Cobertura", "Todo el valle")]
    reading = read(papers.raw_docx("".join(pair.format(*row) for row in rows)), "ficha.docx")

    assert told(only(reading))["coresponsible"] == "Red del Río"
    assert left(reading) == ["Cobertura", "Todo el valle"]


@pytest.mark.parametrize(
    "said",
    [
        "Red del Río, a través de {}",
        "Red del Río: {}",
        "Red del Río. Contacto: Lic. {}",
        "Red del Río - {} - a@b.example",
        "Red del Río / {} / Jefa de Datos",
        "{} (Red del Río)",
        "Red del Río\n\nBonita tarde\n{}\nJefa de Datos",
    ],
)
def test_a_person_with_a_rare_surname_stays_private(said: str) -> None:
    draft = only(read_mail("Responsable: " + said.format("Ana Ficticia Inventada")))

    assert told(draft)["government"] == "Red del Río"
    assert not [one for one in leaves(draft) if "Ficticia" in one.text and not isinstance(one, Contact)]


@pytest.mark.parametrize(
    "line",
    [
        "H1. Medir – Agua y Drenaje – mar. 2031 a may. 2031",
        "- Medir / mar-31 / may-31 / Agua y Drenaje",
        "Hito 1: De marzo, 2031 a mayo, 2031: Medir (Agua y Drenaje)",
        "- Medir; inicia marzo 2031, termina mayo 2031; responsable Agua y Drenaje",
        "- Medir -> marzo a mayo de 2031. Lo hace Agua y Drenaje",
        "1. Medir\nResponsable: Agua y Drenaje\nInicio: marzo 2031\nTérmino: mayo 2031",
        "- Medir\n   Responsable: Agua y Drenaje\n   Plazo: marzo a mayo de 2031",
    ],
)
def test_a_milestone_keeps_its_dates_and_its_party(line: str) -> None:
    reading = read_mail(f"Hitos:\n{line}")

    assert list_steps(reading) == ["Medir|03/31|05/31|Agua y Drenaje"]
    assert only(reading).start is None


@pytest.mark.parametrize("above", ["Periodo:", "Hitos:\n- Medir (abril 2031)"])
def test_dates_that_no_milestone_lacks_are_the_period(above: str) -> None:
    said = told(only(read_mail(f"{above}\nInicio: enero 2031\nTérmino: mayo 2032")))

    assert (said["start"], said["end"]) == ("01/2031", "05/2032")


@pytest.mark.parametrize("titles", ["Descripción,Dependencia,Inicio,Fin", "Concepto,Ejecutor,Del,Al"])
def test_a_table_of_milestones_may_use_the_words_of_fields(titles: str) -> None:
    names = ("Diagnóstico inicial", "Definición de temas")
    reading = read_book(tuple(titles.split(",")), *((name, "SEP", "mar-31", "may-31") for name in names))

    assert list_steps(reading) == [f"{name}|03/31|05/31|SEP" for name in names]


def test_a_line_that_a_mail_program_broke_is_one_party() -> None:
    reading = read_mail("Responsable: Instituto Estatal para la Medición y el Cuidado del Agua\nde los Valles")

    assert told(only(reading))["government"].endswith("del Agua de los Valles")
    assert left(reading) == []


def test_remarks_in_a_column_without_a_title_stay_beside_the_draft() -> None:
    reading = read_book(
        ("Áreas temáticas", "Justicia; Educación", "lo vemos luego"),
        ("Responsable", "Red del Río; Archivo General", "ver oficio"),
        ("Recursos", "$500", "aproximado"),
    )
    draft = only(reading)

    assert [area.text for area in draft.thematic_areas] == ["Justicia", "Educación"]
    assert [one.text.text for one in draft.resources] == ["$500"]
    assert len(draft.parties) == 2
    assert left(reading) == [*left(read_book()), "lo vemos luego", "ver oficio", "aproximado"]


def test_resources_that_lost_their_frame_keep_their_columns() -> None:
    cells = ["Presupuesto", "Personal", "Tiempo", "Otro recurso", "", "Dos personas", "", "Servidor"]
    words = [*MAIL.splitlines(), "Recursos:", *(f"\t{cell}" for cell in cells)]
    draft = only(read(papers.as_docx(words), "ficha.docx"))

    assert [(one.kind, one.text.text) for one in draft.resources] == [("staff", "Dos personas"), ("other", "Servidor")]


def test_an_institution_before_a_colon_is_no_label() -> None:
    reading = read_mail("Corresponsables: Red del Río\nArchivo General: Lic. Ana Ficticia")

    assert told(only(reading))["coresponsible"] == "Red del Río; Archivo General"


def test_a_label_between_stars_is_no_milestone() -> None:
    fields = [*ROWS, ("Hitos", "\n- Medir (mayo 2031)"), ("Cobertura", "12 colonias")]
    reading = read("\n".join(f"*{label}:* {value}" for label, value in fields).encode(), "correo.txt")

    assert list_steps(reading) == ["Medir|05/31|05/31"]
    assert left(reading) == ["*Cobertura:* 12 colonias"]
