"""The tables whose words came from people without an office, and what is found in them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from operator import methodcaller
from typing import Any

from django.db.models import Model, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.contributions.finds.models import Find, Sweep
from tequio.contributions.models import Contribution
from tequio.contributions.vocab import SIGNATURE
from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction
from tequio.record import queries as record
from tequio.tables.personal import prose


@dataclass(frozen=True)
class TypedTexts:
    """The columns of a table that people without an office fill, and that may become public.

    `place` is the lookup of a row's jurisdiction, `keep_public` keeps the rows that everybody reads now, and `address`
    gives the page from which the coordination takes one away.
    """

    model: type[Model]
    name: Any
    columns: Sequence[str]
    keep_public: Callable[[QuerySet[Any]], Iterable[Any]]
    place: str = "jurisdiction"
    address: Callable[[Any], str] = methodcaller("get_absolute_url")

    @property
    def table(self) -> str:
        """What sweeps and finds call it."""
        return self.model._meta.label_lower

    def read_words(self, row: Model) -> list[str]:
        """Return the texts of a row, also those within lists."""
        return list(_list_texts([getattr(row, name) for name in self.columns]))

    def search(self, row: Model) -> list[prose.Find]:
        """Return what a row holds now, each datum once."""
        return list({one.key: one for text in self.read_words(row) for one in prose.find_personal(text)}.values())


@dataclass(frozen=True)
class Found:
    """A find with its row, and with what that holds now."""

    find: Find
    texts: TypedTexts
    row: Any
    data: list[prose.Find]


def _list_texts(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, list):
        for one in value:
            yield from _list_texts(one)


def _keep_shown(found: QuerySet[Contribution]) -> list[Contribution]:
    rows = [one for one in found if one.is_public]
    public = record.resolve({one.thread.thing for one in rows}) if rows else {}
    return [one for one in rows if one.thread.thing in public]


CONTRIBUTIONS = TypedTexts(
    Contribution, _("Questions, comments and proposals"), ("text", *SIGNATURE), _keep_shown, "thread__jurisdiction"
)
# Filled by this room and those above.
typed_texts: Slot[[], Sequence[TypedTexts]] = Slot("contributions.typed_texts")


def list_typed_texts() -> list[TypedTexts]:
    """Return every table that is searched."""
    return [one for answer in typed_texts.ask() for one in answer]


def keep_unsearched(texts: TypedTexts) -> QuerySet[Any]:
    """Return the rows of a table that were not searched yet, the oldest first."""
    last = Sweep.objects.filter(table=texts.table).values_list("last", flat=True).first() or 0
    return texts.model._base_manager.filter(pk__gt=last).order_by("pk")


def list_found(place: Jurisdiction | int, *, is_left: bool = False) -> list[Found]:
    """Return the finds of a place that wait, or that were left, whose data everybody still reads."""
    asked = Find.objects.filter(jurisdiction=place, is_left=is_left)
    finds = {(one.table, one.row): one for one in asked}
    tables, found = {table for table, _row in finds}, []
    for texts in [one for one in list_typed_texts() if one.table in tables]:
        rows = texts.model._base_manager.filter(pk__in=asked.filter(table=texts.table).values("row"))
        for row in texts.keep_public(rows.select_related(texts.place).order_by("pk")):
            if (find := finds.get((texts.table, row.pk))) and (data := texts.search(row)):
                found.append(Found(find, texts, row, data))
    return found
