"""How acts and letters cite a point of an agenda: «fracción IV, inciso c)»."""

from __future__ import annotations

import re

from tequio.forum.sessions.vocab import MOST_ITEMS
from tequio.kit.ordinal import write_alphabetic, write_roman
from tequio.kit.text import fold

_LONGEST = 120
_NUMERALS = {said: n for n in range(1, MOST_ITEMS + 1) for said in (write_roman(n).lower(), str(n))}
_LETTERS = {write_alphabetic(n): n for n in range(1, MOST_ITEMS + 1)}
_POINT = r"(?:(?:fraccion|fracc|frac|fr|punto|numeral|point) )?(?P<numeral>[ivxlc]+|[0-9]+)"
_LETTER = "(?:inciso|inc|letra|letter) "
_BEFORE, _AFTER = "(?:en )?(?:el |la )?", "(?: del orden del dia)?"
_SHAPES = (
    re.compile(rf"{_BEFORE}{_POINT}(?: (?:{_LETTER})?(?P<letter>[a-z]{{1,2}}))?{_AFTER}"),
    re.compile(rf"{_BEFORE}{_LETTER}(?P<letter>[a-z]{{1,2}}) (?:de la |del |de )?{_POINT}{_AFTER}"),
)


def read_cite(text: str) -> tuple[int, int | None] | None:
    """Return the number of the point that words cite, and that of its letter if any; None if they cite no point."""
    if len(text) > _LONGEST:
        return None
    words = " ".join(re.findall(r"[0-9]+|[^\W\d_]+", fold(text)))
    found = next(filter(None, (shape.fullmatch(words) for shape in _SHAPES)), None)
    if found is None or found["numeral"] not in _NUMERALS:
        return None
    if found["letter"] is None:
        return _NUMERALS[found["numeral"]], None
    return (_NUMERALS[found["numeral"]], _LETTERS[found["letter"]]) if found["letter"] in _LETTERS else None
