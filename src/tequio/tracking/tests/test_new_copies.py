"""The record cites the public copy of evidence: it hears of a new one, and the page says so."""

from __future__ import annotations

import json
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from tequio.files import tasks as files
from tequio.files.models import Blob, File
from tequio.files.tests import makers
from tequio.record import queries as record
from tequio.record import tasks
from tequio.tracking.formats import actions as formats
from tequio.tracking.models import Evidence
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.slow

COPIED = "tracking.evidence-copied"


@pytest.fixture
def piece(db: None, that_day: datetime, at: datetime) -> Evidence:
    """Accepted evidence whose public copy an older cleaner made."""
    world: SimpleNamespace = worlds.nuevo_leon(that_day)
    leaf = worlds.milestone(world.lab, "Convenios")
    handed = worlds.hand_in(leaf, world.liaison, at, upload=SimpleUploadedFile("acta.pdf", makers.pdf()))
    File.objects.update(public_copy=Blob.objects.get(pk=handed.file.original_id), cleaner=0)
    handed = Evidence.objects.get(pk=handed.pk)
    worlds.accept(handed, world.coordination, at)
    return Evidence.objects.get(pk=handed.pk)


def deliver_all() -> None:
    while tasks.deliver():
        pass


def copies_told() -> list[Any]:
    return list(record.feed(type=COPIED))


@pytest.mark.postgres
def test_the_record_hears_once_of_a_copy_that_was_made_again(piece: Evidence) -> None:
    deliver_all()
    assert copies_told() == []

    files.renew_copies.call()
    deliver_all()

    (told,) = copies_told()
    now = Evidence.objects.get(pk=piece.pk)
    assert now.file is not None
    assert now.file.public_ref != now.file.ref
    cited = [one["sha256"] for one in json.loads(bytes(told.entry))["evidence"]]
    assert cited == [now.file.ref.sha256, now.file.public_ref.sha256]
    assert set(record.beside.copies.ask(cited)[0]) == {now.file.public_ref.sha256}

    files.renew_copies.call()
    File.objects.update(cleaner=0)
    files.renew_copies.call()  # the same bytes again
    deliver_all()
    assert copies_told() == [told]


@pytest.mark.postgres
def test_evidence_of_an_indicator_is_told_alike(db: None, that_day: datetime, at: datetime) -> None:
    world = worlds.nuevo_leon(that_day)
    filled = worlds.filled_format(world, at)
    piece = worlds.prove(filled, world.liaison, at, upload=SimpleUploadedFile("acta.pdf", makers.pdf()))
    File.objects.update(public_copy=Blob.objects.get(pk=piece.file.original_id), cleaner=0)
    formats.review_indicator(piece=piece, decision="accepted", actor=world.coordination, at=at)

    files.renew_copies.call()
    deliver_all()

    (told,) = record.feed(type="tracking.format-evidence-copied")
    piece.refresh_from_db()
    assert json.loads(bytes(told.entry))["evidence"][-1]["sha256"] == piece.file.public_ref.sha256


def test_the_page_says_on_which_day_the_copy_was_made_again(piece: Evidence) -> None:
    files.renew_copies.call()

    text = Client().get(piece.milestone.get_absolute_url(), HTTP_ACCEPT_LANGUAGE="en").content.decode()

    assert "this public copy was made again" in text
