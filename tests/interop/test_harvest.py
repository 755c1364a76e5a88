"""Harvesters, search engines and feed readers, each with the library that its users have."""

from __future__ import annotations

import hashlib
import re
import warnings
from collections.abc import Iterator
from datetime import datetime
from functools import cache
from pathlib import Path
from typing import Any

import extruct
import feedparser
import pyshacl
import pytest
from django.test import Client
from lxml import etree, html
from rdflib import DCAT, DCTERMS, RDF, SH, Graph, Literal, Namespace, URIRef

from tequio.catalogue import actions
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_harvest import WRITTEN, publish_barest, publish_dirtiest
from tequio.catalogue.tests.worlds_shelf import keep_apart, rows
from tequio.kit.clock import now
from tests.interop.served import Demo, Published, fetch
from tests.programs import find_reference
from tests.waiting import until

with warnings.catch_warnings():
    warnings.filterwarnings("ignore", ".*invalid escape sequence")  # in Sickle's own source
    from sickle import Sickle, oaiexceptions

# rdflib's parser of JSON-LD uses a class that rdflib has given up.
pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore:ConjunctiveGraph is deprecated")]

HYDRA, SPDX = Namespace("http://www.w3.org/ns/hydra/core#"), Namespace("http://spdx.org/rdf/terms#")
SYNTAXES = {"ttl": "text/turtle", "xml": "application/rdf+xml", "jsonld": "application/ld+json"}
SHAPES = (
    "shapes",
    "range",
    "ranges",
    "shapes_recommended",
    "deprecateduris",
    "mdr-vocabularies.shape",
    "dcat-ap-SHACL",
)
# What Google requires of a dataset, and what it recommends that every one of ours has.
MARKED = {"name", "description", "url", "identifier", "creator", "license", "keywords", "version"} | {
    "isAccessibleForFree", "includedInDataCatalog", "variableMeasured", "distribution",
}  # fmt: skip


@cache
def read_shapes(name: str) -> Graph:
    """Read some shapes. The generated ones name properties of which they say nothing, and pySHACL stops at those."""
    shapes = Graph().parse(find_reference("shapes", "dcat-ap-3.0.1", f"{name}.ttl"))
    for empty in [one for one in shapes.objects(None, SH.property) if (one, None, None) not in shapes]:
        shapes.remove((None, SH.property, empty))
    return shapes


def list_violations(graph: Graph) -> list[str]:
    """Judge a graph as it is, without the vocabularies that the European validator adds."""
    found = []
    for name in SHAPES:
        report: Any = pyshacl.validate(graph, shacl_graph=read_shapes(name))[1]
        for one in report.objects(None, SH.result):
            if report.value(one, SH.resultSeverity) == SH.Violation:
                found.append(f"{name}: {report.value(one, SH.focusNode)} {report.value(one, SH.resultPath)}")
    return found


def walk_pages(address: str) -> Iterator[Graph]:
    while address:
        graph = Graph().parse(data=fetch(address), format="turtle")
        yield graph
        view = graph.value(None, RDF.type, HYDRA.PartialCollectionView)
        address = str(graph.value(view, HYDRA.next) or "")
        assert str(graph.value(view, HYDRA.nextPage) or "") == address


def name_dataset(one: Published) -> str:
    return one.url.rpartition("/v")[0] + "-/"


def test_a_whole_harvest_has_every_dataset_once_and_its_files_are_what_it_says(demo: Demo) -> None:
    pages, whole = list(walk_pages(f"{demo.url}/catalog.ttl")), Graph()
    for page in pages:
        whole += page
    with_files = [
        one for page in pages for one in page.subjects(RDF.type, DCAT.Dataset) if (one, DCAT.distribution, None) in page
    ]

    assert len(pages) > 1 or len(demo.datasets) <= 100
    told = sorted((str(one), str(whole.value(one, DCTERMS.title))) for one in with_files)
    assert told == sorted((name_dataset(one), one.title) for one in demo.datasets)
    for table in demo.tables if demo.is_whole else [next(one for one in demo.tables if one.has_map)]:
        for file in whole.objects(URIRef(name_dataset(table)), DCAT.distribution):
            body = fetch(str(whole.value(file, DCAT.downloadURL) or whole.value(file, DCAT.accessURL)))
            if checksum := whole.value(file, SPDX.checksum):
                assert str(whole.value(checksum, SPDX.checksumValue)) == hashlib.sha256(body).hexdigest()
                assert str(whole.value(file, DCAT.byteSize)) == str(len(body))


def test_the_demo_breaks_no_shape(demo: Demo) -> None:
    for page in walk_pages(f"{demo.url}/catalog.ttl" if demo.is_whole else f"{demo.url}/gto/catalog.ttl"):
        assert (None, RDF.type, DCAT.Distribution) in page
        assert list_violations(page) == []


