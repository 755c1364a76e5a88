"""Which datasets a harvester or a client of CKAN gets, and in which order."""

from __future__ import annotations

import pytest
from django.http import QueryDict
from lxml import etree

from tequio.catalogue.ckan import names
from tequio.catalogue.ckan.answering.offer import ACTIONS
from tequio.catalogue.ckan.fields import Sent
from tequio.catalogue.ckan.problems import Invalid, NotFound, NotSearched, WrongSearch
from tequio.catalogue.ckan.queries.searching import Finder, read_search
from tequio.catalogue.harvest import answering, forms, views
from tequio.catalogue.harvest.queries import listing
from tequio.catalogue.harvest.queries.choosing import choose_dataset, choose_datasets
from tequio.catalogue.harvest.queries.describing import date_datasets
from tequio.catalogue.models import Dataset
from tequio.catalogue.tests.worlds_rows import AT, DAY, HOUR, POINTS, add_dataset, add_decoys, add_version, assert_has
from tequio.people import actions as people
from tequio.people.models import Institution, Jurisdiction


@pytest.fixture(scope="module")
def shelved(founded):
    """Three datasets of 11, 12 and 13 June in UTC; then a draft, a withdrawn one, and an older one of Sonora."""
    made = [
        add_dataset(founded.merged, "Agua", theme="envi", keywords=["red", "río"], created_at=AT - 9 * DAY),
        add_dataset(founded.other, "Parques", theme="envi", keywords=["red"], description="Riego con agua."),
        add_dataset(founded.other, "Clínicas", theme="heal", licence="cc0-1.0"),
        *add_decoys(founded, keywords=["ajena"]),
    ]
    for one, ago in zip(made, (2, 1, 0, 0, 0, 3), strict=True):
        add_version(one, 1, POINTS if one is made[1] else {}, published_at=AT - ago * DAY)
    add_version(made[0], 2, standing="withdrawn")
    return made


@pytest.fixture
def made(shelved, nl, monkeypatch):
    for module in (listing, answering, views):
        monkeypatch.setattr(module, "PER_PAGE", 2)
    return shelved


@pytest.fixture
def call(made, nl):
    return lambda action, **sent: ACTIONS[action].answer(Sent(sent), nl.jurisdiction)


def test_a_page_of_dcat_follows_a_number_or_a_dataset(made, nl, client):
    def read(query):
        page = listing.read_page(nl.jurisdiction, **forms.read_paging(QueryDict(query)))
        return [one.dataset for one in page.datasets], page.total, page.last

    assert read("page=2") == read(f"after={made[1].public_id}") == (made[2:3], 3, "")
    assert read("modified_since=2023-06-12T05:00:00+02:00") == (made[1:3], 2, "")
    assert read("fq=groups:salud") == read("q=clinica") == (made[2:3], 1, "")
    for wrong in ("page=0", "q=a&q=b", f"after={made[3].public_id}", "modified_since=ayer"):
        with pytest.raises(ValueError, match=r"\."):
            read(wrong)
    view = client.get("/nl/catalog.jsonld?modified_since=2023-01-01").json()["hydra:view"]
    links = {
        one: view[f"hydra:{one}"]["@id"].partition("2023-01-01&")[2]
        for one in ("first", "previous", "next", "last")
        if f"hydra:{one}" in view
    }
    assert links == {"first": "page=1", "next": f"page=2&after={made[1].public_id}", "last": "page=2"}
    assert client.get(f"/nl/datos/{made[4].public_id}/dcat.ttl").status_code == 410
    assert not choose_dataset(nl.jurisdiction, made[5].public_id)


