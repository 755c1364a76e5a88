"""The map of outreach…"""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from tequio.gatherings.models import Gathering
from tequio.gatherings.tests import worlds as gatherings
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.outreach.campaigns.imports import read_copies
from tequio.outreach.campaigns.models import Campaign, Handout
from tequio.outreach.coverage.models import Outing
from tequio.outreach.coverage.queries import count_coverage, locate_gathering
from tequio.outreach.models import take_area
from tequio.outreach.tests.worlds import browse
from tequio.outreach.tests.worlds_campaigns import draft, published
from tequio.people.models import Jurisdiction
from tequio.people.tests import worlds as people
from tequio.tables.mexico.areas import COUNTRY, read_territory
from tequio.tables.mexico.inegi import BY_KEY

AT = datetime(2024, 2, 28, 17, tzinfo=UTC)


def test_knows_every_municipality_of_every_state_by_name_and_key() -> None:
    states = [read_territory(key) for key in BY_KEY]
    areas = [one for state in states for one in state.areas]

    assert (len(areas), sum(bool(one.outline) for one in areas)) == (2478, 2465)
    for land in (read_territory(COUNTRY), *states):
        assert all(land.find_area(one.name.upper()) == land.find_area(one.key) == one for one in land.areas)


@pytest.mark.postgres
def test_shows_where_it_is_known_to_have_reached(db: None) -> None:
    world = people.nuevo_leon(AT)
    world.campaign = published(world, Campaign, AT)
    told = ({}, {}, {"region": "apodaca"}, {"region": "Mina", "presence": "remote", "url": "https://a.example"})
    met = [gatherings.report(gatherings.session(world, AT, **one), world, AT) for one in told]
    gatherings.session(world, AT, region="China")
    published(world, Outing, AT, gathering=met[0])
    published(world, Outing, AT, area="Iturbide", on=AT.date() + timedelta(1))
    draft(world, Outing, AT, area="Rayones")
    published(world, Handout, AT, rows=read_copies("Escuelas; GRAL. TERAN; 20\nOtras; 7"))

    with CaptureQueriesContext(connection) as asked:
        found = count_coverage(world.jurisdiction, AT.date())

    assert len(asked) == 3
    assert found.sums == {"events": 2, "material": 1, "nobody": 48, "reached": 3, "held": 3, "copies": 27}
    assert (list(found.nowhere.events.values()), found.nowhere.copies) == ([met[1]], 7)
    with clock.frozen(AT):
        page = browse(world.coordination).get("/nl/cobertura/").text
        front = browse().get("/nl/difusion/").text
        assert "De 1 evento no se registró en qué zona fue." in front
        assert "Ha llegado al menos a 3 de los 51 municipios." in front
        assert "De 7 ejemplares no se registró en qué municipio se entregaron." in front
        table = browse().get("/nl/cobertura.csv?reach=material").text
    assert page.partition("<figcaption")[0].count('<path class="nobody"') == 48
    assert f"/agregar/?gathering={met[1].pk}&amp;" in page
    assert table.splitlines()[1:] == ["General Terán,19022,material,0,20,1,7"]
    with clock.frozen(AT + timedelta(100)):
        assert "No hay registro de a qué municipios llegó." in browse().get("/nl/cobertura/?days=90").text


def test_blames_no_area_for_events_whose_place_nobody_noted(db: None) -> None:
    world = people.nuevo_leon(AT)
    for _ in range(3):
        gatherings.report(gatherings.session(world, AT), world, AT)

    with clock.frozen(AT):
        page, told = browse().get("/nl/cobertura/").text, browse().get("/nl/cobertura.json").text

    assert "No hay registro de a qué municipios llegó." in page
    assert "De 3 eventos no se registró en qué zona fueron." in page
    assert "Sin visita registrada: <strong>51</strong>" in page
    assert not any(one in page + told for one in ("Nadie ha ido", "Nobody has gone", " 0 de los", "incomplete"))
    assert told.count('"unplaced_events": 3') == 51


@pytest.mark.parametrize(
    ("venue", "area"),
    [
        ("Teatro, Celaya", "Celaya"),
        ("Foro, León, Gto.", "León"),
        ("León, Guanajuato", "León"),
        ("Guanajuato", "Guanajuato"),
        ("Teatro, Guanajuato", ""),
        ("Calle Abasolo 12", ""),
    ],
)
def test_takes_no_street_and_no_state_for_a_municipality(venue: str, area: str) -> None:
    assert locate_gathering(Gathering(venue=venue), read_territory("11")) == area


def test_offers_the_whole_name_for_a_part_of_it() -> None:
    with pytest.raises(Refused) as refused:
        take_area(Jurisdiction(name="Nuevo León", level="state"), "San Pedro", "area")

    assert "San Pedro Garza García" in str(refused.value.reason)


@pytest.mark.slow
def test_is_of_states_in_the_country(db: None) -> None:
    published(people.mexico(AT), Outing, AT, area="Edomex")

    assert "a 1 de las 32 entidades" in browse().get("/mexico/difusion/").text


@pytest.mark.slow
def test_is_a_table_of_neighbourhoods_in_a_municipality(db: None) -> None:
    world = people.place(AT, slug="puebla", name="Puebla", level="municipality", time_zone="America/Mexico_City")
    for area in ("La Paz", "la paz"):
        published(world, Outing, AT, area=area)

    assert [len(one.events) for one in count_coverage(world.jurisdiction, AT.date()).rows] == [2]


@pytest.mark.postgres
@pytest.mark.parametrize("kind", [Outing, Handout])
def test_publishes_no_visit_and_no_copies_before_their_day(db: None, kind: type[Outing | Handout]) -> None:
    world = people.nuevo_leon(AT)
    world.campaign = published(world, Campaign, AT)

    with clock.frozen(AT):
        assert published(world, kind, AT).is_public
        with pytest.raises(Refused):
            published(world, kind, AT, on=AT.date() + timedelta(1))

    assert kind.objects.get(on__gt=AT.date()).state == "draft"
