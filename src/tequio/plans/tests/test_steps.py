"""Milestones typed as rows of one table, or pasted from one."""

from __future__ import annotations

import re
from types import SimpleNamespace

import pytest

from tequio.plans.forms.details import BaselineRow
from tequio.plans.forms.steps import read_table
from tequio.plans.tests.test_writing import as_officer, page_of
from tequio.plans.vocab import Section

SPRING = {"start": "01/2025", "end": "03/2025"}
ROWS = {"hito-TOTAL_FORMS": "3", "hito-INITIAL_FORMS": "0"}


def test_each_row_is_saved_whole_or_comes_back_alone(drafts: SimpleNamespace) -> None:
    client, address = as_officer(drafts.liaison), page_of(drafts.lab, "tree")
    before = drafts.lab.milestones.count()
    typed = {"hito-0-title": "Abrir los datos", "hito-0-start": "01/2023", "hito-0-end": "03/2023"}
    typed |= {"hito-0-name": "secretaría de CULTURA", "hito-0-means": "La dirección de la página"}
    typed |= {"hito-1-title": "Contarlo", "hito-1-end": "pronto", "hito-2-title": "Al revés"}
    typed |= {"hito-2-start": "05/2023", "hito-2-end": "04/2023"}

    answer = client.post(address, ROWS | typed | {"next": "1"})

    made = drafts.lab.milestones.get(title="Abrir los datos")
    party = made.parties.get()
    assert answer.status_code == 422
    assert drafts.lab.milestones.count() == before + 1
    assert (str(made.start), str(made.end), made.precision) == ("2023-01-01", "2023-03-01", "month")
    assert (party.institution, party.section) == (drafts.institutions.culture, Section.MILESTONE)
    assert [one.text for one in made.means.all()] == ["La dirección de la página"]
    text = answer.content.decode()
    assert 'name="hito-0-title"' not in text, "what was saved is not sent again"
    assert 'value="pronto"' in text
    again = {name: value for name, value in typed.items() if "hito-0" not in name}
    mended = {"hito-1-end": "06/2023", "hito-2-end": "06/2023"}
    assert client.post(address, ROWS | again | mended | {"next": "1"}).url.endswith("/editar/")
    assert drafts.lab.milestones.count() == before + 3


def test_a_pasted_table_becomes_rows_to_look_at(drafts: SimpleNamespace) -> None:
    client, address = as_officer(drafts.coordination), page_of(drafts.lab, "tree")
    before = drafts.lab.milestones.count()
    pasted = "1\tAbrir los datos\tene-23\tmarzo de 2023\tSecretaría de Cultura\tLa página\n2\tContarlo\t\t06/2023"

    answer = client.post(address, ROWS | {"hito-0-title": "Ya escrito", "hito-pasted": pasted, "next": "1"})

    text = answer.content.decode()
    assert answer.status_code == 200
    assert drafts.lab.milestones.count() == before, "nobody looked at it yet"
    rows = [{field.name: field.value() for field in form} for form in answer.context["tables"][0].rows]
    assert [row["title"] for row in rows[:3]] == ["Ya escrito", "Abrir los datos", "Contarlo"]
    assert (rows[1]["start"], rows[1]["end"], rows[2]["end"]) == ("01/2023", "03/2023", "06/2023")
    assert "Secretaría de Cultura" in text


@pytest.mark.parametrize(
    ("pasted", "read"),
    [
        (
            "No.\tResponsable\tActividad\tFecha de término\tFecha de inicio\tMedio de verificación\n"
            "1\tCultura\tAbrir\t31/12/2024\t1 de mayo de 2024\tMinuta",
            [{"name": "Cultura", "title": "Abrir", "end": "31/12/2024", "start": "01/05/2024", "means": "Minuta"}],
        ),
        ("Abrir “todo”\t2024", [{"title": "Abrir “todo”", "end": "2024"}]),
        ('"Abrir\ntodo"\t12/2024\n', [{"title": "Abrir\ntodo", "end": "12/2024"}]),
        ('"Abrir" todo\t12/2024\nContar', [{"title": '"Abrir" todo', "end": "12/2024"}, {"title": "Contar"}]),
        ("Abrir\nContar\n\n", [{"title": "Abrir"}, {"title": "Contar"}]),
        ("Abrir\t1° de abril de 2025", [{"title": "Abrir", "end": "01/04/2025"}]),
        ("1.2.10\tAbrir\t01/04/25\t30.04.25", [{"title": "Abrir", "start": "01/04/2025", "end": "30/04/2025"}]),
        ("Abrir\tprimer trimestre de 2025\tCultura", [{"title": "Abrir", "name": "Cultura"} | SPRING]),
        ("Abrir\tCultura\tenero a marzo de 2025", [{"title": "Abrir", "name": "Cultura"} | SPRING]),
        ("Abrir\thasta marzo de 2025", [{"title": "Abrir", "end": "03/2025"}]),
        ("Abrir\tmarzo", [{"title": "Abrir", "end": "marzo"}]),
        ("Actividad\tInicio\tTérmino\nAbrir\t1er trimestre 2025\tT1 2025", [{"title": "Abrir"} | SPRING]),
        ("", []),
    ],
)
def test_a_table_is_read_by_its_headings_or_by_the_look_of_its_cells(pasted: str, read: list[dict[str, str]]) -> None:
    assert read_table(pasted) == read


@pytest.mark.postgres
def test_a_key_action_and_then_its_activities(drafts: SimpleNamespace) -> None:
    client, address = as_officer(drafts.coordination), page_of(drafts.sheet, "tree")
    blank = ROWS | {"accion-TOTAL_FORMS": "1", "accion-INITIAL_FORMS": "0"}

    assert client.post(address, blank | {"accion-0-title": "Publicar los padrones"}).status_code == 302
    action = drafts.sheet.key_actions.get(title="Publicar los padrones")
    typed = {"hito-0-title": "Padrón de becas", "hito-0-key_action": str(action.pk), "hito-0-end": "08/2023"}
    assert client.post(address, blank | typed).status_code == 302

    assert drafts.sheet.milestones.get(key_action=action).title == "Padrón de becas"


@pytest.mark.slow
def test_nothing_is_added_to_what_is_public(world: SimpleNamespace) -> None:
    client, address = as_officer(world.coordination), page_of(world.lab, "tree")
    before = world.lab.milestones.count()
    assert not client.get(address).context["tables"]
    client.post(address, ROWS | {"hito-0-title": "Otro"})
    assert world.lab.milestones.count() == before


def test_the_value_of_a_baseline_is_the_whole_number_with_which_it_begins() -> None:
    rows = [BaselineRow({"name": "Expedientes", "value_text": text}) for text in ("1 500 expedientes", "12 a 15")]

    assert [row.is_valid() and row.cleaned_data["value"] for row in rows] == [1500, None]


@pytest.mark.slow
def test_a_row_that_is_mended_later_stands_where_it_was_typed(drafts: SimpleNamespace) -> None:
    client, address = as_officer(drafts.liaison), page_of(drafts.lab, "tree")
    typed = {"hito-0-title": "Uno", "hito-1-title": "Dos", "hito-1-end": "pronto", "hito-2-title": "Tres"}
    saved = dict(re.findall(r'name="(hito-\d-saved)" value="(\d+)"', client.post(address, ROWS | typed).text))

    client.post(address, ROWS | saved | {"hito-1-title": "Dos"})

    assert list(drafts.lab.milestones.values_list("title", flat=True))[-3:] == ["Uno", "Dos", "Tres"]