def test_a_list_of_oai_counts_both_its_ends_and_tells_what_was_withdrawn(made, nl):
    def ask(query, verb="ListIdentifiers&metadataPrefix=oai_dc"):
        page = etree.fromstring(
            answering.answer_verb(listing.Catalogue(nl.jurisdiction), QueryDict(f"verb={verb}&{query}"), AT)
        )
        return [one.get("status", one[0].text) for one in page.iter("{*}header")], page.find(".//{*}resumptionToken")

    urns, (first, token) = [one.urn for one in made], ask("")
    rest, end = ask(f"resumptionToken={token.text}", "ListRecords")
    assert (first + rest, end.text) == ([*urns[:3], "deleted"], None)
    assert [dict(one.attrib) for one in (token, end)] == [{"completeListSize": "4", "cursor": one} for one in "02"]
    assert ask("set=theme-envi") == ask("until=2023-06-12") == (urns[:2], None)
    assert ask("from=2023-06-12T03:00:00Z&until=2023-06-12T03:00:00Z")[0] == urns[1:2]
    assert ask("until=2023-06-12T02:59:59Z")[0] == urns[:1]
    assert ask(f"identifier={urns[4]}", "GetRecord&metadataPrefix=oai_dc")[0] == ["deleted"]


def test_sets_and_feeds_keep_to_their_place(made, nl):
    place, own = nl.jurisdiction, f"institution-{nl.culture.public_id}"
    assert listing.name_sets(place).keys() == {
        "place-nl",
        "theme-envi",
        "theme-gove",
        "theme-heal",
        own,
        f"institution-{nl.other.public_id}",
    }
    assert [list(listing.keep_set(choose_datasets(None), one)) for one in (own, "place-son", "other")] == [
        made[:1],
        made[5:],
        [],
    ]
    assert [one.dataset for one in listing.list_new_versions(place)] == made[2::-1]
    assert listing.list_new_versions(place, made[0]) == [made[0].current]
    assert listing.find_first_issue(place) == AT - 2 * DAY


def test_a_dataset_changes_when_its_publisher_merges_or_its_place_takes_up_the_catalogue(made, nl):
    def count_hours():
        return [(at - AT) / HOUR for at in date_datasets(choose_datasets(nl.jurisdiction)).values()]

    twin = Institution.objects.create(jurisdiction=nl.jurisdiction, name="Bis", sector="government")
    Dataset.objects.filter(institution=nl.other).update(institution=twin)
    people.merge_institutions(
        kept=nl.institutions.coordination,
        merged=twin,
        actor=nl.coordination,
        at=AT + HOUR,
    )
    assert count_hours() == [-48, 1, 1]
    for hours, used in enumerate(([], ["catalogue"], ["catalogue", "gatherings"]), start=2):
        people.choose_parts(
            jurisdiction=Jurisdiction.objects.get(slug="nl"), used=used, actor=nl.coordination, at=AT + hours * HOUR
        )
    assert count_hours() == [3, 3, 3]


def test_a_search_of_ckan_finds_by_words_values_and_ranges(made, nl):
    finder = Finder(nl.jurisdiction, AT)

    def find(text):
        query, wish = read_search(text, [])
        keys = finder.sort_keys(finder.find_keys(wish), [("score", True), ("metadata_modified", True)], query)
        return "".join(finder.roster.datasets[key].title[0] for key in keys)

    expected = {
        **dict.fromkeys(("el agua", "agu*"), "ap"),
        **dict.fromkeys(("agua -riego", "title:agua", "tags:rí*", f"name:otro-{made[0].public_id}"), "a"),
        **dict.fromkeys(("res_format:GeoJSON", '"riego"', "metadata_modified:{NOW-2DAYS TO NOW}"), "p"),
        **dict.fromkeys(("-tags:[* TO *]", "license_id:cc-zero", "metadata_modified:NOW"), "c"),
        **dict.fromkeys(("clinica OR riego", "metadata_created:[NOW-1DAY TO NOW]"), "cp"),
        **dict.fromkeys(('"rieg"', "tags:ajena", "ajena"), ""),
        f"organization:{nl.merged.public_id}": "a",
        "title:*": "cpa",
        "metadata_modified:[* TO NOW-1DAY]": "pa",
    }
    assert {text: find(text) for text in expected} == expected


