"""For whoever works with the data: the page that says what there is, and all of it in one download."""

from __future__ import annotations

from hashlib import sha256

from django.conf import settings
from django.http import FileResponse, HttpRequest, HttpResponse, HttpResponseBase
from django.views.decorators.http import require_safe

from tequio.kit import clock
from tequio.kit.build import identify_build
from tequio.kit.dataset import every_table
from tequio.portal.dataset import open_download
from tequio.portal.queries.told import list_zones, of_all
from tequio.web.page import page

AGAIN = "60"  # seconds after which to ask for a download that is being written


@require_safe
def data(request: HttpRequest) -> HttpResponse:
    """Say what can be taken from here, and how."""
    return page(request, "portal/data.html", tables=every_table())


@require_safe
def everything(request: HttpRequest) -> HttpResponseBase:
    """Hand over everything public, the same for whoever asks."""
    at, days = clock.now(), [clock.today(zone).isoformat() for zone in list_zones()]
    tag = sha256(f"{identify_build()} {of_all(request, {}).mark()} {days}".encode()).hexdigest()
    file = open_download(tag, site=settings.BASE_URL, at=at)
    if file is None:
        return ask_for_patience(request)
    headers = {"Access-Control-Allow-Origin": "*"}
    return FileResponse(file, as_attachment=True, filename=f"datos-{min(days)}.zip", headers=headers)


def ask_for_patience(request: HttpRequest) -> HttpResponse:
    """Say that a download cannot be had yet, and when to ask again."""
    answer = page(request, "portal/data.html", status=503, tables=every_table(), is_busy=True)
    answer["Retry-After"] = AGAIN
    return answer
