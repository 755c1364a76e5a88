"""How a commitment was carried out, phase by phase.

No milestone, workshop or diagnosis says to which phase it belongs: each is told in the one whose days are most like
its own. A milestone that runs through several is of none. A commitment without phases is told by its horizons or key
actions, and then by what happened.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.paper.writing import Heading, Items, Paragraph, table
from tequio.plans.models import Commitment, Phase
from tequio.reports.sections.closing import making, meeting, spreading, steps
from tequio.reports.sections.closing.wording import Episode, noon_of, of_commitment, say_span
from tequio.reports.sections.prose import lay_prose
from tequio.reports.sections.saying import (
    Span,
    name_milestone,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Scope, Subchapter, Told
from tequio.tracking.crossings.queries.roadmap import PhaseNode, phase_span, phases_of
from tequio.tracking.queries import LeafRow, by_heading, leaves_of

PHASE = "phase-"  # and its number; a draft keeps the key that a phase first had (`queries/phases.py`)
_SEVERAL = -1  # in place of the phase of a milestone that runs through several

# Each yields the episodes of a commitment that one room knows. Those of one day are told in this order, and a later
# one takes the place of another with its key: a presentation says more than its gathering.
_ROOMS = (
    making.find_bodies,
    making.find_diagnoses,
    making.find_documents,
    meeting.find_sessions,
    meeting.find_meetings,
    spreading.find_campaigns,
    spreading.find_appearances,
    spreading.find_electoral_periods,
    meeting.find_workshops,
    spreading.find_pledges,
    spreading.find_pacts,
)


@of_commitment
def tell_route(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Say in which phases it was planned."""
    phases, months = phases_of(commitment), commitment.months or 0
    if phases:
        yield Figure("phases", _("Phases"), str(len(phases)), is_shown=False)
    if months:
        yield Figure("months", _("Months that it lasts"), str(months), is_shown=False, rank=1)
    if not phases:
        edit = reverse("plans:edit_roadmap", args=[scope.place.slug, commitment.public_id])
        yield Gap(
            _("The commitment has no roadmap. With one, this report is told phase by phase."), write_address(edit)
        )
        return
    rows = [(f"{one.number}. {one.phase}", _say_days(one.phase), one.phase.objective) for one in _flatten(phases)]
    yield table((_("Phase"), _("When"), _("Objective")), rows, (3, 3.2, 5))
    yield Paragraph(_("Each activity is told in the phase that best fits its dates."), "note")


@of_commitment
def tell_phases(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Tell each phase with its photographs and what happened in it; then what fell in none."""
    phases, proof = phases_of(commitment), steps.read_proof(Q(milestone__commitment=commitment))
    spans = [phase_span(one.phase) for one in phases]
    rows: dict[int | None, list[LeafRow]] = defaultdict(list)
    episodes: dict[int | None, list[Episode]] = defaultdict(list)
    for row in leaves_of(commitment, at=noon_of(scope)):
        last = row.ends_on
        rows[_place_milestone((row.milestone.begins_on or last, last), spans) if last else None].append(row)
    found = {one.key: one for find in _ROOMS for one in find(scope, commitment)}
    for episode in sorted(found.values(), key=lambda one: one.span[0]):
        episodes[choose_phase(episode.span, spans)].append(episode)
    yield from making.miss_diagnoses(scope, commitment)
    own = {place: {row.milestone.pk for row in some} for place, some in rows.items()}
    shots = _sort_shots(proof, spans, own)
    yield from _list_milestones(_("This was planned across several phases:"), rows[_SEVERAL])
    yield from _lay_work("several", rows[_SEVERAL], shots[_SEVERAL], _("Several phases"))
    for place, node in enumerate(phases):
        key = f"{PHASE}{node.number}"
        yield Subchapter(key, node.phase.title)
        yield from lay_prose(node.phase.roles)
        yield from _list_milestones(_("This was planned for this phase:"), rows[place])
        yield from _lay_work(key, rows[place], shots[place], node.phase.title)
        for episode in episodes[place]:
            yield from (Heading(episode.heading), *episode.told)
    for heading, under in by_heading(rows[None]):
        leaf = under[0].milestone
        key = f"steps-{leaf.key_action.public_id if leaf.key_action else getattr(leaf.objective, 'order', 'all')}"
        yield Subchapter(key, _("Outside the phases: %(what)s") % {"what": heading} if phases else heading)
        keys = {row.milestone.pk for row in under}
        yield Paragraph(
            ngettext("This part has one milestone.", "This part has %(n)s milestones.", len(under)) % {"n": len(under)}
        )
        yield from _lay_work(key, under, [one for one in shots[None] if one.piece.milestone_id in keys])
    for episode in episodes[None]:
        yield from (Subchapter(episode.key, episode.heading), *map(_lift_heading, episode.told))
    yield from steps.lay_papers(proof)


def choose_phase(span: Span, phases: Sequence[Span | None]) -> int | None:
    """Return the place of the phase that shares the greatest part of its days with something; None if none does."""
    shares = {
        place: _count_shared(span, one) / ((max(*span, *one) - min(*span, *one)).days + 1)
        for place, one in enumerate(phases)
        if one
    }
    return max((place for place in shares if shares[place] > 0), key=shares.__getitem__, default=None)


def _place_milestone(span: Span, phases: Sequence[Span | None]) -> int | None:
    """One that reaches into several phases is of the likeliest only if that has most of its days."""
    place = choose_phase(span, phases)
    if place is None or not (own := phases[place]):
        return None
    reached = sum(_count_shared(span, one) > 0 for one in phases if one)
    return _SEVERAL if reached > 1 and 2 * _count_shared(span, own) <= _count_shared(span, span) else place


def _count_shared(one: Span, other: Span) -> int:
    return (min(one[1], other[1]) - max(one[0], other[0])).days + 1


def _sort_shots(
    proof: Sequence[steps.Shown], spans: Sequence[Span | None], milestones: Mapping[int | None, set[int]]
) -> dict[int | None, list[steps.Shown]]:
    """A photograph stands in the phase of its day; without one, in that of its milestone."""
    phase_of = {key: place for place, keys in milestones.items() for key in keys}
    shots = defaultdict(list)
    for one in proof:
        on = one.piece.dated_on
        place = choose_phase((on, on), spans) if on else None
        shots[phase_of.get(one.piece.milestone_id) if place is None else place].append(one)
    return shots


def _list_milestones(opening: str, rows: Sequence[LeafRow]) -> Iterator[Told]:
    if rows:
        yield from (Paragraph(opening), Items(tuple(name_milestone(one.milestone) for one in rows)))


def _lay_work(key: str, rows: Sequence[LeafRow], shots: Sequence[steps.Shown], phase: str = "") -> Iterator[Told]:
    if rows:
        kept = f"{sum(one.is_finished for one in rows)}/{len(rows)}"
        yield Figure(f"{key}-kept", _("Verified"), kept, is_shown=False)
        yield from steps.lay_milestones(rows, phase)
    yield from steps.lay_shots(shots)


def _lift_heading(told: Told) -> Told:
    """An episode that is a subchapter has no heading of the first level above its own."""
    return Heading(told.text, told.level - 1) if isinstance(told, Heading) else told


def _flatten(nodes: Sequence[PhaseNode]) -> Iterator[PhaseNode]:
    for one in nodes:
        yield from (one, *_flatten(one.inside))


def _say_days(phase: Phase) -> str:
    return say_span(phase.start, phase.end, phase.precision)
