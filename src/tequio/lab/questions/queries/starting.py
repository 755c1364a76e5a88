"""What helps to begin in SQL: the columns as they are written, examples over them, and what was clicked so far."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.catalogue.explorer.queries import Grouping, Measuring, Wish, choose_facets, find_total_mark, make_fields
from tequio.catalogue.explorer.vocab import MONTH, SIZE, Holds
from tequio.catalogue.models import Column, Version
from tequio.kit.route import address_of
from tequio.lab.questions.models import Asking, SavedQuestion
from tequio.lab.questions.vocab import VERSION
from tequio.tables.query.spelling import spell_name, spell_question
from tequio.web.ways import Link

FIRST_ROWS = Wish(size=10)


def list_columns(columns: Sequence[Column]) -> list[tuple[str, str, Column]]:
    """Return each column as SQL names it, and what it holds."""
    holds = {
        Holds.TEXT: pgettext("column", "text"),
        Holds.NUMBER: pgettext("column", "number"),
        Holds.DATE: pgettext("column", "date"),
        Holds.TRUTH: pgettext("column", "true or false"),
    }
    pairs = zip(columns, make_fields(columns), strict=True)
    return [(spell_name(one.name), holds.get(field.holds, ""), one) for one, field in pairs]


def spell_wish(wish: Wish, columns: Sequence[Column]) -> str:
    """Write what was clicked as SQL that gives the same answer."""
    wish = replace(wish, mark=find_total_mark(make_fields(columns)))
    question, types = replace(wish.make_question(), size=wish.size), {one.name: one.type for one in columns}
    taken = {one.lower() for one in types}

    def name(*words: str) -> str:
        return name(*words, "") if "_".join(words).lower() in taken else "_".join(words)

    names = [name(one.part, one.field.name) if one.part else one.field.name for one in wish.groups]
    if wish.measure and not any(one.is_measure and one.column == "count" for one in question.sort):
        question = replace(question, measures=question.measures[1:])
    elif wish.is_grouped:
        names.append(name(SIZE))
    if wish.measure:
        names.append(name(wish.measure.word, wish.measure.field.name))
    return spell_question(question, types, names)


def name_figures(wish: Wish) -> str:
    """Call what a grouped wish computes: “Sum of costo by municipio”."""
    told = {
        "what": str(wish.measure or _("Number of rows")),
        "groups": (" " + _("and") + " ").join(map(str, wish.groups)),
    }
    return (_("%(what)s by %(groups)s") % told if wish.groups else told["what"]).replace("_", " ")


def list_examples(version: Version, columns: Sequence[Column]) -> list[Link]:
    """Return questions that suit the columns of a version."""
    fields = make_fields(columns)
    groups = [one for one in choose_facets(fields) if not one.part][:2]
    groups += [Grouping(one, MONTH) for one in fields if one.holds == Holds.DATE][:1]
    wishes = {_("The first ten rows"): FIRST_ROWS}
    grouped = [Wish(groups=(one,)) for one in groups]
    if amount := next((one for one in fields if one.is_amount), None):
        grouped.append(Wish(groups=tuple(groups[:1]), measure=Measuring(amount, "promedio")))
        greatest = FIRST_ROWS.change(order=f"-{amount.key}", sorted_by=amount)
        wishes[_("The ten greatest values of %(column)s") % {"column": amount}] = greatest
    wishes |= {name_figures(one): one for one in grouped}
    return [
        Link(text, Asking(version, sql=spell_wish(one, columns)).get_absolute_url()) for text, one in wishes.items()
    ]


def lead_to_chart(asking: Asking) -> Link:
    """Return the way to draw an answer."""
    return Link(_("Make a chart"), asking.address("lab:make_chart"))


def list_steps(asking: Asking) -> list[Link]:
    """Return what can be done next with a question."""
    version = asking.version
    saving = address_of("lab:draft_work", version.dataset.jurisdiction.slug, SavedQuestion.NOUN)
    steps = [
        lead_to_chart(asking),
        Link(_("Save this question"), f"{saving}?{VERSION}={version.public_id}&{asking.query}".removesuffix("&")),
    ]
    return steps if asking.sql else [*steps, Link(_("Continue in SQL"), asking.address("lab:ask"))]
