"""Pages that belong to nobody: errors, statements, the gallery."""

from __future__ import annotations

import errno
import sys
from datetime import timedelta

from django.conf import settings
from django.core.exceptions import RequestDataTooBig, TooManyFieldsSent, TooManyFilesSent
from django.db import InterfaceError, OperationalError
from django.http import HttpRequest, HttpResponse
from django.http.multipartparser import MultiPartParserError
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.templatetags.static import static
from django.urls import reverse
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.translation import gettext as _
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST, require_safe
from django.views.i18n import set_language

from tequio.kit import clock
from tequio.kit.personal import list_personal_data
from tequio.web.accent import write_sheet
from tequio.web.forms import list_typed
from tequio.web.page import closed_to_crawlers, page
from tequio.web.problems import answer_problem, wants_problem
from tequio.web.register import describe_kinds, place_notices
from tequio.web.views import samples

WORKER = settings.PACKAGE / "web" / "css" / "worker.js"


def forbidden(request: HttpRequest, exception: Exception | None = None) -> HttpResponse:
    """Say that this is not allowed, and what to do."""
    return page(request, "403.html", status=403, reason="")


def csrf_failure(request: HttpRequest, reason: str = "") -> HttpResponse:
    """Say that the form got too old to be trusted."""
    return page(request, "403.html", status=403, reason="", is_stale_form=True)


def not_found(request: HttpRequest, exception: Exception | None = None) -> HttpResponse:
    """Say that there is nothing here."""
    if wants_problem(request):
        return answer_problem(404, _("There is nothing public here"))
    return page(request, "404.html", status=404)


def bad_request(request: HttpRequest, exception: Exception) -> HttpResponse:
    """Say that what was sent is too much or damaged. Other bad requests are nobody's who reads pages."""
    if wants_problem(request):
        return answer_problem(400, "Bad Request", "What was sent is too much, or damaged.")
    if isinstance(exception, RequestDataTooBig | TooManyFieldsSent | TooManyFilesSent | MultiPartParserError):
        sent_from = request.headers.get("Referer", "")
        back = sent_from if url_has_allowed_host_and_scheme(sent_from, {request.get_host()}) else ""
        return page(request, "400.html", status=400, limit=settings.FILES_LIMIT // (1024 * 1024), back=back)
    return HttpResponse("<h1>Bad Request (400)</h1>", status=400)


def server_error(request: HttpRequest) -> HttpResponse:
    """Say that we failed, without asking the database anything: it may be what failed."""
    cannot_save = _tells_of_storage(sys.exception())
    context: dict[str, object] = {"site_title": settings.SITE_TITLE}
    if not cannot_save:
        return HttpResponse(render_to_string("500.html", context), status=500)
    if _is_program(request):
        says = _("The site cannot read or store anything just now. Nothing was lost: try again in a minute.")
        answer = answer_problem(503, "Service Unavailable", says)
        answer["Retry-After"] = "30"
        return answer
    context |= {"is_form": request.method == "POST", "sent": _list_sent(request)}
    return HttpResponse(render_to_string("503.html", context), status=503, headers={"Retry-After": "30"})


def _is_program(request: HttpRequest) -> bool:
    """Tell whether a request is none that a person's browser would show the answer of."""
    is_data = request.path.startswith("/api/") or request.path.endswith(".json")
    is_sent = "Tus-Resumable" in request.headers or request.headers.get("Authorization", "").startswith("Bearer ")
    return wants_problem(request) or ((is_data or is_sent) and "text/html" not in request.headers.get("Accept", ""))


def _list_sent(request: HttpRequest) -> list[tuple[str, str]]:
    """Return what a form held, so that it can be sent again; nothing if a file was in it."""
    typed = list_typed(request)
    return [] if typed and request.FILES else typed


def _tells_of_storage(error: BaseException | None) -> bool:
    """Tell whether an error is a database that is locked, full or away, a full disk, or a store that is away."""
    is_full = isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT, errno.EROFS, errno.EREMOTEIO)
    return is_full or isinstance(error, InterfaceError | OperationalError)


@require_safe
def accessibility(request: HttpRequest) -> HttpResponse:
    """Show what works for whom, and what does not yet."""
    return page(request, "web/accessibility.html")


@require_safe
def privacy(request: HttpRequest) -> HttpResponse:
    """Show what is kept about people, and for how long."""
    kinds = describe_kinds(list_personal_data())
    return page(request, "web/privacy.html", kinds=kinds, notices=[one for said in place_notices.ask() for one in said])


@require_safe
def contact(request: HttpRequest) -> HttpResponse:
    """Show where to write to."""
    return page(request, "web/contact.html", address=settings.CONTACT_EMAIL)


@require_safe
def worker(request: HttpRequest) -> HttpResponse:
    """Hand out the service worker, which looks after the folder of its address: here, the whole site."""
    return HttpResponse(WORKER.read_bytes(), content_type="text/javascript", headers={"Cache-Control": "no-cache"})


@require_safe
def accent_sheet(request: HttpRequest, colour: str) -> HttpResponse:
    """Hand out the style sheet of a place's colour."""
    return HttpResponse(write_sheet(colour), content_type="text/css", headers={"Cache-Control": "max-age=604800"})


# Changing the language harms nobody, so it needs no token. Pages link to `?lang=` instead (web/language.py).
language = csrf_exempt(require_POST(set_language))


@require_safe
def robots(request: HttpRequest) -> HttpResponse:
    """Tell crawlers that what is public may be read, and that accounts are nobody's business."""
    closed = "".join(f"Disallow: {one}\n" for answer in closed_to_crawlers.ask() for one in answer)
    said = f"User-agent: *\nDisallow: /cuenta/\n{closed}Sitemap: {request.build_absolute_uri('/sitemap.xml')}\n"
    return HttpResponse(said, content_type="text/plain; charset=utf-8")


@require_safe
def favicon(request: HttpRequest) -> HttpResponse:
    """Send browsers that only ask for the old name to the drawing."""
    return redirect(static("tequio/icon.svg"), permanent=False)


@require_safe
def security_txt(request: HttpRequest) -> HttpResponse:
    """Tell who finds a hole where to report it (RFC 9116)."""
    expires = (clock.now() + timedelta(days=180)).replace(hour=0, minute=0, second=0, microsecond=0)
    lines = [
        f"Contact: {settings.BASE_URL}{reverse('web:contact')}",
        f"Expires: {expires:%Y-%m-%dT%H:%M:%SZ}",
        "Preferred-Languages: es, en",
        f"Canonical: {settings.BASE_URL}{reverse('web:security-txt')}",
    ]
    if settings.CONTACT_EMAIL:
        lines.insert(0, f"Contact: mailto:{settings.CONTACT_EMAIL}")
    return HttpResponse("\n".join(lines) + "\n", content_type="text/plain; charset=utf-8")


@require_safe
def gallery(request: HttpRequest) -> HttpResponse:
    """Show every component in each of its states."""
    return page(request, "web/gallery.html", **samples.gallery())


@require_safe
def sample_home(request: HttpRequest) -> HttpResponse:
    """Show a home page made of components."""
    return page(request, "web/sample_home.html", **samples.home())


@require_safe
def sample_commitment(request: HttpRequest) -> HttpResponse:
    """Show a commitment's page made of components."""
    return page(request, "web/sample_commitment.html", **samples.commitment())
