"""Datasets, versions and uploads as bare rows, for the rules that need no engine, no file and no page."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from hashlib import sha256
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

from django.test import Client

from tequio.catalogue.models import Column, Dataset, Distribution, Version
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.vocab import Shape
from tequio.kit.actor import SYSTEM
from tequio.people.models import Institution, Jurisdiction
from tequio.people.queries.bequests import Bequest
from tequio.people.tests import worlds as places
from tequio.people.tests.kept import kept
from tequio.record import queries as record

# An evening in Monterrey, when it is tomorrow in UTC.
AT, TODAY = datetime(2023, 6, 13, 3, 0, tzinfo=UTC), date(2023, 6, 12)
DAY, HOUR, SECOND = timedelta(days=1), timedelta(hours=1), timedelta(seconds=1)
BY_SITE = {"actor": SYSTEM, "at": AT}
POINTS = {"y": {"role": "latitude"}, "x": {"role": "longitude"}}


@kept
def two_places(at: datetime) -> SimpleNamespace:
    """Nuevo León, where `merged` became part of `culture`; and Sonora, whose `foreign` body has the `stranger`."""
    world = places.nuevo_leon(at)
    world.culture, world.other = world.institutions.culture, world.institutions.participation
    world.merged = Institution.objects.create(jurisdiction=world.jurisdiction, name="Artes", merged_into=world.culture)
    world.sonora = Jurisdiction.objects.create(slug="son", name="Sonora", level="state")
    world.foreign = Institution.objects.create(jurisdiction=world.sonora, name="Aguas", sector="academia")
    world.stranger = places.officer(world.foreign, "monitoring-body", "sonora@example.org", at)
    world.seat = places.officer(world.culture, "citizen", "asiento@example.org", at)
    world.by, world.by_other, world.by_coordination = (
        {"actor": one, "at": at} for one in (world.liaison, world.other_liaison, world.coordination)
    )
    world.bequest = Bequest(world.culture, world.other, record.urn("succession", "a" * 10), TODAY)
    return world


def digest(text: str) -> str:
    """Return the hash by which a fact cites a text."""
    return sha256(text.encode()).hexdigest()


def add_dataset(body: Institution, title: str = "Becas", **more: Any) -> Dataset:
    """Add a published dataset without versions."""
    said = {"state": "published", "description": "Cada beca.", "by_sex": "yes", "created_at": AT} | more
    return Dataset.objects.create(jurisdiction=body.jurisdiction, institution=body, title=title, **said)


def add_decoys(world: SimpleNamespace, **more: Any) -> list[Dataset]:
    """Add what is not in the catalogue of the place: a draft, a withdrawn dataset, and one of Sonora."""
    kinds = ((world.culture, "draft"), (world.culture, "withdrawn"), (world.foreign, "published"))
    return [add_dataset(body, state=state, **more) for body, state in kinds]


def add_version(dataset: Dataset, number: int | None = 1, columns: Any = None, cells: str = "", **more: Any) -> Version:
    """Add the version in force, or without a number a draft. Those with the same `cells` have the same files."""
    said = {"standing": "published", "published_at": AT} if number else {}
    version = Version(dataset=dataset, number=number, **{"rows": 6, "created_at": AT} | said | more)
    hashes = {one: digest(f"{cells or version.public_id}.{one}") for one in Shape.values}
    version.sha256, version.source_sha256 = hashes["parquet"], more.get("source_sha256", digest(version.public_id))
    version.save()
    Distribution.objects.bulk_create(
        Distribution(version=version, shape=one, sha256=hashes[one], size=len(one)) for one in hashes
    )
    Column.objects.bulk_create(
        Column(version=version, position=at, name=name, **{"kind": "string", "type": "VARCHAR"} | words)
        for at, (name, words) in enumerate((columns or {}).items())
    )
    if version.standing == "published":
        change(dataset, current=version, updated_at=version.published_at)
    return version


def add_upload(dataset: Dataset, stage: str, **more: Any) -> Upload:
    """Add an upload at a stage."""
    said = {"name": "a.csv", "size": 1, "sha256": digest("a"), "created_at": AT, "checked_at": AT} | more
    return Upload.objects.create(dataset=dataset, stage=stage, **said)


def change(row: Any, **values: Any) -> Any:
    """Write some columns of a row, past every action."""
    for name, value in values.items():
        setattr(row, name, value)
    row.save(update_fields=values)
    return row


def assert_saved(row: Any, **expected: Any) -> None:
    """Read a row again, and compare some of its values."""
    row.refresh_from_db()
    assert (found := {name: getattr(row, name) for name in expected}) == expected, found


def assert_has(told: Any, some: Any = (), /, **more: Any) -> None:
    """Compare some keys of a mapping."""
    expected = dict(some, **more)
    assert (found := {name: told.get(name) for name in expected}) == expected, found


def list_facts(thing: Any) -> list[Any]:
    """Return the data of the public facts about a thing, the oldest first."""
    return [one.stated.data for one in record.entries_of(thing.urn).reverse()]


def read_row(listing: Any, row: Any) -> dict[str, Any]:
    """Return what a public list tells of a row; of two columns with one name, the first."""
    return {one.name: one.read_value(row) for one in reversed(listing.columns)}


def read_context(address: str, officer: Any = None, status: int = 200) -> dict[str, Any]:
    """Return what a view hands to its template, which is not rendered."""
    client = Client()
    if officer:
        client.force_login(officer.user)
    with patch("tequio.web.page.render_to_string", return_value="") as render:
        assert client.get(address).status_code == status
    return render.call_args.args[1]