@pytest.mark.django_db
def test_the_barest_and_the_dirtiest_are_one_graph_in_three_syntaxes_and_break_no_shape(
    settings: Any, tmp_path: Path
) -> None:
    world = keep_apart(settings, tmp_path, now())
    publish_barest(world, now())
    dirty = publish_dirtiest(world, now())
    emptied = worlds.published(world, now(), rows("Ópera"), licence="libre-uso-mx")
    actions.withdraw_version(version=emptied.versions.get(), reason="No hubo.", **world.by)

    for start in ("/catalog", f"/nl/datos/{dirty.public_id}/dcat"):
        graphs = [Graph().parse(data=Client().get(f"{start}.{one}").content, format=SYNTAXES[one]) for one in SYNTAXES]
        # But for the addresses of its pages, each of which has its own ending.
        ttl, xml, jsonld = (
            {one for one in graph if not one[1].startswith(HYDRA) and "catalog." not in one[0]} for graph in graphs
        )
        assert ttl == xml == jsonld
        assert list_violations(graphs[0]) == []
    graph = graphs[0]
    assert Literal(WRITTEN, "es") in set(graph.objects(None, DCAT.keyword))
    (dataset,) = graph.subjects(RDF.type, DCAT.Dataset)
    versions = graph.transitive_objects(graph.value(dataset, DCAT._NS.hasCurrentVersion), DCAT._NS.previousVersion)
    assert [str(one)[-4:] for one in versions] == ["/v2/", "/v1/"]

    # The shapes bite: no title, a publisher that is a word, files without an address.
    graph.remove((dataset, DCTERMS.title, None)).remove((None, DCAT.accessURL, None))
    graph.set((dataset, DCTERMS.publisher, Literal("Cultura")))
    broken = {one.rpartition(" ")[2] for one in list_violations(graph)}
    assert broken == {str(DCTERMS.title), str(DCTERMS.publisher), str(DCAT.accessURL)}


def test_a_search_engine_finds_each_page_and_reads_its_dataset(demo: Demo) -> None:
    def list_pages(address: str) -> list[str]:
        return [str(one.text) for one in etree.fromstring(fetch(address)).iter("{*}loc")]

    def is_mapped() -> bool:
        pages = "\n".join(page for part in list_pages(index) for page in list_pages(part))
        return {one.public_id for one in demo.datasets} <= set(re.findall(r"/datos/(\w{10})-", pages))

    robots = fetch(f"{demo.url}/robots.txt").decode()
    (index,) = re.findall(r"Sitemap: (.*)", robots)
    until(is_mapped)
    closed = [re.escape(one).replace(r"\*", ".*") for one in re.findall(r"Disallow: (.*)", robots)]
    addresses = [
        f"{demo.url}{one}" for one in ("/catalog.ttl?page=2", "/oai?verb=Identify", "/api/3/action/package_list")
    ]
    for table in demo.tables if demo.is_whole else demo.tables[-2:]:
        (told,) = extruct.extract(fetch(name_dataset(table)), syntaxes=["json-ld"])["json-ld"]
        assert told.keys() >= MARKED
        assert (told["@type"], told["@id"], told["name"]) == ("Dataset", name_dataset(table), table.title)
        assert 50 <= len(told["description"]) <= 5000
        assert [one["name"] for one in told["variableMeasured"]] == [one["name"] for one in table.columns]
        assert told["distribution"][0]["sha256"] == hashlib.sha256(fetch(f"{table.url}datos.csv")).hexdigest()
        (catalogue,) = extruct.extract(fetch(told["includedInDataCatalog"]["url"]), syntaxes=["json-ld"])["json-ld"]
        assert told["includedInDataCatalog"].items() <= catalogue.items()
        addresses += [told["url"], *(one["contentUrl"] for one in told["distribution"])]
    assert not [one for one in addresses if re.match("|".join(closed), one.removeprefix(demo.url))]


def test_a_feed_reader_and_a_harvester_find_their_addresses_in_the_pages(demo: Demo) -> None:
    table = demo.tables[0]
    for page in (f"{demo.url}/datos/catalogo/", f"{demo.url}/{table.place}/datos/", name_dataset(table)):
        links = {one.get("type"): one.get("href") for one in html.fromstring(fetch(page)).findall(".//link[@type]")}
        feed = feedparser.parse(fetch(links["application/atom+xml"]))
        assert (feed.bozo, feed.version) == (False, "atom10")
        times = [one.updated_parsed for one in feed.entries]
        assert times == sorted(times, reverse=True)
        assert len(fetch(feed.entries[0].enclosures[0].href)) == int(feed.entries[0].enclosures[0].length)
        assert links.keys() >= set(SYNTAXES.values())
    assert (feed.entries[0].link, feed.feed.title) == (table.url, table.title)
    for syntax in SYNTAXES.values():
        assert (URIRef(page), RDF.type, DCAT.Dataset) in Graph().parse(data=fetch(links[syntax]), format=syntax)


@pytest.mark.parametrize("method", ["GET", "POST"])
def test_a_university_harvests_all_then_a_set_then_what_is_new(demo: Demo, method: str) -> None:
    site = Sickle(f"{demo.url}/oai", http_method=method, proxies={"http": "", "https": ""})

    records = list(site.ListRecords(metadataPrefix="oai_dc", ignore_deleted=True))

    told = sorted(
        (one.metadata["relation"][0], *one.metadata["title"]) for one in records if "relation" in one.metadata
    )
    assert told == sorted((f"{one.url}datos.csv", one.title) for one in demo.datasets)
    stamps = sorted(one.header.datestamp for one in records)
    assert datetime.fromisoformat(site.Identify().earliestDatestamp) <= datetime.fromisoformat(stamps[0])
    assert [one.metadataPrefix for one in site.ListMetadataFormats()] == ["oai_dc"]
    assert {one.setSpec for one in site.ListSets()} >= {name for one in records for name in one.header.setSpecs}
    since, name = stamps[len(stamps) // 2], f"place-{demo.place}"
    recent = site.ListIdentifiers(metadataPrefix="oai_dc", set=name, ignore_deleted=True, **{"from": since})
    headers = [one.header for one in records if one.header.datestamp >= since and name in one.header.setSpecs]
    assert [one.identifier for one in recent] == [one.identifier for one in headers]
    last = records[-1]
    assert site.GetRecord(identifier=last.header.identifier, metadataPrefix="oai_dc").metadata == last.metadata
    with pytest.raises(oaiexceptions.NoRecordsMatch):
        site.ListRecords(metadataPrefix="oai_dc", until="1999-01-01")
