"""What the coordination adds to the directory by hand: no person unasked, and no institution twice."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit.policy import Refused
from tequio.people import actions, queries
from tequio.people.models import Institution

Enter = Callable[[Any], Client]
PERSON = "Juana Pérez Domínguez"


def add(client: Client, **values: str) -> Any:
    return client.post(reverse("people:add-institution", args=["nl"]), {"sector": "government", **values})


@pytest.mark.slow
@pytest.mark.parametrize("field", ["name", "short_name", "aliases"])
def test_a_person_is_asked_about_before_the_directory_has_her(
    field: str, world: SimpleNamespace, client_of: Enter
) -> None:
    client, values = client_of(world.coordination), {"name": "Biblioteca del Barrio", field: PERSON}

    asked = add(client, **values)

    assert "is_no_person" in asked.context["form"].errors
    assert queries.institution_called(world.jurisdiction, PERSON) is None
    assert add(client, **values, is_no_person="on").status_code == 302
    assert queries.institution_called(world.jurisdiction, PERSON) is not None


@pytest.mark.postgres
def test_a_name_that_was_kept_is_not_asked_about_again(world: SimpleNamespace, client_of: Enter) -> None:
    client = client_of(world.coordination)
    add(client, name=PERSON, is_no_person="on")
    made = Institution.objects.get(name=PERSON)
    url = reverse("people:edit-institution", args=["nl", made.public_id])

    assert client.post(url, {"name": PERSON, "sector": "academia"}).status_code == 302
    assert client.post(url, {"name": f"Lic. {PERSON}", "sector": "academia"}).status_code == 422


def test_an_office_and_a_post_are_no_person(world: SimpleNamespace, at: datetime) -> None:
    by = {"institution": world.institutions.culture, "actor": world.coordination, "at": at}
    for title in (PERSON, f"Regidora {PERSON}"):
        with pytest.raises(Refused) as refusal:
            actions.invite(email="ana@nl.example", role="liaison", title=title, **by)
        assert refusal.value.field == "title"
        for field in ("unit", "title"):
            with pytest.raises(Refused) as refusal:
                actions.add_post(**{field: title}, **by)
            assert refusal.value.field == field


def test_what_a_draft_calls_by_its_short_name_is_that_one(
    world: SimpleNamespace, client_of: Enter, at: datetime
) -> None:
    short, by = "Dir. de Servicios Públicos", {"actor": world.coordination, "at": at}
    drafted = actions.add_institution(
        jurisdiction=world.jurisdiction, name=short, sector="government", is_listed=False, **by
    )

    assert (
        add(client_of(world.coordination), name="Dirección de Servicios Públicos", short_name=short).status_code == 302
    )

    drafted = Institution.objects.get(pk=drafted.pk)
    assert (drafted.name, drafted.short_name) == ("Dirección de Servicios Públicos", short)


def test_a_name_that_another_has_leads_to_it(world: SimpleNamespace, client_of: Enter) -> None:
    culture = world.institutions.culture

    page = add(client_of(world.coordination), name="Dirección de Cultura", short_name="secretaria de cultura")

    assert "corrige ahí su nombre" in page.context["form"].errors["short_name"][0]
    assert f'<a href="{culture.get_absolute_url()}">{culture.name}</a>' in page.content.decode()


@pytest.mark.slow
def test_whoever_may_invites_somebody_from_the_page_of_an_institution(world: SimpleNamespace, client_of: Enter) -> None:
    culture = world.institutions.culture
    way = f"{reverse('people:invite', args=['nl'])}?institution={culture.public_id}"

    assert way in client_of(world.coordination).get(culture.get_absolute_url()).content.decode()
    for actor in (world.liaison, None):
        assert way not in client_of(actor).get(culture.get_absolute_url()).content.decode()


def test_two_people_who_correct_one_institution_are_told(world: SimpleNamespace, client_of: Enter) -> None:
    client, body = client_of(world.coordination), world.institutions.culture
    url = reverse("people:edit-institution", args=["nl", body.public_id])
    mine, theirs = ({"name": name, "sector": "government"} for name in ("Secretaría de las Artes", "Cultura y Artes"))
    seen = {"seen": client.get(url).context["form"]["seen"].value()}
    assert client.post(url, seen | theirs).status_code == 302

    told = client.post(url, seen | mine)

    body.refresh_from_db()
    assert (told.status_code, body.name) == (422, "Cultura y Artes")
    assert all(name in told.content.decode() for name in ("Secretaría de las Artes", "Cultura y Artes"))
    again = {"seen": told.context["form"]["seen"].value()}
    assert client.post(url, again | mine).status_code == 302
    body.refresh_from_db()
    assert body.name == "Secretaría de las Artes"
