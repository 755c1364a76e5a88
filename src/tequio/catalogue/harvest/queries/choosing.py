"""Which datasets a harvester gets, and when each last changed."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from typing import Any

from django.db.models import Case, DateTimeField, OuterRef, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Coalesce, Concat, Greatest

from tequio.catalogue.events import datasets, versions
from tequio.catalogue.models import Dataset
from tequio.catalogue.vocab import State
from tequio.kit import urn
from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction
from tequio.record import queries as record

# The facts after which a dataset is described otherwise.
_CHANGES = (
    datasets.DatasetCorrected.name,
    datasets.DatasetWithdrawn.name,
    versions.VersionPublished.name,
    versions.ColumnsCorrected.name,
    versions.VersionWithdrawn.name,
    versions.VersionErased.name,
)
# Those after which its publisher is, with the field that names the institution.
_RENAMINGS = {
    "people.institution-changed": "institution",
    "people.institutions-merged": "merged",
    "people.institutions-parted": "merged",
}

# The keys of the datasets that `q` and `fq` find in a place or on the site, as CKAN reads them. Raises ValueError.
searches: Slot[[str, str, Jurisdiction | None], Collection[int]] = Slot("catalogue.searches")


def keeps_catalogue(place: Jurisdiction) -> bool:
    """Tell whether a place offers a catalogue."""
    return "catalogue" not in place.unused_parts


def choose_places(place: Jurisdiction | None) -> list[Jurisdiction]:
    """Return those that offer a catalogue: of one place, or of the whole site."""
    return [one for one in ([place] if place else Jurisdiction.objects.all()) if keeps_catalogue(one)]


def choose_datasets(place: Jurisdiction | None, *, with_withdrawn: bool = False) -> QuerySet[Dataset]:
    """Return the public datasets of a place, or of the whole site, in an order that no change disturbs.

    They can be filtered and sorted by `changed_at`, which the record tells. Two queries at most are asked at once.
    """
    states = [State.PUBLISHED, *[State.WITHDRAWN] * with_withdrawn]
    found = Dataset.objects.filter(state__in=states, jurisdiction__in=choose_places(place))
    return found.alias(changed_at=_tell_last_change()).order_by("pk")


def _tell_last_change() -> Any:
    own = Concat(Value(record.urn("dataset", "")), OuterRef("public_id"))
    facts = record.feed().filter(subject=own).alias(kind=Concat("type", Value("")))  # or the index of types is read
    newest = Subquery(facts.filter(kind__in=_CHANGES).order_by("-at").values("at")[:1])
    changed = Coalesce(newest, "updated_at", "created_at", output_field=DateTimeField())
    renamed = [
        When(Q(institution__public_id=body) | Q(institution__merged_into__public_id=body), then=Value(at))
        for body, at in _find_renamings().items()
    ]
    return Greatest(changed, Case(*renamed, default="created_at")) if renamed else changed


def _find_renamings() -> dict[str, datetime]:
    """Return when some institutions were last renamed, merged or parted, the latest first."""
    found: dict[str, datetime] = {}
    for one in record.feed().filter(type__in=_RENAMINGS).order_by("-at"):
        if one.stated and (body := one.stated.data.get(_RENAMINGS[one.type])):
            found.setdefault(urn.parse(body).id, one.at)
    return found
