"""How plainly documents are written (R162): the report of a draft, and the count on their list."""

from __future__ import annotations

import hashlib
from datetime import UTC, datetime

import pytest
from django.test import Client
from lxml import html

from tequio.drafting import queries
from tequio.drafting.tests import worlds
from tequio.people.tests import worlds as places

AT = datetime(2024, 3, 4, 18, 0, tzinfo=UTC)
HARD = "La documentación fue presentada a efecto de coadyuvar" + " con las instituciones gubernamentales" * 6 + "."
EASY = "Ven a la sala. Trae tu hoja. Di lo que ves. " * 3
pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def read_table(page: str) -> dict[str, list[str]]:
    rows = html.fromstring(page).xpath("//main//tbody/tr")
    return {row[0].text: [" ".join(" ".join(cell.itertext()).split()) for cell in row[1:]] for row in rows}


def test_a_report_names_its_hash_and_its_figure_beside_those_of_the_first_draft():
    world = places.nuevo_leon(AT)
    document = worlds.issued(world, AT, HARD)
    worlds.reissue(world, document, AT, "Muy breve.")
    worlds.reissue(world, document, AT, EASY)
    first, short, last, private = (Client().get(document.address("draft_clarity", n)) for n in (1, 2, 3, 4))

    table = read_table(last.text)
    assert table["Facilidad de lectura, de 100"] == ["0.0 muy difícil", "100.0 muy fácil"]
    assert (table["Jerga"], table["Voz pasiva"], table["Palabras"]) == (["2", "0"], ["1", "0"], ["32", "33"])
    for number in (1, 3):
        assert hashlib.sha256(Client().get(document.address("draft_json", number)).content).hexdigest() in last.text
    assert "de lectura normal o más fácil" in last.text
    assert "más difícil de leer" in first.text
    assert "<dt>coadyuvar</dt>" in first.text
    assert read_table(short.text)["Facilidad de lectura, de 100"] == ["0.0 muy difícil", "muy corto"]
    assert private.status_code == 404


@pytest.mark.postgres
def test_the_list_counts_documents_by_their_newest_issued_draft_in_one_query(django_assert_num_queries):
    world = places.nuevo_leon(AT)
    worlds.reissue(world, worlds.issued(world, AT, HARD), AT, EASY)
    worlds.reissue(world, worlds.issued(world, AT, EASY), AT, HARD)
    worlds.rewrite(world, worlds.issued(world, AT, EASY), AT, HARD)
    worlds.issued(world, AT, "Muy breve.")
    worlds.written(world, AT, EASY)

    with django_assert_num_queries(1):
        assert queries.count_plain_documents(world.jurisdiction) == {
            "public": 4,
            "measured": 3,
            "plain": 2,
            "became": 1,
        }
    page = html.fromstring(Client().get(f"/{world.jurisdiction.slug}/documentos/").text)
    assert page.xpath("//p[contains(@class, 'figure-value')]/text()") == ["4", "2 de 3", "1"]
