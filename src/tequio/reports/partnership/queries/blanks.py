"""The forms before anybody fills them in: `data/forms/`, with `data/sources.json` for where their words were read."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from dataclasses import field as default
from functools import cache
from pathlib import Path
from typing import Any

from tequio.kit.language import find_language
from tequio.reports.partnership.vocab import WHOSE

DATA = Path(__file__).resolve().parents[1] / "data"
_Words = Mapping[str, str]


def name_language() -> str:
    """Return the language of the forms in which one speaks now."""
    return "en" if find_language() == "en" else "es"


@dataclass(frozen=True)
class Source:
    """A text in which headings were read. One without an address is a document that the glossary lists."""

    whose: str
    url: str
    name: _Words

    def __str__(self) -> str:
        return f"{self.name[name_language()]} ({WHOSE[self.whose]})"


@dataclass(frozen=True)
class Field:
    """A heading, and what answers it. `read` names its source in each language; in any other, the words are ours.

    `fill` names the function that answers; the `requirements`, by their codes, stand beside it. A judgement is the
    monitoring body's alone. One that `is_explained` is followed by the form's `explained`; `each` is asked of every
    commitment; `choices` has the form's word for each code.
    """

    field: str
    en: str
    es: str
    read: _Words
    is_confirmed: bool
    fill: str = ""
    level: int = 1
    limit: int | None = None
    is_title: bool = False
    is_judgement: bool = False
    is_explained: bool = False
    requirements: Iterable[str] = ()
    choices: Mapping[str, _Words] = default(default_factory=dict)
    columns: tuple[Field, ...] = ()
    each: tuple[Field, ...] = ()

    @property
    def heading(self) -> str:
        return self.es if name_language() == "es" else self.en


@dataclass(frozen=True)
class Blank:
    """A form, `about` a plan or a commitment. Its `note` says how much of it could be read."""

    code: str
    order: int
    about: str
    name: _Words
    purpose: _Words
    note: _Words
    fields: tuple[Field, ...]
    explained: tuple[Field, ...] = ()

    def __str__(self) -> str:
        return self.name[name_language()]

    @property
    def use(self) -> str:
        return self.purpose[name_language()]

    @property
    def warning(self) -> str:
        return self.note[name_language()]

    @property
    def every_field(self) -> list[Field]:
        return list(_walk_fields((*self.fields, *self.explained)))

    @property
    def unconfirmed(self) -> int:
        """How many of its headings were read nowhere."""
        return sum(not one.is_confirmed for one in self.every_field)

    @property
    def sources(self) -> list[Source]:
        """Where it was read; `Entry.source` counts in this list, from 1."""
        return [list_sources()[key] for key in self.source_keys]

    @property
    def source_keys(self) -> list[str]:
        return list(dict.fromkeys(key for one in self.every_field for key in one.read.values()))


@cache
def list_sources() -> dict[str, Source]:
    """Return the sources by their keys."""
    return {key: Source(**one) for key, one in _read_json(DATA / "sources.json").items()}


@cache
def list_blanks() -> dict[str, Blank]:
    """Return the forms by the word of their addresses, in their order."""
    written = sorted(map(_read_json, (DATA / "forms").glob("*.json")), key=lambda one: one["order"])
    return {one["code"]: Blank(**one | _read_lists(one, "fields", "explained")) for one in written}


def _read_json(path: Path) -> Any:
    return json.loads(path.read_text(encoding="utf-8"))


def _read_lists(written: Mapping[str, Any], *names: str) -> dict[str, tuple[Field, ...]]:
    return {name: tuple(_read_fields(written.get(name, ()))) for name in names}


def _read_fields(written: Iterable[dict[str, Any]]) -> Iterator[Field]:
    for one in written:
        if "fields_of" in one:
            yield from _read_fields(_read_json(DATA / "forms" / f"{one['fields_of']}.json")["fields"])
        else:
            told: dict[str, Any] = one | _read_lists(one, "columns", "each")
            yield Field(**told)


def _walk_fields(fields: Iterable[Field]) -> Iterator[Field]:
    for one in fields:
        yield one
        yield from _walk_fields((*one.columns, *one.each))
