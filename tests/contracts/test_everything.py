"""The download of everything holds all that is public, in tables that join, and nothing else."""

from __future__ import annotations

import csv
import errno
import io
import json
import os
import zipfile
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from time import time
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.catalogue.erasure.events import ErasureRepeated
from tequio.contributions import actions as moderating
from tequio.contributions.events import CopiesErased
from tequio.contributions.models import Contribution
from tequio.kit import clock
from tequio.kit.dataset import every_table
from tequio.kit.dictionary import dictionaries
from tequio.people import actions as directory
from tequio.people.models import Contact, User
from tequio.plans import actions as drafting
from tequio.plans.models import Commitment
from tequio.portal import dataset
from tequio.portal.reactions import REACTIONS, forget_download, forget_words
from tequio.tracking.tests import worlds as following
from tequio.web import keeper
from tests.standing import AT

pytestmark = pytest.mark.slow

ADDRESS = "/datos/todo.zip"


@pytest.fixture
def world(standing: SimpleNamespace, db: None, settings: Any, tmp_path: Path) -> Iterator[SimpleNamespace]:
    settings.HOME, settings.BASE_URL = tmp_path, "http://testserver"
    with clock.frozen(AT):
        yield standing


def download(client: Client | None = None) -> dict[str, str]:
    answer = (client or Client()).get(ADDRESS)
    assert answer.status_code == 200
    with zipfile.ZipFile(io.BytesIO(b"".join(answer))) as book:  # type: ignore[arg-type]
        return {name: book.read(name).decode() for name in book.namelist()}


def rows(files: dict[str, str], name: str) -> list[dict[str, str]]:
    assert files[f"{name}.csv"].startswith("\ufeff")
    return list(csv.DictReader(io.StringIO(files[f"{name}.csv"][1:], newline="")))


@pytest.mark.postgres
def test_its_tables_join_are_explained_and_lead_to_pages_that_open(world: SimpleNamespace) -> None:
    files = download()
    explained = {(one["file"], one["field"]) for one in rows(files, "diccionario")}

    for table in json.loads(files["datapackage.json"])["resources"]:
        found, names = rows(files, table["name"]), [one["name"] for one in table["schema"]["fields"]]
        assert files[table["path"]][1:].splitlines()[0] == ",".join(dict.fromkeys(names))
        assert {(table["path"], one) for one in names} <= explained
        assert f"{table['path']} ({len(found)})" in files["LEEME.txt"]
        for join in table["schema"].get("foreignKeys", ()):
            known = {one[join["fields"]] for one in rows(files, join["reference"]["resource"])}
            assert {one[join["fields"]] for one in found} - {""} <= known
        for one in found[:1]:
            assert one["page"].startswith("http://testserver/")
            assert Client().get(one["page"]).status_code == 200, one["page"]
    assert {one["institution"] for one in rows(files, "partes")} - {""} <= {
        one["id"] for one in rows(files, "instituciones")
    }
    assert "2023-06-12 15:00 UTC" in files["LEEME.txt"]
    assert "CC BY 4.0" in files["README.txt"]


@pytest.mark.postgres
def test_it_holds_what_each_room_published(world: SimpleNamespace) -> None:
    following.report(world.milestone, "stuck", world.liaison, AT, note="Falta una firma.")
    files = download()

    published = Commitment.objects.filter(state="published", plan__state="published")
    assert {one["title"] for one in rows(files, "compromisos")} == {one.title for one in published}
    assert [one["evidence"] for one in rows(files, "evidencias")] == [world.accepted.public_id]
    for name in ("hitos", "cambios", "cortes", "evaluaciones", "indicadores", "preguntas", "encuentros",
                 "cartas-compromiso", "organizaciones", "aliados", "acercamientos", "temas", "dictamen"):  # fmt: skip
        assert rows(files, name), name


def test_a_file_that_the_dictionary_knows_is_among_its_tables() -> None:
    known = {field.where.partition(".")[0] for answer in dictionaries.ask() for field in answer}
    otherwise = {"corte", "informe", "necesidades"}  # as cortes, evaluaciones and necesidades-consultadas
    # What follows from the tables that are there, and the addresses that enlaces has.
    derived = {"alertas", "responsables", "ogp", "compromisos-por-grupo", "atrasados", "pasos-atrasados", "entregables"}
    derived |= {"datos/atrasados", "inventario-por-institucion", "anexo", "proyectos-del-nucleo", "sin-respuesta"}
    derived |= {"anuario/<año>"}
    # They change without any fact, so the file that is kept would be stale, or hold words that were erased.
    moving = {"datos/uso", "tasas-de-respuesta", "cuestionarios/*/resultados", "citas"}
    moving |= {f"observatorio/{one}" for one in ("sitios", "cambios", "datos", "compromisos", "replicas")}

    assert known - otherwise - derived - moving <= {one.name for one in every_table()}


@pytest.mark.postgres
def test_it_holds_nothing_private_whoever_asks_first(world: SimpleNamespace) -> None:
    inside = Client()
    inside.force_login(world.coordination.user)
    drafts = (world.draft, world.draft_plan, world.hidden_milestone, world.pending, world.pledge_draft, world.ally)
    more = (
        world.gathering_draft,
        world.survey_draft,
        world.evaluation_draft,
        world.evaluation_open,
        world.registration,
    )
    contacts = list(Contact.objects.filter(is_public=False).values_list("value", flat=True))
    mails = [*User.objects.values_list("email", flat=True), *Contribution.objects.values_list("email", flat=True)]

    whole = "".join(download(inside).values())

    assert contacts
    secrets = [*(one.public_id for one in (*drafts, *more, world.reported)), *contacts, *filter(None, mails)]
    assert [one for one in (*secrets, world.draft.title, world.leader.name) if one in whole] == []


