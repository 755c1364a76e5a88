"""Whoever keeps an observatory is told that…"""

from __future__ import annotations

from functools import partial
from io import BytesIO

import pytest
from django.urls import reverse

from tequio.files.tests.conftest import folder
from tequio.kit.actor import SYSTEM
from tequio.observatory.history import actions as history
from tequio.observatory.history.intake import import_table
from tequio.observatory.history.models import HistorySource
from tequio.observatory.sites.actions import choosing
from tequio.observatory.sites.cli import observe_site
from tequio.observatory.witnessing import actions as witnessing
from tequio.observatory.witnessing import imports
from tequio.observatory.witnessing.cli import drop_site
from tequio.observatory.witnessing.document import Card
from tequio.people.tests import worlds
from tequio.record import keeper
from tequio.tlog.note import COSIGNATURE, SigningKey
from tequio.tlog.tests.loopback import answering, saying
from tests.refusals import assert_barred, refused

__all__ = ["folder"]

FAR, KEY = "https://lejos.example", str(SigningKey.make("lejos.example/bitacora").verifier)


@pytest.fixture
def world(db, at, settings, tmp_path):
    settings.HOME = tmp_path
    made = worlds.nuevo_leon(at)
    made.by = {"actor": made.coordination, "at": at}
    return made


def test_a_source_is_not_published_without_its_name_its_credit_and_its_places(world, at) -> None:
    about, table = {"name": "Matriz", "credit": "Red, CC BY"}, BytesIO(b"Clave,Compromiso\nA1,Abrir\nA2,Medir\n")
    with refused("which column holds the country, state or municipality", ""):
        import_table(jurisdiction=world.jurisdiction, file=table, dated_on=at.date(), **about, **world.by)
    source = HistorySource.objects.get()
    with refused("No file of this source", ""):
        history.set_source_public(source=source, is_public=True, **world.by)
    for field in about:
        with refused("Write something", field):
            history.describe_source(source=source, **about | {field: " "}, **world.by)


def test_a_site_is_read_once_and_while_there_is_room(world, monkeypatch) -> None:
    monkeypatch.setattr("tequio.observatory.sites.checks.MOST_SITES", 1)
    add = partial(choosing.add_site, place=world.jurisdiction, **world.by)
    with refused("has the address “otro”"):
        observe_site("otro", FAR, "", is_private=False)
    site = add(address=FAR)
    with refused("in the observatory already", "address"):
        add(address=f"{FAR}/jal/")
    with refused("already reads 1 sites"):
        add(address="https://otro.example")
    assert_barred(world.coordination, reverse("observatory:add_site", args=["nl"]), "already reads 1 sites")

    choosing.retire_site(site=site, reason="Cerró su portal.", **world.by)
    add(address="https://otro.example")
    with refused("already reads 1 sites"):
        choosing.ask_for_look(site=site, **world.by)
    with refused("no longer read"):
        choosing.trust_anew(site=site, reason="Cambió su llave.", **world.by)


def test_it_follows_few_lists_and_only_public_ones(world) -> None:
    follow = partial(choosing.set_reading_rules, place=world.jurisdiction, still_days=90, **world.by)
    lists = [f"{FAR}/{number}.csv" for number in range(choosing.MOST_LISTS + 1)]
    follow(lists=lists[1:])
    with refused("follows at most", "lists"):
        follow(lists=lists)
    for wrong in ("sitios", f"{FAR}/{'a' * choosing.LONGEST_ADDRESS}"):
        with refused("not a public address", "lists"):
            follow(lists=[wrong])


def test_a_witness_is_another_site_called_by_its_own_safe_address(settings) -> None:
    with answering(saying("200 OK", f"log {KEY} {FAR}/bitacora\nquorum none\n".encode())) as other:
        with refused("begins with https://", "address"):
            imports.read_invited(other.url, is_private=False)
        with refused(f"calls itself {FAR}.", "address"):
            imports.read_invited(other.url, is_private=True)
        with refused("not the link of an invitation", "link"):
            imports.read_invitation(other.url, is_private=True)
        settings.BASE_URL = other.url
        with refused("this very site", "address"):
            imports.read_invited(other.url, is_private=True)


def test_there_is_one_agreement_with_a_site_and_none_to_end_before(site, at, settings, tmp_path) -> None:
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    settings.BASE_URL, settings.LOG_ORIGIN = "https://aqui.example", "aqui.example/bitacora"
    keeper.settle(at=at)
    with refused("nothing to end"):
        drop_site(FAR)
    card = Card(settings.BASE_URL, "invited", str(SigningKey.make("lejos.example", COSIGNATURE).verifier), 1, [KEY])
    said = {"address": FAR, "is_private": False, "actor": SYSTEM, "at": at}
    witnessing.accept_partner(code="c0" * 16, card=card, **said)
    with refused("an agreement with that site already"):
        witnessing.invite_partner(keys=[KEY], **said)
