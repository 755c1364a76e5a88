"""Whether the row below a header still speaks of the columns: their units, formats, tags, numbers or short names."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import pairwise

from tequio.tables.patterns import compile_lazily
from tequio.tables.reading.cells import Cells, kind_of, text_of, where_filled
from tequio.tables.reading.likeness import TYPED, column_of, is_filler, named_columns, recurring_columns, usual_kinds

_UNIT = compile_lazily(
    r"\(\D.*\)|\[.+\]|[$%€#°]\S{0,4}|[dmay]{1,4}[-/. ][dmay]{1,4}(?:[-/. ][dmay]{1,4})?(?: hh.*)?|aaaa|yyyy|hh:mm\S*|"
    r"(?:en )?(?:(?:miles|millones|cientos)(?: de .+)?|(?:pesos|d[oó]lares|euros|soles|quetzales)(?: .+)?|porcentajes?|"
    r"por ciento|personas|habitantes|unidades|piezas|a[ñn]os|meses|d[ií]as|horas|minutos|toneladas|hect[aá]reas|"
    r"(?:kil[oó]|cent[ií]|mil[ií])?(?:metros|gramos|litros)(?: .+)?|grados(?: .+)?)|mxn|usd|eur|mdp|m\.n\.|hab\.?|"
    r"(?:[kcmµu]?[mgl][23²³]?|has?|ton|[km]wh?|hpa|pp[mb]|[º°][cf])(?:/\w{1,3})?|n[uú]mero|num[eé]rico|entero|decimal|fecha",
    re.IGNORECASE,
)
_CALENDAR = 20  # columns
_RULE = compile_lazily(r":?[-=_–—]+:?")
_SHORT_NAME = compile_lazily(r"[^\W\d_][\w.]*")
_TAG = compile_lazily(r"#[a-z]\w*(?: ?\+\w+)*")  # of the Humanitarian Exchange Language
_MARK = compile_lazily(r"\(?\s*(\d{1,2}|[a-z])\s*\)?(?:\s*=[\w\s()+*/%–−-]+)?", re.IGNORECASE)  # 2, (b), 3 = (1 + 2)


def is_numbering(row: Cells, below: Sequence[Cells], header: Sequence[str]) -> bool:
    """Say whether the first row numbers the columns of figures, and has nothing of its own where others have a name."""
    merged = {
        at for at, name in enumerate(header[: len(row)]) if " ".join(text_of(row[at]).split()) in name.split(" / ")
    }
    filled = [at for at in where_filled(row) if at not in merged]
    texts = [text_of(row[at]) for at in filled]
    marks = [found[1].lower() for text in texts if (found := _MARK.fullmatch(text))]
    if len(marks) < max(3, len(texts)):
        return False
    if len(marks) >= _CALENDAR and all(map(str.isdecimal, marks)):  # weeks or days, which begin again
        breaks = [int(after) for one, after in pairwise(marks) if int(after) != int(one) + 1]
        if set(breaks) == {1} and len(breaks) * 4 < len(marks):
            return True
    if marks != [str(place + 1) for place in range(len(marks))]:
        is_lettered = all(map(str.isalpha, marks)) and marks == sorted(set(marks))
        return is_lettered and len(named_columns(row, below)) * 2 > len(marks)
    is_named = all("text" in map(kind_of, one[: filled[0]]) for one in below[:3])
    return "=" in "".join(texts) or (is_named and len(recurring_columns(row, below)) * 2 < len(marks))


def is_units(row: Cells, below: Sequence[Cells]) -> bool:
    """Say whether the first row tells in what, or how, the columns are written; or numbers or underlines them."""
    filled = where_filled(row)
    if len(filled) > 1 and all(_TAG.fullmatch(text_of(row[column])) for column in filled):
        return not any(text.startswith("#") for column in filled for text in column_of(below, column))
    texts = [text_of(row[column]) for column in filled]
    kinds = usual_kinds(below, len(row))
    is_numbered = [text.strip("()") for text in texts] == [str(place + 1) for place in range(max(3, len(row)))]
    if (is_numbered and "text" in kinds) or (len(texts) > 1 and all(map(_RULE.fullmatch, texts))):
        return True
    if any(kind_of(text) != "text" for text in texts) or recurring_columns(row, below):
        return False
    named = named_columns(row, below)
    units = [column for column in named if _UNIT.fullmatch(text_of(row[column]))]
    words = [column for column in filled if kinds[column] not in TYPED and not is_filler(row[column])]
    if units:
        return len(units) * 2 >= len(named) and (len(units) > 1 or len(words) < 2)
    is_short_names = all(map(_SHORT_NAME.fullmatch, texts)) and sum("_" in text for text in texts) > 1
    is_every = len(named) >= 0.9 * sum(kind in TYPED for kind in kinds)
    return is_every and len({text_of(row[at]) for at in named}) > 1 and (0 in named or not words or is_short_names)
