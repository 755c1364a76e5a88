"""Which datasets a harvester gets, and when each last changed."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from operator import itemgetter
from typing import Any

from django.db.models import Case, DateTimeField, OuterRef, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Coalesce, Concat, Greatest

from tequio.catalogue.events import datasets, versions
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.places import PART_CODE, choose_places
from tequio.catalogue.vocab import State
from tequio.kit import urn
from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction
from tequio.record import queries as record

# The facts after which a dataset is described otherwise.
_CHANGES = (
    datasets.DatasetCorrected.name,
    datasets.DatasetPassedOn.name,
    datasets.DatasetRestored.name,
    datasets.DatasetWithdrawn.name,
    versions.VersionPublished.name,
    versions.ColumnsCorrected.name,
    versions.VersionWithdrawn.name,
    versions.VersionRestored.name,
    versions.VersionErased.name,
)
_BODY, _MERGED_INTO = "institution__public_id", "institution__merged_into__public_id"
# Those after which its publisher is: the field that names an institution, and where a dataset may have that one.
_RENAMINGS = {
    "people.institution-changed": ("institution", (_BODY, _MERGED_INTO)),
    "people.institutions-merged": ("kept", (_MERGED_INTO,)),  # also those that had been merged into the merged one
    "people.institutions-parted": ("merged", (_BODY, _MERGED_INTO)),
}
_PARTS_CHOSEN = "people.parts-chosen"

# The keys of the datasets that `q` and `fq` find in a place or on the site, as CKAN reads them. Raises ValueError.
searches: Slot[[str, str, Jurisdiction | None], Collection[int]] = Slot("catalogue.searches")


def choose_datasets(place: Jurisdiction | None, *, with_withdrawn: bool = False) -> QuerySet[Dataset]:
    """Return the public datasets of a place, or of the whole site, in an order that no change disturbs.

    They can be filtered and sorted by `changed_at`, which the record tells. Two queries at most are asked at once.
    """
    states = [State.PUBLISHED, *[State.WITHDRAWN] * with_withdrawn]
    found = Dataset.objects.filter(state__in=states, jurisdiction__in=choose_places(place))
    return found.alias(changed_at=_tell_last_change()).order_by("pk")


def choose_dataset(place: Jurisdiction, public_id: str) -> QuerySet[Dataset]:
    """Return likewise one dataset that is public or was, also where its place does without the catalogue."""
    found = Dataset.objects.exclude(state=State.DRAFT).filter(jurisdiction=place, public_id=public_id)
    return found.alias(changed_at=_tell_last_change())


def _tell_last_change() -> Any:
    own = Concat(Value(record.urn("dataset", "")), OuterRef("public_id"))
    facts = record.feed().filter(subject=own).alias(kind=Concat("type", Value("")))  # or the index of types is read
    newest = Subquery(facts.filter(kind__in=_CHANGES).order_by("-at").values("at")[:1])
    changed = Coalesce(newest, "updated_at", "created_at", output_field=DateTimeField())
    latest_first = sorted(_find_outer_changes().items(), key=itemgetter(1), reverse=True)
    outer = [When(Q(condition), then=Value(at)) for condition, at in latest_first]
    return Greatest(changed, Case(*outer, default="created_at")) if outer else changed


def _find_outer_changes() -> dict[tuple[str, str], datetime]:
    """Return when institutions were last renamed, merged or parted, and places took up their catalogue again.

    Each stands under the lookup that finds its datasets.
    """
    found: dict[tuple[str, str], datetime] = {}
    does_without: dict[str, bool] = {}
    for one in record.feed().filter(type__in=(*_RENAMINGS, _PARTS_CHOSEN)).order_by("at", "pk"):
        said = one.stated.data if one.stated else {}
        if one.type == _PARTS_CHOSEN:
            is_unused = PART_CODE in said.get("unused_parts", ())
            if does_without.get(one.subject) and not is_unused:
                found["jurisdiction__public_id", urn.parse(one.subject).id] = one.at
            does_without[one.subject] = is_unused
        elif body := said.get(_RENAMINGS[one.type][0]):
            found |= {(lookup, urn.parse(body).id): one.at for lookup in _RENAMINGS[one.type][1]}
    return found
