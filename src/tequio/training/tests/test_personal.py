"""The register erases an invitation and a certificate, each without the other."""

from __future__ import annotations

from datetime import datetime

import pytest

from tequio.gatherings.tests.worlds_forum import offer
from tequio.training.certificates import actions as certificates
from tequio.training.certificates.models import Certificate
from tequio.training.invitations import actions as invitations
from tequio.training.invitations.queries import Mapped
from tequio.training.tests import worlds
from tequio.training.tests.worlds_classroom import classroom
from tests.dumping import dump_database
from tests.erasing import erase_items

pytestmark = [pytest.mark.postgres, pytest.mark.django_db]


def test_an_invitee_is_only_counted(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    seating = offer(world, worlds.announced(world, at, 5).gathering, at)
    people = [
        Mapped(email=f"{name}@example.org", name=name, institution=f"Casa {name}") for name in ("zenaida", "otro")
    ]
    invitations.map_people(seating=seating, people=people, actor=world.coordination, at=at)

    assert erase_items("workshop-invitations", "zenaida@example.org", at) == [seating.gathering.title]

    assert list(seating.invitees.values_list("name", flat=True)) == ["", "otro"]
    assert "zenaida" not in dump_database()


def test_a_certificate_loses_its_name_and_its_code(at: datetime) -> None:
    world = classroom(at)
    own, *others = certificates.issue_certificates(workshop=world.classroom, **world.by)
    address = world.pupils[0].email

    assert erase_items("certificates", address, at) == [world.classroom.gathering.title]

    assert Certificate.objects.exclude(name="").count() == len(others)
    erase_items("registrations", address, at)
    left = dump_database()
    assert [one for one in (own.code, own.name, own.plain_name, address) if one in left] == []
