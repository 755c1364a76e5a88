"""What an institution has open in indicator formats: what passes on when it ends."""

from __future__ import annotations

from datetime import date

from django.db.models import Q, QuerySet

from tequio.contributions.models import Contribution
from tequio.evidence.vocab import EvidenceState
from tequio.people.models import Institution
from tequio.people.queries import institution_and_merged
from tequio.questionnaires.vocab import ResponseState
from tequio.tracking.formats.models import FilledFormat, FormatEvidence, ObservationWindow
from tequio.tracking.formats.queries.proofs import find_unmended
from tequio.tracking.formats.vocab import FormatState
from tequio.tracking.queries.evidence import match_holder


def find_held_proofs(institution: Institution) -> QuerySet[FormatEvidence]:
    """Return its evidence of indicators that waits for a review, or to be mended."""
    waiting = match_holder(institution.pk) & Q(state=EvidenceState.SUBMITTED)
    return FormatEvidence.objects.filter(waiting | Q(pk__in=find_unmended(institution.pk).values("pk")))


def find_held_formats(institution: Institution) -> QuerySet[FilledFormat]:
    """Return the formats that it has not sent, and those in which it has such evidence."""
    unsent = Q(institution__in=institution_and_merged(institution.pk), response__state=ResponseState.DRAFT)
    found = FilledFormat.objects.filter(unsent | Q(pk__in=find_held_proofs(institution).values("filled")))
    return found.select_related("commitment__plan__jurisdiction", "response")


def find_held_windows(institution: Institution, day: date) -> list[ObservationWindow]:
    """Return the windows to which it is invited, that are not over on a day, and in which it has said nothing."""
    found = ObservationWindow.objects.filter(
        invited__in=institution_and_merged(institution.pk), format__state=FormatState.PROPOSED, closes_on__gte=day
    )
    windows = list(found.select_related("format__plan__jurisdiction", "format__questionnaire").distinct())
    said = Contribution.objects.filter(
        office__institution=institution, thread__thing__in=[one.format.urn for one in windows]
    )
    spoke = set(said.values_list("thread__thing", flat=True))
    return [one for one in windows if one.format.urn not in spoke]
