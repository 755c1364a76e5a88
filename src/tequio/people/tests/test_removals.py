"""A network, an approach or a population that was entered by mistake…"""

from __future__ import annotations

import pytest
from django.core.cache import cache

from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people import actions
from tequio.people.models import AgentNetwork, Approach, Population
from tequio.people.tests import worlds
from tequio.people.tests.facts import stated
from tequio.record import keeper
from tequio.replay.monitor import Asked, watch

CENSUS = {"source": "Censo", "total": 1000, "counts": {}}
VISIT = {"role": "Enlace", "state": "Colima", "name": "Colectivo", "result": "declined"}


def test_is_removed_from_its_page_which_says_so(world, here, by, client_of):
    network, other = (actions.publish_network(name=name, strategy="Invitar.", **here) for name in ("Red", "Otra"))
    kept, twice = (actions.note_approach(network=network, **VISIT, **by) for _each in range(2))
    client, page = client_of(world.coordination), network.get_absolute_url()
    address = f"{page}acercamientos/{twice.public_id}/quitar/"
    assert address in client.get(page).text
    assert client.post(address).status_code == 422

    assert client.post(address, {"slip": "twice"}).url == page

    assert list(Approach.objects.all()) == [kept]
    assert stated("people.approach-removed", "approach", "result", "slip") == [(twice.urn, "declined", "twice")]
    assert "se quitaron: 1" in client_of(None).get(page).text
    assert "se quitaron" not in client_of(None).get(other.get_absolute_url()).text
    assert "Motivo: Se capturó dos veces" in client_of(None).get("/registro/?tipo=people.approach-removed").text


def test_stays_while_something_names_it(world, here, by, client_of):
    network = actions.publish_network(name="Red", strategy="Invitar.", **here)
    approach = actions.note_approach(network=network, **VISIT, **by)
    client, address = client_of(world.coordination), f"{network.get_absolute_url()}quitar/"
    assert address not in client.get(network.get_absolute_url()).text
    assert 'name="slip"' not in client.get(address).text
    with pytest.raises(Refused, match="Colectivo"):
        actions.remove_network(network=network, slip="twice", **by)
    with pytest.raises(Denied):
        actions.remove_approach(approach=approach, slip="twice", **by | {"actor": world.liaison})
    with pytest.raises(Refused):
        actions.remove_approach(approach=approach, slip="", **by)

    actions.remove_approach(approach=approach, slip="untrue", **by)

    assert address in client.get(network.get_absolute_url()).text
    client.post(address, {"slip": "misplaced"})
    assert not AgentNetwork.objects.exists()
    assert stated("people.network-removed", "title", "slip") == [("Red", "misplaced")]


def test_says_which_figures_take_its_place(world, here, client_of):
    first, second = (actions.publish_population(name=name, **CENSUS, **here) for name in ("Prueba", "Habitantes"))
    client, address = client_of(world.coordination), "/nl/poblaciones/{}/quitar/".format
    assert "se compararán con «Habitantes»" in client.get(address(first.public_id)).text
    assert "se compararán" not in client.get(address(second.public_id)).text

    client.post(address(first.public_id), {"slip": "untrue"})

    assert list(Population.objects.all()) == [second]


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_gives_the_monitor_no_ground_unless_it_goes_unsaid(live_server, settings, tmp_path, at):
    def look(state):
        cache.clear()
        asked = Asked(pages=0, files=0, per_minute=1_000_000, rest=lambda _seconds: None)
        found = watch(live_server.url, tmp_path / state, asked, edition="", now=clock.now).findings
        return " ".join(str(one.values) for one in found if one.verdict == "SAYS OTHERWISE")

    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    with clock.frozen(at):
        world = worlds.nuevo_leon(at)
        by, place = {"actor": world.coordination, "at": at}, world.jurisdiction
        network, kept = (actions.publish_network(jurisdiction=place, name=one, strategy="Ir.", **by) for one in "AB")
        actions.remove_approach(approach=actions.note_approach(network=network, **VISIT, **by), slip="twice", **by)
        actions.remove_network(network=network, slip="twice", **by)
        population = actions.publish_population(jurisdiction=place, name="Prueba", **CENSUS, **by)
        actions.remove_population(population=population, slip="untrue", **by)
        keeper.settle(at=at)
        assert look("honest") == ""

        kept.delete()

        assert kept.public_id in look("changed")
