"""What people type where they have no word processor: rules, tables between bars, several fields in one paragraph."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import pairwise

from tequio.paper.text import Line
from tequio.planreader.headings import read_words

_RULE = re.compile(r"[-=_*+|:─ ]{3,}")
_INDENTED = re.compile(r" {0,9}(?:\d{1,2}[.)]-?|[a-z][.)]|[-*·•▪◦●])\t[^\t]+")
_LABEL = re.compile(r"(?<!\S)(?=([A-ZÁÉÍÓÚ][^\W\d]{1,20}(?: [^\W\d]{1,20}){0,4}:))")
_SEVERAL = 3


def is_rule(line: Line) -> bool:
    """Say whether a line only underlines a heading, or frames a table."""
    return not line.is_row and not line.is_blank and _RULE.fullmatch(line.text) is not None


def tidy_lines(lines: Iterable[Line]) -> Iterator[Line]:
    """Yield the lines with a TAB between cells and nowhere else, and each field on its own; they keep their numbers."""
    for line in lines:
        text = line.text.strip()
        if line.is_row:
            yield line
        elif _INDENTED.fullmatch(line.text):
            yield replace(line, text=line.text.replace("\t", " "))
        elif text.startswith("|") and text.endswith("|"):
            yield replace(line, text="\t".join(cell.strip() for cell in text[1:-1].split("|")))
        else:
            starts = [0, *_find_fields(line.text), len(line.text)]
            yield from (replace(line, text=line.text[start:end]) for start, end in pairwise(starts))


def _find_fields(text: str) -> list[int]:
    """Return where further fields begin in a paragraph; the labels behind "Hitos:" are those of the milestones."""
    found: dict[str, int] = {}
    end = 0
    for label in _LABEL.finditer(text) if text.count(":") > 1 and "\t" not in text else ():
        heading = read_words(label[1]) if label.start() >= end else None
        if heading and heading.is_whole and "milestones" not in found:
            found.setdefault(heading.field, label.start())
            end = label.end(1)
    is_form = "title" in found and len(found) >= _SEVERAL
    is_period = found.get("start") == 0 and "end" in found
    return [start for start in found.values() if start] if is_form or is_period else []
