"""What an office owes to indicator formats, and by when."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext as _

from tequio.contributions.models import Contribution
from tequio.kit.cache import is_empty, keep_if_any
from tequio.kit.duty import Duty
from tequio.people.queries import Officer, institution_and_merged
from tequio.plans.vocab import State
from tequio.questionnaires.vocab import ResponseState
from tequio.tracking.formats.models import FilledFormat, FormatEvidence, ObservationWindow
from tequio.tracking.formats.queries.proofs import returned_indicators
from tequio.tracking.formats.vocab import FormatState
from tequio.tracking.queries.duties import mend_pieces


def format_duties(actor: Officer, at: datetime) -> list[Duty]:
    """Return the formats that an office has to fill, those it may still observe, and the evidence that came back."""
    if is_empty("questionnaires"):  # each format is one
        return []
    own = FilledFormat.objects.filter(institution__in=institution_and_merged(actor.institution_id))
    drafts = keep_if_any(own.filter(response__state=ResponseState.DRAFT))
    owed = drafts.filter(commitment__state=State.PUBLISHED).select_related("commitment__plan__jurisdiction", "response")
    found = [
        Duty(
            uid=f"{one.urn}#fill",
            kind="format",
            what=_("Fill the indicator format: %(period)s") % {"period": one.label},
            url=one.get_absolute_url() + "llenar/",
            due=one.due_on,
            about=one.commitment.title,
            step=_("Fill in the format"),
        )
        for one in owed
    ]
    today = actor.office.institution.jurisdiction.day_of(at)
    windows = ObservationWindow.objects.filter(
        invited__in=institution_and_merged(actor.institution_id),
        format__state=FormatState.PROPOSED,
        closes_on__gte=today,
    )
    listed = list(keep_if_any(windows).select_related("format__plan__jurisdiction", "format__questionnaire").distinct())
    said = Contribution.objects.filter(
        office__institution=actor.institution_id, thread__thing__in=[one.format.urn for one in listed]
    )
    spoke = set(said.order_by().values_list("thread__thing", flat=True)) if listed else set()
    found += [
        Duty(
            uid=f"{one.format.urn}#observe",
            kind="format",
            what=_("Comment on the proposed format, or leave it as it is"),
            url=one.format.get_absolute_url() + "observaciones/",
            due=one.closes_on,
            about=str(one.format),
            step=_("Make observations"),
        )
        for one in listed
        if one.format.urn not in spoke
    ]
    return found + _list_returned(actor)


def _list_returned(actor: Officer) -> list[Duty]:
    back: dict[FilledFormat, list[FormatEvidence]] = {}
    for piece in returned_indicators(actor):
        back.setdefault(piece.filled, []).append(piece)
    return [mend_pieces(some, one.label, one.commitment, some[0].get_absolute_url()) for one, some in back.items()]
