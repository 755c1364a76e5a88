"""What one cell means: a name, a day, a year, goals, a place."""

from __future__ import annotations

import re
from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from typing import NamedTuple

from tequio.kit import when
from tequio.kit.serial import DATE, as_iso
from tequio.kit.text import fold
from tequio.people.vocab import Level
from tequio.tables.kinds.days import OTHER_ORDER, SERIAL
from tequio.tables.kinds.reading import Order
from tequio.tables.kinds.values import day_of
from tequio.tables.mexico.areas import find_state_key, read_territory
from tequio.tables.mexico.inegi import BY_KEY

NOTHING = frozenset({"", "-", "–", "—", "na", "n/a", "#n/a", "nd", "n/d", "nr", "s/d", "null", "not specified"})
YES = frozenset({"1", "1.0", "1,0", "1.00", "x", "yes", "y", "si", "sim", "oui", "true", "verdadero", "✓", "✔"})
_MEXICO = frozenset({"mexico", "mx", "mex", "mexique", "estados unidos mexicanos"})
_STATES = {"mexico city": "09", "mexico state": "15", "state of mexico": "15"}
_HOUR = re.compile(r"[ T]\d\d?:\d\d.*")
_QUARTER = re.compile(r"(?:q|t|quarter )([1-4]) (\d{4})|(i{1,3}|iv|[1-4]) ?[a-z]{0,3} (?:quarter|trimestre)\D+(\d{4})")
# The Partnership's template names a person in charge, and “Full Text” is the whole template.
_CONTACT = re.compile(
    r"\b(?:(?:name of (?:the )?)?(?:(?:responsible|contact) (?:person|official|officer)"
    r"|(?:person|official|civil servant)s? (?:responsible|in charge))|point of contact|contact (?:information|details)"
    r"|(?:nombre de la )?persona (?:responsable|de contacto)|nombre del responsable|contacto?s? ?:)",
    re.IGNORECASE,
)
_TELEPHONE = re.compile(r"\+\d[\d ().-]{7,20}\d|\b(?:tel|tel[eé]fono|(?:tele)?phone)\W{1,4}\d[\d ().-]{5,20}\d", re.I)


class Whereabouts(NamedTuple):
    """A place, by the fields of `ObservedPlace`."""

    key: str
    name: str
    level: str = ""
    state_key: str = ""
    area_key: str = ""
    is_abroad: bool = False


def spell_name(text: str) -> str:
    """Return what stays of a name whatever its case, accents and signs."""
    return " ".join(re.findall(r"[^\W_]+", fold(text).replace("&", " and "))) or fold(text)


def shorten_cell(text: str, most: int) -> str:
    """Return a text that fits, cut between words."""
    return text if len(text) <= most else text[: most - 1].rsplit(" ", 1)[0] + "…"


def cut_contacts(text: str) -> str:
    """Return a text up to where it says whom to contact, with a gap for each mail and telephone."""
    before, *rest = _CONTACT.split(text, maxsplit=1)
    words = ("[…]" if "@" in word else word for word in _TELEPHONE.sub("[…]", before).split())
    return " ".join(words) + " […]" * len(rest)


def find_day_order(cells: Iterable[str], said: str = "", habit: str = "") -> str:
    """Return the one order of day and month that a column shows, else the one `said`. No habit settles a mixed one."""
    some = {_HOUR.sub("", one[:60]) for one in cells}
    left = [order for order, other in OTHER_ORDER.items() if not any(re.fullmatch(other, one) for one in some)]
    return left[0] if len(left) == 1 else said or (habit if left else "")


def read_deadlines(text: str, order: str = "") -> set[date]:
    """Return the days that a cell may mean: of a month, a quarter or a year, the last one."""
    text = _HOUR.sub("", text[:60])
    if re.fullmatch(SERIAL, text):
        text = as_iso(text[:5], DATE) or text
    days: dict[str, date] = {}
    for one in OTHER_ORDER:
        with suppress(ValueError):
            days[one] = day_of(text, one)
    if not days:
        with suppress(ValueError):
            days[Order.DAY_FIRST] = _read_period_end(text)
    meant = [days[order]] if order in days else days.values()
    return {day for day in meant if when.EARLIEST <= day.year <= when.LATEST}


def _read_period_end(text: str) -> date:
    if found := _QUARTER.fullmatch(spell_name(text)):
        quarter, year = filter(None, found.groups())
        text = f"{3 * int({'i': '1', 'ii': '2', 'iii': '3', 'iv': '4'}.get(quarter, quarter))}/{year}"
    elif re.fullmatch(r"\D+\d{4}", text):
        text = day_of(f"1 {text}", Order.DAY_FIRST).strftime("%m/%Y")
    return when.read(text, is_end=True).last


def read_first_year(text: str) -> int | None:
    """Return the first year that a cell names."""
    found = re.search(r"(?<!\d)(199|2[, .]?0[0-9])[0-9](?!\d)", fold(text))
    return int(re.sub(r"\D", "", found[0])) if found else None


def read_goal_numbers(text: str) -> set[int]:
    """Return the goals that a cell names by number; a target, as 16.6, stands for its goal."""
    numbers = re.findall(r"(?<!\d)(\d{1,2})(?!\d)(?:\.(?:\d+|[a-d]\b))*", text)
    return {int(one) for one in numbers if 1 <= int(one) <= 17}


def locate_place(name: str, within: Whereabouts | None = None) -> Whereabouts:
    """Say where a place lies. `within` is the place of the whole file; outside it, what names no state is abroad."""
    parts = [spell_name(one) for one in re.split(r"[,()]| [-–/] ", name) if one.strip()] or [""]
    is_mexican = parts[-1] in _MEXICO
    if is_mexican:
        parts.pop()
    if not parts:
        return Whereabouts("00", "México", Level.COUNTRY)
    last = parts[-1]
    state = _STATES.get(last) or find_state_key(re.sub(r"^state of | state$", "", last))
    if not state and len(last) <= 5:
        state = find_state_key(last.replace(" ", ""))  # N.L.
    # Alone, COL and NL are countries.
    if not is_mexican and (within.is_abroad if within else not state or (len(parts) == 1 and len(last) <= 3)):
        return Whereabouts("~" + " ".join(parts)[:180], name, is_abroad=True)
    around = within.state_key if within else ""
    is_town = around and around != state and read_territory(around).find_area(last)
    if state and len(parts) == 1 and not is_town:
        return Whereabouts(state, "Estado de México" if state == "15" else BY_KEY[state].name, Level.STATE, state)
    return _locate_municipality(name, parts, around if is_town and len(parts) == 1 else state or around)


def _locate_municipality(name: str, parts: list[str], state: str) -> Whereabouts:
    town = re.sub(r"^(municipality|city) of | (municipality|city)$", "", parts[0])
    found = [area for key in ([state] if state else BY_KEY) if (area := read_territory(key).find_area(town))]
    if len(found) == 1:
        return Whereabouts(found[0].key, found[0].name, Level.MUNICIPALITY, found[0].key[:2], found[0].key)
    return Whereabouts("?" + " ".join(parts)[:180], name, state_key=state)
