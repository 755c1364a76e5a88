"""What a site that goes on from an ark says on every page, and what each ark carries for heirs."""

from __future__ import annotations

from django.http import HttpRequest
from django.utils.translation import gettext as _

from tequio.ark.heritage.exports import write_cargo
from tequio.ark.heritage.queries.relics import find_relic, list_continuations
from tequio.ark.queries import cargo
from tequio.web import page
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    cargo.add(write_cargo)
    page.bands.add(name_keeper)
    page.cautions.add(lead_to_relic)


def name_keeper(request: HttpRequest) -> list[Link]:
    """Say who goes on, and since when."""
    if (last := list_continuations().first()) is None:
        return []
    day = f"{last.jurisdiction.day_of(last.at):%d/%m/%Y}"
    says = _("Since %(day)s, %(who)s continues this site from a public ark.") % {"day": day, "who": last.institution}
    if getattr(getattr(request, "jurisdiction", None), "slug", "") in last.named_places:
        says += " " + _("That ark only names this place: its plans are not here.")
    if last.is_demo:
        says += " " + _("This is not an official page: some of what it shows is invented.")
    return [Link(says, last.get_absolute_url())]


def lead_to_relic(request: HttpRequest) -> list[Link]:
    """Lead from a page that begins again to what it held."""
    relic = find_relic(request.path)
    says = _("This page may lack what came before. Read it as it was in the ark.")
    return [Link(says, relic.get_absolute_url())] if relic and relic.is_covered else []
