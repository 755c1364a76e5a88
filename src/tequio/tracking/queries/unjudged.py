"""Evidence on which nobody in a place can decide, and whom its coordination can invite to do so."""

from __future__ import annotations

from collections import defaultdict
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.evidence.queries import reviewing_roles
from tequio.evidence.vocab import EvidenceState
from tequio.kit.duty import Duty
from tequio.people.models import Invitation, Jurisdiction
from tequio.people.queries import Officer, bench_of, role_names
from tequio.people.queries.lines import Chart
from tequio.people.vocab import CIVIL_SOCIETY, COORDINATION
from tequio.tracking.models import Evidence
from tequio.tracking.queries.answering import find_sharers, open_milestones
from tequio.tracking.queries.evidence import find_judges

UNJUDGED = "unjudged"


def unjudged_duties(actor: Officer, at: datetime) -> list[Duty]:
    """Ask the coordination to invite who decides on the evidence on which nobody can: a line for each role."""
    if actor.role != COORDINATION:
        return []
    place = actor.office.institution.jurisdiction
    found: dict[str, list[Evidence]] = defaultdict(list)
    for one in find_unjudged(place, at):
        found[_choose_role(place, one)].append(one)
    if not found:
        return []
    offered = Invitation.objects.open(at=at).filter(office__institution__jurisdiction=place, office__role__in=found)
    invited = set(offered.order_by().values_list("office__role", flat=True))
    tied = Chart(place.pk).list_bodies()
    return [_ask_for_judge(place, role, pieces, role in invited, tied) for role, pieces in found.items()]


def find_unjudged(place: Jurisdiction, at: datetime) -> list[Evidence]:
    """Return the public milestones' pieces that wait and that nobody may review, the oldest first; three queries."""
    waiting = Evidence.objects.filter(
        open_milestones("milestone__"),
        milestone__commitment__plan__jurisdiction=place,
        state=EvidenceState.SUBMITTED,
    )
    pieces = list(waiting.select_related("milestone__commitment", "office__institution").order_by("submitted_at", "pk"))
    if not pieces:
        return []
    bench, sharers = bench_of(place, at), find_sharers({one.milestone for one in pieces})
    return [one for one in pieces if not find_judges(one, bench, sharers[one.milestone_id])]


def _choose_role(place: Jurisdiction, piece: Evidence) -> str:
    """Choose whom to invite: rather a role that decides on everything than civil society, which has to take part."""
    roles = reviewing_roles(place, piece.office.role_id)
    return next((one for one in roles if one != CIVIL_SOCIETY), CIVIL_SOCIETY)


def _ask_for_judge(place: Jurisdiction, role: str, pieces: list[Evidence], is_invited: bool, tied: set[int]) -> Duty:
    first, count = pieces[0], len(pieces)
    text = ngettext(
        "Nobody here can decide on the evidence “%(title)s”.",
        "Nobody here can decide on %(count)s items of evidence.",
        count,
    )
    if is_invited:
        way, url = (
            _("Whoever was invited as “%(role)s” has not accepted yet."),
            reverse("people:people", args=[place.slug]),
        )
    else:
        way = _("Invite somebody of another institution as “%(role)s”.")
        if any(one.office.institution.current_id in tied for one in pieces):
            way = _(
                "Invite as “%(role)s” somebody whom no line of command or succession ties to it. "
                "Or let another role review, in the rules; or change the rule in “Who watches whom”."
            )
        url = f"{reverse('people:invite', args=[place.slug])}?role={role}"
    said = {"title": first.title, "count": count, "role": role_names([role])[0]}
    return Duty(
        uid=f"{first.urn}#judge",
        kind=UNJUDGED,
        what=f"{text} {way}" % said,
        url=url,
        about=first.milestone.commitment.title,
        step=_("See who was invited") if is_invited else _("Invite somebody"),
    )
