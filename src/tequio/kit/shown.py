"""What `/api/v1` shows of a fact, so that anybody can hold the site against the record (tequio/replay).

    shown = (Shown("milestones", key={"urn": "milestone"}, says={"status": "status"}, cites={"note": "note"}),)

reads: in the list `milestones`, the object whose `urn` is the fact's `milestone` must say the fact's `status` as its
`status`, and a `note` whose SHA-256 is the fact's `note`, until a later fact says otherwise. What a fact says stays
said; what is no longer known after it is UNSAID.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from enum import Enum
from typing import Any

Body = Mapping[str, Any]  # an entry, as its bytes say it


class Mark(Enum):
    """What a source answers instead of a value."""

    UNSAID = "unsaid"  # nothing is known of this field from here on
    UNCHANGED = "unchanged"  # what was said of it before still holds
    SUBJECT = "subject"  # the subject of the fact


UNSAID, UNCHANGED, SUBJECT = Mark.UNSAID, Mark.UNCHANGED, Mark.SUBJECT


class Plus(int):
    """So many more than before."""

    def add_to(self, before: Any) -> int:
        """Return what is so afterwards."""
        return int(before or 0) + int(self)


class AtLeast(Decimal):
    """What was said before, or this if it is more."""

    def add_to(self, before: Any) -> str:
        """Return what is so afterwards."""
        return str(max(Decimal(before or 0), self))


class Keyed(dict[str, Any]):
    """The object that was said before, with these keys set, or without them where their value is None."""

    def add_to(self, before: Any) -> dict[str, Any]:
        """Return what is so afterwards."""
        return {key: value for key, value in {**(before or {}), **self}.items() if value is not None}


class First(str):
    """What was said before, or this if nothing was."""


class DayOf(str):
    """An instant, of which the field is the day: in any time zone, since the record may not say the place's."""


Addition = Plus | AtLeast | Keyed
# A field of the fact's data, or what is computed from the whole entry.
Source = str | Mark | Plus | AtLeast | First | Callable[[Body], Any]
Sources = Mapping[str, Source]
# A field of a published text, or what is computed from it.
Written = str | Callable[[Mapping[str, Any]], Any]
Row = Callable[[Mapping[str, Any], Mapping[str, Any]], Any]  # of a row of a text, and the text


@dataclass(frozen=True)
class Part:
    """A list within a published text, whose rows the API lists by themselves: `rows` there, each named by its `id`.

    `starts` is what holds of each while no fact has said anything; `has_page` as in Shown. `of` is the field of a row
    that names the object with the text.
    """

    where: str
    rows: str
    says: Mapping[str, str | Row] = field(default_factory=dict)
    starts: Mapping[str, Any] = field(default_factory=dict)
    has_page: bool = False
    of: str = ""


@dataclass(frozen=True)
class Paper:
    """A file or page that is made of a text: its address, as in Text, and the words that must stand in it, by field.

    `{plan_url}` is the address of the object that the field `plan` names: one file may hold several texts.
    """

    at: str
    holds: Callable[[Mapping[str, Any]], Mapping[str, str]]


@dataclass(frozen=True)
class File:
    """A file whose SHA-256 stands in a text: its address, as in Text. Without a hash, it is not read.

    With `rows_of`, the hash is that of the CSV at that address, and the file is JSON that has the same cells.
    """

    at: str
    sha256: Callable[[Mapping[str, Any]], str]
    rows_of: str = ""


@dataclass(frozen=True)
class Text:
    """A published text that a fact cites by its SHA-256, and what else it says of the object.

    `at` is its address, made from the object's own fields; the hash is that of the bytes, or of their canonical JSON.
    """

    cited: str = "text"
    at: str = "{url}.json"
    says: Mapping[str, Written] = field(default_factory=dict)
    parts: tuple[Part, ...] = ()
    # The object, asked for by its id, says in this field what its pages show now, as the text would.
    now: str = ""
    # Takes out of a text what its pages may say otherwise, because a directory keeps it.
    held: Callable[[Mapping[str, Any]], Mapping[str, Any]] = dict
    papers: tuple[Paper, ...] = ()
    # What no list repeats, and is needed to work out what follows from the record (replay/promises.py).
    notes: Mapping[str, Written] = field(default_factory=dict)
    files: tuple[File, ...] = ()


