"""What was done for a milestone in a period (R177): the means of verification that many milestones announce.

Gatherings are linked to commitments, never to milestones. One is this milestone's if its evidence cites it, or if
no other was under way on that day.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from datetime import date

from django.db.models import Q
from django.utils.translation import gettext as _

from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.queries import headcount
from tequio.gatherings.queries.laying import lay_attendance, lay_lessons
from tequio.gatherings.vocab import COUNTS, LessonKind, State
from tequio.paper.writing import Heading, Items, Paragraph, table
from tequio.plans.models import Commitment, Milestone
from tequio.reports.sections.closing import lessons, meeting, steps
from tequio.reports.sections.closing.wording import lay_pairs, noon_of, of_commitment, take_blocks
from tequio.reports.sections.closing.workshop import find_proven_gatherings
from tequio.reports.sections.prose import (
    lay_prose,
    say_purpose,
    say_responsible,
    say_term,
    write_sentence,
)
from tequio.reports.sections.saying import (
    cite_page,
    days_of,
    join_lines,
    name_commitment,
    name_milestone,
    say_standing,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Scope, Told
from tequio.tracking import queries as tracking
from tequio.tracking.evaluations.queries import accountability_page
from tequio.tracking.vocab import STANDING_WORDS
from tequio.training.reporting.queries import find_reported_gatherings
from tequio.web.templatetags.tequio import day


@of_commitment
def tell_milestone(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Say what the milestone asks for, when and of whom."""
    leaf = _find_leaf(scope)
    row = tracking.leaf(leaf, at=noon_of(scope))
    yield Paragraph(name_milestone(leaf), "lede")
    dated = leaf if leaf.end or not leaf.key_action else leaf.key_action
    answerers = [one.text for one in tracking.link_answerers(row.responsible, scope.place)]
    yield from lay_prose(
        _("It is a milestone of the commitment “%(title)s”.") % {"title": name_commitment(commitment)},
        say_purpose(leaf.purpose),
        say_term(dated.start, dated.end, dated.precision),
        row.slippage and write_sentence(_("At first it was to end on %(day)s."), day=row.first_ends_on),
        say_responsible(answerers),
    )
    if means := tuple(one.text for one in leaf.means.all()):
        yield from (Paragraph(_("This is what is to prove it:")), Items(means))
    yield cite_page(leaf, leaf.short)


