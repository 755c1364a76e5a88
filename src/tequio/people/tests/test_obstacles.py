"""A page that could only refuse says why, and offers no button; the way to put a slip right is a link."""

from __future__ import annotations

from datetime import timedelta

from tequio.kit import clock
from tequio.people import actions
from tequio.people.models import Organisation, Tenure
from tequio.people.tests import standing


def test_the_only_coordination_is_not_offered_to_leave(world, client_of):
    client = client_of(world.coordination)
    own, liaison = (Tenure.objects.get(user=one.user).public_id for one in (world.coordination, world.liaison))

    for address in (f"/nl/personas/{own}/terminar/", "/mi-cuenta/borrar/"):
        shown = client.get(address).text
        assert "Todavía no se puede" in shown
        assert 'class="btn danger"' not in shown
    assert 'class="btn danger"' in client.get(f"/nl/personas/{liaison}/terminar/").text


def test_a_public_ally_is_not_offered_to_be_removed(world, by, client_of):
    ally = actions.keep_ally(institution=world.institutions.culture, shares="Padrones", interest="high", **by)
    client, address = client_of(world.coordination), f"/nl/aliados/{ally.public_id}/quitar/"
    assert 'class="btn danger"' in client.get(address).text

    actions.publish_ally(ally=ally, is_public=True, **by)

    assert 'class="btn danger"' not in client.get(address).text


def test_an_organisation_published_by_mistake_is_removed_from_its_page(world, at, client_of):
    standing._add_organisations(world, at)
    published, client = Organisation.objects.get(state="published"), client_of(world.coordination)
    deciding = f"/nl/organizaciones/{published.public_id}/decidir/"
    assert deciding in client.get(published.get_absolute_url()).text
    assert deciding not in client_of(None).get(published.get_absolute_url()).text

    shown = client.get(deciding).text

    assert 'name="decision"' not in shown
    assert f"/nl/organizaciones/{published.public_id}/quitar/" in shown


def test_a_consent_that_ended_is_not_offered_to_be_opened(world, at, client_of):
    standing._add_leader(world, at)
    client, address = client_of(world.coordination), f"/nl/lideres-vecinales/{world.leader.public_id}/"
    assert 'name="purpose"' in client.get(address).text

    world.leader.expires_on = clock.now().date() - timedelta(days=2)
    world.leader.save()

    assert 'name="purpose"' not in client.get(address).text
