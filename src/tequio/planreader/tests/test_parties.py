"""Who takes part, whatever the order and the titles of the columns; a person's name is no institution and no post."""

from __future__ import annotations

from io import BytesIO

import docx
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.paper import reading as paper
from tequio.paper.tests import papers
from tequio.planreader.draft import Contact, DraftCommitment
from tequio.planreader.notes import Notes
from tequio.planreader.parties import read_parties
from tequio.planreader.recognise import Reading, read
from tequio.planreader.rows import rows_of
from tequio.planreader.tests.accounts import unaccounted
from tequio.planreader.tree import leaves
from tests.chance import tries

BODY, PERSON, POST, MAIL = "Archivo del Estado", "Ing. Tonatiuh Inventado Pérez", "Jefatura de Acervo", "t@a.example"
AROUND = (
    ("1. Título del compromiso", "Archivos abiertos"),
    ("2. Compromiso", "Abrir el archivo."),
    ("3. Periodo", "01/2031 - 12/2031"),
    ("7. Problema público", "Está en papel."),
    ("8. Situación actual", "Nadie lo lee."),
    ("12. Acción", "Digitalizar."),
)


def form(table: list[list[str]], heading: str = "4. Institución o actor clave responsable") -> Reading:
    """Read a form with a table of parties."""
    before: list[str | list[list[str]]] = [one for name, value in AROUND[:3] for one in (name, [[value]])]
    after: list[str | list[list[str]]] = [one for name, value in AROUND[3:] for one in (name, [[value]])]
    return read(papers.as_docx([*before, heading, table, *after]), "ficha.docx")


def only(reading: Reading) -> DraftCommitment:
    [draft] = reading.drafts
    assert unaccounted(reading) == ()
    return draft


def public_words(draft: DraftCommitment) -> str:
    return " ".join(f"{leaf.text} {leaf.raw}" for leaf in leaves(draft) if not isinstance(leaf, Contact))


@pytest.mark.slow
@pytest.mark.parametrize(
    "titles",
    [
        ["Institución", "Nombre", "Cargo", "Correo"],
        ["DEPENDENCIA O ENTIDAD", "NOMBRE COMPLETO", "PUESTO", "E-MAIL"],
        ["Organización", "Persona de contacto", "Título/Puesto", "Correo electrónico institucional"],
    ],
)
@pytest.mark.parametrize("order", [(0, 1, 2, 3), (3, 2, 1, 0), (1, 2, 0, 3)])
def test_columns_are_known_by_their_titles_in_any_order(titles: list[str], order: tuple[int, ...]) -> None:
    values = [BODY, PERSON, POST, MAIL]

    draft = only(form([[row[at] for at in order] for row in (titles, values, values)]))

    assert [party.institution.text for party in draft.parties if party.institution] == [BODY, BODY]
    first = draft.parties[0].person
    assert first
    assert first.post
    assert first.post.text == POST
    assert [(one.kind, one.value) for one in first.contacts] == [("name", PERSON), ("email", MAIL)]
    assert "Tonatiuh" not in public_words(draft)


PARTY = {
    "institution": (("Institución", "Dependencia", "Dependencia o entidad"), (BODY, "Congreso del Estado")),
    "name": (("Nombre", "Enlace", "Titular", "Persona de contacto"), (PERSON, "María López Garza")),
    "post": (("Cargo", "Puesto", "Título/Puesto"), (POST, "Jefa de Enlace")),
    "email": (("Correo", "E-mail", "Correo electrónico"), (MAIL, "m@c.example")),
    "phone": (("Teléfono", "Tel."), ("81 0000 0000", "81 0000 0001")),
    "": (("Municipio", "Presupuesto", "Vigencia del convenio"), ("Villa Encina", "Apodaca")),
}


