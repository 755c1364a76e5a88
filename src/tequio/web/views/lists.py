"""The page and the files of every public list."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from types import MappingProxyType
from typing import Any

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import URLPattern, path
from django.utils.html import format_html
from django.views.decorators.http import require_safe

from tequio.kit.held import find_held
from tequio.web import large
from tequio.web.downloads import hand_over
from tequio.web.excel import workbook_address
from tequio.web.lists import API, FILES, PAGE, SHAPES, Column, ListSearch, PublicList, describe_columns
from tequio.web.navigation import list_buttons
from tequio.web.page import page
from tequio.web.ways import Link, links_of

PER_PAGE = 50
MOST_AT_ONCE = 1_000  # rows of a file that is made within the request of a browser
PUBLIC = "public"  # in the address of a file: without what only its keepers see
Titled = tuple[str, Column]
NOTHING: Mapping[str, Any] = MappingProxyType({})


def addresses_of(listing: PublicList) -> list[URLPattern]:
    """Return the addresses of a list: its page, and each of its files."""
    route, told = f"<slug:jurisdiction>/{listing.route}", {"listing": listing}
    files = [
        path(f"{route}.{shape}", download_list, told | {"form": shape}, name=f"{listing.name}_{shape}")
        for shape in SHAPES
    ]
    return [path(f"{route}/", show_list, told, name=listing.name), *files]


@require_safe
def show_list(
    request: HttpRequest,
    listing: PublicList,
    template: str = "web/list.html",
    within: Mapping[str, Any] = NOTHING,
    **more: Any,
) -> HttpResponse:
    """Show a list as this reader may see it; a list `within` a thing stands on the page of that."""
    place, is_internal = _request_place(request), listing.shows_internal(request, PAGE)
    search = ListSearch(listing, request.GET, is_internal=is_internal)
    found = listing.find(place, is_internal=is_internal, **within, **search.criteria)
    page_obj = Paginator(found, PER_PAGE).get_page(request.GET.get("page"))
    if listing.prepares:
        listing.prepares(page_obj)
    columns = [(str(one.heading), one) for one in listing.columns_for(PAGE, is_internal=is_internal)]
    marked = () if is_internal else list_marked(listing)
    told: dict[str, Any] = {
        "listing": listing,
        "search": search,
        "headings": [heading for heading, _column in columns],
        "lines": [_describe_row(request, listing, columns, one, marked) for one in page_obj],
        "page_obj": page_obj,
        "is_internal": is_internal,
    }
    return page(request, template, **told, **_frame_context(request, listing), **within, **more)


def _frame_context(request: HttpRequest, listing: PublicList) -> dict[str, Any]:
    """Return what stands around the rows: the ways from here, the same rows as files, and the figures of the place."""
    has_internal_files = listing.shows_internal(request, FILES)
    return {
        "files": _file_links(request, listing, **({PUBLIC: "1"} if has_internal_files else {})),
        "internal_files": _file_links(request, listing) if has_internal_files else (),
        "figures": listing.figures(_request_place(request)) if listing.figures else (),
        "above": links_of(listing.above, request),
        "beside": links_of(listing.beside, request),
        "buttons": links_of([*list_buttons(listing.route), *listing.buttons], request),
    }


def _file_links(request: HttpRequest, listing: PublicList, **more: str) -> list[Link]:
    """Return the ways to the files of the rows that the page finds."""
    asked = request.GET.copy()
    asked.pop("page", None)
    asked.update(more)
    here, query = request.path.rstrip("/"), f"?{asked.urlencode()}" if asked else ""
    files = [Link(one.upper(), f"{here}.{one}{query}") for one in ("csv", "json")]
    has_columns = listing.columns_for(FILES, is_internal=PUBLIC not in more)
    return [Link("Excel", workbook_address(files[0].url)), *files] if has_columns else []


def list_marked(listing: PublicList) -> list[Column]:
    """Return the columns of a page that tell the monitor what they say: those that a fact holds as they are.

    The interface may have a column of its own under the same name: a urn, where the page has the words for it.
    """
    held = find_held(listing.rows_name).plain if listing.programs.one else ()
    twins = {one.name: one for one in listing.columns_for(API) if one.name in held}
    alike = (one for one in listing.columns_for(PAGE) if one.name in twins and one.type == twins[one.name].type)
    return [one for one in alike if one is twins[one.name] or one.type is not str]


def _describe_row(
    request: HttpRequest, listing: PublicList, columns: Sequence[Titled], row: Any, marked: Sequence[Column]
) -> dict[str, Any]:
    verbs, cells = links_of(listing.verbs, request, row), []
    for heading, one in columns:
        shown = one.show_value(row)
        mark = _mark_cell(row, one, None if verbs else shown) if one in marked else ""
        cells.append((heading, _split_cell(shown), mark))
    (_heading, title, mark), url = cells.pop(0), listing.url(row) if listing.url else ""
    return {"title": title, "mark": mark, "url": url, "cells": cells, "verbs": verbs}


def _mark_cell(row: Any, column: Column, shown: Any) -> str:
    """Return the attributes of a cell (replay/pages.py). Where its words are its value, the monitor reads those."""
    value = column.read_value(row)
    if isinstance(value, list | tuple | dict):
        return ""
    mark = format_html(' data-urn="{}" data-says="{}"', row.urn, column.name)
    if isinstance(value, str) and value == shown and value.isprintable() and value:
        return mark
    said = "" if value is None else value.isoformat() if isinstance(value, date) else str(value)
    return format_html('{} data-value="{}"', mark, said)


def _split_cell(cell: Any) -> list[Any]:
    """Return what stands in a cell, line by line."""
    return [one for one in (cell if isinstance(cell, list | tuple) else [cell]) if one not in (None, "")]


@require_safe
def download_list(
    request: HttpRequest, listing: PublicList, form: str, within: Mapping[str, Any] = NOTHING
) -> HttpResponseBase:
    """Hand over the rows that the page finds, as a file; whoever keeps the list may ask for what is public of them."""
    is_internal = PUBLIC not in request.GET and listing.shows_internal(request, FILES)
    search = ListSearch(listing, request.GET, is_internal=is_internal)
    back = f"{request.path.removesuffix(f'.{form}')}/"
    if search.errors:  # the page says what is wrong
        return redirect(f"{back}?{request.GET.urlencode()}")
    rows = listing.find(place := _request_place(request), is_internal=is_internal, **within, **search.criteria)
    columns = listing.columns_for(FILES, is_internal=is_internal)
    name = f"{place.slug}-{listing.route}"

    def make(tell: large.Tell) -> HttpResponse:
        return hand_over_rows(
            form, name, columns, large.count_off(rows, tell), layout=listing.layout, is_open=not is_internal
        )

    is_large = large.is_browser(request) and len(rows) > MOST_AT_ONCE
    return large.answer_by_size(
        request, make, is_large=is_large, title=listing.title, back_url=back, version=is_internal
    )


def hand_over_rows(form: str, name: str, columns: Sequence[Column], rows: Iterable[Any], **how: Any) -> HttpResponse:
    """Answer with some columns of rows as a file."""
    records = [{one.name: one.read_value(row) for one in columns} for row in rows]
    fields = describe_columns(columns)
    if form == "xlsx":  # programs read this one by the names of its columns
        fields = [replace(one, heading=None) for one in fields]
    return hand_over(form, name, fields, records, **how)


def _request_place(request: Any) -> Any:
    return request.jurisdiction
