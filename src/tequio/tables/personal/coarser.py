"""How a value is made coarser, as DuckDB's SQL over a column's text. What cannot be is left empty, never as it was."""

from __future__ import annotations

import unicodedata

from tequio.tables import engine
from tequio.tables.mexico.inegi import STATES
from tequio.tables.personal.decisions import Decision, Do

_DAY = r"^([0-9]{4}[/.-][0-9]{1,2}[/.-][0-9]{1,2}|[0-9]{1,2}[/.-][0-9]{1,2}[/.-][0-9]{4}|(?:19|20)[0-9]{6})(?:[t ]|$)"
_MONTHS = ("ene", "feb", "mar", "abr", "may", "jun", "jul", "ago", "se[pt]", "oct", "nov", "dic")
_PLACE_KEY = r"^(?:0[1-9]|[12][0-9]|3[0-2])(?:[0-9]{3}(?:[0-9]{4}(?:[0-9]{3}[0-9A])?)?)?$"


def expression(decision: Decision) -> str:
    """Return the SQL of the value that is published in place of a column's; NULL where there is none."""
    text = f"trim(CAST({engine.quote_name(decision.column)} AS VARCHAR))"
    match decision.do:
        case Do.BANDS:
            return _bands_sql(text, int(decision.step), decision.top)
        case Do.MONTH:
            return f"strftime({_day_sql(text)}, '%Y-%m')"
        case Do.YEAR:
            return f"strftime({_day_sql(text)}, '%Y')"
        case Do.PREFIX:
            return f"CASE WHEN regexp_matches({text}, '^[0-9]{{5}}$') THEN left({text}, {int(decision.step)}) END"
        case Do.GRID:
            return _grid_sql(text, decision.step)
        case Do.MUNICIPALITY:
            return f"CASE WHEN regexp_matches({text}, {engine.quote_text(_PLACE_KEY)}) THEN left({text}, 5) END"
        case Do.STATE:
            return _state_sql(text)
        case _:
            return engine.quote_name(decision.column)


def _bands_sql(text: str, width: int, top: int) -> str:
    """Write "20 a 29", which no spreadsheet takes for a date as it does "10-12"."""
    text = f"regexp_replace({text}, ' ?[Aa][ñÑnN][Oo][Ss]?$', '')"
    low = f"(floor(TRY_CAST({text} AS DOUBLE) / {width}) * {width})::BIGINT"
    band = f"{low} || ' a ' || ({low} + {width - 1})"
    if not top:
        return band
    return f"CASE WHEN TRY_CAST({text} AS DOUBLE) >= {top} THEN '{top} o más' ELSE {band} END"


def _day_sql(text: str) -> str:
    """Read a day whose year has four digits: of two, nobody knows the century."""
    written = f"lower({text})"
    for number, month in enumerate(_MONTHS, start=1):
        written = f"regexp_replace({written}, '(?: de |[ /.-]){month}[a-z]*\\.?(?: del? |[ /.-])', '/{number}/')"
    written = f"regexp_extract({written}, {engine.quote_text(_DAY)}, 1)"
    written = f"regexp_replace({written}, '^([0-9]{{4}})([0-9]{{2}})([0-9]{{2}})$', '\\1/\\2/\\3')"
    written = f"translate({written}, '.-', '//')"
    return f"try_strptime({written}, ['%Y/%m/%d', '%d/%m/%Y'])"


def _grid_sql(text: str, degrees: str) -> str:
    places = len(degrees.partition(".")[2])
    number = f"TRY_CAST(replace({text}, ',', '.') AS DOUBLE)"
    return f"printf('%.{places}f', round({number} / {degrees}) * {degrees} + 0.0)"


def _state_sql(text: str) -> str:
    """Read INEGI's key of any level, a state's name or abbreviation, or "Monterrey, Nuevo León"."""
    keys = ", ".join(f"{engine.quote_text(state.key)}: {engine.quote_text(state.name)}" for state in STATES)
    names: dict[str, str] = {}
    for state in STATES:
        for called in (state.name, state.short, *state.also):
            names[_fold_state(called)] = state.name
    named = ", ".join(f"{engine.quote_text(plain)}: {engine.quote_text(name)}" for plain, name in names.items())
    last = f"trim(split_part({text}, ',', -1))"
    plain = f"regexp_replace(strip_accents(lower({last})), '[^a-z]', '', 'g')"
    return (
        f"CASE WHEN regexp_matches({text}, {engine.quote_text(_PLACE_KEY)}) THEN MAP {{{keys}}}[left({text}, 2)] "
        f"ELSE MAP {{{named}}}[{plain}] END"
    )


def _fold_state(name: str) -> str:
    bare = unicodedata.normalize("NFD", name.lower())
    return "".join(letter for letter in bare if letter.isascii() and letter.isalpha())
