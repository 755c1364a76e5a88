"""Fields are found by their words: in tables, lists and e-mails, whatever their number, order or name."""

from __future__ import annotations

import os
from datetime import date
from pathlib import Path

import pytest

from tequio.planreader.draft import Contact, DraftCommitment
from tequio.planreader.recognise import Reading, read
from tequio.planreader.tests.accounts import unaccounted
from tequio.planreader.tree import leaves

PROBLEM = (
    "El 80% de los expedientes históricos sólo se consulta en papel, en horario de oficina y en Monterrey. "
    "Las personas de otros 50 municipios no tienen acceso."
)


def brought(start: str) -> Reading:
    """Read a file as people bring them; skip the test, and say so, where TEQUIO_REFERENCE does not name the folder."""
    folder = os.environ.get("TEQUIO_REFERENCE")
    if not folder:
        pytest.skip("TEQUIO_REFERENCE is not set: the documents as people bring them are NOT tested here")
    (path,) = Path(folder).glob(f"inputs/documents/{start}*")
    return read(path.read_bytes(), path.name)


def only(reading: Reading) -> DraftCommitment:
    assert unaccounted(reading) == ()
    (draft,) = reading.drafts
    return draft


def said(draft: DraftCommitment, *names: str) -> list[str | None]:
    values = [getattr(draft, name) for name in names]
    return [value.text if value else None for value in values]


def parties(draft: DraftCommitment, section: str) -> list[str | None]:
    return [
        party.institution.text if party.institution else None for party in draft.parties if party.section == section
    ]


def check_the_archive(draft: DraftCommitment) -> None:
    """Compare the fields that the table and the workbook hold alike."""
    assert said(draft, "title", "problem", "action", "contribution", "vision") == [
        "Archivos históricos abiertos de Nuevo León",
        PROBLEM,
        "Digitalizar, describir y publicar los expedientes en un portal con licencia libre.",
        "Con un portal en línea abierto las 24 horas.",
        "Un archivo que cualquiera pueda usar.",
    ]
    assert draft.text
    assert draft.text.text.endswith("publicar en datos abiertos 12,000 expedientes históricos.")
    assert draft.situation
    assert draft.situation.text == "Hoy hay 1,500 expedientes digitalizados (12.5%) y 300 consultas al año."
    assert draft.vulnerability
    assert draft.vulnerability.text.startswith("Personas mayores")
    assert draft.gender_impact is None
    assert draft.start
    assert draft.end
    assert (draft.start.on, draft.end.ends_on) == (date(2025, 1, 1), date(2026, 12, 31))
    assert len(parties(draft, "nongovernment")) == 2
    assert parties(draft, "coresponsible") == ["Congreso del Estado"]
    assert [goal.number for goal in draft.goals] == [16, 11]
    assert [target.code for target in draft.targets] == ["16.10", "11.4"]
    assert [area.text for area in draft.policy_areas] == ["Cultura", "Acceso a la información"]
    assert [area.code for area in draft.thematic_areas] == ["open-data", None]
    assert [(each.value.code, each.why and each.why.text) for each in draft.ogp_values] == [
        ("transparency", "porque se publican los expedientes"),
        ("participation", "porque el colectivo elige qué se digitaliza primero"),
    ]
    assert [each.kind for each in draft.resources] == ["budget", "staff"]
    assert draft.resources_assured
    assert draft.resources_assured.code == "partly"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("start", "agency"),
    [("A_", "Archivo General del Estado"), ("B_", "Archivo General del Estado"), ("C_", "Archivo General")],
)
def test_the_milestones_have_their_dates_and_who_answers(start: str, agency: str) -> None:
    found = [
        (
            str(one.start and one.start.on),
            str(one.end and one.end.ends_on),
            [each.agency and each.agency.text for each in one.responsible],
        )
        for one in only(brought(start)).milestones
    ]

    first = "2025-01-15" if start == "B_" else "2025-01-01"
    assert found == [
        (first, "2025-03-31", ["Secretaría de Cultura"]),
        ("2025-04-01", "2025-12-31", [agency]),
        ("2026-06-01" if start == "C_" else "2026-01-01", "2026-06-30", [agency]),
        *([("2026-01-01", "2026-12-31", [agency])] if start == "A_" else []),
    ]


@pytest.mark.slow
def test_hidden_words_stay_out_of_the_title() -> None:
    reading = brought("oculto")

    assert said(only(reading), "title") == ["Agua a la vista: medir entre todas las personas"]
    assert "hidden-words" in {finding.code for finding in reading.findings}
    assert len(only(reading).milestones) == 12


def test_a_table_with_one_field_left_out_and_another_twice_is_read_whole() -> None:
    reading = brought("A_")
    draft = only(reading)

    check_the_archive(draft)
    assert parties(draft, "government") == ["Secretaría de Cultura", "Archivo General del Estado"]
    [again] = [finding for finding in reading.findings if finding.code == "section-repeated"]
    assert any(
        "se perderá en cinco años" in left.text for left in reading.leftovers if left.place.first == again.place.first
    )


def test_a_workbook_with_rows_of_titles_is_read_whole() -> None:
    draft = only(brought("B_"))

    check_the_archive(draft)
    assert parties(draft, "government") == ["Secretaría de Cultura"]


def test_an_e_mail_is_read_without_its_greeting_signature_and_earlier_message() -> None:
    reading = brought("C_")
    draft = only(reading)

    assert said(draft, "title", "problem", "situation") == [
        "Archivos históricos abiertos de Nuevo León",
        "El 80% de los expedientes sólo se consulta en papel.",
        "Hay 1,500 expedientes digitalizados.",
    ]
    assert draft.text
    assert draft.text.text.startswith("La Secretaría de Cultura y el Archivo General")
    assert draft.start
    assert draft.end
    assert (draft.start.on, draft.end.on) == (date(2025, 1, 1), date(2026, 12, 1))
    assert parties(draft, "government") == ["Secretaría de Cultura"]
    public = " ".join(leaf.text + leaf.raw for leaf in leaves(draft) if not isinstance(leaf, Contact))
    assert not [word for word in ("Saludos", "López", "81 0000", "licenciada", "viernes") if word in public]
