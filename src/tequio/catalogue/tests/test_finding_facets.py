"""What the index knows of each dataset, and the lists that need no search."""

from __future__ import annotations

import pytest
from django.http import QueryDict

from tequio.catalogue import actions
from tequio.catalogue.finding import slots
from tequio.catalogue.finding.lists import OVERDUE
from tequio.catalogue.finding.queries import lists
from tequio.catalogue.finding.queries.facets import describe_facets
from tequio.catalogue.finding.queries.index import Entry, Index, Words
from tequio.catalogue.finding.queries.searching import Search, provide_index
from tequio.catalogue.models import Dataset, Series
from tequio.catalogue.tests.worlds_rows import (
    AT,
    DAY,
    POINTS,
    TODAY,
    add_dataset,
    add_decoys,
    add_version,
    assert_has,
    change,
    read_context,
    read_row,
)
from tequio.kit.words import parse_search
from tequio.people.models import Jurisdiction


@pytest.fixture
def three(nl):
    """From the oldest to the newest, among decoys."""
    water = add_dataset(
        nl.merged, "Agua", due_on=TODAY - DAY, keywords=["pozo"], has_gender_focus=True, groups=["older-persons"]
    )
    parks = add_dataset(nl.other, "Parques", due_on=TODAY, description="Con agua.", territory="Apodaca")
    add_version(water, 1, {"x": POINTS["x"], "litros": {"title": "Consumo"}}, published_at=AT - 2 * DAY)
    add_version(parks, 1, POINTS, published_at=AT - DAY)
    add_version(parks, None, {"litros": {}})
    add_decoys(nl, title="Agua", due_on=TODAY - DAY, updated_at=AT)
    return water, parks, add_dataset(nl.other, "Cines", updated_at=AT)


def find(text="", order="", at=AT, stretch=slice(None), **chosen):
    search = Search(provide_index(at), ["nl"], parse_search(text), {name: [one] for name, one in chosen.items()})
    return search.find_hits(order)[stretch]


def test_words_facets_and_orders_find_what_is_published_here(nl, three):
    water, parks, films = three
    assert find("pozos") == find("litros consu") == find(fresh="no") == find(gender="yes") == [water]
    assert find(group="older-persons") == find(institution=nl.culture.public_id) == [water]
    assert find('"apodaca"') == find(fresh="yes") == find(map="yes") == find("agua", stretch=slice(1, 2)) == [parks]
    assert find("pozo apodaca") == find('"apod"') == []
    assert (find("agua"), find("agua", stretch=slice(1))) == ([water, parks], [water])
    assert (find()[::-1], find(order="oldest"), find(order="title")) == ([*three], [*three], [water, films, parks])
    assert find(fresh="no", at=AT + DAY) == [parks, water]
    actions.change_dataset(dataset=water, values={"title": "Ríos"}, reason="Mal.", **nl.by)
    assert find("rios", at=AT + DAY) == [water]


def test_the_front_page_counts_its_own_place_and_shows_ones_own_drafts(nl, three):
    told = read_context("/nl/datos/?q=agua&sort=newest&theme=none", nl.liaison)
    assert [(one["is_overdue"], one["updated_on"]) for one in told["cards"]] == [
        (False, TODAY - DAY),
        (True, TODAY - 2 * DAY),
    ]
    assert_has(told, total=3, overdue=1, drafts=[Dataset.objects.get(state="draft")])
    Jurisdiction.objects.filter(slug="nl").update(unused_parts=["catalogue"])
    assert read_context("/datos/catalogo/")["total"] == 1


def test_the_overdue_are_listed_owed_and_found(nl, three):
    water, parks, _films = three
    assert list(lists.overdue_datasets(nl.jurisdiction, AT + DAY)) == [water, parks]
    assert [[duty.due for duty in lists.datasets_to_update(one, AT)] for one in (nl.liaison, nl.other_liaison)] == [
        [water.due_on],
        [],
    ]
    assert_has(read_row(OVERDUE, water), days_overdue=1, updated_on=TODAY - 2 * DAY)
    source = lists.findable_datasets()
    found = {one.urn: one.text for one in source.read([one.urn for one in Dataset.objects.all()])}
    assert (len(found), found.keys(), source.under(water.urn)) == (4, set(source.every()), [water.urn])
    assert [one.title for one in source.read([parks.urn])] == ["Parques"]
    assert list(OVERDUE.find(nl.jurisdiction)) == [water]
    assert found[water.urn] == "Cada beca.\nArtes\npozo\nx \nlitros Consumo"
    assert "'Agua'" in repr(slots._lead_to_datasets(nl.culture))


def test_a_series_shows_what_stands_the_latest_period_first(nl, client):
    series = Series.objects.create(jurisdiction=nl.jurisdiction, title="Foros")
    add_dataset(nl.culture, series=series, state="draft")
    add_dataset(nl.culture)
    assert client.get(series.get_absolute_url()).status_code == 404
    add_decoys(nl, series=series)
    made = [add_dataset(nl.culture, series=series, covers_from=one) for one in (TODAY, TODAY - DAY, None)]
    assert list(read_context(series.get_absolute_url())["page_obj"]) == made


@pytest.mark.parametrize(("values", "first", "rest"), [("abcdeff", "zfabcde", ""), ("abcdeffg", "zfabcd", "eg")])
def test_a_facet_has_the_chosen_and_the_commonest_first_and_folds_no_single_value(values, first, rest):
    index = Index([Entry(0, Words((), ()), [("place", "nl"), ("theme", one)]) for one in values])
    search = Search(index, ["nl"], parse_search(""), {"theme": ["z"]})
    (facet,) = describe_facets(search, {"theme": {one: one for one in "zhgfedcba"}}, QueryDict("theme=z"))
    assert ["".join(one.label for one in some) for some in (facet.first, facet.rest)] == [first, rest]
    assert [(one.count, one.query) for one in facet.first[:2]] == [(0, "?"), (2, "?theme=f&theme=z")]


def test_each_facet_counts_with_what_the_others_have_chosen(three):
    change(three[0], theme="envi", licence="reserved", by_sex="no", frequency="daily")
    search = Search(provide_index(AT), ["nl"], parse_search(""), {"theme": ["envi", "heal"], "open": []})
    expected = {"theme": {"envi": 1, "gove": 2}, "open": {"no": 1}, "by_sex": {"no": 1}, "frequency": {"daily": 1}}
    assert search.count_values(expected) == expected
    assert list(read_context("/nl/datos/?open=no")["page_obj"]) == [three[0]]
