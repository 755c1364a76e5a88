"""What harvesters are answered: pages, filters, errors, and nothing that is not public."""

from __future__ import annotations

import json
import re
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.conf import settings as site
from django.http import QueryDict
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st
from lxml import etree, html

from tequio.catalogue import actions
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.harvest import answering, forms
from tequio.catalogue.harvest.queries import listing
from tequio.catalogue.models import Dataset
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_harvest import WRITTEN, publish_barest, publish_dirtiest
from tequio.catalogue.tests.worlds_shelf import keep_apart, rows
from tequio.kit.clock import now
from tequio.people.models import Jurisdiction
from tests.chance import tries

LISTED = "verb=ListRecords&metadataPrefix=oai_dc"


@pytest.fixture
def world(db: None, settings: Any, tmp_path: Path) -> SimpleNamespace:
    return keep_apart(settings, tmp_path, now())


@pytest.fixture
def three(world: SimpleNamespace, monkeypatch: pytest.MonkeyPatch) -> list[Dataset]:
    """Three datasets, a day apart, on pages of one."""
    for module in (listing, answering):
        monkeypatch.setattr(module, "PER_PAGE", 1)
    said = (("Cine", "educ"), ("Teatro", "educ"), ("Teatro", "heal"))
    return [
        worlds.published(world, now() + timedelta(days=day), rows(title, theme), title=title, theme=theme)
        for day, (title, theme) in enumerate(said)
    ]


def walk(address: str) -> list[str]:
    """Return the urns of all that the pages of a catalogue hold, from one on."""
    page = Client().get(address.removeprefix(site.BASE_URL)).json()
    following = page["hydra:view"].get("hydra:next")
    return [one["dct:identifier"] for one in page.get("dcat:dataset", ())] + (
        walk(following["@id"]) if following else []
    )


def ask(query: str, address: str = "/oai") -> Any:
    answer = Client().get(f"{address}?{query}")
    assert (answer.status_code, answer["Content-Type"]) == (200, "text/xml; charset=utf-8")
    return etree.fromstring(answer.content)


def gather(query: str) -> list[str]:
    """Return the urns of a list of OAI-PMH; a deleted one after a minus sign."""
    page = ask(query)
    found = ["-" * (one.get("status") == "deleted") + one[0].text for one in page.iter("{*}header")]
    token = page.findtext(".//{*}resumptionToken")
    return found + (gather(f"verb=ListRecords&resumptionToken={token}") if token else [])


@pytest.mark.slow
@pytest.mark.postgres
def test_the_next_page_keeps_the_filters(three: list[Dataset]) -> None:
    first, second, third = (one.urn for one in three)
    since = three[1].created_at

    assert walk("/catalog.jsonld") == walk("/nl/catalog.jsonld?q=*:*") == [first, second, third]
    assert walk(f"/catalog.jsonld?modified_since={since.isoformat()}") == [second, third]
    assert walk("/catalog.jsonld?q=teatros") == [second, third]
    assert walk("/catalog.jsonld?fq=-groups:salud") == [first, second]
    assert (walk("/catalog.jsonld?page=3"), walk("/catalog.jsonld?page=999999999")) == ([third], [])
    assert gather(f"{LISTED}&set=theme-educ") == gather(f"{LISTED}&until={since:%Y-%m-%dT%H:%M:%SZ}") == [first, second]
    assert gather(f"{LISTED}&from={since:%Y-%m-%d}&until=9999-12-31") == [second, third]
    for one in ask("verb=ListSets").iter("{*}setSpec"):
        assert gather(f"{LISTED}&set={one.text}")


