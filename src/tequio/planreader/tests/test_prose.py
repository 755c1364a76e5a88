"""A plan that fits no official form…"""

from __future__ import annotations

import os
from io import BytesIO
from pathlib import Path

import docx
import pytest

from tequio.paper.tests import papers
from tequio.planreader.draft import Contact, DraftCommitment
from tequio.planreader.recognise import read
from tequio.planreader.tests.accounts import unaccounted
from tequio.planreader.tree import leaves
from tests.chance import IS_SOAK, dice

PLAN = (
    {
        "n": 1,
        "title": "Agua a la vista",
        "who": "Organismo Operador de Agua",
        "a": "Medir el cloro",
        "b": "Abrir datos",
    },
    {"n": 2, "title": "Calles con luz", "who": "Obras Públicas", "a": "Contar lámparas", "b": "Publicar el mapa"},
)
TEXT, WHY = "Dar información útil.", "Nadie sabe cómo va."
TABLE = "Actividad\tFecha de término\n{a}\t31/03/2027\n{b}\tjunio de 2027"
LIST = "- {a} (marzo de 2027)\n- {b} (junio de 2027)"
# A line that begins with "!" has the style of a title in Word.
LAYOUTS = {
    "labels": "!Compromiso {n}. {title}\nPor qué: {why}\nObjetivo: {text}\nResponsable: {who}\n" + TABLE,
    "title below": "COMPROMISO No. {n}\n{title}\n\n{text}\n\nDependencia responsable: {who}\nHitos:\n"
    + LIST
    + "\nPor qué: {why}",
    "cards": "Nombre del compromiso\t{title}\nDescripción\t{text}\nPor qué\t{why}\nÁrea responsable\t{who}\n" + TABLE,
    "subheadings": "!{n}. {title}\n!Descripción\n{text}\n!Por qué:\n{why}\n!Responsable\n{who}\n!Cronograma\n" + TABLE,
    "bare titles": "!{title}\n{text}\nPor qué: {why}\nResponsable: {who}\n" + LIST,
    "projects": "Proyecto {n}: {title}\n¿Qué haremos? {text}\nPor qué: {why}\nActividades\n"
    "1. {a}, 31 de marzo de 2027\n2. {b}, 30 de junio de 2027\nResponsable: {who}",
    "details": "Compromiso {n} – {title}\n• Objetivo: {text}\n• Responsable: {who}\nPor qué: {why}\n"
    "Hito 1: {a}\nFecha: marzo de 2027\nHito 2: {b}\nFecha: junio de 2027",
    "markdown": "## {title}\n{text}\n**Responsable:** {who}\n**Por qué:** {why}\n\n"
    "| Hito | Plazo |\n|---|---|\n| {a} | 03/2027 |\n| {b} | 06/2027 |",
    "axes": "!Eje {n}. Servicios\n!{n}.1 {title}\n{text}\nResponsable: {who}\nPor qué: {why}\nHITOS\n"
    "Marzo 2027: {a}\nJunio 2027: {b}",
    "repeated label": "Compromiso: {title}\nDescripción: {text}\nResponsable: {who}\nPor qué: {why}\nAcciones:\n"
    "{a}: marzo de 2027\n{b}: junio de 2027",
}


def write_plan(layout: str) -> str:
    told = (LAYOUTS[layout].format(**one, text=TEXT, why=WHY) for one in PLAN)
    return "\n\n".join(["!Plan de acción 2027", "!Presentación\nLo acordó la mesa.", *told, "!Anexos\nUna lista."])


def as_file(text: str, kind: str) -> bytes:
    if kind != "docx":
        return text.replace("!", "").encode(kind)
    made, table, held = docx.Document(), None, BytesIO()
    for line in filter(None, text.split("\n")):
        if "\t" not in line:
            made.add_paragraph(line.lstrip("!"), "Heading 1" if line[0] == "!" else None)
            table = None
            continue
        table = table or made.add_table(0, line.count("\t") + 1)
        for cell, words in zip(table.add_row().cells, line.split("\t"), strict=True):
            cell.text = words
    made.save(held)
    return held.getvalue()


def describe(draft: DraftCommitment) -> tuple[object, ...]:
    steps = [(one.text.text, f"{one.end.ends_on}") for one in draft.milestones]
    sections = [(one.heading.text, one.text.text) for one in draft.sections]
    return draft.title.text, draft.text.text, [one.institution.text for one in draft.parties], steps, sections


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["docx", "utf-8", "cp1252"])
@pytest.mark.parametrize("layout", LAYOUTS)
def test_gives_the_same_commitments_in_any_layout(layout: str, kind: str) -> None:
    reading = read(as_file(write_plan(layout), kind), "plan")

    assert (reading.template, unaccounted(reading)) == ("plain", ())
    assert list(map(describe, reading.drafts)) == [
        (one["title"], TEXT, [one["who"]], [(one["a"], "2027-03-31"), (one["b"], "2027-06-30")], [("Por qué", WHY)])
        for one in PLAN
    ]


