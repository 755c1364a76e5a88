"""Who was heard, against the population; and that no small group shows."""

from __future__ import annotations

import pytest
from django.template.loader import render_to_string
from django.utils import translation

from tequio.kit.policy import Denied, Refused
from tequio.people import actions, queries
from tequio.people.forms.heard import CountsField
from tequio.people.tests import worlds
from tequio.people.vocab import Trait
from tests.chance import dice

pytestmark = pytest.mark.postgres

CENSUS = {
    "sex": {"women": 500, "men": 500},
    "municipality": {"Monterrey": 600, "Apodaca": 390, "Rayones": 10},
    "groups": {"older-persons": 110},
}


@pytest.fixture
def place(db, at):
    return worlds.nuevo_leon(at)


def publish(world, at, **changes):
    said = {"name": "Habitantes", "source": "Censo", "total": 1000, "counts": CENSUS, "actor": world.coordination}
    return actions.publish_population(jurisdiction=world.jurisdiction, at=at, **said | changes)


def side_of(balance, trait):
    return next(one for one in balance.sides if one.trait == trait)


def test_shares_are_of_those_who_said_beside_the_population(place, at):
    publish(place, at)
    heard = {"total": 50, "counts": {"sex": {"women": 30, "men": 10}, "groups": {"older-persons": 10}}}
    balance = queries.balance_of(heard, place.jurisdiction)
    sex = side_of(balance, "sex")
    assert [(one.code, one.count, one.percent, one.expected) for one in sex.lines] == [
        ("women", 30, 75, 50),
        ("men", 10, 25, 50),
    ]
    assert sex.unsaid == 10
    assert [(one.count, one.percent, one.expected) for one in side_of(balance, "groups").lines] == [(10, 20, 11)]


def test_three_people_of_a_town_or_a_group_read_the_same_as_two_of_another(place, at):
    publish(place, at)

    def draw(towns, groups):
        heard = {"total": 63, "counts": {"municipality": {"Monterrey": 40} | towns, "groups": groups}}
        return render_to_string("people/_balance.html", {"balance": queries.balance_of(heard, place.jurisdiction)})

    three = draw({"Apodaca": 20, "Rayones": 3}, {"people-living-with-hiv": 3})
    assert three == draw({"Apodaca": 21, "elsewhere": 2}, {"domestic-workers": 2})


def test_too_few_people_have_no_balance_and_an_unlisted_town_is_another_one(place, at):
    publish(place, at)
    assert queries.balance_of({"total": 4, "counts": {"sex": {"women": 4}}}, place.jurisdiction).sides == []
    balance = queries.balance_of({"total": 9, "counts": {"municipality": {"Mi calle 12": 9}}}, place.jurisdiction)
    assert [(one.code, one.count) for one in balance.sides[0].shares if one.count] == [("elsewhere", 9)]


def test_what_is_no_known_word_is_not_said():
    said = {"sector": "x", "sex": "women", "groups": ["older-persons", "x", "domestic-workers"]}
    assert queries.read_profile(said) == {"sector": "", "sex": "women", "municipality": ""}


def test_parts_do_not_exceed_the_whole_and_only_the_coordination_writes(place, at):
    with pytest.raises(Refused) as refused:
        publish(place, at, total=999)
    assert refused.value.field == "sex"
    with pytest.raises(Denied):
        publish(place, at, actor=place.liaison)


def test_a_pasted_table_is_published_and_comes_back_to_its_form(place, client):
    client.force_login(place.coordination.user)
    typed = {
        "name": "Habitantes",
        "source": "Censo",
        "total": "5,784,442",
        "sex": "MUJERES\t2 893 492\r\n\r\nhombres; 10",
    }
    typed["municipality"] = 'Municipio,Población\n"Dr. Arroyo","36,088"\nMonterrey 1142994'
    assert client.post("/nl/poblaciones/nueva/", typed).status_code == 302
    kept = place.jurisdiction.populations.get()
    towns = {"Dr. Arroyo": 36088, "Monterrey": 1142994}
    assert kept.counts == {"sex": {"women": 2893492, "men": 10}, "municipality": towns}
    assert "Mujeres 2,893,492" in client.get(f"/nl/poblaciones/{kept.public_id}/editar/").text
    assert [code for code, _ in queries.profile_fields(place.jurisdiction)["municipality"].choices][1:3] == list(towns)
    for wrong, cause in (("Mujeres 3\nmujeres 4", "dos veces"), ("Niñas 3", "ninguno de"), ("Mujeres 3.5", "número")):
        assert cause in client.post("/nl/poblaciones/nueva/", typed | {"sex": wrong}).text


def test_counts_read_the_same_however_they_are_written():
    with translation.override("es"):
        chance = dice(20)
        for _ in range(200):
            counts = {
                name: chance.randrange(10 ** chance.randint(1, 8)) for name in ("San Nicolás", "Gral. Zuazua", "León")
            }
            between, thousands = chance.choice([" ", "\t", ";", ": ", ", ", " | "]), chance.choice(["", ",", " ", "."])
            lines = [name + between + f"{n:,}".replace(",", thousands) for name, n in counts.items()]
            field = CountsField(Trait.MUNICIPALITY)
            assert field.clean(chance.choice(["\n", "\r\n", "\n\n"]).join(lines)) == counts
            assert field.clean(field.prepare_value(counts)) == counts
