"""The page on which a table is explored. It needs no script: every step is a link, or a form that makes one."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from django.conf import settings
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.catalogue.explorer import exports, queries, vocab
from tequio.catalogue.explorer.answering import explain_refusal
from tequio.catalogue.explorer.chart import draw_bars, draw_time
from tequio.catalogue.explorer.fields import Field, make_fields
from tequio.catalogue.explorer.queries import saying
from tequio.catalogue.explorer.queries.reading import WishReader
from tequio.catalogue.explorer.views.controls import Controls, can_link
from tequio.catalogue.explorer.views.rows import link_row
from tequio.catalogue.explorer.vocab import BY_COUNT, BY_MEASURE, Holds, Test
from tequio.catalogue.explorer.wish import Condition, Wish
from tequio.catalogue.queries.copies import ask_version
from tequio.catalogue.views.asked import find_rows
from tequio.kit.figures import find_share
from tequio.kit.part import keep_used
from tequio.kit.route import address_of
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.tables.query.question import MOST_ROWS
from tequio.tables.query.refused import Refused
from tequio.tables.query.serving import Result
from tequio.web.page import page


class Row(list[tuple[str, str, str]]):
    """The cells of a row, with the address of its own page."""

    def __init__(self, cells: Iterable[tuple[str, str, str]], url: str, is_total: bool = False) -> None:
        super().__init__(cells)
        self.url, self.is_total = url, is_total


@require_safe
def explore_table(request: Request, public_id: str, number: str) -> HttpResponse:
    """Show what an address asks of a version."""
    version = find_rows(request, public_id, number)
    read = WishReader(make_fields(version.columns.all()), request.GET.lists())
    if not read.problems and any("" in values for _name, values in request.GET.lists()):  # a form sends all its fields
        editing = [(vocab.EDIT, read.editing.key)] if read.editing else []
        return redirect(read.wish.write_address(request.path, *editing))
    controls, status = Controls(version, read.fields, read.wish, request.path), 400 if read.problems else 200
    try:
        shown = _show_answer(controls)
        shown["filter"] = read.editing and controls.describe_filter(read.editing, request.GET)
    except Refused as refused:
        status, sentence = explain_refusal(refused)
        shown = {"is_refused": True}
        read.problems.append(sentence)
    shown |= {"dataset": version.dataset, "version": version, "mark": record.about(version.dataset.urn)}
    return page(
        request,
        "catalogue/explorer/table.html",
        status=status,
        problems=read.problems,
        **shown,
        **_offer_ways(controls),
    )


def _offer_ways(controls: Controls) -> dict[str, Any]:
    wish = controls.wish
    return {
        "wish": wish,
        "fields": controls.fields,
        "chips": controls.list_chips(),
        "views": controls.list_views(),
        "steps": keep_used(one for some in queries.next_steps.ask(controls.version, wish) for one in some),
        "rows_url": controls.link(wish.regroup()),
        "totals_url": controls.link_totals(),
        "first_url": controls.link(wish.change()),
        "link": settings.BASE_URL + controls.link(wish),
        "json_url": controls.spell_omission().write_address(
            address_of("catalogue:answer", *map(str, controls.version.address))
        ),
        **controls.describe_forms(),
    }


def _show_answer(controls: Controls) -> dict[str, Any]:
    version, wish = controls.version, controls.wish
    found = queries.count_rows(version, wish)
    sentence, facets = saying.say_answer(wish, found, version.rows), controls.list_facets()
    years = facets.pop(0) if facets and facets[0]["is_years"] else None
    shown = _show_groups(controls, found) if wish.is_grouped else _show_rows(controls)
    shown["only_totals_url"] = "" if found else _link_only_totals(controls)
    size = (0, 1) if wish.is_grouped else (found, len(wish.columns or controls.fields))
    whole = wish.change(size=0)
    files = [
        (name, whole.write_address(address_of("catalogue:take_answer", *map(str, version.address), ending)))
        for ending, name in (("xlsx", "Excel"), ("csv", "CSV"), ("json", "JSON"))
        if size[0] <= exports.count_most_rows(ending, size[1])
    ]
    shown |= {"sentence": sentence, "description": f"{version.dataset}. {sentence} {shown.get('leaders', '')}"}
    most = exports.count_most_rows("xlsx" if files else "csv", size[1])
    return shown | {"found": found, "years": years, "facets": facets, "files": files, "most_rows": most}


def _link_only_totals(controls: Controls) -> str:
    """Return the address of the same figures of the totals that were left out, if the conditions let any through."""
    wish = controls.wish
    if not (wish.mark and wish.omits_totals):
        return ""
    totals = wish.narrow(Condition(wish.mark, Test.IS, (vocab.YES,)))
    return controls.link(totals) if queries.count_rows(controls.version, totals) else ""


def _show_rows(controls: Controls) -> dict[str, Any]:
    wish = controls.wish
    fields = wish.columns or tuple(controls.fields[: vocab.MOST_SHOWN])
    size = min(wish.size or vocab.PAGE, max(1, vocab.MOST_CELLS_SHOWN // len(fields)))
    # Where all are shown it asks as a program does, and the two share their marks of pages.
    is_all = len(fields) == len(controls.fields) and not wish.columns
    asked = tuple(dict.fromkeys([*fields, *filter(None, [wish.mark])]))
    answer = ask_version(controls.version, replace(wish, columns=() if is_all else asked, size=size).make_question())
    return {
        "shown": fields,
        "is_partly_shown": not (wish.columns or is_all),
        "headings": [_make_heading(controls, one.label, one.key, one.is_amount, one.unit) for one in fields],
        "rows": _list_rows(controls, fields, answer, asked.index(wish.mark) if wish.mark else None),
        "previous_url": answer.before and controls.link(wish.change(before=answer.before)),
        "next_url": answer.after and controls.link(wish.change(after=answer.after)),
    }


def _list_rows(controls: Controls, fields: Sequence[Field], answer: Result, mark: int | None) -> list[Row]:
    """Return the rows of a page; `mark` is the place of the column that tells totals."""
    marked = [mark is not None and bool(row[mark]) for row in answer.rows]
    return [
        Row(map(_show_cell, fields, row, strict=False), link_row(controls.version, number), is_total)
        for row, number, is_total in zip(answer.rows, answer.numbers, marked, strict=True)
    ]


def _show_cell(field: Field, value: Any) -> tuple[str, str, str]:
    return ("", "", "") if value is None else saying.fold_cell(field, field.show(value))


def _make_heading(controls: Controls, text: str, key: str, is_figure: bool, unit: str = "") -> dict[str, Any]:
    """Return a heading whose click sorts by its column: figures from the greatest, and then the other way."""
    wish = controls.wish
    sorting = {key: "ascending", f"-{key}": "descending"}.get(wish.ordering, "")
    goes_down = sorting == "ascending" or (is_figure and not sorting)
    url = controls.link(wish.change(order="-" * goes_down + key))
    return {"text": text, "unit": unit, "url": url, "sorting": sorting, "is_figure": is_figure}


def _show_groups(controls: Controls, found: int) -> dict[str, Any]:
    wish = controls.wish
    answer = ask_version(controls.version, wish.make_question())
    groups = [
        {
            "names": [Truncator(one).chars(saying.LONG) for one in saying.name_group(wish, row)],
            "url": _link_group(controls, row),
            "count": (count := row[len(wish.groups)]),
            "share": find_share(count, found),
            "figure": saying.show_figure(wish, row),
            "bar": bar,
        }
        for row, bar in zip(answer.rows, draw_bars([row[-1] for row in answer.rows]), strict=True)
    ]
    points = [(row[0], row[-1], saying.show_figure(wish, row)) for row in answer.rows]
    return {
        "headings": _head_groups(controls),
        "groups": groups,
        "leaders": saying.say_leaders(wish, answer.rows) if wish.groups else "",
        "chart": draw_time(wish.groups[0], points) if len(wish.groups) == 1 and not answer.is_cut else None,
        "is_cut": answer.is_cut,
        "more_url": controls.link(wish.change(size=MOST_ROWS)) if wish.make_question().size < MOST_ROWS else "",
        "what": wish.measure or _("Number of rows"),
    }


def _head_groups(controls: Controls) -> list[dict[str, Any]]:
    wish = controls.wish
    keys = [*(one.key for one in wish.groups), BY_COUNT, BY_MEASURE]
    unit = wish.measure.field.unit if wish.measure and wish.measure.word != vocab.DISTINCT else ""
    return [
        _make_heading(controls, text, key, key in (BY_COUNT, BY_MEASURE), unit * (key == BY_MEASURE))
        for text, key in zip(wish.list_headings(), keys, strict=False)
    ]


def _link_group(controls: Controls, row: tuple[Any, ...]) -> str:
    """Return the address of the rows of one group."""
    wish: Wish = controls.wish.regroup()
    conditions = [one.select(value) for one, value in zip(controls.wish.groups, row, strict=False)]
    for one in conditions:
        held = "".join(wish.find_values(one.field, Test.IN))
        wish = wish if held.startswith(one.values[0]) else wish.narrow(one)  # a month that was chosen stays
    return controls.link(wish) if all(can_link(one) and one.field.holds != Holds.OTHER for one in conditions) else ""
