"""A copy of a site starts beside the running original: it notices before it signs anything. Nobody else is stopped."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

import pytest
from django.test import Client

from tequio.record import cosigning, keeper, queries
from tequio.record.models import Installation, Log
from tequio.record.tests.bells import ring
from tequio.tlog.folder import Folder
from tequio.tlog.note import SigningKey
from tequio.tlog.tests.witnessed import Site, serving

pytestmark = pytest.mark.django_db
ANOTHER = "0f" * 16


@pytest.fixture
def original(log: Folder, at: datetime, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    """Whoever answers under the log's name; the test writes what it says."""
    ring(at)
    keeper.settle(at=at)
    ring(at)
    with serving(tmp_path / "original") as site:
        site.folder.mkdir()
        monkeypatch.setattr(cosigning, "find_original", lambda _log: f"{site.url}/place")
        yield site


def size() -> int:
    return Log.objects.get().checkpoints.filter(published_at__isnull=False).latest("size").size


def started(site: Site, said: str) -> str:
    """Start a keeper while the site answers so; return what keeps it from signing."""
    (site.folder / "place").write_text(said)
    keeper.Keeper(asks_original=True).round()
    return Log.objects.get().trouble


def test_a_copy_beside_the_running_original_signs_nothing_until_that_is_gone(original: Site) -> None:
    before = size()

    trouble = started(original, f"{ANOTHER}\n{queries.keys_of(Log.objects.get())[0]}\n")

    assert trouble.startswith("this is a copy")
    assert size() == before
    (original.folder / "place").unlink()
    keeper.Keeper(asks_original=True).round()
    assert Log.objects.get().trouble == ""
    assert size() > before


@pytest.mark.slow
@pytest.mark.parametrize(
    "said", ["", "<!doctype html>", f"{ANOTHER}\n", f"{ANOTHER}\n{SigningKey.make('other').verifier}\n"], ids=range(4)
)
def test_any_other_answer_stops_nobody(original: Site, said: str) -> None:
    before = size()

    assert started(original, said) == ""
    assert size() > before


def test_the_original_knows_itself_also_when_a_second_keeper_starts(
    original: Site, client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    fetch = cosigning.remote.fetch

    def answered(url: str, **how: object) -> object:
        """Answer as the site itself does at this moment, while another keeper starts."""
        (original.folder / "place").write_bytes(client.get("/registro/bitacora/lugar/").content)
        Installation.objects.update(started=ANOTHER)
        return fetch(url)

    monkeypatch.setattr(cosigning.remote, "fetch", answered)

    assert started(original, "") == ""
    assert original.read == ["/place"]


@pytest.mark.parametrize(
    ("origin", "asked"),
    [
        ("example.gob.mx/bitacora", "https://example.gob.mx/registro/bitacora/lugar/"),
        ("example.gob.mx/bitacora/2", "https://example.gob.mx/registro/bitacora/lugar/"),
        ("127.0.0.1:8000/bitacora", ""),
        ("127.0.0.1/bitacora", ""),
        ("localhost/bitacora", ""),
        ("log.example/bitacora", ""),
        ("tequio.local/bitacora", ""),
        ("example.gob.mx:8443/bitacora", ""),
    ],
)
def test_only_a_name_of_the_public_internet_is_asked(origin: str, asked: str) -> None:
    assert cosigning.find_original(Log(origin=origin)) == asked
