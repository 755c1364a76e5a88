"""What two programs write differently and mean alike: 14 and "14.00", an instant to the milli- or the microsecond."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from hashlib import sha256
from os.path import commonprefix
from typing import Any

from tequio.kit.canonical import canonical

ABSENT = object()
_SHORT, _AROUND = 80, 4  # letters that are shown whole; words around a difference
_NUMBER = re.compile(r"-?(0|[1-9][0-9]{0,29})(\.[0-9]{1,30})?", re.ASCII)
_INSTANT = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,6})?(Z|[+-]\d\d:\d\d)", re.ASCII)


def canonical_text(value: Any) -> str:
    """Write a JSON value so that what means the same is the same; lists of objects in any order."""
    return canonical(_plain_value(value)).decode()


def _plain_value(value: Any) -> Any:
    if value is ABSENT or value is None or value == "":
        return ""
    if isinstance(value, bool):
        return value
    if isinstance(value, int | float | str):
        return _plain_text(value if isinstance(value, str) else repr(value))
    if isinstance(value, Mapping):
        return {_plain_text(str(name)): _plain_value(one) for name, one in value.items()}
    items = [_plain_value(one) for one in value]
    return sorted(items, key=canonical) if all(isinstance(one, dict) for one in items) else items


def _plain_text(text: str) -> str:
    if _NUMBER.fullmatch(text):
        found = Decimal(text)
        return format(found.normalize(), "f") if found else "0"
    if _INSTANT.fullmatch(text):
        try:
            return datetime.fromisoformat(text).astimezone(UTC).isoformat(timespec="milliseconds")
        except ValueError, OverflowError:
            return text
    return text.encode("utf-8", "replace").decode()  # JSON can hold half a letter, which nobody can hash


def cited_hash(value: Any) -> Any:
    """Return the SHA-256 of some words, or of an object as canonical JSON, as facts cite them; nothing of nothing."""
    if value is ABSENT or value is None or value == "":
        return ""
    if isinstance(value, Mapping | list):
        return sha256(canonical(value)).hexdigest()
    return sha256(str(value).strip().encode("utf-8", "replace")).hexdigest()


def list_days(instant: str) -> list[str]:
    """Return the days that an instant falls on somewhere on earth."""
    try:
        found = datetime.fromisoformat(instant).astimezone(UTC)
        return [(found + timedelta(hours=hours)).date().isoformat() for hours in (-12, 0, 14)]
    except ValueError, OverflowError:
        return []


def find_difference(path: str, recorded: Any, shown: Any) -> tuple[str, Any, Any]:
    """Return the smallest part in which two values differ: its path, and what stands there in each."""
    if isinstance(recorded, Mapping) and isinstance(shown, Mapping):
        names = [name for name in {**recorded, **shown} if _differ(recorded.get(name), shown.get(name))]
        if len(names) == 1:
            return find_difference(f"{path}.{names[0]}", recorded.get(names[0]), shown.get(names[0]))
    if isinstance(recorded, list) and isinstance(shown, list):
        gone = [one for one in recorded if one not in shown]
        new = [one for one in shown if one not in recorded]
        if len(gone) == len(new) == 1:
            return find_difference(f"{path}.{recorded.index(gone[0])}", gone[0], new[0])
        return path, gone, new
    return path, recorded, shown


def _differ(one: Any, other: Any) -> bool:
    return canonical_text(one) != canonical_text(other)


def cut_alike(one: str, other: str) -> tuple[str, str]:
    """Return two texts without what both begin and end with, but for a few words around what differs."""
    if max(len(one), len(other)) <= _SHORT:
        return one, other
    first, second = one.split(), other.split()
    start = len(commonprefix([first, second]))
    end = len(commonprefix([first[start:][::-1], second[start:][::-1]]))
    start, end = max(0, start - _AROUND), max(0, end - _AROUND)
    return _join_around(first, start, end), _join_around(second, start, end)


def _join_around(words: list[str], start: int, end: int) -> str:
    return " ".join([*["…"][:start], *words[start : len(words) - end], *["…"][:end]])


def dig(thing: Any, path: str) -> Any:
    """Return what stands at a path in an object (kit.shown); ABSENT where nothing does."""
    for step in path.split("."):
        thing = _step(thing, step)
        if thing is ABSENT:
            return ABSENT
    return thing


def _step(thing: Any, step: str) -> Any:
    if isinstance(thing, Mapping):
        return thing.get(step, ABSENT)
    if not isinstance(thing, list):
        return ABSENT
    if step == "#":
        return len(thing)
    name, is_named, value = step.partition("=")
    if is_named:
        rows = (
            row
            for row in thing
            if isinstance(row, Mapping) and canonical_text(row.get(name, ABSENT)) == canonical_text(value)
        )
        return next(rows, ABSENT)
    if not step.isdecimal():
        return [row[step] for row in thing if isinstance(row, Mapping) and step in row]
    return thing[int(step)] if int(step) < len(thing) else ABSENT


def value_text(value: Any) -> str:
    """Write a value for a report."""
    if value is ABSENT or value is None or value in ("", []):
        return "—"
    plain = value if isinstance(value, str) else _plain_value(value)
    return plain if isinstance(plain, str) else canonical(plain).decode()


def read_objects(text: str) -> list[dict[str, Any]]:
    """Return the objects that a value holds as JSON; none if it is anything else."""
    try:
        found = json.loads(text)
    except ValueError:
        return []
    return [one for one in (found if isinstance(found, list) else [found]) if isinstance(one, dict)]
