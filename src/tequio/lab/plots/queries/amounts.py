"""Amounts as a chart reads and writes them, and scales that end on round ones."""

from __future__ import annotations

import math
from collections.abc import Collection
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext as _

_LARGEST, _SMALLEST = 1e150, 1e-150  # beyond them a square is no float
_MILLION = 10**6


def is_number(cell: Any) -> bool:
    """Tell whether a cell is of a type of numbers."""
    return isinstance(cell, int | float | Decimal) and not isinstance(cell, bool)


def read_amount(cell: Any) -> float | None:
    """Return what can be drawn of a cell, without the noise of its last digits: 0.1 + 0.2 ties with 0.3."""
    if not is_number(cell) or (isinstance(cell, Decimal) and cell.is_nan()) or not abs(cell) < _LARGEST:
        return None
    return float(f"{cell:.15g}") if abs(cell) > _SMALLEST else 0.0


def write_amount(value: float | None, unit: str = "", decimals: int | None = None) -> str:
    """Write 1,234.5 or −$0.0012 as Mexico does."""
    if value is None:
        return _("(no value)")
    size = abs(value)
    if size and not 1e-6 <= size < 1e15:
        digits, power = f"{size:.5e}".split("e")
        text = f"{float(digits):g}e{int(power)}"
    elif decimals is not None:
        text = f"{size:,.{decimals if size else 0}f}"
    else:
        text = f"{size:,.{2 - math.floor(math.log10(size)) if 0 < size < 1 else 2}f}".rstrip("0").rstrip(".")
        text += "0" if unit == "$" and text[-2:-1] == "." else ""
    text = f"${text}" if unit == "$" else f"{text}\N{NO-BREAK SPACE}{unit}" if unit else text
    return f"−{text}" if value < 0 else text


def write_briefly(value: float, unit: str = "") -> str:
    """Write an amount beside its mark: in millions if it is long, and without a unit that is a word."""
    sign = unit if unit in ("$", "%") else ""
    if _MILLION <= abs(value) < 1e15 and sign != "%":
        return _write_millions(value, sign, 2 if abs(value) < 1e7 else 1 if abs(value) < 1e9 else 0)
    return write_amount(value, sign, 0 if abs(value) >= 10_000 else None)


def _write_millions(value: float, sign: str, decimals: int) -> str:
    return _("%(amount)s M") % {"amount": write_amount(value / _MILLION, sign, decimals)}


@dataclass(frozen=True)
class Scale:
    """From one amount to another, with a tick every `step`."""

    low: float
    high: float
    step: float = 1

    def place(self, value: float, start: float, end: float) -> float:
        """Return where an amount stands between two points."""
        span = self.high - self.low
        return start + (end - start) * ((value - self.low) / span if span else 0.5)

    def list_ticks(self, unit: str = "") -> list[tuple[float, str]]:
        """Return each tick with its words."""
        sign = unit if unit in ("$", "%") else ""
        ticks = [n * self.step for n in range(round(self.low / self.step), round(self.high / self.step) + 1)]
        power = math.floor(math.log10(self.step) + 1e-9)
        if power >= 5 and _MILLION <= max(self.high, -self.low) < 1e15 and sign != "%":
            return [(one, _write_millions(one, sign, max(6 - power, 0)) if one else "0") for one in ticks]
        return [(one, write_amount(one, sign, max(-power, 0))) for one in ticks]


def choose_scale(values: Collection[float], ticks: int = 5, *, from_zero: bool = True) -> Scale:
    """Return a scale of about so many steps of 1, 2 or 5. It leaves zero out only if it may, and zero is far."""
    low, high = min(values, default=0), max(values, default=0)
    size = max(high, -low)
    if from_zero or not size / 10_000 < high - low < size / 4:
        low, high = min(low, 0), max(high, 0) if size else 1
    rough = (high - low) / ticks
    power = 10.0 ** math.floor(math.log10(rough))
    step = next(one * power for one in (1, 2, 5, 10) if one * power * 1.25 >= rough)
    if step < 1 and all(one % 1 == 0 for one in values):
        step = 1  # nobody counts half a person
    return Scale(math.floor(low / step + 1e-9) * step, math.ceil(high / step - 1e-9) * step, step)
