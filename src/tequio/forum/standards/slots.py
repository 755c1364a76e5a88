"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.forum.standards import queries, vocab
from tequio.kit.aspect import Aspect
from tequio.kit.duty import Duty
from tequio.kit.requirement import Light, standings
from tequio.people import queries as people
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.web import page

_OWED = {
    vocab.SPACE: _("Hold a session with government and civil society"),
    vocab.IMPLEMENTATION: _("Meet civil society on how the plan is carried out"),
}


def list_duties(officer: people.Officer, at: datetime) -> list[Duty]:
    """Tell the coordination which requirement is about to lapse, or has lapsed."""
    place = officer.office.institution.jurisdiction
    if not coordinates(officer, place):
        return []
    today = place.day_of(at)
    counted = queries.sort_meetings(queries.read_meetings(place, today), today)
    paces = {asked: queries.judge_meetings(meetings, asked, today) for asked, meetings in counted.items()}
    return [
        Duty(
            uid=f"{place.urn}:{asked.key}-{pace.due}",
            kind=str(_("Minimum requirement")),
            what=_OWED[asked],
            url=f"{reverse('forum:standards', args=[place.slug])}#{asked.key}",
            due=pace.due,
            about=_("Requirement %(code)s") % {"code": asked.code},
            step=_("See what counts"),
        )
        for asked, pace in paces.items()
        if pace.due and pace.light != Light.MET
    ]


def _lead_here(place: Jurisdiction) -> Aspect:
    says = _("Whether government and civil society meet as often as the Partnership asks, with the evidence.")
    return Aspect(_("Minimum requirements"), says, reverse("forum:standards", args=[place.slug]))


def fill() -> None:
    """Speak in the slots below."""
    standings.add(queries.read_standings)
    people.duties.add(list_duties)
    page.place_aspects.add(_lead_here)
