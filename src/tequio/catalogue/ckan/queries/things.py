"""The one dataset, file or institution that a client names. What is not public was never there."""

from __future__ import annotations

from collections.abc import Sequence

from django.db.models import Exists, OuterRef, Q
from django.utils.translation import gettext as _

from tequio.catalogue.ckan import names
from tequio.catalogue.ckan.problems import NotFound, Withdrawn
from tequio.catalogue.harvest.queries.choosing import choose_datasets
from tequio.catalogue.harvest.queries.describing import Described, describe_datasets
from tequio.catalogue.harvest.queries.files import File
from tequio.catalogue.harvest.vocab import FORMATS
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.places import choose_places
from tequio.catalogue.vocab import State
from tequio.people.models import Institution, Jurisdiction


def describe_keys(keys: Sequence[int], place: Jurisdiction | None) -> list[Described]:
    """Describe some datasets, in the order of their keys."""
    found = describe_datasets(choose_datasets(place).filter(pk__in=keys)) if keys else []
    by_key = {one.dataset.pk: one for one in found}
    return [by_key[key] for key in keys if key in by_key]


def find_public(public_id: str, place: Jurisdiction | None) -> Dataset:
    """Return a dataset that has a public page, also one that was withdrawn. Raises NotFound."""
    found = Dataset.objects.filter(public_id=public_id, jurisdiction__in=choose_places(place)).exclude(
        state=State.DRAFT
    )
    if not (dataset := found.select_related("jurisdiction", "current").first()):
        raise NotFound(_("There is nothing public here"))
    return dataset


def find_standing(public_id: str, place: Jurisdiction | None) -> Dataset:
    """Return a dataset of the catalogue. Raises NotFound and Withdrawn."""
    dataset = find_public(public_id, place)
    if dataset.state != State.PUBLISHED:
        raise Withdrawn(_("This dataset was withdrawn. %(reason)s") % {"reason": dataset.reason})
    return dataset


def find_package(public_id: str, place: Jurisdiction | None) -> Described:
    """Return the description of a dataset of the catalogue. Raises NotFound and Withdrawn."""
    for one in describe_keys([find_standing(public_id, place).pk], place):
        return one
    raise NotFound(_("There is nothing public here"))


def find_resource(text: str, place: Jurisdiction | None) -> tuple[Described, File]:
    """Return the file that an id stands for in the version in force. Raises NotFound and Withdrawn."""
    key, public_id = names.read_id(text, FORMATS)
    package = find_package(public_id, place)
    if not (file := next((one for one in package.files if one.key == key), None)):
        raise NotFound(_("There is nothing public here"))
    return package, file


def find_institutions(public_ids: Sequence[str], place: Jurisdiction | None) -> dict[str, Institution]:
    """Return some institutions by their public ids; for one that was merged, the one that it became."""
    publishes = Exists(Dataset.objects.filter(institution=OuterRef("pk"), state=State.PUBLISHED))
    found = Institution.objects.with_unlisted().filter(Q(pk__in=Institution.objects.listed()) | publishes)
    found = found.filter(public_id__in=public_ids, jurisdiction__in=choose_places(place))
    return {one.public_id: one.current for one in found.select_related("jurisdiction", "merged_into__jurisdiction")}


def find_organisation(text: str, place: Jurisdiction | None) -> Institution:
    """Return the institution of an id or a name. Raises NotFound."""
    for one in find_institutions([names.read_name(names.INSTITUTION, text)], place).values():
        return one
    raise NotFound(_("There is nothing public here"))
