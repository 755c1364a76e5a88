"""The dates of a workbook's cells: numbers that a format shows as days, and those that are written out."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from decimal import Decimal

WINDOWS, MAC = datetime(1899, 12, 30), datetime(1904, 1, 1)  # noqa: DTZ001 - day 0 of their calendars


def list_formats() -> dict[int, str | None]:
    """Return the formats that every workbook has without saying them."""
    from openpyxl.styles.numbers import BUILTIN_FORMATS

    return dict(BUILTIN_FORMATS)


def read_serial(value: Decimal, epoch: datetime) -> Decimal | date | time:
    """Turn a serial number into what it shows; one that no calendar has stays a number."""
    from openpyxl.utils.datetime import from_excel

    try:
        found = from_excel(float(value), epoch)
    except (ValueError, OverflowError, TypeError, ArithmeticError):
        return value
    if isinstance(found, timedelta):
        return value
    if isinstance(found, datetime):
        found = found.replace(microsecond=0)
        return found.date() if found.time() == time() else found
    return found if isinstance(found, date | time) else value


def read_iso(written: str) -> str | date | None:
    """Read a date that is written out; what is none stays text."""
    try:
        found = datetime.fromisoformat(written)
    except ValueError:
        return written or None
    return found.date() if found.time() == time() and "T" not in written else found


def is_date(code: str | None) -> bool:
    """Say whether a format shows a date. A code as long as no one writes would only make the check slow."""
    from openpyxl.styles.numbers import is_date_format

    return bool(code) and len(code or "") <= 255 and bool(is_date_format(code))
