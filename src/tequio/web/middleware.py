"""What is done to every answer: a refusal becomes a page, a CSV a workbook if asked, and text is compressed."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from urllib.parse import unquote

from csp.constants import HEADER
from csp.middleware import CSPMiddleware, PolicyParts
from csp.utils import build_policy
from django.core.cache import caches
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.middleware.gzip import GZipMiddleware, re_accepts_gzip
from django.utils.cache import patch_vary_headers
from django.utils.text import compress_string
from django.utils.translation import gettext as _

from tequio.kit.policy import Denied, Held, Refused
from tequio.web import excel
from tequio.web.cors import share_answer
from tequio.web.page import page
from tequio.web.problems import (
    Gone,
    Unavailable,
    accepts_page,
    answer_problem,
    find_readers,
    is_for_programs,
    wants_problem,
)

_OF_TEXT = (
    "text/",
    "application/json",
    "application/geo+json",
    "application/ld+json",
    "application/atom+xml",
    "application/rdf+xml",
)


class RefusalMiddleware:
    """Answer a Denied, wherever it was raised, with the page that says why; share all answers of an open address."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        # No address holds a NUL, and PostgreSQL refuses to look for one.
        if "\0" in request.path or "%00" in request.META.get("QUERY_STRING", ""):
            if wants_problem(request):
                return answer_problem(404, _("There is nothing public here"))
            return page(request, "404.html", status=404)
        response = self.get_response(request)
        return share_answer(response) if request.resolver_match and find_readers(request) else response

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """Turn Denied into a 403, Refused that no form showed into a 409, Gone into a 410, Unavailable into a 503."""
        if isinstance(exception, Unavailable):
            return _answer_unavailable(request, exception)
        if isinstance(exception, Gone):
            if wants_problem(request) or request.path.endswith(".json"):
                return answer_problem(410, exception.title, exception.detail)
            return page(request, exception.template, status=410, title=exception.title, **exception.context)
        if isinstance(exception, Held):
            exception.note()
        if isinstance(exception, Denied | Held):
            return page(request, "403.html", status=403, reason=exception.reason)
        if isinstance(exception, Refused):
            if wants_problem(request):
                return answer_problem(409, _("This could not be done"), str(exception.reason))
            return page(request, "409.html", status=409, reason=exception.reason)
        return None


def _answer_unavailable(request: HttpRequest, why: Unavailable) -> HttpResponse:
    if is_for_programs(request) or not accepts_page(request):
        answer = answer_problem(503, why.title, why.detail)
    else:
        answer = page(request, "web/unavailable.html", status=503, why=why)
    if why.seconds:
        answer["Retry-After"] = answer["Refresh"] = str(why.seconds)
    answer["Cache-Control"] = "no-store"
    return answer


class ExcelMiddleware:
    """Let every CSV open in Excel with its accents (web/excel.py); a view only knows of its CSV."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        is_named = "xlsx" in unquote(request.META.get("QUERY_STRING", ""))  # a remembered page reads no query
        is_asked = is_named and request.GET.get(excel.WORD) == "xlsx" and not is_for_programs(request)
        if is_asked:
            asked = request.GET.copy()
            asked[excel.WORD] = "csv"
            request.GET = asked  # type: ignore[assignment]
        response = self.get_response(request)
        if is_asked and response.has_header("Location"):
            response["Location"] = response["Location"].replace(f"{excel.WORD}=csv", f"{excel.WORD}=xlsx")
        if not response.get("Content-Type", "").startswith("text/csv"):
            return response
        if is_asked:
            return excel.turn_into_workbook(request, response)
        return excel.put_mark(response) if request.method == "POST" else response


class ContentPolicyMiddleware(CSPMiddleware):
    """Write the site's usual Content-Security-Policy once for all remembered pages."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        """Leave every other answer, and one that asks for a policy of its own, to django-csp."""
        if not hasattr(request, "is_remembered") or self.get_policy_parts(request, response) != PolicyParts():
            return super().process_response(request, response)
        response.setdefault(HEADER, self._usual)
        return response

    @cached_property
    def _usual(self) -> str:
        return build_policy()


class GZipPagesMiddleware(GZipMiddleware):
    """Compress pages and data, never stored files: those keep their bytes, their ranges and their entity tags."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        """Compress what is whole in memory and made of text."""
        kind = response.headers.get("Content-Type", "")
        if response.streaming or not kind.startswith(_OF_TEXT):
            return response
        if isinstance(response, HttpResponse) and hasattr(request, "is_remembered"):
            return self._compress_once(request, response)
        return super().process_response(request, response)

    def _compress_once(self, request: HttpRequest, response: HttpResponse) -> HttpResponse:
        """A page that is remembered for everybody has a weak tag, and no secret that its length could tell."""
        patch_vary_headers(response, ("Accept-Encoding",))
        if re_accepts_gzip.search(request.META.get("HTTP_ACCEPT_ENCODING", "")) and "Content-Encoding" not in response:
            whole = response.content
            key = f"{response.get('ETag')}{hash(whole)}"
            response.content = caches["pages"].get_or_set(key, lambda: compress_string(whole), 60)
            response["Content-Encoding"], response["Content-Length"] = "gzip", len(response.content)
        return response
