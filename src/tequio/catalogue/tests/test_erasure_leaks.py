"""A leak that is found later is erased everywhere; its hash and the reason stay. Backups: tests/cli/test_leaks.py."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable
from datetime import datetime, timedelta
from hashlib import sha256
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.urls import reverse

from tequio.catalogue.actions.datasets import WORKFLOW, draft_dataset
from tequio.catalogue.actions.versions import publish_version, withdraw_version
from tequio.catalogue.ckan import names
from tequio.catalogue.ckan.vocab import TABLE
from tequio.catalogue.erasure import reactions, tasks
from tequio.catalogue.erasure.actions import erase_version, repeat_erasure
from tequio.catalogue.erasure.queries import find_twins
from tequio.catalogue.erasure.tasks import Sweeper
from tequio.catalogue.models import Version
from tequio.catalogue.queries import copies
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_checking import check_here, make_curp, send_file
from tequio.catalogue.tests.worlds_leaks import PLANTED, find_planted
from tequio.catalogue.tests.worlds_shelf import keep_apart, rows
from tequio.catalogue.uploads.actions import publish_upload
from tequio.files import bucket, storage
from tequio.jobs.worker import drain
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.policy import Denied
from tequio.record import queries as record
from tequio.tables.query.question import Question
from tests.ports import free_port
from tests.s3 import BUCKET, serve_bucket

pytestmark = pytest.mark.postgres

# It stands in a cell, and in the name of a column, as in a file without a header.
LEAK = f"taller,asistentes,{PLANTED}\nCine,10,a\nDanza con {PLANTED},11,b\n"
SAID = {"reason": "Tenía un domicilio.", "is_understood": "on"}


@pytest.fixture
def world(db: None, settings: Any, tmp_path: Path, at: datetime) -> SimpleNamespace:
    return keep_apart(settings, tmp_path, at)


@pytest.fixture
def erase(world: SimpleNamespace, django_capture_on_commit_callbacks: Any) -> Callable[..., str]:
    """Send the form that erases a version, and return the page that follows."""

    def send(version: Version, **more: Any) -> str:
        with django_capture_on_commit_callbacks(execute=True):
            answer = world.browser.post(reverse("catalogue:erase_version", args=version.address), SAID | more)
        return world.browser.get(answer.url).content.decode()

    return send


@pytest.mark.slow
def test_nothing_of_a_leak_is_left_in_any_file_table_or_answer(
    world: SimpleNamespace, at: datetime, tmp_path: Path, erase: Callable[..., str]
) -> None:
    dataset = worlds.published(world, at, rows("Cine"))
    stored, visitor = set(storage.stored_hashes()), Client()
    leak = publish_upload(upload=check_here(send_file(world, dataset, at, LEAK), at), **world.by)
    again = check_here(send_file(world, dataset, at, LEAK.replace(",", ";")), at)
    mended = check_here(send_file(world, dataset, at, rows("Cine", "Danza")), at)
    files = [reverse("catalogue:download", args=[*leak.address, one]) for one in ("csv", "json", "xlsx", "parquet")]
    for url in files:
        assert visitor.get(url).getvalue()
    assert PLANTED in str(copies.ask_version(leak, Question()).rows)
    assert {"catalogue_column", "catalogue_upload", "catalogue_version"} < find_planted(tmp_path)

    assert "Se borró 1 versión" in erase(leak)

    assert find_planted(tmp_path) == set()
    # Parquet and workbooks are packed, so that no search of bytes would see into them: none of them is left at all.
    needed = {mended.sha256, *mended.version.distributions.values_list("sha256", flat=True)}
    assert set(storage.stored_hashes()) == stored | needed
    assert {one.name for one in (tmp_path / "copies").iterdir()} == {dataset.current.sha256, mended.version.sha256}
    assert str(copies.database_path(leak)) not in {*copies._SERVING._open, *copies._SERVING._kept.list_versions()}
    for url in (*files, leak.get_absolute_url()):
        answer = visitor.get(url)
        assert answer.status_code == 410
        assert leak.sha256 in answer.content.decode()
        assert "Tenía un domicilio." in answer.content.decode()
    text = visitor.get(reverse("catalogue:version_text", args=leak.address)).content
    assert record.entries_of(dataset.urn)[0].stated.data["contents"] == sha256(text).hexdigest()
    assert visitor.get(f"/api/v1/datasets/{dataset.public_id}").json()["version"] == 1
    again.refresh_from_db()
    assert (again.stage, again.version) == ("cancelled", None)
    with pytest.raises(Denied, match="que se borró"):
        worlds.publish(world, dataset, at, LEAK)


def list_addresses(version: Version) -> tuple[list[str], list[str]]:
    """Return the addresses at which programs get the rows of a map, and those that only describe."""
    public_id, below = version.dataset.public_id, version.get_absolute_url()
    current, layer = below.removesuffix("v1/"), f"/nl/capas/collections/{public_id}"
    table, package = names.make_id(TABLE, public_id), names.make_id(names.DATASET, public_id)
    files = ("datos.csv", "datos.geojson", "datos.shp.zip", "datapackage.json", "diccionario.csv")
    return [
        *(start + one for start in (below, current) for one in files),
        *(below + one for one in ("teselas.json", "teselas/0/0/0.mvt", "mapa.svg", "paquete.zip")),
        *(layer + one for one in ("", "/schema", "/items", "/items/1", "/items?bbox=-101,25,-100,26")),
        f"/api/3/action/datastore_search?id={table}",
        f"/dataset/{package}/resource/{table}/download",
    ], [
        *(current + one for one in ("", "dcat.ttl", "versiones.atom")),
        *(f"/api/3/action/{one}" for one in (f"package_show?id={package}", "package_search")),
        "/catalog.ttl",
        "/catalog.atom",
        "/oai?verb=ListRecords&metadataPrefix=oai_dc",
        "/nl/capas/collections",
    ]


@pytest.mark.slow
@pytest.mark.parametrize("way", ["erased", "version withdrawn", "dataset withdrawn"])
def test_no_program_gets_the_rows_of_a_map_that_was_taken_back(
    world: SimpleNamespace, at: datetime, tmp_path: Path, erase: Callable[..., str], way: str
) -> None:
    places = f"taller,{PLANTED},latitud,longitud\nCine,a,25.68,-100.32\nDanza con {PLANTED},b,25.67,-100.28\n"
    leak = worlds.published(world, at, places).current
    giving, describing = list_addresses(leak)
    for url in (*giving, *describing):  # so that every copy is made, and everything remembered
        answer = Client().get(url, follow=True)
        assert (url, answer.status_code, bool(answer.getvalue())) == (url, 200, True)

    if way == "erased":
        erase(leak)
    elif way == "version withdrawn":
        withdraw_version(version=leak, reason="No.", **world.by)
    else:
        WORKFLOW.withdraw(item=leak.dataset, reason="No.", **world.by)

    for url in (*giving, *describing):
        answer = Client().get(url, follow=True)
        assert answer.status_code in ((403, 404, 410) if url in giving else (200, 403, 404, 410)), url
        assert PLANTED.encode() not in answer.getvalue().lower(), url
    if way == "erased":
        assert (find_planted(tmp_path), list(storage.stored_hashes())) == (set(), [])
        assert not list((tmp_path / "copies").iterdir())


@pytest.mark.slow
def test_postgresql_writes_anew_every_table_that_held_a_leak(
    world: SimpleNamespace, at: datetime, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    leak = publish_upload(upload=check_here(send_file(world, worlds.draft(world, at), at, LEAK), at), **world.by)
    held, rewritten = find_planted(tmp_path) & set(connection.introspection.table_names()), set()
    monkeypatch.setattr(tasks, "rewrite_tables", lambda tables, _horizon: rewritten.update(tables))

    erase_version(version=leak, reason="Tenía un domicilio.", **world.by)
    drain()

    assert held
    assert held <= rewritten if connection.vendor == "postgresql" else not rewritten


@pytest.mark.slow
def test_versions_with_the_same_rows_are_named_and_keep_their_bytes_until_they_go(
    world: SimpleNamespace, at: datetime, tmp_path: Path, erase: Callable[..., str]
) -> None:
    leak, twin = (worlds.published(world, at, LEAK, title=one).current for one in ("Talleres", "Su gemelo"))
    by = {"actor": world.coordination, "at": at}
    theirs = draft_dataset(institution=world.institutions.participation, values=worlds.DESCRIBED, **by)
    other = SimpleNamespace(liaison=world.coordination)
    foreign = publish_version(version=worlds.keep(other, theirs, at, LEAK), **by)

    asked = world.browser.get(reverse("catalogue:erase_version", args=leak.address))
    assert asked.context["form"]["also"].value() == [twin.public_id]
    assert foreign.get_absolute_url() in asked.content.decode()
    assert "sigue guardado" in erase(leak, also=[twin.public_id])

    assert PLANTED in str(copies.ask_version(foreign, Question()).rows)
    assert PLANTED.encode() in Client().get(reverse("catalogue:download", args=[*foreign.address, "csv"])).getvalue()
    world.browser.force_login(world.other_liaison.user)
    assert "sigue guardado" not in erase(foreign)
    assert (find_planted(tmp_path), list(storage.stored_hashes())) == (set(), [])


@pytest.mark.slow
@pytest.mark.parametrize(
    "wrong", [{"is_understood": ""}, {"reason": " "}, {"reason": f"Salía la CURP {make_curp(1)}."}, {"also": ["x"]}]
)
def test_nothing_is_erased_by_a_form_that_does_not_hold(
    world: SimpleNamespace, at: datetime, wrong: dict[str, Any]
) -> None:
    dataset = worlds.published(world, at, rows("Cine"))
    leak = worlds.publish(world, dataset, at, LEAK)

    answer = world.browser.post(reverse("catalogue:erase_version", args=leak.address), SAID | wrong, follow=True)

    assert f'id="id_{next(iter(wrong))}_error"' in answer.content.decode()
    assert not Version.objects.filter(standing="erased").exists()


@pytest.mark.slow
def test_every_machine_drops_its_own_copies(
    world: SimpleNamespace, at: datetime, settings: Any, tmp_path: Path, erase: Callable[..., str]
) -> None:
    dataset = worlds.published(world, at, rows("Cine"))
    stands, leak = dataset.current, worlds.publish(world, dataset, at, LEAK)
    withdrawn = withdraw_version(version=worlds.publish(world, dataset, at, rows("Circo")), reason="No.", **world.by)
    there = shutil.copytree(tmp_path / "copies", tmp_path / "another machine")
    for name in ("forgotten", "datasets in preparation"):
        (there / name).mkdir()
    for name in ("forgotten", stands.sha256, withdrawn.sha256):
        os.utime(there / name, ((now() - timedelta(hours=2)).timestamp(),) * 2)
    erase(leak)
    settings.COPIES_ROOT = there
    assert Client().get(reverse("catalogue:download", args=[*leak.address, "json"])).status_code == 410

    assert Sweeper().sweep_copies() == 3

    assert {one.name for one in there.iterdir()} == {stands.sha256, "datasets in preparation"}


@pytest.mark.slow
@pytest.mark.one_database
def test_a_bucket_loses_the_bytes_at_once_or_when_it_answers_again(
    world: SimpleNamespace,
    at: datetime,
    settings: Any,
    monkeypatch: pytest.MonkeyPatch,
    erase: Callable[..., str],
    django_capture_on_commit_callbacks: Any,
) -> None:
    def refuse(*_hashes: Any, **_when: Any) -> int:
        raise bucket.Away("it does not answer")

    with serve_bucket(free_port()) as environment:
        for name, value in environment.items():
            monkeypatch.setenv(name, value)
        settings.FILES_BUCKET = {"bucket": BUCKET, "prefix": "leaks"}
        erase(worlds.published(world, at, rows("Cine")).current)
        assert list(storage.stored_hashes()) == []

        leak = worlds.published(world, at, LEAK).current
        with monkeypatch.context() as away:
            away.setattr(bucket, "remove", refuse)
            assert "Lo seguimos intentando" in erase(leak)
        heard = SimpleNamespace(data={"version": leak.urn})
        # In a test the removal waits for the end of this block; on a site, it has been tried by then.
        with django_capture_on_commit_callbacks(execute=True), pytest.raises(OSError, match="still holds"):
            reactions.finish_erasure(heard)
        reactions.finish_erasure(heard)
        assert list(storage.stored_hashes()) == []
    bucket._open_store.cache_clear()


@pytest.mark.slow
def test_a_backup_from_before_it_was_published_loses_the_file_too(
    world: SimpleNamespace, at: datetime, tmp_path: Path, django_capture_on_commit_callbacks: Any
) -> None:
    dataset = worlds.draft(world, at)
    upload = check_here(send_file(world, dataset, at, LEAK), at)
    named = {"dataset": dataset.urn, "version": upload.version.urn, "source": upload.sha256}
    with pytest.raises(Denied):
        repeat_erasure(**named, **world.by)
    with pytest.raises(Denied):
        erase_version(version=upload.version, reason="Aún no.", **world.by)

    with django_capture_on_commit_callbacks(execute=True):
        repeat_erasure(**named, actor=SYSTEM, at=at)

    assert (find_planted(tmp_path), list(storage.stored_hashes())) == (set(), [])


def test_a_version_that_keeps_no_hash_of_its_file_has_no_twins_by_that_and_is_erased_whole(
    world: SimpleNamespace, at: datetime, erase: Callable[..., str]
) -> None:
    leak, other = (worlds.published(world, at, one).current for one in (worlds.REQUESTS, worlds.PARKS))
    Version.objects.update(source_sha256="")  # as where columns were left out, or the rows came in an ark
    leak.refresh_from_db()
    assert find_twins(leak) == []
    assert "Se borró 1 versión" in erase(leak)
    assert set(storage.stored_hashes()) == set(other.distributions.values_list("sha256", flat=True))
