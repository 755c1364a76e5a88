"""Bringing a layer from another's server, and the files of a map."""

from __future__ import annotations

from datetime import timedelta

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.text import slugify
from django.views.decorators.http import require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.kit.table import as_csv
from tequio.lab import policies
from tequio.lab.maps import actions, queries
from tequio.lab.maps.forms import ServerForm
from tequio.lab.maps.models import Map
from tequio.lab.maps.queries.layers import read_copied_cells, read_copy
from tequio.lab.maps.queries.readings import readings_of
from tequio.lab.maps.vocab import MOST_BYTES, MOST_PLACES, READINGS_AN_HOUR
from tequio.lab.queries import find_work, preview_proposal
from tequio.lab.vocab import LICENCE_NOTE, State
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import demo_notice, page
from tequio.web.rate import HOUR, is_spent
from tequio.web.views.forms import keep_for_later

_SERVER = "lab/maps/server.html"
_LIMITS = {"most_places": MOST_PLACES, "megabytes": MOST_BYTES // 1_000_000}
_PATIENCE = timedelta(minutes=10)


@login_required
def bring_layer(request: Request, public_id: str) -> HttpResponse:
    """Ask for an address; with `lectura`, say what came of it and what can follow."""
    work = preview_proposal(find_work(request, Map, public_id))
    require(policies.can_change_work(request.actor, work))
    reading = readings_of(work).filter(public_id=request.GET.get("lectura", "")).first()
    form = ServerForm(posted(request), work, reading)
    told = {"work": work, "reading": reading, "earlier": readings_of(work).defer("choices")[:8], **_LIMITS}
    if form.is_valid():
        if is_spent(request, "map-reading", most=READINGS_AN_HOUR, who=str(request.user.pk)):
            return keep_for_later(request, form, _SERVER, seconds=HOUR, **told)
        with form.showing_refusals():
            asked = actions.ask_reading(**form.arguments, actor=request.actor, at=now())
            return redirect(f"{request.path}?lectura={asked.public_id}")
    is_awaited = reading and reading.is_waiting and now() - reading.at < _PATIENCE
    answer = page(request, _SERVER, form=form, is_awaited=is_awaited, **told)
    if is_awaited:
        answer["Refresh"] = "3"
    return answer


@require_safe
def download_copy(request: Request, public_id: str, key: str, shape: str) -> HttpResponse:
    """Hand over the copy of a layer; that of a correction, only to those who write or review it."""
    work = _find_standing(request, public_id)
    is_shown = key in work.list_keys("reading")
    reading = get_object_or_404(readings_of(work).usable(), public_id=key)
    if bool(reading.extent) != (shape == "png") or not (is_shown or policies.is_writer(request.actor, work)):
        raise Http404
    sha256, names = str(reading.blob_id), [name for name, _type in reading.columns]
    body = as_csv(names, read_copied_cells(sha256)) if shape == "csv" else read_copy(sha256)
    return answer_file(shape, slugify(reading.title) or key, body, is_open=is_shown and work.stands)


@require_safe
def download_drawing(request: Request, public_id: str) -> HttpResponse:
    """Hand over a map as an SVG, with its legend and its sources."""
    work = _find_standing(request, public_id)
    (drawn,) = queries.draw_maps([work])
    notes = [*drawn.sources, request.build_absolute_uri(work.get_absolute_url()), demo_notice()]
    notes += [str(LICENCE_NOTE)] * work.stands
    if not (svg := drawn.write_svg(work.title, notes)):
        raise Http404
    return answer_file("svg", slugify(work.title) or public_id, svg, is_open=work.stands)


def _find_standing(request: Request, public_id: str) -> Map:
    work: Map = find_work(request, Map, public_id)
    if work.state == State.WITHDRAWN:
        raise Http404
    return work
