"""Dates of birth. Only a column's name or the words before it tell one from any other day; a year alone is none.

1984-03-02 · 02/03/84 · 2 de marzo de 1984 · 02-mar-1984 · 19840302 · 30743, as a spreadsheet counts it
"""

from __future__ import annotations

HEADER = (
    r"\b(fechas?|fec|fech|fch|fh|f|dt|dia) ?(de )?nac(i|im|imi[a-z]*|to)?\b|^nacimiento( fecha| dd mm [a-z]+)?$"
    r"|^nacid[oa] el$|\bcumpleanos\b"
    r"|\bfecha y lugar de nacimiento\b|\bbirth ?(date|day)\b|\bdate of birth\b|^dob$"
)
_IN_WORDS = r"[0-3]?[0-9](?: de |[ /.-])[A-Za-z]{3,10}\.?(?: del? |[ /.-])[0-9]{2,4}"
_DAY = r"(?:[12][0-9]{3}[/.-][01]?[0-9][/.-][0-3]?[0-9]|[0-3]?[0-9][/.-][0-3]?[0-9][/.-][0-9]{2,4}|" + _IN_WORDS + ")"
NAMED = _DAY + r"|[A-Za-z]{3,10} [0-3]?[0-9],? [0-9]{4}|^ *(?:[0-9]{5,8})(?:\.0)? *$"
HINT = r"(?:[Nn]acimiento|NACIMIENTO|[Nn]ac[íi] el|[Nn]acid[oa] el)(?: es)?(?: el)?[ :]{1,3}[0-9]"
TOLD = HINT.removesuffix("[0-9]") + _DAY