@of_commitment
def tell_activities(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Say where people met in the period, and what was reported of the milestone."""
    found = _read_held(scope, commitment)
    yield from steps.lay_shots(_read_evidence(scope))
    if found:
        yield Heading(_("Events of the commitment"))
        yield Figure("gatherings", _("Activities with a report"), str(len(found)), rank=3)
        yield meeting.lay_gatherings(found)
    says = _("“%(title)s” may belong to another milestone. To include it here, submit its link as evidence.")
    for one in _read_in_period(scope, commitment):
        if one not in found:
            yield Gap(says % {"title": one.title}, write_address(one.get_absolute_url()))
    yield from meeting.miss_reports(scope, _read_in_period(scope, commitment, State.ANNOUNCED))
    rows = [
        (day(on), one.office.institution.name, str(STANDING_WORDS[one.code]), one.note)
        for one in tracking.history_of(_find_leaf(scope)).reverse()
        if _is_within(scope, on := one.happened_on or scope.place.day_of(one.at))
    ]
    if rows:
        yield Heading(_("What was reported"))
        yield table((_("Day"), _("Institution"), _("How it stands"), _("Note")), rows, (1.7, 3, 2, 4.5))
    if not (found or rows):
        says = _("Nothing was reported in this period, and none of its events is linked to the commitment.")
        yield Gap(says, write_address(accountability_page(commitment)))


@of_commitment
def tell_participants(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Add up who came, by sector and sex. Whoever came twice counts twice."""
    found = _read_held(scope, commitment)
    sectors: dict[str, Counter[str]] = {}
    for row in (row for met in found for row in headcount(met).rows):
        sectors.setdefault(row.get_sector_display(), Counter()).update({name: getattr(row, name) for name in COUNTS})
    if not sectors:
        return
    whole = sum(sectors.values(), Counter[str]())
    yield Figure("attendances", _("Attendances in all"), str(whole.total()), rank=2)
    yield lay_attendance([*sectors.items(), (_("In all"), whole)])
    yield from _lay_minutes(found, "parties", _("Who met"))


@of_commitment
def tell_results(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Say how the milestone stands by the day of the data, and what was achieved and decided in the period."""
    row = tracking.leaf(_find_leaf(scope), at=noon_of(scope))
    standing = say_standing(row).replace("\n", ". ")
    yield Figure("standing", _("How it stands"), standing, is_shown=False)
    yield from lay_pairs((_("How it stands today"), join_lines(standing, row.course_in_words)))
    yield from _lay_minutes(_read_held(scope, commitment), "decisions", _("What was decided"))
    achieved = [one for one in _read_learned(scope, commitment) if one.kind == LessonKind.ACHIEVEMENT]
    yield from take_blocks(lay_lessons(achieved))


@of_commitment
def tell_proof(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """List in the annex the accepted evidence of the period."""
    if not (found := _read_evidence(scope)):
        yield Gap(_("No accepted evidence is of this period."), write_address(_find_leaf(scope).get_absolute_url()))
        return
    yield Figure("pieces", _("Accepted items of evidence"), str(len(found)), is_shown=False, rank=1)
    yield from steps.lay_papers(found)


@of_commitment
def tell_guidelines(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Say what the period leaves for whoever writes guidelines: practices, challenges, learnings, recommendations."""
    yield from _lay_minutes(_read_held(scope, commitment), "practices", _("Practices that were shared"))
    learned = [one for one in _read_learned(scope, commitment) if one.kind != LessonKind.ACHIEVEMENT]
    yield from take_blocks(lay_lessons(learned))


def _find_leaf(scope: Scope) -> Milestone:
    if scope.milestone is None:
        raise ValueError("An activity report is about a milestone.")
    return scope.milestone


def _is_within(scope: Scope, first: date, last: date | None = None) -> bool:
    return (scope.first or date.min) <= (last or first) and first <= (scope.last or date.max)


def _read_evidence(scope: Scope) -> list[steps.Shown]:
    """A piece is of the period by its own day, or else by the day it was handed in."""
    found = steps.read_proof(Q(milestone=_find_leaf(scope)))
    return [one for one in found if _is_within(scope, one.piece.dated_on or one.piece.submitted_on)]


def _read_held(scope: Scope, commitment: Commitment) -> list[Gathering]:
    """Return the gatherings of the period that were held for this milestone."""
    leaf = _find_leaf(scope)
    rows = tracking.leaves_of(commitment, at=noon_of(scope))
    others = [(row.milestone.begins_on or date.min, row.ends_on or date.max) for row in rows if row.milestone != leaf]
    pieces = [one.piece for one in steps.read_proof(Q(milestone=leaf))]
    hashes = [one.file.original_id for one in pieces if one.file]
    proven = find_reported_gatherings(hashes) | find_proven_gatherings(hashes)

    def is_its_own(met: Gathering) -> bool:
        first, last = days_of(met)
        is_shared = any(begins <= last and first <= ends for begins, ends in others)
        return not is_shared or met.pk in proven or any(f"/{met.public_id}" in one.url for one in pieces)

    return list(filter(is_its_own, _read_in_period(scope, commitment)))


def _read_in_period(scope: Scope, commitment: Commitment, state: str = State.REPORTED) -> list[Gathering]:
    found = meeting.read_gatherings(scope, commitment, state=state)
    return [one for one in found if _is_within(scope, *days_of(one))]


def _read_learned(scope: Scope, commitment: Commitment) -> list[Lesson]:
    held = _read_held(scope, commitment)
    return [one for one in lessons.read_lessons(scope, commitment) if one.gathering in held]


def _lay_minutes(found: list[Gathering], name: str, heading: str) -> Iterator[Told]:
    if said := tuple(dict.fromkeys(line for met in found for line in met.minute.get(name, ()))):
        yield from (Heading(heading), Items(said))
