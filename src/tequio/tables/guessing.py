"""How the columns of a table are read where no rules say it: guessed from a sample, and verified on all rows.

SQL reads only what is written as the guess has seen it. Any other cell fails the pass that is made anyway, and the
column is judged again with it: a single 01001 among a million numbers makes them all text.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import islice

from tequio.tables import weekdays
from tequio.tables.kinds import days, unseen
from tequio.tables.kinds.inference import LEAST, is_of_keys, judge
from tequio.tables.kinds.reading import Kind, Reading
from tequio.tables.kinds.words import NULL
from tequio.tables.kinds.written import LONGEST, Guess, Habits, Remark, Written, as_text
from tequio.tables.rules.checking import Checked
from tequio.tables.rules.engine import Engine
from tequio.tables.rules.rule import Readable, Rule

_SAMPLE = 2_000  # rows from which the kind of a column is guessed, at least
_SAMPLE_CELLS = 400_000  # of a table of very many columns, fewer rows
_FIRST = 200  # rows that are always among them
_MOST_ROUNDS = 3  # after which a column that still changes is text


class Guessing:
    """The guesses of some columns of a table."""

    def __init__(self, on: Engine, columns: Sequence[str], rows: int, habits: Habits | None = None) -> None:
        self.habits = habits  # where the file declares them
        sampled = min(_SAMPLE, max(_FIRST, _SAMPLE_CELLS // max(len(columns), 1)))
        self.on, self.step, self.rounds = on, max(1, rows // sampled), 0
        self._sampled = on.select_some(rows, sampled, first=_FIRST)
        self.sample = self.take_sample(columns)
        self.times = {name: Counter(filter(None, cells)) for name, cells in self.sample.items()}
        self.guesses = {name: judge(times, name=name) for name, times in self.times.items()}
        self.weekdays = [name for name, times in self.times.items() if weekdays.are_weekdays(times)]
        if rows > sampled:
            self._search_keys()
        self._settle()

    @property
    def readings(self) -> dict[str, Reading]:
        """How each column is read. What a database writes for “no value” in one column, it writes in all."""
        found = {name: one.reading for name, one in self.guesses.items()}
        if any(NULL in one.missing for one in found.values()):
            return {name: replace(one, missing=tuple(sorted({*one.missing, NULL}))) for name, one in found.items()}
        return found

    @property
    def rules(self) -> list[Rule]:
        """That every cell is what its column seems to hold."""
        typed = [name for name, one in self.guesses.items() if one.reading.kind is not Kind.STRING]
        return [Rule(f"{name}.type", Readable(name)) for name in typed]

    def revise(self, checked: Checked) -> bool:
        """Judge again with the cells that SQL did not read; tell whether a column is now read otherwise."""
        before, self.rounds = self.readings, self.rounds + 1
        for name, cells in checked.unread.items():
            if name in self.guesses and self._add(name, cells):
                self.guesses[name] = judge(self.times[name], name=name, least=0.5)
        self._settle()
        for result in checked.results:
            name = result.rule.columns[0] if isinstance(result.rule.test, Readable) else ""
            if name not in self.guesses:
                continue
            if self.readings[name] != before[name]:
                if self.rounds >= _MOST_ROUNDS:
                    self.guesses[name] = as_text()
            elif result.count > (1 - LEAST) * checked.measured[name]["filled"] + 1e-9:
                self.guesses[name] = as_text(Remark("numbers-among-text"))
        return self.readings != before

    def take_sample(self, columns: Sequence[str]) -> dict[str, Sequence[str | None]]:
        """Return the cells of rows that lie evenly in the table; of a long text, enough to see that it is one."""
        if not columns:
            return {}
        on = self.on
        cells = ", ".join(f"left({name}, {LONGEST + 1})" for name in map(on.language({}).name, columns))
        rows = on.rows(f"SELECT {cells} FROM {self._sampled}")
        return dict(zip(columns, zip(*rows, strict=True) if rows else [()] * len(columns), strict=True))

    def _add(self, name: str, cells: Sequence[str]) -> bool:
        """Add cells to the sample of a column, in which each of the others stands for many; tell whether any is new."""
        times = self.times[name]
        new = [cell for cell in cells if cell not in times]
        if new and times.total() <= len(self.sample[name]):
            times = self.times[name] = Counter({cell: count * self.step for cell, count in times.items()})
        times.update(new)
        return bool(new)

    def _search_keys(self) -> None:
        """Judge keys again with those outside the sample that hide something: no later pass verifies text."""
        for name, one in self.guesses.items():
            if one.reading.kind is not Kind.STRING or not is_of_keys(Written.from_counts(self._take_first(name))):
                continue
            cell = self.on.language({}).name(name)
            is_odd = f"{cell} < '(' OR strlen({cell}) > length({cell})"
            if self._add(name, self._find(name, f"(?s).*{unseen.UNSEEN}.*|{unseen.MARKED}", is_odd)):
                self.guesses[name] = judge(self.times[name], name=name)

    def _take_first(self, name: str) -> dict[str, int]:
        return dict(islice(self.times[name].items(), _FIRST // 4))

    def _settle(self) -> None:
        """Decide what a column leaves open: by the rest of its rows, by a weekday beside it, by the other columns."""
        for name in [name for name, one in self.guesses.items() if "order" in one.ambiguous]:
            if self.step > 1 and self._add(name, self._find(name, f"{days.DAY_FIRST}|{days.MONTH_FIRST}")):
                self.guesses[name] = judge(self.times[name], name=name)
        habits = self.habits or _habits(self.guesses)
        for name, one in self.guesses.items():
            if "order" in one.ambiguous:
                order = weekdays.order_shown(self.sample[name], [self.sample[other] for other in self.weekdays])
                if order or habits.order:
                    self.guesses[name] = judge(self.times[name], name=name, habits=Habits(order=order or habits.order))
            elif habits.decimal and ("marks" in one.ambiguous or one.reading.group == habits.decimal):
                self.guesses[name] = judge(self.times[name], name=name, habits=habits)

    def _find(self, name: str, pattern: str, among: str = "true") -> list[str]:
        language = self.on.language({name: self.guesses[name].reading})
        where = f"CASE WHEN {among} THEN {language.matches(name, pattern)} END"
        return [
            cell for (cell,) in self.on.rows(f"SELECT {language.name(name)} FROM {self.on.table} WHERE {where} LIMIT 9")
        ]


def _habits(guesses: Mapping[str, Guess]) -> Habits:
    """Return what all columns that show anything agree on."""
    decimals = {one.shows.decimal for one in guesses.values()} - {""}
    orders = {one.shows.order for one in guesses.values()} - {None}
    return Habits(decimals.pop() if len(decimals) == 1 else "", orders.pop() if len(orders) == 1 else None)
