"""ckanapi, and the requests that QGIS's CKAN-Browser and R's ckanr make, against the demo."""

from __future__ import annotations

import json
import sys
from collections import Counter
from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path
from typing import Any

import ckanapi
import pytest
import requests

from tests.interop.served import Demo, Published, fetch
from tests.programs import run

pytestmark = pytest.mark.slow

FEW = 25_000  # rows of the tables that the short check reads whole


@pytest.fixture(params=["POST", "GET"])
def site(demo: Demo, request: pytest.FixtureRequest) -> Iterator[Any]:
    with ckanapi.RemoteCKAN(demo.url, get_only=request.param == "GET") as remote:
        yield remote.action


def find_table(site: Any, dataset: Published) -> str:
    (table,) = (one for one in site.package_show(id=dataset.public_id)["resources"] if one["datastore_active"])
    assert table["url"] == f"{dataset.url}datos.csv"
    return str(table["id"])


def read_cell(cell: Any, kind: str) -> Any:
    """Return a cell of a CSV or of a record so that the two compare."""
    if cell in (None, ""):
        return None
    if kind.startswith(("int", "numeric", "float")):
        return Decimal(str(cell))
    return json.dumps(cell) if isinstance(cell, bool) else cell


def test_ckanapi_pages_through_tables_and_gets_the_rows_of_their_csv(demo: Demo, site: Any) -> None:
    tables = [one for one in demo.tables if demo.is_whole or one.rows <= FEW]
    assert len(tables) > 5
    for dataset in tables:
        table, size, records = find_table(site, dataset), min(10_000, dataset.rows // 2 + 1), []
        while (page := site.datastore_search(resource_id=table, limit=size, offset=len(records)))["records"]:
            records += page["records"]
        kinds = {one["id"]: one["type"] for one in page["fields"][1:]}

        assert [one.pop("_id") for one in records] == list(range(1, page["total"] + 1))
        got, true = (
            [{name: read_cell(cell, kinds[name]) for name, cell in row.items()} for row in rows]
            for rows in (records, dataset.read_csv())
        )
        assert got == true, dataset.title


def test_ckanapi_filters_and_sorts_the_largest_table_to_its_last_page(demo: Demo, site: Any) -> None:
    dataset = max(demo.tables, key=lambda one: one.rows)
    table, rows = find_table(site, dataset), list(enumerate(dataset.read_csv(), start=1))
    fields = site.datastore_search(resource_id=table, limit=0)["fields"]
    counts = {one["id"]: Counter(row[one["id"]] for _at, row in rows) for one in fields if one["type"] == "text"}
    few, *_more, many = sorted(
        (name for name, held in counts.items() if len(held) > 2), key=lambda name: len(counts[name])
    )
    value = max(filter(None, counts[few]), key=counts[few].__getitem__)
    wanted = [at for at, row in sorted(rows, key=lambda one: one[1][many], reverse=True) if row[few] == value]

    last = site.datastore_search(
        resource_id=table, filters=json.dumps({few: value}), sort=f"{many} desc", offset=len(wanted) - 50
    )
    distinct = site.datastore_search(resource_id=table, fields=few, distinct=True, limit=1000)

    assert ([one["_id"] for one in last["records"]], last["total"]) == (wanted[-50:], len(wanted))
    assert {one[few] or "" for one in distinct["records"]} == set(counts[few])


def test_ckanapi_walks_the_catalogue_and_raises_its_own_errors(demo: Demo, site: Any) -> None:
    names, bodies = site.package_list(), site.organization_list(all_fields=True, include_dataset_count=True)
    newest, dataset = site.current_package_list_with_resources(limit=3)[0], demo.datasets[0]

    assert site.status_show()["ckan_version"].startswith("2.11")
    assert sum(one["package_count"] for one in bodies) == len(names) >= len(demo.datasets)
    assert site.package_show(id=newest["name"]) == site.package_show(id=newest["id"]) == newest
    assert site.resource_show(id=newest["resources"][0]["id"]) == newest["resources"][0]
    assert site.organization_show(id=newest["owner_org"]) in bodies
    assert {one["name"] for one in newest["tags"]} <= set(site.tag_list())
    assert newest["license_id"] in {one["id"] for one in site.license_list()}
    assert dataset.title in {one["title"] for one in site.package_search(q=dataset.title, rows=1000)["results"]}
    assert requests.get(f"{demo.url}/dataset/{newest['name']}", timeout=60).url == newest["url"]
    with pytest.raises(ckanapi.NotFound):
        site.package_show(id="no-existe")
    with pytest.raises(ckanapi.ValidationError) as refused:
        site.datastore_search(resource_id=find_table(site, dataset), fields="no_existe")
    assert "no_existe" in refused.value.error_dict["fields"][0]
    with pytest.raises(ckanapi.SearchQueryError):
        site.package_search(sort="views_recent desc")
    with pytest.raises(ckanapi.CKANAPIError, match="Action name not known"):
        site.package_create(name="nuevo")


def test_the_command_ckanapi_dumps_all_datasets_of_a_place(demo: Demo, tmp_path: Path) -> None:
    command = (Path(sys.executable).with_name("ckanapi"), "dump", "datasets", "--all", "--quiet")
    dumped = run(*command, "--remote", f"{demo.url}/{demo.place}", folder=tmp_path, HOME=str(tmp_path))

    tables = {
        one["resources"][0]["url"]: one["title"] for one in map(json.loads, dumped.splitlines()) if one["resources"]
    }
    assert tables == {f"{one.url}datos.csv": one.title for one in demo.datasets if one.place == demo.place}


def test_the_requests_of_ckan_browser_lead_from_themes_to_a_layer(demo: Demo) -> None:
    """As CKAN-Browser/ckanconnector.py writes them: it asks as a browser does, in English."""
    browser = {"Accept": "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8", "Accept-Language": "en-US"}

    def ask(action: str) -> Any:
        return requests.get(f"{demo.url}/api/3/action/{action}", headers=browser, timeout=60).json()

    groups = ask("group_list?all_fields=true")["result"]
    chosen, found = "+OR+".join(f"groups:{one['name']}" for one in groups[1:]), []
    while page := ask(f"package_search?q=&fq=({chosen})&sort=name asc&rows=50&start={len(found)}")["result"]["results"]:
        found += page
    assert len(found) == sum(one["package_count"] for one in groups[1:])
    assert [one["name"] for one in found] == sorted({one["name"] for one in found})
    assert "Salud" in {one["display_name"] for one in groups}

    dataset = next(one for one in demo.tables if one.has_map)
    package = next(
        one
        for one in ask(f"package_search?q={dataset.title}&sort=name asc&rows=1000")["result"]["results"]
        if dataset.public_id in one["url"]
    )
    files = {one["format"].lower(): one for one in reversed(package["resources"])}
    assert (
        int(requests.head(files["csv"]["url"], headers=browser, timeout=60).headers["Content-Length"])
        == files["csv"]["size"]
    )
    assert len(json.loads(fetch(files["geojson"]["url"]))["features"]) == dataset.rows
    assert ask("package_search?q=&fq=(groups:)&sort=name asc&rows=50")["error"]["message"]


def test_the_requests_of_ckanr_get_their_answers(demo: Demo) -> None:
    """As ckanr's R/zzz.R and R/ds_search.R write them: JSON's type without a body, and a POST with only a query."""

    def ask(action: str, method: str = "GET", **sent: Any) -> Any:
        headers = {"Content-Type": "application/json", "Authorization": ""}
        url = f"{demo.url}/{demo.place}/api/{'3/' * (method == 'GET')}action/{action}"
        answer = requests.request(method, url, params=sent, headers=headers, timeout=60)
        answer.raise_for_status()
        return answer.json()["result"]

    flags = dict.fromkeys(("facet", "include_drafts", "include_private", "use_default_schema"), "false")
    dataset = next(one for one in demo.tables if one.place == demo.place and one.rows > 3)
    bodies = ask("organization_list", sort="name asc", all_fields="True", limit=31)
    table = ask("package_show", id=dataset.public_id, use_default_schema="FALSE")["resources"][0]["id"]
    column = dataset.columns[0]["name"]
    page = ask("datastore_search", "POST", resource_id=table, fields=column, offset=1, limit=2)

    assert ask("package_search", q="*:*", **flags)["count"] == len(ask("package_list", offset=0, limit=100_000))
    assert [one["name"] for one in bodies] == ask("organization_list", sort="name ", all_fields="False", limit=31)
    assert len(ask("organization_show", id=bodies[0]["id"], include_datasets="TRUE")["packages"]) == min(
        10, bodies[0]["package_count"]
    )
    kind = page["fields"][0]["type"]
    assert [read_cell(one[column], kind) for one in page["records"]] == [
        read_cell(row[column], kind) for row in dataset.read_csv()[1:3]
    ]
