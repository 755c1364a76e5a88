"""Letters that are written here: templates, folios and signatures."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import partial
from types import SimpleNamespace

import pytest
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st

from tequio.formalities.correspondence import actions, queries, words
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.tests import worlds_letters as worlds
from tequio.formalities.tests import worlds_signing
from tequio.kit.policy import Denied, Refused
from tequio.people.tests import worlds as people
from tests.chance import tries
from tests.races import do_together

pytestmark = pytest.mark.postgres


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return people.nuevo_leon(at)


@pytest.mark.slow
@tries(100)
@given(st.text("{}ab\\1%. ") | st.text(), st.text("{}ab"))
def test_a_value_is_put_as_it_is_and_never_read_again(first: str, second: str) -> None:
    assert words.fill_placeholders("{a} y {{ B }}", {"a": first, "b": second}) == f"{first} y {second}"


@pytest.mark.slow
def test_each_ready_template_is_filled_previewed_and_issued(world, at) -> None:
    unit, client = worlds.unit(world, at, first_number=80), Client()
    client.force_login(world.coordination.user)
    numbers = []
    for template in queries.list_templates(world.jurisdiction):
        sent = {f"fill_{name}": f"Valor {n}" for n, name in enumerate(template.placeholders)}
        sent |= {"unit": unit.pk, "sender": "Presidencia"}
        preview = client.post(f"/nl/oficios/plantillas/{template.public_id}/redactar/", sent, follow=True)
        draft = Letter.objects.latest("pk")
        assert "Valor 0" in preview.text
        assert (draft.number, draft.dated_on, "{" in draft.text) == ("", None, False)
        numbers.append(actions.issue_letter(letter=draft, revision=0, actor=world.coordination, at=at).number)

    assert numbers == ["SGA/P/080/2023", "SGA/P/081/2023", "SGA/P/082/2023"]


def test_an_unknown_or_empty_placeholder_is_named(world, at) -> None:
    who, unit = {"actor": world.coordination, "at": at}, worlds.unit(world, at)
    said = {"name": "Aviso", "subject": "Aviso", "text": "En {Sede}, el {día}."}
    template = actions.save_template(jurisdiction=world.jurisdiction, values=said, **who)
    for fillings, named in (({"sede": "Sala", "dia": " "}, "día"), ({"sede": "Sala", "hora": "10"}, "hora")):
        with pytest.raises(Refused, match=named):
            actions.draft_letter(unit=unit, template=template, fillings=fillings, values=worlds.SAID, **who)
    with pytest.raises(Refused, match=r"sede\.upper"):
        actions.save_template(
            jurisdiction=world.jurisdiction, values=said | {"name": "B", "text": "{sede.upper}"}, **who
        )
    with pytest.raises(Refused, match="mes"):
        worlds.unit(world, at, pattern="X/{folio}/{mes}/{año}")
    with pytest.raises(Refused, match="pendiente"):
        worlds.issued(world, at, unit, text="Falta {pendiente}.")
    assert not unit.folios.exists()


def test_a_voided_folio_stays_and_the_year_is_that_of_the_place(world, at) -> None:
    who, unit = {"actor": world.coordination, "at": at}, worlds.unit(world, at, first_number=7)
    first = actions.void_letter(letter=worlds.issued(world, at, unit), reason="Errata.", **who)
    eve, dawn = datetime(2024, 1, 1, 5, 59, tzinfo=UTC), datetime(2024, 1, 1, 6, 0, tzinfo=UTC)
    late, early = worlds.issued(world, eve, unit), worlds.issued(world, dawn, unit)

    assert [one.number for one in (first, late, early)] == ["SGA/P/007/2023", "SGA/P/008/2023", "SGA/P/001/2024"]
    with pytest.raises(Denied):
        actions.change_letter(letter=late, values={"text": "Otro."}, **who)
    with pytest.raises(Denied):
        actions.take_folio(unit=unit, about=first.urn, actor=world.liaison, at=at)
    values = {"name": unit.name, "pattern": unit.pattern, "first_number": 20}
    with pytest.raises(Refused):
        actions.save_unit(institution=unit.institution, unit=unit, values=values, **who)


def test_only_the_draft_that_was_read_is_issued_and_then_signed(world, at) -> None:
    who, draft = {"actor": world.coordination, "at": at}, worlds.drafted(world, at, worlds.unit(world, at))
    actions.change_letter(letter=draft, values={"text": "Otro texto."}, **who)
    with pytest.raises(Refused):
        actions.issue_letter(letter=draft, revision=0, **who)
    actions.issue_letter(letter=draft, revision=1, **who)

    sheet = actions.request_signature(letter=draft, office=world.coordination.office, **who).instrument
    worlds_signing.sign(sheet.signatories.get(), world.coordination, at)

    sheet.refresh_from_db()
    assert (sheet.about, sheet.completed_at, sheet.is_public) == (draft.urn, at, False)


@pytest.mark.slow
def test_four_people_at_once_leave_no_gap_and_no_repeat(transactional_db: None, at) -> None:
    world = people.nuevo_leon(at)
    unit = worlds.unit(world, at)
    drafts = [worlds.drafted(world, at, unit) for _ in range(10)]

    def issue_drafts(seat: int) -> dict[int, str]:
        """Issue every second draft, which somebody else issues too."""
        mine = drafts[seat % 2 :: 2]
        return {one.pk: actions.issue_letter(letter=one, actor=world.coordination, at=at).number for one in mine}

    told = do_together(*(partial(issue_drafts, seat) for seat in range(4)))

    assert told[:2] == told[2:]
    assert sorted([*told[0].values(), *told[1].values()]) == [f"SGA/P/{n:03}/2023" for n in range(1, 11)]
