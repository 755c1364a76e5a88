"""What the formats of each column's numbers say: two currencies in one column are lost when only numbers are read."""

from __future__ import annotations

from array import array
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.finding import Example, Finding, note, warning
from tequio.tables.reading.formats import HIDDEN, PERCENT, SCALED, SIGNED, WORDS, Format, are_mixed

_KEPT = 300  # rows of each format: more than a header and a tail have, so that theirs can be told from the table's
_SHOWN = {
    HIDDEN: _("Column “%(column)s”: a format hides numbers, which are read too. Delete them if they should not count."),
    SCALED: _(
        "Column “%(column)s”: a format shows numbers in thousands or millions. They are read whole, as they are "
        "stored: see that the heading names the right unit."
    ),
    SIGNED: _(
        "Column “%(column)s”: a format shows numbers with another sign than they have. They are read as they are "
        "stored: write them with the right sign."
    ),
    WORDS: _(
        "Column “%(column)s”: a format shows words or signs in place of numbers. The numbers are read: if you mean "
        "the words, write them in the cells."
    ),
}


@dataclass
class Units:
    """How many numbers of each column have each format, and in which rows the first ones stand."""

    counts: Counter[tuple[int, Format]] = field(default_factory=Counter)
    rows: dict[tuple[int, Format], array[int]] = field(default_factory=lambda: defaultdict(lambda: array("L")))
    with_unit: set[int] = field(default_factory=set)  # columns in which money or percentages were seen
    padded: set[int] = field(default_factory=set)  # and those in which zeros were added

    def add(self, column: int, shown: Format, rows: Sequence[int]) -> None:
        """Remember numbers of one format. Leave zeros out: they are the same in any unit."""
        self.counts[column, shown] += len(rows)
        if shown.unit:
            self.with_unit.add(column)
        if shown.zeros:
            self.padded.add(column)
        kept = self.rows[column, shown]
        kept.extend(rows[: _KEPT - len(kept)])

    def findings(self, names: Mapping[int, str], inside: range) -> list[Finding]:
        """Say what the formats tell of these columns, in the rows that are inside the table."""
        by_column: dict[int, list[tuple[Format, int, list[int]]]] = defaultdict(list)
        for (column, shown), rows in self.rows.items():
            if column in names and (here := [row for row in rows if row in inside]):
                by_column[column].append((shown, self.counts[column, shown] - len(rows) + len(here), here))
        judged = (
            judge(names[at], by_column[at]) for at in sorted(by_column) for judge in (_judge_column, _judge_shown)
        )
        return [one for some in judged for one in some]


def _judge_shown(name: str, formats: Sequence[tuple[Format, int, list[int]]]) -> Iterator[Finding]:
    """Say where formats show something else than the number, or more."""
    for shows, says in _SHOWN.items():
        if here := [(count, rows) for shown, count, rows in formats if shown.shows == shows]:
            at = map(Example, sorted(row for _count, rows in here for row in rows))
            yield warning(f"{shows}-by-format", says, count=sum(one[0] for one in here), column=name, at=at).as_loss()
    labels: Counter[str] = Counter()
    for shown, count, _rows in sorted(formats):
        labels[shown.label or shown.unit] += count
    units = [unit for unit, _count in labels.most_common() if unit]
    if any(shown.label for shown, _count, _rows in formats) and len({one.casefold().strip(".") for one in units}) > 1:
        says = _(
            "Column “%(column)s”: the formats of its cells show different units (%(units)s), and only the numbers "
            "are read. Do not add them up; give the unit a column of its own."
        )
        odd = sorted(row for shown, _count, rows in formats if (shown.label or shown.unit) in units[1:] for row in rows)
        count, named = sum(labels[unit] for unit in units[1:]), ", ".join(units[:10])
        yield warning("units-by-format", says, count=count, column=name, at=map(Example, odd), units=named).as_loss()
    elif any(shown.label for shown, _count, _rows in formats):
        says = _("Column “%(column)s”: its format shows “%(unit)s” beside the numbers. Only the numbers are read.")
        yield note("unit-by-format", says, count=labels[units[0]], column=name, unit=units[0])
    elif list(labels) == [PERCENT]:
        says = _("Column “%(column)s”: its percentages are read as fractions (0.45 for 45 in a hundred).")
        yield note("percent-as-fraction", says, count=labels[PERCENT], column=name)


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
