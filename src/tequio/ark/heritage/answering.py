"""Handing out what came in an ark, so that nothing of it runs here."""

from __future__ import annotations

from io import BytesIO

from django.http import FileResponse, HttpRequest, HttpResponseBase
from django.utils.safestring import SafeString

from tequio.ark.heritage import vocab
from tequio.ark.heritage.imports.pages import keep_sheets
from tequio.ark.heritage.models import Relic
from tequio.files import queries as files
from tequio.web.page import page

_OF_PAGES = (
    "default-src 'none'; style-src 'self'; font-src 'self'; img-src 'self' data:; form-action 'self'; "
    "base-uri 'none'; frame-ancestors 'none'"
)


def answer_relic(request: HttpRequest, relic: Relic) -> HttpResponseBase:
    """Show a page within this site's frame, without any script; hand a file over in a sandbox."""
    content = files.open(relic.blob) if relic.blob else BytesIO()
    answer: HttpResponseBase
    if relic.is_page:
        with content:
            middle = SafeString(content.read().decode())  # imports/pages.py cleaned it
        sheets = [f"tequio/{name}.css" for name in keep_sheets([*relic.sheets, "inherited"])]
        answer = page(request, "ark/heritage/relic.html", relic=relic, middle=middle, sheets=sheets)
    else:
        is_saved = relic.media_type not in vocab.PICTURES
        answer = FileResponse(content, as_attachment=is_saved, filename=relic.title, content_type=relic.media_type)
    answer["Content-Security-Policy"] = _OF_PAGES if relic.is_page else "sandbox; default-src 'none'"
    return answer
