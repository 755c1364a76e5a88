"""The reader of facts, by which regenerated documents are judged, is not easily satisfied."""

from __future__ import annotations

from itertools import permutations

import pytest

from tequio.paper import typeset, word
from tequio.paper.writing import Paper, table
from tests.scenarios.facts import count_left_out, find_missing, read_facts, read_source, read_text

pytestmark = pytest.mark.slow

SOURCE = """El 3 de marzo de 2021 la Secretaría del Agua revisó 1,250 pozos, durante enero 2021 - junio 2022.

1. Reparar las fugas del acueducto norte.

Colonia\tFugas
Las Huertas\t17
Responsable: Lic. [Titular]\t
"""
RETOLD = """Secretaría del Agua, 01/2021 – 06/2022. Pozos revisados al 03/03/2021: 1.250.
Se van a reparar fugas en el acueducto del norte. Las Huertas: 17. Responsable."""


def name_missing(generated: str) -> list[tuple[str, tuple[str, ...]]]:
    return [(one.kind, one.must) for one in find_missing(read_facts(SOURCE), generated)]


def test_other_words_and_spellings_state_the_same_facts() -> None:
    assert {one.kind for one in read_facts(SOURCE)} == {"date", "period", "figure", "institution", "item", "row"}
    assert name_missing(RETOLD) == []
    assert count_left_out(SOURCE) == {"headings": 1, "instructions": 0, "persons": 0}


@pytest.mark.parametrize(
    ("right", "wrong", "missing"),
    [
        ("1.250", "1.251", ("figure", ("#1250",))),
        (": 17", ": 71", ("figure", ("#17",))),
        ("03/03", "04/03", ("date", ("@2021-03-03",))),
        ("06/2022", "07/2022", ("period", ("@2021-01", "@2022-06"))),
        ("del Agua", "de Salud", ("institution", ("secret", "agu"))),
        ("fugas en el acueducto", "bardas en el panteón", ("item", ())),
    ],
)
def test_one_change_is_noticed(right: str, wrong: str, missing: tuple[str, tuple[str, ...]]) -> None:
    assert missing in name_missing(RETOLD.replace(right, wrong))


def test_a_figure_that_stands_elsewhere_does_not_count() -> None:
    assert name_missing(RETOLD.replace("1.250", "muchos") + " relleno" * 9 + " 1,250 árboles") == [
        ("figure", ("#1250",))
    ]


def test_a_row_of_bare_figures_is_named_by_its_columns() -> None:
    facts = read_facts("Ver el sitio\n\nPozos\tFugas\n40\t17")

    assert find_missing(facts, "Pozos: 40. Fugas: 17.") == []
    assert [one.must for one in find_missing(facts, "Ver el sitio. Pozos: 40 y 17.")] == [("#17",)]


def test_a_post_is_no_part_of_the_name_of_an_association() -> None:
    facts = read_facts("Representante de Agua es Vida, A.C.")

    assert find_missing(facts, "Agua es Vida, A.C.") == []
    assert find_missing(facts, "Representante de Agua Clara, A.C.") == facts != []


def test_a_table_is_read_cell_by_cell_in_pdf_and_in_word() -> None:
    cells = ("uno dos tres " * 30, "cuatro & cinco")
    paper = Paper("Pozos", "es-mx", "2021-03-03", blocks=(table(("A", "B"), [cells]),))

    for document in (typeset.pdf(paper), word.write_docx(paper)):
        assert "".join(cells) in " ".join(read_text(document).split())


def test_a_source_states_all_its_facts_and_few_of_another() -> None:
    sources = {number: read_source(number) for number in ("000", "001", "002", "003", "004")}
    facts = {number: read_facts(text) for number, text in sources.items()}

    for number, text in sources.items():
        assert len(facts[number]) > 50
        assert find_missing(facts[number], text) == []
    for one, other in permutations(sources, 2):
        assert len(find_missing(facts[one], sources[other])) > 0.6 * len(facts[one]), (one, other)
