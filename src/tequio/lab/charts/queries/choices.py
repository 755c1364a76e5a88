"""What the maker offers of a table: a first chart, and plain choices that write the words of the explorer."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from tequio.catalogue.explorer import vocab as explorer
from tequio.catalogue.explorer.queries import Field, Grouping, Measuring, Wish, choose_facets, make_fields
from tequio.catalogue.explorer.queries.saying import say_condition, say_search
from tequio.catalogue.explorer.vocab import DISTINCT, MEASURES, MONTH, YEAR, Holds, Test
from tequio.catalogue.models import Version
from tequio.kit.text import fold
from tequio.lab.charts.queries.areas import find_areas
from tequio.lab.charts.queries.first import choose_chart
from tequio.lab.charts.queries.titles import lower_label
from tequio.lab.charts.vocab import LEADERS, MOST_OFFERED, MOST_PARTS
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import Answer, answer_asking, explain_refusals


@dataclass(frozen=True)
class Select:
    """One list to choose from, by its word in the address."""

    name: str
    label: str
    options: dict[str, str]
    chosen: str = ""

    @property
    def pairs(self) -> list[tuple[str, str]]:
        """Its options; a template would take a value called “items” for them."""
        return list(self.options.items())


def ask_wish(version: Version, wish: Wish) -> Asking:
    """Return the question of a wish."""
    return Asking(version, wish.write_address("")[1:])


def complete_wish(version: Version, wish: Wish) -> Wish:
    """Return a wish that makes a chart: what nobody chose is chosen by the data. Raises Unanswered."""
    if wish.groups:
        return wish if _has_leaders(wish) else replace(wish, size=0)
    with explain_refusals():
        return choose_chart(version, wish, find_areas(version))


def _has_leaders(wish: Wish) -> bool:
    """Tell whether its first rows are its greatest: to cut a time or a split would leave holes."""
    return len(wish.groups) == 1 and not wish.groups[0].is_ordered


def _list_groupings(fields: Sequence[Field]) -> Iterator[Grouping]:
    for one in fields:
        if one.holds == Holds.DATE:
            yield from (Grouping(one, part) for part in (YEAR, MONTH, ""))
        elif one.holds != Holds.OTHER:
            yield Grouping(one)


def _list_facets(fields: Sequence[Field]) -> list[Grouping]:
    """Return the columns whose values repeat, but no key that has as many names beside it."""
    named = {one.distinct for one in fields if one.holds == Holds.TEXT and not one.is_code}
    return choose_facets([one for one in fields if one.is_year or not (one.is_code and one.distinct in named)])


def _count_by(version: Version, grouping: Grouping) -> Answer:
    return answer_asking(ask_wish(version, Wish(groups=(grouping,))))


def _name_options(choices: Sequence[Grouping] | Sequence[Measuring]) -> dict[str, str]:
    return {one.key: str(capfirst(str(lower_label(one, is_whole=True)))) for one in choices}  # type: ignore[type-var]


def offer_choices(version: Version, wish: Wish) -> list[Select]:
    """Return what to count, by what, split by what, and how many. What is chosen is always among them."""
    fields = make_fields(version.columns.all())
    measures = [Measuring(one, word) for word in MEASURES if word != DISTINCT for one in fields if one.is_amount]
    measures += [Measuring(one, DISTINCT) for one in fields if one.holds == Holds.TEXT]
    measures += [wish.measure] if wish.measure else []
    axes = sorted(_list_groupings(fields), key=lambda one: one.field.is_amount)
    parts = [one for one in _list_facets(fields) if one.part or (one.field.distinct or 0) <= MOST_PARTS]
    first, second, *_none = (*(one.key for one in wish.groups), "", "")
    counted = {"": _("Number of rows")} | _name_options(measures)
    split = {"": _("Do not split")} | _name_options([*parts, *wish.groups[1:]])
    offered = [
        Select(explorer.MEASURE, _("What to count"), counted, wish.measure.key if wish.measure else ""),
        Select(explorer.GROUP, _("For each"), _name_options([*axes, *wish.groups[:1]]), first),
        *[Select(explorer.GROUP, _("Split by"), split, second)] * (len(split) > 1),
    ]
    if _has_leaders(wish) and (wish.size or (wish.groups[0].field.distinct or 0) > LEADERS[0]):
        sizes = {str(n): _("The top %(number)s") % {"number": n} for n in sorted({*LEADERS, wish.size} - {0})}
        offered.append(Select(explorer.SIZE, _("How many to show"), {"": _("No limit")} | sizes, str(wish.size or "")))
    return offered


def offer_filters(version: Version, wish: Wish) -> list[Select]:
    """Return a list for each column whose values repeat, and for each other condition. Raises Unanswered."""
    offered, left = [], {one.key: one for one in wish.conditions}
    named = [one for one in wish.groups if one.field.holds == Holds.TEXT]
    for facet in dict.fromkeys([*_list_facets(make_fields(version.columns.all())), *named]):
        field, label = facet.field, _name_options([facet])[facet.key]
        if not facet.part and (field.distinct or 0) > MOST_OFFERED:
            continue
        values = [row[0] for row in _count_by(version, facet).rows if row[0] is not None]
        values.sort(key=fold if field.holds == Holds.TEXT else None)
        name = f"{field.key}.{Test.IN if facet.part else Test.IS}"
        chosen = left.pop(name).values if name in left else ()
        texts = [*(facet.select(one).values[0] for one in values), *chosen]
        options = {"": _("Any value")} | {one: field.say(one)[:80] for one in texts}
        others = _("%(column)s: also include") % {"column": label}
        offered.append(Select(name, label, options, *chosen[:1]))
        offered += [Select(name, others, {"": _("No other"), one: options[one]}, one) for one in chosen[1:]]
        offered += [Select(name, others, options | {"": _("No other")})] * bool(chosen and not facet.part)
    kept = [(c.key, one, say_condition(replace(c, values=(one,)))) for c in left.values() for one in c.values]
    kept += [(explorer.SEARCH, " ".join(wish.words), say_search(wish))] * bool(wish.words)
    return offered + [
        Select(name, _("Another filter"), {value: says, "": _("Without this filter")}, value)
        for name, value, says in kept
    ]
