"""The page of a place's ark, and its zip."""

from __future__ import annotations

from functools import partial

from django.http import Http404, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_http_methods, require_safe

from tequio.ark import actions, policies
from tequio.ark.queries.offered import Offer, find_offer, name_ark
from tequio.ark.vocab import Stage
from tequio.catalogue.views.sending import send_file
from tequio.files import queries as files
from tequio.kit.clock import now
from tequio.people.queries import Request
from tequio.web.page import page


@require_http_methods(["GET", "HEAD", "POST"])
def show_ark(request: Request) -> HttpResponse:
    """Say what an ark is and how this place's stands; take the wish for one, or for its end."""
    place, actor = request.jurisdiction, request.actor
    if request.method == "POST":
        if named := request.POST.get("retire", "").replace("\0", "-"):
            ark = get_object_or_404(place.arks, public_id=named)
            actions.end_ark(ark=ark, stage=Stage.RETIRED, actor=actor, at=now())
        else:
            actions.ask_for_ark(place=place, actor=actor, at=now())
        return redirect(request.path)
    return _tell_offer(request, find_offer(place, now()))


def _tell_offer(request: Request, offer: Offer, status: int = 200) -> HttpResponse:
    place, actor = request.jurisdiction, request.actor
    may_ask, may_keep = policies.can_ask_for_ark(actor, place, offer), policies.can_keep_arks(actor, place)
    return page(request, "ark/ark.html", status=status, offer=offer, may_ask=may_ask, may_keep=may_keep)


@require_safe
def download_ark(request: Request) -> HttpResponseBase:
    """Hand over the zip, or a range of it; while none is offered, the page that says why."""
    offer = find_offer(request.jurisdiction, now())
    if offer.ready is None or (blob := offer.ready.blob) is None:
        return _tell_offer(request, offer, status=404)
    if not files.holds(blob):
        raise Http404
    name, opened = f"{name_ark(request.jurisdiction, offer.ready.at)}.zip", partial(files.open, blob)
    return send_file(request, opened, name=name, media_type=blob.media_type, size=blob.size, tag=blob.sha256)
