"""What this app lends to the tables of others: publishing, passing to a successor, and counting who was heard."""

import json
from fractions import Fraction
from functools import partial
from unittest.mock import Mock

import pytest
from django.apps.registry import Apps
from django.db import connection, models

from tequio.kit.canonical import hash_text
from tequio.people import actions, queries
from tequio.people.actions import heirs
from tequio.people.models import (
    Institution,
    Jurisdiction,
    Population,
    Profile,
)
from tequio.people.models.inheritable import Inheritable
from tequio.people.models.publishable import Publishable
from tequio.people.queries.heard import Share, Side
from tequio.people.tests.facts import stated
from tequio.people.tests.rows import clone, day, put, reread, saved
from tequio.people.vocab import GUARANTOR
from tests.refusals import refused


class Leaflet(Publishable, Inheritable, Profile):
    """A table of a higher app. The site's own registry never hears of it."""

    TOLD = ("title", "institution", "source")
    PASSED = dict

    title = models.CharField(max_length=10)
    institution = models.ForeignKey(Institution, models.PROTECT, "+")
    source = models.ForeignKey("self", models.PROTECT, "+", null=True)

    class Meta:
        apps = Apps()
        app_label = "people"
        constraints = (models.UniqueConstraint(fields=["institution", "title"], name="people_leaflet_once"),)

    def __str__(self):
        return self.title

    def __copy__(self):
        return reread(self)  # Django copies through the registry


@pytest.fixture
def leaflet(world):
    """A draft, in a table that goes with the transaction of its test."""
    editor = connection.schema_editor()
    editor.deferred_sql = []
    with connection.cursor() as cursor:
        cursor.execute(editor.table_sql(Leaflet)[0])
    return Leaflet.objects.create(jurisdiction=world.jurisdiction, title="Guía", institution=world.institutions.culture)


def test_a_draft_is_deleted_and_what_is_public_changes_with_a_reason_until_withdrawn():
    draft, public, _withdrawn = every = [Leaflet(state=one) for one in ("draft", "published", "withdrawn")]
    for name, said in {
        "is_deletable": [1, 0, 0],
        "is_changeable": [1, 1, 0],
        "is_withdrawable": [0, 1, 1],
        "stands": [0, 1, 0],
    }.items():
        assert [bool(getattr(one, name)) for one in every] == said, name
    draft.count_change("Errata.", None)
    public.count_change("Errata.", 0)
    assert [(one.revision, one.reason) for one in (draft, public)] == [(1, ""), (1, "Errata.")]
    with refused("Somebody else saved"):
        public.count_change("Otra.", 0)


def test_a_thing_points_only_at_what_its_place_offers_and_in_public_at_no_draft(world, other, leaflet):
    culture, draft = world.institutions.culture, clone(leaflet, title="Otra")
    for n, odd in enumerate(
        ({"merged_into": culture}, {"ended_on": day()}, {"is_listed": False}, {"jurisdiction": other.jurisdiction})
    ):
        with refused("the available options", "institution"):
            leaflet.take_values({"institution": clone(culture, name=str(n), **odd)})
    for odd in (clone(draft, title="A", state="withdrawn"), clone(draft, title="B", jurisdiction=other.jurisdiction)):
        with refused("the available options", "source"):
            leaflet.take_values({"source": odd})
    with refused("10", "title"):
        leaflet.take_values({"title": "a" * 11})
    assert put(culture, ended_on=day()) in leaflet.offer_rows("institution")
    assert list(leaflet.keep_offered(Institution.objects.none())) == [culture]
    leaflet.take_values({"title": " Nueva ", "source": draft})
    assert json.loads(leaflet.write_text()[0]) == {
        "type": "leaflet",
        "id": leaflet.urn,
        "jurisdiction": world.jurisdiction.urn,
        "title": "Nueva",
        "institution": culture.urn,
        "source": draft.urn,
    }
    assert (leaflet.lock_row().title, draft.lock_row().title) == ("Guía", "Otra")
    with refused("Publish “Otra” first", "source"):
        put(leaflet, state="published").take_values({})


