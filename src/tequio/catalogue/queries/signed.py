"""What the page of a dataset is about to say, held against the signed bytes of its entries."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.events.datasets import DatasetCorrected, DatasetPassedOn, DatasetRestored, DatasetWithdrawn
from tequio.catalogue.events.versions import (
    ColumnsCorrected,
    VersionErased,
    VersionPublished,
    VersionRestored,
    VersionWithdrawn,
)
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.queries.datasets import datasets
from tequio.catalogue.queries.texts import write_contents, write_description
from tequio.catalogue.vocab import Standing, State
from tequio.kit.canonical import hash_text
from tequio.kit.event import json_value
from tequio.record import queries as record

_STANDINGS = {
    VersionPublished.name: Standing.PUBLISHED,
    VersionWithdrawn.name: Standing.WITHDRAWN,
    VersionRestored.name: Standing.PUBLISHED,
    VersionErased.name: Standing.ERASED,
}
_LATER = (
    DatasetCorrected,
    DatasetPassedOn,
    DatasetRestored,
    DatasetWithdrawn,
    ColumnsCorrected,
    VersionWithdrawn,
    VersionRestored,
    VersionErased,
)
_PARTS = {
    "text": _("its description, its licence or how often it is updated"),
    "state": _("whether it is published"),
    "current": _("which version is current"),
    "due_on": _("the date of its next version"),
    "why": _("the reason that was given"),
    "contents": _("the files of this version, its columns or its quality"),
    "standing": _("whether it is published"),
    "published_at": _("the day on which it was published"),
    "version_why": _("the reason that was given"),
}


@dataclass(frozen=True)
class Signed:
    """The `entry` that published a version, and in words each part of its page that is `unlike` the record."""

    entry: Any
    unlike: list[str]


def hold_against_record(dataset: Dataset, version: Version | None) -> Signed:
    """Hold a public dataset, and the version that its page shows, against what was signed of them."""
    entries = _read_entries(dataset, version)
    facts = [(row, truth.statement) for row, truth in zip(entries, record.judge_entries(entries), strict=True)]
    urn = version.urn if version else ""
    said = _fold_facts((fact for _row, fact in facts if fact), urn)
    unlike = _find_unlike(dataset, version, said)
    if unlike:  # somebody may have published between the reading of the rows and that of the entries
        again = datasets().get(pk=dataset.pk)
        anew = Version.objects.get(pk=version.pk) if version else None
        unlike = [one for one in _find_unlike(again, anew, said) if one in unlike]
    published = (row for row, fact in facts if row.type == VersionPublished.name and _tells_of(fact, urn))
    return Signed(next(published, None), list(dict.fromkeys(str(_PARTS[one]) for one in unlike)))


def _tells_of(fact: Any, version: str) -> bool:
    return fact is not None and fact.data.get("version") == version


def _read_entries(dataset: Dataset, version: Version | None) -> list[Any]:
    """Return the entries that decide, oldest first: of all publications, only the last and that of the version."""
    every = record.entries_of(dataset.urn)
    published = every.filter(type=VersionPublished.name).values("pk")
    own = published.order_by("seq")[(version.number or 1) - 1 :][:1] if version else []
    deciding = Q(type__in=[one.name for one in _LATER]) | Q(pk__in=published[:1]) | Q(pk__in=own)
    return list(every.filter(deciding).order_by("seq"))


def _fold_facts(facts: Iterable[Any], version: str) -> dict[str, Any]:
    """Return the last word of some facts about each part."""
    said: dict[str, Any] = dict.fromkeys(("why", "version_why"), hash_text(""))
    for fact in facts:
        data = fact.data
        said |= {name: data[name] for name in ("text", "due_on", "current") if name in data}
        if fact.type == VersionPublished.name:
            said |= {"state": State.PUBLISHED, "current": data.get("number")}
        elif fact.type == DatasetWithdrawn.name:
            said |= {"state": State.WITHDRAWN, "due_on": None}
        elif fact.type == DatasetRestored.name:
            said["state"] = State.PUBLISHED
        if "version" not in data:
            said["why"] = data.get("why")
        elif data["version"] == version:
            said |= _read_version_fact(fact)
    return said


def _read_version_fact(fact: Any) -> dict[str, Any]:
    told = {"contents": fact.data.get("contents"), "version_why": fact.data.get("why")}
    told["standing"] = _STANDINGS.get(fact.type)
    told["published_at"] = fact.moment if fact.type == VersionPublished.name else None
    return {name: value for name, value in told.items() if value}


def _find_unlike(dataset: Dataset, version: Version | None, said: Mapping[str, Any]) -> list[str]:
    shown: dict[str, Any] = {
        "text": write_description(dataset)[1],
        "state": dataset.state,
        "current": dataset.current.number if dataset.current else None,
        "due_on": json_value(dataset.due_on),
        "why": hash_text(dataset.reason),
    }
    if version:
        shown["contents"], shown["standing"] = write_contents(version)[1], version.standing
        shown["published_at"], shown["version_why"] = _cut_instant(version.published_at), hash_text(version.reason)
    return [name for name, value in shown.items() if value != said.get(name)]


def _cut_instant(at: datetime | None) -> datetime | None:
    """Return an instant as exactly as an entry has it."""
    return at.replace(microsecond=at.microsecond // 1000 * 1000) if at else None
