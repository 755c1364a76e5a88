"""Counting use. A request adds one to a number in memory; a thread writes all of them a few seconds later.

A number states nothing, so no action writes it. A crash loses what was not written yet; a database that fails, nothing.
"""

from __future__ import annotations

import logging
import re
from collections import Counter, OrderedDict, defaultdict
from collections.abc import Container, Iterable, Mapping
from datetime import UTC, date, datetime
from threading import Event, Lock, Thread, main_thread
from zoneinfo import ZoneInfo

from django.db import Error, connection, transaction
from django.http import HttpRequest, HttpResponse

from tequio.catalogue.models import Dataset
from tequio.catalogue.usage.vocab import Use
from tequio.catalogue.vocab import State
from tequio.kit import clock
from tequio.web.rate import visitor_key

SECONDS = 5.0
# Of numbers that wait: past it, only those that are there go on counting.
MOST_HELD = 50_000
# In every time zone a day begins with a quarter of an hour.
_QUARTER = 900
_AT_ONCE = 500
_ONE_READ = 60  # seconds in which the ranges that a visitor asks of a file are one read
_MOST_READERS = 1000
# What crawlers and previews of links call themselves. A program that somebody wrote to fetch the data is a use.
_CRAWLER = re.compile(r"bot[-/;) ]|bot$|crawl|spider|facebookexternalhit", re.IGNORECASE)

Key = tuple[str, str, int]  # the public id of a dataset, a kind of use, a quarter of an hour

log = logging.getLogger(__name__)
_held: Counter[Key] = Counter()
_readers: OrderedDict[int, float] = OrderedDict()  # since when, by a hash that only this process can make
_lock = Lock()
_is_due = Event()


def count_answer(
    request: HttpRequest, answer: HttpResponse, public_id: str, kind: str, methods: Container[str] = ("GET",)
) -> None:
    """Count an answer about a dataset that is for no crawler: a whole one, or one of the ranges of a read in place."""
    if request.method not in methods or _CRAWLER.search(request.META.get("HTTP_USER_AGENT", "")):
        return
    is_whole = answer.status_code == 200 or (answer.status_code == 304 and "HTTP_RANGE" not in request.META)
    if is_whole or (answer.status_code == 206 and _stands_for_read(request, answer)):
        count_use(public_id, kind)


def _stands_for_read(request: HttpRequest, answer: HttpResponse) -> bool:
    """Tell whether a range is the first of its reader to reach the end of a file, where Parquet and ZIP are opened."""
    last, _sign, size = answer["Content-Range"].partition("-")[2].partition("/")
    if int(last) + 1 < int(size):
        return False
    reader, now = hash((visitor_key(request), request.path)), clock.now().timestamp()
    with _lock:
        if is_new := not 0 <= now - _readers.get(reader, 0) < _ONE_READ:
            _readers[reader] = now
            _readers.move_to_end(reader)
        if len(_readers) > _MOST_READERS:
            _readers.popitem(last=False)
    return is_new


def count_use(public_id: str, kind: str) -> None:
    """Count one use of a dataset, without a word to the database."""
    _hold_counts({(public_id, kind, int(clock.now().timestamp()) // _QUARTER): 1})


def write_counts() -> None:
    """Write what was counted, in one transaction; keep it for the next time if that fails."""
    with _lock:
        taken = dict(_held)
        _held.clear()
        _is_due.clear()
    try:
        if rows := _sum_by_day(taken):
            _add_days(rows)
    except Error:
        log.warning("the use of datasets was not written; it waits for the next try", exc_info=True)
        _hold_counts(taken)


def _hold_counts(counts: Mapping[Key, int]) -> None:
    with _lock:
        for key, count in counts.items():
            if key in _held or len(_held) < MOST_HELD:
                _held[key] += count
        if not _is_due.is_set() and main_thread().is_alive():
            _start_writer()
            _is_due.set()


def _start_writer() -> None:
    Thread(target=_write_later, name="use of datasets", daemon=False).start()


def _write_later() -> None:
    """Write in a few seconds, or as soon as the process begins to end: it waits for this."""
    main_thread().join(SECONDS)
    try:
        write_counts()
    finally:
        connection.close()


def _add_days(rows: Iterable[list[int | date]]) -> None:
    with transaction.atomic(), connection.cursor() as cursor:
        for row in rows:
            cursor.execute(
                """
                INSERT INTO catalogue_useday AS was (dataset_id, day, views, downloads, queries, calls)
                VALUES (%s, %s, %s, %s, %s, %s) ON CONFLICT (dataset_id, day) DO UPDATE SET
                    views = was.views + excluded.views, downloads = was.downloads + excluded.downloads,
                    queries = was.queries + excluded.queries, calls = was.calls + excluded.calls
                """,
                row,
            )


def _sum_by_day(counts: Mapping[Key, int]) -> list[list[int | date]]:
    """Return the rows to add, in one order, so that two writers never wait for each other. Drafts have none."""
    named, public = sorted({key[0] for key in counts}), Dataset.objects.exclude(state=State.DRAFT)
    read = public.values_list("public_id", "pk", "jurisdiction__time_zone")
    found = {
        public_id: (pk, ZoneInfo(zone))
        for start in range(0, len(named), _AT_ONCE)
        for public_id, pk, zone in read.filter(public_id__in=named[start : start + _AT_ONCE])
    }
    days: dict[tuple[int, date], Counter[str]] = defaultdict(Counter)
    for (public_id, kind, quarter), count in counts.items():
        if public_id in found:
            pk, zone = found[public_id]
            days[pk, datetime.fromtimestamp(quarter * _QUARTER, UTC).astimezone(zone).date()][kind] += count
    return [[*key, *(days[key][kind] for kind in Use)] for key in sorted(days)]
