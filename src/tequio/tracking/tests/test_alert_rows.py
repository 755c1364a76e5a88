"""Whoever reads the alerts of a plan meets each milestone once."""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client
from django.urls import reverse

from tequio.tracking.tests import worlds

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def test_its_row_has_all_its_alerts_and_the_file_one_row_for_each(client: Client, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    leaf = worlds.milestone(world.lab, "Reglas")
    url = reverse("tracking:alerts", args=["nl", world.plan.public_id, world.plan.slug])
    worlds.report(leaf, "stuck", world.liaison, at, note="Sin datos.")

    row = client.get(url + "?alert=stuck").text.partition("<tbody>")[2].partition("</tr>")[0]

    assert row.count("<li>") > 1
    assert client.get(url).text.count(leaf.get_absolute_url()) == 1
    assert client.get(url + "?formato=csv").text.count(leaf.title) == row.count("<li>")
