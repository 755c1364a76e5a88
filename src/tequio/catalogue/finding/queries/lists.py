"""Datasets that are listed without a search: overdue, of a series, of an institution; and for the site search."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime

from django.db.models import Prefetch, QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Column, Dataset
from tequio.catalogue.queries.datasets import of_own_institution, pick_ids, published_datasets
from tequio.catalogue.vocab import State
from tequio.kit import urn
from tequio.kit.duty import Duty
from tequio.kit.finding import Document, Source
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer
from tequio.record import queries as record

# What the name of an institution needs to lead to its page.
NAMED = ("institution__jurisdiction", "institution__merged_into__jurisdiction")


def overdue_datasets(place: Jurisdiction, at: datetime) -> QuerySet[Dataset]:
    """Return the datasets of a place whose last day for a new version has passed, the longest overdue first."""
    found = published_datasets().filter(jurisdiction=place, due_on__lt=place.day_of(at))
    return found.select_related(*NAMED).order_by("due_on", "pk")


def datasets_to_update(actor: Officer, at: datetime) -> list[Duty]:
    """Return the overdue datasets of an officer's institution."""
    place = actor.office.institution.jurisdiction
    return [
        Duty(
            uid=f"{one.urn}#update",
            kind="dataset",
            what=_("Publish the next version of “%(name)s”") % {"name": one},
            url=reverse("catalogue:bring", args=[place.slug, one.public_id]),
            due=one.due_on,
            about=one.title,
            step=_("Upload the file"),
        )
        for one in overdue_datasets(place, at).filter(of_own_institution(actor))
    ]


def findable_datasets() -> Source:
    """Return how datasets are found by the site search."""
    return Source(
        kinds={"dataset": (_("Datasets"), 4)},
        read=_describe_datasets,
        under=lambda subject: [subject] if urn.parse(subject).kind == "dataset" else [],
        every=_name_datasets,
    )


def _describe_datasets(urns: Iterable[str]) -> Iterator[Document]:
    columns = Prefetch("current__columns", Column.objects.only("version", "name", "title"))
    for one in published_datasets().filter(public_id__in=pick_ids("dataset", urns)).prefetch_related(columns):
        names = [f"{column.name} {column.title}" for column in one.current.columns.all()] if one.current else []
        text, place = "\n".join([one.description, one.institution.name, *one.keywords, *names]), one.jurisdiction
        yield Document(one.urn, "dataset", one.urn, one.title, text, one.get_absolute_url(), place.pk, place.name)


def _name_datasets() -> Iterator[str]:
    found = Dataset.objects.filter(state=State.PUBLISHED).order_by("pk").values_list("public_id", flat=True)
    return (record.urn("dataset", one) for one in found.iterator())
