"""Plans and laws are picked from what is cited in public, each in its versions (C22)."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.kit import clock
from tequio.people.models import Jurisdiction
from tequio.plans import actions, queries
from tequio.plans.models import ActionPlan, Citation, Commitment
from tequio.plans.tests import worlds
from tequio.plans.tests.test_chapters import read_chapter, read_page
from tequio.plans.tests.test_writing import as_officer, page_of
from tequio.plans.vocab import State

PLAN = {"kind": "plan", "instrument": "Plan de Educación", "period": "2022-2027"}
LINE = PLAN | {"axis": "Gestión", "code": "3.1", "text": "Abrir <b>datos</b>. " * 9 + "Y usarlos."}
LAW = {"kind": "law", "instrument": "Ley de Archivos", "article": "7", "published_on": date(2019, 11, 4)}


@pytest.fixture(autouse=True)
def stopped(at: datetime) -> Any:
    """Let the pages live at the instant of the world."""
    with clock.frozen(at):
        yield


@pytest.fixture
def draft(world: SimpleNamespace, at: datetime) -> Commitment:
    """A draft that cites nothing, beside a public commitment that cites a plan and a law."""
    cite(world, world.lab, at, LINE, LAW)
    return actions.draft_commitment(
        plan=world.plan,
        template=world.lab.template,
        title="Uno nuevo",
        author=world.institutions.culture,
        actor=world.liaison,
        at=at,
    )


def cite(world: SimpleNamespace, commitment: Commitment, at: datetime, *rows: Any) -> None:
    actions.edit_section(
        commitment=commitment,
        key="additional",
        values={},
        rows=[rows],
        revision=Commitment.objects.get(pk=commitment.pk).revision,
        reason="Se completa.",
        actor=world.coordination,
        at=at,
    )


def name_versions(place: Jurisdiction) -> list[str]:
    return [one.columns["instrument"] for one in queries.list_cited_versions(place)]


def pick(world: SimpleNamespace, draft: Commitment, start: str) -> tuple[Any, str, dict[str, Any]]:
    """Open the page, and choose in its blank row the line that begins so."""
    client, address = as_officer(world.liaison), page_of(draft, "edit_section", "additional")
    page = client.get(address)
    assert "<b>datos" not in page.text
    field = page.context["rows"].forms[-1]["line"]
    (key,) = (key for _name, lines in field.field.choices[1:] for key, label in lines if label.startswith(start))
    assert f'<option value="{key}">' in page.text
    return client, address, read_chapter(page) | {field.html_name: key}


@pytest.mark.slow
def test_versions_stay_apart_and_spellings_are_one(world: SimpleNamespace, at: datetime) -> None:
    shouted = {key: LINE[key].upper() for key in ("text", "code")} | {"instrument": "PLAN DE EDUCACION"}
    cite(world, world.lab, at, LINE | shouted | {"axis": "gestion", "period": "2022–2027"}, LINE | {"text": ""}, LAW)
    others = [LINE | {"code": "3.10"}, LINE | {"code": "3.2"}, LINE | {"axis": "Salud"}, LINE | {"period": "2016-2021"}]
    cite(world, world.sheet, at, LINE, *others, LAW | {"published_on": date(2025, 3, 20)})

    old, new, law, reformed = queries.list_cited_versions(world.jurisdiction)

    assert (old.columns["period"], len(old.lines)) == ("2016-2021", 1)
    assert new.columns == PLAN | {"published_on": None}
    assert [(one["axis"], one["code"], one["text"]) for one in new.lines.values()] == [
        (axis, code, LINE["text"])
        for axis, code in (("Gestión", "3.1"), ("Gestión", "3.2"), ("Gestión", "3.10"), ("Salud", "3.1"))
    ]
    assert [one.columns["published_on"].year for one in (law, reformed)] == [2019, 2025]


def test_lines_without_a_code_are_told_apart_by_their_text(world: SimpleNamespace, at: datetime) -> None:
    cite(world, world.lab, at, PLAN, *(PLAN | {"axis": "Eje I", "text": text} for text in ("Uno", "Otro", "")))

    (version,) = (one for one in queries.list_cited_versions(world.jurisdiction) if one.columns["kind"] == "plan")

    assert [one["text"] for one in version.lines.values()] == ["", "Otro", "Uno"]


@pytest.mark.slow
@pytest.mark.postgres
def test_only_what_is_public_is_offered(world: SimpleNamespace, draft: Commitment, at: datetime) -> None:
    cite(world, draft, at, PLAN | {"instrument": "Plan reservado"})
    assert name_versions(world.jurisdiction) == ["Plan de Educación", "Ley de Archivos"]

    ActionPlan.objects.update(state=State.DRAFT)
    assert name_versions(world.jurisdiction) == []


@pytest.mark.slow
@pytest.mark.postgres
def test_a_place_has_what_those_above_it_cite_in_one_query(
    world: SimpleNamespace, draft: Commitment, django_assert_num_queries: Any
) -> None:
    middle = Jurisdiction.objects.create(slug="medio", level="state", parent=world.jurisdiction)
    town = Jurisdiction.objects.create(slug="villa", level="municipality", parent=middle)
    beside = Jurisdiction.objects.create(slug="vecino", level="state", parent=world.jurisdiction)

    with django_assert_num_queries(2):
        assert name_versions(town) == name_versions(middle) == ["Plan de Educación", "Ley de Archivos"]

    ActionPlan.objects.update(jurisdiction=middle)
    assert name_versions(beside) == name_versions(world.jurisdiction) == []


@pytest.mark.slow
def test_a_picked_line_fills_its_row_and_what_is_typed_wins(world: SimpleNamespace, draft: Commitment) -> None:
    client, address, sent = pick(world, draft, "3.1 · Gestión · Abrir")
    assert client.post(address, sent).status_code == 302
    client, address, sent = pick(world, draft, "Artículo 7")
    assert client.post(address, sent | {"rows-1-article": "8", "rows-1-text": "Lo mío."}).status_code == 302

    first, second = draft.citations.values()
    assert LINE.items() <= first.items()
    assert (LAW | {"article": "8", "text": "Lo mío."}).items() <= second.items()


@pytest.mark.slow
@pytest.mark.postgres
def test_a_version_is_picked_without_a_line_and_shown_before_it_is_saved(
    world: SimpleNamespace, draft: Commitment
) -> None:
    client, address, sent = pick(world, draft, "Otra parte, o todo: Ley de Archivos · diario oficial del 04/11/2019")

    page = client.post(address, sent | {"more": "rows"})

    assert ['name="rows-0-line"' in page.text, 'name="rows-1-line"' in page.text] == [False, True]
    assert not draft.citations.exists()
    first_choices = {f"rows-{n}-kind": "plan" for n in (1, 2, 3)}  # as a browser sends the new rows
    assert client.post(address, read_chapter(page) | first_choices).status_code == 302
    assert (LAW | {"article": ""}).items() <= draft.citations.values().get().items()


@pytest.mark.slow
def test_a_line_that_left_meanwhile_is_said_and_one_saved_again_is_found(
    world: SimpleNamespace, draft: Commitment, at: datetime
) -> None:
    client, address, sent = pick(world, draft, "Artículo 7")
    Citation.objects.all().delete()

    page = client.post(address, sent)

    assert page.status_code == 422
    assert "ya no está en la lista" in page.text
    assert 'name="rows-0-line"' not in client.get(address).text
    cite(world, world.sheet, at, LAW)
    assert client.post(address, sent).status_code == 302
    assert draft.citations.get().article == "7"


@pytest.mark.slow
def test_a_pick_is_kept_when_somebody_else_saved_first(world: SimpleNamespace, draft: Commitment, at: datetime) -> None:
    client, address, sent = pick(world, draft, "Artículo 7")
    worlds.section(draft, "additional", world.coordination, at, rows=[[PLAN]])

    page = client.post(address, sent)

    assert page.status_code == 409
    assert read_chapter(page)["rows-0-instrument"] == "Ley de Archivos"
    assert read_page(client, address)["rows-0-instrument"] == "Plan de Educación"