@pytest.mark.slow
@tries(40)
@given(st.permutations(sorted(PARTY)), st.data())
def test_columns_in_any_order_and_with_some_missing_put_nothing_in_a_wrong_place(
    order: list[str], data: st.DataObject
) -> None:
    kept = [name for name in order if name in ("institution", "name") or data.draw(st.booleans())]
    titles = [data.draw(st.sampled_from(PARTY[name][0])) for name in kept]

    draft = only(form([titles, *([PARTY[name][1][row] for name in kept] for row in (0, 1))]))

    for row, party in enumerate(draft.parties):
        assert party.institution
        assert party.institution.text == PARTY["institution"][1][row]
        assert party.person
        assert (party.person.post and party.person.post.text) == (PARTY["post"][1][row] if "post" in kept else None)
        wanted = {(kind, PARTY[kind][1][row]) for kind in ("name", "email", "phone") if kind in kept}
        assert {(one.kind, one.value) for one in party.person.contacts} == wanted
    assert len(draft.parties) == 2
    assert not [word for word in ("Tonatiuh", "López", "81 0000", "@") if word in public_words(draft)]


def test_an_institution_over_several_people_is_that_of_each() -> None:
    rows = [["Dependencia", "Enlace", "Cargo"], [BODY, PERSON, POST], ["", "María López Garza", "Jefa de Enlace"]]
    made = docx.Document()
    table = made.add_table(rows=3, cols=3)
    for at, row in enumerate(rows):
        for column, said in enumerate(row):
            table.cell(at, column).text = said
    table.cell(1, 0).merge(table.cell(2, 0)).text = BODY
    held = BytesIO()
    made.save(held)
    document = paper.read(held.getvalue())

    found = read_parties(list(rows_of(document, document.lines)), "government", Notes())

    assert [party.institution and party.institution.text for party in found] == [BODY, BODY]


def test_a_person_in_the_column_of_institutions_is_private() -> None:
    [party] = only(form([["Institución", "Correo"], ["María López Garza", MAIL]])).parties

    assert party.institution is None
    assert party.person
    assert {one.kind for one in party.person.contacts} == {"name", "email"}


def test_other_columns_are_left_over_and_move_nothing() -> None:
    titles = ["No.", "Unidad administrativa", "Dependencia", "Nombre y cargo", "Teléfono", "Observaciones"]
    row = ["1", "Dirección de Acervo", BODY, f"{PERSON}, Directora de Acervo", "81 0000 0000", "Ninguna"]

    [party] = only(form([titles, row])).parties

    assert party.unit
    assert party.institution
    assert (party.institution.text, party.unit.text) == (BODY, "Dirección de Acervo")
    assert party.person
    assert party.person.post
    assert party.person.post.text == "Directora de Acervo"
    assert {one.kind for one in party.person.contacts} == {"name", "phone"}


@pytest.mark.parametrize(
    "row",
    [
        [BODY, PERSON, "Jefa de Acervo", MAIL],
        [PERSON, BODY, "Jefa de Acervo", MAIL],
        [f"{BODY} ({PERSON}, Jefa de Acervo)"],
        [f"{BODY}, {PERSON}, Jefa de Acervo"],
    ],
)
def test_without_titles_a_person_is_a_doubt_and_no_post(row: list[str]) -> None:
    reading = form([row])
    [party] = only(reading).parties

    assert party.institution
    assert party.institution.text == BODY
    assert party.person
    assert party.person.post
    assert party.person.post.text == "Jefa de Acervo"
    assert "Tonatiuh" not in public_words(only(reading))
    assert "person-named" in {finding.code for finding in reading.findings}


def test_several_parties_in_one_cell_are_several() -> None:
    told = "Universidad del Norte, Facultad de Letras; Colectivo Memoria, A.C."
    parties = only(form([[told]], "5. Otros actores no gubernamentales")).parties

    named = [(one.section, one.institution and one.institution.text, one.unit and one.unit.text) for one in parties]
    assert named == [
        ("nongovernment", "Universidad del Norte", "Facultad de Letras"),
        ("nongovernment", "Colectivo Memoria, A.C.", None),
    ]


def test_one_great_table_may_number_its_fields_otherwise() -> None:
    rows = [[name, value] for name, value in AROUND]
    rows[3:3] = [["4. Institución responsable", BODY], ["6. Otros actores corresponsables", "Congreso del Estado"]]
    rows += [["9. Áreas de política", "Datos abiertos"], ["7. Problema público", "Y se moja."]]

    draft = only(read(papers.as_docx([rows]), "ficha.docx"))

    assert [party.institution.text for party in draft.parties if party.institution] == [BODY, "Congreso del Estado"]
