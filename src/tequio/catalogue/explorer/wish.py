"""What somebody wants to see of a table: it is written as the query of an address, and asked of the engine."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Any
from urllib.parse import urlencode

from django.utils.translation import gettext as _

from tequio.catalogue.explorer import vocab
from tequio.catalogue.explorer.fields import Field, find_days, is_instant, write_value
from tequio.catalogue.explorer.vocab import BY_COUNT, BY_MEASURE, MEASURES, PARTS, YES, Holds, Test
from tequio.tables.query.question import MOST_ROWS, Filter, Group, Measure, Question, Scalar, Sort


@dataclass(frozen=True)
class Condition:
    """What a column must hold; only `es` has several values, of which any will do."""

    field: Field
    test: Test
    values: tuple[str, ...]

    @property
    def key(self) -> str:
        """Its word in an address."""
        return f"{self.field.key}.{self.test}"

    def list_filters(self) -> Iterator[Filter]:
        """Say it as the engine does."""
        name, holds, first = self.field.name, self.field.holds, self.values[0]
        if self.test == Test.LACKS:
            yield Filter(name, "missing" if first == YES else "present")
        elif self.test == Test.CONTAINS:
            yield Filter(name, "contains", self.values)
        elif self.test == Test.IS:
            # A form sends every line break as two characters, whichever the cell has.
            texts = dict.fromkeys(way for one in self.values for way in (one, one.replace("\r\n", "\n")))
            values: list[Scalar] = [one == YES if holds == Holds.TRUTH else one for one in texts]
            yield Filter(name, "in", tuple(values))
        elif holds == Holds.NUMBER:
            yield Filter(name, "ge" if self.test == Test.FROM else "le", self.values)
        else:
            start, end = find_days(first)
            if self.test != Test.TO:
                yield Filter(name, "ge", (start.isoformat(),))
            if self.test != Test.FROM:
                is_open = end == date.max
                yield Filter(name, "present") if is_open else Filter(name, "lt", (str(end + timedelta(days=1)),))


@dataclass(frozen=True)
class Grouping:
    """A column to group by, or the year or month of its dates."""

    field: Field
    part: str = ""

    def __str__(self) -> str:
        if not self.part:
            return self.field.label
        return PARTS[self.part][1] % {"column": re.sub(r"(?i)^fecha[ _]de[ _]", "", str(self.field))}

    @property
    def key(self) -> str:
        """Its word in an address."""
        return f"{self.field.key}.{self.part}" if self.part else self.field.key

    @property
    def group(self) -> Group:
        """What the engine calls it."""
        return Group(self.field.name, PARTS[self.part][0] if self.part else "")

    @property
    def is_ordered(self) -> bool:
        """Whether its values have an order that people expect to see."""
        return self.field.holds == Holds.DATE or self.field.is_year or self.field.is_amount

    def select(self, value: Any) -> Condition:
        """Return the condition that the rows of one group meet."""
        if value is None:
            return Condition(self.field, Test.LACKS, (YES,))
        text = write_value(value, self.part)
        is_period = self.field.holds == Holds.DATE and not is_instant(text)
        return Condition(self.field, Test.IN if is_period else Test.IS, (text,))


@dataclass(frozen=True)
class Measuring:
    """What is computed of a column in each group, besides counting its rows."""

    field: Field
    word: str

    def __str__(self) -> str:
        return MEASURES[self.word][1] % {"column": self.field}

    @property
    def key(self) -> str:
        """Its word in an address."""
        return f"{self.field.key}.{self.word}"


@dataclass(frozen=True)
class Wish:
    """Rows, or with `groups` or a `measure` their figures. `order` is a key, after a minus sign if it descends."""

    words: tuple[str, ...] = ()
    conditions: tuple[Condition, ...] = ()
    groups: tuple[Grouping, ...] = ()
    measure: Measuring | None = None
    columns: tuple[Field, ...] = ()
    order: str = ""
    sorted_by: Field | None = None
    size: int = 0
    after: str = ""
    before: str = ""
    mark: Field | None = None  # the column that is true in the rows of totals

    @property
    def is_grouped(self) -> bool:
        """Whether it asks for figures, and not for rows."""
        return bool(self.groups or self.measure)

    @property
    def is_narrowed(self) -> bool:
        """Whether it leaves rows out."""
        return bool(self.words or self.conditions)

    @property
    def omits_totals(self) -> bool:
        """Whether it leaves the totals out: figures and rankings do, unless it names the column that marks them."""
        is_ranked = bool(self.sorted_by and self.sorted_by.is_amount)
        named = [*(one.field for one in self.conditions), *(one.field for one in self.groups)]
        return self.mark is not None and (self.is_grouped or is_ranked) and self.mark not in named

    @property
    def ordering(self) -> str:
        """The order that holds: unless one was asked for, time runs forward and the largest group comes first."""
        if self.order or not self.groups:
            return self.order
        first = self.groups[0]
        return first.key if first.is_ordered else f"-{BY_MEASURE if self.measure else BY_COUNT}"

    def change(self, **changes: Any) -> Wish:
        """Return another wish, from its first page."""
        return replace(self, **{"after": "", "before": "", **changes})

    def regroup(self, *groups: Grouping) -> Wish:
        """Return the same rows, grouped otherwise or not at all."""
        return Wish(self.words, self.conditions, groups, self.measure if groups else None, self.columns, mark=self.mark)

    def release(self, field: Field, tests: Collection[Test] = tuple(Test)) -> Wish:
        """Return it without the conditions on a column, or without some of them."""
        return self.change(conditions=tuple(c for c in self.conditions if c.field != field or c.test not in tests))

    def narrow(self, condition: Condition) -> Wish:
        """Return it with one more condition, in the place of one that asks the same of that column."""
        return self.change(conditions=(*self.release(condition.field, [condition.test]).conditions, condition))

    def find_values(self, field: Field, test: Test) -> tuple[str, ...]:
        """Return the values of one condition; none if it has no such."""
        return next((one.values for one in self.conditions if one.field == field and one.test == test), ())

    def list_pairs(self) -> list[tuple[str, str]]:
        """Return the words of its address, always in one order."""
        pairs = [
            (vocab.SEARCH, " ".join(self.words)),
            *((one.key, value) for one in self.conditions for value in one.values),
            *((vocab.GROUP, one.key) for one in self.groups),
            (vocab.MEASURE, self.measure.key if self.measure else ""),
            (vocab.COLUMNS, ",".join(one.key for one in self.columns)),
            (vocab.ORDER, self.order),
            (vocab.SIZE, str(self.size or "")),
            (vocab.AFTER, self.after),
            (vocab.BEFORE, self.before),
        ]
        return [(name, value) for name, value in pairs if value]

    def write_address(self, path: str, *more: tuple[str, str]) -> str:
        """Return its address below some path."""
        query = urlencode([*self.list_pairs(), *more], safe=",:")
        return f"{path}?{query}" if query else path

    def list_headings(self) -> list[str]:
        """Return what people call the columns of its figures."""
        return [*map(str, self.groups), _("Rows"), *([str(self.measure)] if self.measure else [])]

    def make_question(self) -> Question:
        """Return it as the engine is asked; figures have the groups' columns, their count, and then the measure."""
        filters = tuple(each for one in self.conditions for each in one.list_filters())
        filters += (Filter(self.mark.name, "ne", (True,)),) if self.mark and self.omits_totals else ()
        is_descending = self.ordering.startswith("-")
        if not self.is_grouped:
            return Question(
                columns=tuple(one.name for one in self.columns),
                filters=filters,
                words=self.words,
                sort=(Sort(self.sorted_by.name, is_descending),) if self.sorted_by else (),
                size=self.size or vocab.PAGE,
                after=self.after,
                before=self.before,
            )
        measures = [Measure("count")]
        measures += [Measure(MEASURES[self.measure.word][0], self.measure.field.name)] if self.measure else []
        sorts = {one.key: Sort(one.group.name, is_descending) for one in self.groups}
        sorts |= {
            key: Sort(one.name, is_descending, is_measure=True)
            for key, one in zip((BY_COUNT, BY_MEASURE), measures, strict=False)
        }
        return Question(
            filters=filters,
            words=self.words,
            sort=(sorts[self.ordering.removeprefix("-")],) if self.ordering else (),
            size=self.size or (MOST_ROWS if any(one.part for one in self.groups) else vocab.GROUPS),
            groups=tuple(one.group for one in self.groups),
            measures=tuple(measures),
        )
