"""The page that the link of an invitation opens."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.kit.actor import SYSTEM
from tequio.people import actions, queries

pytestmark = pytest.mark.one_database

Enter = Callable[[Any], Client]


def test_an_invitation_page_leads_everybody_where_they_must_go(
    world: SimpleNamespace, that_day: datetime, client_of: Enter
) -> None:
    invitation = actions.invite(
        institution=world.institutions.participation,
        role="liaison",
        email=world.liaison.user.email,
        actor=world.coordination,
        at=that_day,
    )
    token = actions.write_invitation(invitation=invitation, actor=SYSTEM, at=that_day)
    path = f"/invitacion/{token}/"
    assert client_of(None).get("/invitacion/otro/").status_code == 404
    assert f"/cuenta/login/?next={path}" in client_of(None).get(path).content.decode()
    assert client_of(None).post(path).status_code == 403
    assert client_of(world.monitoring).post(path).status_code == 403
    answer = client_of(world.liaison).post(path)
    assert (answer.status_code, answer["Location"]) == (302, "/mi-cuenta/")
    assert len(queries.tenures_at(world.liaison.user, that_day)) == 2
    assert client_of(None).get(path).status_code == 200, "an accepted invitation says so"


@pytest.mark.slow
def test_a_weak_password_is_shown_beside_its_field_and_a_good_one_opens_the_desk(
    world: SimpleNamespace, that_day: datetime, client_of: Enter
) -> None:
    invitation = actions.invite(
        institution=world.institutions.culture, role="liaison", email="n@n.example", actor=SYSTEM, at=that_day
    )
    token = actions.write_invitation(invitation=invitation, actor=SYSTEM, at=that_day)
    visitor = client_of(None)
    answer = visitor.post(f"/invitacion/{token}/", {"password": "corta"})
    assert answer.status_code == 422
    assert "password" in answer.context["form"].errors

    answer = visitor.post(f"/invitacion/{token}/", {"password": "una mesa larga de madera"}, follow=True)
    assert answer.redirect_chain == [("/escritorio/", 302)], "whoever has just chosen a password is in"


def test_whoever_invited_sees_the_days_that_were_offered(
    world: SimpleNamespace, that_day: datetime, client_of: Enter
) -> None:
    days = {"starts_on": date(2072, 1, 5), "ends_on": date(2073, 2, 6)}
    actions.invite(
        institution=world.institutions.culture, role="liaison", email="n@n.example", **days, actor=SYSTEM, at=that_day
    )
    shown = client_of(world.coordination).get("/nl/personas/").text
    assert all(one in shown for one in ("Desde el 5 de enero de 2072", "hasta el 6 de febrero de 2073"))
