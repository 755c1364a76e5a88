"""What the explorer reads: the version of an address, the answer to a wish, and the values that could narrow it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.db.models import QuerySet

from tequio.catalogue.explorer.fields import Field as Field
from tequio.catalogue.explorer.fields import find_total_mark as find_total_mark
from tequio.catalogue.explorer.fields import make_fields as make_fields  # other subjects show cells as it does
from tequio.catalogue.explorer.vocab import MONTH, YEAR, Holds, Test
from tequio.catalogue.explorer.wish import Condition as Condition
from tequio.catalogue.explorer.wish import Grouping as Grouping
from tequio.catalogue.explorer.wish import Measuring as Measuring
from tequio.catalogue.explorer.wish import Wish as Wish
from tequio.catalogue.models import Version
from tequio.catalogue.queries.copies import ask_version
from tequio.catalogue.queries.datasets import readable_versions
from tequio.kit.prepared import prepared
from tequio.kit.slot import Slot
from tequio.tables.query.question import Measure, Question
from tequio.tables.query.serving import Result
from tequio.web.ways import Link

MOST_FACETS, MOST_DATES = 8, 2
FEW = 2_500  # different values of a column that is worth counting: the municipalities of the country
FEW_NUMBERS = 12

# Filled by the rooms above: what else can be done with an answer.
next_steps: Slot[[Version, Wish], Sequence[Link]] = Slot("catalogue.next_steps")


@prepared
def _read_versions(place: str, public_id: str, number: int) -> QuerySet[Version]:
    found = readable_versions().filter(dataset__jurisdiction__slug=place, dataset__public_id=public_id, number=number)
    return found.only("number", "sha256", "rows").order_by()


def find_readable(place: str, public_id: str, number: int) -> Version | None:
    """Return a version whose rows everybody may read now, with no more of it than answering takes."""
    return next(iter(_read_versions(place, public_id, number)), None)


def count_rows(version: Version, wish: Wish) -> int:
    """Return how many rows a wish lets through; all its pages, orders and groups share the count."""
    if not (wish.is_narrowed or wish.omits_totals):
        return version.rows
    asked = wish.make_question()
    counting = Question(filters=asked.filters, words=asked.words, measures=(Measure("count"),))
    return int(ask_version(version, counting).rows[0][0])


def read_row(version: Version, number: int) -> Sequence[Any]:
    """Return the cells of a row that a version has, counted from 1. Raises Refused."""
    return ask_version(version, Question(size=1, skip=number - 1)).rows[0]


def choose_facets(fields: Sequence[Field]) -> list[Grouping]:
    """Return what is worth counting unasked: the years of dates, and the columns whose values repeat."""
    mark = find_total_mark(fields)
    fields = [one for one in fields if one is not mark]
    years = [Grouping(one, YEAR) for one in fields if one.holds == Holds.DATE and one.filled]
    years = [*(Grouping(one) for one in fields if one.is_year), *years][:MOST_DATES]
    return [*years, *(Grouping(one) for one in fields if _has_repeats(one) and not one.is_year)][:MOST_FACETS]


def _has_repeats(field: Field) -> bool:
    most = {Holds.TEXT: FEW, Holds.TRUTH: FEW, Holds.NUMBER: FEW_NUMBERS * field.is_code}.get(field.holds, 0)
    distinct = field.distinct or 0
    return 1 < distinct <= most and distinct <= 0.6 * field.filled


def count_values(version: Version, wish: Wish, grouping: Grouping, size: int) -> Result:
    """Count the rows by the values of a column, as if none of these had been chosen: each could be chosen next."""
    mark = wish.mark if wish.omits_totals else None
    if grouping.part != MONTH:
        wish = wish.release(grouping.field, set(Test) - {Test.CONTAINS})
    order = f"-{grouping.key}" if grouping.part == YEAR or grouping.field.is_year else ""
    asked = Wish(wish.words, wish.conditions, (grouping,), order=order, size=size, mark=mark)
    return ask_version(version, asked.make_question())
