"""CKAN's own harvesters take the demo in, by its Action API and by its DCAT, and its schemas accept it all."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

import pytest
from ckanapi import RemoteCKAN

from tests.interop.ckan_code import harvest
from tests.interop.served import Demo

pytestmark = pytest.mark.slow

MAPS = "res_format:GEOJSON"  # these have every kind of file


def list_tables(harvested: dict[str, Any]) -> dict[str, str]:
    """Return the title that CKAN has for each table that it can download."""
    assert harvested["errors"] == []
    assert {status for _method, _url, status in harvested["requests"]} == {200}
    found = [(file["url"], one["title"]) for one in harvested["packages"] for file in one.get("resources", ())]
    tables = [(url, title) for url, title in found if url.endswith("/datos.csv")]
    assert len(tables) == len(dict(tables))
    return dict(tables)


def tell_tables(demo: Demo, place: str = "") -> dict[str, str]:
    return {f"{one.url}datos.csv": one.title for one in demo.datasets if place in ("", one.place)}


def test_ckan_harvests_everything_then_what_changed_or_what_some_publish(demo: Demo) -> None:
    with RemoteCKAN(demo.url) as site:
        count = site.action.package_search(rows=0)["count"]
        pages = (site.action.package_search(rows=1000, start=start)["results"] for start in range(0, count, 1000))
        every = [one for page in pages for one in page]
        bodies, theme = (
            site.action.organization_list(sort="package_count")[:2],
            site.action.group_list(sort="package_count")[0],
        )
    since = sorted(one["metadata_modified"] for one in every)[len(every) * 3 // 4]
    # It asks for what changed from an hour before its last harvest on.
    last = (datetime.fromisoformat(since) + timedelta(hours=1)).isoformat()
    narrowed = {"organizations_filter_include": bodies, "groups_filter_exclude": [theme]}

    whole, of_place, changed, chosen, others = harvest(
        {"url": demo.url, "config": {"remote_orgs": "create", "remote_groups": "create"}},
        {"url": f"{demo.url}/{demo.place}/"},
        {"url": demo.url, "since": last},
        {"url": demo.url, "config": narrowed},
        {"url": demo.url, "config": {"organizations_filter_exclude": bodies}, "since": last},
    )

    assert list_tables(whole) == tell_tables(demo)
    assert list_tables(of_place) == tell_tables(demo, demo.place)
    assert {one["owner_org"] for one in whole["packages"]} == {one["id"] for one in whole["organizations"]}
    assert {one["title"] for one in whole["organizations"]} == {one["author"] for one in every}
    assert {one["name"] for one in whole["groups"]} == {one["groups"][0]["name"] for one in every}
    assert "cc-by" in {one["license_id"] for one in whole["packages"]}
    recent = {one["id"] for one in every if one["metadata_modified"] >= since}
    theirs = {one["id"] for one in every if one["organization"]["name"] in bodies}
    themed = {one["id"] for one in every if one["groups"][0]["name"] == theme}
    for harvested, wanted in ((changed, recent), (chosen, theirs - themed), (others, recent - theirs)):
        assert list_tables(harvested)
        assert sorted(one["id"] for one in harvested["packages"]) == sorted(wanted)
        assert len(wanted) < len(every)


def test_ckan_harvests_the_dcat_page_by_page_in_each_syntax(demo: Demo) -> None:
    with RemoteCKAN(demo.url) as site:
        maps = site.action.package_search(fq=MAPS, rows=1000)["results"]
    # The short check pages through one syntax, and reads a few datasets in the others.
    narrowed = "" if demo.is_whole else f"?fq={MAPS}"
    addresses = ["catalog.ttl", f"catalog.xml{narrowed}", f"catalog.jsonld{narrowed}", f"catalog.ttl?fq={MAPS}"]

    turtle, *others, few = harvest(*({"url": f"{demo.url}/{one}", "is_dcat": True} for one in addresses))

    assert list_tables(turtle) == tell_tables(demo)
    assert [list_tables(one) for one in others] == [list_tables(turtle if demo.is_whole else few)] * 2
    by_uri = {_read_extras(one)["uri"]: one for one in few["packages"]}
    assert len(by_uri) == len(maps) > 0
    for told in maps:  # both ways in give CKAN the same dataset
        read = by_uri[_read_extras(told)["uri"]]
        assert (read["title"], read["notes"], read["license_id"]) == (told["title"], told["notes"], told["license_id"])
        assert {one["name"] for one in read.get("tags", ())} == {one["name"] for one in told["tags"]}
        assert _read_extras(read)["publisher_name"] == told["organization"]["title"]
        assert _read_extras(read)["frequency"] == _read_extras(told)["frequency"]
        assert _read_files(read) == _read_files(told)
    assert [method for method, *_more in turtle["requests"][:4]] == ["HEAD", "GET", "HEAD", "GET"]


def _read_files(package: dict[str, Any]) -> dict[str, tuple[str, int | None]]:
    """CKAN names a format by its media type, so a Shapefile is a ZIP; where it knows none, by DCAT-AP's address."""
    formats = {one["url"]: one["format"].rpartition("/")[2].replace("SHP", "ZIP") for one in package["resources"]}
    return {one["url"]: (formats[one["url"]].upper(), one.get("size")) for one in package["resources"]}


def _read_extras(package: dict[str, Any]) -> dict[str, str]:
    return {one["key"]: one["value"] for one in package["extras"]}
