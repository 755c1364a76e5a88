"""A population reads alike in its list and in the record."""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client

from tequio.people import actions
from tequio.people.tests import worlds


@pytest.mark.django_db
def test_a_total_has_its_commas_and_its_parts_do_not_claim_to_be_all(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    told = {"name": "Habitantes", "source": "Censo de 2020", "counts": {"sex": {"women": 2_000_000}}}
    actions.publish_population(
        jurisdiction=world.jurisdiction, total=5_784_442, actor=world.coordination, at=at, **told
    )

    assert "5,784,442 personas" in Client().get("/registro/").text
    assert "pueden no sumar el total" in Client().get("/nl/poblaciones/").text
