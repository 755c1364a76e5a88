"""Official forms are blocks like any others: they are found among the chapters of a plan, and can be corrected."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import cache
from io import BytesIO
from pathlib import Path

import pytest
from openpyxl import Workbook

from tequio.planreader.draft import Contact
from tequio.planreader.prose.guide import Guide
from tequio.planreader.recognise import Reading, read
from tequio.planreader.tests.accounts import unaccounted
from tequio.planreader.tree import leaves

TITLES = ["Agua a la vista", "Calles con luz", "Compras que se entienden"]
SAMPLES = {
    "form-21": ("ficha-agua.txt", "Agua a la vista: medir entre todas las personas"),
    "national-sheet": ("hoja-archivos.txt", "Archivos vivos en los estados"),
    "thematic-axis": ("eje-parque.txt", "Parques a la vista. Plataforma de Árboles (PLAR)"),
}
CHATTER = "".join(f"La mesa {n} habló de ajolotes durante toda la mañana. " * 3 + "Y más.\n\n" for n in range(20))


def write_form(template: str, number: int) -> str:
    name, title = SAMPLES[template]
    text = (Path(__file__).parent / "documents" / name).read_text()
    if template == "thematic-axis":
        text = "Nombre del Responsable" + text.split("Nombre del Responsable")[1]
    return text.replace(title, TITLES[number - 1]).replace("Compromiso 7", f"Compromiso {number}")


@cache
def write_plan(template: str) -> str:
    contents = "".join(f"Compromiso {n}. {title} ........ {n + 3}\n" for n, title in enumerate(TITLES, 1))
    forms = "\n\n".join(write_form(template, n) for n in (1, 2, 3))
    return f"Plan de acción 2031\n\nÍndice\n{contents}\nIntroducción\n\n{CHATTER}{forms}\n\nAnexo 1\n\n{CHATTER}"


def read_plan(template: str = "form-21", **shown: object) -> Reading:
    reading = read(write_plan(template).encode(), "plan.txt", guide=Guide(**shown)) if shown else read_alone(template)
    assert unaccounted(reading) == ()
    return reading


@cache
def read_alone(template: str) -> Reading:
    return read(write_plan(template).encode(), "plan.txt", guide=Guide())


def list_words(thing: object) -> list[str]:
    return [one.text for one in leaves(thing)]


@pytest.mark.parametrize("template", SAMPLES)
def test_forms_between_contents_and_annex_read_as_each_does_alone(template: str) -> None:
    reading = read_plan(template)
    alone = [read(write_form(template, n).encode(), "ficha.txt").drafts[0] for n in (1, 2, 3)]

    assert (reading.template, [one.title.text for one in reading.drafts]) == (template, TITLES)
    assert list_words(reading.drafts) == list_words(alone)
    assert "ajolotes" not in " ".join(one.text for one in reading.leftovers)


@pytest.mark.parametrize("template", SAMPLES)
def test_one_is_dropped_and_another_retyped_and_no_other_field_changes(template: str) -> None:
    before = read_plan(template)
    first, second, _third = before.outline.entries

    after = read_plan(template, dropped=(second.title,), typed={first.title: {"text": "Agua clara"}})

    assert [one.title.text for one in after.drafts] == ["Agua clara", TITLES[2]]
    assert (replace(after.drafts[0], title=before.drafts[0].title), after.drafts[1]) == before.drafts[::2]
    assert len(after.leftovers) <= len(before.leftovers)


@pytest.mark.parametrize("template", SAMPLES)
def test_pointing_at_a_title_that_was_found_changes_nothing(template: str) -> None:
    before = read_plan(template)

    assert read_plan(template, titles=(before.outline.entries[1].title,)).drafts == before.drafts


def test_corrected_steps_stay_under_their_objectives() -> None:
    before = read_plan()
    steps, draft = before.outline.entries[0].steps, before.drafts[0]

    after = read_plan(dropped=steps[:1], typed={steps[-1]: {"text": "Cerrar", "end": "07/2032"}}).drafts[0]

    counts = [len(one.milestones) for one in draft.objectives]
    assert [len(one.milestones) for one in after.objectives] == [counts[0] - 1, *counts[1:]]
    assert [(one.horizon, one.text) for one in after.objectives] == [
        (one.horizon, one.text) for one in draft.objectives
    ]
    assert after.milestones[:-1] == draft.milestones[1:-1]
    assert (after.milestones[-1].text.text, str(after.milestones[-1].end.ends_on)) == ("Cerrar", "2032-07-31")


def test_a_party_that_is_typed_again_keeps_its_section_and_its_people() -> None:
    before = read_plan()
    typed = {before.outline.entries[0].title: {"party": "Tesorería Municipal; Red de Escuelas del Río"}}

    kept, added = sorted(read_plan(typed=typed).drafts[0].parties, key=lambda one: one.institution.text)

    assert kept in before.drafts[0].parties
    assert (kept.section, added.section, added.institution.text) == (
        "coresponsible",
        "government",
        "Tesorería Municipal",
    )


def test_a_field_that_was_typed_is_no_longer_doubted() -> None:
    data = write_form("form-21", 1).replace("03/2031 - 08/2032", "").encode()
    before = read(data, "ficha.txt")
    typed = {before.outline.entries[0].title: {"start": "03/2031", "end": "08/2032"}}

    after = read(data, "ficha.txt", guide=Guide(typed=typed))

    doubted = [[one.params.get("field") for one in each.findings] for each in (before, after)]
    assert ("period" in doubted[0], "period" in doubted[1]) == (True, False)
    assert ("period" in before.drafts[0].blank, "period" in after.drafts[0].blank) == (True, False)


def test_a_block_that_somebody_cut_is_a_form_as_far_as_it_has_its_labels() -> None:
    added = "\n\nBanquetas parejas\nResponsable: Obras Públicas\n"
    data = (write_form("form-21", 1) + added).encode()
    at = next(at for at, one in enumerate(read(data, "a.txt").outline.paragraphs) if one.text == "Banquetas parejas")

    form, plain = read(data, "a.txt", guide=Guide(single_titles=(at,))).drafts

    assert list_words(form) == list_words(read(write_form("form-21", 1).encode(), "a.txt").drafts[0])
    assert (plain.template, plain.title.text) == ("plain", "Banquetas parejas")
    assert plain.parties[0].institution.text == "Obras Públicas"


def find_paragraph(reading: Reading, words: str) -> int:
    return next(at for at, one in enumerate(reading.outline.paragraphs) if words in one.text)


def list_public(reading: Reading) -> str:
    return " ".join(one.text for one in leaves(reading.drafts) if not isinstance(one, Contact))


@pytest.mark.parametrize("count", [1, 2])
def test_a_short_directory_behind_the_last_sheet_is_not_its_last_activity(count: int) -> None:
    annex = "\n\n# Anexo 1\n\nNombre: Xóchitl Nadie Anexa\n\nCargo: Contralora\n"
    forms = "\n\n".join(write_form("national-sheet", n + 1) for n in range(count))

    reading = read((forms + annex).encode(), "plan.txt")

    assert list_words(reading.drafts) == list_words(read(forms.encode(), "plan.txt").drafts)
    assert unaccounted(reading) == ()


@pytest.mark.parametrize("template", SAMPLES)
def test_two_that_are_joined_are_a_form_with_the_fields_of_the_first(template: str) -> None:
    before = read_plan(template)

    joined, third = read_plan(template, joined=(before.outline.entries[1].title,)).drafts

    assert (joined.template, joined.title.text, third) == (template, TITLES[0], before.drafts[2])
    assert set(leaves(before.drafts[0])) <= set(leaves(joined))


def test_a_join_adds_the_steps_of_the_second_and_leaves_its_other_words_over() -> None:
    second = write_form("form-21", 2).replace("Mapa de lo que", "Censo de lo que").replace("Poner en un", "Dar un")
    second = second.replace("Las colonias miden,", "Las vecinas miden,")
    data = f"{write_form('form-21', 1)}\n\n{second}".encode()

    reading = read(data, "a.txt", guide=Guide(joined=(read(data, "a.txt").outline.entries[1].title,)))

    assert {"Mapa", "Censo"} <= {one.text.text.split()[0] for one in reading.drafts[0].milestones}
    left = " ".join(one.text for one in reading.leftovers)
    assert ("Dar un solo tablero" in left, "Las vecinas miden" in left) == (True, True)


@pytest.mark.parametrize(
    ("template", "shown", "words"),
    [
        ("form-21", "parties", "Secretaría del Agua"),
        ("form-21", "parties", "Fulana"),
        ("national-sheet", "dates", "2031-09-30"),
        ("national-sheet", "steps", "Recorrer los archivos"),
        ("form-21", "steps", "Con lecturas comparables"),
        ("thematic-axis", "steps", "También pidió pruebas"),
    ],
)
def test_an_example_takes_nothing_from_a_form(template: str, shown: str, words: str) -> None:
    before = read_plan(template)

    after = read_plan(template, **{shown: (find_paragraph(before, words),)})

    assert after.template == template
    assert set(leaves(before.drafts)) <= set(leaves(after.drafts))


@pytest.mark.parametrize("shown", ["single_steps", "single_titles", "titles"])
def test_a_person_who_is_pointed_at_stays_private(shown: str) -> None:
    assert "Fulana" not in list_public(read_plan(**{shown: (find_paragraph(read_plan(), "Fulana"),)}))


def test_a_form_that_was_cut_below_its_title_is_called_by_the_paragraph() -> None:
    at = find_paragraph(read_plan(), "La Secretaría del Agua y")

    assert read_plan(single_titles=(at,)).drafts[1].title.text.startswith("La Secretaría del Agua y")


def test_a_title_in_the_annex_does_not_draw_the_annex_into_the_last_form() -> None:
    before = read_plan("national-sheet")

    after = read_plan("national-sheet", single_titles=(len(before.outline.paragraphs) - 1,))

    assert after.drafts[:3] == before.drafts


def test_a_workbook_whose_only_form_was_dropped_can_still_be_corrected() -> None:
    book, file = Workbook(), BytesIO()
    for label in ("1. Título del compromiso", "2. Compromiso", "7. Problema Público a atender", "12. Acción"):
        book.active.append([label, "Agua a la vista"])
    book.save(file)
    title = read(file.getvalue(), "a.xlsx").outline.entries[0].title

    after = read(file.getvalue(), "a.xlsx", guide=Guide(dropped=(title,)))

    assert (after.drafts, after.matrix) == ((), None)


@pytest.mark.parametrize("template", SAMPLES)
def test_a_chapter_between_two_forms_is_of_neither(template: str) -> None:
    forms = [write_form(template, n) for n in (1, 2, 3)]

    reading = read(f"\n\nEje 2. Justicia abierta\n\n{CHATTER}".join(forms).encode(), "plan.txt")

    assert list_words(reading.drafts) == list_words([read(one.encode(), "ficha.txt").drafts[0] for one in forms])
    assert unaccounted(reading) == ()


def test_but_a_heading_among_its_steps_ends_no_form() -> None:
    form = "Título del compromiso: {}\nCompromiso: Abrir.\nProblema público: Nadie sabe.\nHitos:\n{}\n\n"
    steps = "Eje {}\n- Medir los pozos (marzo de 2031)\n- Publicar la cuenta (junio de 2031)"
    text = "".join(form.format(title, steps.format(n)) for n, title in enumerate(TITLES, 1))

    reading = read(text.encode(), "plan.txt")

    assert (reading.template, [len(one.milestones) for one in reading.drafts]) == ("form-21", [2, 2, 2])


def test_a_person_of_a_national_sheet_is_one_party_with_each_label_on_its_line() -> None:
    text = write_form("national-sheet", 1)
    head, rest = text.split("Echa un vistazo", 1)
    broken = re.sub(r" (?=(?:Cargo|Institución|Correo|Teléfono):)", "\n", head) + "Echa un vistazo" + rest

    whole, apart = (read(one.encode(), "a.txt").drafts[0].parties for one in (text, broken))

    assert [one.institution.text for one in apart] == [one.institution.text for one in whole]
