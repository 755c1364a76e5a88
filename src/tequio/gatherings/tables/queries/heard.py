"""Who was heard at a gathering and at each of its tables (C15), so that neither betrays a few people of the other.

Nothing is told before the report: by then the door is closed, and no arrival shows between two readings.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, replace
from fractions import Fraction

from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import find_least, headcount
from tequio.gatherings.queries.hiding import find_hidden_block, pool_small
from tequio.gatherings.tables.models import Table
from tequio.gatherings.vocab import UNSORTED
from tequio.kit.share import whole_percent
from tequio.kit.slot import Slot
from tequio.kit.suppression import LEAST
from tequio.people.queries import Balance, Heard, add_heard, add_sensitive, balance_of
from tequio.people.queries.heard import Side
from tequio.people.vocab import ELSEWHERE, Sex, Trait

Crowds = Mapping[int | None, Heard]  # by the key of their table; None: at no table
# Who came through the door: filled by registration.
arrivals: Slot[[Gathering], Crowds] = Slot("gatherings.arrivals")
_UNSAID = ""


@dataclass(frozen=True)
class Hearing:
    """A balance and whose it is: of the `door`, of the `report` or of a `table`. Without one, it may not be told."""

    source: str
    balance: Balance | None


def hear_gathering(gathering: Gathering) -> Hearing | None:
    """Return who was heard at a reported gathering: whoever came through the door, else whom its report counts."""
    if not gathering.is_reported:
        return None
    whole = _hear_whole(gathering, _count_crowds(gathering))
    return replace(whole, balance=whole.balance and add_sensitive(whole.balance, gathering.urn))


def hear_table(table: Table) -> Hearing | None:
    """Return who was heard at a table; where nobody was counted by table, at its whole gathering."""
    if not table.gathering.is_reported:
        return None
    crowds = _count_crowds(table.gathering)
    whole = _hear_whole(table.gathering, crowds)
    if whole.balance is None or set(crowds) <= {None}:
        return whole
    return Hearing("table", weigh_table(table.pk, crowds, whole.balance))


def weigh_table(key: int, crowds: Crowds, whole: Balance) -> Balance | None:
    """Return the balance of one crowd among others, for readers who know the `whole` and that of every other."""
    sizes = {one: heard["total"] for one, heard in crowds.items()}
    pool = pool_small(sizes, begun=[None], least=whole.least)
    if key in pool or key not in crowds:
        return None
    rows: dict[int | None, Heard] = {one: heard for one, heard in crowds.items() if one not in pool}
    rows[None] = add_heard(*(heard for one, heard in crowds.items() if one in pool))
    return replace(whole, total=sizes[key], sides=[_weigh_side(side, key, rows, whole.least) for side in whole.sides])


def _weigh_side(side: Side, key: int, rows: Crowds, least: int) -> Side:
    """Tell of a table no more than what the whole tells."""
    open_codes = [one.code for one in side.shares if one.count is not None]
    counted = {row: _count_codes(heard, side) for row, heard in rows.items()}
    codes = open_codes + ([] if side.unsaid is None else [_UNSAID])
    cells: dict[tuple[int | None, str | None], int] = {}
    for row, counts in counted.items():
        cells |= {(row, code): counts[code] for code in codes}
        cells[row, None] = rows[row]["total"] - sum(counts[code] for code in codes)
    hidden_rows, hidden_codes = find_hidden_block(cells, least)
    told = {code: cells[key, code] for code in codes if key not in hidden_rows or code not in hidden_codes}
    said = rows[key]["total"] - told.get(_UNSAID, 0)
    percents = {code: whole_percent(Fraction(count, said)) for code, count in told.items() if said and code}
    shares = [replace(one, count=told.get(one.code), percent=percents.get(one.code)) for one in side.shares]
    return replace(side, shares=shares, unsaid=told.get(_UNSAID))


def _count_codes(heard: Heard, side: Side) -> Counter[str]:
    known, counts = {one.code for one in side.shares}, Counter[str]()
    unknown = ELSEWHERE if side.trait == Trait.MUNICIPALITY else _UNSAID
    for code, count in heard["counts"].get(side.trait, {}).items():
        counts[code if code in known else unknown] += count
    counts[_UNSAID] += heard["total"] - counts.total()
    return counts


def _count_crowds(gathering: Gathering) -> Crowds:
    """Return who came through the door; nobody, if they are too few to tell of."""
    crowds = {key: heard for answer in arrivals.ask(gathering) for key, heard in answer.items()}
    return crowds if sum(heard["total"] for heard in crowds.values()) >= LEAST else {}


def _hear_whole(gathering: Gathering, crowds: Crowds) -> Hearing:
    place, least = gathering.jurisdiction, find_least(gathering.jurisdiction)
    if crowds:
        return Hearing("door", balance_of(add_heard(*crowds.values()), place, least=least, on=gathering.on))
    count = headcount(gathering)
    sexes = {code: people for code, people in count.totals.items() if people and code != Sex.UNSAID}
    sectors = {row.sector: row.total for row in count.rows if row.sector != UNSORTED}
    counts = {Trait.SECTOR.value: sectors, Trait.SEX.value: sexes}
    return Hearing("report", balance_of({"total": count.total, "counts": counts}, place, least=least, on=gathering.on))
