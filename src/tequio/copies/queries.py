"""Which links the rooms cite, and their copies."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property, partial, reduce
from typing import Any, NamedTuple

from django.conf import settings
from django.db.models import F, IntegerField, QuerySet, Value
from django.utils.translation import gettext as _

from tequio.copies.models import LinkCopy
from tequio.copies.vocab import LONGEST_ADDRESS, CopyState
from tequio.files import queries as files
from tequio.kit.actor import Actor
from tequio.kit.link import host_of
from tequio.kit.part import Part, find_part
from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction
from tequio.record.queries import Resolved
from tequio.record.queries.beside import PublicFile
from tequio.record.queries.names import resolves_only

_ADDRESS = re.compile(r"https?://[^\s<>\"]+", re.IGNORECASE)


class Cited(NamedTuple):
    """A link where it stands."""

    citation: str
    cited_by: str
    original: str


@dataclass(frozen=True)
class Citation:
    """A column whose links are copied: in the rows that are `public`, and in those `handed` in to be reviewed.

    `thing` is the way from a row to what has the public id and the page, if that is another; `place` the way from that
    thing to its jurisdiction. What is handed in has an `office`, and is `seen` by some before it is public. In a
    column that holds a list of objects, `key` names the link of each; in one of markup, `read` finds them.
    """

    public: QuerySet[Any]
    column: str
    thing: str = ""
    place: str = "jurisdiction"
    handed: QuerySet[Any] | None = None
    seen: Callable[[Actor], QuerySet[Any]] | None = None
    key: str = ""
    read: Callable[[str], Iterable[str]] | None = None

    @property
    def code(self) -> str:
        """What its copies call it. Whoever renames the table or the column migrates them."""
        return f"{self.public.model._meta.label_lower}.{self.column}"

    def _way_to(self, name: str) -> str:
        return f"{self.thing}__{name}" if self.thing else name

    def list_links(self, rows: QuerySet[Any], **only: Any) -> Iterator[tuple[Cited, int, int | None]]:
        """Yield the links to other sites in some rows, each with its place and its office."""
        office = Value(None, IntegerField()) if self.handed is None else F("office")
        rows = rows.filter(**{self._way_to(name): value for name, value in only.items()}).exclude(**{self.column: ""})
        asked = (self.column, self._way_to("public_id"), self._way_to(self.place), office)
        found = rows.prefetch_related(None).order_by().values_list(*asked, self._way_to(f"{self.place}__unused_parts"))
        for value, key, place, by, unused in found:
            if unused and self._part and self._part.is_off(unused):
                continue
            for url in (
                [one.get(self.key) or "" for one in value] if self.key else (self.read or _find_addresses)(value)
            ):
                if host_of(url) and len(url) <= LONGEST_ADDRESS and not f"{url}/".startswith(f"{settings.BASE_URL}/"):
                    yield Cited(self.code, key, url), place, by

    def find_thing(self, rows: QuerySet[Any], copy: LinkCopy) -> Any:
        """Return what cites the link of a copy, among some rows."""
        if name_link_of(copy) not in (one[0] for one in self.list_links(rows, public_id=copy.cited_by)):
            return None
        return self._first_thing(rows.filter(**{self._way_to("public_id"): copy.cited_by}))

    @cached_property
    def _part(self) -> Part | None:
        """The part of the site that shows it: a place that does without it shows none of its copies."""
        return find_part(self._first_thing(self.public.model._default_manager.all()).get_absolute_url())

    def _first_thing(self, rows: QuerySet[Any]) -> Any:
        row = rows.prefetch_related(None).first()
        return reduce(getattr, self.thing.split("__"), row) if row and self.thing else row


# Filled by the rooms above.
citations: Slot[[], Iterable[Citation]] = Slot("copies.citations")
# Of a place: after how many days a link is followed again, and on how many it fails before it is lost.
rhythms: Slot[[Jurisdiction], tuple[int, int]] = Slot("copies.rhythms")


def _find_addresses(text: str) -> list[str]:
    if _ADDRESS.fullmatch(text.strip()):
        return [text.strip()]
    return [one.rstrip(".,;:!" if "(" in one else ".,;:!)") for one in _ADDRESS.findall(text)]


def list_citations() -> dict[str, Citation]:
    """Return the columns whose links are copied, by their codes."""
    return {one.code: one for answer in citations.ask() for one in answer}


def name_link_of(copy: LinkCopy) -> Cited:
    """Return the link that a copy is of."""
    return Cited(copy.citation, copy.cited_by, copy.original)


def find_citer(copy: LinkCopy, actor: Actor | None = None) -> Any:
    """Return the thing that cites a copy's link at this moment, if everybody may see it, or an actor."""
    if not (citation := list_citations().get(copy.citation)):
        return None
    return citation.find_thing(citation.seen(actor) if actor and citation.seen else citation.public, copy)


def all_copies() -> QuerySet[LinkCopy]:
    """Return every copy, also those that are private or still to be made."""
    return LinkCopy.objects.select_related("jurisdiction").defer("words")


def listed_copies() -> QuerySet[LinkCopy]:
    """Return the copies of which the record tells."""
    return all_copies().filter(is_listed=True)


def open_copies(place: Jurisdiction) -> list[LinkCopy]:
    """Return the copies of a place that everybody may read at this moment."""
    found = list(listed_copies().filter(jurisdiction=place, state=CopyState.KEPT).select_related("blob").order_by("pk"))
    codes = {one.citation for one in found}
    asked = [one for code, one in list_citations().items() if code in codes]
    cited = {link[0] for one in asked for link in one.list_links(one.public, **{one.place: place})}
    return [one for one in found if name_link_of(one) in cited]


def due_copies(at: datetime) -> QuerySet[LinkCopy]:
    """Return what it is time to visit: new links before old ones, evidence first; then what has its copy."""
    order = (F("taken_at").asc(nulls_first=True), "tries", "-noticed_at", F("office").asc(nulls_last=True), "pk")
    return all_copies().filter(next_at__lte=at).order_by(*order)


@resolves_only("copy")
def resolve_copies(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say which public copies some urns name."""
    found = listed_copies().filter(public_id__in=[one.rpartition(":")[2] for one in urns if ":copy:" in one])
    return {
        one.urn: Resolved(name_copy(one), one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in found
    }


def name_copy(copy: LinkCopy) -> str:
    """Return the title of a copy: none of a stranger's words."""
    return _("Copy of a link to %(host)s") % {"host": host_of(copy.original)}


def offer_to_bundles(hashes: Collection[str]) -> dict[str, PublicFile]:
    """Return the copies among some hashes that everybody may read, for the proof that is taken home."""
    found = listed_copies().filter(blob__in=set(hashes), state=CopyState.KEPT).select_related("blob")
    return {
        one.sha256: PublicFile(one.size, partial(files.open, one.blob)) for one in found if one.blob and find_citer(one)
    }
