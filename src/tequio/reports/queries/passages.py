"""People's words in a draft: where each passage stands, and which of its figures moved since it was written.

A passage is kept as its `text`, its `heading`, the `figures` that it leans on as they were, the draft's `revision`
at its last change, the text `before` that, and the hashes of all `earlier` ones. One that `is_unchecked` came in a file
with older data, whose figures nobody knows any more. One that `is_rich` is in the notation of `paper/richtext.py`; an
older one is plain, and `read_words` escapes it.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from django.utils.translation import gettext as _

from tequio.kit.canonical import encode_document, hash_text
from tequio.paper.richtext import escape_text, strip_markup
from tequio.reports.models import Draft
from tequio.reports.queries.collecting import open_part

_NUMBER = re.compile(r"\d+(?:,\d{3})*(?:\.\d+)?")
_MONTHS = (
    "enero|febrero|marzo|abril|mayo|junio|julio|agosto|septiembre|octubre|noviembre|diciembre|"
    "january|february|march|april|may|june|july|august|september|october|november|december"
)
_DAY = re.compile(rf"\b\d\d?/\d\d?/\d{{4}}\b|\b\d\d? (?:de )?(?:{_MONTHS})\b", re.IGNORECASE)


class Moved(NamedTuple):
    """A figure that says something else now, or nothing; `is_quoted` if the words still hold what it said.

    Where it is not known which figure moved, there is only a `label` that says so.
    """

    label: str
    was: str
    now: str
    is_quoted: bool


@dataclass(frozen=True)
class Chapter:
    """A chapter (level 1) or a subchapter of a draft. With a `prompt`, it takes people's words."""

    key: str
    heading: str
    level: int
    prompt: str
    blocks: list[dict[str, Any]]
    figures: dict[str, list[str]]
    gaps: list[list[str]]
    ranks: dict[str, int] = field(default_factory=dict)
    spares: list[dict[str, Any]] = field(default_factory=list)
    proofs: list[dict[str, Any]] = field(default_factory=list)


def list_chapters(draft: Draft) -> list[Chapter]:
    """Return the chapters that are shown, each followed by its subchapters."""
    found = []
    for chapter in draft.outline:
        if chapter.get("is_hidden"):
            continue
        own, *parts = draft.data.get(chapter["key"]) or [open_part(chapter["key"])]
        prompt = chapter.get("prompt", "")
        found.append(Chapter(**own | {"heading": chapter["heading"]}, level=1, prompt=prompt))
        found += [Chapter(**one, level=2, prompt=prompt if chapter.get("prompts_parts") else "") for one in parts]
    return found


def find_writable(draft: Draft) -> dict[str, Chapter]:
    """Return the chapters that take words, by their keys."""
    return {one.key: one for one in list_chapters(draft) if one.prompt}


def recall_chapter(draft: Draft, key: str) -> Chapter:
    """Return what is still known of a chapter that left the report while somebody wrote in it."""
    known = next((one for one in draft.outline if one["key"] == key), draft.words.get(key, {}))
    heading = known.get("heading", draft.title)
    return Chapter(**open_part(key, heading), level=1, prompt=known.get("prompt", heading))


def read_words(draft: Draft, key: str) -> str:
    """Return the text of a passage in the notation; nothing where nobody wrote."""
    kept = draft.words.get(key, {})
    return str(kept["text"]) if kept.get("is_rich") else escape_text(kept.get("text", ""))


def mark_text(text: str) -> str:
    """Return a short name for a wording."""
    return hash_text(text)[:16]


def list_strays(draft: Draft) -> list[dict[str, Any]]:
    """Return the passages whose chapter is hidden or gone: they are kept, and printed nowhere."""
    writable = find_writable(draft)
    return [one for key, one in sorted(draft.words.items()) if one["text"] and key not in writable]


def read_figures(draft: Draft) -> dict[str, list[str]]:
    """Return the label and the value of every figure of a draft, by the keys of its part and its own."""
    parts = (part for key in sorted(draft.data) for part in draft.data[key])
    return {f"{part['key']}:{key}": figure for part in parts for key, figure in part["figures"].items()}


def mark_figures(draft: Draft) -> str:
    """Return a short name for the figures of a draft as they are now."""
    return encode_document(read_figures(draft))[1][:16]


def may_lean(draft: Draft, key: str) -> bool:
    """Tell whether a passage could lean on a figure that moved: its own part has some, or it holds a number."""
    text = read_words(draft, key)
    return bool(text and (_find_numbers(strip_markup(text)) or choose_figures(draft, key, text)))


def choose_figures(draft: Draft, key: str, text: str) -> dict[str, list[str]]:
    """Return the figures that a passage leans on: those of its own part, and those of others that it quotes."""
    quoted = _find_numbers(strip_markup(text))
    return {
        name: [label, value]
        for name, (label, value) in read_figures(draft).items()
        if text and (name.startswith(f"{key}:") or _is_quoted(value, quoted))
    }


def find_moved(draft: Draft) -> dict[str, list[Moved]]:
    """Return what moved under each passage that is printed, where anything did."""
    now = read_figures(draft)
    found = {key: list(dict.fromkeys(_list_moved(draft.words.get(key), now))) for key in find_writable(draft)}
    return {key: moved for key, moved in found.items() if moved}


def _list_moved(passage: dict[str, Any] | None, now: dict[str, list[str]]) -> Iterator[Moved]:
    if not passage:
        return
    if passage.get("is_unchecked"):
        yield Moved(_("This text came in a file with older data. Check its figures."), "", "", is_quoted=False)
    quoted = _find_numbers(strip_markup(passage["text"]))
    for name, (label, was) in sorted(passage["figures"].items()):
        if (value := now.get(name, ["", ""])[1]) != was:
            yield Moved(label, was, value, _is_quoted(was, quoted))


def _find_numbers(text: str) -> set[str]:
    """Return the numbers of a text; the day of a month is none."""
    return {one.replace(",", "") for one in _NUMBER.findall(_DAY.sub("", text))}


def _is_quoted(value: str, quoted: set[str]) -> bool:
    """Tell whether some numbers hold all of a figure's: “3 of 8” has two."""
    return bool(numbers := _find_numbers(value)) and numbers <= quoted
