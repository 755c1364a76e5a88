"""What a cell's number format means, where the stored number does not say it: a date, zeros in front, a currency.

The codes are those of ECMA-376 part 1, 18.8.30 and 18.8.31. The first section, that of positive numbers,
says how a number is read; any section may show something else than is stored.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from typing import NamedTuple

from tequio.kit import serial

PERCENT = "%"
HIDDEN, SCALED, SIGNED, WORDS = "hidden", "scaled", "signed", "words"  # what is shown in place of a number
_LONGEST = 255  # characters of a format that a spreadsheet takes
_TOKEN = re.compile(r'"[^"]*"?|\\.|[_*].|\[[^\]]*\]|general|est[aá]ndar|standard|.', re.IGNORECASE | re.DOTALL)
_GENERAL = {"general", "estándar", "estandar", "standard"}
_CONDITION = re.compile(r"\[[<>=]")
_CURRENCY = re.compile(
    r"(?<![A-Za-z])(?:MX[NP]|USD|EUR|COP|CLP|ARS|UYU|DOP|CUP|PEN|BOB|PYG|GTQ|HNL|NIO|CRC|PAB|VE[SF]|BRL|CAD|GBP|JPY|CNY"
    r"|CHF|UDIS?|UF|UMAS?|M\.N\.|Bs|Gs|(?i:d[oó]lares|dlls?|euros|pesos))(?![A-Za-z])|[A-Z]{0,3}\$[A-Z]?|[€£¥₡₲]|S/"
    r"|^\s*[QL]\.?\s*$"
)
_SAME = {
    **dict.fromkeys(["US$", "U$S", "U$D", "DÓLARES", "DOLARES", "DLL", "DLLS"], "USD"),
    **dict.fromkeys(["MX$", "MXP", "M.N."], "MXN"),
    **dict.fromkeys(["€", "EUROS"], "EUR"),
    "£": "GBP",
    "S/": "PEN",
    "PESOS": "$",
}
_PESOS = {"MXN", "COP", "CLP", "ARS", "UYU", "DOP", "CUP"}
# A dollar sign with the language that it was chosen from: [$$-80A] or [$$-es-MX].
_DOLLARS = {
    **dict.fromkeys(["409", "540A", "EN-US", "ES-US"], "$ (USD)"),
    **dict.fromkeys(["80A", "ES-MX"], "$ (MXN)"),
    **dict.fromkeys(["240A", "ES-CO"], "$ (COP)"),
    **dict.fromkeys(["340A", "ES-CL"], "$ (CLP)"),
    **dict.fromkeys(["2C0A", "ES-AR"], "$ (ARS)"),
    **dict.fromkeys(["1009", "EN-CA"], "$ (CAD)"),
}


class Format(NamedTuple):
    """`kind` is one of serial.py's; `unit` a currency or PERCENT; `around` the texts around the digits of a code."""

    kind: str = ""
    unit: str = ""
    zeros: int = 0  # the digits that a code has at least
    around: tuple[str, ...] = ()
    shows: str = ""  # HIDDEN, SCALED, SIGNED or WORDS
    negative: str = ""  # the same of numbers below zero, where that differs
    label: str = ""  # words beside the number that are no currency: kg
    hides_text: bool = False

    def for_number(self, number: str) -> Format:
        """Return the format as it applies to one number."""
        return self._replace(shows=self.negative) if self.negative and number.startswith("-") else self

    def pad(self, number: str) -> str:
        """Return a whole number as its code is shown; any other as it is."""
        if not self.zeros or not number.isdecimal():
            return number
        places = len(self.around) - 1
        digits = number.zfill(self.zeros)
        more = max(0, len(digits) - places)
        shown = [""] * (places - len(digits)) + [digits[: more + 1], *digits[more + 1 :], ""]
        return "".join(text + digit for text, digit in zip(self.around, shown, strict=True))


PLAIN = Format()


def built_in(number: int) -> Format:
    """Return a format that a workbook names by its number only."""
    if number in {9, 10}:
        return Format(unit=PERCENT)
    return Format(unit="$") if number in {5, 6, 7, 8, 42, 44} else Format(serial.BUILT_IN.get(number, ""))


