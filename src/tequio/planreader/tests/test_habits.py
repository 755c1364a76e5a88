"""Habits of ministries: lists with a commitment in each row, boxes to tick, prompts, columns made with TAB."""

from __future__ import annotations

import pytest

from tequio.paper.tests import papers
from tequio.paper.text import Line, Passage
from tequio.planreader.notes import Notes
from tequio.planreader.recognise import read
from tequio.planreader.tests import forms
from tequio.planreader.tests.accounts import unaccounted
from tequio.planreader.tests.test_forms import left, only, told
from tequio.planreader.ticks import pick_ticked


def test_a_workbook_with_a_commitment_in_each_row() -> None:
    rows = [
        (
            "No.",
            "Compromiso",
            "Problema que atiende",
            "Dependencia responsable",
            "Correo",
            "Inicio",
            "Término",
            "Folio",
        ),
        ("EJE 1. CUENTAS",),
        (
            1,
            "Gasto en una página",
            "Nadie lo entiende",
            "Tesorería Municipal",
            "a@muni.example",
            "02/2031",
            "03/2031",
            "F7",
        ),
        ("EJE 2. CALLES",),
        (2, "Mapa de luminarias", "Calles a oscuras", "Obras Públicas", "b@muni.example", "04/2031", "05/2031", "F8"),
        ("Elaboró: Unidad de Transparencia",),
    ]

    reading = read(forms.as_workbook(rows), "matriz.xlsx")

    assert unaccounted(reading) == ()
    assert [told(draft) for draft in reading.drafts] == [
        {
            "title": "Gasto en una página",
            "start": "02/2031",
            "end": "03/2031",
            "government": "Tesorería Municipal",
        },
        {
            "title": "Mapa de luminarias",
            "start": "04/2031",
            "end": "05/2031",
            "government": "Obras Públicas",
        },
    ]
    mails = [[each.text for person in draft.people for each in person.contacts] for draft in reading.drafts]
    assert mails == [["a@muni.example"], ["b@muni.example"]]
    assert [{one.heading.text: one.text.text for one in draft.sections} for draft in reading.drafts] == [
        {"Tema": "EJE 1. CUENTAS", "Problema que atiende": "Nadie lo entiende", "Folio": "F7"},
        {"Tema": "EJE 2. CALLES", "Problema que atiende": "Calles a oscuras", "Folio": "F8"},
    ]


def test_a_list_whose_commitments_have_several_rows() -> None:
    rows = [
        ["Compromiso", "Dependencia responsable", "Actividades", "Fecha de inicio", "Fecha de término"],
        ["Trámites con reloj", "Secretaría de Economía", "Medir los trámites", "01/02/2031", "30/04/2031"],
        ["", "", "Publicar los tiempos", "01/05/2031", "30/06/2031"],
        ["Mercados abiertos", "Dirección de Comercio", "Levantar el padrón", "01/03/2031", "31/07/2031"],
        ["", "", "Publicar el mapa", "01/08/2031", "30/09/2031"],
    ]

    for make in (papers.as_docx, papers.as_odt):
        reading = read(make(["Matriz de compromisos", rows]), "matriz")

        assert [(told(each)["title"], told(each)["milestones"]) for each in reading.drafts] == [
            ("Trámites con reloj", "Medir los trámites; Publicar los tiempos"),
            ("Mercados abiertos", "Levantar el padrón; Publicar el mapa"),
        ]
        assert all(milestone.start and milestone.end for each in reading.drafts for milestone in each.milestones)


def test_no_field_swallows_a_title_between_fields_nor_what_stands_below_its_table_or_on_another_sheet() -> None:
    fields = [
        ["Título del compromiso", "Talleres con lista abierta"],
        ["Problema público", "Nadie ve la lista de espera."],
        ["PROPUESTA"],
        ["Compromiso", "El Instituto publicará cupos y costos."],
        ["Presupuesto", "$10,000", "Recursos asegurados", "Sí"],
        ["Actividad", "Responsable", "Inicio", "Término"],
        ["Reunir los cupos", "Casa de Cultura", "02/2031", "03/2031"],
    ]

    paper = read(papers.as_docx([[*fields[:2], fields[3]], "Elaboró: el Instituto"]), "ficha.docx")
    book = only(read(forms.as_workbook(fields), "ficha.xlsx"))

    assert told(only(paper))["text"] == "El Instituto publicará cupos y costos."
    assert left(paper) == ["Elaboró: el Instituto"]
    assert told(book)["problem"] == "Nadie ve la lista de espera."
    assert book.resources_assured
    assert book.resources_assured.text == "Sí"
    assert told(book)["milestones"] == "Reunir los cupos"


