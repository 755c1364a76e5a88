"""What stands around a number: its currency, a percent sign, brackets, a minus before or after it."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass
from functools import lru_cache

from tequio.tables.kinds.words import fold_text
from tequio.tables.patterns import compile_lazily

PERCENT, PESO, DOLLAR = "%", "$", "USD"
HOME = "MXN"
MILLIONS = "'´’"  # as in 1'250,000
MINUS = "-−‐‑‒–—﹣－"  # the hyphen first, for a class of characters
_PESOS = ("MXN", "ARS", "CLP", "COP", "CUP", "DOP", "UYU")
_CODES = (*_PESOS, "BOB", "CRC", "EUR", "GTQ", "HNL", "NIO", "PAB", "PEN", "PYG", "USD", "VES", "XAF")
_ABROAD = ("BRL", "CAD", "CHF", "CNY", "GBP", "JPY")
# By ISO 4217, where a sign is of one currency only.
_UNITS = {
    **{code.lower(): code for code in (*_CODES, *_ABROAD)},
    **dict.fromkeys(("$", "peso", "pesos"), PESO),
    **dict.fromkeys(("mx$", "mn", "m.n.", "m.n"), "MXN"),
    **dict.fromkeys(("us$", "u$s", "u$d", "dls", "dlls", "dolar", "dolares"), DOLLAR),
    **dict.fromkeys(("€", "euro", "euros"), "EUR"),
    **dict.fromkeys(("s/", "s/.", "soles"), "PEN"),
    **dict.fromkeys(("bs", "bs."), "Bs"),
    **dict.fromkeys(("₡", "colones"), "CRC"),
    **dict.fromkeys(("₲", "gs", "gs.", "guaranies"), "PYG"),
    **dict.fromkeys(("q", "q.", "quetzales"), "GTQ"),
    **dict.fromkeys(("l", "l.", "lps", "lps.", "lempiras"), "HNL"),
    "c$": "NIO",
    "rd$": "DOP",
    "$u": "UYU",
    "b/.": "PAB",
    "r$": "BRL",
    "£": "GBP",
    "¥": "¥",
    "%": PERCENT,
}
_LETTERS = ("q", "q.", "l", "l.")  # “Q1” is a quarter, “5 L” are litres
_PARTS = compile_lazily(r"([^0-9]*?)([.,]?[0-9](?:[0-9.,'´’ \u00a0\u202f]*[0-9])?(?:[eE][-+]?[0-9]{1,3})?)([^0-9]*)")
_BEFORE = compile_lazily(rf"\s*([{MINUS}+(]?)\s*([^{MINUS}+(\s]*)\s*(\$?)\s*([{MINUS}+(]?)\s*")
_AFTER = compile_lazily(rf"\s*([{MINUS}+)]?)\s*([^{MINUS}+)\s]*)\s*([{MINUS}+)]?)\s*")
_NOUGHT = compile_lazily(rf"\s*(?:(?:MX|US)?\$|€)\s*[{MINUS}]{{1,2}}\s*|\s*[{MINUS}]\s*€\s*")


@dataclass(frozen=True, slots=True)
class Around:
    """What stands before and after a number, and what that says. `is_letter`: it may be a code, as Q1 or COP26."""

    before: str
    after: str
    unit: str
    is_negative: bool
    is_letter: bool


def spell_amount(text: str) -> str:
    """Return an amount as others write it: “$ -” is the zero of accountants."""
    return re.sub(rf"[{MINUS}]+", "0", text) if _NOUGHT.fullmatch(text) else text


def split_number(text: str) -> tuple[str, Around] | None:
    """Return the digits of a cell with their marks, and what stands around them; None if that is not of a number."""
    if not (parts := _PARTS.fullmatch(text)):
        return None
    before, digits, after = parts.groups()
    if digits[0] == "." and fold_text(before).lstrip("-( ") + "." in _UNITS:  # S/.5
        before, digits = before + ".", digits[1:]
    if "+" in after and not re.search(r"[.,][0-9]{2}\Z", digits):  # 65+ is an age or more
        return None
    around = _read_around(before, after)
    return (digits, around) if around else None


@lru_cache(maxsize=1024)
def _read_around(before: str, after: str) -> Around | None:
    first, last = _BEFORE.fullmatch(before), _AFTER.fullmatch(after)
    if not first or not last:
        return None
    sign, closed = first[1] + first[4], last[1] + last[3]
    if not sign and closed != ")":
        sign, closed = closed, ""
    words = [fold_text(word) for word in (first[2], first[3], last[2]) if word]
    if len(sign) > 1 or closed != (")" if sign == "(" else "") or fold_text(last[2]) in _LETTERS:
        return None
    if not _UNITS.keys() >= set(words):
        return None
    units = {_UNITS[word] for word in words}
    named = units - {PESO}
    if len(named) > 1 or (PERCENT in units and len(units) > 1):
        return None
    unit = next(iter(named or units), "")
    is_letter = fold_text(first[2]) in _LETTERS or before[-1:].isalpha()
    return Around(before, after, unit, sign not in ("", "+"), is_letter)


def one_unit(units: Collection[str]) -> str | None:
    """Return the unit of a column whose cells have these ("" is none); None where they cannot be added."""
    named = set(units) - {"", PESO}
    if not named:
        return PESO if PESO in units else ""
    unit = named.pop()
    if named or (PESO in units and unit not in _PESOS) or ("" in units and unit in (PERCENT, DOLLAR)):
        return None
    return unit


def find_units(text: str) -> set[str]:
    """Return the units that the name of a column or a cell speaks of: “Monto (USD)”, “Pesos mexicanos”."""
    return {_UNITS[word] for word in re.findall(r"[a-z]{2,}\$?|[€£₡₲%]|s/", fold_text(text)) if word in _UNITS}
