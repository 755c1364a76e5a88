"""Reading what the public record and the private trail say."""

from __future__ import annotations

import json
from typing import Any

from tequio.people.tests.rows import pick_keys
from tequio.record import queries as record


def stated(kind: str, *names: str) -> list[Any]:
    """Return what each public fact of a kind says, the oldest first."""
    return [pick_keys(json.loads(bytes(one.entry))["data"], names) for one in record.feed(type=kind).reverse()]


def traced(subject: Any, kind: str, *names: str) -> list[Any]:
    """Return the same of the private traces about a thing, or a urn."""
    found = record.trail_of(getattr(subject, "urn", subject)).filter(type=kind)
    return [pick_keys(one.data, names) for one in found.reverse()]


def facts(kind: str) -> list[dict[str, Any]]:
    """Return what the facts of a kind say, the oldest first."""
    return [json.loads(bytes(one.entry))["data"] for one in record.feed(type=kind).reverse()]


def traces(subject: Any, kind: str) -> list[dict[str, Any]]:
    """Return what the traces of a kind say of something, the oldest first."""
    return [one.data | one.before | one.after for one in record.trail_of(subject.urn).filter(type=kind).reverse()]


def last_fact(thing: Any) -> tuple[str, dict[str, Any]]:
    """Return the kind and the data of the newest public entry about a thing."""
    fact = record.entries_of(thing.urn)[0].stated
    return fact.type.partition(".")[2], dict(fact.data)


def last_trace(subject: Any) -> tuple[str, Any]:
    """Return the name and the data of the newest private trace about something."""
    trace = record.trail_of(subject.urn)[0]
    return trace.type.partition(".")[2], trace.data


def fact_data(thing):
    """Return what the newest public fact about something says."""
    return json.loads(bytes(record.entries_of(thing.urn)[0].entry))["data"]


def trace_row(thing):
    """Return the newest private trace about a thing, whole."""
    return record.trail_of(thing.urn)[0]
