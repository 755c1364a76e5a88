"""A paper is headed by the logo of whoever issues it: an institution's own, or its government's."""

from __future__ import annotations

from datetime import date, datetime
from io import BytesIO
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from PIL import Image

from tequio.kit.policy import Denied
from tequio.people import actions
from tequio.people.queries import make_letterhead
from tequio.people.tests.logos import draw_logo, set_logo


def measure(head: Any) -> tuple[int, int] | None:
    return Image.open(BytesIO(head.arms)).size if head.arms else None


def test_only_the_government_wears_the_logo_of_the_place(world: Any, at: datetime) -> None:
    place = world.jurisdiction
    set_logo(place, world.coordination, at)

    own = make_letterhead(place, day=date(2024, 5, 31))
    office = make_letterhead(place, institution=world.liaison.office.institution)
    other = make_letterhead(place, institution=world.civil_society.office.institution)

    assert (own.authority, own.place_and_day) == (place.name, f"{place.name}, a 31 de mayo de 2024")
    assert (office.authority, office.motto) == (world.liaison.office.institution.name, "Para todos")
    assert [measure(one) for one in (own, office, other)] == [(40, 20), (40, 20), None]
    assert not other.motto
    world.institutions.culture.branch = "legislative"
    assert not make_letterhead(place, institution=world.institutions.culture).arms


def test_an_institution_sets_and_removes_its_own(world: Any, client_of: Any, at: datetime) -> None:
    set_logo(world.jurisdiction, world.coordination, at)
    client, own = client_of(world.liaison), world.liaison.office.institution
    url = reverse("people:institution_logo", args=["nl", own.public_id])

    def send(**values: Any) -> tuple[int, tuple[int, int] | None]:
        status = client.post(url, values).status_code
        own.refresh_from_db()
        return status, measure(make_letterhead(world.jurisdiction, institution=own))

    assert url in client.get(own.get_absolute_url()).text
    assert send(upload=draw_logo((1800, 600))) == (302, (600, 200))
    assert send() == (422, (600, 200))
    assert send(upload=SimpleUploadedFile("logo.csv", b"a,b\n1,2\n")) == (422, (600, 200))
    assert send(forget_logo="on") == (302, (40, 20))


def test_nobody_sets_the_logo_of_another(world: Any, at: datetime) -> None:
    other = world.civil_society.office.institution

    with pytest.raises(Denied):
        actions.change_logo(institution=other, upload=draw_logo(), actor=world.liaison, at=at)
