"""One cell of a report: a number, a change, a date, the name of a metric or of a network."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import lru_cache

from tequio.kit import number, when
from tequio.kit.event import json_value
from tequio.kit.serial import DATE, as_iso
from tequio.kit.text import fold
from tequio.kit.words import roots, split_words
from tequio.outreach.social.vocab import CALLED, FILLERS, LONGEST_LINE, NO_BASE, WITH_DECIMALS, Figure
from tequio.outreach.vocab import Network
from tequio.tables.kinds.days import SERIAL
from tequio.tables.kinds.reading import Order
from tequio.tables.kinds.values import day_of
from tequio.tables.weekdays import weekday_of

_SCALES = {"k": 3, "mil": 3, "m": 6, "mill": 6, "millón": 6, "millones": 6}
_AMOUNT = re.compile(rf"([-−+]?\d[\d.,'’ ]{{0,24}}?) ?(?:({'|'.join(_SCALES)})\.?)?")
_GROUPED = re.compile(r"[-−+]?[1-9]\d{0,2}\.\d{3}")
_LARGEST = 10**13
CHANGE = re.compile(r"\(?([▲▼△▽↑↓↗↘→]?) ?(?:([-−+]?\d[\d.,]{0,20}) ?%|[-–—]{1,2}|\+?∞ ?%?|[nN]/[aAdD])\)?")
_NETWORKS = {one: one for one in Network.values if one != Network.OTHER} | {"twitter": "x"}
_SILENT = {*FILLERS.split(), *_NETWORKS}
_PAGE_LIKES = re.compile(r"(total (de )?)?(me gusta de la pagina|page likes)")
_WEEKDAY = re.compile(r"([^\W\d]{3,9})\.?,? (?!\d+,? \d{4})(.+)")  # “Mar 5, 2021” is in March
_NUMERIC = re.compile(r"(?<![\d/.-])(\d\d?)[-/.](\d\d?)[-/.]\d\d")
# The day stays that of the network's own clock, by which its daily figures are cut too.
_CLOCK = re.compile(r",?[ T]\d\d?:\d[\d:.]*(?: ?[ap]\.? ?m\.?)?(?: ?[a-z]{1,4})?(?: ?[-+][\d:]+)?$", re.IGNORECASE)
_MONTHLESS = re.compile(r"(\d\d?)/(\d{4})\b")


def _list_roots(text: str) -> frozenset[str]:
    words = (word.replace("compartio", "compartido") for word in split_words(text) if word not in _SILENT)
    return frozenset(roots(words))


_METRICS = {_list_roots(name): metric for metric, names in CALLED.items() for name in names.split("|")}


def find_metric(text: str) -> str:
    """Return the metric that a heading names, and nothing if it says more than that."""
    if len(text) > LONGEST_LINE or "%" in text:
        return ""
    return "followers" if _PAGE_LIKES.fullmatch(fold(text)) else _METRICS.get(_list_roots(text), "")


def find_network(text: str) -> str:
    """Return the network that some words name, if they name only one."""
    found = {_NETWORKS[word] for word in split_words(text[:LONGEST_LINE]) if word in _NETWORKS}
    return found.pop() if len(found) == 1 else ""


@lru_cache(maxsize=4096)
def read_amount(text: str, metric: str) -> tuple[str, str]:
    """Return a number, and its margin if it is rounded (20.9k). Raises ValueError.

    No network counts with three decimals, so 61.870 is what 61,870 is.
    """
    if not (found := _AMOUNT.fullmatch(" ".join(text.lower().split()))):
        raise ValueError(text)
    digits, scale = found.groups()
    value = number.read(digits.replace(".", ",") if not scale and _GROUPED.fullmatch(digits) else digits)
    value = value.scaleb(_SCALES.get(scale, 0))
    is_broken = metric not in WITH_DECIMALS and value != value.to_integral_value()
    if abs(value) >= _LARGEST or is_broken or (value < 0 and metric != "net_likes"):
        raise ValueError(text)
    return json_value(value), json_value(_last_unit(value)) if scale else ""


def add_change(figure: Figure, text: str) -> Figure:
    """Return a figure with the change that stands beside it. Raises ValueError.

    326.011% has thousands where some whole number grows to the figure by that much; otherwise decimals.
    """
    if not (found := CHANGE.fullmatch(text)):
        raise ValueError(text)
    arrow, digits = found.groups()
    figure = replace(figure, written=f"{figure.written} ({text.strip('()')})")
    if not digits or not (figure.amount or number.read(digits)):
        return replace(figure, change=NO_BASE)
    change = -abs(number.read(digits)) if arrow and arrow in "▼▽↓↘" else number.read(digits)
    if _GROUPED.fullmatch(digits) and _find_base(figure, change.scaleb(3)):
        change = change.scaleb(3)
    return replace(figure, change=json_value(change), before=_find_base(figure, change))


def _find_base(figure: Figure, change: Decimal) -> str:
    """Return the only whole number that changes so to a figure, if there is one."""
    if change <= -100 or figure.margin or figure.metric in WITH_DECIMALS:
        return ""
    near, slack = round(figure.amount * 100 / (100 + change)), _last_unit(change) / 2
    bases = [n for n in range(max(near - 1, 1), near + 2) if abs(figure.amount * 100 / n - 100 - change) <= slack]
    return str(bases[0]) if len(bases) == 1 else ""


def _last_unit(value: Decimal) -> Decimal:
    return Decimal(1).scaleb(int(value.as_tuple().exponent))


def split_weekday(text: str) -> tuple[int | None, str]:
    """Return the day of the week with which a date begins, and the rest of it."""
    found = _WEEKDAY.fullmatch(text)
    weekday = weekday_of(found[1]) if found else None
    return weekday, found[2] if found and weekday is not None else text


def show_order(text: str) -> Order | None:
    """Return the order of a date whose numbers allow only one."""
    found = _NUMERIC.search(text)
    if not found or max(int(found[1]), int(found[2])) <= 12:
        return None
    return Order.DAY_FIRST if int(found[1]) > 12 else Order.MONTH_FIRST


@lru_cache(maxsize=4096)
def guess_day(text: str, order: Order = Order.DAY_FIRST) -> tuple[str, str]:
    """Return the best guess of a day, and the code of what is doubtful in it. Its weekday decides."""
    weekday, rest = split_weekday(text[:LONGEST_LINE])
    if fitting := complete_day(text):
        return fitting[0].isoformat(), "monthless"
    if not (usual := _read_date(rest, order)):
        return "", "dateless"
    if weekday in (None, usual.weekday()):
        return usual.isoformat(), ""
    other = _read_date(text, order)
    return (other.isoformat(), "swapped") if other else (usual.isoformat(), "weekday")


def complete_day(text: str) -> list[date]:
    """Return the days that “mar. 27/2019” may be: either its month was lost, or the stroke between day and month."""
    weekday, rest = split_weekday(text[:LONGEST_LINE])
    cut = _MONTHLESS.match(rest)
    if not cut:
        return []
    ways = [f"{cut[1]}/{month}" for month in range(1, 13)] + ["/".join(cut[1])]
    return [day for way in ways if (day := _read_date(f"{way}/{cut[2]}", Order.DAY_FIRST)) and day.weekday() == weekday]


def _read_date(text: str, order: Order) -> date | None:
    if re.fullmatch(SERIAL, text):
        text = as_iso(text[:5], DATE) or text
    with suppress(ValueError):
        day = day_of(_CLOCK.sub("", text), order)
        return day if when.EARLIEST <= day.year <= when.LATEST else None
    return None
