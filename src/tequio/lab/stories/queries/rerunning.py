"""The same story over the newest versions of its data, and what that changes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from copy import copy
from dataclasses import dataclass, replace
from typing import Any

from django.utils.translation import gettext as _

from tequio.catalogue.vocab import Standing
from tequio.lab.stories.marks import replace_pins
from tequio.lab.stories.models import Story, name_copy
from tequio.lab.stories.queries.cells import Cells
from tequio.lab.stories.queries.claims import list_claims
from tequio.lab.stories.queries.figures import Live, answer_stories, find_newer
from tequio.lab.stories.queries.showing import write_figure, write_sentence
from tequio.lab.stories.vocab import COPY, MOST_ROWS, Sort


@dataclass(frozen=True)
class Change:
    """A table, a chart or a map that changed: both drawings, and the rows that differ (what, before, now)."""

    title: str
    before: str
    after: str
    rows: list[tuple[str, str, str]]
    columns: str
    more: int


def renew_story(story: Story, figures: Iterable[Live]) -> Story:
    """Return a copy of a story, never to be saved, in which some figures ask the newest versions."""
    renewed, pins = copy(story), []
    for live in figures:
        pin, newer = live.pin, {one.public_id: new for one in live.versions if (new := find_newer(one))}
        if pin.sort != Sort.MAP:
            if all(one.standing != Standing.ERASED for one in live.versions):  # else its question went with it
                pins += [pin.move_to(one.number or 0) for one in newer.values()]
        elif newer:
            layers = [
                one | {"version": new.public_id, "sha256": new.sha256}
                if (new := newer.get(one.get("version", "")))
                else one
                for one in story.read_layers(pin)
            ]
            renewed.maps = renewed.maps | {name_copy(layers): layers}
            pins.append(replace(pin, address=f"{live.url}#{COPY}={name_copy(layers)}"))
    renewed.text = replace_pins(story.text, pins)
    return renewed


def rerun_story(story: Story, visitor: str) -> dict[str, Any]:
    """Tell what the newest data change in a story, what they leave alike, and which questions they cannot answer."""
    (old,) = answer_stories([story], visitor, with_cells=True)
    (new,) = answer_stories([renew_story(story, old.values())], visitor, with_cells=True)
    asked = [name for name, live in old.items() if live.is_outdated]
    working = [name for name in asked if not new[name].problem]
    changed = [name for name in working if _read_result(old[name]) != _read_result(new[name])]
    versions = dict.fromkeys(one for name in asked for one in old[name].versions)
    return {
        "versions": [(one, newer) for one in versions if (newer := find_newer(one))],
        "sentences": [
            (write_sentence(one, old, "del", changed), write_sentence(one, new, "ins", changed))
            for one in list_claims(story.script.blocks)
            if one.is_sentence and set(one.names) & set(changed)
        ],
        "changes": [_tell_change(old[name], new[name]) for name in changed if old[name].pin.sort != Sort.NUMBER],
        "changed": len(changed),
        "alike": [new[name] for name in working if name not in changed],
        "broken": [(old[name], new[name].problem) for name in asked if name not in working],
        "working": [new[name] for name in working],
        "is_passing": any(one.is_passing for one in (*old.values(), *new.values())),
    }


def compare_rows(old: Cells, new: Cells) -> list[tuple[str, str, str]]:
    """Return the rows that differ, wherever they stand: what each is of, what it said and what it says."""
    if all(any(one.amounts) and len(set(one.keys)) == len(one.keys) for one in (old, new)):
        rows = [[(key, one, row) for key, row in zip(one.keys, one.rows, strict=True)] for one in (old, new)]
        before, after = ({key: one.say_row(row, amounts=True) for key, one, row in side} for side in rows)
        names = {key: one.say_row(row) or one.title for side in reversed(rows) for key, one, row in side}
    else:
        counts = (Counter(" · ".join(row) for row in one.rows) for one in (old, new))
        before, after = ({key: _("Rows: %(n)s") % {"n": n} for key, n in one.items()} for one in counts)
        names = {key: key for key in after | before}
    told = ((name, before.get(key, ""), after.get(key, "")) for key, name in names.items())
    return [one for one in told if one[1] != one[2]]


def _read_result(live: Live) -> Any:
    if live.problem:
        return None
    return live.value or (live.cells.rows if live.cells else [one.drawing for one in live.drawn.layers])


def _tell_change(old: Live, new: Live) -> Change:
    rows = compare_rows(old.cells, new.cells) if old.cells and new.cells else []
    before, after = (write_figure(one) if new.drawn or not rows else "" for one in (old, new))
    return Change(
        new.title,
        before,
        after,
        rows[:MOST_ROWS],
        " · ".join(new.cells.labels if new.cells else ()),
        len(rows[MOST_ROWS:]),
    )
