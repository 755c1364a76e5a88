"""Text as people count and sort it."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from typing import Literal

_BULLET = re.compile(r"^(?:[-–•·*]|\d{1,2}(?:\.-|[.)]))(?:\s+|$)")
_SHIFTED = re.compile("([⁰¹²³⁴-⁻₀-₋]+)")
_RUNS = re.compile(r"\d+|\D+")
# Controls, which neither XML nor PostgreSQL takes, and marks that make a text read in another order than it is written.
_UNSEEN = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")
MOST_ACCENTS = 30  # on one letter: far more than any language has (Unicode Standard Annex 15, section 13)
# Where a heap of accents can be. They are no letters to `re`, but for two half-width ones of Japanese.
_HEAP = re.compile(rf"(?:[^\w\x00-\u02ff]|[\uff9e\uff9f]){{{MOST_ACCENTS + 1},}}+")


def normalize(form: Literal["NFC", "NFKD"], text: str) -> str:
    """Return a normal form of a text, without the accents of a letter beyond MOST_ACCENTS.

    Python sorts the accents of a letter in quadratic time: a heap that fits in a form would take it hours.
    """
    return text if text.isascii() else unicodedata.normalize(form, _HEAP.sub(_cut_heap, text))


def decompose(text: str) -> str:
    """Return the text in NFKD, but for raised and lowered digits beside a number: m² is m2, and 10³ never 103."""
    if not _SHIFTED.search(text):
        return normalize("NFKD", text)
    pieces = _SHIFTED.split(text)
    return "".join(
        piece
        if at % 2 and (pieces[at - 1].rstrip(".,")[-1:].isdecimal() or pieces[at + 1][:1].isdecimal())
        else normalize("NFKD", piece)
        for at, piece in enumerate(pieces)
    )


def _cut_heap(found: re.Match[str]) -> str:
    accents = {one for one in set(found[0]) if unicodedata.combining(unicodedata.normalize("NFKD", one)[0])}
    kept, in_a_row = [], 0
    for one in found[0]:
        in_a_row = in_a_row + 1 if one in accents else 0
        if in_a_row <= MOST_ACCENTS:
            kept.append(one)
    return "".join(kept)


def tidy(text: str) -> str:
    """Return the text in NFC with one kind of line break, no blank edges and nothing that cannot be seen."""
    return normalize("NFC", visible(text).replace("\r\n", "\n").replace("\r", "\n")).strip()


def split_points(text: str) -> list[str]:
    """Return the points of a list with one on each line, without the bullets or numbers that they were pasted with."""
    lines = (_BULLET.sub("", line.strip()) for line in tidy(text).splitlines())
    return [line for line in lines if line]


def visible(text: str) -> str:
    """Return the text without controls or tricks of direction; line breaks and tabs stay."""
    return _UNSEEN.sub("", text)


def cell(text: str) -> str:
    """Return the text as a cell of a table that no spreadsheet runs as a formula: an apostrophe goes before it."""
    return "'" + text if text[:1] in ("=", "+", "-", "@", "\t", "\r") else text


def length(text: str) -> int:
    """Count the code points of the NFC form; a line break counts as one, and so does each accent of a heap."""
    cut = _HEAP.sub(_cut_heap, text)
    return len(unicodedata.normalize("NFC", cut.replace("\r\n", "\n"))) + len(text) - len(cut)


def natural(code: str) -> tuple[tuple[int, int, str], ...]:
    """Return a key that sorts 16.8 before 16.10 and 16.10 before 16.b."""
    return tuple((0, int(run), "") if run.isdecimal() else (1, 0, run) for run in _RUNS.findall(code.lower()))


def fold(text: str) -> str:
    """Return the text without accents, case or doubled spaces, to compare names."""
    plain = text.casefold()
    if not plain.isascii():  # whole lists are compared: most names have nothing to take away
        plain = "".join([one for one in decompose(plain) if not unicodedata.combining(one)])
    return " ".join(plain.split())


def matches_search(text: str, *parts: object) -> bool:
    """Tell whether every word of a search stands somewhere in some texts, accents or not."""
    whole = fold(" ".join(str(part) for part in parts))
    return all(word in whole for word in fold(text).split())


def list_words(parts: Sequence[str], last: str) -> str:
    """Write “a, b y c”; Django's own leaves out the space after a comma in Mexico."""
    if not parts:
        return ""
    if last == "y" and re.match("h?i[^aeou]", fold(parts[-1])):
        last = "e"
    return f"{', '.join(parts[:-1])} {last} {parts[-1]}" if len(parts) > 1 else parts[0]