def test_a_table_of_contents_answers_nothing() -> None:
    titles = ("Título del compromiso", "Problema público", "Situación actual", "Compromiso")
    answers = ("Caminos a la vista", "Nadie sabe cuándo se repara.", "Hay 212 obras.", "Se publicará cada obra.")
    contents = "\n".join(f"{n}. {title} ........ {n}" for n, title in enumerate(titles, 1))
    body = "\n".join(
        f"{n}. {title}\n{answer}" for n, (title, answer) in enumerate(zip(titles, answers, strict=True), 1)
    )

    draft = only(read(f"Contenido\n{contents}\n\n{body}".encode(), "ficha.txt"))

    assert tuple(told(draft)[name] for name in ("title", "problem", "situation", "text")) == answers


def test_columns_made_with_tab_are_a_table() -> None:
    rows = (
        ("Actividad", "Inicio", "Término", "Entregable"),
        ("Publicar el calendario", "01/02/2031", "28/02/2031", "Calendario"),
        ("Abrir una línea de quejas", "01/03/2031", "30/04/2031", "Protocolo"),
    )
    lines = ["Título: Becas a tiempo", "Compromiso: Se publicará cada pago.", "Problema: Llegan tarde.", "Actividades:"]
    tab = "</w:t><w:tab/><w:t>"
    body = "".join(f"<w:p><w:r><w:t>{line}</w:t></w:r></w:p>" for line in (*lines, *map(tab.join, rows)))

    draft = only(read(papers.raw_docx(body), "oficio.docx"))

    assert told(draft)["milestones"] == "Publicar el calendario; Abrir una línea de quejas"
    assert [milestone.means[0].text.text for milestone in draft.milestones] == ["Calendario", "Protocolo"]


def test_what_a_form_asks_is_no_answer_and_only_ticked_options_are() -> None:
    rows = [
        ["Título del compromiso", "Mercados limpios"],
        ["Compromiso", "Se publicará cada inspección."],
        ["Situación actual", "Haga clic o pulse aquí para escribir texto."],
        ["Valores de gobierno abierto", "( X ) Transparencia  (  ) Innovación  ( X ) Rendición de cuentas"],
        ["¿Están asegurados los recursos?", "Sí ( )  No (X)"],
    ]

    draft = only(read(papers.as_docx([rows]), "ficha.docx"))

    assert draft.situation is None
    assert [each.value.text for each in draft.ogp_values] == ["Transparencia", "Rendición de cuentas"]
    assert draft.resources_assured
    assert draft.resources_assured.code == "no"


@pytest.mark.parametrize(
    ("cells", "ticked"),
    [
        (["☒ Transparencia ☐ Innovación ☑ Participación"], ["Transparencia", "Participación"]),
        (["Marque una:\n☐ Sí\n☒ No"], ["No"]),
        (["Sí", "X", "No", ""], ["Sí"]),
        (["x", "Sí", "", "No"], ["Sí"]),
        (["Sí ( x ) No ( ) falta una parte"], ["Sí"]),
        (["☐ Sí ☐ No"], []),
        (["Transparencia (por sus datos)"], ["Transparencia (por sus datos)"]),
    ],
)
def test_boxes_stand_before_or_behind_their_options(cells: list[str], ticked: list[str]) -> None:
    passages = [Passage(tuple(Line(n, line) for n, line in enumerate(cell.split("\n"), 1))) for cell in cells]

    assert [option.text for option in pick_ticked(passages, Notes())] == ticked


