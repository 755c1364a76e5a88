"""What an ark carries for heirs…"""

from __future__ import annotations

import json
from datetime import datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.apps import apps
from django.db.models import CharField, Q, TextField
from hypothesis import given
from hypothesis import strategies as st

from tequio.ark.heritage.exports import gather_rows, write_cargo
from tequio.ark.heritage.imports.rows import read_row
from tequio.ark.heritage.queries.columns import list_tables
from tequio.copies.queries import offer_to_bundles
from tequio.files import queries as files
from tequio.tlog.note import Malformed
from tests.house.sources import nobody

CANARY = "canario"
# Rows of tables that travel, and words of them that nobody reads.
PRIVATE = [
    ("plans.commitment", ~Q(state="published"), "title"),
    ("plans.milestone", ~Q(commitment__state="published"), "title"),
    ("tracking.evidence", ~Q(state="accepted"), "title"),
    ("tracking.review", Q(), "reason"),
    ("contributions.contribution", Q(state="hidden"), "text name source quote"),
    ("contributions.contribution", Q(kind="error"), "text path"),
    ("contributions.contribution", Q(), "email"),
    ("contributions.point", Q(contribution__state="hidden"), "text"),
    ("catalogue.dataset", Q(state="draft"), "title"),
    ("catalogue.version", Q(standing="draft"), "note"),
    ("agreements.pledge", Q(state="draft"), "topic"),
    ("forum.body", Q(is_public=False), "purpose"),
    ("forum.holder", Q(), "name email"),
    ("succession.succession", Q(state="draft"), "note"),
]


def rows_of(name: str) -> Any:
    return apps.get_model(name)._base_manager


def pack(world: SimpleNamespace, at: datetime) -> dict[str, bytes]:
    return {name: b"".join(pieces) for name, pieces in write_cargo(world.jurisdiction, at)}


def test_has_each_column_of_its_tables_classified() -> None:
    nobody(
        f"{table.name}.{name}: say in ark/heritage/data/columns.csv whether it travels (public) or stays"
        for table in list_tables().values()
        for name in {one.name for one in table.model._meta.concrete_fields} ^ {*table.fields, *table.stays}
    )


def test_points_at_no_table_that_stays_such_as_accounts() -> None:
    tables = list_tables()

    assert not {"people.user", "people.tenure", "people.contact", "record.withheld"} & set(tables)
    nobody(f"{one.name}.{name}" for one in tables.values() for name, to in one.links.items() if to not in tables)


def test_is_still_read_as_the_first_release_wrote_it() -> None:
    lines = (Path(__file__).parent / "travelled.txt").read_text().splitlines()

    for name, *columns in map(str.split, lines):
        table = list_tables()[name]
        assert set(columns) <= set(table.fields), "an ark of an earlier release has these columns"
        for one in table.model._meta.concrete_fields:
            assert one.name in columns or one.null or one.has_default() or isinstance(one, CharField | TextField), one


@pytest.mark.postgres
def test_holds_nothing_private(standing: SimpleNamespace, db: None, at: datetime) -> None:
    for name, which, columns in PRIVATE:
        assert rows_of(name).filter(which).update(**dict.fromkeys(columns.split(), CANARY)), name
    unlisted = rows_of("people.institution").create(jurisdiction=standing.jurisdiction, name=CANARY, is_listed=False)
    rows_of("people.post").create(institution=unlisted, title=CANARY)
    rows_of("people.office").create(institution=standing.liaison.office.institution, role_id="liaison", title=CANARY)
    secrets = {CANARY, *rows_of("people.user").values_list("email", flat=True)}
    for model in apps.get_models():
        for name in {one.name for one in model._meta.fields} & {"salt", "token_hash", "secret_hash", "password"}:
            secrets |= set(model._base_manager.values_list(name, flat=True))

    whole = b"".join(pack(standing, at).values())

    assert standing.asked.text.encode() in whole
    nobody(one for one in secrets if one and one.encode() in whole)


@pytest.mark.postgres
def test_holds_only_bytes_that_everybody_downloads(standing: SimpleNamespace, db: None, at: datetime) -> None:
    rows_of("tracking.evidence").filter(pk=standing.pending.pk).update(state="accepted")  # its file is private
    rows_of("files.file").filter(pk=standing.accepted.file_id).update(original=standing.pending.file.original)
    rows_of("catalogue.dataset").filter(state="published").update(state="withdrawn")

    held = {name.rpartition("/")[2] for name in pack(standing, at) if "/archivos/" in name}

    assert standing.accepted.file.public_copy_id in held
    assert held == {*files.public_copies(held), *offer_to_bundles(held)}
    assert {str(row["summary"]) for row in gather_rows(standing.jurisdiction)["catalogue.column"].values()} == {"{}"}


def test_is_read_back_as_it_stands(standing: SimpleNamespace, db: None, at: datetime) -> None:
    packed = pack(standing, at)

    for name, rows in gather_rows(standing.jurisdiction).items():
        table = list_tables()[name]
        read = [read_row(table, json.loads(line)) for line in packed.get(f"herencia/{name}.ndjson", b"").splitlines()]
        assert {one.pk: {column: one.serializable_value(column) for column in table.fields} for one in read} == rows


@pytest.mark.parametrize(
    ("name", "row"),
    [
        ("tracking.evidence", {"url": "javascript:alert(1)"}),
        ("tracking.evidence", {"public_id": "../x"}),
        ("tracking.evidence", {"state": "blessed"}),
        ("tracking.evidence", {"title": "a\0"}),
        ("tracking.evidence", {"id": 2**63 - 1}),
        ("catalogue.version", {"sha256": "../../secret"}),
        ("people.jurisdiction", {"time_zone": "../etc"}),
        ("people.jurisdiction", {"working_days": [9]}),
        ("plans.publication", {"document": "{}", "sha256": "0" * 64}),
    ],
)
def test_is_refused_where_a_value_cannot_be(name: str, row: dict[str, Any]) -> None:
    with pytest.raises(Malformed, match=name):
        read_row(list_tables()[name], {"id": 1} | row)


@given(st.data(), st.recursive(st.none() | st.booleans() | st.integers() | st.floats() | st.text(), st.lists))
def test_is_read_or_named_whatever_a_column_holds(data: st.DataObject, value: Any) -> None:
    table = list_tables()[data.draw(st.sampled_from(sorted(list_tables())))]
    try:
        told = read_row(table, {table.key: 1, data.draw(st.sampled_from(list(table.fields))): value})._meta.label_lower
    except Malformed as error:
        told = str(error)

    assert table.name in told
