"""What is kept of an account: its identities, its second steps, and for how long."""

from datetime import timedelta
from functools import partial
from unittest.mock import Mock

from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount

from tequio.jobs.actions import send_mail
from tequio.jobs.queries import Row
from tequio.kit.actor import SYSTEM
from tequio.people import actions, queries, sealing
from tequio.people.models import Invitation, User
from tequio.people.tests import worlds
from tequio.people.tests.facts import traced
from tequio.people.tests.rows import clone, day, put, reread
from tequio.people.vocab import Seal
from tequio.record import queries as record
from tests.refusals import denied

TOLD = {"iss": "https://example.org", "aud": "tequio", "sub": "42", "email": "antes@example.org"}


def link(user, uid, **more):
    return SocialAccount.objects.create(
        user=user, provider="institucion", uid=uid, extra_data={"id_token": TOLD | more}
    )


def test_an_address_opens_no_account_that_the_same_provider_bound_to_another_subject(world, at):
    user, earlier = world.liaison.user, link(world.citizen.user, "42").user
    find = partial(queries.account_of_identity, email=user.email.upper())
    assert [find(TOLD | {"sub": sub}, email=TOLD["email"].upper()) for sub in ("42", "43")] == [earlier, None]
    assert find(TOLD) == user
    link(user, "bound", sub="7")
    assert [find(TOLD | more) for more in ({}, {"iss": "otro"}, {"aud": "otra"})] == [None, user, user]
    assert actions.export_account(user=user, actor=world.liaison, at=at)["identities"] == [
        {"iss": TOLD["iss"], "sub": "7", "email": TOLD["email"]}
    ]
    with denied("not your account"):
        actions.release_identity(user=user, actor=world.coordination, at=at)
    actions.release_identity(user=user, actor=world.liaison, at=at)
    assert SocialAccount.objects.get().user == earlier


def test_export_and_deletion_reach_past_offices_and_own_invitations_and_mails(world, by, at, monkeypatch):
    user = world.liaison.user
    put(user.tenures.get(), ends_on=day(9), cut_on=day(1), cut_reason="Se fue.")
    own = actions.invite(institution=world.institutions.monitoring, role="liaison", email=user.email, **by)
    anothers, data = clone(own, email="otra@example.org"), queries.account_data(user)
    assert [data["offices"][0][one] for one in ("starts_on", "ends_on", "cut_on", "cut_reason")] == [
        "2023-06-12",
        "2023-06-21",
        "2023-06-13",
        "Se fue.",
    ]
    assert data["invitations"] == [{"office": own.office.title, "invited_at": at.isoformat()}]
    assert (data["joined_at"], data["last_login_at"], data["second_factor"]) == (at.isoformat(), None, False)
    monkeypatch.setattr(queries.leavers, "_fillers", [leave := Mock()])
    for to in (user.email, anothers.email):
        send_mail.enqueue(to=to, subject="Hola", text="Hola")
    actions.delete_account(user=user, actor=world.liaison, at=at)
    assert (Invitation.objects.get(), leave.call_count) == (anothers, 1)
    assert [one.args_kwargs["kwargs"]["to"] for one in Row.objects.all()] == [anothers.email]


def test_only_what_nobody_took_up_for_over_ninety_days_is_swept(world, by, at):
    sent = put(
        actions.invite(institution=world.institutions.culture, role="liaison", email="a@example.org", **by),
        expires_at=at,
    )
    gone = [sent, clone(sent), world.citizen.user]
    stay = [
        clone(sent, accepted_at=at),
        clone(sent, withdrawn_at=at),
        world.liaison.user,
        put(worlds.account("b@example.org", at), last_login=at),
    ]
    EmailAddress.objects.update(verified=False)
    assert [actions.sweep_accounts(actor=SYSTEM, at=at + timedelta(90, more)) for more in (0, 1)] == [0, 3]
    assert list(filter(reread, gone + stay)) == stay
    assert traced(record.urn("site", "nl"), "people.accounts-swept", "invitations", "accounts") == [(2, 1)]


def test_whoever_proves_an_address_gets_its_account_without_the_other_addresses(world, at):
    user = User.objects.create_user("nueva@example.org")
    EmailAddress.objects.create(user=user, email="ajena@example.org")
    actions.open_invited_account(email=user.email.upper(), password="tres nubes lentas", actor=SYSTEM, at=at)
    assert list(user.emailaddress_set.values_list("email", "verified")) == [(user.email, True)]
    assert reread(user).check_password("tres nubes lentas")


def test_a_passkey_is_a_second_step_and_recovery_codes_are_none(world):
    for kind, counts in (("recovery_codes", False), ("webauthn", True)):
        Authenticator.objects.create(user=world.liaison.user, type=kind, data={})
        assert queries.has_second_factor(world.liaison.user) is counts
    assert len(queries.second_steps_by_seal()[Seal.PRESENT]) == 2


def test_every_secret_of_a_list_is_sealed_anew(settings):
    old = sealing.seal("uno")
    settings.SECRET_KEY, settings.SECRET_KEY_FALLBACKS = "una clave nueva", [settings.SECRET_KEY]
    data = {"codes": [old, sealing.seal("dos")], "name": "llano"}
    assert sealing.find_seal(data) == Seal.OLD
    renewed, settings.SECRET_KEY_FALLBACKS = sealing.renew(data), []
    assert (sealing.find_seal(data), sealing.find_seal(renewed), renewed["name"]) == (Seal.LOST, Seal.PRESENT, "llano")
