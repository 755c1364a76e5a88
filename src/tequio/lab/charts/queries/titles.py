"""The title of a chart, written from what was chosen. Anybody writes addresses: it has only words of the data."""

from __future__ import annotations

from dataclasses import replace
from textwrap import shorten

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from tequio.catalogue.explorer.queries import Condition, Field, Grouping, Measuring, Wish, make_fields
from tequio.catalogue.explorer.queries.saying import say_condition
from tequio.catalogue.explorer.vocab import Holds, Test
from tequio.catalogue.models import Version
from tequio.lab.charts.vocab import SUM
from tequio.lab.plots.queries.sentences import lower_initial
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import Answer, answer_asking
from tequio.tables.reading.cells import strip_parent

_LONGEST = 45  # letters of the name of a column that came from a child sheet


def lower_label[Choice: (Condition, Grouping, Measuring)](choice: Choice, *, is_whole: bool = False) -> Choice:
    """Return a choice whose column is called as within a sentence; unless `is_whole`, without its parent's name."""
    label = choice.field.label.replace("_", " ")
    if not is_whole and (own := strip_parent(label)) != label:
        label = shorten(own, _LONGEST, placeholder="…")
    return replace(choice, field=replace(choice.field, label=lower_initial(label)))


def find_fixed(wish: Wish) -> set[Field]:
    """Return the columns of which one value was chosen."""
    return {one.field for one in wish.conditions if one.test == Test.IS and len(one.values) == 1}


def adds_years(version: Version, wish: Wish) -> bool:
    """Tell whether a sum may take several years together: inhabitants would be counted once in each."""
    if not wish.measure or wish.measure.word != SUM:
        return False
    years = {one for one in make_fields(version.columns.all()) if one.is_year and (one.distinct or 0) > 1}
    return bool(years) and years.isdisjoint({*find_fixed(wish), *(one.field for one in wish.groups)})


def write_title(asking: Asking, answer: Answer) -> str:
    """Say what is counted, by what, and of which rows."""
    if (wish := answer.wish) is None:
        return answer.title
    title, joint = answer.title, " " + _("and") + " "
    if wish.groups:
        what = lower_label(wish.measure) if wish.measure else _("Number of rows")
        by = joint.join(str(lower_label(one)) for one in wish.groups)
        title = _("%(what)s by %(groups)s") % {"what": what, "groups": by}
    if adds_years(asking.version, wish):
        title = _("%(title)s (years added together)") % {"title": title}
    clauses = [_say_found(asking, one) for one in wish.conditions] + [_("some words appear")] * bool(wish.words)
    if clauses:
        title = _("%(title)s, where %(clauses)s") % {"title": title, "clauses": joint.join(clauses)}
    if answer.is_cut and wish.groups and wish.size > 1 and wish.ordering.startswith("-."):
        title = _("%(title)s: the top %(number)s") % {"title": title, "number": wish.size}
    return str(capfirst(title))


def _say_found(asking: Asking, condition: Condition) -> str:
    """Say a condition; of its texts, only those that the table has."""
    condition, field = lower_label(condition), condition.field
    if field.holds != Holds.TEXT or condition.test == Test.LACKS:
        return say_condition(condition)
    query = Wish(conditions=(condition,), groups=(Grouping(field),)).write_address("")[1:]
    found = {row[0] for row in answer_asking(replace(asking, wish=query)).rows}
    values = tuple(one for one in condition.values if one in found or (found and condition.test == Test.CONTAINS))
    if not values:
        return _("%(column)s is something that the table does not have") % {"column": condition.field}
    return say_condition(replace(condition, values=values))
