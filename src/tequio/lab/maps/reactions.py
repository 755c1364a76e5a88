"""What follows for readings. Each may be told twice."""

from __future__ import annotations

from tequio.kit.actor import SYSTEM
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse
from tequio.lab.events import WorkCorrected, WorkPublished
from tequio.lab.maps import actions, tasks
from tequio.lab.maps.events import ReadingAsked
from tequio.lab.maps.models import Map, Reading


def line_up_reading(heard: Heard) -> None:
    """Give a reading a job of its own."""
    tasks.visit_server.enqueue(public_id=heard.data["reading"])


def hold_shown_readings(heard: Heard) -> None:
    """Keep the copies that a public map shows."""
    for work in Map.objects.filter(public_id=parse(heard.subject).id):
        for reading in Reading.objects.filter(public_id__in=work.list_keys("reading"), was_public=False):
            actions.hold_reading(reading=reading, actor=SYSTEM, at=heard.at)


REACTIONS: Reactions = {
    ReadingAsked: [line_up_reading],
    WorkPublished: [hold_shown_readings],
    WorkCorrected: [hold_shown_readings],
}
