"""Links that views and lists give to templates."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from operator import attrgetter
from typing import Any

from django.urls import reverse
from django.utils.functional import lazy
from django.utils.translation import gettext as _

from tequio.kit.part import keep_used

# What people call a kind of file, where that is not its extension in capitals.
_FORMATS = {"docx": "Word", "odt": "LibreOffice", "xlsx": "Excel", "geojson": "GeoJSON", "xlsform": "XLSForm"}
# In the address of a form that begins a thing: the public id of the one that it is a copy of.
COPIED = "copia"


@dataclass(frozen=True)
class Link:
    """Words that lead somewhere."""

    text: Any
    url: str


def _everybody(_actor: Any, _thing: Any) -> bool:
    return True


@dataclass(frozen=True)
class Way:
    """A link to another page of the place, or of a row, by the name of its address, for those who `may` open it.

    `ids` are what the address of a row's page names of it.
    """

    text: Any
    address: str
    may: Callable[[Any, Any], Any] = _everybody
    ids: Sequence[str] = ("public_id",)
    obstacle: Callable[[Any], Any] = lambda _thing: ""  # why it cannot be done now: said in place of the link

    def link(self, place: Any, row: Any = None) -> Link:
        """Return the link from a list, or from one of its rows."""
        if said := self.obstacle(row or place):
            return Link(said, "")
        here = [attrgetter(one)(row) for one in self.ids] if row else []
        return Link(self.text, reverse(self.address, args=[place.slug, *here]))


def links_of(ways: Sequence[Way], request: Any, row: Any = None) -> list[Link]:
    """Return the links that this reader may follow."""
    place = request.jurisdiction
    return keep_used(one.link(place, row) for one in ways if one.may(request.actor, row or place))


def link_last_copy(last: Any) -> Link | None:
    """Return the way from the form that begins a thing to the same form, filled in as the last one, if there is one."""
    return last and Link(_("Copy the last one: “%(title)s”") % {"title": last}, f"?{COPIED}={last.public_id}")


def _write_download(extension: str, what: Any = "") -> str:
    said = _("Download %(what)s (%(format)s)") if what else _("Download (%(format)s)")
    return said % {"what": what, "format": _FORMATS.get(extension, extension.upper())}


# The words of a link to a file, by its extension: “Download the act (PDF)”. A page's own file needs no `what`.
name_download = lazy(_write_download, str)
