"""From a file to actions: whatever takes long is done outside their transactions."""

from __future__ import annotations

import json
import zlib
from datetime import date, datetime
from typing import IO

from django.utils.translation import gettext as _

from tequio.files.actions import hold_bytes
from tequio.files.queries import open_held, open_incoming
from tequio.kit import ids
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.observatory.history import actions
from tequio.observatory.history.imports.mapping import Layout
from tequio.observatory.history.imports.opening import open_book
from tequio.observatory.history.imports.rows import Harvest
from tequio.observatory.history.models import HistorySource, HistoryUpload
from tequio.observatory.policies import can_keep_observatory
from tequio.people.models import Jurisdiction


def receive_workbook(
    *,
    jurisdiction: Jurisdiction,
    source: HistorySource | None,
    file: IO[bytes],
    dated_on: date,
    actor: Actor,
    at: datetime,
    **about: str,
) -> HistoryUpload:
    """Hold the cells of a file for a source, or for a new one: `about` is its name, credit and address."""
    require(can_keep_observatory(actor, jurisdiction))
    book, sha256 = open_book(file)
    with open_incoming() as held:
        # With an id of their own, no other upload of the same file shares these bytes, or drops them.
        held.write(zlib.compress(json.dumps({"id": ids.public_id(), "book": book}).encode(), 1))
        held.settle()
        source = source or HistorySource(jurisdiction=jurisdiction, **about)
        upload = actions.attach_upload(
            source=source, held=held.sha256, sha256=sha256, dated_on=dated_on, actor=actor, at=at
        )
        hold_bytes(path=held.path, sha256=held.sha256, actor=actor, at=at)
    return upload


def open_layout(upload: HistoryUpload) -> Layout:
    """Return a waiting file with all that is known of it. Raises FileNotFoundError once it is no longer held."""
    with open_held(upload.held) as held:
        book = json.loads(zlib.decompress(held.read()))["book"]
    others = HistorySource.objects.filter(jurisdiction=upload.source.jurisdiction).exclude(imported_at=None)
    return Layout(book, upload.answers, list(others.order_by("-imported_at").values_list("memory", flat=True)))


def import_table(
    *, jurisdiction: Jurisdiction, file: IO[bytes], dated_on: date, actor: Actor, at: datetime, **about: str
) -> HistorySource:
    """Publish a small table as a new source, taking every guess for right. One that raises questions stays waiting."""
    upload = receive_workbook(
        jurisdiction=jurisdiction, source=None, file=file, dated_on=dated_on, actor=actor, at=at, **about
    )
    layout = open_layout(upload)
    if obstacle := _("Choose the sheet") if layout.sheet is None else layout.find_obstacle():
        raise Refused("", obstacle)
    return actions.publish_harvest(upload=upload, harvest=Harvest(layout), stamp=upload.stamp, actor=actor, at=at)
