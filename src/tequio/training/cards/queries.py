"""Reads of cards, with their values from the data engine, and of the gallery."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, replace
from decimal import Decimal

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.catalogue.explorer.queries import make_fields
from tequio.catalogue.explorer.vocab import Holds
from tequio.catalogue.models import Column, Dataset, Version
from tequio.catalogue.queries.citing import Citation, write_address
from tequio.catalogue.queries.copies import ask_version, list_types
from tequio.catalogue.queries.datasets import readable_versions
from tequio.gatherings.queries import manages
from tequio.kit.actor import Actor
from tequio.tables.query.question import Filter, Group, Measure, Question, Sort
from tequio.tables.query.refused import Refused as Unanswered
from tequio.tables.totals.name import find_mark
from tequio.training.cards.models import DataCard, GalleryPicture, Handout
from tequio.training.cards.vocab import LONGEST_LABEL
from tequio.training.models import Workshop
from tequio.web.problems import Unavailable


@dataclass(frozen=True)
class Face:
    """What a card shows: some of `total` values, the newest years or the largest. No rows: they cannot be read now."""

    card: DataCard
    rows: tuple[tuple[str, str], ...] = ()
    total: int = 0
    is_yearly: bool = False

    @property
    def address(self) -> str:
        """Where its data are, for paper."""
        return write_address(self.card.version)


def readable_cards() -> QuerySet[DataCard]:
    """Return the cards of the versions that everybody may read now."""
    return DataCard.objects.filter(grouped__version__in=readable_versions())


def cards_of(workshop: Workshop, actor: Actor | None = None) -> QuerySet[DataCard]:
    """Return the cards of a workshop with their sources: all, or those that an actor may see."""
    dataset = "grouped__version__dataset"
    found = readable_cards().filter(workshop=workshop)
    found = found.select_related("summed", f"{dataset}__jurisdiction", f"{dataset}__institution__jurisdiction")
    return found if actor is None or manages(actor, workshop.jurisdiction.pk) else found.filter(is_public=True)


def handouts_of(workshop: Workshop) -> QuerySet[Handout]:
    """Return which team has which card, table by table."""
    return Handout.objects.filter(card__workshop=workshop).select_related("team").order_by("team__table", "team__side")


def offer_columns(version: Version) -> tuple[list[Column], list[Column]]:
    """Return the columns by which rows can be grouped, and those that it makes sense to add."""
    columns = list(version.columns.all())
    pairs = list(zip(columns, make_fields(columns), strict=True))
    return [one for one, field in pairs if field.holds != Holds.OTHER], [one for one, field in pairs if field.is_amount]


def read_face(card: DataCard) -> Face:
    """Ask the data engine for the values of a card."""
    (field,) = make_fields([card.grouped])
    group = Group(field.name, "year" if field.holds == Holds.DATE else "")
    measure = Measure("sum", card.summed.name) if card.summed else Measure("count")
    is_yearly = bool(group.part) or field.is_year
    order = Sort(group.name if is_yearly else measure.name, is_descending=True, is_measure=not is_yearly)
    asked = Question(
        groups=(group,), measures=(measure,), sort=(order,), size=card.size, is_counted=True, counts_groups=True
    )
    try:
        mark = find_mark(list_types(card.version).items())
        parts = (Filter(mark, "ne", (True,)),) if mark not in ("", field.name) else ()
        answer = ask_version(card.version, replace(asked, filters=parts))
    except Unanswered, Unavailable:
        return Face(card)
    rows = []
    for value, amount in sorted(answer.rows, key=lambda row: (row[0] is None, row[0])) if is_yearly else answer.rows:
        label = str(value) if is_yearly and value is not None else field.show(value)
        rows.append((Truncator(label).chars(LONGEST_LABEL), _write_amount(amount)))
    return Face(card, tuple(rows), answer.total or 0, is_yearly)


def _write_amount(amount: float | Decimal | None) -> str:
    if amount is None:
        return _("(no value)")
    return f"{Decimal(f'{amount:.15g}' if isinstance(amount, float) else amount):,f}"


def cite_dataset(dataset: Dataset) -> list[Citation]:
    """Name the workshops whose public cards come from a dataset."""
    found = readable_cards().filter(is_public=True, grouped__version__dataset=dataset)
    return [
        Citation(_("Data cards"), str(one.workshop), one.workshop.address("cards"), one.version.number)
        for one in found.select_related("workshop__gathering__jurisdiction", "grouped__version")
    ]


def pictures_of(workshop: Workshop, *, with_private: bool = False) -> QuerySet[GalleryPicture]:
    """Return the gallery of a workshop; `has_source` where a picture's data can still be cited."""
    found = workshop.pictures.select_related("file", "preview", "team", "card__grouped__version__dataset__jurisdiction")
    if not with_private:
        found = found.filter(file__is_private=False)
    return found.annotate(has_source=Exists(readable_cards().filter(pk=OuterRef("card"))))


def show_picture_files(files: Collection[int], actor: Actor) -> set[int]:
    """Return which of some files stand in a gallery. Their originals, which may tell a place, are shown to nobody."""
    del actor
    found = GalleryPicture.objects.filter(Q(file__in=files) | Q(preview__in=files))
    rows = found.values_list("file", "preview", "file__is_private")
    return {key for file, preview, is_private in rows for key in ([file] if is_private else [file, preview])}