def read_format(code: str) -> Format:
    """Say what a format's code means."""
    if kind := serial.kind_of_format(code[:_LONGEST]):
        return Format(kind)
    tokens = _TOKEN.findall(code[:_LONGEST])
    sections: list[list[str]] = [[]]
    for token in tokens:
        if token == ";":  # noqa: S105
            sections.append([])
        else:
            sections[-1].append(token)
    first = sections[0]
    unit = PERCENT if PERCENT in first else _find_currency(first)
    shown = Format(unit=unit) if unit else _read_code(first)
    if not code.strip():
        return shown
    words = "" if unit or shown.zeros else " ".join("".join(map(_find_words, first)).split())
    shows, hides_text = _judge_section(first), len(sections) > 3 and "@" not in sections[3]
    negative = _judge_section(sections[1], is_negative=True) if sections[1:] and "@" not in sections[1] else ""
    if any(_CONDITION.match(token) for token in tokens):  # sections are not by sign then
        others = (_judge_section(one) for one in sections[:3] if not {"[<0]", "[=0]", "[<=0]"} & set(one))
        shows, negative = next((one for one in others if one in {WORDS, SCALED}), ""), ""
    label = words[:20] if not shows and re.search(r"[^\W\d_]|[%°]", words) else ""
    return shown._replace(shows=shows, negative=negative, label=label, hides_text=hides_text)


def _find_words(token: str) -> str:
    return "" if token in {*"0#?,.@Ee+/"} or token.casefold() in _GENERAL else _literal(token)


def _judge_section(tokens: list[str], *, is_negative: bool = False) -> str:
    """Say what a section shows, if that is not its number. Red is a way of writing a minus."""
    digits = [at for at, token in enumerate(tokens) if token in {*"0#?@"} or token.casefold() in _GENERAL]
    if not digits:
        return WORDS if "".join(map(_literal, tokens)).strip() else HIDDEN
    if tokens[digits[-1] + 1 : digits[-1] + 2] == [","] or ",." in "".join(one[0] for one in tokens):
        return SCALED
    before, after = ("".join(map(_literal, some)).strip() for some in (tokens[: digits[0]], tokens[digits[-1] + 1 :]))
    if is_negative:
        is_told = any(one[0] == "[" and one[:2] != "[$" for one in tokens) or re.search("[-−–(<▼↓]|CR", before + after)
        return "" if is_told else SIGNED
    return SIGNED if re.fullmatch(r"\$? ?[-−] ?\$?", before) or (before in {"(", "($", "$("} and after == ")") else ""


def _literal(token: str) -> str:
    if token[0] == '"':
        return token.strip('"')
    return "" if token[0] in "_*[" else token.removeprefix("\\")


def _find_currency(tokens: list[str]) -> str:
    words, language = "", ""
    for token in tokens:
        if token.startswith("[$"):
            sign, _dash, language = token[2:-1].partition("-")
            if sign.strip() not in {"", "$"}:
                return name_currency(sign)
            words += sign
        else:
            words += " " if token in {"0", "#", "?", ",", "."} else _literal(token)
    named = [name_currency(found) for found in _CURRENCY.findall(words)]
    unit = next((one for one in named if one != "$"), "$" if named else "")
    return _DOLLARS.get(language.upper().lstrip("0"), unit) if unit == "$" else unit


def name_currency(sign: str) -> str:
    """Return one name for the ways of writing a currency."""
    bare = sign.strip()[:20]
    return _SAME.get(bare.upper(), bare)


def _read_code(tokens: list[str]) -> Format:
    """Return the format of a code: digits without decimals or thousands, to which it adds zeros in front."""
    if any(token in {".", ",", "?", "@", "E", "e"} or token.casefold() in _GENERAL for token in tokens):
        return PLAIN
    around, places = [""], ""
    for token in tokens:
        if token in {"0", "#"}:
            places += token
            around.append("")
        else:
            around[-1] += _literal(token)
    around[0], around[-1] = around[0].lstrip(), around[-1].rstrip()
    zeros = len(places.lstrip("#"))
    is_measure = any(letter.isalpha() or letter in "%°" for letter in around[-1])  # 05 h, 07 años
    if not places or is_measure or (zeros < 2 and not around[0].startswith("0")):
        return PLAIN
    if places.startswith("#") and {" ", "\u00a0"} & set(around):  # thousands, parted by blanks
        return PLAIN
    return Format(zeros=max(1, zeros), around=tuple(around))


def are_mixed(units: Collection[str]) -> bool:
    """Say whether these are several currencies. A bare “$” is any peso, and any other “$”."""
    named = {unit for unit in units if unit and unit != PERCENT}
    sure = {unit.removeprefix("$ (").removesuffix(")") for unit in named - {"$"}}
    return len(sure) > 1 or ("$" in named and any(one[0] != "$" and one not in _PESOS for one in named))
