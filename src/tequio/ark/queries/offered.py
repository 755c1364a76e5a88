"""Which ark a place offers, and how far the next one is."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from django.core.cache import cache
from django.db.models import Max

from tequio.ark import vocab
from tequio.ark.models import Ark
from tequio.ark.vocab import Stage
from tequio.contributions.models import Contribution
from tequio.kit.event import BY_NAME
from tequio.people.models import Jurisdiction
from tequio.portal.dataset import TAKEN_BACK
from tequio.record.queries.since import list_subjects_since, list_values_since

SILENCE = timedelta(hours=1)  # an ark of which nothing is heard for so long has lost its worker


@dataclass(frozen=True)
class Offer:
    """The ark that can be downloaded, the one last asked for, and how that one really stands."""

    ready: Ark | None = None
    last: Ark | None = None
    stage: Stage | None = None
    progress: Sequence[int] = ()  # addresses read, and known
    is_spent: bool = False  # the last one came to nothing, and there were enough for one day


def find_offer(place: Jurisdiction, at: datetime) -> Offer:
    """Tell what a place offers. It asks the record each time: the worker that deletes an outdated ark may be down."""
    arks = Ark.objects.filter(jurisdiction=place).select_related("blob").order_by("-pk")
    if (last := arks.first()) is None:
        return Offer()
    stage = Stage(last.stage)
    ready = last if stage == Stage.READY else arks.filter(stage=Stage.READY).first()
    if ready and is_outdated(place, ready.since, ready.uploads):
        ready, stage = None, Stage.OUTDATED if stage == Stage.READY else stage
    progress = cache.get(name_progress(last), ()) if stage == Stage.WRITING else ()
    if stage == Stage.WRITING and not progress and at - last.at > SILENCE:
        stage = Stage.FAILED
    lately = arks.filter(at__gt=at - timedelta(days=1)).exclude(stage=Stage.PROMISED)
    is_spent = stage in (Stage.OUTDATED, Stage.FAILED) and lately.count() >= vocab.MOST_A_DAY
    return Offer(ready, last, stage, progress, is_spent)


def mark_contributions() -> int:
    """Return the number of the newest contribution."""
    return int(Contribution.objects.aggregate(newest=Max("pk", default=0))["newest"])


def is_outdated(place: Jurisdiction, since: Sequence[int], uploads: Collection[str]) -> bool:
    """Tell whether something that an ark may hold was erased or taken back after it was begun."""
    kinds = {name for name in BY_NAME if any(word in name for word in vocab.TAKING_BACK)} - vocab.NEVER_SHOWN
    kinds |= {one.name for one in TAKEN_BACK} | vocab.OF_FILES
    held = set(uploads)
    found = {
        kind
        for kind, tenant, subject in list_subjects_since(since, kinds)
        if (
            subject.rpartition(":")[2] in held
            if kind in vocab.OF_FILES
            else tenant == place.urn or ":jurisdiction:" not in tenant
        )
    }
    if not found or found - vocab.OF_CONTRIBUTIONS:
        return bool(found)
    named = {urn.rpartition(":")[2] for urn in list_values_since(since, found, place.urn, "contribution")}
    return not named <= set(Contribution.objects.filter(pk__gt=since[2]).values_list("public_id", flat=True))


def name_progress(ark: Ark) -> str:
    """Name the entry of the cache in which a worker says how far it is."""
    return f"ark {ark.public_id}"


def name_ark(place: Jurisdiction, at: datetime) -> str:
    """Name the zip of an ark, and the folder that it unpacks to."""
    return f"arca-{place.slug[:24]}-{at.astimezone(ZoneInfo(place.time_zone)):%Y-%m-%d}"
