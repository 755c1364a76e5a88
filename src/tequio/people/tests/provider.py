"""An OpenID provider of ours on this machine: discovery, keys, signed tokens, UserInfo, and its page to enter.

    provider.claims = {"email": …}     what its next token says otherwise; None leaves a claim out
    provider.userinfo = {...}          what it answers to whoever brings the access token
    provider.discovered = {...}        what its discovery document says otherwise; "/broken" is an address that fails
    provider.is_down = True            from then on every address of it fails
    provider.keys, provider.header     the keys that it publishes, and the header of its next token

A pytest plugin. PYTEST_DONT_REWRITE: modules import from here as well as naming it.
"""

from __future__ import annotations

import base64
import json
import time
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from typing import Any
from urllib.parse import parse_qs, urlencode, urlsplit

import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric import rsa
from django.test import Client

START, BACK = "/cuenta/identidad/institucion/", "/cuenta/identidad/institucion/regreso/"


def new_key() -> rsa.RSAPrivateKey:
    """Make a key to sign with."""
    return rsa.generate_private_key(public_exponent=65537, key_size=2048)


def published(key: rsa.RSAPrivateKey, **more: Any) -> dict[str, Any]:
    """Write down the public half of a key as a provider publishes it (RFC 7517)."""
    numbers = key.public_key().public_numbers()

    def written(number: int) -> str:
        return base64.urlsafe_b64encode(number.to_bytes((number.bit_length() + 7) // 8, "big")).rstrip(b"=").decode()

    return {"kty": "RSA", "n": written(numbers.n), "e": written(numbers.e)} | more


class Provider:
    """Serves itself on a free port of this machine."""

    def __init__(self) -> None:
        self.signer = new_key()
        self.keys = [published(self.signer, kid="1", alg="RS256")]
        self.header: dict[str, Any] = {"kid": "1"}
        self.claims: dict[str, Any] = {}
        self.userinfo: dict[str, Any] = {}
        self.discovered: dict[str, Any] = {}
        self.nonce = ""
        self.is_down = False
        self.server = ThreadingHTTPServer(("127.0.0.1", 0), _make_handler(self))
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        Thread(target=self.server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()

    def discovery(self) -> dict[str, Any]:
        """Say where everything is."""
        ways = {"authorization_endpoint": "authorize", "token_endpoint": "token", "userinfo_endpoint": "userinfo"}
        here = {name: f"{self.url}/{way}" for name, way in ways.items()}
        told = {name: f"{self.url}/broken" if way == "/broken" else way for name, way in self.discovered.items()}
        return {"issuer": self.url, "jwks_uri": f"{self.url}/keys", **here} | told

    def token(self) -> str:
        """Sign who somebody is."""
        present = int(time.time())
        said = {
            "iss": self.url,
            "aud": "tequio",
            "sub": "42",
            "iat": present,
            "exp": present + 3600,
            "nonce": self.nonce,
            "email": "enlace@nl.example",
            "email_verified": True,
        }
        told = {name: value for name, value in (said | self.claims).items() if value is not None}
        key = self.signer and jwt.Key.load(self.signer, "RS256")
        return jwt.encode(told, key, algorithm="RS256", headers=self.header)

    def answer(self, way: str) -> Any:
        """Answer what is asked by GET."""
        if "openid-configuration" in way:
            return self.discovery()
        return {"keys": self.keys} if way == "/keys" else self.userinfo

    def close(self) -> None:
        """Serve nobody any more."""
        self.server.shutdown()
        self.server.server_close()


def _make_handler(provider: Provider) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            address = urlsplit(self.path)
            if address.path == "/authorize":  # whoever comes here is let in at once
                asked = {name: values[0] for name, values in parse_qs(address.query).items()}
                provider.nonce = asked["nonce"]
                self.send_response(302)
                self.send_header(
                    "Location", f"{asked['redirect_uri']}?{urlencode({'code': '1', 'state': asked['state']})}"
                )
                self.end_headers()
                return
            self._say(provider.answer(address.path))

        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["Content-Length"]))
            self._say({"access_token": "x", "token_type": "Bearer", "id_token": provider.token()})

        def _say(self, body: Any) -> None:
            data = json.dumps(body).encode()
            self.send_response(500 if provider.is_down or self.path == "/broken" else 200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(data)))
            self.end_headers()
            self.wfile.write(data)

        def log_message(self, *args: Any) -> None:
            """Say nothing."""

    return Handler


@pytest.fixture
def providers(settings: Any) -> Iterator[Callable[[], Provider]]:
    """Open a provider and configure it as that of this site, in the place of the one before."""
    opened: list[Provider] = []

    def open_provider() -> Provider:
        opened.append(Provider())
        app = {
            "provider_id": "institucion",
            "name": "Mi institución",
            "client_id": "tequio",
            "secret": "s",
            "settings": {"server_url": opened[-1].url, "oauth_pkce_enabled": True},
        }
        settings.SOCIALACCOUNT_PROVIDERS = {"openid_connect": {"APPS": [app]}}
        return opened[-1]

    yield open_provider
    for one in opened:
        one.close()


@pytest.fixture
def provider(providers: Callable[[], Provider]) -> Provider:
    """The provider of this site."""
    return providers()


def ask(client: Client) -> dict[str, str]:
    """Press the button of the institution, and return what the browser is sent there with."""
    gone = client.post(START)
    address = gone.headers["Refresh"].removeprefix("0; url=")
    return {name: values[0] for name, values in parse_qs(urlsplit(address).query).items()} | {"": address}


def come_back(provider: Provider, client: Client) -> Any:
    """Go to the provider, and return the page on which whatever it says leads back."""
    asked = ask(client)
    provider.nonce = asked["nonce"]
    return client.get(BACK, {"code": "1", "state": asked["state"]})


def enter(provider: Provider, client: Client | None = None) -> Client:
    """Go to the provider and come back with whatever it says."""
    client = client or Client()
    come_back(provider, client)
    return client


def is_in(client: Client) -> bool:
    """Tell whether somebody is in."""
    return client.get("/mi-cuenta/").status_code == 200