@dataclass(frozen=True)
class Shown:
    """Where the API shows a fact, and how.

    `where` is a list below `/api/v1/`; NOWHERE: the fact only tells whether something is public. `key` names the object
    by its own fields; a list of names is several objects. A field may be a path: `reply.text`, `answers.0.text`,
    `points.number={point}.ruling` (that of the list whose number is the fact's `point`), `points.#` (how many),
    `corrections.last.reason` (of the row that the fact adds, as its `corrections.#` counts them).
    """

    where: str
    key: Sources = field(default_factory=lambda: {"urn": SUBJECT})
    says: Sources = field(default_factory=dict)
    # What the fact holds by its SHA-256: words, or an object as canonical JSON.
    cites: Sources = field(default_factory=dict)
    text: Text | None = None
    # Whether the list holds it from here on; None: this fact does not tell.
    is_listed: bool | None = None
    # Only of facts of which this is so.
    when: Source = ""
    # With what it is no longer public.
    under: Source = SUBJECT
    # Each fact is a row of its own, however alike: a history, of which nothing is ever replaced.
    is_each: bool = False
    # The list also holds what no fact of its own tells.
    has_others: bool = False
    # The page at the object's `url` says the same to programs too: data-urn, data-says, data-value.
    has_page: bool = False
    # What is so once a value that the entry withheld is erased, by the name of the value.
    erased: Mapping[str, Sources] = field(default_factory=dict)
    # What an object of the list says of itself if no fact of its own tells it.
    others: Mapping[str, Any] = field(default_factory=dict)
    # Fields whose words the fact withholds under the same name, and whether there always are some: the object gives
    # `disclosures` (RFC 9901).
    withheld: Mapping[str, bool] = field(default_factory=dict)
    # Fields that hold the address of a file, and what the fact cites of it.
    files: Mapping[str, Callable[[Body], Any]] = field(default_factory=dict)
    # Fields that repeat a part of what another one says.
    within: Mapping[str, str] = field(default_factory=dict)
    # By the name of an erased value, the field of `cites` that is empty then, wherever its subject has the same words.
    emptied: Mapping[str, str] = field(default_factory=dict)


NOWHERE = ""


def at(body: Body) -> Any:
    """Return the instant that a fact claims."""
    return body["at"]


def day(body: Body) -> Any:
    """Return the day of the instant that a fact claims."""
    return DayOf(body["at"])


def actor(body: Body) -> Any:
    """Return the office that states a fact."""
    return body["actor"]


def first_file(body: Body) -> Any:
    """Return the SHA-256 of the first file that a fact cites."""
    return body["evidence"][0]["sha256"]


def public_file(body: Body) -> Any:
    """Return what a fact cites of the last file: the copy that anybody downloads, where that is another one."""
    return body["evidence"][-1]


def office(body: Body) -> Any:
    """Return the office that states a fact; nothing of a visitor."""
    return body["actor"] if ":office:" in body["actor"] else None


def tenant(body: Body) -> Any:
    """Return the place that a fact belongs to."""
    return body["tenant"]


def just(value: Any) -> Source:
    """Return always the same value."""
    return lambda _body: value


def if_so(name: str, then: Source, otherwise: Source = UNCHANGED) -> Source:
    """Return one source where a field of the data is so, else the other."""
    return lambda body: read_source(then if body["data"].get(name) else otherwise, body)


def read_source(source: Source, body: Body) -> Any:
    """Return what a fact answers to a source."""
    if source is SUBJECT:
        return body["subject"]
    if isinstance(source, str):
        return body["data"].get(source) if source else None
    return source(body) if callable(source) else source
