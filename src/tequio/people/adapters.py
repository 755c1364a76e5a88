"""How allauth speaks to us."""

from __future__ import annotations

import logging
from collections.abc import Iterator
from contextlib import suppress
from datetime import timedelta
from hashlib import sha256
from typing import Any

import jwt
from allauth.account.adapter import DefaultAccountAdapter
from allauth.account.authentication import get_authentication_records
from allauth.account.internal.flows.reauthentication import reauthenticate_by_password
from allauth.core.internal import ratelimit
from allauth.mfa.adapter import DefaultMFAAdapter
from allauth.socialaccount.adapter import DefaultSocialAccountAdapter, get_adapter
from allauth.socialaccount.providers.oauth2.client import OAuth2Client, OAuth2Error
from allauth.socialaccount.providers.openid_connect.views import OpenIDConnectOAuth2Adapter
from django.conf import settings
from django.contrib import messages
from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.utils.crypto import constant_time_compare, salted_hmac
from django.utils.translation import gettext as _
from requests import RequestException

from tequio.jobs.actions import queue_letter
from tequio.jobs.queries import suspended_since
from tequio.kit.clock import now
from tequio.people import queries, sealing
from tequio.web import rate
from tequio.web.letters import frame_letter

# Signatures that only the provider can make: with a shared secret, whoever reads ours could sign too.
_SIGNATURES = ("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA")
_SKEW = timedelta(minutes=2)  # how far a provider's clock may be from ours
log = logging.getLogger("tequio.people")


class AccountAdapter(DefaultAccountAdapter):  # type: ignore[misc]
    """Allauth's adapter with our rules: whoever wants an account opens it; its mails look like all of ours."""

    def validation_error(self, code: str, *args: Any) -> ValidationError:
        """Say of too many tries how long to wait: as long as the longest limit of tries that failed."""
        if code != "too_many_login_attempts":
            error: ValidationError = super().validation_error(code, *args)
            return error
        rates = ratelimit.get_rates(app="allauth.account", action="login_failed")
        wait = rate.describe_wait(max(one.duration for one in rates))
        return ValidationError(
            _("There were too many tries. %(wait)s Your account is not blocked.") % {"wait": wait}, code
        )

    def is_open_for_signup(self, request: HttpRequest) -> bool:
        """Let everybody open an account: citizens follow and take part with it."""
        return True

    def format_email_subject(self, subject: str) -> str:
        """Leave the subject as it is: the frame names the site."""
        return subject

    def send_mail(self, template_prefix: str, email: str, context: dict[str, Any]) -> None:
        """Put allauth's words in the frame of our mails, and the mail in line: a page never waits for a mail server.

        Its links lead to the address where the reader is, and work for three days.
        """
        here = self.request.build_absolute_uri("/").rstrip("/")
        plain = self.render_mail(template_prefix, email, {"request": self.request, "email": email, **context})
        letter = frame_letter(to=email, subject=plain.subject, text=plain.body, base_url=here)
        queue_letter(letter, is_asked=True, until=now() + timedelta(seconds=settings.PASSWORD_RESET_TIMEOUT))

    def get_reauthentication_methods(self, user: Any) -> Any:
        """Look them up once in a request: each kind of second step costs a query."""
        known = self.request.__dict__.setdefault("reauthentication_methods", {})
        if user.pk not in known:
            known[user.pk] = super().get_reauthentication_methods(user)
        return known[user.pk]

    def is_reauthentication_required(self, **about: Any) -> bool:
        """Ask nothing of whoever enters only through their institution: they could never set up a second step."""
        can_answer = self.get_reauthentication_methods(self.request.user)
        return bool(can_answer and super().is_reauthentication_required(**about))

    def post_login(self, request: HttpRequest, user: AbstractBaseUser, **more: Any) -> HttpResponse:
        """Tell whoever enters that the mails to them do not arrive.

        Nobody is asked again for a password that they typed or chose just now, if it is all that opens their account.
        """
        if {one["method"] for one in get_authentication_records(request, user)} <= {"password"}:
            reauthenticate_by_password(request)
        if suspended_since([user.get_username()]):
            messages.warning(request, _("Our emails are not reaching you. “My account” says what to do."))
        response: HttpResponse = super().post_login(request, user, **more)
        return response


class MFAAdapter(DefaultMFAAdapter):  # type: ignore[misc]
    """Second steps whose secrets are sealed in the database with a key that stands outside it."""

    def encrypt(self, text: str) -> str:
        """Seal a secret."""
        return sealing.seal(text)

    def decrypt(self, encrypted_text: str) -> str:
        """Open a sealed secret; one from before they were sealed is returned as it is."""
        return sealing.unseal(encrypted_text)


class SocialAdapter(DefaultSocialAccountAdapter):  # type: ignore[misc]
    """Entering with an institution's own identity: only into an account that exists, by an address both have proven."""

    def is_open_for_signup(self, request: HttpRequest, sociallogin: Any) -> bool:
        """Open no account from outside: whoever has none is invited first."""
        return False

    def authenticate_by_email(self, sociallogin: Any) -> tuple[AbstractBaseUser, str] | None:
        """Find whose account an identity opens that comes for the first time, by an address that it proves."""
        told = sociallogin.account.extra_data["id_token"]
        proven = next((one.email for one in sociallogin.email_addresses if one.verified is True), None)
        user = proven and queries.account_of_identity(told, email=proven)
        # By its own address, which is proven: for another, allauth would take its password away.
        return (user, user.email) if user and user.is_active else None

    def on_authentication_error(self, request: HttpRequest, provider: Any, **told: Any) -> None:
        """Tell whoever runs the server why somebody could not enter: the page tells that person only what to do."""
        log.warning(
            "nobody entered with %s: %s", provider, told.get("exception") or request.GET.get("error", "no state")
        )

    def get_provider(self, request: HttpRequest, provider: str, client_id: str | None = None) -> Any:
        """Return the provider, told to check what allauth leaves unchecked."""
        found = super().get_provider(request, provider, client_id)
        found.oauth2_adapter_class = StrictAdapter
        return found


