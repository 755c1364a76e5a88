"""The pages of all places at once: the cloth, and what is late."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any

from django.core.paginator import Page, Paginator
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.kit import clock
from tequio.kit.dictionary import Field
from tequio.people.queries import Request
from tequio.portal import delays, queries, states, tally
from tequio.portal.forms import LateSearch, PlaceSearch
from tequio.portal.queries import cloth, late
from tequio.web import large
from tequio.web.downloads import Record, answer_file, hand_over
from tequio.web.excel import put_mark
from tequio.web.page import page

LONG = 50  # a file of more commitments takes seconds or minutes


def home(request: Request) -> HttpResponse:
    """Show every place as a row of one cloth, the most delayed first; where there is only one, go to it."""
    at = clock.now()
    counted, is_behind = tally.read_sums(at)
    by_state, everywhere = cloth.sum_states(counted), cloth.add_up(counted)
    form = PlaceSearch(request.GET, states=by_state)
    state, name = form.asked.get("estado", ""), form.asked.get("lugar", "")
    found, sums = cloth.find_places(state=state, name=name), cloth.add_up(counted, state)
    if everywhere.places <= 1 and not form.asked and "page" not in request.GET and (slug := cloth.find_only_place()):
        return redirect("portal:place", slug)
    shown = _turn_to_page(request, found, cloth.ROWS, None if name else sums.places)
    bands = cloth.weave(shown, counted, at=at)
    return _show_tally(
        request,
        "portal/home.html",
        is_behind,
        sums=sums,
        today=cloth.find_day(counted),
        form=form if everywhere.places > cloth.ROWS or form.asked or form.errors else None,
        **_describe_map(by_state, state),
        shown=shown,
        bands=bands,
        mark=queries.mark_of_all([(one.place, None) for one in bands]) if bands else None,
    )


def _show_tally(request: Request, template: str, is_behind: bool, **context: Any) -> HttpResponse:
    """Show a page of the tally; one that lacks some facts says so, and nobody keeps it under their tag."""
    answer = page(request, template, is_behind=is_behind, **context)
    if is_behind:
        answer["Cache-Control"] = "private, no-store"
    return answer


def _describe_map(by_state: Mapping[str, cloth.Sums], state: str) -> dict[str, Any]:
    return {
        "state": state,
        "where": state and states.name_state(state),
        "tiles": states.draw_tiles(by_state, state),
        "by_state": [(f"/?estado={key}", states.name_state(key), one.in_words) for key, one in by_state.items()],
    }


@require_safe
def late_list(request: Request) -> HttpResponse:
    """Show the late commitments of all places."""
    at = clock.now()
    counted, is_behind = tally.read_sums(at)
    form = LateSearch(request.GET, states=cloth.sum_states(counted))
    summed = cloth.add_up(counted, form.asked.get("estado", "")).late
    is_summed = form.asked.keys() <= {"estado", "orden"}
    shown = _turn_to_page(request, late.find_late(counted, **form.asked), late.PER_PAGE, summed if is_summed else None)
    return _show_tally(
        request,
        "portal/late.html",
        is_behind,
        form=form,
        shown=shown,
        asked=form.query,
        rows=late.read_late(shown, at=at),
        today=cloth.find_day(counted),
        description=_(
            "Every overdue commitment: where, who is responsible, for how many days, and with what evidence."
        ),
    )


@require_safe
def late_file(request: Request, shape: str, of_steps: bool = False) -> HttpResponseBase:
    """Hand over all that the list of what is late shows; if it was asked wrongly, lead to the list, which says why."""
    at = clock.now()
    counted, is_behind = tally.read_sums(at)
    if is_behind:  # a file cannot say that it lacks something
        counted = tally.catch_up(at)
    form = LateSearch(request.GET, states=cloth.sum_states(counted))
    if form.errors:
        return redirect(f"{reverse('portal:late')}?{request.GET.urlencode()}")
    keys = list(late.find_late(counted, **form.asked))
    make = partial(_write_late, request, keys, form.query, shape=shape, of_steps=of_steps, at=at)
    title, back = _("Everything past its date"), reverse("portal:late") + form.query
    return large.answer_by_size(request, make, is_large=len(keys) > LONG, title=title, back_url=back, shelf="late")


def _write_late(
    request: Request, keys: Sequence[int], query: str, tell: large.Tell, *, shape: str, of_steps: bool, at: datetime
) -> HttpResponse:
    site = request.build_absolute_uri("/").rstrip("/")
    if shape == "xlsx":
        source = f"{site}{reverse('portal:late')}{query}"
        return answer_file(shape, "atrasados", delays.write_workbook(keys, site=site, source=source, at=at, tell=tell))
    if of_steps:
        return _hand_over_csv(
            "pasos-atrasados", delays.STEP_FIELDS, delays.describe_steps(keys, site=site, at=at, tell=tell)
        )
    return _hand_over_csv("atrasados", delays.FIELDS, delays.describe_commitments(keys, site=site, at=at, tell=tell))


def _hand_over_csv(name: str, fields: Sequence[Field], records: Iterable[Record]) -> HttpResponse:
    """Begin with the byte order mark: these files never were without it."""
    return put_mark(hand_over("csv", name, fields, records))


def _turn_to_page(request: Request, found: Any, size: int, count: int | None) -> Page[Any]:
    """Return the page that was asked for; where the tally knows how many there are, nothing is counted."""
    pages = Paginator(found, size)
    if count is not None:
        pages.count = count
    return pages.get_page(request.GET.get("page"))
