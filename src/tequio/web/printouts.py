"""What a public page says, as blocks of a paper: so that a document can hold a page of another room as its annex."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from django.conf import settings
from django.urls import Resolver404, resolve

from tequio.kit.part import leads_on
from tequio.kit.slot import Slot
from tequio.paper.writing import Block, Heading


@dataclass(frozen=True)
class Printout:
    """A page with its own address, in headings, paragraphs, lists and tables."""

    title: str
    url: str
    blocks: tuple[Block, ...]
    may_be_kept: bool = True  # not where personal data may still be cut from it

    def nest_blocks(self) -> Iterator[Block]:
        """Yield its blocks to stand below a heading of another paper."""
        return (replace(one, level=one.level + 1) if isinstance(one, Heading) else one for one in self.blocks)


# By the name of an address: given its arguments, what everybody may read there now, or None.
printers: Slot[[], Mapping[str, Callable[[Mapping[str, str]], Printout | None]]] = Slot("web.printers")


def find_printout(url: str) -> Printout | None:
    """Return what a page of this site says; None where it is not public, or its room does not print it."""
    if not url.startswith(("/", f"{settings.BASE_URL}/")):
        return None
    try:
        asked = resolve(urlsplit(url).path)
    except Resolver404:
        return None
    printer = next((one[asked.view_name] for one in printers.ask() if asked.view_name in one), None)
    found = printer(asked.kwargs) if printer else None
    return found if found and leads_on(found.url) else None
