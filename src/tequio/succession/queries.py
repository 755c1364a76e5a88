"""Reads of successions: their public text, what passed, and what other pages say of them."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from datetime import date

from django.db.models import Prefetch, Q, QuerySet

from tequio.kit.cache import unless_empty
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.notices.queries import Summary
from tequio.people.models import Institution, Tenure
from tequio.people.queries import institution_and_merged
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.succession.events import DayCorrected, SuccessionAnnounced, SuccessionEnacted
from tequio.succession.models import OtherSuccessor, Passed, Succession
from tequio.succession.vocab import CITATION, SuccessionState


def successions() -> QuerySet[Succession]:
    """Return all successions, drafts too, with their institutions."""
    others = Prefetch("others", OtherSuccessor.objects.select_related("institution__jurisdiction"))
    near = ("jurisdiction", "institution__jurisdiction", "successor__jurisdiction", "decree_file")
    return Succession.objects.select_related(*near).prefetch_related(others)


def public_successions() -> QuerySet[Succession]:
    """Return those that everybody may read."""
    return successions().exclude(state=SuccessionState.DRAFT)


def successions_naming(institution: Institution) -> QuerySet[Succession]:
    """Return those, announced or in effect, in which an institution ends or follows."""
    beside = OtherSuccessor.objects.filter(institution=institution).values("succession")
    named = Q(institution=institution) | Q(successor=institution) | Q(pk__in=beside)
    return unless_empty(public_successions()).filter(named).exclude(state=SuccessionState.CALLED_OFF)


def write_text(succession: Succession) -> tuple[str, str]:
    """Return the canonical JSON of a succession, and the SHA-256 by which the record cites it."""
    said = {name: getattr(succession, name) for name in ("urn", "ends_on", "decree_sha256", *CITATION)} | {
        "institution": succession.institution.urn,
        "successor": succession.successor.urn,
        "successors": [one.urn for one in succession.successors],
    }
    return encode_document(json_value(said))


def fingerprint_draft(succession: Succession) -> str:
    """Return what changes whenever somebody changes its words, or who gets what."""
    return encode_document([write_text(succession)[1], succession.choices])[1]


def find_passed(among: Collection[Succession]) -> list[Passed]:
    """Return what changed hands in some successions, and is still public."""
    rows = list(Passed.objects.filter(succession__in=among).select_related("successor"))
    public = record.recall({one.subject for one in rows if one.subject}) if rows else {}
    return [one for one in rows if not one.subject or one.subject in public]


def find_unstaffed(bodies: Collection[Institution], *, on: date) -> list[Institution]:
    """Return those of some institutions that exist, and for which nobody acts here on a day."""
    held = Tenure.objects.in_force(on=on).filter(office__institution__in=bodies, user__is_active=True)
    staffed = set(held.values_list("office__institution", flat=True))
    return [one for one in bodies if one.pk not in staffed and not one.ended_on]


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say which public successions some urns name."""
    prefix = record.urn("succession", "")
    asked = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    rows = public_successions().prefetch_related(None).filter(public_id__in=asked) if asked else ()
    return {one.urn: Resolved(str(one), one.get_absolute_url(), one.jurisdiction.urn, one.urn) for one in rows}


def sum_up_news(after: int, until: int) -> Iterator[Summary]:
    """Yield, for each succession that took effect between two entries, the one fact that followers are told."""
    for one in successions().filter(until_entry__gt=after, after_entry__lt=until):
        covers = Q(id__gt=one.after_entry, id__lte=one.until_entry, at=one.enacted_at)
        facts = list(record.feed().filter(covers).values_list("id", "type", "subject", "tenant"))
        subjects = {urn for fact in facts for urn in fact[2:]} | set(one.passed.values_list("subject", flat=True))
        subjects |= {body.urn for body in (*institution_and_merged(one.institution_id), *one.successors)}
        yield from (Summary(fact[0], covers, subjects) for fact in facts if fact[1] == SuccessionEnacted.name)


def list_former_days(succession: Succession) -> list[date]:
    """Return the other days for which it had been announced, as its facts tell them."""
    facts = record.entries_of(succession.urn).filter(type__in=[SuccessionAnnounced.name, DayCorrected.name])
    return sorted(
        {date.fromisoformat(one.stated.data["ends_on"]) for one in facts if one.stated} - {succession.ends_on}
    )
