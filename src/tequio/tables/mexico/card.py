"""The number of a bank card: its first digits tell the network, and the last is Luhn's check digit.

Source: ISO/IEC 7812-1. Visa begins with 4, Mastercard with 51 to 55 or 2221 to 2720, other networks with 5 or 6;
American Express has 15 digits and begins with 34 or 37. One number in ten has its check digit right by chance.

4111 1111 1111 1111
"""

from __future__ import annotations

import re

from tequio.tables.mexico.shape import compact

HEADER = r"\b(tarjetas?|tdc|tdd|debito|visa|mastercard|amex|card)\b"
SHAPE = r"\b(?:[2-6][0-9]{3}(?:[ .-]?[0-9]{4}){3}|3[47][0-9]{2}[ .-]?[0-9]{6}[ .-]?[0-9]{5})\b"
_ISSUED = re.compile(r"[4-6][0-9]{15}|2(?:22[1-9]|2[3-9][0-9]|[3-6][0-9]{2}|7[01][0-9]|720)[0-9]{12}|3[47][0-9]{13}")


def has_network(text: str) -> bool:
    """Tell whether a text has the length and the first digits of a card; its check digit may be wrong."""
    return _ISSUED.fullmatch(compact(text)) is not None


def is_valid(text: str) -> bool:
    """Tell whether a text is the number of a card; spaces and dashes do not matter."""
    if not has_network(text):
        return False
    digits = [int(one) for one in reversed(compact(text))]
    return (sum(digits[::2]) + sum(sum(divmod(2 * one, 10)) for one in digits[1::2])) % 10 == 0
