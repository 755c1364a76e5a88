"""What totals are called. The patterns are for Python and RE2 alike, and for a whole cell as `fold_sql` leaves it."""

from __future__ import annotations

import re

from tequio.tables.mexico import inegi

_ENDS = " .:=*/0123456789\u00a0"  # and the marks of footnotes
_ACCENTS = str.maketrans("áéíóúüñ", "aeiouun")
COUNTRY = r"estados unidos mexicanos|republica mexicana"
PLACE = "suma"  # a municipality of Yucatán: only arithmetic makes it a total
# These are totals whatever their numbers are.
SURE = r"total (?:de la entidad|del estado|del municipio|del pais|de la localidad|de la alcaldia)\b.*"
SURE += r"|(?:total|promedio) (?:nacional|estatal|municipal)|total general|gran total"
PLAIN = r"total(?:es)?|t o t a l(?: e s)?|sumas?|suma total|grand total"
WHOLE = rf"{SURE}|{COUNTRY}|{PLAIN}|sub[ -]?total.*|nacional|estatal|(?:todo el )?pais|tod[oa]s(?: l[oa]s .*)?|ambos.*"
# “Total Norte” may be one, and “Total Play” is a firm.
LOOSE = r"(?:total(?:es)?|sumas?) .*|.*[ (]total\)?"
UNKNOWN = r"(?:.* )?(?:no (?:esp|ident|apl|dis|det|def)|sin |desconoc|(?:se )?ignor|extranjer|otr[oa]s?\b).*"


def fold_label(text: str) -> str:
    """Return a cell without capitals, accents and the marks at its ends."""
    plain = text.lower() if text.isascii() else text.lower().translate(_ACCENTS)
    return plain.rstrip(_ENDS).lstrip(" \u00a0")


def fold_sql(cell: str) -> str:
    """Return the same in SQL."""
    return f"ltrim(rtrim(strip_accents(lower({cell})), '{_ENDS}'), ' \u00a0')"


def match_sql(cell: str, pattern: str) -> str:
    """Return the condition that a cell is called so."""
    return f"regexp_full_match({fold_sql(cell)}, '{pattern}')"


STATES = frozenset(fold_label(name) for one in inegi.STATES for name in (one.name, *one.also))
MAY_BE_TOTAL = re.compile(f"{WHOLE}|{LOOSE}")
