"""Numbers as people type them in Mexico: 1,234.50 with a decimal point, 3,5 with a decimal comma."""

from __future__ import annotations

import re
from decimal import Decimal

from tequio.kit.superscripts import SHIFTED

LONGEST = 40  # characters; no number that somebody types has more

# Each way to write a number: its shape, what parts its thousands, what begins its decimals. The first that fits is the
# reading. So 1,234 is one thousand two hundred thirty-four, as Mexico writes it, and 1.234 is little more than one.
_SHAPES = tuple(
    (re.compile(shape, re.ASCII), group, mark)
    for shape, group, mark in (
        (r"[1-9]\d{0,2}(?:,\d{3})+(?:\.\d*)?", ",", "."),  # 1,234  1,234.50
        (r"[1-9]\d{0,2}(?:\.\d{3})+,\d*", ".", ","),  # 1.234,50
        (r"[1-9]\d{0,2}(?:\.\d{3}){2,}", ".", ","),  # 1.234.567
        (r"[1-9]\d{0,2}(?: \d{3})+(?:[.,]\d*)?", " ", ","),  # 1 234,50  1 234.50
        (r"\d+(?:[.,]\d*)?|[.,]\d+", " ", ","),  # 1234  3,5  3.5  ,5  0,125
    )
)

_LEADING = re.compile(r"\s*[-−+]?\s*\$?\s*[.,]?[0-9][0-9.,'’\s]{0,40}")
# What makes of a number only the beginning of what is meant: 12 a 15, 10-12, 3/4, 3 mil, 2a edición, 10³.
_GOES_ON = re.compile(
    r"\s*%?\s*(?:[-–—/.,]?\s*\d|(?:al?|[oóuy]|hasta)\s+\d|mil\b|mill[oó]n|millares|cien|docena)|(?:er|[ºª°ao])\b"
    rf"|(?:\s*[x×·*]\s*10)?\.?(?:[{SHIFTED}^]|_\()",
    re.IGNORECASE,
)


def read_leading(text: str) -> tuple[Decimal, int]:
    """Return the longest number with which a text begins, and where it ends: “1 500 expedientes” begins with 1500.

    Raise ValueError where none stands there, or where what follows makes another of it: “12 a 15”, “3 mil”.
    """
    run = _LEADING.match(text)
    for last in reversed([*re.finditer(r"\d(?!\d)", run[0])] if run else []):
        try:
            value = read(text[: last.end()])
        except ValueError:
            continue
        if _GOES_ON.match(text, last.end()):
            break
        return value, last.end()
    raise ValueError(text)


def read(text: str, *, signs: str = "$") -> Decimal:
    """Read a number to its last digit; raise ValueError for what is none, or could not be told from another.

    `signs` may stand before or behind it. The apostrophe of millions is a comma: 1'250,000.00.
    """
    bare = " ".join(text.replace("−", "-").replace("’", "'").replace("'", ",").split()).strip(signs + " ")
    minus = bare[:1] if bare[:1] in ("-", "+") else ""
    bare = bare[len(minus) :].lstrip(signs + " ")
    for shape, group, mark in _SHAPES:
        if len(bare) <= LONGEST and shape.fullmatch(bare):
            return Decimal(minus + bare.replace(group, "").replace(mark, "."))
    raise ValueError(text)
