"""Whoever asks each night only for what changed holds what a whole harvest would give."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from django.test import Client
from lxml import etree

from tequio.catalogue import actions
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_shelf import keep_apart, rows
from tequio.kit.clock import now
from tequio.people import actions as people
from tequio.people.models import Institution, Merge

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def harvest_records(since: datetime) -> dict[str, bytes]:
    asked = {"verb": "ListRecords", "metadataPrefix": "oai_dc", "from": f"{since:%Y-%m-%dT%H:%M:%SZ}"}
    page = etree.fromstring(Client().get("/oai", asked).content)
    return {str(one[0][0].text): etree.tostring(one) for one in page.iter("{*}record")}


def harvest_dcat(since: datetime) -> set[str]:
    page = Client().get("/catalog.jsonld", {"modified_since": since.isoformat()}).json()
    return {one["dct:identifier"] for one in page.get("dcat:dataset", ())}


@pytest.mark.postgres
def test_no_change_is_missed(settings: Any, tmp_path: Path) -> None:
    began = at = now()
    world = keep_apart(settings, tmp_path, at)
    dataset, other = (worlds.published(world, at, rows(one), title=one) for one in ("Cine", "Circo"))
    second = worlds.keep(world, dataset, at, rows("Danza"))
    a, b, c = (
        Institution.objects.create(jurisdiction=world.jurisdiction, name=f"Casa {one}", sector="government")
        for one in "ABC"
    )
    why = {"reason": "Hubo un error."}
    changes: list[Callable[..., object]] = [
        partial(actions.change_dataset, dataset=dataset, values={"title": "Funciones"}, **why),
        partial(actions.publish_version, version=second),
        partial(erase_version, version=second, **why),
        partial(actions.change_dataset, dataset=dataset, values={}, institution=a, **why),
        partial(people.merge_institutions, kept=b, merged=a),
        partial(people.merge_institutions, kept=c, merged=b),
        lambda **by: people.part_institutions(merge=Merge.objects.latest("pk"), **by),
        partial(actions.WORKFLOW.withdraw, item=dataset, **why),
    ]
    held = harvest_records(began)
    for step, change in enumerate(changes):
        at += timedelta(minutes=1)
        change(actor=world.coordination, at=at)
        news = harvest_records(at)
        held |= news
        assert (list(news), held) == ([dataset.urn], harvest_records(began)), step
        assert harvest_dcat(at) == (set() if change is changes[-1] else {dataset.urn}), step

    for used, expected in (([], set()), (["catalogue"], {other.urn}), (["catalogue", "gatherings"], set())):
        at += timedelta(minutes=1)
        people.choose_parts(jurisdiction=world.jurisdiction, used=used, actor=world.coordination, at=at)
        assert harvest_dcat(at) == expected, used


def test_no_description_keeps_a_column_or_a_cell_that_was_erased(settings: Any, tmp_path: Path) -> None:
    world = keep_apart(settings, tmp_path, now())
    dataset = worlds.published(world, now(), rows("Cine"))
    leak = worlds.publish(world, dataset, now(), rows("Sigilo").replace("taller", "sigilo"), "Con otra columna.")
    below = f"/nl/datos/{dataset.public_id}/"
    of_site = ("catalog.ttl", "catalog.atom", "oai?verb=ListRecords&metadataPrefix=oai_dc", "api/action/package_search")
    own = ("dcat.jsonld", "versiones.atom", "datapackage.json", "croissant.json", "datos.csv-metadata.json")
    addresses = [dataset.get_absolute_url(), *(f"/{one}" for one in of_site), *(below + one for one in own)]
    assert sum("sigilo" in Client().get(one).text for one in addresses) >= 4

    erase_version(version=leak, reason="Tenía datos personales.", **world.by)

    for answer in map(Client().get, addresses):
        assert (answer.status_code, "sigilo" in answer.text.lower()) == (200, False), answer.request
