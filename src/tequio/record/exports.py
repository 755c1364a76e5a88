"""The record as files that anybody can keep: one entry on each line, its bytes untouched."""

from __future__ import annotations

import csv
import json
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.kit import dictionary
from tequio.record import queries
from tequio.record.models import Entry
from tequio.tlog import merkle

CHUNK = 1000


class Field(NamedTuple):
    """One field of an entry, or one column of the table, and what it means."""

    name: str
    meaning: object


# The fields of the exact bytes (leaf.py), in the order in which a person asks about them.
FIELDS = (
    Field("v", _("Version of this format.")),
    Field("id", _("Number of the entry: unique, never reused.")),
    Field("type", _("What kind of fact it states.")),
    Field("at", _("When it happened, as whoever stated it says; universal time.")),
    Field("tenant", _("The government whose plan it belongs to.")),
    Field("subject", _("What it is about: a plan, a commitment, a role…")),
    Field("seq", _("Its number among the entries of the same subject, without gaps.")),
    Field("prev", _("Fingerprint of the entry before it about the same subject; empty in the first.")),
    Field("actor", _("The role that stated it. Never a person.")),
    Field("data", _("The fact itself: codes, dates, identifiers and fingerprints.")),
    Field("evidence", _("The files it cites: fingerprint (SHA-256), size in bytes and type.")),
    Field("corrects", _("Number of an earlier entry that this one corrects, if it does.")),
    Field(
        "_sd",
        _("Fingerprints of personal values that are kept apart, and some decoys, so that nobody can count them."),
    ),
    Field("_sd_alg", _("How those fingerprints are computed.")),
)
COLUMNS = (
    Field("number", _("Order in which this site wrote it.")),
    *FIELDS[1:7],
    FIELDS[8],
    Field("leaf_hash", _("Fingerprint of the entry: SHA-256 of a zero byte followed by its bytes (RFC 6962).")),
    Field("index", _("Its place in the public log; empty until the log is published.")),
    Field("entry", _("The exact bytes of the entry, which are JSON (RFC 8785).")),
    Field(
        "state",
        _(
            "What became of it in this site's database: signed (as it was), altered or damaged. The line tells what "
            "was signed, if the public log holds it."
        ),
    ),
)


def describe_fields() -> list[dictionary.Field]:
    """Return the columns of the table as the dictionary has them."""
    return [dictionary.column(one.name, "text", *dictionary.say_in_both(one.meaning)) for one in COLUMNS]


def ndjson(entries: QuerySet[Entry]) -> Iterator[bytes]:
    """Yield one line for each entry, oldest first: the exact bytes that were signed, which hold no line break."""
    for row, truth in _judge_all(entries):
        yield (truth.signed or bytes(row.entry)) + b"\n"


def table(entries: QuerySet[Entry]) -> Iterator[str]:
    """Yield the lines of a CSV (RFC 4180) with the columns of COLUMNS, oldest first."""
    echo = csv.writer(_Echo())
    yield echo.writerow([column.name for column in COLUMNS])
    for row, truth in _judge_all(entries):
        yield echo.writerow(cells(row, truth))


def _judge_all(entries: QuerySet[Entry]) -> Iterator[tuple[Entry, queries.Truth]]:
    rows = entries.order_by("id").iterator(chunk_size=CHUNK)
    while some := list(islice(rows, CHUNK)):
        yield from zip(some, queries.judge_entries(some), strict=True)


def cells(row: Entry, truth: queries.Truth) -> Sequence[object]:
    """Return one entry as the cells of its line; what nobody can tell of it is empty."""
    entry = truth.signed or bytes(row.entry)
    return [
        row.pk,
        *(getattr(truth.statement, column.name, "") for column in COLUMNS[1:8]),
        merkle.leaf_hash(entry).hex(),
        "" if row.idx is None else row.idx,
        entry.decode(errors="backslashreplace"),
        truth.state.value,
    ]


def pretty(entry: bytes) -> str:
    """Return the bytes of an entry set out for reading, damaged ones as they are; what is hashed are the bytes."""
    try:
        return json.dumps(json.loads(entry), ensure_ascii=False, indent=2)
    except ValueError, RecursionError:
        return entry.decode(errors="backslashreplace")


class _Echo:
    """A file that hands back what is written into it."""

    def write(self, text: str) -> str:
        return text
