"""Entering with more than a password, or without one: sealed secrets, and passkeys in a real browser."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from allauth.mfa.adapter import get_adapter
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP
from django.core.cache import cache

from tequio.people.tests import worlds
from tests.browser import Visit, axe

PASSWORD = "una-clave-larga-1"


def test_secrets_of_a_second_step_are_sealed(world: SimpleNamespace) -> None:
    kept = Authenticator.objects.get(user=world.coordination.user, type="totp").data["secret"]
    assert worlds.SECRET not in kept
    assert get_adapter().decrypt(kept) == worlds.SECRET
    assert get_adapter().decrypt(worlds.SECRET) == worlds.SECRET, "one from before is still read"
    other = worlds.account("x@y.example", world.coordination.user.date_joined)
    assert TOTP.activate(other, worlds.SECRET).instance.data["secret"] != kept


@pytest.mark.browser
@pytest.mark.django_db(transaction=True)
def test_a_passkey_is_added_and_opens_the_account(
    transactional_db: None, at: datetime, visit: Visit, live_server: Any, settings: Any
) -> None:
    cache.clear()
    worlds.nuevo_leon(at)
    worlds.account("llave@nl.example", at, PASSWORD)
    home = live_server.url.replace("127.0.0.1", "localhost")
    settings.ALLOWED_HOSTS = ["localhost", "127.0.0.1"]
    page = visit(f"{home}/cuenta/login/")
    bridge = page.context.new_cdp_session(page)
    bridge.send("WebAuthn.enable")
    key = {"protocol": "ctap2", "transport": "internal", "hasResidentKey": True, "hasUserVerification": True}
    options = key | {"isUserVerified": True, "automaticPresenceSimulation": True}
    bridge.send("WebAuthn.addVirtualAuthenticator", {"options": options})
    assert axe(page) == []
    page.fill("input[name=login]", "llave@nl.example")
    page.fill("input[name=password]", PASSWORD)
    page.click("main button[type=submit] >> nth=0")

    page.goto(f"{home}/cuenta/2fa/webauthn/add/")
    if page.locator("input[name=password]").count():
        page.fill("input[name=password]", PASSWORD)
        page.click("main button[type=submit] >> nth=0")
    assert axe(page) == []
    page.check("input[name=passwordless]")
    page.click("#mfa_webauthn_add")
    page.wait_for_url(lambda url: "/add/" not in url)
    assert axe(page) == []
    page.context.clear_cookies()

    page.goto(f"{home}/cuenta/login/")
    page.click("#passkey_login")
    page.wait_for_url(lambda url: "/login" not in url)
    page.goto(f"{home}/mi-cuenta/")
    assert "llave@nl.example" in page.inner_text("main")
