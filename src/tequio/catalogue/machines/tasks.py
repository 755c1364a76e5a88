"""Fetching the addresses whose turn it is."""

from __future__ import annotations

import logging
import re
from collections.abc import Callable, Sequence
from datetime import datetime
from email.message import Message
from time import monotonic
from typing import BinaryIO
from urllib.parse import urlsplit

from tequio.catalogue.machines import actions, queries
from tequio.catalogue.machines.models import Source
from tequio.catalogue.machines.vocab import LONGEST_FETCH, Fetched, Outcome
from tequio.catalogue.policies.datasets import can_change_dataset
from tequio.catalogue.uploads.policies.receiving import has_disk_for
from tequio.catalogue.uploads.queries.receiving import most_bytes
from tequio.files import queries as files
from tequio.jobs.actions import give_way, job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import HEAVY, every
from tequio.kit import reach
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.clock import now

log = logging.getLogger("tequio.catalogue")

AGENT = "TequioFetch/1 (it fetches open data for the institution that gave this address)"
_CONDITIONS = {"ETag": "If-None-Match", "Last-Modified": "If-Modified-Since"}
_ANSWERS = {304: Outcome.SAME, 401: Outcome.CLOSED, 403: Outcome.CLOSED, 404: Outcome.MISSING, 410: Outcome.MISSING}


@job(attempts=1)
def line_up_fetches() -> None:
    """Give each address whose turn it is a job of its own: mails and checks go between them."""
    for pk in queries.due_sources(now()).values_list("pk", flat=True):
        fetch_source.enqueue(source_id=pk)


@job(attempts=1, queue=HEAVY)
def fetch_source(source_id: int) -> None:
    """Fetch an address, if it is still its turn."""
    for source in queries.due_sources(now()).filter(pk=source_id):
        fetch_file(source, at=now())


def fetch_file(source: Source, *, at: datetime) -> None:
    """Fetch an address outside any transaction, and keep what came of it."""
    officer = queries.officer_of(source, at)
    if officer is None or not can_change_dataset(officer, source.dataset):
        actions.keep_fetch(source=source, fetched=Fetched(Outcome.ORPHANED), actor=SYSTEM, at=at)
        return
    try:
        _download_file(source, officer, at)
    except reach.Unreached as why:
        actions.keep_fetch(source=source, fetched=Fetched(Outcome(str(why))), actor=officer, at=at)
    except OSError as error:
        log.error("the file that was fetched for dataset %s could not be stored: %s", source.dataset.public_id, error)
        actions.keep_fetch(source=source, fetched=Fetched(Outcome.ROOM), actor=officer, at=at)


def _download_file(source: Source, actor: Actor, at: datetime) -> None:
    with files.open_incoming() as come:
        status, headers = reach.download(
            source.url,
            _give_way_between(come.write),
            most=most_bytes(source.dataset),
            seconds=LONGEST_FETCH,
            headers={"User-Agent": AGENT, **source.conditions},
            allowed=reach.is_public,
        )
        come.settle()
        if status != 200:
            fetched = Fetched(_ANSWERS.get(status, Outcome.BROKEN))
        elif not come.size or _is_page(headers, come.file):
            fetched = Fetched(Outcome.PAGE if come.size else Outcome.EMPTY)
        elif not has_disk_for(come.size):
            fetched = Fetched(Outcome.ROOM)
        else:
            fetched = Fetched(Outcome.NEW, come.path, come.sha256, _name_file(source, headers), _read_tags(headers))
            if come.sha256 != source.sha256:
                files.send_ahead(come.path, come.sha256)
        actions.keep_fetch(source=source, fetched=fetched, actor=actor, at=at)


def _give_way_between(write: Callable[[bytes], object]) -> Callable[[bytes], None]:
    """Let mail and light jobs have a turn once a second, while a file comes."""
    last = monotonic()

    def write_and_wait(some: bytes) -> None:
        nonlocal last
        write(some)
        if monotonic() - last > 1:
            give_way()
            last = monotonic()

    return write_and_wait


def _is_page(headers: Message, file: BinaryIO) -> bool:
    """Tell a page that asks to sign in from a table that its server calls a page."""
    file.seek(0)
    return headers.get_content_type() == "text/html" and bool(re.search(rb"(?i)<(!doctype )?html", file.read(1024)))


def _name_file(source: Source, headers: Message) -> str:
    """Name a file after its dataset, with the ending that it had: the rest of its name may be a secret."""
    ending = re.search(r"\.[A-Za-z]{2,8}$", headers.get_filename() or urlsplit(source.url).path)
    return source.dataset.slug + (ending[0].lower() if ending else "")


def _read_tags(headers: Message) -> dict[str, str]:
    said = {asked: str(headers.get(told, "")) for told, asked in _CONDITIONS.items()}
    return {asked: value for asked, value in said.items() if re.fullmatch("[ -~]{1,200}", value)}


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(line_up_fetches, every(minutes=5))]
