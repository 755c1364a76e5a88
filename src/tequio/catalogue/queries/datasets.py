"""Reads of datasets and their versions; who may see which."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from tequio.catalogue.models import Dataset, Distribution, Rules, Version
from tequio.catalogue.vocab import Shape, Standing, State
from tequio.kit.actor import Actor
from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, institution_and_merged
from tequio.people.vocab import CIVIL_SOCIETY, LIAISON, MONITORING, Sector
from tequio.record import queries as record
from tequio.web.problems import Gone

# Why a version cannot be published yet: sentences that say what to do.
obstacles: Slot[[Version], Sequence[str]] = Slot("catalogue.obstacles")
# Markup for the head of the page of a catalogue, or of a dataset; the last tells its own page from its version's.
heads: Slot[[Jurisdiction | None, Dataset | None, bool], str] = Slot("catalogue.heads")


def rules_of(jurisdiction: Jurisdiction) -> Rules:
    """Return what a place decided about its catalogue, or the defaults."""
    return Rules.objects.filter(jurisdiction=jurisdiction).first() or Rules(jurisdiction=jurisdiction)


def datasets() -> QuerySet[Dataset]:
    """Return every dataset, with what its head shows."""
    return Dataset.objects.select_related("jurisdiction", "institution", "current")


def published_datasets() -> QuerySet[Dataset]:
    """Return the datasets of the public catalogue."""
    return datasets().filter(state=State.PUBLISHED)


def of_institution(key: int) -> Q:
    """Keep the rows of an institution, and of those that were merged into it."""
    return Q(institution__in=institution_and_merged(key))


def find_publisher(actor: Actor) -> int | None:
    """Return the key of the institution whose data an actor opens: that of a liaison, a monitoring body or an ally.

    A seat of civil society in an authority does not speak for it, and neither do citizens nor facilitators.
    """
    if not isinstance(actor, Officer):
        return None
    body = actor.office.institution
    is_ally = actor.role == CIVIL_SOCIETY and body.sector != Sector.GOVERNMENT and not body.is_obliged
    return actor.institution_id if is_ally or actor.role in (LIAISON, MONITORING) else None


def opens_data(actor: Actor, jurisdiction: Jurisdiction | int) -> bool:
    """Tell whether an actor works on data in a place: on its institution's, or as the coordination on all."""
    key = jurisdiction if isinstance(jurisdiction, int) else jurisdiction.pk
    is_here = isinstance(actor, Officer) and actor.jurisdiction_id == key
    return coordinates(actor, jurisdiction) or (is_here and find_publisher(actor) is not None)


def of_own_institution(actor: Actor) -> Q:
    """Keep the rows of the institution on whose data an actor works; of any other seat in it, none."""
    if isinstance(actor, Officer) and opens_data(actor, actor.jurisdiction_id):
        return of_institution(actor.institution_id)
    return Q(pk__in=())


def datasets_for(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[Dataset]:
    """Return the datasets of a place whose page an actor may see: drafts are for whoever works on them."""
    found, public = datasets().filter(jurisdiction=jurisdiction), ~Q(state=State.DRAFT)
    return found if coordinates(actor, jurisdiction) else found.filter(public | of_own_institution(actor))


def kept_datasets(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[Dataset]:
    """Return the datasets of a place on which an actor works."""
    found = datasets().filter(jurisdiction=jurisdiction)
    return found if coordinates(actor, jurisdiction) else found.filter(of_own_institution(actor))


def public_versions() -> QuerySet[Version]:
    """Return the versions that have a public page, also those that were withdrawn or erased."""
    found = Version.objects.select_related("dataset__jurisdiction", "dataset__institution")
    return found.exclude(standing=Standing.DRAFT)


def has_rows(version: Version) -> bool:
    """Tell whether everybody may read the rows of a version."""
    return version.standing == Standing.PUBLISHED and version.dataset.state == State.PUBLISHED


def require_rows(version: Version) -> Version:
    """Return a version that serves its rows. Raises Gone."""
    if has_rows(version):
        return version
    is_erased = version.standing == Standing.ERASED
    title = _("This version was erased") if is_erased else _("This version was withdrawn")
    reason = version.dataset.reason if version.standing == Standing.PUBLISHED else version.reason
    told = {"dataset": version.dataset, "version": version, "reason": reason, "is_erased": is_erased}
    raise Gone("catalogue/gone.html", title, f"{reason} (SHA-256 {version.sha256})", **told)


def readable_versions() -> QuerySet[Version]:
    """Return the versions that `has_rows` is true of."""
    return Version.objects.filter(standing=Standing.PUBLISHED, dataset__state=State.PUBLISHED)


def with_same_rows(version: Version) -> QuerySet[Version]:
    """Return the other versions, of any dataset, that have the rows of one: their CSV is the same."""
    own = Distribution.objects.filter(version=version, shape=Shape.CSV).values("sha256")
    found = Version.objects.filter(distributions__shape=Shape.CSV, distributions__sha256__in=own)
    return found.exclude(pk=version.pk).select_related("dataset__jurisdiction", "dataset__institution")


def pick_ids(kind: str, urns: Iterable[str]) -> list[str]:
    """Return the public ids of those urns that name things of a kind, of this site."""
    prefix = record.urn(kind, "")
    return [one.removeprefix(prefix) for one in urns if one.startswith(prefix)]
