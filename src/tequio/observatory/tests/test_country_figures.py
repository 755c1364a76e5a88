"""Figures and filters of the country take in what this observatory counts, and nothing else."""

from __future__ import annotations

from datetime import timedelta
from types import SimpleNamespace

import pytest

from tequio.observatory.country import lists, tally
from tequio.observatory.country.queries import commitments, counting, places, repeated, scope, ties
from tequio.observatory.country.tasks import count_observatories
from tequio.observatory.country.vocab import Origin
from tequio.observatory.tests.test_country import add_place, country, promise, world
from tequio.people.models import Jurisdiction
from tequio.people.tests.rows import assert_has, put

__all__ = ["country", "world"]


@pytest.fixture
def here(country):
    """The key of the observer, beside a place that is not counted and one that somebody else observes."""
    other = SimpleNamespace(jurisdiction=Jurisdiction.objects.create(slug="otra", name="Otra"), at=country.at)
    for place in (add_place(other, "Ajena", "slow", state_key="11"), add_place(country, "Oculta", is_counted=False)):
        for plan in "ab":
            promise(place, "Trenes puntuales", "failed", plan=plan, key="tren")
        place.ties.create(title="Metro", relation="replicates")
    return country.jurisdiction.pk


def test_each_filter_keeps_its_own_the_most_delayed_first(country, here):
    words = {one.pk: one.title.split()[0] for one in commitments.told_commitments()}
    for asked, expected in (
        ({"origen": "sitios"}, "Obras Agua Árboles Presupuesto"),
        ({"origen": "historia"}, "Presupuesto"),
        ({"estado": "00"}, "Agua"),
        ({"estado": "14", "resultado": "owed"}, "Obras"),
        ({"municipio": "14120", "resultado": "done"}, "Árboles Presupuesto Presupuesto"),
        ({"municipio": "14039"}, ""),
        ({"resultado": "failed"}, "Open"),
        ({"retraso": "mes"}, "Agua"),
        ({"retraso": "semestre"}, "Obras"),
        ({"origen": "sitios", "comprobado": "no"}, "Obras"),
        ({"ods": "16", "tema": "-"}, "Árboles"),
        ({"text": "arboles zapopan"}, "Árboles"),
        ({"lugar": country.silent.public_id}, "Agua"),
    ):
        assert " ".join(words[key] for key in commitments.find_commitment_keys(here, asked)) == expected, asked


def test_each_commitment_adds_to_its_own_sums(country, here):
    tallies = counting.count_origins(here)
    assert [sum(tallies[one]["all"]) for one in Origin] == [4, 1, 1, 1]
    assert_has(tallies["sitios"], all=[1, 1, 0, 0, 2, 0, 0], place_count=2, unproven=1, has_more_areas=False)
    assert tallies["sitios14"]["municipalities"] == {"14120": [1, 1, 0, 0, 1, 0, 0]}
    whole = scope.Scope(country.jurisdiction, Origin.SITES, "", tallies)
    assert_has(whole.all, total=4, kept=2, owed=2, dye="some-late", is_unknown=False)
    assert (whole.unread, whole.states["14"].dye) == (31, "most-kept")
    assert [[one.total for one in sums] for sums in (whole.goals, whole.delays)] == [[1, 2, 2], [1, 1]]
    assert [standing for standing, _sites in scope.list_troubles(here)] == ["silent"]
    assert "Pozos mudos" in [one.name for one in whole.areas]
    put(country.silent, is_counted=False)
    assert "Pozos mudos" not in [one.name for one in whole.areas]
    assert whole.sum_places(tallies["sitios00"]["places"]) == []
    assert [scope.Sum("", [kept, 0, 1, 1, 0, 0, 1], "").dye for kept in (0, 1)] == ["unjudged", "none-late"]
    add_place(country, "Colima", level="state", state_key="06")
    assert [(one.key, one.is_read, one.places) for one in places.list_seats(here) if one.places] == [
        ("06", True, 1),
        ("14", False, 1),
    ]


def test_a_large_tally_says_of_when_it_is_until_its_job_has_run(country, here, at, monkeypatch):
    def read(few):
        monkeypatch.setattr(tally, "FEW", few)
        found = tally.read_tallies(here, ["sitios"], at)
        return sum(found.figures["sitios"]["all"]), found.as_of

    assert read(1) == (4, None)
    tally.renew_tally(here, at + timedelta(days=1))
    promise(country.silent, "La décima", "open")
    assert (read(9), read(10)) == ((4, at), (5, None))
    count_observatories.call()
    assert read(1) == (5, None)


def test_repeats_and_ties_are_those_that_still_hold_here(country, here):
    rows = [promise(country.silent, "Agua medida", "failed", year=year) for year in (2016, 2020)]
    (group,) = repeated.group_repeats(here)
    assert repeated.read_repeats([group]) == [repeated.Repeat([*reversed(rows), country.late], 3)]
    assert repeated.read_repeats([group[:1]]) == []
    put(rows[0], fate="kept")
    assert repeated.read_repeats([group]) == []
    told = [
        SimpleNamespace(fate="failed", source=year, source_url="", place_id=1, plan="", year=year)
        for year in (2016, 2018, 2019)
    ]
    assert [repeated.count_times(told[:count]) for count in (2, 3)] == [1, 2]
    for relation in ("complements", "other"):
        country.silent.ties.create(title="Pozos", relation=relation, target_name="Gasto abierto")
    assert ties.count_ties(here) == {"replicates": 0, "complements": 1}
    assert not lists.TIES.find(country.jurisdiction, relacion="replicates")
    promise(add_place(country, "Lejos", level="country", is_abroad=True), "Gasto abierto", "kept")
    for standing in ("", "sound"):  # that of a site goes before that of a workbook
        meant = promise(add_place(country, "México", standing, level="country"), "Gasto abierto", "kept")
        assert [one.target for one in ties.resolve_ties(here)] == [meant]
