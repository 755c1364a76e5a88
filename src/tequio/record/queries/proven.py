"""What proves each public page, as its app declares it in `proven.csv`.

    section,pages,lists,gaps,derived,unproven
    propuestas,proposals proposal,citizen-proposals contributions,taking-part,,supports

reads: the app's pages `proposals` and `proposal`, which stand in the menu under the section of that route, are proven
by the facts of two lists of `/api/v1`, except for one of `vocab.GAPS`. Of the columns of a list that no fact holds by
their name, some are `derived` from what facts hold and the others are `unproven`. Pages without a section have no
figures. A section may also be an entry of the menu.
"""

from __future__ import annotations

import csv
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from django.apps import apps
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.kit.held import find_held
from tequio.kit.route import address_of
from tequio.kit.tongue import sentence
from tequio.record.vocab import GAPS, Gap
from tequio.replay.words import name_place

TABLE = "proven.csv"
_MOST_NAMED = 3  # gaps in the foot of a page


@dataclass(frozen=True)
class Declaration:
    """A line of a table; `pages` are whole names of addresses."""

    section: str
    pages: tuple[str, ...]
    lists: tuple[str, ...] = ()
    gaps: tuple[str, ...] = ()
    derived: tuple[str, ...] = ()
    unproven: tuple[str, ...] = ()

    @property
    def anchor(self) -> str:
        """The id of its row on the page of what is proven."""
        return self.pages[0].replace(":", "-")

    @property
    def things(self) -> list[str]:
        """What its lists hold, in the reader's words."""
        return [name_list(one) for one in self.lists]

    @property
    def named_gaps(self) -> dict[str, Gap]:
        """Its gaps, by their codes."""
        return {code: GAPS[code] for code in self.gaps}


@cache
def list_declarations() -> list[Declaration]:
    """Return what all apps declare."""
    return [one for app in apps.get_app_configs() for one in _read_table(app.label, Path(app.path) / TABLE)]


def _read_table(app: str, path: Path) -> Iterator[Declaration]:
    for row in csv.DictReader(path.read_text(encoding="utf-8").splitlines() if path.exists() else ()):
        section, pages = row.pop("section"), tuple(f"{app}:{one}" for one in row.pop("pages").split())
        yield Declaration(section, pages, **{name: tuple(words.split()) for name, words in row.items()})


@cache
def map_pages() -> dict[str, Declaration]:
    """Return each declaration by the names of its pages."""
    return {page: one for one in list_declarations() for page in one.pages}


def name_list(name: str) -> str:
    """Say what a list of `/api/v1` holds, as the monitor's report does."""
    return sentence("%(list)s", {"list": name_place(name)}, translation)


def list_facts() -> list[tuple[str, list[str]]]:
    """Return, of each list that proves some page, what it holds and the types of its facts."""
    names = {name for one in list_declarations() for name in one.lists}
    return sorted((name_list(name), sorted(facts)) for name in names if (facts := find_held(name).facts))


def judge_page(name: str, is_public: bool) -> tuple[Any, str] | None:
    """Return how far the figures of a page can be checked, and where to read more; nothing if it has none.

    A page that nobody declared says that they cannot, if it `is_public`.
    """
    found = map_pages().get(name)
    if not (found.section if found else is_public):
        return None
    url = address_of("record:proven") + f"#{found.anchor if found else 'pages'}"
    if not found or not found.lists:
        return _("They cannot be checked against the history of changes."), url
    if not found.gaps:
        return _("They can be checked against the history of changes."), url
    names = [str(one.name) for one in found.named_gaps.values()]
    gaps = "; ".join(names if len(names) <= _MOST_NAMED else [*names[: _MOST_NAMED - 1], _("among other things")])
    return _("They can be checked against the history of changes, except for: %(gaps)s.") % {"gaps": gaps}, url
