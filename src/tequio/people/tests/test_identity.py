"""Entering with an institution's own identity: who is let in as whom, by what several providers say."""

from __future__ import annotations

import time
from collections.abc import Callable
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from allauth.socialaccount.models import SocialAccount
from django.core.cache import cache
from django.test import Client

from tequio.people.models import Tenure, User
from tequio.people.tests import worlds
from tequio.people.tests.provider import (
    BACK,
    START,
    Provider,
    ask,
    come_back,
    enter,
    is_in,
    new_key,
    published,
)
from tests.browser import Visit, axe

pytest_plugins = ("tequio.people.tests.provider",)


@pytest.mark.slow
@pytest.mark.postgres
def test_whoever_has_an_account_enters_with_their_institution(world: SimpleNamespace, provider: Provider) -> None:
    offices = Tenure.objects.count()
    assert "Mi institución" in Client().get("/cuenta/login/").content.decode()
    client = enter(provider)
    assert is_in(client)
    assert client.session["_auth_user_id"] == str(world.liaison.user.pk)
    assert Tenure.objects.count() == offices, "an identity gives no office"


@pytest.mark.slow
@pytest.mark.postgres
def test_a_second_step_is_still_asked(world: SimpleNamespace, provider: Provider) -> None:
    provider.claims = {"email": world.coordination.user.email}
    assert not is_in(enter(provider))


@pytest.mark.slow
@pytest.mark.parametrize(
    "claims",
    [
        {"iss": "https://otro.example"},
        {"aud": "otra-aplicacion"},
        {"azp": "otra-aplicacion"},
        {"nonce": "de otra pregunta"},
        {"nonce": None},
        {"exp": 1},
        {"exp": None},
        {"sub": None},
        {"iat": 32_503_680_000},
        {"email_verified": False},
        {"email_verified": "false"},
        {"email_verified": None},
        {"email": None},
        {"email": "nadie@nl.example"},
    ],
    ids=lambda claims: "-".join(map(str, *claims.items(), strict=False)),
)
def test_what_the_provider_does_not_prove_opens_nothing(
    world: SimpleNamespace, provider: Provider, claims: dict[str, Any]
) -> None:
    people = User.objects.count()
    provider.claims = claims
    assert not is_in(enter(provider))
    assert User.objects.count() == people, "no account is made from outside"


@pytest.mark.slow
def test_a_token_that_somebody_else_signed_opens_nothing(world: SimpleNamespace, provider: Provider) -> None:
    provider.signer = new_key()
    assert not is_in(enter(provider))


def test_a_token_that_nobody_signed_opens_nothing(
    world: SimpleNamespace, provider: Provider, caplog: pytest.LogCaptureFixture
) -> None:
    provider.signer, provider.header = None, {"alg": "none"}
    assert not is_in(enter(provider))
    assert "signed with none" in caplog.text


def test_an_answer_to_another_question_opens_nothing(world: SimpleNamespace, provider: Provider) -> None:
    client = Client()
    first, second = ask(client), ask(client)
    provider.nonce = first["nonce"]
    client.get(BACK, {"code": "1", "state": second["state"]})
    assert not is_in(client), "the nonce of the first question does not serve the second"


@pytest.mark.slow
@pytest.mark.postgres
def test_an_address_that_nobody_proved_here_opens_nothing(
    world: SimpleNamespace, provider: Provider, at: datetime
) -> None:
    world.liaison.user.emailaddress_set.update(verified=False)
    assert not is_in(enter(provider))


def test_nobody_links_an_identity_by_hand(world: SimpleNamespace, provider: Provider) -> None:
    client = Client()
    client.force_login(world.citizen.user)
    assert client.post(f"{START}?process=connect").status_code == 404


def test_without_a_provider_the_page_offers_none(world: SimpleNamespace) -> None:
    assert "identidad" not in Client().get("/cuenta/login/").content.decode()
    assert Client().post(START).status_code == 404


# Who is whom


@pytest.mark.slow
def test_the_same_subject_of_another_provider_is_another_person(
    world: SimpleNamespace, providers: Callable[[], Provider]
) -> None:
    assert is_in(enter(providers()))
    second = providers()
    second.claims = {"email": "nadie@nl.example"}
    assert not is_in(enter(second))
    second.claims = {"email": world.other_liaison.user.email}
    client = enter(second)
    assert client.session["_auth_user_id"] == str(world.other_liaison.user.pk)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_known_subject_enters_whatever_became_of_its_address(world: SimpleNamespace, provider: Provider) -> None:
    enter(provider)
    for claims in ({"email": "apellido.nuevo@nl.example"}, {"email": None, "email_verified": None}):
        provider.claims = claims
        assert enter(provider).session["_auth_user_id"] == str(world.liaison.user.pk)


@pytest.mark.slow
def test_whoever_inherits_an_address_does_not_inherit_the_account(world: SimpleNamespace, provider: Provider) -> None:
    enter(provider)
    provider.claims = {"sub": "43"}
    assert not is_in(enter(provider)), "the account belongs to subject 42 of the same provider (OIDC Core 5.7)"