def test_a_draft_becomes_the_successors_and_what_is_public_signed_or_doubled_keeps_its_name(
    world, leaflet, by, monkeypatch
):
    monkeypatch.setattr(heirs, "record", state := Mock())
    _, old, heir, apart, _ = vars(world.institutions).values()
    pass_on = partial(actions.name_heir, bequest=queries.Bequest(old, heir, "decree", day()), **by)
    public, doubled, signed = (
        clone(leaflet, title="A", state="published"),
        clone(leaflet, title="B"),
        clone(leaflet, title="C"),
    )
    own, foreign = clone(doubled, institution=heir), clone(doubled, institution=apart)
    for one in (leaflet, public, public, doubled, foreign):
        pass_on(thing=one)
    monkeypatch.setattr(Leaflet, "IS_SIGNED", True)
    pass_on(thing=signed)
    assert [saved(one, "institution", "answerer") for one in (leaflet, foreign, public, doubled, signed)] == [
        (heir, heir),
        (apart, apart),
        *[(old, heir)] * 3,
    ]
    state.assert_called_once_with(
        public.envelope
        | {"thing": public.urn, "ended": old.urn, "successor": heir.urn, "succession": "decree", "on": day()},
        **by,
    )
    assert saved(put(public, institution=apart), "answerer") == apart
    assert [set(Leaflet.objects.filter(Leaflet.answered_by([one]))) for one in (old, heir, apart)] == [
        set(),
        {leaflet, own, doubled, signed},
        {public, foreign},
    ]


def test_people_are_counted_by_each_thing_that_they_said(leaflet):
    said = queries.read_profile(
        {"sector": "media", "sex": "unsaid", "municipality": " San Pedro ", "groups": "older-persons domestic-workers"}
    )
    for title in "AB":
        clone(leaflet, title=title, **said)
    put(leaflet, sector="media")
    heard = queries.count_heard(Leaflet.objects.all())
    counts = {
        "sector": {"media": 3},
        "sex": {},
        "municipality": {"San Pedro": 2},
        "groups": {},
    }
    assert heard == {"total": 3, "counts": counts}
    assert queries.add_heard(heard, {"total": 4, "counts": {"sector": {"media": 2}}}) == {
        "total": 7,
        "counts": counts | {"sector": {"media": 5}},
    }


def test_whoever_is_three_in_a_hundred_has_a_line_though_nobody_was_heard():
    said = (("a", 5, 1), ("b", None, 3), ("c", 0, 3), ("d", None, 2), ("e", 0, 2), ("f", 0, None))
    side = Side("", "", [Share(code, code, count, None, expected) for code, count, expected in said], None)
    assert ([one.code for one in side.lines], side.withheld, side.absent, side.is_compared) == (
        ["a", "b", "c"],
        ["d"],
        ["e", "f"],
        True,
    )


def test_five_have_a_balance_and_rounded_counts_have_ranges():
    weigh = partial(queries.balance_of, place=Jurisdiction(), population=Population(total=10, counts={}))
    (side,) = weigh({"total": 5, "counts": {"sector": {"oversight": 5}}}, on=day()).sides
    assert [(one.label, one.percent, one.bounds) for one in side.lines] == [(str(GUARANTOR.labels[0]), 100, None)]
    heard = {
        "total": 100,
        "counts": {"sex": {"women": 41, "men": 38}, "groups": {"older-persons": 97, "domestic-workers": 61}},
    }
    assert [one.count for one in weigh(heard).sides[1].lines] == [61], "the three who are not older would show"
    balance = weigh(heard, tell=lambda _name, count: count // 5 * 5 or None)
    assert (balance.is_rounded, [one.unsaid for one in balance.sides]) == (True, [20, None])
    assert [(one.lines[0].count, one.lines[0].bounds.low, one.lines[0].bounds.high) for one in balance.sides] == [
        (40, Fraction(36, 84), Fraction(44, 76)),
        (95, Fraction(91, 100), Fraction(99, 100)),
    ]


def test_groups_of_a_population_may_overlap_and_a_correction_is_stated_once(here):
    counts = {"groups": {"older-persons": 9, "domestic-workers": 8}}
    publish = partial(actions.publish_population, name="Habitantes", source="Censo", counts=counts, **here)
    made = publish(total=9)
    assert publish(population=made, total=9) == publish(population=made, total=10) == made
    assert stated("people.population-published", "total", "title", "source") == [
        (n, hash_text("Habitantes"), hash_text("Censo")) for n in (9, 10)
    ]
    with refused("These are 9", "groups"):
        publish(total=8)
