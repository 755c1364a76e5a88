"""The demo's observatory has something of each kind."""

import json
from types import SimpleNamespace

import pytest

from tequio.kit.actor import SYSTEM
from tequio.observatory.country.queries.repeated import group_repeats
from tequio.observatory.country.queries.ties import resolve_ties
from tequio.observatory.demo import TELLERS
from tequio.observatory.models import ObservedPlace, ObservedSite
from tequio.observatory.vocab import SiteStanding
from tequio.people.tests import worlds
from tequio.plans.actions import load_reference


@pytest.mark.postgres
def test_the_demo_has_each_standing_and_speaks_of_no_real_government(site, at, pytestconfig):
    world = worlds.nuevo_leon(at)
    load_reference(actor=SYSTEM, at=at)
    place = world.jurisdiction
    for _day, _who, what, told in json.loads((pytestconfig.rootpath / "demo/observatory/mexico.json").read_bytes()):
        TELLERS[what](SimpleNamespace(jurisdiction=place), told, {"actor": world.coordination, "at": at})
    assert set(ObservedSite.objects.values_list("standing", flat=True)) == set(SiteStanding.values)
    assert {(one.level, one.area_key) for one in ObservedPlace.objects.filter(is_abroad=False)} == {
        ("municipality", ""),
        ("", ""),
    }
    assert [len(one) for one in group_repeats(place.pk)] == [4, 3]
    assert [one.by for one in resolve_ties(place.pk)] == ["urn"] * 4
