"""What an observatory copies of a site: its places, commitments, replications and datasets, as plain bounded values.

They are what the verified log says, whatever the site shows; only their addresses are the site's word. Where a log goes
on from another one, the lists tell what it does not, and that is not `is_proven`.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import date, datetime
from typing import Any

from tequio.kit.text import tidy
from tequio.replay.compare import places_in
from tequio.replay.fold import Fold
from tequio.replay.promises import UNREPORTED, Promise, Promises, read_end
from tequio.replay.site import API, Site
from tequio.tlog.remote import is_address

LISTS = ("jurisdictions", "plans", "commitments", "milestones", "practices", "datasets")
_MOST_STEPS = 500
Row = dict[str, Any]


class NotedSite(Site):
    """A site whose lists are noted while they are compared, so that none is asked for twice."""

    def __init__(self, url: str, **how: Any) -> None:
        super().__init__(url, **how)
        self.listed: dict[str, dict[str, Mapping[str, Any]]] = {}
        self.lacking: set[str] = set()

    def list_items(self, place: str, **how: Any) -> Iterator[Mapping[str, Any]]:
        """Yield what a list shows; note it once it was read to its end, or that the site has no such list."""
        found = {}
        try:
            for item in super().list_items(place, **how):
                if place in LISTS:
                    found[str(item.get("urn"))] = item
                yield item
        except FileNotFoundError:
            self.lacking.add(place)
            raise
        self.listed[place] = found

    def take_link(self, url: object) -> str:
        """Return an address if it is one of this site."""
        return found if (found := _take_address(url)) and self._is_own(found) else ""


def write_abstract(site: NotedSite, fold: Fold, at: datetime) -> dict[str, list[Row]] | None:
    """Return the rows of each kind; None where a list is needed that could not be read. Raises Unreachable."""
    if fold.is_sequel and set(LISTS) - site.listed.keys() - site.lacking:
        return None
    told = {name: _read_rows(site, fold, name) for name in LISTS}
    steps: dict[str, dict[str, Row]] = defaultdict(dict)
    for key, one in told["milestones"].items():
        steps[str(one.get("commitment"))][key] = one
    proven = {} if fold.is_sequel else Promises(fold, lambda: at).known
    commitments = []
    for key, one in told["commitments"].items():
        if fold.is_sequel and "areas" not in one:
            one.update(_read_notes(site, fold, one))
        row = _describe_commitment(one, told["plans"].get(str(one.get("plan")), {}), steps[key])
        if key in proven:
            row |= _tell_fate(proven[key], row["steps"], at) | {"is_proven": True}
        elif fold.is_sequel:
            with suppress(LookupError, TypeError, ValueError, OverflowError):
                row |= _tell_fate(Promise(read_end(one), steps[key], one.get("shares") or ()), row["steps"], at)
        commitments.append(row)
    ties = [one for one in told["practices"].values() if one.get("relation") in ("replicates", "complements")]
    return {
        "places": [_describe_place(one) for one in told["jurisdictions"].values()],
        "commitments": commitments,
        "ties": [_describe_tie(one, fold) for one in ties],
        "datasets": [_describe_dataset(one) for one in told["datasets"].values()],
    }


def take_text(value: object, most: int = 400) -> str:
    """Return a stranger's words as one line that every database takes; nothing of what is no text."""
    words = tidy(value[:most].encode(errors="replace").decode()) if isinstance(value, str) else ""
    return " ".join(words.split())[:most]


def _read_rows(site: NotedSite, fold: Fold, name: str) -> dict[str, Row]:
    """Return what the log lists, each row with the log's words over the site's."""
    shown = site.listed.get(name, {})
    keys = [one.key for one in fold.list_things(name) if fold.is_public(one.under)]
    found = {}
    for key in dict.fromkeys([*keys, *(shown if fold.is_sequel else ())]):
        words = {one.field: one.value for of in (name, "notes") for one in fold.words(of, key) if not one.way}
        row = {**shown.get(key, {}), **words}
        found[key] = row | {"urn": take_text(key, 200), "url": site.take_link(row.get("url"))}
    return found


