"""Ordinals as Mexican acts write them: XVIII, décima octava, Noveno, inciso c)."""

from __future__ import annotations

_ROMAN = tuple(
    zip(
        (1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1),
        ("M", "CM", "D", "CD", "C", "XC", "L", "XL", "X", "IX", "V", "IV", "I"),
        strict=True,
    )
)
# Without their last letter, which says the gender.
_UNITS = ("", "primer", "segund", "tercer", "cuart", "quint", "sext", "séptim", "octav", "noven")
_TENS = (
    "",
    "décim",
    "vigésim",
    "trigésim",
    "cuadragésim",
    "quincuagésim",
    "sexagésim",
    "septuagésim",
    "octogésim",
    "nonagésim",
)
_HUNDREDS = (
    "",
    "centésim",
    "ducentésim",
    "tricentésim",
    "cuadringentésim",
    "quingentésim",
    "sexcentésim",
    "septingentésim",
    "octingentésim",
    "noningentésim",
)
MOST = 999


def write_roman(number: int) -> str:
    """Write a number from 1 on in Roman numerals."""
    written = ""
    for worth, sign in _ROMAN:
        times, number = divmod(number, worth)
        written += sign * times
    return written


def write_ordinal(number: int, *, is_feminine: bool = False) -> str:
    """Write a number from 1 to MOST in Spanish words and small letters: of an agreement, or (feminine) of a session."""
    if not 1 <= number <= MOST:
        raise ValueError(f"no ordinal is written for {number}")
    stems = (_HUNDREDS[number // 100], _TENS[number // 10 % 10], _UNITS[number % 10])
    return " ".join(stem + ("a" if is_feminine else "o") for stem in stems if stem)


def write_alphabetic(number: int) -> str:
    """Write the letter of a sub-item: a to z, then aa, ab."""
    before, last = divmod(number - 1, 26)
    return (write_alphabetic(before) if before else "") + chr(ord("a") + last)


def name_column(number: int) -> str:
    """Return what a spreadsheet calls a column, counted from 1."""
    return write_alphabetic(number).upper() if number > 0 else ""
