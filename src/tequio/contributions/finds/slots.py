"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime
from operator import methodcaller
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from tequio.contributions.events import ContributionMasked
from tequio.contributions.finds import actions, queries, tasks
from tequio.contributions.models import Contribution
from tequio.jobs import queries as jobs
from tequio.kit.actor import SYSTEM
from tequio.kit.duty import Duty
from tequio.kit.urn import parse
from tequio.people import queries as people
from tequio.people.models import Organisation
from tequio.people.vocab import COORDINATION, OrganisationState
from tequio.record.queries import beside

_ORGANISATIONS = queries.TypedTexts(
    Organisation,
    gettext_lazy("Organisations"),
    ("name", "about", "topics", "groups", "framework", "contact_label"),
    methodcaller("filter", state=OrganisationState.PUBLISHED),
)


def fill() -> None:
    """Speak in the slots below."""
    queries.typed_texts.add(lambda: [queries.CONTRIBUTIONS, _ORGANISATIONS])
    jobs.timetables.add(tasks.timetable)
    people.duties.add_if_used(list_duties)
    beside.returned.add(mask_again)


def list_duties(officer: people.Officer, at: datetime) -> list[Duty]:
    """Tell a coordination how many public texts seem to hold personal data."""
    place = officer.office.institution.jurisdiction
    count = len(queries.list_found(place)) if officer.role == COORDINATION else 0
    if not count:
        return []
    what = ngettext(
        "%(count)s public text seems to hold personal data", "%(count)s public texts seem to hold personal data", count
    )
    url = reverse("contributions:finds", args=[place.slug])
    return [Duty(f"{place.urn}:finds", "review", what % {"count": count}, url, step=_("Review"), is_awaited=True)]


def mask_again(type: str, body: dict[str, Any]) -> None:
    """Do once more what a fact that came back after a restore masked: an older backup held it still."""
    if type == ContributionMasked.name:
        for one in Contribution.objects.filter(public_id=parse(body["data"]["contribution"]).id):
            actions.mask_again(contribution=one, actor=SYSTEM, at=datetime.fromisoformat(body["at"]))
