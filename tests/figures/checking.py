"""Holds the figures of a page against what its recipes work out."""

from __future__ import annotations

import pkgutil
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any

from babel.messages.pofile import read_po

from tests.figures import recipes
from tests.figures.reading import Line, leave_figures, list_written, read_lines
from tests.figures.site import RECIPES, Label, Near, NotOpen, OpenData, Page, Said

APPS = sorted(one.name for one in pkgutil.iter_modules(recipes.__path__))
SOURCE = Path(__file__).parents[2] / "src" / "tequio"
NOT_TYPED = ("portal_", "record_", "jobs_", "django_", "sqlite_")  # tables of what the site wrote by itself


@dataclass(frozen=True)
class Finding:
    """A line with figures, and how they stand: "recomputed", "not open", or "unexplained"."""

    standing: str
    line: str
    rest: str


def check_page(page: Page, text: str, data: OpenData, written: Sequence[str]) -> Iterator[Finding]:
    """Yield each line of a page that has a figure."""
    lines = [one for one in read_lines(text) if _has_digit(leave_figures(one.text, written))]
    if not lines:
        return
    for app in APPS:
        import_module(f"{recipes.__name__}.{app}")
    found = [*RECIPES[page.name], *RECIPES[page.name.split(":")[0] + ":*"], *RECIPES["*"]]
    said = list(dict.fromkeys(one for recipe in found for one in recipe(page, data)))
    yield from filter(None, (_check_line(line, said, written) for line in lines))


def _check_line(line: Line, said: Sequence[Said], written: Sequence[str]) -> Finding | None:
    phrases = [one for one in said if isinstance(one, str)]
    assert all(re.search(r"[^\W\d]", one) for one in phrases), f"A number without words proves nothing: {phrases}"
    phrases += [one.phrase for one in said if isinstance(one, Near) and " ".join(one.words.split()) in line.near]
    spans = [found.span() for one in phrases for found in _compile(one).finditer(line.text)]
    rest = _blank(line.text, spans)
    rest = _blank(rest, _find_patterns(line.text, said, Label))
    if not _has_digit(leave_figures(rest, written)):
        return Finding("recomputed", line.text, "") if spans else None
    rest = leave_figures(_blank(rest, _find_patterns(line.text, said, NotOpen)), written)
    return Finding("unexplained" if _has_digit(rest) else "not open", line.text, rest)


@cache
def _compile(phrase: str) -> re.Pattern[str]:
    parts = (re.escape(one) for one in " ".join(phrase.split()).split("…"))
    return re.compile(r"(?<![\d<>])(?<!\d[,.])" + r"\D*?".join(parts) + r"(?!\d|(?<=\d)[,.]\d)", re.IGNORECASE)


def _find_patterns(text: str, said: Iterable[Said], kind: Any) -> list[tuple[int, int]]:
    return [found.span() for one in said if isinstance(one, kind) for found in re.finditer(one.pattern, text)]


def _blank(text: str, spans: Iterable[tuple[int, int]]) -> str:
    for start, end in spans:
        text = text[:start] + re.sub(r"\d", "#", text[start:end]) + text[end:]
    return text


def _has_digit(text: str) -> bool:
    return bool(re.search(r"\d", text))


def list_texts(values: Iterable[Any]) -> list[str]:
    """Return what people typed, given the cells of a database, and what translators wrote: none of it is counted."""
    return list_written([*_walk(list(values)), *_read_catalogues()])


def _walk(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list | tuple):
        for one in value.values() if isinstance(value, dict) else value:
            yield from _walk(one)


@cache
def _read_catalogues() -> list[str]:
    found = []
    for path in SOURCE.glob("*/locale/es/LC_MESSAGES/django.po"):
        with path.open("rb") as file:
            texts = [one for message in read_po(file) if message.id for one in _walk(message.string)]
        found += [part for one in texts for part in re.split(r"%\(\w+\)\w|<[^>]*>", one.replace("%%", "%"))]
    return found
