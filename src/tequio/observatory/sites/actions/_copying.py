"""Bringing the copy of a site up to date: only what differs is written, and noted."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any

from django.db.models import Min, QuerySet

from tequio.kit.event import json_value
from tequio.observatory.models import ObservedCommitment, ObservedPlace, ObservedSite, ObservedTie
from tequio.observatory.sites.models import ObservedChange, ObservedDataset
from tequio.observatory.sites.states import locate_places
from tequio.observatory.sites.vocab import MOST_CHANGES, ChangeKind
from tequio.observatory.vocab import SiteStanding
from tequio.replay.abstract import Row

_Pair = tuple[Row | None, Row | None]  # a row before, and after


def renew_copy(site: ObservedSite, copy: dict[str, list[Row]], at: datetime) -> bool:
    """Make the tables say what a copy says, and tell whether anything was otherwise. A first copy is no news."""
    here = {"jurisdiction_id": site.jurisdiction_id}
    pairs = _renew_rows(site.places.all(), locate_places(copy["places"], site.state_key), site=site, **here)
    if pairs:
        count_once(site)
    places = dict(site.places.values_list("key", "pk"))
    kinds: list[tuple[str, Any, Row]] = [
        ("commitments", ObservedCommitment, here),
        ("ties", ObservedTie, {}),
        ("datasets", ObservedDataset, {}),
    ]
    for kind, table, more in kinds:
        rows = [
            {name: value for name, value in one.items() if name != "place"} | {"place_id": places[one["place"]]}
            for one in copy.get(kind, ())
            if one["place"] in places
        ]
        pairs += _renew_rows(table.objects.filter(place__site=site), rows, **more)
    told = [one for pair in pairs for one in _tell_changes(*pair)] if site.copied_at else []
    ObservedChange.objects.bulk_create(ObservedChange(site=site, at=at, **one) for one in told[:MOST_CHANGES])
    return bool(pairs)


def count_once(site: ObservedSite) -> None:
    """Of the sites that are read and tell one place, such as a mirror or an heir, count the one that told it first."""
    told = ObservedPlace.objects.filter(jurisdiction=site.jurisdiction_id, site__isnull=False)
    first = told.exclude(site__standing=SiteStanding.RETIRED).values("key").annotate(first=Min("pk")).values("first")
    told.filter(is_counted=True).exclude(pk__in=first).update(is_counted=False)
    told.filter(is_counted=False, pk__in=first).update(is_counted=True)


def _renew_rows(table: QuerySet[Any], rows: Sequence[Row], **more: Any) -> list[_Pair]:
    wanted = {one["key"]: one for one in rows}
    pairs: list[_Pair] = []
    for known in table.values():
        before, after = json_value(known), wanted.pop(known["key"], None)
        if after is None:
            table.filter(pk=known["id"]).delete()
        else:
            # What a site hides or garbles stays as it was verified.
            after = after | {"url": after.get("url") or before["url"]}
            if after.items() <= before.items() or ("fate" in before and "fate" not in after):
                continue
            table.filter(pk=known["id"]).update(**after)
        pairs.append((before, after))
    fresh = [one | {"title": one["key"]} if one.get("title") == "" else one for one in wanted.values()]
    table.bulk_create((table.model(**one, **more) for one in fresh), batch_size=500)
    return pairs + [(None, one) for one in fresh]


def _tell_changes(before: Row | None, after: Row | None, within: str = "") -> Iterator[Row]:
    row = after or before or {}
    title = within + (row.get("title") or row.get("name", ""))
    if before is None or after is None:
        yield {"kind": ChangeKind.ADDED if after else ChangeKind.GONE, "title": title}
        return
    for name in ChangeKind.values:
        if name in after and before[name] != after[name]:
            yield {"kind": name, "title": title, "was": before[name] or "", "now": after[name] or ""}
    old, new = ({step["key"]: step for step in one.get("steps", ())} for one in (before, after))
    for key in old | new:
        yield from _tell_changes(old.get(key), new.get(key), f"{title} › ")
