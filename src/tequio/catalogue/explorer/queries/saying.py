"""What a page of the explorer shows, in a plain sentence."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.catalogue.explorer.fields import Field
from tequio.catalogue.explorer.vocab import BY_COUNT, BY_MEASURE, DISTINCT, YES, Holds, Test
from tequio.catalogue.explorer.wish import Condition, Wish
from tequio.kit.text import list_words, visible

_NAMED = 3  # values, and leading groups, that a sentence names
_LONGEST = 60
_SHORT, LONG = 28, 140  # characters of a cell that stays on one line, and of one that is folded


def say_condition(condition: Condition) -> str:
    """Say one condition: tema es “Salud”."""
    field, test = condition.field, condition.test
    if test == Test.LACKS:
        lacks = _("%(column)s has no value") if condition.values == (YES,) else _("%(column)s has a value")
        return lacks % {"column": field}
    values = [Truncator(field.say(one)).chars(_LONGEST) for one in condition.values]
    values = [_("“%(value)s”") % {"value": one} for one in values] if field.holds == Holds.TEXT else values
    if len(values) > _NAMED + 1:
        values[_NAMED:] = [_("%(number)s other values") % {"number": len(values) - _NAMED}]
    is_date = field.holds == Holds.DATE
    says = {
        Test.IS: _("%(column)s is %(value)s"),
        Test.CONTAINS: _("%(column)s contains %(value)s"),
        Test.IN: _("%(column)s falls in %(value)s"),
        Test.FROM: _("%(column)s is %(value)s or later") if is_date else _("%(column)s is %(value)s or more"),
        Test.TO: _("%(column)s is %(value)s or earlier") if is_date else _("%(column)s is %(value)s or less"),
    }
    return says[test] % {"column": field, "value": list_words(values, _("or"))}


def say_search(wish: Wish) -> str:
    """Say what is searched for."""
    return _("“%(words)s” appears") % {"words": visible(" ".join(wish.words))}


def say_answer(wish: Wish, found: int, total: int) -> str:
    """Say which rows are shown, or what is computed of them."""
    said = _say_rows(wish, found, total)
    return f"{said} {say_omitted()}" if wish.omits_totals else said


def say_omitted() -> str:
    """Say that the totals among the rows are in no figure."""
    return _("Rows that are totals of others are left out.")


def _say_rows(wish: Wish, found: int, total: int) -> str:
    counts = {"found": f"{found:,}", "total": f"{total:,}"}
    if wish.is_narrowed:
        clauses = [*[say_search(wish)] * bool(wish.words), *map(say_condition, wish.conditions)]
        says = ngettext(
            "%(found)s of %(total)s row, where %(clauses)s", "%(found)s of %(total)s rows, where %(clauses)s", total
        )
        rows = says % (counts | {"clauses": list_words(clauses, _("and"))})
    elif wish.omits_totals:
        rows = ngettext("%(found)s of %(total)s row", "%(found)s of %(total)s rows", total) % counts
    else:
        rows = ngettext("the table's %(total)s row", "the table's %(total)s rows", total) % counts
    if not wish.is_grouped:
        return f"{rows[0].upper()}{rows[1:]}. {_say_order(wish)}".strip()
    told = {"what": wish.measure or _("Number of rows"), "rows": rows}
    if not wish.groups:
        return _("%(what)s, in %(rows)s.") % told + _say_gaps(wish, total)
    groups = list_words([str(one) for one in wish.groups], _("and"))
    return _("%(what)s by %(groups)s, in %(rows)s.") % (told | {"groups": groups}) + _say_gaps(wish, total)


def _say_gaps(wish: Wish, total: int) -> str:
    """Say that a sum or an average is of fewer cells than there are rows."""
    if wish.measure is None or not 0 < wish.measure.field.filled < total:
        return ""
    return " " + _("Rows in which %(column)s is empty are left out of that figure.") % {"column": wish.measure.field}


def _say_order(wish: Wish) -> str:
    if wish.sorted_by is None:
        return ""
    ways = {
        Holds.TEXT: (_("from A to Z"), _("from Z to A")),
        Holds.DATE: (_("the oldest first"), _("the latest first")),
    }.get(wish.sorted_by.holds, (_("from least to greatest"), _("from greatest to least")))
    return _("Sorted by %(column)s, %(way)s.") % {"column": wish.sorted_by, "way": ways[wish.order.startswith("-")]}


def say_leaders(wish: Wish, rows: Sequence[Sequence[Any]]) -> str:
    """Name the three greatest groups, where the greatest come first."""
    named = [row for row in rows if None not in (*row[: len(wish.groups)], row[-1])][:_NAMED]
    if len(named) < 2 or wish.ordering != f"-{BY_MEASURE if wish.measure else BY_COUNT}":
        return ""
    parts = [
        f"{Truncator(' · '.join(name_group(wish, row))).chars(_LONGEST)} ({show_figure(wish, row)})" for row in named
    ]
    return _("At the top: %(groups)s.") % {"groups": list_words(parts, _("and"))}


def name_group(wish: Wish, row: Sequence[Any]) -> list[str]:
    """Write the values by which a group was made."""
    return [one.field.show(value, one.part) for one, value in zip(wish.groups, row, strict=False)]


def show_figure(wish: Wish, row: Sequence[Any]) -> str:
    """Write what was asked of a group: its measure, or else its count."""
    figure = row[-1]
    if wish.measure is None or wish.measure.word == DISTINCT:
        return f"{figure:,}"
    return wish.measure.field.show(round_figure(figure))


def round_figure(figure: Any) -> Any:
    """Give a figure that is not exact, such as an average, two decimals or four digits."""
    if isinstance(figure, float):
        return Decimal(f"{figure:.4g}" if abs(figure) < 1 else f"{figure:.2f}".removesuffix(".00"))
    return figure


def fold_cell(field: Field, text: str) -> tuple[str, str, str]:
    """Return the class of a cell, its text, and the beginning of that if it is folded."""
    if field.holds != Holds.TEXT or len(text) <= _SHORT:
        return "r" if field.is_amount else "", text, ""
    return "long", text, Truncator(text).chars(LONG // 2) if len(text) > LONG else ""