@pytest.mark.slow
@pytest.mark.postgres
def test_whoever_got_a_new_subject_releases_the_old_one(
    world: SimpleNamespace, provider: Provider, settings: Any
) -> None:
    settings.OIDC_URL = provider.url
    client, release = enter(provider), "/mi-cuenta/identidad/soltar/"
    assert provider.url in client.post("/mi-cuenta/mis-datos.json").content.decode(), "it is among one's own data"
    assert release in client.get("/mi-cuenta/").content.decode()
    assert "¿Desvincular la cuenta de tu institución?" in client.get(release).content.decode()
    assert release in client.get("/mi-cuenta/").content.decode(), "looking at the question changes nothing"
    assert "Listo. Listo." not in client.post(release, follow=True).content.decode()
    assert release not in client.get("/mi-cuenta/").content.decode()
    provider.claims = {"sub": "43"}
    assert is_in(enter(provider))
    provider.claims = {}
    assert not is_in(enter(provider))


@pytest.mark.slow
def test_a_site_registered_anew_knows_people_by_their_address_again(
    world: SimpleNamespace, provider: Provider, settings: Any
) -> None:
    """Some providers give each person another subject for each registered application (OIDC Core 8.1)."""
    enter(provider)
    (app,) = settings.SOCIALACCOUNT_PROVIDERS["openid_connect"]["APPS"]
    app["client_id"] = "tequio-2"
    provider.claims = {"aud": "tequio-2", "sub": "8f2c"}
    assert is_in(enter(provider))


@pytest.mark.slow
@pytest.mark.parametrize("email", ["enlace@nl.example", "Enlace.Antes@nl.example"])
def test_a_link_from_before_links_named_their_provider_goes_on(
    world: SimpleNamespace, provider: Provider, email: str
) -> None:
    _link_as_before(world.liaison.user, email)
    provider.claims = {"email": email}
    assert enter(provider).session["_auth_user_id"] == str(world.liaison.user.pk)
    provider.claims = {"email": "otro@nl.example"}
    assert is_in(enter(provider)), "from then on the subject is known, and its provider"


@pytest.mark.slow
@pytest.mark.postgres
def test_a_link_from_before_serves_nobody_else_of_a_new_provider(world: SimpleNamespace, provider: Provider) -> None:
    _link_as_before(world.liaison.user, "enlace@nl.example")
    provider.claims = {"email": "nadie@nl.example"}
    assert not is_in(enter(provider))
    provider.claims = {"email_verified": False}
    assert not is_in(enter(provider))


def _link_as_before(user: User, email: str) -> None:
    told = {"id_token": {"sub": "42", "email": email, "email_verified": True}}
    SocialAccount.objects.create(user=user, provider="institucion", uid="42", extra_data=told)


# What providers say


def test_the_address_may_come_from_userinfo(world: SimpleNamespace, provider: Provider) -> None:
    """As Login.gov does: its token says only who, and its state and nonce are long."""
    provider.claims = {"email": None, "email_verified": None, "sub": "8b2ae317-9c7a-4e07-9e2d-3b9be0a7e1d1"}
    provider.userinfo = {"sub": "otra", "email": "enlace@nl.example", "email_verified": True}
    assert not is_in(enter(provider)), "what UserInfo says of another subject is not believed (OIDC Core 5.3.2)"
    provider.userinfo |= {"sub": provider.claims["sub"]}
    assert is_in(enter(provider))


@pytest.mark.slow
def test_entra_proves_the_domain_of_an_address(world: SimpleNamespace, provider: Provider) -> None:
    """Its keys name no algorithm, and it has no email_verified: xms_edov says that the domain is the tenant's."""
    provider.keys = [published(new_key(), kid="0", use="sig"), published(provider.signer, kid="1", use="sig")]
    provider.claims = {"email_verified": None}
    assert not is_in(enter(provider))
    provider.claims |= {"xms_edov": True}
    assert is_in(enter(provider))


@pytest.mark.slow
def test_google_leaves_the_scheme_out_of_its_name(world: SimpleNamespace, provider: Provider) -> None:
    provider.discovered = {"issuer": "https://accounts.example"}
    provider.claims = {"iss": "accounts.example", "azp": "tequio", "hd": "nl.example"}
    assert is_in(enter(provider))
    provider.claims |= {"iss": "https://accounts.example", "email": None}
    assert is_in(enter(provider)), "both names are of one provider"


@pytest.mark.slow
def test_keycloak_publishes_a_key_that_only_encrypts(world: SimpleNamespace, provider: Provider) -> None:
    other = published(new_key(), kid="0", use="enc", alg="RSA-OAEP")
    provider.keys = [other, *provider.keys]
    assert is_in(enter(provider))


@pytest.mark.slow
@pytest.mark.parametrize("names", [("a", "b"), (None, None)], ids=["named keys", "keys without a name"])
def test_a_token_may_leave_out_which_key_signed_it(
    world: SimpleNamespace, provider: Provider, names: tuple[str | None, str | None]
) -> None:
    provider.header = {}
    others = [{"kty": "EC", "crv": "P-256", "x": "", "y": ""}, published(new_key())]
    provider.keys = [*others, published(provider.signer)]
    for key, name in zip(provider.keys[1:], names, strict=True):
        key |= {"kid": name} if name else {}
    assert is_in(enter(provider))
    provider.signer = new_key()
    assert not is_in(enter(provider))


