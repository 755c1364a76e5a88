"""The facts of working tables. Their words are cited by the SHA-256 of their canonical JSON."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.tables.vocab import TEXTS
from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text, tenant
from tequio.kit.topic import Topic

_TABLE = {"urn": "table"}
_TEXT = Text(says={name: name for name in ("gathering", "number", "theme", *TEXTS)})


class TableDrafted(Trace):
    """Somebody wrote down a table, or changed one that is not public yet."""

    name = "gatherings.table-drafted"
    sentence = _("%(actor)s wrote down working table %(number)s.")

    number: int


class TableDeleted(Trace):
    """A table that was never public was deleted."""

    name = "gatherings.table-deleted"
    sentence = _("%(actor)s deleted the draft of working table %(number)s.")

    number: int


class TablePublished(Fact):
    """A table is public, with all that it says so far."""

    name = "gatherings.table-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published working table %(number)s of %(subject)s.")
    shown = (Shown("gathering-tables", key=_TABLE, is_listed=True, says={"jurisdiction": tenant}, text=_TEXT),)

    table: str
    number: int
    text: str


class TableCorrected(Fact):
    """A public table says more, or something else; the reason for something else stands in its text."""

    name = "gatherings.table-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s completed or corrected working table %(number)s of %(subject)s.")
    shown = (Shown("gathering-tables", key=_TABLE, text=_TEXT),)

    table: str
    number: int
    text: str


class TableRemoved(Fact):
    """A public table that never met was taken off the list."""

    name = "gatherings.table-removed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s removed working table %(number)s of %(subject)s, which had not met.")
    shown = (Shown("gathering-tables", key=_TABLE, is_listed=False),)

    table: str
    number: int
