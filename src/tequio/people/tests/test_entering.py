"""Entering: password, second step, and what happens to whoever tries too often."""

from __future__ import annotations

import time
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import SECRET_SESSION_KEY, format_hotp_value, hotp_value
from django.core.cache import cache
from django.test import Client

from tequio.people import queries
from tequio.people.models import User
from tequio.people.tests import worlds

PASSWORD = "maguey-nube-telar-9"
LOGIN = "/cuenta/login/"


@pytest.fixture(autouse=True)
def _nobody_tried_before(db: None, monkeypatch: pytest.MonkeyPatch) -> None:
    cache.clear()
    present = time.time()
    # Codes last half a minute, tries are counted by the minute: no test may depend on how long it takes.
    monkeypatch.setattr(time, "time", lambda: present)


def _code(secret: str) -> str:
    return format_hotp_value(hotp_value(secret, int(time.time()) // 30))


def _with_password(user: User) -> dict[str, str]:
    user.set_password(PASSWORD)
    user.save()
    return {"login": user.email, "password": PASSWORD}


@pytest.mark.slow
@pytest.mark.postgres
def test_a_coordination_without_second_step_enters_and_sets_one_before_working(
    world: SimpleNamespace, that_day: datetime, client: Client
) -> None:
    user = world.coordination.user
    Authenticator.objects.filter(user=user).delete()
    assert client.post(LOGIN, _with_password(user)).status_code == 302

    led = client.get("/nl/personas/", follow=True)
    assert led.wsgi_request.path == "/cuenta/2fa/totp/activate/"
    assert led.status_code == 200
    secret = client.session[SECRET_SESSION_KEY]
    codes = client.post("/cuenta/2fa/totp/activate/", {"code": _code(secret)}, follow=True)
    assert 'href="/escritorio/">Ya los guardé: continuar' in codes.content.decode()

    assert queries.has_second_factor(user)
    assert client.get("/nl/personas/").status_code == 200


def test_a_coordination_with_second_step_is_not_in_with_the_password_alone(
    world: SimpleNamespace, that_day: datetime, client: Client
) -> None:
    asked = client.post(LOGIN, _with_password(world.coordination.user))
    assert asked["Location"] == "/cuenta/2fa/authenticate/"
    assert client.get("/nl/personas/").status_code == 403

    client.post("/cuenta/2fa/authenticate/", {"code": "000000"})
    assert client.get("/nl/personas/").status_code == 403
    client.post("/cuenta/2fa/authenticate/", {"code": _code(worlds.SECRET)})
    assert client.get("/nl/personas/").status_code == 200


def test_an_account_that_did_not_prove_its_address_does_not_enter(
    world: SimpleNamespace, that_day: datetime, client: Client
) -> None:
    client.post("/cuenta/signup/", {"email": "v@v.example", "password1": PASSWORD, "password2": PASSWORD})
    answer = client.post(LOGIN, {"login": "v@v.example", "password": PASSWORD})
    assert answer["Location"] == "/cuenta/confirm-email/"
    assert client.get("/mi-cuenta/").status_code == 302


def test_signing_up_with_a_known_address_tells_nothing(
    world: SimpleNamespace, that_day: datetime, client: Client
) -> None:
    answers = [
        client.post("/cuenta/signup/", {"email": email, "password1": PASSWORD, "password2": PASSWORD})
        for email in (world.liaison.user.email, "nueva@persona.example")
    ]
    assert {(answer.status_code, answer["Location"]) for answer in answers} == {(302, "/cuenta/confirm-email/")}


@pytest.mark.slow
@pytest.mark.postgres
def test_whoever_tries_too_often_waits(world: SimpleNamespace, that_day: datetime, client: Client) -> None:
    given = {"email": "", "password1": "x", "password2": "y"}
    seen = {client.post("/cuenta/signup/", given).status_code for _ in range(21)}
    assert 429 in seen


@pytest.mark.slow
def test_whoever_guessed_too_often_reads_how_long_to_wait(
    world: SimpleNamespace, that_day: datetime, client: Client, settings: Any
) -> None:
    def read_after_tries(email: str) -> str:
        for _ in range(6):
            answer = client.post(LOGIN, {"login": email, "password": "otra"})
        return answer.content.decode()

    told = read_after_tries("una@persona.example")
    assert "Espera 5 minutos y vuelve a intentarlo. Tu cuenta no está bloqueada." in told
    assert "No pudiste entrar:" in told
    assert "Todavía no se guardó nada" not in told

    settings.ACCOUNT_RATE_LIMITS = {"login_failed": "3/2h/key"}
    assert "Espera 2 horas y vuelve a intentarlo." in read_after_tries("otra@persona.example")


def test_a_password_guessed_in_vain_is_locked_even_when_it_comes(
    world: SimpleNamespace, that_day: datetime, client: Client
) -> None:
    known = _with_password(world.liaison.user)
    for number in range(6):
        client.post(LOGIN, known | {"password": f"otra-{number}"})
    client.post(LOGIN, known)
    assert client.get("/mi-cuenta/").status_code == 302, "the right one, after too many wrong ones"