@pytest.mark.slow
@pytest.mark.parametrize("seconds", [-100, 100])
def test_clocks_may_differ_by_two_minutes(world: SimpleNamespace, provider: Provider, seconds: int) -> None:
    theirs = int(time.time()) + seconds
    provider.claims = {"iat": theirs, "nbf": theirs, "exp": theirs + 60}
    assert is_in(enter(provider))


# What goes wrong


@pytest.mark.slow
@pytest.mark.parametrize(
    "wrong",
    [
        {"discovered": {"token_endpoint": "/broken"}},
        {"discovered": {"token_endpoint": None}},
        {"discovered": {"jwks_uri": "/broken"}},
        {"discovered": {"issuer": None}},
        {"keys": []},
        {"keys": ["?"]},
        {"keys": None},
        {"header": {"kid": "de nadie"}},
        {"claims": {"email": ["enlace@nl.example"]}},
        {"claims": {"email": None}, "userinfo": ["?"]},
        {"claims": {"email": None}, "discovered": {"userinfo_endpoint": "/broken"}},
        {"claims": {"email": None}, "discovered": {"userinfo_endpoint": None}},
    ],
    ids=str,
)
def test_a_broken_answer_is_a_page_that_says_what_to_do(
    world: SimpleNamespace, provider: Provider, wrong: dict[str, Any]
) -> None:
    client = Client()
    asked = ask(client)
    provider.nonce = asked["nonce"]
    vars(provider).update(wrong)
    answer = client.get(BACK, {"code": "1", "state": asked["state"]})
    assert answer.status_code in (200, 401)
    assert "/cuenta/login/" in answer.content.decode()
    assert not is_in(client)


def test_a_provider_that_does_not_answer_is_told_before_leaving(world: SimpleNamespace, provider: Provider) -> None:
    provider.is_down = True
    answer = Client().post(START)
    assert answer.status_code == 401
    assert "contraseña" in answer.content.decode()


@pytest.mark.slow
@pytest.mark.parametrize("back", [{}, {"code": "1", "state": "de ayer"}, {"error": "server_error"}], ids=str)
def test_whoever_comes_back_without_an_answer_may_try_again(
    world: SimpleNamespace, provider: Provider, back: dict[str, str]
) -> None:
    client = Client()
    state = ask(client)["state"]
    answer = client.get(BACK, {"state": state} | back if "error" in back else back)
    assert answer.status_code == 401
    assert "/cuenta/login/" in answer.content.decode()


def test_whoever_has_no_account_reads_how_to_get_one(world: SimpleNamespace, provider: Provider) -> None:
    provider.claims = {"email": "nadie@nl.example"}
    said = come_back(provider, Client()).content.decode()
    assert "/cuenta/login/" in said
    assert "invit" in said


@pytest.mark.browser
@pytest.mark.django_db(transaction=True)
def test_a_browser_follows_to_a_page_on_another_host(
    transactional_db: None, at: datetime, visit: Visit, live_server: Any, settings: Any, provider: Provider
) -> None:
    cache.clear()
    worlds.nuevo_leon(at)
    settings.ALLOWED_HOSTS = ["localhost", "127.0.0.1"]
    provider.discovered = {"authorization_endpoint": f"{provider.url}/authorize".replace("127.0.0.1", "localhost")}
    page = visit(f"{live_server.url}/cuenta/login/")
    page.click(f"form[action='{START}'] button")
    page.wait_for_url(lambda url: "/cuenta/" not in url)
    page.goto(f"{live_server.url}/mi-cuenta/")
    assert "enlace@nl.example" in page.inner_text("main")
    provider.is_down = True
    page.context.clear_cookies()
    page.goto(f"{live_server.url}/cuenta/login/")
    page.click(f"form[action='{START}'] button")
    assert axe(page) == []


def test_each_claim_of_a_token_must_hold_and_the_account_be_in_use(world: SimpleNamespace, provider: Provider) -> None:
    for claims in ({"iss": "otro"}, {"aud": "otra"}, {"azp": "otra"}, {"exp": None}, {"email_verified": "false"}):
        provider.claims = claims
        assert "_auth_user_id" not in enter(provider).session, claims
    provider.claims = {"exp": int(time.time()) - 30, "email_verified": None, "xms_edov": True}
    for is_active in (False, True):
        User.objects.update(is_active=is_active)
        assert ("_auth_user_id" in enter(provider).session) is SocialAccount.objects.exists() is is_active


def test_whoever_has_no_password_can_set_up_a_second_step(world: SimpleNamespace, provider: Provider) -> None:
    client = enter(provider)
    user = client.get("/mi-cuenta/").wsgi_request.user
    user.set_unusable_password()
    user.save()

    assert enter(provider).get("/cuenta/2fa/totp/activate/").status_code == 200
