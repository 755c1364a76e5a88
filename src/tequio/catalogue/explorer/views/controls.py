"""The links and forms by which one wish leads to the next."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.http import QueryDict
from django.utils.translation import gettext as _

from tequio.catalogue.explorer import queries, vocab
from tequio.catalogue.explorer.chart import draw_bars
from tequio.catalogue.explorer.fields import Field
from tequio.catalogue.explorer.queries.reading import LONGEST
from tequio.catalogue.explorer.queries.saying import say_condition, say_search
from tequio.catalogue.explorer.vocab import DISTINCT, MEASURES, MONTH, NO, PARTS, TESTS, YEAR, YES, Holds, Test
from tequio.catalogue.explorer.wish import Condition, Grouping, Measuring, Wish
from tequio.catalogue.models import Version

FACET, PERIODS, CHOICES = 6, 12, 60  # values that are offered beside the table, of time, and in a column's filter
_MEASURED = 60  # columns whose measures are offered


@dataclass(frozen=True)
class Controls:
    """What is offered on the page at `path`, which shows a wish."""

    version: Version
    fields: Sequence[Field]
    wish: Wish
    path: str

    def link(self, wish: Wish) -> str:
        """Return the address of another wish."""
        return wish.write_address(self.path)

    def link_filter(self, field: Field) -> str:
        """Return the address at which a column's filter is open."""
        return self.wish.change().write_address(self.path, (vocab.EDIT, field.key))

    def link_totals(self) -> str:
        """Return the address of the totals that an answer leaves out; "" if it leaves out none."""
        wish = self.wish
        return (
            self.link(wish.regroup().narrow(Condition(wish.mark, Test.IS, (YES,))))
            if wish.mark and wish.omits_totals
            else ""
        )

    def spell_omission(self) -> Wish:
        """Return the wish with the condition that it implies, for programs: their sorted rows keep the totals."""
        wish = self.wish
        return wish.narrow(Condition(wish.mark, Test.IS, (NO,))) if wish.mark and wish.omits_totals else wish

    def list_chips(self) -> list[dict[str, str]]:
        """Return what narrows the rows, each with the address without it."""
        wish = self.wish
        chips = [(say_search(wish), wish.change(words=()))] if wish.words else []
        chips += [(say_condition(one), wish.release(one.field, [one.test])) for one in wish.conditions]
        return [{"text": text, "url": self.link(without)} for text, without in chips]

    def list_views(self) -> list[dict[str, Any]]:
        """Return the groupings that are one click away."""
        offered = queries.choose_facets(self.fields)
        months = [replace(one, part=MONTH) for one in offered if one.part]
        offered = sorted([*offered, *months[:1]], key=lambda one: one.is_ordered)
        return [
            {"text": str(one), "url": self.link(self.wish.regroup(one)), "is_chosen": self.wish.groups == (one,)}
            for one in offered
        ]

    def list_facets(self) -> list[dict[str, Any]]:
        """Return the values that would narrow the rows, column by column; of a year that is chosen, also its months."""
        facets = []
        for one in queries.choose_facets(self.fields):
            facets.append(self.count_facet(one, PERIODS if one.is_ordered else FACET))
            if one.part and (period := self.wish.find_values(one.field, Test.IN)):
                year = self.wish.narrow(Condition(one.field, Test.IN, (period[0][:4],)))
                facets.append(self.count_facet(replace(one, part=MONTH), PERIODS, within=year))
        return [one for one in facets if one["values"]]

    def count_facet(self, grouping: Grouping, size: int, within: Wish | None = None) -> dict[str, Any]:
        """Return the values of a column with their counts; a click chooses one, or lets it go."""
        found = queries.count_values(self.version, within or self.wish, grouping, size)
        values = []
        for (value, count), bar in zip(found.rows, draw_bars([row[1] for row in found.rows]), strict=True):
            condition = grouping.select(value)
            is_chosen = condition.values[0] in self.wish.find_values(grouping.field, condition.test)
            url = self.link(within if is_chosen and within else self._toggle_value(condition, is_chosen))
            told = {"text": grouping.field.show(value, grouping.part), "count": count, "is_chosen": is_chosen}
            values += [told | {"condition": condition, "url": url, "bar": bar}] if can_link(condition) else []
        is_years = grouping.part == YEAR or grouping.field.is_year
        more = self.link_filter(grouping.field) if found.is_cut else ""
        return {"name": str(grouping), "values": values, "more": more, "is_years": is_years}

    def _toggle_value(self, condition: Condition, is_chosen: bool) -> Wish:
        field, wish = condition.field, self.wish
        others = wish.release(field, set(Test) - {Test.CONTAINS})
        held = wish.find_values(field, Test.IS) if condition.test == Test.IS else ()
        values = tuple(one for one in held if one not in condition.values) + condition.values * (not is_chosen)
        return others.change(conditions=(*others.conditions, replace(condition, values=values))) if values else others

    def describe_filter(self, field: Field, typed: QueryDict) -> dict[str, Any]:
        """Return the form of one column's filter, with what was typed into it."""
        labels = {Test.CONTAINS: _("Contains"), Test.IN: _("In a year, month or day")}
        labels |= {Test.FROM: _("From"), Test.TO: _("Up to")}
        chosen = () if field.holds == Holds.DATE else self.wish.find_values(field, Test.IS)
        offered = []
        if field.holds not in (Holds.DATE, Holds.OTHER) and not field.is_amount:
            offered = self.count_facet(Grouping(field), CHOICES)["values"]
        choices = {one: {"text": field.say(one), "is_chosen": True} for one in chosen}
        choices |= {one["condition"].values[0]: one for one in offered if one["condition"].test == Test.IS}
        return {
            "field": field,
            "inputs": [
                {"name": name, "label": labels[test], "value": typed.get(name, "")}
                for test in TESTS[field.holds]
                if test in labels and (name := f"{field.key}.{test}")
            ],
            "choices": list(choices.items()),
            "is_cut": len(offered) >= CHOICES,
            "lacks": "".join(self.wish.find_values(field, Test.LACKS)),
            "hidden": self.wish.release(field).list_pairs(),
        }

    def describe_forms(self) -> dict[str, Any]:
        """Return the choices of the other forms, and the words of the address that each carries along."""
        wish, fields = self.wish.change(), self.fields
        groupings = [
            Grouping(one, part) for one in fields for part in (*PARTS, "")[0 if one.holds == Holds.DATE else 2 :]
        ]
        amounts = [one for one in fields if one.is_amount][:_MEASURED]
        measures = [Measuring(one, word) for one in amounts for word in MEASURES if word != DISTINCT]
        measures += [Measuring(one, DISTINCT) for one in fields[:_MEASURED]]
        first, second = (*wish.groups, None, None)[:2]
        return {
            "searched": " ".join(wish.words),
            "beside_search": wish.change(words=()).list_pairs(),
            "beside_filter": wish.list_pairs(),
            "beside_groups": wish.regroup().list_pairs(),
            "beside_columns": wish.change(columns=()).list_pairs(),
            "groupings": groupings,
            "levels": [(_("Group by"), first), (_("And then by"), second)],
            "measures": list(dict.fromkeys([*measures, *filter(None, [wish.measure])])),
        }


def can_link(condition: Condition) -> bool:
    """Tell whether an address can hold the value of a condition."""
    (text,) = condition.values
    return len(text) <= LONGEST // 4 and "\0" not in text and bool(text.strip())