class NonceClient(OAuth2Client):  # type: ignore[misc]
    """Asks with a nonce, so that an answer to somebody else's question is not taken for ours."""

    def get_redirect_url(self, authorization_url: str, scope: list[str], extra_params: dict[str, str]) -> str:
        """Add the nonce of this state."""
        params = extra_params | {"nonce": nonce_of(self.state)}
        return str(super().get_redirect_url(authorization_url, scope, params))


class StrictAdapter(OpenIDConnectOAuth2Adapter):  # type: ignore[misc]
    """Takes an identity only from a signed token: signature, issuer, audience, time and nonce (OIDC Core 3.1.3.7)."""

    client_class = NonceClient

    def complete_login(self, request: HttpRequest, app: Any, token: Any, **kwargs: Any) -> Any:
        """Check the token and keep of it only who it is, by whose word, and which address."""
        said = self._read_token(str(kwargs["response"].get("id_token")), audience=app.client_id)
        if not constant_time_compare(str(said.get("nonce", "")), nonce_of(request.GET.get("state", ""))):
            raise OAuth2Error("wrong nonce")
        if said.get("azp", app.client_id) != app.client_id:
            raise OAuth2Error("wrong authorized party")
        issuer, subject = str(self.openid_config["issuer"]), str(said["sub"])
        kept = {"iss": issuer, "aud": app.client_id, "sub": subject, **self._find_address(said, token.token)}
        # One issuer's subject says nothing of another's (OIDC Core 5.7): an account is bound to both.
        bound = kept | {"sub": sha256(f"{issuer} {subject}".encode()).hexdigest()}
        login = self.get_provider().sociallogin_from_response(request, {"id_token": bound})
        login.account.extra_data = {"id_token": kept}
        return login

    def _read_token(self, credential: str, *, audience: str) -> dict[str, Any]:
        """Return what a token says, if a key of the provider signed it for us, and now."""
        issuer = self.openid_config["issuer"]
        try:
            header = jwt.get_unverified_header(credential)
            for key in self._find_keys(header):
                try:
                    return jwt.decode(
                        credential,
                        key,
                        algorithms=[header["alg"]],
                        audience=audience,
                        issuer=[issuer, issuer.removeprefix("https://")],  # Google's may lack the scheme
                        leeway=_SKEW,
                        options={"require": ["exp", "sub"]},
                    )
                except jwt.InvalidSignatureError:
                    continue
        except jwt.PyJWTError as wrong:
            raise OAuth2Error(f"the id_token does not hold: {wrong}") from wrong
        raise OAuth2Error("no key of the provider signed the id_token")

    def _find_keys(self, header: dict[str, Any]) -> Iterator[jwt.PyJWK]:
        """Yield the provider's keys that may have signed: the one that the token names, or all of the right kind."""
        signature = header["alg"]
        if signature not in _SIGNATURES:
            raise OAuth2Error(f"the id_token is signed with {signature}")
        for one in self._fetch(self.openid_config["jwks_uri"])["keys"]:
            is_named = header.get("kid") in (None, one.get("kid"))
            if is_named and one.get("use", "sig") == "sig" and one.get("alg", signature) == signature:
                with suppress(jwt.PyJWTError):  # a key of another kind
                    yield jwt.PyJWK(one, signature)

    def _find_address(self, said: dict[str, Any], access_token: str) -> dict[str, Any]:
        """Return the address and whether the provider proved it: from the token, or else from UserInfo."""
        if not said.get("email") or _find_proof(said) is None:
            try:
                more = self._fetch(self.openid_config["userinfo_endpoint"], access_token)
                said = more if more["email"] and more["sub"] == said["sub"] else said
            except (RequestException, LookupError, TypeError) as odd:  # whoever is known enters without an address
                log.info("the provider's UserInfo tells no address: %r", odd)
        email = said.get("email")
        is_proven = str(_find_proof(said)).lower() in ("true", "1")
        return {"email": email if isinstance(email, str) else None, "email_verified": is_proven}

    def _fetch(self, address: str, access_token: str = "") -> Any:
        headers = {"Authorization": f"Bearer {access_token}"} if access_token else {}
        with get_adapter().get_requests_session() as session:
            answer = session.get(address, headers=headers)
            answer.raise_for_status()
            return answer.json()


def _find_proof(said: dict[str, Any]) -> Any:
    """Return what is said of whether an address is proven (OIDC Core 5.1); Entra ID says it of the address's domain."""
    return said.get("email_verified", said.get("xms_edov"))


def nonce_of(state: str | None) -> str:
    """Return the nonce that belongs to a state: the session keeps the state, and nobody else can derive this."""
    return salted_hmac("tequio.oidc.nonce", state or "", algorithm="sha256").hexdigest()


def display(user: AbstractBaseUser) -> str:
    """Say who an account is in its own mails and pages: its address (settings.ACCOUNT_USER_DISPLAY names this)."""
    return str(user.get_username())
