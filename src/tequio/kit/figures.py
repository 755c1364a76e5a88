"""The one way to write a figure, for pages, cards, papers, mails and files.

A figure says what is counted, of what and as of when: “10 of 32 milestones verified, as of 5 January 2027”. One that
is not exact is a range (`kit/bounds.py`), and one that is not known says so: it is never a zero.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.kit.bounds import Bounds
from tequio.kit.days import write_day
from tequio.kit.share import whole_percent

Amount = int | Decimal | Bounds | None  # exact, within bounds, or unknown


@dataclass(frozen=True)
class Figure:
    """An `amount` of `what`, perhaps among a `whole`, as it stood `on` a day. As text it is a sentence to quote."""

    amount: Amount
    what: Any
    whole: Amount = None
    on: date | None = None

    @property
    def value(self) -> str:
        """Its numbers alone: “10 of 32”."""
        return write_amount(self.amount) if self.whole is None else write_part(self.amount, self.whole)

    def __str__(self) -> str:
        said = f"{self.what}: {self.value}" if self.amount is None else f"{self.value} {self.what}"
        return add_day(said, self.on) if self.on else said


def write_amount(amount: Amount) -> str:
    """Write how many: “1,200”, “11 to 19”, “5 or fewer” or “no data”."""
    if amount is None:
        return pgettext("figure", "no data")
    if not isinstance(amount, Bounds):
        return f"{amount:,}"
    low, high = math.floor(amount.low), math.ceil(amount.high)
    if low == high:
        return f"{low:,}"
    if low == 0:
        return _("%(most)s or fewer") % {"most": f"{high:,}"}
    return _("%(least)s to %(most)s") % {"least": f"{low:,}", "most": f"{high:,}"}


def write_part(part: Amount, whole: Amount) -> str:
    """Write a count among its whole: “10 of 32”."""
    if part is None or whole is None:
        return write_amount(part)
    return pgettext("figure", "%(part)s of %(whole)s") % {"part": write_amount(part), "whole": write_amount(whole)}


def find_share(part: int | Decimal | None, whole: int | Decimal | None) -> Fraction | None:
    """Divide exact counts. Of nothing, or of what is not known, there is no share."""
    return None if part is None or not whole else Fraction(part) / Fraction(whole)


def write_percent(share: Fraction | Bounds | int | None) -> str:
    """Write a share between 0 and 1, its bounds, or a whole per cent. Only nothing is 0 %, and only all is 100 %."""
    if share is None:
        return write_amount(None)
    if isinstance(share, Bounds) and share.percent is None:
        return _("%(least)s to %(most)s") % {"least": share.percent_low, "most": write_percent(share.percent_high)}
    if isinstance(share, Bounds):
        return write_percent(Fraction(share.low + share.high, 2))
    if not isinstance(share, Fraction):
        return f"{share}\N{NO-BREAK SPACE}%"
    percent = whole_percent(share)
    if percent == 0 and share > 0:
        return "<" + write_percent(1)
    return ">" + write_percent(99) if percent == 100 and share < 1 else write_percent(percent)


def split_percent(parts: Sequence[int | Decimal | Fraction]) -> list[int]:
    """Return whole per cents of all the parts of a whole that add up to 100: the largest remainders are rounded up."""
    whole = sum(Fraction(one) for one in parts)
    exact = [100 * Fraction(one) / whole if whole else Fraction(0) for one in parts]
    percents = [math.floor(one) for one in exact]
    by_remainder = sorted(range(len(parts)), key=lambda place: percents[place] - exact[place])
    for place in by_remainder[: int(sum(exact)) - sum(percents)]:
        percents[place] += 1
    return percents


def add_day(said: str, on: date) -> str:
    """Say as of when some figures are."""
    return _("%(figures)s, as of %(day)s") % {"figures": said, "day": write_day(on)}
