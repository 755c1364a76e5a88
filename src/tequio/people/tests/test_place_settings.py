"""What a place says of itself, from its founding on, is kept and stated once."""

from dataclasses import replace
from datetime import date
from functools import partial

from tequio.kit.actor import SYSTEM
from tequio.kit.canonical import hash_text
from tequio.people import actions, cli, queries
from tequio.people.models import Institution, Jurisdiction
from tequio.people.terms.actions import set_term_day
from tequio.people.terms.slots import has_changed_here
from tequio.people.tests.facts import stated
from tequio.people.tests.rows import day, reread, saved
from tequio.people.vocab import GUARANTOR
from tests.refusals import refused


def test_a_founding_states_where_the_place_lies(world, by):
    made = actions.create_jurisdiction(
        name="Mina", slug="m" * 40, level="municipality", parent=world.jurisdiction, **by
    )
    assert stated("people.jurisdiction-founded", "title", "slug", "level", "parent")[-1] == (
        "Mina",
        made.slug,
        "municipality",
        world.jurisdiction.urn,
    )
    assert queries.name_site() == "Nuevo León"


def test_rules_at_their_limits_reach_the_record_and_programs(world, here, client):
    said = {
        "time_zone": "America/Tijuana",
        "working_days": [1, 2, 3, 4, 5, 6, 7],
        "reviewers": ["coordination", "civil-society", "monitoring-body"],
        "reviewers_of_coordination": ["civil-society"],
    }
    for days in (365, 36_500, 36_500):
        place = actions.change_jurisdiction(name="Norte", holidays=[day(), day()], retention_days=days, **said, **here)
    with refused("Between", "retention_days"):
        actions.change_jurisdiction(name="Norte", holidays=[], retention_days=36_501, **said, **here)
    said |= {"holidays": ["2023-06-12"], "retention_days": 36_500}
    assert stated("people.jurisdiction-changed", "title", *said)[1:] == [("Norte", *said.values())]
    assert client.get(f"/api/v1/jurisdictions/{place.public_id}").json().items() >= said.items()
    assert (queries.week_of(place)[0].lower(), queries.role_names(["legal"])) == ("lunes", ["Área jurídica"])


def test_a_place_follows_the_partnership_unless_it_says_otherwise(world, here):
    assert world.jurisdiction.follows_ogp
    for is_member in (False, False, True):
        assert saved(actions.set_ogp_membership(is_member=is_member, **here), "follows_ogp") is is_member
    assert stated("people.ogp-membership-stated", "is_member") == [False, True]


def test_the_same_motto_is_stated_once(here):
    for _twice in range(2):
        actions.change_image(
            motto="Abierto", official_url="https://example.org ", upload=None, logo_alt="", forget_logo=False, **here
        )
    assert stated("people.image-changed", "has_logo", "has_motto", "official_url") == [
        (False, True, "https://example.org")
    ]


def test_a_place_states_the_day_of_a_local_word(world, other, here):
    say = partial(
        set_term_day, term="guarantor", since=day(1), source="Ley", source_url="https://example.org/ley", **here
    )
    with refused("one of the list", "term"):
        say(term="national-system")
    foreign, first = say(jurisdiction=other.jurisdiction, actor=SYSTEM), say()
    assert foreign != first == say()
    assert saved(first, "since", "set_on") == (day(1), day())
    assert stated("people.term-day-set", "since", "source", "source_url")[1:] == [
        ("2023-06-13", hash_text("Ley"), hash_text(first.source_url))
    ]
    assert [reread(world.jurisdiction).has_new_term(GUARANTOR, day(n)) for n in (0, 1)] == [False, True]
    assert (
        len(
            {
                first,
                say(source_url=""),
                say(source_url="", source="Decreto"),
                say(source_url="", source="Decreto", since=None),
            }
        )
        == 4
    )
    assert not reread(world.jurisdiction).has_new_term(GUARANTOR, date.max)


def test_only_a_municipality_that_said_nothing_takes_the_word_of_its_state(that_day):
    state = Jurisdiction(level="state", term_days={"guarantor": "2023-06-12"})
    town = partial(Jurisdiction, level="municipality", parent=state)
    places = (town(), town(term_days={"guarantor": None}), town(level="state"), town(parent=None))
    assert [one.find_term_day(GUARANTOR) for one in places] == [day(), None, date(2025, 3, 21), date(2025, 3, 21)]
    called = [
        Institution(jurisdiction=state, sector="oversight", ended_on=end).get_sector_display() for end in (day(), None)
    ]
    assert called == list(map(str, GUARANTOR.labels))
    assert [has_changed_here(replace(GUARANTOR, since=day(n))) for n in (0, 1)] == [True, False]


def test_the_command_line_takes_a_choice_by_its_number_and_proposes_what_was_meant():
    assert cli.take_answer("level", {"level": "3"}) == "municipality"
    assert [cli.is_asked(*one) for one in (("sender", {}), ("sender", {"mail": "x"}), ("name", {}))] == [
        False,
        True,
        True,
    ]
    for name, answers, meant in (
        ("slug", {"name": "Nuevo León"}, "nuevo-leon"),
        ("slug", {"name": "Registro"}, ""),
        ("time_zone", {"time_zone": "Monterey"}, "2"),
    ):
        assert cli.propose_answer(name, answers) == meant
    with refused("in the clear", "address"):
        cli.take_answer("address", {"address": "http://nl.example"})