def test_packages_are_paged_and_counted(call, made):
    found = call("package_search", sort="name desc", start=1, rows=1, fl="title,groups", **{"facet.field": "tags"})
    assert_has(
        found, count=3, results=[{"title": "Clínicas", "groups": ["salud"]}], facets={"tags": {"red": 2, "río": 1}}
    )
    for limit in ({"facet.limit": 1}, {"facet.mincount": 2}):
        assert call("package_search", rows=0, **{"facet.field": "tags"}, **limit)["facets"] == {"tags": {"red": 2}}
    none = call(
        "package_search",
        rows=0,
        fq_list=["groups:salud"],
        **{"facet.field": "tags", "facet.mincount": 0, "facet.limit": -1},
    )
    assert none["facets"] == {"tags": {"red": 0, "río": 0}}
    assert call("package_list", offset=1, limit=1) == [f"clinicas-{made[2].public_id}"]
    assert call("resource_show", id=names.make_id("json", made[0].public_id))["url"].endswith("/v1/datos.json")


def test_groups_organisations_and_tags_are_those_of_the_place(call, nl):
    for sent in ({"offset": 1}, {"sort": "title desc", "limit": 1}, {"q": "SAL"}, {"groups": "salud"}):
        assert call("group_list", **sent) == ["salud"]
    assert [one["package_count"] for one in call("organization_list", all_fields=True, sort="packages")] == [2, 1]
    assert call("organization_list", organizations=nl.culture.public_id) == [
        f"secretaria-de-cultura-{nl.culture.public_id}"
    ]
    assert_has(call("organization_show", id=nl.other.public_id), package_count=2, packages=None)
    assert (call("tag_list"), call("tag_list", query="RIO"), call("group_list", type="other")) == (
        ["red", "río"],
        ["río"],
        [],
    )
    assert names.make_tags(["x", "yo", "a, b"]) == ["a b", "yo"]
    with pytest.raises(NotFound):
        call("organization_show", id=nl.foreign.public_id)
    with pytest.raises(Invalid):
        call("group_list", sort="name up")


def test_feeds_and_the_addresses_of_ckan_lead_only_to_what_is_public(made, client):
    feeds = [
        "/catalog.atom",
        "/nl/catalog.atom",
        *(f"/nl/datos/{made[one].public_id}/versiones.atom" for one in (0, 3, 4, 5)),
    ]
    assert [one.text.count("<entry>") or one.status_code for one in map(client.get, feeds)] == [4, 3, 1, 404, 410, 404]
    assert "<earliestDatestamp>2023-06-11T03:00:00Z<" in client.post("/nl/oai", {"verb": "Identify"}).text
    assert "noMetadataFormats" in client.get(f"/oai?verb=ListMetadataFormats&identifier={made[4].urn}").text
    assert (
        '"Agua"@es' in client.get(f"/dataset/{names.make_id(names.DATASET, made[0].public_id)}.ttl", follow=True).text
    )
    assert client.get("/nl/group/salud").url == "/nl/datos/?theme=heal"
    Jurisdiction.objects.update(unused_parts=["catalogue"])
    assert client.get(feeds[1]).status_code == 404


def test_the_newest_come_first_and_a_wrong_search_is_refused(call, nl):
    assert [one["title"] for one in call("current_package_list_with_resources", limit=2, page=2)] == ["Agua"]
    assert [one["title"] for one in call("group_show", id="salud", include_datasets=True)["packages"]] == ["Clínicas"]
    facets = call("package_search", rows=0, q="riego", **{"facet.field": '["organization"]'})["search_facets"]
    assert_has(*facets["organization"]["items"], display_name=nl.other.name, count=1)
    for wrong in ({"sort": "views desc"}, {"sort": "name"}, {"other": 1}, {"facet.field": "x"}, {"fl": "x"}):
        with pytest.raises(WrongSearch):
            call("package_search", **wrong)
    for text, more in (
        ("name:a* " * 20, "name:[a TO *]"),
        (" ".join(map(str, range(12))), " 12"),
        ("a" * 200, "a"),
        ("", "title:[a TO b]"),
    ):
        call("package_search", q=text, rows=0)
        with pytest.raises(NotSearched):
            call("package_search", q=text + more)
