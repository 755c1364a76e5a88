"""A source keeps what was published of it, and touches no other."""

from __future__ import annotations

import io
from datetime import date
from functools import partial

import pytest

from tequio.files.tests.conftest import folder
from tequio.kit.actor import SYSTEM
from tequio.observatory.history import actions, intake, queries
from tequio.observatory.history.imports.rows import Harvest
from tequio.observatory.models import Observatory
from tequio.people.models import Jurisdiction
from tequio.people.tests import worlds
from tequio.people.tests.rows import assert_has
from tequio.record import queries as record
from tests.refusals import denied, refused

__all__ = ["folder"]

TABLE = b"No,Compromiso,Pais,Avance\n1,Abrir,Chile,Cumplido\n2,Medir,Peru,Atrasado\n3,,Chile,\n"
NEWER = b"No,Compromiso,Pais,Avance\n1,Abrir todo,Chile,Cumplido\n"


@pytest.fixture
def world(db, at):
    made = worlds.nuevo_leon(at)
    made.by, made.elsewhere = {"actor": SYSTEM, "at": at}, Jurisdiction.objects.create(slug="otra", name="Otra")
    made.other, made.source = (
        intake.import_table(
            jurisdiction=one, file=io.BytesIO(TABLE), dated_on=at.date(), name="Matriz", credit="Red", **made.by
        )
        for one in (made.elsewhere, made.jurisdiction)
    )
    return made


def bring(world, source, data=NEWER, **more):
    return intake.receive_workbook(
        jurisdiction=world.jurisdiction,
        source=source,
        file=io.BytesIO(data),
        dated_on=date(2023, 1, 1),
        **world.by | more,
    )


def publish(world, upload, stamp=""):
    actions.publish_harvest(
        upload=upload, harvest=Harvest(intake.open_layout(upload)), stamp=stamp or upload.stamp, **world.by
    )


def test_a_newer_file_takes_the_place_of_its_rows_and_keeps_their_addresses(world, at):
    source, rules = world.source, Observatory.objects.get(jurisdiction=world.jurisdiction)
    assert_has(
        source,
        commitments=2,
        skipped=1,
        dated_on=at.date(),
        imported_at=at,
        words=[["Cumplido", "kept"], ["Atrasado", "late"]],
    )
    first = queries.rows_of_source(source)[0]
    publish(world, bring(world, source))
    assert_has(
        queries.rows_of_source(source).get(),
        title="Abrir todo",
        public_id=first.public_id,
        place=queries.places_of_source(source).get(pk=first.place_id),
    )
    assert [queries.places_of_source(one).count() for one in (source, world.other)] == [1, 2]
    assert (list(queries.visible_sources(world.jurisdiction)), queries.find_waiting_upload(source)) == ([source], None)
    actions.describe_source(source=source, name="Nueva", credit="Otra red", address="https://example.org/", **world.by)
    assert_has(source, credit="Otra red", address="https://example.org/", commitments=1, dated_on=date(2023, 1, 1))
    assert_has(rules, revision=rules.revision + 2)
    assert [one.data["change"] for one in record.trail_of(source.urn)][:3] == ["described", "imported", "uploaded"]
    with refused("has this name already", "name"):
        bring(world, None, name="NUEVA", credit="Red")


def test_only_the_file_that_was_looked_at_is_published_and_its_answers_outlast_it(world, at):
    theirs, upload = bring(world, world.other), bring(world, world.source)
    stale = queries.find_waiting_upload(world.source)
    actions.map_upload(upload=upload, answers={"top": 1, "place": "Chile"}, stamp=upload.stamp, **world.by)
    for one in (upload, stale):
        with refused("changed meanwhile", ""):
            publish(world, one, stale.stamp)
    empty = bring(world, world.source, b"No,Compromiso,Pais\n1,,Chile\n")
    assert_has(empty.answers, top=None, place="Chile")
    assert len(intake.open_layout(empty).others) == 1
    with refused("No row can be imported", ""):
        publish(world, empty)
    for action in (actions.discard_upload, actions.delete_source, partial(actions.set_source_public, is_public=False)):
        with denied("Only the coordination"):
            action(source=world.other, actor=world.coordination, at=at)
    actions.discard_upload(source=world.source, **world.by)
    assert [queries.find_waiting_upload(one) for one in (world.source, world.other)] == [None, theirs]