@pytest.mark.slow
@pytest.mark.postgres
def test_a_withdrawal_during_a_harvest_hides_no_other_dataset(world: SimpleNamespace, three: list[Dataset]) -> None:
    following = Client().get("/catalog.jsonld").json()["hydra:view"]["hydra:next"]["@id"]
    token = ask(LISTED).find(".//{*}resumptionToken")

    actions.WORKFLOW.withdraw(item=three[0], reason="Se repite.", **world.by)

    rest = [one.urn for one in three[1:]]
    assert walk(following) == gather(f"verb=ListRecords&resumptionToken={token.text}") == rest
    assert dict(token.attrib) == {"completeListSize": "3", "cursor": "0"}
    assert gather(LISTED) == [f"-{three[0].urn}", *rest]
    assert ask(f"verb=ListMetadataFormats&identifier={three[0].urn}")[2].get("code") == "noMetadataFormats"
    for name in ("dcat.ttl", "versiones.atom"):
        gone = Client().get(f"/nl/datos/{three[0].public_id}/{name}")
        assert (gone.status_code, gone.json()["detail"]) == (410, "Se repite.")


@pytest.mark.slow
def test_only_what_is_public_leaves(world: SimpleNamespace) -> None:
    draft = worlds.draft(world, now(), title="Secreto")
    leaky = worlds.published(world, now(), rows("Cine"), title="Funciones")
    worlds.keep(world, leaky, now(), rows("Circo"))
    version = worlds.publish(world, leaky, now(), rows("Danza"), "Secreto")
    below = f"/nl/datos/{leaky.public_id}/"
    of_site = ["/catalog.ttl", "/catalog.atom", f"/oai?{LISTED}"]
    addresses = [*of_site, *(f"/nl{one}" for one in of_site), f"{below}dcat.xml", f"{below}versiones.atom"]
    assert all("/v2/" in Client().get(one).text for one in addresses)

    erase_version(version=version, reason="Tenía datos personales.", **world.by)

    for text in (world.browser.get(one).text for one in addresses):
        assert "/v1/datos.csv" in text
        assert not re.search(f"Secreto|/v2/|{draft.public_id}", text)
    assert ask(f"verb=GetRecord&metadataPrefix=oai_dc&identifier={draft.urn}")[2].get("code") == "idDoesNotExist"
    assert world.browser.get(f"/nl/datos/{draft.public_id}/versiones.atom").status_code == 404
    Jurisdiction.objects.update(unused_parts=["catalogue"])
    assert not any(leaky.public_id in Client().get(one).text for one in of_site)
    assert [one for one in addresses[len(of_site) :] if Client().get(one).status_code != 404] == [f"{below}dcat.xml"]
    assert ask("verb=ListSets")[2].get("code") == "noSetHierarchy"


@pytest.mark.slow
@pytest.mark.postgres
def test_answers_are_for_machines(world: SimpleNamespace) -> None:
    below = f"/nl/datos/{publish_dirtiest(world, now()).public_id}/"
    graphs = [f"{start}.{ending}" for start in ("/catalog", f"{below}dcat") for ending in ("ttl", "xml", "jsonld")]
    for address in (*graphs, "/catalog.atom", f"{below}versiones.atom", f"/oai?{LISTED}"):
        answer, head = Client().get(address), Client().head(address, headers={"Accept-Language": "en"})
        assert (head.status_code, head["ETag"], head["Access-Control-Allow-Origin"]) == (200, answer["ETag"], "*")
        assert not answer.cookies
        assert Client().get(address, headers={"If-None-Match": answer["ETag"]}).status_code == 304
        if "xml" in answer["Content-Type"]:
            assert WRITTEN.replace("\u2028 ", "") in "".join(map(str, etree.fromstring(answer.content).itertext()))
    posted = Client(enforce_csrf_checks=True).post("/nl/oai", LISTED, "application/x-www-form-urlencoded")
    assert "<dc:title>" in posted.text


