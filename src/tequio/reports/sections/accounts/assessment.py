"""The self-assessment of a plan: how it stood, how it got there, and what each side says of it."""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from fractions import Fraction
from itertools import pairwise
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.articles import fill_sentence
from tequio.kit.days import keep_words
from tequio.kit.share import whole_percent
from tequio.paper.writing import Heading, Items, Paragraph, table
from tequio.plans.models import Milestone
from tequio.plans.queries import moves_of
from tequio.reports.sections.accounts import steps
from tequio.reports.sections.accounts.days import count_figure, look_back, read_days
from tequio.reports.sections.prose import write_sentence
from tequio.reports.sections.saying import (
    join_lines,
    name_commitment,
    name_milestone,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Scope, Subchapter, Told
from tequio.tracking import queries as tracking
from tequio.tracking.queries.lists import public
from tequio.tracking.vocab import Status
from tequio.web.templatetags.tequio import day, percent

_BANDS = (0, 25, 50, 75, 100)  # the whole per cent at which each begins
_AHEAD = timedelta(days=184)  # the longest half-year


def tell_summary(scope: Scope) -> Iterator[Told]:
    """Tell how the plan stood and, of a closed period, what each institution said and which said nothing."""
    look = look_back(scope)
    if not look.commitments:
        yield Paragraph(_("The plan has no published commitment."))
        return
    yield look.note
    yield from steps.tell_score(look.commitments)
    if look.closed is None:
        return
    body = look.closed.snapshot.body
    rows = [(one["name"], one["summary"] or "–") for one in body["reports"]]
    rows += [(one["name"], _("No report")) for one in body["missing"] if not one["is_sent"]]
    if rows:
        yield Heading(_("What each institution reported"))
        yield table((_("Institution"), _("Summary")), rows, (2, 3))
    if reason := look.closed.snapshot.reason:
        yield Paragraph(_("Why the period closed with gaps: %(reason)s") % {"reason": reason}, "note")


def tell_bands(scope: Scope) -> Iterator[Told]:
    """Count the commitments in each band of progress, as each closed period froze them."""
    if scope.plan is None or not scope.plan.is_published:
        return
    ended = list(tracking.periods_of(scope.plan).filter(ends_on__lte=read_days(scope).last))
    named = [scope.place.slug, scope.plan.public_id, scope.plan.slug]
    address = write_address(reverse("tracking:periods", args=named))
    for one in ended:
        if not one.is_closed:
            yield Gap(_("The period “%(period)s” is over, and nobody has closed it.") % {"period": one}, address)
    closed = {one.public_id: one.snapshot.body for one in ended if one.is_closed}
    if not closed:
        yield Paragraph(_("No reporting period has been closed, so there is nothing to compare."))
        return
    yield Paragraph(_("How many commitments stood in each band when each period was closed."), "note")
    if not any(one.is_closed and one.ends_on == read_days(scope).last for one in ended):
        yield Paragraph(_("No closed period ends with this report: its own figures are in the summary."), "note")
    for which, heading in (("verified", _("Verified progress")), ("reported", _("Reported progress"))):
        yield Heading(heading)
        yield from _count_bands(closed, which, heading)


def tell_voices(scope: Scope) -> Iterator[Told]:
    """Put side by side what the government, society and the independent review said, with their reasons."""
    every = [one.tracks for one in look_back(scope).commitments]
    if not every:
        return
    rows = [(name_commitment(one.commitment), *(_say_side(side) for side in one.sides)) for one in every]
    different = len(tracking.differing_tracks(every))
    yield count_figure("different", _("Commitments on which the assessments differ"), different, is_shown=False)
    if different:
        said = ngettext(
            "The assessments differ on one commitment.", "The assessments differ on %(n)s commitments.", different
        )
        yield Paragraph(write_sentence(said, n=different))
    yield table((_("Commitment"), *(side.name for side in every[0].sides)), rows, (3.4, 2.2, 2.2, 2.2))
    if all(one.is_alone for one in every):
        yield Paragraph(_("Neither society nor the independent review had assessed a commitment."))
    for one in every:
        if reasons := tuple(filter(None, (_explain_side(scope, side) for side in one.sides))):
            yield Heading(name_commitment(one.commitment))
            yield Items(reasons)


def tell_moves(scope: Scope) -> Iterator[Told]:
    """Tell each date that was moved in the period, and why."""
    days = read_days(scope)
    asked = Milestone.with_dropped.filter(public("commitment__"), commitment__plan=scope.plan)
    every = list(moves_of(asked).filter(at__lte=days.until).order_by("at", "pk"))
    moves = [one for one in every if one.at >= days.since]
    yield count_figure("moves", _("Dates that were moved"), len(moves), is_shown=False)
    rows = (
        (
            join_lines(name_milestone(one.milestone), f"({name_commitment(one.milestone.commitment)})"),
            day(one.was_ends_on) or _("No date"),
            day(one.ends_on),
            join_lines(one.reason, one.reference),
            day(scope.place.day_of(one.at)),
        )
        for one in moves
    )
    columns = (_("Milestone"), _("Former date"), _("New date"), _("Why"), _("Moved on"))
    yield table(columns, rows, (3, 1.4, 1.4, 3.4, 1.4)) if moves else Paragraph(_("No date was moved in this period."))
    if earlier := len(every) - len(moves):
        yield Paragraph(_("Dates that were moved before this period: %(n)s.") % {"n": earlier}, "note")


def tell_commitments(scope: Scope) -> Iterator[Told]:
    """Tell each commitment in a part of its own."""
    look = look_back(scope)
    reasons, pieces = look.reasons, (piece for one in look.commitments for piece in one.evidence)
    shots = steps.find_shots(pieces, read_days(scope).first)
    for one in look.commitments:
        yield Subchapter(one.commitment.public_id, name_commitment(one.commitment))
        yield from (*steps.tell_commitment(one, reasons), *shots.get(one.commitment.pk, ()))


def tell_next(scope: Scope) -> Iterator[Told]:
    """List what was still owed, and what falls due in the half-year that follows."""
    look, limit = look_back(scope), read_days(scope).last + _AHEAD
    owed = [row for row in look.rows if row.status != Status.FINISHED]
    late = [row for row in owed if row.is_reported_late]
    unreported = [row for row in owed if row.is_late_unreported]
    coming = [row for row in owed if not row.is_late and row.ends_on and row.ends_on <= limit]
    for key, heading, rows in (
        ("unreported", _("Past their date, no report"), unreported),
        ("late", _("Overdue milestones"), late),
        ("next", _("Due within six months"), coming),
    ):
        yield count_figure(key, heading, len(rows), is_shown=False)
        if rows:
            yield Heading(heading)
            yield from steps.lay_owed(rows)


def _count_bands(closed: Mapping[str, Mapping[str, Any]], which: str, heading: str) -> Iterator[Told]:
    names = [f"{low}–{percent(high - 1)}" for low, high in pairwise(_BANDS)] + [percent(_BANDS[-1])]
    rows: list[Sequence[str]] = []
    for key, body in closed.items():
        found = Counter(bisect_right(_BANDS, whole_percent(Fraction(one[which]))) - 1 for one in body["commitments"])
        counts = [str(found[band]) for band in range(len(_BANDS))]
        whole = percent(body[which])
        yield Figure(f"{key}-{which}", f"{heading}: {body['name']}", f"{whole} ({', '.join(counts)})", is_shown=False)
        rows.append((join_lines(body["name"], _("Whole plan: %(share)s") % {"share": whole}), *counts))
    yield table((_("Period"), *names), rows, (3.4, *(1.2,) * len(names)))


def _say_side(side: tracking.Side) -> str:
    if side.completion is None:
        return _("No assessment")
    return join_lines(side.completion.label, f"({side.title.lower()})" if side.is_computed else "")


def _explain_side(scope: Scope, side: tracking.Side) -> str:
    said, reply = side.assessment, side.reply
    if said is None:
        return ""
    on = day(said.source_on or scope.place.day_of(said.at))
    answer = ""
    if reply:
        answer = keep_words(fill_sentence)(
            _("Reply of %(who)s (%(day)s): %(text)s"),
            {
                "who": reply.office.institution.name,
                "day": day(scope.place.day_of(reply.at)),
                "text": reply.text,
            },
        )
    source = join_lines(_("Source"), said.source_url) if said.source_url else ""
    return join_lines(f"{side.title} ({on}): {said.explanation}", source, answer)
