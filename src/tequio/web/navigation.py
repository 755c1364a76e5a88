"""Where each page belongs: the entries of the menu, the sections in each, and what officials can begin there.

An app says so in its `menu.py`, with `SECTIONS` and `TASKS`:

    SECTIONS = (Section.of_list(MenuEntry.PARTICIPATION, CONSULTATIONS, below=(PROPOSALS,)),)
    TASKS = (Task(MenuEntry.ADMINISTRATION, _("Invite somebody"), "people:invite", can_grant_office),)

Both menus, the page of each entry, the buttons of lists, search and the ark follow from that.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace
from functools import cache, cached_property
from operator import attrgetter
from typing import Any

from django.db.models import Exists, QuerySet, TextChoices
from django.db.models.expressions import Combinable
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.kit.aspect import Aspect
from tequio.kit.cache import cached_in_pages
from tequio.kit.part import leads_on
from tequio.kit.route import address_of
from tequio.kit.slot import Slot
from tequio.web.lists import PublicList
from tequio.web.ways import Link, Way

SITE = "inicio"  # stands where the name of a place would, in the entries of the whole site: no place may take it
UNFOLDED = 4  # tasks of a group that the menu shows at once


class MenuEntry(TextChoices):
    """The five entries of the menu, that of the footer, and that of the desk; each with the word of its address."""

    COMMITMENTS = "compromisos", _("Commitments")
    PARTICIPATION = "participa", pgettext_lazy("menu", "Take part")
    DATA = "datos-abiertos", _("Data")
    RESULTS = "resultados", _("Results")
    GOVERNANCE = "quien-decide", _("Who decides")
    VERIFICATION = "verifica", _("Verify this site")
    ADMINISTRATION = "ajustes", _("Manage")

    def locate(self, slug: str = "") -> str:
        """Return the address of its page in a place, or in the whole site. That of commitments is the front page."""
        if self is MenuEntry.COMMITMENTS:
            return f"/{slug}/" if slug else "/"
        return f"/{slug or SITE}/{self.value}/"


MAIN_ENTRIES = tuple(MenuEntry)[:5]


@dataclass(frozen=True)
class Task:
    """What an official can begin, as a verb: the name of its address in a place, and who `may`.

    The `lists` with those routes have it as a button. Lower ranks stand first; a section's task has its section's.
    Every page has the menu, so it runs no query: where `may` reads rows, `surely` says who may by their role alone.
    """

    entry: MenuEntry
    title: Any
    address: str
    may: Callable[[Any, Any], Any]
    lists: Collection[str] = ()
    rank: float | None = None
    surely: Callable[[Any, Any], Any] | None = None
    is_in_place: bool = True  # its address begins with the place's

    def link(self, place: Any) -> Link:
        """Return the link to it."""
        return Link(self.title, address_of(self.address, place.slug) if self.is_in_place else address_of(self.address))


@dataclass(frozen=True)
class TaskGroup:
    """The tasks of one entry in the menu: the `first` ones, and the `rest`, which are folded."""

    entry: MenuEntry
    first: Sequence[Link]
    rest: Sequence[Link]


@dataclass(frozen=True)
class Section:
    """A public page that an entry lists, at a `route` below its place; one that begins with / is the whole site's.

    It is listed where its `condition` holds, an expression in SQL for a place (`has_rows`); without one, everywhere.
    Those `below` it are listed under it. Pages whose address begins with one of its `routes` belong to its entry too.
    `site_route` is the same page for all places, if there is one. Lower ranks stand first.
    """

    entry: MenuEntry
    title: Any
    summary: Any
    route: str
    condition: Callable[[Any], Combinable] | None = None
    below: Sequence[Section | PublicList] = ()
    routes: Collection[str] = ()
    site_route: str = ""
    rank: int = 5
    tasks: Sequence[Task] = ()

    @classmethod
    def of_list(cls, entry: MenuEntry, listing: PublicList, **more: Any) -> Section:
        """Describe the page of a list. Its first button that is not for everybody is a task."""
        buttons = [Task(entry, one.text, one.address, one.may) for one in listing.buttons if one.may is not Way.may]
        condition = has_rows(listing.rows, listing.place)
        return replace(cls(entry, listing.title, listing.lede, listing.route, condition, tasks=buttons[:1]), **more)

    @cached_property
    def subsections(self) -> list[Section]:
        """The sections that stand under it."""
        return [one if isinstance(one, Section) else Section.of_list(self.entry, one) for one in self.below]

    def locate(self, place: Any = None) -> str:
        """Return its address in a place; without one, where somebody finds it in the whole site."""
        if place is None:
            return self.site_route or (self.route.partition("?")[0] if self.route[0] == "/" else self.entry.locate())
        return self.route.format(id=place.public_id) if self.route[0] == "/" else f"/{place.slug}/{self.route}/"

    def aspect(self, place: Any) -> Aspect:
        """Return the line by which a page leads here."""
        return Aspect(self.title, self.summary, self.locate(place))


def has_rows(rows: Callable[[], QuerySet[Any]], way: str = "jurisdiction") -> Callable[[Any], Any]:
    """Return the condition that a place has one of some rows; `way` leads from a row to its jurisdiction."""
    return lambda place: Exists(rows().filter(**{way: place}))


# Filled by the roof, from the `menu.py` of each app.
sections: Slot[[], Sequence[Section]] = Slot("web.sections")
tasks: Slot[[], Sequence[Task]] = Slot("web.tasks")


@cache
def list_main_sections() -> Sequence[Section]:
    """Return the sections that stand under no other, in the order of their entries' pages."""
    return sorted((one for answer in sections.ask() for one in answer), key=attrgetter("rank"))


