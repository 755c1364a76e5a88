"""What the formats of each column's numbers say: two currencies in one column are lost when only numbers are read."""

from __future__ import annotations

from array import array
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.finding import Example, Finding, note, warning
from tequio.tables.reading.formats import PERCENT, Format, are_mixed

_KEPT = 300  # rows of each format: more than a header and a tail have, so that theirs can be told from the table's


@dataclass
class Units:
    """How many numbers of each column have each format, and in which rows the first ones stand."""

    counts: Counter[tuple[int, Format]] = field(default_factory=Counter)
    rows: dict[tuple[int, Format], array[int]] = field(default_factory=lambda: defaultdict(lambda: array("L")))
    with_unit: set[int] = field(default_factory=set)  # columns in which money or percentages were seen

    def add(self, column: int, shown: Format, rows: Sequence[int]) -> None:
        """Remember numbers of one format. Leave zeros out: they are the same in any unit."""
        self.counts[column, shown] += len(rows)
        if shown.unit:
            self.with_unit.add(column)
        kept = self.rows[column, shown]
        kept.extend(rows[: _KEPT - len(kept)])

    def findings(self, names: Mapping[int, str], inside: range) -> list[Finding]:
        """Say what the formats tell of these columns, in the rows that are inside the table."""
        by_column: dict[int, list[tuple[Format, int, list[int]]]] = defaultdict(list)
        for (column, shown), rows in self.rows.items():
            if column in names and (here := [row for row in rows if row in inside]):
                by_column[column].append((shown, self.counts[column, shown] - len(rows) + len(here), here))
        return [one for column in sorted(by_column) for one in _judge_column(names[column], by_column[column])]


def _judge_column(name: str, formats: Sequence[tuple[Format, int, list[int]]]) -> Iterator[Finding]:
    counts: Counter[str] = Counter()
    for shown, count, _rows in sorted(formats):
        counts[shown.unit] += count

    def odd(units: Sequence[str]) -> list[Example]:
        found = sorted((row, shown.unit) for shown, _count, rows in formats if shown.unit in units for row in rows)
        return [Example(row, unit) for row, unit in found]

    currencies = [unit for unit, _count in counts.most_common() if unit and unit != PERCENT]
    if are_mixed(currencies):
        says = _(
            "Column “%(column)s”: the formats of its cells show different currencies (%(units)s), and only the "
            "numbers are read. Do not add them up; give the currency a column of its own."
        )
        rarer, units = currencies[1:], ", ".join(currencies[:10])
        count = sum(counts[unit] for unit in rarer)
        yield warning("currencies-by-format", says, count=count, column=name, at=odd(rarer), units=units).as_loss()
    elif named := [unit for unit in currencies if unit[0] != "$"]:
        says = _("Column “%(column)s”: its format shows the currency %(unit)s. Only the numbers are read.")
        yield note("currency-by-format", says, count=counts[named[0]], column=name, unit=named[0])
    if PERCENT in counts and len(counts) > 1:
        says = _(
            "Column “%(column)s”: some cells are shown as percentages and others are not. A percentage is read as a "
            "fraction (0.45 for 45 in a hundred): see that all are in one scale."
        )
        others = [unit for unit in counts if unit != PERCENT]
        rarer = [PERCENT] if counts[PERCENT] * 2 < counts.total() else others
        count = sum(counts[unit] for unit in rarer)
        yield warning("percent-by-format", says, count=count, column=name, at=odd(rarer)).as_loss()
    if padded := sum(count for shown, count, _rows in formats if shown.zeros):
        says = _("Column “%(column)s”: its numbers are read as their format shows them, with zeros in front.")
        yield note("zeros-by-format", says, count=padded, column=name)
