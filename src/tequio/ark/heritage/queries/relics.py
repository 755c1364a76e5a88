"""Whether this site goes on from an ark, and what it keeps of it only to be read."""

from __future__ import annotations

import re
from collections.abc import Iterable
from urllib.parse import quote

from django.db.models import Case, QuerySet, When
from django.utils.translation import gettext as _

from tequio.ark.heritage.models import Continuation, Relic
from tequio.kit.ids import PUBLIC_ID
from tequio.record import queries as record


def list_continuations() -> QuerySet[Continuation]:
    """Return who went on from an ark, the last first. It costs no query on a site that never did."""
    found = Continuation.objects.select_related("jurisdiction", "institution__jurisdiction")
    return found if record.has_later_log() else found.none()


def list_relics() -> QuerySet[Relic]:
    """Return what is only read: the own pages of things, other pages, files."""
    found = Relic.objects.select_related("continuation__jurisdiction", "blob").defer("words")
    return found.order_by("-is_page", Case(When(thing="", then=1), default=0), "address")


def find_relic(path: str, asked: str = "") -> Relic | None:
    """Return what an address answered, as an ark spells it; for a filter that it lacks, what its path did."""
    if not record.has_later_log():
        return None
    return list_relics().filter(address__in=[quote(path), asked]).order_by("-address").first()


def name_thing(path: str) -> str:
    """Return the public id with which the last part of a path begins, or nothing."""
    first = path.rstrip("/").rpartition("/")[2].partition("-")[0]
    return first if re.fullmatch(PUBLIC_ID, first) else ""


def name_nearest(path: str) -> str:
    """Return the last public id in a path; the path itself if it has none."""
    return next(filter(None, map(name_thing, reversed(path.split("/")))), path)


def list_led_from(page: str) -> QuerySet[Relic]:
    """Return the pages to which a living one led in the ark; `page` is what `name_nearest` calls it."""
    return list_relics().filter(led_from__contains=f" {quote(page)} ")


def shelve_relics(relics: Iterable[Relic], slug: str) -> dict[str, list[Relic]]:
    """Group things under the title of their list; other pages, and files, stand apart."""
    named = [(one, f"/{slug}/{one.section}/") for one in relics]
    lists = Relic.objects.filter(address__in={path for one, path in named if one.thing})
    titles = dict(lists.values_list("address", "title"))
    shelves: dict[str, list[Relic]] = {}
    for one, path in sorted(named, key=lambda pair: not (pair[0].is_page and pair[0].thing and pair[1] in titles)):
        name = titles.get(path, _("Other matters")) if one.thing else _("Lists and other pages")
        shelves.setdefault(name if one.is_page else _("Files"), []).append(one)
    return shelves


def find_own_pages(things: Iterable[str]) -> dict[str, Relic]:
    """Return the page of each of some things, by their public ids."""
    if not record.has_later_log():
        return {}
    return {one.thing: one for one in list_relics().filter(is_page=True, thing__in=set(things) - {""})}


def list_kin(path: str) -> list[str]:
    """Return the paths that are kept of the same thing as one, or of the same list."""
    mark = name_nearest(path).rstrip("/")
    found = Relic.objects.filter(address__contains=mark).values_list("address", flat=True)
    return sorted({one.partition("?")[0] for one in found})