def test_boxes_of_word_fields_and_of_its_font() -> None:
    box = '<w:r><w:fldChar w:fldCharType="begin"><w:ffData><w:checkBox>{}</w:checkBox></w:ffData></w:fldChar></w:r>'
    sign = '<w:r><w:sym w:font="Wingdings" w:char="{}"/></w:r>'
    words = "<w:r><w:t>{}</w:t></w:r>"
    for yes, no in (
        (box.format('<w:default w:val="0"/><w:checked/>'), box.format('<w:default w:val="0"/>')),
        (sign.format("F0FE"), sign.format("F0A8")),
    ):
        values = yes + words.format("Transparencia ") + no + words.format("Innovación")
        lines = ["Título: Agua", "Compromiso: Se medirá.", "Problema: Falta.", "Valores:"]
        body = "".join(f"<w:p>{words.format(line)}</w:p>" for line in lines)

        draft = only(read(papers.raw_docx(f"{body}<w:p>{values}</w:p>"), "ficha.docx"))

        assert [each.value.text for each in draft.ogp_values] == ["Transparencia"]


def test_a_commitment_without_a_title_is_called_by_its_few_words() -> None:
    named = (
        "Compromiso: Panteones abiertos\nDescripción: Se publicará el registro.\nProblema: Nadie sabe su costo.\n"
        "Responsable: Servicios Municipales\n"
    )
    counted = (
        "Compromiso {}. {}\n\nProblema:\nFalta {}.\n\nAcción:\nPoner {}.\n\nResponsable:\nObras Públicas\n\n"
        "Periodo:\n2031\n\n"
    )
    several = counted.format(1, "Senderos", "luz", "luz") + counted.format(2, "Cruces", "pintura", "pintura")

    assert told(only(read(named.encode(), "uno.txt"))) == {
        "title": "Panteones abiertos",
        "text": "Se publicará el registro.",
        "problem": "Nadie sabe su costo.",
        "government": "Servicios Municipales",
    }
    assert [told(draft)["title"] for draft in read(several.encode(), "dos.txt").drafts] == ["Senderos", "Cruces"]


def test_who_signs_in_columns_is_in_no_field_and_the_next_commitment_is_read() -> None:
    fields = [["Título del compromiso", "Agua"], ["Compromiso", "Se medirá."], ["Problema público", "Nadie la mide."]]
    signed = [["Elaboró", "Autorizó"], ["Ana Inventada Ruiz", "Eva Inventada Sol"], ["Analista", "Directora"]]
    again = [["Título del compromiso", "Luz"], *fields[1:]]
    tab = "</w:t><w:tab/><w:t>"
    lines = [*map(": ".join, fields), "Atentamente", *(tab.join([*row, row[0]]) for row in signed)]

    tables = read(papers.as_docx([fields, "", signed, "", again, "", signed]), "dos.docx")
    columns = read(papers.raw_docx("".join(f"<w:p><w:r><w:t>{line}</w:t></w:r></w:p>" for line in lines)), "una.docx")

    assert [told(draft)["title"] for draft in tables.drafts] == ["Agua", "Luz"]
    assert [told(draft)["problem"] for draft in (*tables.drafts, *columns.drafts)] == ["Nadie la mide."] * 3
    assert "Inventada" not in repr((tables.drafts, columns.drafts))
    assert any("Ana Inventada Ruiz" in piece.text for piece in columns.leftovers)


def test_a_form_whose_answers_stand_behind_a_tab_and_one_whose_answer_only_runs_on() -> None:
    fields = (("Título del compromiso", "Agua"), ("Compromiso", "Se medirá."), ("Problema público", "Nadie la mide."))
    tab = "</w:t><w:tab/><w:t>"
    for rows in (fields, [(f"{n}.", *field) for n, field in enumerate(fields, 1)]):
        body = "".join(f"<w:p><w:r><w:t>{tab.join(row)}</w:t></w:r></w:p>" for row in rows)

        assert told(only(read(papers.raw_docx(body), "ficha.docx"))) == {
            "title": "Agua",
            "text": "Se medirá.",
            "problem": "Nadie la mide.",
        }
    runs_on = "".join(f"{n}. {heading} {answer}\n" for n, (heading, answer) in enumerate(fields, 1))
    assert "Agua" in " ".join(left(read(runs_on.encode(), "ficha.txt")))
