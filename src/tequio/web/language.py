"""Addresses that say their language: any address with `?lang=en`. A first word could be the name of a place."""

from __future__ import annotations

from django.conf import settings
from django.http import HttpRequest, HttpResponseBase, QueryDict
from django.middleware.locale import LocaleMiddleware
from django.utils.cache import patch_cache_control
from django.utils.translation import get_language

WORD = "lang"


def name_language(address: str, code: str) -> str:
    """Return an address that gives a language, whatever the browser prefers."""
    page, mark, anchor = address.partition("#")
    return f"{page}{'&' if '?' in page else '?'}{WORD}={code}{mark}{anchor}"


def keep_language(address: str, code: str = "") -> str:
    """Return the address to hand on in a language, by default the reader's. In the site's own it is the plain one."""
    code = code or get_language() or settings.LANGUAGE_CODE
    return address if code == settings.LANGUAGE_CODE else name_language(address, code)


def take_from_query(request: HttpRequest, word: str) -> str | None:
    """Take a word out of the query, so that no view, link or key of the page cache has it; return its last value."""
    asked = request.META.get("QUERY_STRING", "")
    if f"{word}=" not in asked:
        return None
    parts = asked.split("&")
    kept = "&".join(one for one in parts if not one.startswith(f"{word}="))
    request.META["QUERY_STRING"], request.GET = kept, QueryDict(kept)
    return next((one.partition("=")[2] for one in reversed(parts) if one.startswith(f"{word}=")), None)


class LanguageMiddleware(LocaleMiddleware):
    """Answer in the language that an address names, and let the browser keep it for the pages that follow."""

    def process_request(self, request: HttpRequest) -> None:
        """Put the language of the address in the place of the cookie's."""
        if said := (take_from_query(request, WORD) or "").lower():
            codes = [code for code, _name in settings.LANGUAGES]
            if code := said if said in codes else next((one for one in codes if one.startswith(f"{said}-")), ""):
                request.COOKIES[settings.LANGUAGE_COOKIE_NAME] = vars(request)["named_language"] = code
        super().process_request(request)

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        """A file, a picture or a frame in another site sets no cookie."""
        if code := getattr(request, "named_language", ""):
            if response.get("Location", "").startswith("/"):
                response["Location"] = name_language(response["Location"], code)
            elif request.path.endswith("/") and request.headers.get("Sec-Fetch-Dest") not in ("iframe", "image"):
                response.set_cookie(settings.LANGUAGE_COOKIE_NAME, code, samesite="Lax", secure=request.is_secure())
                patch_cache_control(response, private=True)
        return super().process_response(request, response)
