"""Reading others' servers, outside any request and any transaction."""

from __future__ import annotations

import logging
from collections.abc import Sequence

from tequio.catalogue.machines.vocab import Outcome
from tequio.catalogue.uploads.policies.receiving import has_disk_for
from tequio.files.queries import send_bytes_ahead
from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import HEAVY, daily
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.lab.maps import actions
from tequio.lab.maps.imports.asking import Visit
from tequio.lab.maps.imports.servers import read_server
from tequio.lab.maps.imports.tidying import Copied, tidy_line
from tequio.lab.maps.models import Reading
from tequio.lab.maps.queries.readings import old_readings
from tequio.lab.maps.vocab import Unread

log = logging.getLogger("tequio.lab")
_LONGEST_DETAIL = 300


@job(attempts=1, queue=HEAVY)
def visit_server(public_id: str) -> None:
    """Do a reading, if it still waits."""
    for reading in Reading.objects.filter(public_id=public_id, trouble="", protocol=""):
        try:
            copied = _try_reading(reading)
            send_bytes_ahead(copied.body)
            actions.keep_reading(reading=reading, copied=copied, actor=SYSTEM, at=now())
        except OSError as error:
            log.error("the layer of reading %s could not be stored: %s", public_id, error)
            actions.keep_reading(reading=reading, copied=Copied({"trouble": Outcome.ROOM}), actor=SYSTEM, at=now())


def _try_reading(reading: Reading) -> Copied:
    try:
        copied = read_server(Visit(reading.url, reading.name, reading.box or None))
    except Unread as why:
        return Copied({"trouble": why.trouble, "detail": tidy_line(why.detail, _LONGEST_DETAIL)})
    return copied if has_disk_for(len(copied.body)) else Copied({"trouble": Outcome.ROOM})


@job()
def remove_spare_readings() -> None:
    """Remove the readings that no map needs."""
    for reading in old_readings(now()).defer("choices"):
        actions.remove_reading(reading=reading, actor=SYSTEM, at=now())


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(remove_spare_readings, daily("03:50", zone="America/Mexico_City"))]
