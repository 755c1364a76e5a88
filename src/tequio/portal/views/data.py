"""For whoever works with the data: the page that says what there is, and all of it in one download."""

from __future__ import annotations

from functools import partial

from django.conf import settings
from django.http import FileResponse, HttpRequest, HttpResponse, HttpResponseBase
from django.views.decorators.http import require_safe

from tequio.kit import clock
from tequio.kit.dataset import every_table
from tequio.portal import dataset
from tequio.web import large
from tequio.web.page import page

AGAIN = "60"  # seconds after which to ask for a download that is being written


@require_safe
def data(request: HttpRequest) -> HttpResponse:
    """Say what can be taken from here, and how."""
    return page(request, "portal/data.html", tables=every_table())


@require_safe
def everything(request: HttpRequest) -> HttpResponseBase:
    """Hand over everything public, the same for whoever asks."""
    (tag, days), site, at = dataset.describe_state(), settings.BASE_URL, clock.now()
    headers = {"Access-Control-Allow-Origin": "*", "Cache-Control": "no-store"}
    send = partial(FileResponse, as_attachment=True, filename=f"datos-{min(days)}.zip", headers=headers)
    if not request.GET and (file := dataset.open_current(tag, site=site)):
        return send(file)
    is_large = dataset.is_large()
    if is_large and not large.is_browser(request):
        file = dataset.open_download(tag, site=site, at=at)
        return send(file) if file else ask_for_patience(request)
    return large.answer_download(
        request, dataset.describe_download("" if is_large else tag, site=site, at=at, send=send)
    )


def ask_for_patience(request: HttpRequest) -> HttpResponse:
    """Say that a download cannot be had yet, and when to ask again."""
    answer = page(request, "portal/data.html", status=503, tables=every_table(), is_busy=True, is_passing=True)
    answer["Retry-After"] = AGAIN
    return answer
