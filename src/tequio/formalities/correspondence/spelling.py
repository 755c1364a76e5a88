"""One key for all the ways in which the number of a letter is written (R084)."""

from __future__ import annotations

import re
from itertools import dropwhile

from tequio.kit.text import fold

_RUNS = re.compile(r"[0-9]+|[^\W\d_]+")
# What announces a number and is no part of it: "Oficio núm.", "Of. N°".
_ANNOUNCING = frozenset({"oficio", "of", "numero", "num", "nro", "no", "n"})
_WITHOUT = frozenset({"sn", "sinnumero", "snumero"})


def normalise_number(number: str) -> str:
    """Return the key of a number: its letters run together, and each figure between strokes, without leading zeros.

    "SEA- CPC-/001/2020" is "seacpc/1//2020/". A letter without a number ("s/n") has an empty key.
    """
    runs = dropwhile(_ANNOUNCING.__contains__, _RUNS.findall(fold(fold(number))))
    key = "".join(f"/{run.lstrip('0') or '0'}/" if run.isdecimal() else run for run in runs)
    return "" if key in _WITHOUT else key
