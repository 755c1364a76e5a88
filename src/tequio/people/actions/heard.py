"""The populations that consultations speak for."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.row import has_changes
from tequio.kit.text import tidy
from tequio.people import policies
from tequio.people.events import PopulationPublished
from tequio.people.models import Jurisdiction, Population
from tequio.people.vocab import Trait
from tequio.record.actions import record


@transaction.atomic
def publish_population(
    *,
    jurisdiction: Jurisdiction,
    name: str,
    source: str,
    total: int,
    counts: Mapping[str, Mapping[str, int]],
    population: Population | None = None,
    actor: Actor,
    at: datetime,
) -> Population:
    """Publish the figures of a population, or correct them. Raises Refused for parts that exceed the whole."""
    require(policies.can_keep_populations(actor, jurisdiction))
    kept = lock_row(Population.objects, population.pk) if population else Population()
    kept.jurisdiction, kept.name, kept.source, kept.total = jurisdiction, tidy(name), tidy(source), total
    kept.counts = {trait: dict(counted) for trait, counted in counts.items() if counted}
    for field in ("name", "source", "total"):
        if not getattr(kept, field):
            raise Refused(field, _("Write something here."))
    for trait, counted in kept.counts.items():
        most = max(counted.values()) if trait == Trait.GROUPS else sum(counted.values())
        if most > total:
            said = _("These are %(n)s people, and the whole population is %(total)s.")
            raise Refused(trait, said % {"n": f"{most:,}", "total": f"{total:,}"})
    if not has_changes(kept):
        return kept
    kept.save()
    fact = PopulationPublished(
        tenant=jurisdiction.urn,
        subject=jurisdiction.urn,
        population=kept.urn,
        total=total,
        title=hash_text(kept.name),
        source=hash_text(kept.source),
        counts=encode_document(kept.counts)[1],
    )
    record(fact, actor=actor, at=at)
    return kept
