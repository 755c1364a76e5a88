"""Showing the demo's plans while another process builds the rest (decision 0050).

Visitors read a copy of the database: they neither wait for the builder's transaction nor change what it builds on.
"""

from __future__ import annotations

import multiprocessing
import shutil
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db import connection
from django.http import HttpResponse
from django.utils.translation import gettext as _

from tequio.config.ops import serving
from tequio.config.ops.progress import Progress
from tequio.web.page import page

_percent = multiprocessing.RawValue("i", 0)  # shared with what is forked


def serve_preview(site: serving.Site, build: Callable[[], object], *, ready: Callable[[], None]) -> int | None:
    """Serve what there is until `build` ends; return its exit code, or None after Ctrl-C or SIGTERM."""
    copy = Path(settings.HOME) / "preview" / "tequio.sqlite3"
    shutil.rmtree(copy.parent, ignore_errors=True)
    copy.parent.mkdir()
    try:
        with connection.cursor() as cursor:
            cursor.execute("VACUUM INTO %s", [str(copy)])
        return serving.serve_during(site, build, prepare_web=partial(_read_copy, copy), ready=ready)
    finally:
        shutil.rmtree(copy.parent, ignore_errors=True)


def share_progress(shown: Progress) -> Progress:
    """Return a progress that the pages show too."""

    def tell(what: str, done: int = 0, total: int = 0, /) -> None:
        _percent.value = 99 * done // max(total, 1)
        shown(what, done, total)

    return tell


def _read_copy(copy: Path) -> None:
    connection.settings_dict["NAME"] = str(copy)
    settings.MIDDLEWARE = [*settings.MIDDLEWARE, f"{__name__}.PreviewMiddleware"]


class PreviewMiddleware:
    """Give each page its line of progress, keep it out of caches, and refuse forms: the copy is thrown away."""

    def __init__(self, get_response: Callable[[Any], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: Any) -> HttpResponse:
        says = _("You can read the plans already. Their progress and all else is being built: %(percent)d %%.")
        request.demo_progress = says % {"percent": _percent.value} + " " + _("Reload to see how far it is.")
        response = self.get_response(request)
        response["Cache-Control"] = "private, no-store"
        return response

    def process_view(self, request: Any, *view: Any) -> HttpResponse | None:
        """Answer what would change something. The language is kept in a cookie."""
        if request.method in ("GET", "HEAD", "OPTIONS") or request.resolver_match.view_name == "web:language":
            return None
        reason = _("The demo is still being built. Try again in a minute or two.")
        return page(request, "403.html", status=403, reason=reason)
