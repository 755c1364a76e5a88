"""A practice is seen in a dataset, whose page names the pledge (S10)."""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client

from tequio.agreements import actions
from tequio.agreements.tests import worlds
from tequio.catalogue.queries.citing import name_addresses, write_address
from tequio.catalogue.tests import worlds as catalogue
from tequio.people.tests import worlds as places

pytestmark = pytest.mark.django_db


@pytest.mark.slow
@pytest.mark.postgres
def test_a_dataset_is_linked_to_its_pledge_while_that_stands(client: Client, at: datetime) -> None:
    world = places.nuevo_leon(at)
    pledge, dataset = worlds.published(world, at), catalogue.published(world, at)
    client.force_login(world.liaison.user)
    sent = {"progress": "published", "dataset": write_address(dataset)}

    assert client.post(f"/nl/cartas-compromiso/{pledge.public_id}/practicas/1/", sent).status_code == 302

    link = f'{dataset.get_absolute_url()}" rel="noopener">{dataset.title}</a>'
    assert link in Client().get(pledge.get_absolute_url()).text
    assert pledge.get_absolute_url() in Client().get(dataset.get_absolute_url()).text
    actions.WORKFLOW.withdraw(item=pledge, reason="Se repite.", actor=world.coordination, at=at)
    assert pledge.get_absolute_url() not in Client().get(dataset.get_absolute_url()).text


def test_only_an_address_of_this_site_borrows_the_title_of_a_dataset(dataset) -> None:
    ours, theirs = write_address(dataset), f"https://otro.example{dataset.get_absolute_url()}"

    assert name_addresses(dataset.jurisdiction, [ours, theirs, ""]) == {ours: dataset.title}
