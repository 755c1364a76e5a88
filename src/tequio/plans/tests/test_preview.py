"""The preview of a document: each field in the order of its form, its doubts beside it, and what no field took."""

from __future__ import annotations

from pathlib import Path

import pytest

from tequio.planreader import recognise
from tequio.planreader.tests.documents import HERE
from tequio.plans.queries.preview import ReadDraft, ReadField, preview_context

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("drafts")]


def read(name: str) -> list[ReadDraft]:
    path = HERE / name
    drafts: list[ReadDraft] = preview_context(recognise.read(path.read_bytes(), path.name))["drafts"]
    return drafts


def find(draft: ReadDraft, key: str) -> ReadField:
    return next(one for one in draft.fields if one.anchor.endswith(f"-{key}"))


@pytest.mark.slow
def test_every_field_of_the_form_is_shown_in_its_order_with_its_whole_text() -> None:
    [draft] = read("ficha-agua.txt")

    assert [one.number for one in draft.fields if one.number] == [str(n) for n in range(1, 22)]
    assert len(find(draft, "problem").content.text) > 1000
    assert find(draft, "period").content.answers == ["03/2031 – 08/2032"]
    assert find(draft, "vision").is_empty


@pytest.mark.slow
def test_parties_are_a_table_of_posts_and_never_of_people() -> None:
    [draft] = read("ficha-agua.txt")
    [(_heading, table)] = find(draft, "government").content.tables

    cells = [cell for row in table.rows for cell in row]
    assert "Coordinadora de Plataformas" in cells
    assert not [cell for cell in cells if "Fulana" in cell or "@" in cell]


def test_milestones_are_a_table_with_their_dates_and_who_answers() -> None:
    [draft] = read("ficha-revuelta.txt")
    [(heading, table)] = find(draft, "milestones").content.tables

    assert "Recibir las fotografías" in heading
    assert [row[2] for row in table.rows] == [
        "Recepción en la plaza",
        "Escaneo",
        "Devolución a las familias",
        "Exposición de cierre",
    ]
    assert table.rows[2][3:6] == ["03/2032", "03/2032", "Colectivo Memoria Viva"]


def test_each_doubt_stands_beside_the_field_that_it_is_about() -> None:
    [draft] = read("ficha-revuelta.txt")

    codes = {one.anchor.rsplit("-", 1)[1]: {doubt.finding.code for doubt in one.doubts} for one in draft.fields}

    assert codes["period"] == {"period-reversed"}
    assert find(draft, "nongovernment") in draft.missed
    assert {"areas-count", "word-unknown"} <= codes["policy_areas"]
    assert {"date-unreadable", "status-unknown", "means-missing"} <= codes["milestones"]
    assert draft.doubts == []
    assert find(draft, "period") in draft.questioned


def test_two_commitments_are_shown_each_with_its_own() -> None:
    parks, grants = read("eje-parque.txt")

    assert (parks.title, grants.title) != ("", "")
    assert [piece.line for piece in parks.pieces] == [1]
    assert [piece.line for piece in grants.pieces] == [84, 91]
    assert {one.anchor for one in parks.fields}.isdisjoint(one.anchor for one in grants.fields)


@pytest.mark.slow
@pytest.mark.parametrize("path", sorted(HERE.glob("*.txt")), ids=lambda path: path.stem)
def test_no_doubt_is_lost(path: Path) -> None:
    told = preview_context(recognise.read(path.read_bytes(), path.name))

    beside = [
        doubt for draft in told["drafts"] for doubt in [*draft.doubts, *(d for f in draft.fields for d in f.doubts)]
    ]

    assert sorted(one.number for one in [*beside, *told["about_file"]]) == [one.number for one in told["doubts"]]


def test_a_field_whose_words_are_not_in_its_list_is_lacking() -> None:
    text = "Título: Agua\nCompromiso: Medirla.\nPeriodo: 2025\nÁreas temáticas: Datos abiertos; Astronomía"

    [draft] = preview_context(recognise.read(text.encode(), "correo.txt"))["drafts"]

    assert not find(draft, "thematic_areas").is_empty
    assert find(draft, "thematic_areas") in draft.missed
