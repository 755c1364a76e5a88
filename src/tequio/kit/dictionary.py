"""The fields of every file that people download: what each means, in Spanish and in English."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.utils.translation import get_language

from tequio.kit.slot import Slot


@dataclass(frozen=True)
class Field:
    """A field of an export: `where` is the file or the part of a document that holds it."""

    where: str
    name: str
    type: str
    es: str
    en: str
    codes: Sequence[tuple[str, Any]] = ()  # the values that it may hold, each with its words
    heading: tuple[str, str] | None = None  # what people read above it in a workbook: in Spanish, in English

    @property
    def title(self) -> str:
        """Return its heading in the language of the page; without one, its name."""
        return _choose_language(*self.heading) if self.heading else self.name

    @property
    def meaning(self) -> str:
        """Return what it means in the language of the page, with each of its codes."""
        words = _choose_language(self.es, self.en)
        codes = "; ".join(f"{code} = {label}" for code, label in self.codes)
        return f"{words} ({codes})" if codes else words


def _choose_language(es: str, en: str) -> str:
    return es if (get_language() or "es").startswith("es") else en


def column(
    name: str,
    type: str,
    es: str,
    en: str,
    *,
    heading: tuple[str, str] | None = None,
    codes: Sequence[tuple[str, Any]] = (),
) -> Field:
    """Describe a column of a file that is named elsewhere."""
    return Field("", name, type, es, en, codes, heading)


def in_files(where: str, columns: Iterable[Field]) -> list[Field]:
    """Say in which files some columns stand."""
    return [replace(one, where=where) for one in columns]


# Filled by every room that hands over files: their fields.
dictionaries: Slot[[], list[Field]] = Slot("kit.dictionary")
