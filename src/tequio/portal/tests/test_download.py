"""The download of everything: what it holds, and how long it is kept."""

from __future__ import annotations

import io
import json
import zipfile
from datetime import timedelta
from functools import partial
from time import time
from types import SimpleNamespace

import pytest

from tequio.kit.dataset import PAGE, OpenTable
from tequio.kit.dictionary import column
from tequio.people.tests.rows import rewrite
from tequio.plans import actions as plans
from tequio.portal import dataset, reactions
from tequio.record import queries as record
from tequio.web import keeper

SITE = "https://example.org"


@pytest.fixture
def fetch(country, settings, tmp_path, monkeypatch, at):
    """Return the files of a download of two tables; None while it is being written."""
    settings.HOME = tmp_path
    guides = OpenTable(
        "guias", "Guías", (column("n", "integer", "N", "N"),), lambda *_: [{"n": 1, PAGE: "/"}], "drafting"
    )
    monkeypatch.setattr(dataset, "every_table", lambda: [dataset.PLACES, guides])

    def read(tag, site=SITE, minutes=0):
        monkeypatch.setattr(keeper, "time", lambda: time() + 60 * minutes)
        if (file := dataset.open_download(tag, site=site, at=at + timedelta(minutes=minutes))) is None:
            return None
        with file, zipfile.ZipFile(file) as book:
            return {name: book.read(name).decode("utf-8-sig") for name in book.namelist()}

    return read


def test_it_has_the_rows_of_each_place_but_for_parts_that_are_off(country, fetch, at):
    leon = rewrite(country.leon, unused_parts=["drafting"])
    files = fetch("a")
    assert (
        files["lugares.csv"].splitlines()[4]
        == f"{leon.public_id},León,{leon.urn},municipality,{country.gto.public_id},{SITE}/leon/"
    )
    assert (leon.public_id in files["guias.csv"], country.jurisdiction.public_id in files["guias.csv"]) == (False, True)
    places, guides = (one["schema"] for one in json.loads(files["datapackage.json"])["resources"])
    assert (places["primaryKey"], "foreignKeys" in places, guides["fields"][2]["type"]) == ("place", False, "integer")
    assert guides["foreignKeys"] == [{"fields": "place", "reference": {"resource": "lugares", "fields": "place"}}]
    with zipfile.ZipFile(io.BytesIO(), "w") as book:
        dataset.write_place(book, leon, site=SITE, at=at)
        assert len(book.read("lugares.csv").splitlines()) == 2


def test_it_is_kept_until_its_tag_or_site_changes_or_something_is_taken_back(fetch, monkeypatch):
    monkeypatch.setattr(dataset, "LARGE", 10)
    assert fetch("a") == fetch("a", minutes=1)
    assert "15:02" in fetch("b", minutes=2)["LEEME.txt"]
    for minutes, forget in ((3, reactions.forget_download), (4, reactions.forget_words)):
        forget(SimpleNamespace(subject=record.urn("plan", "0000000000"), data={}))
        assert f"15:0{minutes}" in fetch("b", minutes=minutes)["LEEME.txt"]
    assert "otro.example.org" in fetch("b", "https://otro.example.org")["lugares.csv"]


def test_a_large_site_keeps_it_for_an_hour_unless_something_is_withdrawn(country, fetch, monkeypatch):
    monkeypatch.setattr(dataset, "LARGE", 9)
    monkeypatch.setattr(keeper, "connection", io.BytesIO())  # the writer closes its own
    monkeypatch.setattr(keeper, "Thread", lambda target, args, **_: SimpleNamespace(start=partial(target, *args)))
    assert [bool(fetch(tag, minutes=n)) for tag, n in (("a", 0), ("b", 59), ("b", 60), ("c", 0))] == [
        False,
        True,
        False,
        True,
    ]
    plans.withdraw_plan(plan=country.plan, reason="Se rehace.", **country.by)
    assert fetch("c") is None
