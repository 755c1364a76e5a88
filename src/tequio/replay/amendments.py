"""Whether the milestones and weights of a commitment are those that it was published with, as its amendments left them.

The rest of the monitor holds a site against its newest text. This holds that text against the log: a site may sign a
"correction" that drops a milestone, or an amendment that does more than it says, or gives more time in silence.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping
from datetime import date, timedelta
from functools import partial
from hashlib import sha256
from itertools import chain, count, takewhile
from typing import Any

from tequio.kit.month import Precision, last_day
from tequio.kit.shown import NOWHERE
from tequio.kit.tongue import Phrase
from tequio.kit.tongue import gettext_noop as _
from tequio.replay.fold import Fold, Thing, Word
from tequio.replay.site import Site
from tequio.replay.values import canonical_text, cited_hash, value_text
from tequio.tlog.remote import Unreachable

LIST = "commitment-amendments"
_FROZEN = ("weight", "target", "key_action")
_RULES = ("reason", "cited", "voted")  # each asks for more than the one before
_END = ("end", "precision")
_Text = Mapping[str, Any]
# Which field of which thing differs, what follows from the record, and what the text says.
Flaw = tuple[str, str, Any, Any]


def compare_shape(site: Site, fold: Fold, thing: Thing, text: _Text) -> list[tuple[str, str, str]]:
    """Return the field, what follows from the record and what the newest text says, wherever they part.

    Raises Unreachable where an earlier text cannot be read.
    """
    if thing.place != "commitments":
        return []
    try:
        has_changed = thing.since > thing.index or text.get("amendments") or _list_stated(fold, thing)
        number = _find_first(fold, thing) if has_changed else None
        if number is None:
            return []
        read = partial(_read_version, site, fold, thing)
        first = read(number)
        rows = (*first["key_actions"], *first["milestones"], *text["key_actions"], *text["milestones"])
        names = {one["id"]: f"milestones.{one['title'].replace('.', '')}." for one in (*rows, *text.get("dropped", ()))}
        flaws = chain(_find_flaws(fold, thing, first, text), _hold_extensions(fold, thing, read, number, text))
        return [(names.get(key, "") + name, value_text(was), value_text(now)) for key, name, was, now in flaws]
    except (FileNotFoundError, LookupError, TypeError, ValueError, AttributeError) as error:  # anything may be signed
        raise Unreachable(Phrase(_("its milestones cannot be held against those that were published"))) from error


def _find_first(fold: Fold, thing: Thing) -> int | None:
    """Return the number of the text with which a commitment was last published, if this log did."""
    versions = takewhile(bool, (fold.thing("versions", f"{thing.key} {number}") for number in count(1)))
    return next((number for number, one in enumerate(versions, start=1) if one and one.index == thing.index), None)


def _read_version(site: Site, fold: Fold, thing: Thing, number: int) -> _Text:
    """Return what is needed of a numbered text of a commitment; read once."""
    cited = {one.field: one.value for one in fold.words("versions", f"{thing.key} {number}")}["sha256"]
    if not fold.recall(name := f"version {cited}"):
        data = site.get(f"{site.url}/textos/{cited}.json")
        if sha256(data).hexdigest() != cited:
            raise ValueError(cited)
        text, kept = json.loads(data), ("id", "title", *_END, *_FROZEN)
        rows = {of: [{key: one.get(key) for key in kept} for one in text[of]] for of in ("key_actions", "milestones")}
        own = {key: text.get(key, []) for key in ("dropped", "amendments")} | {key: text[key] for key in _END}
        fold.keep(name, json.dumps(rows | own))
    return dict(json.loads(fold.recall(name)))


def _list_stated(fold: Fold, thing: Thing) -> list[tuple[int, str]]:
    """Return the entry of each amendment of a commitment, and the hash of what it changed."""
    own = (one for one in fold.list_things(LIST) if one.subject == thing.key)
    return sorted((word.index, word.value) for one in own if (word := _find_word(fold, one.key, "changes")))


def _find_word(fold: Fold, amendment: str, field: str) -> Word | None:
    return next((one for one in fold.words(LIST, amendment) if one.field == field), None)


def _find_flaws(fold: Fold, thing: Thing, first: _Text, text: _Text) -> Iterator[Flaw]:
    since, stated = thing.index, _list_stated(fold, thing)
    told = {cited_hash(one): one for one in text.get("amendments", ())}
    known = [*map(cited_hash, first.get("amendments", ())), *(cited for index, cited in stated if index > since)]
    if known != list(told) or any(cited not in told for _index, cited in stated):
        yield thing.key, "amendments", len({*known, *(cited for _index, cited in stated)}), len(told)
        return
    parts, ends = _read_parts(first), _read_ends(text) | _read_ends(first)
    for index, one in ((index, told[cited]) for index, cited in stated if index > since):
        yield from _hold_approval(fold, one["id"], index)
        yield from _hold_standing(fold, one, index, {key: ends[key] for key in parts if key in ends})
        parts = {key: said for key, said in parts.items() if key not in one["dropped"]}
        parts |= {key: {"weight": None} for key in one["added"]}
        for weight in one["weights"]:
            if weight["id"] in parts:
                parts[weight["id"]]["weight"] = weight["now"]
    now = _read_parts(text)
    for key in {**parts, **now}:
        if key not in parts or key not in now:
            yield key, "is_owed", key in parts, key in now
        else:
            yield from ((key, name, was, now[key][name]) for name, was in parts[key].items() if was != now[key][name])


def _hold_approval(fold: Fold, amendment: str, index: int) -> Iterator[Flaw]:
    """Yield the approval that its place asked for when an amendment was made, if the amendment states a lesser one."""
    said = {one.field: one.value for one in fold.words(NOWHERE, amendment)}
    words = fold.words("amendment-rules", said["place"])
    rules = [(one.index, one.value) for one in words if one.field.endswith("rule") and one.index < index]
    if rules and _RULES.index(said["rule"]) < _RULES.index(asked := max(rules)[1]):
        yield "", "rule", asked, said["rule"]


def _hold_standing(fold: Fold, amendment: _Text, index: int, ends: Mapping[str, str | None]) -> Iterator[Flaw]:
    """Yield what was surely pending or late at an amendment that does not say so: no fact has touched it since."""
    at = _find_word(fold, amendment["id"], "decided_at")
    if at is None or canonical_text(at.value) != canonical_text(amendment["at"]):
        yield "", "at", at and at.value, amendment["at"]
        return
    yesterday = (date.fromisoformat(at.value[:10]) - timedelta(days=1)).isoformat()  # past, wherever the place is
    for key, end in () if fold.is_sequel else ends.items():
        status, first = (fold.plain_word(key, name) for name in ("status", "first_ends_on"))
        is_silent = status is None or (status.value == "not-started" and not _is_reported(fold, key))
        if status and not is_silent and (status.index > index or status.value == "finished"):
            continue
        if key in amendment["dropped"] and key not in amendment["pending"]:
            yield key, "was_pending", True, False
        is_open = status is None or status.value != "claim"
        due = first.value if first else None if fold.thing("moves", f"{key} 1") else end
        if is_open and due and due < yesterday and key not in amendment["late"]:
            yield key, "was_late", True, False


def _hold_extensions(fold: Fold, thing: Thing, read: Callable[[int], _Text], first: int, text: _Text) -> Iterator[Flaw]:
    """Yield each amendment that tells otherwise than its text and the one before whether the whole now ends later."""
    for one in () if fold.is_sequel else text.get("amendments", ()):
        if stated := _find_word(fold, one["id"], "version"):
            number, index = stated.value, stated.index
        elif first > 1 and one in read(first)["amendments"] and one not in read(first - 1)["amendments"]:
            number, index = first, thing.index  # made while it was withdrawn
        else:
            continue
        before, after = read(number - 1), read(number)
        moves = {key: fold.words("moves", f"{key} 1") for key in _read_ends(after)}
        agreed = {
            key: word.value
            for key, words in moves.items()
            for word in words
            if word.field == "was_ends_on" and word.index < index
        }
        was, now = _find_end(before, agreed), _find_end(after, agreed)
        if (due := was if was and was < now else None) != one.get("was_due"):
            yield "", "was_due", due, one.get("was_due")


def _find_end(text: _Text, agreed: Mapping[str, str | None]) -> str:
    """Return the last day of a commitment or of any of its milestones, as agreed before these were moved."""
    ends = (agreed.get(key) or end for key, end in _read_ends(text).items())
    return max(end or "" for end in (_read_last_day(text), *ends))


def _is_reported(fold: Fold, key: str) -> bool:
    since = fold.plain_word(key, "since")
    return bool(since and since.value)


def _read_parts(text: _Text) -> dict[str, dict[str, Any]]:
    return {one["id"]: {name: one.get(name) for name in _FROZEN} for one in (*text["key_actions"], *text["milestones"])}


def _read_ends(text: _Text) -> dict[str, str | None]:
    """Return the last day of each milestone of a text, dropped or not."""
    above = {one["id"]: one for one in text["key_actions"]}
    found = {one["id"]: one["ends_on"] for one in text.get("dropped", ())}
    for one in text["milestones"]:
        found[one["id"]] = _read_last_day(one if one["end"] else above.get(one["key_action"], one))
    return found


def _read_last_day(dated: _Text) -> str | None:
    end = date.fromisoformat(dated["end"]) if dated["end"] else None
    return last_day(end.year, end.month).isoformat() if end and dated["precision"] == Precision.MONTH else dated["end"]
