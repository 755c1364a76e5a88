"""Milestones on which nobody but the coordination can report, why, and where that is mended."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime

from django.db.models import Q
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.jobs.queries import suspended_since
from tequio.people.models import Institution, Invitation, Jurisdiction, Tenure
from tequio.people.vocab import COORDINATION, LIAISON
from tequio.plans.models import Commitment, Milestone, Party, Share
from tequio.plans.queries import Gap
from tequio.tracking.queries.rules import find_answerers_of
from tequio.tracking.vocab import Status
from tequio.web.ways import Link

_Named = Sequence[Party | Share]


def find_gaps(place: Jurisdiction, commitments: Collection[Commitment], at: datetime) -> list[Gap]:
    """Return why nobody in an office can report on the open milestones of some commitments; eight queries at most."""
    leaves = Milestone.objects.filter(commitment__in=commitments).exclude(standing__status=Status.FINISHED)
    named = _find_named(list(leaves.select_related("commitment__plan__jurisdiction")))
    bodies = {row.institution.current_id for rows in named.values() for row in rows if row.institution}
    if not named:
        return []
    body = Coalesce("office__institution__merged_into", "office__institution")
    held = Tenure.objects.in_force(on=place.day_of(at)).annotate(body=body)
    staffed = held.filter(Q(body__in=bodies) | Q(office__role=COORDINATION))
    offices = set(staffed.order_by().values_list("body", "office__institution__jurisdiction", "office__role"))
    people, places = {one[0] for one in offices}, {one[1] for one in offices if one[2] == COORDINATION}
    lonely = {leaf: rows for leaf, rows in named.items() if not any(_can_report(row, people, places) for row in rows)}
    offered = Invitation.objects.open(at=at).annotate(body=body).filter(body__in=bodies).order_by()
    invited = _find_invited(offered.values_list("body", "email")) if lonely else {}
    found: dict[tuple[str, Link, Institution | None], list[Milestone]] = defaultdict(list)
    for leaf, rows in lonely.items():
        found[_explain_gap(place, leaf, rows, invited)].append(leaf)
    return [Gap(sentence, way, milestones, body) for (sentence, way, body), milestones in found.items()]


def _find_invited(offered: Iterable[tuple[int, str]]) -> dict[int, bool]:
    """Return which institutions have somebody invited, and whether a mail reaches any of them."""
    waiting = list(offered)
    refused = suspended_since(email for _body, email in waiting)
    reached = {body for body, email in waiting if email not in refused}
    return {body: body in reached for body, _email in waiting}


def _find_named(leaves: Sequence[Milestone]) -> dict[Milestone, _Named]:
    """Return who answers for each of some milestones: first whoever does for the most, whom to look for first."""
    commitments = {leaf.commitment_id for leaf in leaves}
    answerers = find_answerers_of(commitments)
    parties = Party.objects.filter(answerers.parties, commitment__in=commitments).select_related(
        "institution__merged_into", "milestone", "key_action", "commitment__template", "commitment__plan__jurisdiction"
    )
    by_place: dict[tuple[int, int | None, int | None], list[Party]] = defaultdict(list)
    for party in parties:
        by_place[party.commitment_id, party.key_action_id, party.milestone_id].append(party)
    shares = Share.objects.filter(answerers.shares, commitment__in=commitments).prefetch_related("milestones")
    joined: dict[int, list[Share]] = defaultdict(list)
    for share in shares.select_related("institution__merged_into", "commitment__plan__jurisdiction"):
        for one in share.milestones.all():
            joined[one.pk].append(share)
    return {
        leaf: [
            *by_place[leaf.commitment_id, None, None],
            *(by_place[leaf.commitment_id, leaf.key_action_id, None] if leaf.key_action_id else ()),
            *by_place[leaf.commitment_id, None, leaf.pk],
            *joined[leaf.pk],
        ]
        for leaf in leaves
    }


def _can_report(row: Party | Share, people: Collection[int], places: Collection[int]) -> bool:
    """Tell whether somebody holds an office that a party speaks through: a place alone has its coordination."""
    if row.institution:
        return row.institution.current_id in people
    return isinstance(row, Share) and row.jurisdiction_id in places


def _explain_gap(
    place: Jurisdiction, leaf: Milestone, rows: _Named, invited: Mapping[int, bool]
) -> tuple[str, Link, Institution | None]:
    """Say why nobody can report, where that is mended, and to which institution somebody can be invited."""
    bodies = [row.institution.current for row in rows if row.institution]
    own = [one for one in bodies if one.jurisdiction_id == place.pk]
    empty = _("Nobody holds an office in %(institution)s.")
    if waiting := next((one for one in own if one.pk in invited), None):
        text = _("Whoever was invited to %(institution)s has not accepted yet.")
        if not invited[waiting.pk]:
            text = _("No mail reaches whom you invited to %(institution)s.")
        way = Link(_("See the invitation"), reverse("people:people", args=[place.slug]))
        return text % {"institution": waiting.name}, way, None
    if own:
        url = f"{reverse('people:invite', args=[place.slug])}?institution={own[0].public_id}&role={LIAISON}"
        return empty % {"institution": own[0].name}, Link(_("Invite somebody"), url), own[0]
    choose = _("Choose the institution")
    if not rows:
        url = reverse("plans:edit_node", args=[place.slug, leaf.commitment.public_id, "hito", leaf.pk])
        return _("No institution answers for it."), Link(choose, url), None
    text = empty if bodies else _("The directory has no “%(institution)s”.")
    return text % {"institution": rows[0].name}, Link(choose, rows[0].edit_link.url), None