def _read_notes(site: NotedSite, fold: Fold, one: Row) -> Row:
    """Return what only the text of a commitment of an earlier log says. Read once: corrections are in this log."""
    name = f"notes {one['urn']}"
    if not fold.recall(name):
        (words,) = (place.text for place in places_in(fold.book) if place.name == "commitments" and place.text)
        with suppress(FileNotFoundError, LookupError, TypeError, AttributeError):
            text = site.thing(f"{site.url}{API}/commitments/{one['id']}")["text"]
            fold.keep(name, json.dumps({key: read(text) for key, read in words.notes.items() if callable(read)}))
            fold.commit()
    return dict(json.loads(fold.recall(name) or "{}"))


def _describe_place(one: Row) -> Row:
    named = {name: take_text(one.get(name), 200) for name in ("name", "slug", "level", "parent")}
    return {"key": one["urn"], "url": one["url"], **named}


def _name_thing(one: Row) -> Row:
    place, title = take_text(one.get("jurisdiction"), 200), take_text(one.get("title"))
    return {"key": one["urn"], "place": place, "title": title, "url": one["url"]}


def _describe_commitment(one: Row, plan: Row, steps: Mapping[str, Row]) -> Row:
    goals = [goal.get("goal") for goal in _take_list(one.get("sdgs"), dict)]
    leads = [party for party in _take_list(one.get("parties"), dict) if party.get("section") == "government"]
    leads.sort(key=lambda party: party.get("role") != "lead")
    begun = _take_day(plan.get("start")) or _take_day(one.get("start"))
    told = [
        {
            "key": step["urn"],
            "title": take_text(step.get("title")),
            "status": take_text(step.get("status"), 20),
            "ends_on": _take_day(step.get("ends_on")),
        }
        for step in steps.values()
    ]
    return _name_thing(one) | {
        "summary": take_text(one.get("lede"), 2000),
        "lead": take_text(leads[0].get("name")) if leads else "",
        "plan": take_text(plan.get("name")),
        "year": int(begun[:4]) if begun else None,
        "goals": [goal for goal in range(1, 18) if goal in goals],
        "areas": sorted({take_text(area, 80) for area in _take_list(one.get("areas"), str)} - {""})[:20],
        "steps": sorted(told, key=lambda step: (step["ends_on"] or "~", step["title"], step["key"]))[:_MOST_STEPS],
    }


def _tell_fate(promise: Promise, steps: list[Row], at: datetime) -> Row:
    fate, last = promise.list_outcomes(at)[0], promise.promised_on
    late = promise.count_days_late(at) if fate == "late" else 0
    unreported = {key for key in promise.steps if promise.list_unreported(at, key)[0]}
    return {
        "fate": fate,
        "promised_on": last.isoformat() if last else None,
        "days_late": late,
        UNREPORTED: promise.list_unreported(at)[0],
        "steps": [one | {UNREPORTED: one["key"] in unreported} for one in steps],
    }


def _describe_tie(one: Row, fold: Fold) -> Row:
    named = fold.plain_word(take_text(one.get("institution")), "name")
    return _name_thing(one) | {
        "whose": take_text(named.value if named else one.get("author")),
        "relation": one["relation"],
        "target_key": take_text(one.get("commitment"), 200),
        "target_name": take_text(one.get("commitment_name")),
        "target_url": _take_address(one.get("commitment_url")),
    }


def _describe_dataset(one: Row) -> Row:
    return _name_thing(one) | {"updated_on": _take_day(one.get("updated_at")), "due_on": _take_day(one.get("due_on"))}


def _take_list(value: object, kind: type) -> list[Any]:
    return [one for one in value if isinstance(one, kind)] if isinstance(value, list) else []


def _take_day(value: object) -> str | None:
    try:
        return date.fromisoformat(take_text(value, 10)).isoformat()
    except ValueError:
        return None


def _take_address(url: object) -> str:
    return (
        url
        if isinstance(url, str) and len(url) <= 500 and is_address(url.partition("#")[0]) and url.isprintable()
        else ""
    )
