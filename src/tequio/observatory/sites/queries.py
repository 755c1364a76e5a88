"""Sites and their changes, shaped for pages."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any

from django.db.models import Case, Count, F, OuterRef, Q, QuerySet, Subquery, When
from django.db.models.functions import Coalesce

from tequio.kit.days import write_digits
from tequio.kit.language import choose_words
from tequio.observatory.models import Observatory, ObservedCommitment, ObservedSite, ObservedTie
from tequio.observatory.sites.models import ObservedChange, ObservedDataset
from tequio.observatory.sites.vocab import OF_SITE, ChangeKind
from tequio.observatory.vocab import FATE_WORDS, STILL_DAYS, SiteStanding
from tequio.people.models import Jurisdiction
from tequio.record import queries as record
from tequio.replay.abstract import Row
from tequio.web.templatetags.tequio import status_word

ACCUSING = Q(kind=ChangeKind.STANDING, now=SiteStanding.OTHERWISE)
_COPIED: dict[str, tuple[Any, str]] = {
    "commitments": (
        ObservedCommitment,
        "summary lead plan year goals areas fate promised_on days_late steps is_proven is_late_unreported",
    ),
    "ties": (ObservedTie, "whose relation target_key target_name target_url"),
    "datasets": (ObservedDataset, "updated_on due_on"),
}


def ranked_sites() -> QuerySet[ObservedSite]:
    """Return all sites, each with the `gravity` of how it stands."""
    gravity = Case(*(When(standing=code, then=number) for number, code in enumerate(SiteStanding.values)))
    sites = ObservedSite.objects.select_related("jurisdiction").defer("policy", "checkpoint")
    return sites.annotate(gravity=gravity).order_by("gravity", "pk")


def list_judged() -> QuerySet[ObservedSite]:
    """Return all sites, each with `times_accused`: how often it was found to say something new otherwise."""
    accusing = ObservedChange.objects.filter(ACCUSING, site=OuterRef("pk")).values("site").annotate(n=Count("pk"))
    return ranked_sites().annotate(times_accused=Coalesce(Subquery(accusing.values("n")), 0))


def list_accusations(site: ObservedSite) -> list[str]:
    """Return the codes of what a site says otherwise than its record."""
    return sorted({one["code"] for one in site.findings if one["is_false"]})


def is_stated(site: ObservedSite) -> bool:
    """Tell whether the record says how a site stands."""
    return record.entries_of(site.urn).exists()


def resolve_urns(urns: Iterable[str]) -> dict[str, record.Resolved]:
    """Say what sites some urns name."""
    prefix = record.urn("observed-site", "")
    asked = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    found = ranked_sites().filter(public_id__in=asked) if asked else ()
    return {one.urn: record.Resolved(one.name, one.get_absolute_url(), one.jurisdiction.urn, one.urn) for one in found}


def count_standings(place: Jurisdiction) -> list[tuple[int, Any]]:
    """Return how many sites stand in each way in which some do."""
    found = dict(ObservedSite.objects.filter(jurisdiction=place).values_list("standing").annotate(Count("pk")))
    return [(found[code], words) for code, words in SiteStanding.choices if code in found]


def read_still_days(place: Jurisdiction) -> int:
    """Return after how many days without news a site stands still."""
    return Observatory.objects.filter(jurisdiction=place).values_list("still_days", flat=True).first() or STILL_DAYS


def told_changes() -> QuerySet[ObservedChange]:
    """Return what everybody reads of changes: of a site that is no longer read, only how it stood."""
    hidden = [kind for kind in ChangeKind.values if kind not in OF_SITE]
    found = ObservedChange.objects.exclude(site__standing=SiteStanding.RETIRED, kind__in=hidden)
    return found.select_related("site__jurisdiction").defer("site__findings", "site__policy", "site__checkpoint")


def say_findings(findings: Sequence[Row]) -> list[Row]:
    """Return findings, each with its `text` in the reader's language."""
    return [one | {"text": choose_words(one["es"], one["en"])} for one in findings]


def say_change(change: ObservedChange) -> str:
    """Return what something was and is, in words."""
    return (
        " → ".join(_say_value(change.kind, one) for one in (change.was, change.now)) if change.was or change.now else ""
    )


def _say_value(kind: str, value: str) -> str:
    if not value:
        return "—"
    if kind.endswith("_on"):
        return write_digits(date.fromisoformat(value))
    if kind == ChangeKind.FATE:
        return str(FATE_WORDS[value])
    if kind == ChangeKind.STANDING:
        return str(SiteStanding(value).label)
    return status_word(value) if kind == ChangeKind.STATUS else value


def describe_copy(site: ObservedSite) -> Row:
    """Return all that is kept of a site, with the signed checkpoint that was verified last."""
    told = {
        name: getattr(site, name) for name in ("address", "standing", "copied_at", "findings", "policy", "checkpoint")
    }
    told["places"] = list(site.places.order_by("pk").values("key", "name", "level", "state_key", "area_key", "url"))
    for kind, (table, names) in _COPIED.items():
        rows = table.objects.filter(place__site=site).order_by("pk")
        told[kind] = list(rows.values("key", "title", "url", *names.split(), place_key=F("place__key")))
    return told


def count_copy(site: ObservedSite) -> dict[str, int]:
    """Return what the copy of a site holds, and how many of its places another site told first."""
    return site.places.aggregate(
        places=Count("pk", distinct=True),
        repeated=Count("pk", distinct=True, filter=Q(is_counted=False)),
        promised=Count("commitments"),
    )