@pytest.mark.slow
def test_what_cannot_be_read_is_refused_with_a_problem(world: SimpleNamespace) -> None:
    wrong = ("page=0", "page=٣", f"page={'9' * 5000}", "after=x", "after=0000000000", "q=a&q=b", "fq=nada:(")
    times = ("ayer", "0001-01-01T00:00:00%2B05:00", "%ED%A0%80")
    expected = {f"/catalog.ttl?{one}": 400 for one in (*wrong, *(f"modified_since={one}" for one in times))}
    expected |= dict.fromkeys(
        ("/catalog.xml?q=%00", "/nadie/catalog.ttl", "/nadie/oai", "/nl/datos/0000000000/dcat.ttl"), 404
    )
    for address, status in expected.items():
        answer = Client().get(address)
        assert (answer.status_code, answer["Content-Type"]) == (status, "application/problem+json"), address


def test_each_error_of_oai_has_its_code_and_repeats_no_illegal_argument(world: SimpleNamespace) -> None:
    days = ("from=2024-02-30", "from=2024-01-02&until=2024-01-01", "from=2024-01-01&until=2024-01-02T00:00:00Z")
    listed = (*days, "until=2024", "set=%0B", "resumptionToken=x", "metadataPrefix=oai_dc")
    wrong = {
        "badVerb": ["", "verb=%EF%BF%BF", "verb=Identify&verb=Identify"],
        "badArgument": ["verb=Identify&%01=1", "verb=GetRecord", *(f"{LISTED}&{one}" for one in listed)],
        "badResumptionToken": [
            "verb=ListSets&resumptionToken=x",
            *(f"verb=ListRecords&resumptionToken={one}" for one in ('<">', "///0000000000/1/2")),
        ],
        "cannotDisseminateFormat": ["verb=ListIdentifiers&metadataPrefix=marc"],
        "idDoesNotExist": ["verb=ListMetadataFormats&identifier=oai:otro:1"],
        "noRecordsMatch": [LISTED, f"{LISTED}&set=otro"],
    }
    for code, queries in wrong.items():
        for query in queries:
            _date, request, error = ask(query)
            assert (error.get("code"), not request.attrib) == (code, code in ("badVerb", "badArgument")), query


@pytest.mark.slow
def test_a_page_tells_search_engines_of_its_dataset_whatever_its_words(world: SimpleNamespace) -> None:
    def read(dataset: Dataset) -> Any:
        page = html.fromstring(Client().get(dataset.get_absolute_url()).text)
        (block,) = page.xpath("//script[@type='application/ld+json']/text()")
        assert "<" not in block
        return json.loads(block)

    bare, dirty = read(publish_barest(world, now())), read(publish_dirtiest(world, now()))

    assert len(bare["description"]) >= 50
    assert (len(dirty["description"]), dirty["temporalCoverage"], dirty["version"]) == (5000, "../0001-01-01", "2")
    assert dirty["variableMeasured"][0] == {"@type": "PropertyValue", "name": "parque"} | dict.fromkeys(
        ("alternateName", "description", "unitText"), WRITTEN
    )
    assert "ld+json" not in world.browser.get(worlds.draft(world, now()).get_absolute_url()).text


STAMPS = st.datetimes(timezones=st.just(UTC)).map(lambda at: at.isoformat(timespec="seconds")[:19] + "Z")
WORDS = st.one_of(st.text(max_size=30), STAMPS, STAMPS.map(lambda one: one[:10]), st.just("oai_dc"))


@pytest.mark.slow
@tries(150)
@given(st.dictionaries(st.sampled_from(["from", "until", "set", "page", "modified_since"]), WORDS, max_size=2))
def test_any_words_are_read_or_refused_and_a_token_keeps_its_selection(said: dict[str, str]) -> None:
    sent = QueryDict(LISTED, mutable=True)
    sent.update(said)
    with suppress(ValueError):
        assert isinstance(forms.read_paging(sent)["modified_since"], datetime | None)
    try:
        chosen = forms.read_selection(forms.read_arguments(sent))
    except forms.Fault:
        return
    resumed = forms.Selection(chosen.since, chosen.until, chosen.set, "0123456789", 100, 101)
    assert forms.read_selection({"resumptionToken": resumed.token}) == resumed
