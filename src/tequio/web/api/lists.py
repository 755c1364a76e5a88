"""How `/api/v1` answers with a public list, and with each of its rows: what its columns say (web/lists.py)."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.utils import translation
from ninja import Field, P, PathEx, Query, Router
from pydantic import create_model

from tequio.kit.slot import Slot
from tequio.web.api import (
    ID,
    Listed,
    OfPlace,
    Paging,
    Thing,
    filter_rows,
    newest_by_subject,
    page_by_id,
    thing_fields,
)
from tequio.web.lists import API, Address, Column, PublicList

# Filled by the record: the newest entry about each of some subjects.
newest_entries: Slot[[Iterable[str]], Mapping[str, Any]] = Slot("web.api.newest_entries")


class Placed(Thing):
    """A thing of a place."""

    jurisdiction: str = Field(description="Its place (urn)")


def add_list(router: Router, listing: PublicList, *columns: str, asks: type[Paging] = OfPlace, **fields: str) -> None:
    """Answer programs with a public list, and with each of its rows.

    The value of some columns narrows it, and so do the words of `asks`: `fields` is the way from a row to what each of
    these names.
    """
    ways = (fields or {"jurisdiction": f"{listing.place}__public_id"}) | {name: name for name in columns}
    answer = _schema_of(listing)

    def many(request: HttpRequest, response: HttpResponse, asked: Any) -> Any:
        found = filter_rows(listing.rows_for_programs(), asked, **ways)
        return page_by_id(request, response, found, asked, lambda rows: _as_things(request, listing, answer, rows))

    many.__annotations__ |= {"asked": Query[_question_of(listing, asks, columns)]}  # type: ignore[misc]
    told: dict[str, Any]
    with translation.override("en"):
        told = {"summary": str(listing.title), "description": str(listing.lede), "url_name": listing.rows_name}
    router.get(f"/{listing.rows_name}", response=Listed[answer], **told)(many)  # type: ignore[valid-type]
    _add_row(router, listing, answer)


def extend_list(listing: PublicList, ahead: Callable[[], list[Any]], *columns: tuple[Any, ...]) -> PublicList:
    """Tell programs more of each row than its list does, so that the monitor can compare what other pages show.

    Each column is its name, heading, type and value; `ahead` names what is prefetched for them.
    """
    more = [replace(Column(*one), where=API) for one in columns]
    told = replace(listing.programs, rows=lambda: listing.rows_for_programs().prefetch_related(*ahead()))
    return replace(listing, columns=(*listing.columns, *more), programs=told)


def _add_row(router: Router, listing: PublicList, answer: type[Placed]) -> None:
    def single(request: HttpRequest, id: str) -> Any:
        return _as_things(request, listing, answer, [listing.row_of(id)])[0]

    single.__annotations__ |= {"id": PathEx[str, P(pattern=ID)]}
    one = listing.programs.one
    told: dict[str, Any] = {"summary": f"One {one}", "description": f"Give one {one}.", "url_name": one}
    router.get(f"/{listing.rows_name}/{{id}}", response=answer, **told)(single)


def _question_of(listing: PublicList, asks: type[Paging], columns: Sequence[str]) -> type[Paging]:
    types = {one.name: one.type for one in listing.columns_for(API)}
    fields = {name: (types[name] | None, Field(None, description=f"Only if `{name}` is this")) for name in columns}
    if not fields:
        return asks
    made: Any = create_model(listing.rows_name.capitalize(), __base__=asks, **fields)  # type: ignore[call-overload]
    return made  # type: ignore[no-any-return]


def _schema_of(listing: PublicList) -> type[Placed]:
    told = listing.programs
    with translation.override("en"):
        fields = {
            one.name: (one.type, Field(description=str(one.meaning or one.heading))) for one in listing.columns_for(API)
        }
    made: Any = create_model(f"{told.one.capitalize()}Out", __base__=Placed, __doc__=told.meaning, **fields)  # type: ignore[call-overload]
    return made  # type: ignore[no-any-return]


def _as_things(request: HttpRequest, listing: PublicList, answer: type[Placed], rows: Sequence[Any]) -> list[Placed]:
    told = listing.programs
    chains = {row.pk: told.chain(row) if told.chain else row.urn for row in rows}
    entries = newest_by_subject(
        request, {urn: one for found in newest_entries.ask(chains.values()) for urn, one in found.items()}
    )
    return [
        answer(
            **thing_fields(request, row, entries, chain=chains[row.pk], path=told.page(row) if told.page else ""),
            jurisdiction=listing.place_of(row).urn,
            **{one.name: _read_for_programs(request, one, row) for one in listing.columns_for(API)},
        )
        for row in rows
    ]


def _read_for_programs(request: HttpRequest, column: Column, row: Any) -> Any:
    """Read a value; an address is given whole."""
    value = column.read_value(row)
    return request.build_absolute_uri(value) if value and column.type is Address else value