def test_may_be_one_table_in_word() -> None:
    head = ["Compromiso", "Descripción", "Por qué", "Actividad", "Fecha de término"]
    rows = [
        ["Agua", TEXT, WHY, "Medir", "03/2027"],
        ["", "", "", "Abrir", "06/2027"],
        ["Luz", TEXT, "", "Contar", "2027"],
    ]

    drafts = read(papers.as_docx(["Plan de acción", [head, *rows]]), "plan").drafts

    assert list(map(describe, drafts)) == [
        ("Agua", TEXT, [], [("Medir", "2027-03-31"), ("Abrir", "2027-06-30")], [("Por qué", WHY)]),
        ("Luz", TEXT, [], [("Contar", "2027-12-31")], []),
    ]


def test_may_be_a_list_with_one_line_for_each() -> None:
    text = (
        "Nuestros compromisos\n\n"
        "1. Abrir el gasto. Responsable: Tesorería y Contraloría Municipal. Fecha: marzo de 2027.\n"
        "2. Cuidar parques. Responsable: Vecinos Unidos, A.C. Fecha: junio de 2027."
    )

    drafts = read(text.encode(), "plan").drafts

    assert [(one.title.text, one.end.on.month, len(one.parties)) for one in drafts] == [
        ("Abrir el gasto", 3, 2),
        ("Cuidar parques", 6, 1),
    ]


def test_counts_once_what_a_summary_lists_too() -> None:
    summary = "Compromiso 1. Agua\nCompromiso 2. Calles con luz\nAbajo se explican.\n"
    text = (summary + write_plan("details")).replace("!", "")

    assert [len(one.milestones) for one in read(papers.as_odt(text), "plan").drafts] == [2, 2]


def test_may_have_a_deadline_and_no_milestones() -> None:
    text = "Compromiso 1: Cien plazas\nPlazo: mayo de 2027\nEstatus: Cumplido\nCompromiso 2: Wifi\nPlazo: permanente"

    first, second = read(text.encode(), "plan").drafts

    assert (first.start, str(first.end.ends_on), first.status.code) == (None, "2027-05-31", "completed")
    assert (second.end, second.sections[0].text.text) == (None, "permanente")


@pytest.mark.parametrize(
    "line",
    [
        "Responsable: Xóchitl Inventada Pech",
        "Responsable: Lic. Xóchitl Inventada Pech, Tesorería, x@pech.example",
        "Responsable: Tesorería (Xóchitl Inventada Pech)",
        "Responsable: Tesorería\nXóchitl Inventada Pech",
        "Enlace: Zuleika Pech\nNotas: Lo revisa Zuleika Pech cada mes.",
        "Aliados: María Pérez Pech y el Dr. Fulano Pech, tel. 555-0199",
        "Quién lo propuso: Juan Pérez Pech",
        "Objetivo: Recibir quejas en x@pech.example o al 81 0000 0199.",
        "Equipo:\nNombre\tCargo\nZuleika Pech\tAnalista",
        "Actividad\tResponsable\tFecha\nMedir\tZuleika Pech\t03/2027",
        "Hitos:\n- Reunión con la Mtra. Zuleika Pech (marzo de 2027)",
    ],
)
def test_makes_no_person_public(line: str) -> None:
    reading = read(f"Compromiso 1. Agua\n{line}\n\nCompromiso 2. Luz".encode(), "plan")

    public = " ".join(one.text for one in leaves(reading.drafts) if not isinstance(one, Contact)).lower()
    assert (reading.template, unaccounted(reading)) == ("plain", ())
    assert ("pech" in public, "0199" in public) == (False, False)


@pytest.mark.parametrize(
    "text",
    [
        "Mole\n\nPasos:\n1. Tostar los chiles\n2. Moler",
        "Boletín\nEl alcalde habló del plan.\nCompromiso 1 y otros se cumplieron, dijo.\nCompromiso 2 sigue abierto.",
        "Minuta de la reunión del plan\n\nAcuerdos\n- Enviar el oficio (3 de marzo de 2027)",
        "Programa de la feria\n\nConciertos\n- Banda, 3 de marzo de 2027\n- Coro, 4 de marzo de 2027",
        "Aviso de privacidad del programa\nResponsable: Tesorería\nSus datos se usan para el padrón.",
    ],
)
def test_is_not_found_in_other_texts(text: str) -> None:
    assert read(text.encode(), "texto").drafts == ()


@pytest.mark.slow
def test_loses_no_word_however_its_lines_are_mixed() -> None:
    chance = dice(54)
    lines = [line for layout in LAYOUTS for line in write_plan(layout).replace("!", "").split("\n")]
    for _ in range(2000 if IS_SOAK else 60):
        text = "\n".join(line[: chance.choice((9, 99, 99))] for line in chance.choices(lines, k=25))
        assert unaccounted(read(text.encode(), "plan")) == (), text


def test_is_read_from_the_reference_plan() -> None:
    path = Path(os.environ.get("TEQUIO_REFERENCE", "")) / "inputs/plans/plan_titulos_y_tablas.docx"
    if not path.exists():
        pytest.skip("TEQUIO_REFERENCE does not have the plan")

    drafts = read(path.read_bytes(), path.name).drafts

    assert [(one.template, len(one.milestones), len(one.parties)) for one in drafts] == [
        ("plain", n, 1) for n in (3, 2, 2)
    ]
    assert all(step.start.on and step.end.on and step.responsible for one in drafts for step in one.milestones)
    assert {section.heading.text for one in drafts for section in one.sections} == {"Problemática"}
