"""Somebody who holds no office, and stands on a signature sheet with their account,…"""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client

from tequio.formalities.signing import policies
from tequio.formalities.tests import worlds_signing
from tequio.people.tests import worlds
from tequio.record.queries import entries_of

pytestmark = pytest.mark.django_db


def test_signs_their_line_and_nobody_else_does(client: Client, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    lines = [{"title": "Jurado", "account": one.user} for one in (world.citizen, world.liaison)]
    paper = worlds_signing.freeze(world, at, signatories=[*lines, {"title": "Sin cuenta"}])
    own, other, nobodys = paper.signatories.all()
    client.force_login(world.citizen.user)

    assert [client.get(paper.address("sign", number)).status_code for number in (1, 2, 3)] == [200, 403, 403]
    assert not policies.can_sign_line(worlds.STRANGER, nobodys)
    assert not policies.can_sign_line(world.coordination, own)
    assert worlds_signing.sign(own, world.citizen, at).is_signed
    assert worlds_signing.sign(other, world.liaison, at).is_signed
    assert not entries_of(paper.urn).filter(actor=world.liaison.handle).exists()
