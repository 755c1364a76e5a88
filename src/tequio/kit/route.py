"""The address of a page, remembered: a page names dozens, and nearly all of them the last page named too."""

from __future__ import annotations

from functools import lru_cache

from django.urls import URLResolver, get_resolver, get_script_prefix, get_urlconf, reverse
from django.utils.text import slugify


def address_of(name: str, *arguments: str | int) -> str:
    """Return what Django's `reverse(name, args=arguments)` does."""
    return _find_address(get_resolver(get_urlconf()), get_script_prefix(), name, arguments)


@lru_cache(maxsize=4096)
def _find_address(_resolver: URLResolver, _prefix: str, name: str, arguments: tuple[str | int, ...]) -> str:
    """The first two are all else that an address depends on."""
    return reverse(name, args=arguments)


@lru_cache(maxsize=1024)
def slugify_name(name: str) -> str:
    """Return what Django's `slugify` does."""
    return slugify(name)


def make_slug(title: str) -> str:
    """Return the words by which a title stands in an address."""
    return slugify_name(title)[:60].strip("-")
