"""What things are called: the site, urns, and what a urn stands for."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from functools import wraps

from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.part import leads_on
from tequio.kit.route import address_of
from tequio.kit.slot import Slot
from tequio.kit.urn import Urn, parse
from tequio.record.models import Installation

LOG = "log"
_site: str | None = None


@dataclass(frozen=True)
class Resolved:
    """What a urn stands for, for whoever asks: a title, an address (empty if there is no page).

    `tenant` is its place, `subject` the thing whose chain tells it; `is_open` tells that anybody may speak about it.
    A `button` leads there from the page of what was said about it, where more can be done than read.
    """

    title: str
    url: str = ""
    tenant: str = ""
    subject: str = ""
    is_open: bool = False
    button: str = ""


# Filled by the rooms above: given urns, each answers for those it knows and that everybody may see.
resolvers: Slot[[Iterable[str]], Mapping[str, Resolved]] = Slot("record.resolvers")

# The same of things that came in an ark only as a page: they are named and linked, and nothing can be done with them.
recallers: Slot[[Iterable[str]], Mapping[str, Resolved]] = Slot("record.recallers")

_Resolver = Callable[[Iterable[str]], dict[str, Resolved]]


def resolves_only(kind: str, *others: str) -> Callable[[_Resolver], _Resolver]:
    """Spare a resolver the urns of other kinds: even a query that is never sent takes milliseconds to build."""
    marks = [f":{one}:" for one in (kind, *others)]

    def narrow(resolver: _Resolver) -> _Resolver:
        @wraps(resolver)
        def answer(urns: Iterable[str]) -> dict[str, Resolved]:
            own = [one for one in urns for mark in marks if mark in one]
            return resolver(own) if own else {}

        return answer

    return narrow


class NotInstalled(Exception):
    """This installation has no name yet: run `tequio init` or open the first-run page."""


def site() -> str:
    """Return the installation's name; raise NotInstalled before it has one."""
    global _site
    if _site is None:
        # Only its name: a database of an earlier version, which is about to be saved or migrated, lacks later columns.
        _site = Installation.objects.values_list("site", flat=True).first()
        if _site is None:
            raise NotInstalled
    return _site


def is_installed() -> bool:
    """Tell whether the installation has its name."""
    try:
        return bool(site())
    except NotInstalled:
        return False


def forget_site() -> None:
    """Drop the remembered name: after a restore, and between tests."""
    global _site
    _site = None


def urn(kind: str, id: str) -> str:
    """Name a thing of this installation."""
    return str(Urn(site(), kind, id))


def resolve(urns: Iterable[str], *, with_unused: bool = False) -> dict[str, Resolved]:
    """Say what public things some urns stand for; unknown or private ones are left out."""
    wanted = set(urns)
    found = {one: Resolved(_("The public log"), reverse("record:log")) for one in wanted if f":{LOG}:" in one}
    for answer in resolvers.ask(wanted):
        found.update(answer)
    # What a place did in a part that it does without keeps its name, and has no page.
    return {one: said if with_unused or leads_on(said.url) else replace(said, url="") for one, said in found.items()}


def recall(urns: Iterable[str]) -> dict[str, Resolved]:
    """Resolve some urns, also those of things that are only read."""
    wanted = set(urns)
    found = resolve(wanted)
    for answer in recallers.ask(wanted - set(found)):
        found.update(answer)
    return found


def history_url(subject: str) -> str:
    """Return the address of a subject's history."""
    named = parse(subject)
    return address_of("record:history", named.kind, named.id)
