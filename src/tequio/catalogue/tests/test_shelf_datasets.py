"""Describing, correcting, deleting and withdrawing datasets and their versions."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from functools import partial
from hashlib import sha256
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.catalogue import actions
from tequio.catalogue.models import Dataset, Series
from tequio.catalogue.periods import find_due_day
from tequio.catalogue.planning.vocab import PERIODICITY
from tequio.catalogue.policies.datasets import can_draft_datasets, can_open_data
from tequio.catalogue.queries.datasets import datasets_for, rules_of
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_shelf import keep_apart, rows
from tequio.catalogue.uploads import actions as uploads
from tequio.catalogue.vocab import Frequency
from tequio.contributions.tests import worlds as voices
from tequio.files import storage
from tequio.kit.policy import Denied, Refused
from tequio.people import actions as people
from tequio.people import queries as directory
from tequio.people.tests import worlds as places
from tequio.record import queries as record
from tests.races import do_together

pytestmark = pytest.mark.postgres

FORM = {
    "title": "Becas  otorgadas",
    "description": "Cada beca.\r\nCon su monto.",
    "theme": "educ",
    "unit": "Dirección de Becas",
    "frequency": "annual",
    "licence": "cc-by-4.0",
    "by_sex": "yes",
}
NOT_OPEN = "no son datos abiertos"


@pytest.fixture
def world(db: None, settings: Any, tmp_path: Path, at: datetime) -> SimpleNamespace:
    return keep_apart(settings, tmp_path, at)


def address(name: str, dataset: Dataset, *more: Any) -> str:
    return reverse(f"catalogue:{name}", args=["nl", dataset.public_id, *more])


def test_a_liaison_describes_a_dataset_and_finds_it_as_she_typed_it(world: SimpleNamespace) -> None:
    more = {"keywords": "beca, Apoyo; apoyo,,", "covers_from": "2021", "covers_to": "06/2023", "series": "Becas"}
    foreign = {"institution": world.institutions.participation.pk}

    world.browser.post("/nl/datos/nuevo/", FORM | more | foreign)

    made = Dataset.objects.get()
    assert (made.title, made.description) == ("Becas otorgadas", "Cada beca.\nCon su monto.")
    assert (made.institution, made.keywords) == (world.institutions.culture, ["beca", "Apoyo"])
    assert (made.covers_from, made.covers_to, made.series.title) == (date(2021, 1, 1), date(2023, 6, 30), "Becas")
    for url in (address("change", made), f"/nl/datos/nuevo/?como={made.public_id}"):
        shown = world.browser.get(url).content.decode()
        assert 'value="2021"' in shown
        assert 'value="06/2023"' in shown
    assert not record.entries_of(made.urn).exists()
    assert Client().get(made.get_absolute_url()).status_code == 404
    assert Client().get(address("text", made, made.slug)).status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wrong", "field"),
    [
        ({"by_sex": "no"}, "sex_plan"),
        ({"by_sex": ""}, "by_sex"),
        ({"covers_from": "2024", "covers_to": "2023"}, "covers_to"),
        ({"keywords": "x" * 61}, "keywords"),
        ({"title": "\u202e"}, "title"),
    ],
)
def test_what_does_not_hold_is_said_beside_its_field(world: SimpleNamespace, wrong: dict[str, str], field: str) -> None:
    shown = world.browser.post("/nl/datos/nuevo/", FORM | {"series": "Becas"} | wrong, follow=True).content.decode()

    assert f'id="id_{field}_error"' in shown
    assert "Dirección de Becas" in shown
    assert (Dataset.objects.count(), Series.objects.count()) == (0, 0)


def test_a_licence_that_is_not_open_warns_on_the_page(world: SimpleNamespace, at: datetime) -> None:
    closed, free = worlds.draft(world, at, licence="cc-by-nc-sa-4.0"), worlds.draft(world, at)

    assert NOT_OPEN in world.browser.get(closed.get_absolute_url()).content.decode()
    assert NOT_OPEN not in world.browser.get(free.get_absolute_url()).content.decode()


def test_a_series_is_one_however_it_is_typed_and_goes_with_its_last_draft(world: SimpleNamespace, at: datetime) -> None:
    one, other = worlds.draft(world, at, series="Becas por año"), worlds.draft(world, at, series="becas  por AÑO ")
    assert one.series == other.series
    stranger = Client()
    stranger.force_login(world.other_liaison.user)
    assert "Becas por año" in world.browser.get("/nl/datos/nuevo/").content.decode()
    assert "Becas por año" not in stranger.get("/nl/datos/nuevo/").content.decode()

    actions.change_dataset(dataset=one, values={"series": ""}, **world.by)
    assert Series.objects.count() == 1
    actions.WORKFLOW.delete(item=other, **world.by)
    assert Series.objects.count() == 0


def test_who_publishes_for_an_institution(world: SimpleNamespace, at: datetime) -> None:
    culture, draft = world.institutions.culture, worlds.draft(world, at)
    seats = [
        places.officer(culture, role, f"{role}@example.org", at, world.coordination)
        for role in ("civil-society", "citizen", "facilitation")
    ]

    for actor in (*seats, world.other_liaison, world.citizen):
        assert not can_open_data(actor, culture)
        assert draft not in datasets_for(actor, world.jurisdiction)
    assert not any(can_draft_datasets(one, world.jurisdiction) for one in seats)
    for actor in (world.liaison, world.civil_society, world.monitoring):
        assert can_open_data(actor, actor.office.institution)
    with pytest.raises(Denied):
        actions.change_dataset(dataset=draft, values={}, institution=world.institutions.participation, **world.by)


def test_a_public_dataset_is_corrected_with_a_reason_and_never_unseen(world: SimpleNamespace, at: datetime) -> None:
    dataset = worlds.published(world, at)
    url, sent = address("change", dataset), FORM | {"frequency": "monthly", "revision": dataset.revision}
    with pytest.raises(Refused, match="motivo|razón|por qué"):
        actions.change_dataset(dataset=dataset, values={"title": "Otro"}, **world.by)

    world.browser.post(url, sent | {"reason": "Tenía otro nombre."})
    late = world.browser.post(url, sent | {"title": "Tarde", "reason": "Otra."}, follow=True)
    same = world.browser.post(url, sent | {"revision": dataset.revision + 1, "reason": "Nada."}, follow=True)

    dataset.refresh_from_db()
    assert (dataset.title, dataset.reason, dataset.due_on) == (
        "Becas otorgadas",
        "Tenía otro nombre.",
        date(2023, 7, 12),
    )
    assert 'value="Tarde"' in late.content.decode()
    assert "No cambió nada" in same.content.decode()
    corrected, _published = record.entries_of(dataset.urn)
    text = Client().get(address("text", dataset, dataset.slug)).content
    assert corrected.stated.data["text"] == sha256(text).hexdigest()


@pytest.mark.parametrize(
    ("frequency", "published_on", "due_on"),
    [
        ("daily", date(2023, 12, 31), date(2024, 1, 1)),
        ("weekly", date(2023, 6, 12), date(2023, 6, 19)),
        ("monthly", date(2024, 1, 31), date(2024, 2, 29)),
        ("quarterly", date(2023, 11, 30), date(2024, 2, 29)),
        ("annual_2", date(2023, 6, 30), date(2023, 12, 30)),
        ("annual", date(2024, 2, 29), date(2025, 2, 28)),
        ("irreg", date(2023, 6, 12), None),
        ("never", date(2023, 6, 12), None),
    ],
)
def test_the_next_version_is_due_a_period_later(frequency: str, published_on: date, due_on: date | None) -> None:
    assert find_due_day(frequency, published_on) == due_on


def test_every_frequency_that_is_offered_has_its_period() -> None:
    assert [one for one in Frequency if not find_due_day(one, date(2023, 6, 12))] == ["irreg", "never"]
    assert set(PERIODICITY) == set(Frequency)


@pytest.mark.slow
def test_a_withdrawn_version_leaves_the_newest_that_stands(world: SimpleNamespace) -> None:
    evening = datetime(2023, 7, 1, 3, tzinfo=UTC)  # still June in Monterrey
    dataset = worlds.published(world, evening, rows("Cine"), frequency="monthly")
    first, second = dataset.current, worlds.publish(world, dataset, evening + timedelta(days=20), rows("Circo"))
    assert dataset.due_on == date(2023, 8, 20)

    world.browser.post(address("withdraw_version", dataset, 2), {"reason": "No hubo <b>circo</b>."})

    dataset.refresh_from_db()
    assert (dataset.current, dataset.updated_at, dataset.due_on) == (first, evening, date(2023, 7, 30))
    gone = Client().get(address("download", dataset, 2, "csv"))
    assert gone.status_code == 410
    assert "No hubo &lt;b&gt;circo" in gone.content.decode()
    assert second.sha256 in gone.content.decode()
    assert "No hubo &lt;b&gt;circo" in Client().get(second.get_absolute_url()).content.decode()
    actions.withdraw_version(version=first, reason="Tampoco cine.", **world.by)
    assert Client().get(dataset.get_absolute_url()).status_code == 200
    assert worlds.publish(world, dataset, evening, rows("Cine")).number == 3


@pytest.mark.slow
def test_a_withdrawn_dataset_keeps_its_page_and_leaves_every_list(world: SimpleNamespace, at: datetime) -> None:
    dataset, visitor = worlds.published(world, at), Client()
    lists = ("/nl/datos.csv", "/nl/datos.json", "/nl/versiones-de-datos.csv", "/api/v1/datasets")
    lists += ("/api/v1/dataset-versions", "/nl/versiones-de-datos/")
    assert all(dataset.public_id in visitor.get(url).content.decode() for url in lists)
    asked, _token = voices.ask(world, dataset, at, text="¿Faltan meses?")
    assert voices.answer(asked, world.liaison, at)

    world.browser.post(address("withdraw", dataset), {"reason": "Se repite en otro."})

    assert not any(dataset.public_id in visitor.get(url).content.decode() for url in lists)
    assert "Se repite en otro." in visitor.get(dataset.get_absolute_url()).content.decode()
    assert visitor.get(address("download", dataset, 1, "csv")).status_code == 410
    assert not record.resolve([dataset.urn])[dataset.urn].is_open
    assert world.browser.get(address("change", dataset)).status_code == 403


@pytest.mark.slow
def test_the_same_rows_are_not_published_again(world: SimpleNamespace, at: datetime) -> None:
    dataset = worlds.published(world, at, rows("Cine"))

    with pytest.raises(Denied, match="mismas filas de la versión 1"):
        worlds.publish(world, dataset, at, rows("Cine").replace(",", ";"))


@pytest.mark.slow
def test_rows_that_still_hold_are_the_update_after_half_a_period(world: SimpleNamespace, at: datetime) -> None:
    dataset = worlds.published(world, at, rows("Cine"), frequency=Frequency.WEEKLY)
    today = dataset.jurisdiction.day_of(at)

    with pytest.raises(Denied, match=f"Si siguen vigentes el {(today + timedelta(days=4)).day} de "):
        worlds.publish(world, dataset, at + timedelta(days=3), rows("Cine"))
    again = worlds.publish(world, dataset, at + timedelta(days=4), rows("Cine"))

    assert (again.number, dataset.due_on) == (2, today + timedelta(days=11))
    actions.withdraw_version(version=dataset.versions.get(number=1), reason="Se repite.", **world.by)
    assert "Cine" in Client().get(address("answer", dataset, 2)).text
    assert "Cine" in Client().get(again.get_absolute_url()).text


def test_the_words_of_columns_are_a_trace_and_then_a_fact(world: SimpleNamespace, at: datetime) -> None:
    version = worlds.keep(world, worlds.draft(world, at), at, rows("Cine"))
    actions.describe_columns(version=version, words={"taller": {"title": " Taller "}}, **world.by)
    assert not record.entries_of(version.dataset.urn).exists()
    version = actions.publish_version(version=version, **world.by)

    for words, reason in (({"unit": "x"}, ""), ({"unit": "x" * 81}, "Sí."), ({"role": "rey"}, "Sí.")):
        with pytest.raises(Refused):
            actions.describe_columns(version=version, words={"taller": words}, reason=reason, **world.by)
    for _twice in range(2):
        actions.describe_columns(version=version, words={"taller": {"role": "key"}}, reason="Faltaba.", **world.by)

    assert version.columns.values_list("title", "unit", "role")[0] == ("Taller", "", "key")
    corrected, _published = record.entries_of(version.dataset.urn)
    text = Client().get(reverse("catalogue:version_text", args=version.address)).content
    assert corrected.stated.data["contents"] == sha256(text).hexdigest()


@pytest.mark.slow
def test_a_deleted_draft_takes_its_files_and_leaves_those_of_others(
    world: SimpleNamespace, at: datetime, tmp_path: Path, django_capture_on_commit_callbacks: Any
) -> None:
    public, draft = worlds.published(world, at, rows("Cine")), worlds.draft(world, at)
    before = set(storage.stored_hashes())
    worlds.keep(world, draft, at, rows("Cine"))
    worlds.keep(world, draft, at, rows("Circo"))
    (path := storage.temporaries() / "a").write_bytes(b"a\n1\n")
    digest = sha256(path.read_bytes()).hexdigest()
    uploads.hand_in_file(dataset=draft, path=path, sha256=digest, name="a.csv", **world.by)

    with django_capture_on_commit_callbacks(execute=True):
        world.browser.post(address("delete", draft))

    assert list(Dataset.objects.all()) == [public]
    assert set(storage.stored_hashes()) == before
    assert [one.name for one in (tmp_path / "copies").iterdir()] == [public.current.sha256]
    with pytest.raises(Denied):
        actions.discard_version(version=public.current, **world.by)


@pytest.mark.slow
def test_an_institution_is_listed_by_its_first_dataset_and_kept_by_it(world: SimpleNamespace, at: datetime) -> None:
    by = {"actor": world.coordination, "at": at}
    body = people.add_institution(
        jurisdiction=world.jurisdiction, name="Archivo General", sector="government", is_listed=False, **by
    )
    dataset = worlds.draft(world, at)
    version = worlds.keep(world, dataset, at, rows("Cine"))
    actions.change_dataset(dataset=dataset, values={}, institution=body, **by)
    assert [one.url for one in directory.uses_of(body)] == [dataset.get_absolute_url()]

    actions.publish_version(version=version, **by)

    body.refresh_from_db()
    assert body.is_listed
    with pytest.raises((Denied, Refused)):
        people.remove_institution(institution=body, **by)
    people.merge_institutions(merged=body, kept=world.institutions.culture, **by)
    assert "Secretaría de Cultura" in Client().get("/nl/datos.csv").content.decode()
    assert worlds.publish(world, dataset, at, rows("Circo")).number == 2


def test_the_coordination_sets_the_largest_file(world: SimpleNamespace) -> None:
    assert rules_of(world.jurisdiction).most_mb == 500
    world.browser.force_login(world.coordination.user)

    for typed in ("1,200", "0", "mucho"):
        world.browser.post("/nl/datos/reglas/", {"most_mb": typed})

    assert rules_of(world.jurisdiction).most_mb == 1200


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_two_drafts_published_at_once_get_two_numbers(settings: Any, tmp_path: Path, at: datetime) -> None:
    world = keep_apart(settings, tmp_path, at)
    dataset = worlds.draft(world, at)
    drafts = [worlds.keep(world, dataset, at, rows(one)) for one in "AB"]

    do_together(*(partial(actions.publish_version, version=one, **world.by) for one in drafts))

    dataset.refresh_from_db()
    assert ([one.number for one in dataset.versions.all()], dataset.current.number) == ([2, 1], 2)
