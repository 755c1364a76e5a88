"""What becomes of the totals among the rows, and how that is said."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from enum import StrEnum

from tequio.kit.tongue import Says, ngettext
from tequio.kit.tongue import gettext_noop as _
from tequio.tables.finding import Example, Finding, Severity


class Totals(StrEnum):
    """They stay and are marked, they are set aside, or somebody said that they are data."""

    MARKED = ""
    ASIDE = "aside"
    DATA = "data"


CODES = {Totals.MARKED: "total-among-rows", Totals.ASIDE: "totals-set-aside", Totals.DATA: "totals-are-data"}
_SAYS: Mapping[Totals, Says] = {
    Totals.MARKED: ngettext(
        "1 row is the total of others. It stays in the data: whoever adds up a column counts them more than once.",
        "%(n)s rows are totals of others. They stay in the data: whoever adds up a column counts those more than once.",
    ),
    Totals.ASIDE: ngettext(
        "1 row is the total of others. It was set aside, as was asked.",
        "%(n)s rows are totals of others. They were set aside, as was asked.",
    ),
    Totals.DATA: ngettext(
        "1 row looks like the total of others. It counts as data, as was asked.",
        "%(n)s rows look like totals of others. They count as data, as was asked.",
    ),
}


DOUBTED = "may-be-totals"


def tell_doubted(count: int, first: Sequence[Example]) -> Finding:
    """Say how many rows are called totals, or stand as totals do, without a sum that proves it."""
    says = ngettext(
        "1 row may be a total. It counts as data: if it is a total, delete it in the file.",
        "%(n)s rows may be totals. They count as data: if they are totals, delete them in the file.",
    )
    return Finding(DOUBTED, Severity.WARNING, says, count=count, examples=tuple(first))


def tell_exceeded(first: Sequence[Example], name: str, stated: int, added: int) -> Finding:
    """Say that the rows which count as data hold more than their grand total, or less; both are thousandths."""
    more = _(
        "In “%(name)s”, the rows that count as data add up to %(added)s, more than this total of %(stated)s. More "
        "totals may remain among them: look for rows that count the same thing again, and delete them in the file."
    )
    less = _(
        "In “%(name)s”, the rows that count as data add up to %(added)s, less than this total of %(stated)s. See "
        "whether rows or figures are missing, or the total is wrong."
    )
    figures = {"stated": stated, "added": added}
    values = {key: f"{one / 1_000:,.2f}".removesuffix(".00") for key, one in figures.items()} | {"name": name}
    code, says = (DOUBTED, more) if abs(added) > abs(stated) else ("total-not-reached", less)
    return Finding(code, Severity.WARNING, says, values, examples=tuple(first))


def tell_totals(choice: Totals, count: int, first: Sequence[Example]) -> Finding:
    """Say how many rows are totals, and which are the first; it is a warning until somebody chooses."""
    severity = Severity.NOTE if choice else Severity.WARNING
    return Finding(CODES[choice], severity, _SAYS[choice], count=count, examples=tuple(first))