@pytest.mark.postgres
def test_what_is_withdrawn_or_hidden_leaves_it_at_once(world: SimpleNamespace) -> None:
    by: dict[str, Any] = {"actor": world.coordination, "at": AT}
    Contribution.objects.filter(pk=world.asked.pk).update(text="Palabras de más")
    assert "Palabras de más" in download()["preguntas.csv"]

    moderating.hide_contribution(contribution=world.asked, reason="spam", **by)
    assert "Palabras de más" not in "".join(download().values())

    drafting.withdraw_commitment(commitment=world.lab, reason="Error.", **by)
    whole = "".join(download().values())
    assert [one for one in (world.lab.title, world.milestone.public_id, world.milestone.title) if one in whole] == []


@pytest.mark.postgres
def test_what_is_public_no_more_does_not_stay_in_the_kept_file(world: SimpleNamespace, tmp_path: Path) -> None:
    download()
    (kept,) = tmp_path.rglob("*.whole")
    written = kept.read_bytes()

    for fact in dataset.TAKEN_BACK:
        kept.write_bytes(written)
        for react in REACTIONS[fact]:
            react(SimpleNamespace(subject=world.lab.urn, data={}))  # type: ignore[arg-type]

        assert list(tmp_path.rglob("*.whole")) == [], fact


def test_a_place_gives_no_rows_of_what_it_does_without(world: SimpleNamespace) -> None:
    directory.choose_parts(jurisdiction=world.jurisdiction, used=(), actor=world.coordination, at=AT)

    files = download()

    for name in ("encuentros", "aprendizajes", "cartas-compromiso", "cuestionarios", "respuestas", "indicadores",
                 "evaluaciones", "ods", "organizaciones", "aliados", "acercamientos"):  # fmt: skip
        assert rows(files, name) == [], name
    assert rows(files, "hitos")


def test_it_is_written_once_and_by_one_at_a_time(
    world: SimpleNamespace, monkeypatch, django_assert_max_num_queries
) -> None:
    first = download()
    with django_assert_max_num_queries(4):
        assert download() == first

    dataset.discard_download()
    monkeypatch.setattr("tequio.web.large.PATIENCE", 0)
    with keeper.take_turn(dataset.SHELF, is_office=False):
        busy = Client().get(ADDRESS)
    assert (busy.status_code, busy["Retry-After"]) == (503, "60")


def test_it_is_the_same_file_under_every_name_of_the_site(
    world: SimpleNamespace, django_assert_max_num_queries
) -> None:
    first = download()

    with django_assert_max_num_queries(4):
        assert download(Client(HTTP_HOST="localhost:8443")) == first


def test_a_full_disk_is_not_left_with_half_of_it(world: SimpleNamespace, tmp_path: Path, monkeypatch) -> None:
    def fill_disk(*_given: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(dataset, "_describe_package", fill_disk)

    assert Client(raise_request_exception=False).get(ADDRESS).status_code == 503
    assert [one.stat().st_size for one in keeper.find_shelf(dataset.SHELF).iterdir()] == [0, 0]  # lock and failure


@pytest.fixture
def large(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(dataset, "LARGE", 0)
    # A thread would not see this test's transaction.
    monkeypatch.setattr(keeper, "connection", io.StringIO())
    monkeypatch.setattr(keeper, "Thread", lambda target, args, daemon: SimpleNamespace(start=lambda: target(*args)))


@pytest.mark.usefixtures("large")
def test_nobody_waits_for_that_of_a_large_site_which_is_kept_for_an_hour(world: SimpleNamespace) -> None:
    assert Client().get(ADDRESS).status_code == 503
    first = download()
    following.report(world.milestone, "stuck", world.liaison, AT, note="Falta una firma.")
    assert download() == first
    os.utime(next(keeper.find_shelf(dataset.SHELF).glob("*.whole")), (0, time() - 3600))
    with clock.frozen(AT + timedelta(hours=1)):
        assert Client().get(ADDRESS).status_code == 503
        assert len(rows(download(), "cambios")) == len(rows(first, "cambios")) + 1


@pytest.mark.usefixtures("large")
def test_a_large_site_hands_over_nothing_withdrawn_though_no_worker_is_here(world: SimpleNamespace) -> None:
    Client().get(ADDRESS)
    assert world.lab.title in download()["compromisos.csv"]

    drafting.withdraw_commitment(commitment=world.lab, reason="Error.", actor=world.coordination, at=AT)

    assert Client().get(ADDRESS).status_code == 503
    assert world.lab.title not in download()["compromisos.csv"]
    deleting = {fact for fact, heard in REACTIONS.items() if {forget_download, forget_words} & set(heard)}
    assert deleting == {*dataset.TAKEN_BACK, CopiesErased, ErasureRepeated}  # traces beside those of erasing


@pytest.mark.parametrize(
    ("action", "more"),
    [
        (directory.publish_contact, {"is_public": False}),
        (directory.end_contact, {"ends_on": AT.date() - timedelta(days=1)}),
        (directory.forget_contact, {}),
    ],
)
@pytest.mark.usefixtures("large")
def test_a_large_site_hands_over_no_contact_that_is_public_no_more(
    world: SimpleNamespace, action: Any, more: dict[str, Any]
) -> None:
    contact = Contact.objects.create(post=world.contact.post, kind="email", value="enlace@example.org", is_public=True)
    Client().get(ADDRESS)
    assert contact.value in download()["directorio.csv"]

    action(contact=contact, **more, actor=world.coordination, at=AT)

    assert Client().get(ADDRESS).status_code == 503
    assert contact.value not in download()["directorio.csv"]