@cache
def list_all_sections() -> Sequence[Section]:
    """Return every section, each followed by those below it."""
    return [one for main in list_main_sections() for one in (main, *main.subsections)]


def list_sections(place: Any = None, entry: MenuEntry | None = None, *, with_empty: bool = False) -> list[Section]:
    """Return the sections that a place uses and has something in, in one query; without a place, all of them."""
    found = [one for one in list_all_sections() if entry in (None, one.entry) and leads_on(one.locate(place))]
    if place is None or with_empty:
        return found
    empty = _find_empty(place, tuple(one.route for one in found if one.condition))
    return [one for one in found if one.route not in empty]


@cached_in_pages
def _find_empty(place: Any, routes: tuple[str, ...]) -> set[str]:
    asked = {one.route: one.condition for one in list_all_sections() if one.condition and one.route in routes}
    if not (conditions := list(dict.fromkeys(asked.values()))):
        return set()
    filled = type(place).objects.filter(pk=place.pk).values_list(*(one(place) for one in conditions)).get()
    return {route for route, condition in asked.items() if not filled[conditions.index(condition)]}


def list_tasks(actor: Any, place: Any = None, entry: MenuEntry | None = None, *, by_role: bool = False) -> list[Task]:
    """Return what an official may begin in a place, or in her own; nothing for anybody else.

    Asked `by_role`, it runs no query.
    """
    if not hasattr(actor, "office"):
        return []
    place = place or actor.office.institution.jurisdiction
    found = (one for one in _list_all_tasks() if entry in (None, one.entry))
    ask = cache(lambda policy: bool(policy(actor, place)))  # several tasks may share one that reads rows
    used = (one for one in found if leads_on(one.link(place).url))
    return [one for one in used if ask(one.surely if by_role and one.surely else one.may)]


def group_tasks(actor: Any, place: Any, *, by_role: bool = False) -> list[TaskGroup]:
    """Return the same as links, under the entries that have any. One task alone is not folded."""
    found, groups = list_tasks(actor, place, by_role=by_role), []
    for entry in MenuEntry:
        if links := [one.link(place) for one in found if one.entry is entry]:
            shown = UNFOLDED if len(links) > UNFOLDED + 1 else len(links)
            groups.append(TaskGroup(entry, links[:shown], links[shown:]))
    return groups


def list_buttons(route: str) -> list[Way]:
    """Return the tasks that begin what the list at a route holds."""
    return [Way(one.title, one.address, one.may) for one in _list_all_tasks() if route in one.lists]


@cache
def _list_all_tasks() -> Sequence[Task]:
    """Without a rank, those of `TASKS` stand after the tasks of the first sections, and before the rest."""
    ranked = [(2.5, one) for answer in tasks.ask() for one in answer]
    ranked += [(section.rank, one) for section in list_main_sections() for one in section.tasks]
    return [one for _rank, one in sorted(ranked, key=lambda pair: pair[1].rank or pair[0])]


def find_entry(path: str, *, in_place: bool) -> MenuEntry | None:
    """Return the entry to which a page belongs, by the first word of its address."""
    _root, first, second, *_rest = f"{path}/".split("/")
    word = second if in_place or first == SITE else f"/{first}"
    return _map_words().get(word.partition(".")[0])


@cache
def _map_words() -> dict[str, MenuEntry]:
    words = {one.value: one for one in MenuEntry} | dict.fromkeys(("", "/"), MenuEntry.COMMITMENTS)
    for section in list_all_sections():
        for route in filter(None, (section.route, section.site_route, *section.routes)):
            words.setdefault(route[0] + route[1:].partition("/")[0], section.entry)
    words.pop("/buscar", None)  # search serves all entries, though one page stands below it
    return words
