"""What a place tells an oversight body of its plans (R193)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from itertools import groupby

from django.utils.translation import gettext as _

from tequio.paper.writing import Heading, Paragraph
from tequio.reports.sections.accounts import meetings, steps
from tequio.reports.sections.accounts.days import count_figure, look_back, read_days
from tequio.reports.sections.saying import cite_page
from tequio.reports.sections.telling import Figure, Scope, Told
from tequio.tracking.queries.past import Past


def tell_plans(scope: Scope) -> Iterator[Told]:
    """Tell how each plan stood that ran in the period, or had ended and still owed something."""
    look, days = look_back(scope), read_days(scope)
    plans = [(plan, list(own)) for plan, own in groupby(look.commitments, key=lambda one: one.commitment.plan)]
    told = [
        (plan, own)
        for plan, own in plans
        if plan.start <= days.last and (days.first <= plan.ends_on or any(one.verdict.delay for one in own))
    ]
    yield look.note if told else Paragraph(_("No published plan ran in this period."))
    yield from _sum_plans([one for _plan, own in told for one in own], days.first)
    pieces = (piece for _plan, own in told for one in own for piece in one.evidence)
    shots = steps.find_shots(pieces, days.first)
    for plan, own in told:
        yield Heading(plan.name)
        yield from steps.tell_score(own, f"{plan.public_id}-")
        finished = _count_finished(own, days.first)
        label = _("Milestones reported as finished in the period")
        yield count_figure(f"{plan.public_id}-finished", label, finished, is_shown=False)
        yield from (Paragraph(f"{label}: {finished:,}.", "note"), cite_page(plan, plan.name))
        yield from (shot for one in own for shot in shots.get(one.commitment.pk, ()))


def _sum_plans(recalled: Sequence[Past], first: date) -> Iterator[Figure]:
    """The figures that open the report are of all its plans together."""
    if not recalled:
        return
    kept = _("%(some)s of %(all)s") % {"some": sum(one.verdict.is_kept for one in recalled), "all": len(recalled)}
    yield Figure("kept", _("Commitments completed"), kept, is_shown=False, rank=1)
    for key, label, count in (
        ("finished", _("Milestones reported as finished in the period"), _count_finished(recalled, first)),
        ("late", _("Milestones past their date, reported or not"), sum(one.verdict.late for one in recalled)),
    ):
        yield count_figure(key, label, count, is_shown=False, rank=1)


def _count_finished(recalled: Sequence[Past], first: date) -> int:
    return sum(bool(row.finished_on and first <= row.finished_on) for one in recalled for row in one.rows)


def tell_late(scope: Scope) -> Iterator[Told]:
    """List the milestones and the agreements that were late at the end of the period, whenever they fell due."""
    late = [row for row in look_back(scope).rows if row.is_late]
    agreements = meetings.find_late_agreements(scope)
    lists = (
        ("unreported", _("Past their date, no report"), [row for row in late if row.is_late_unreported]),
        ("milestones", _("Overdue milestones"), [row for row in late if row.is_reported_late]),
    )
    yield from (count_figure(key, heading, len(rows), is_shown=bool(rows)) for key, heading, rows in lists)
    yield count_figure("agreements", _("Overdue agreements"), len(agreements), is_shown=bool(agreements))
    if not late and not agreements:
        yield Paragraph(_("Nothing that was due is missing."))
    for _key, heading, rows in lists:
        if rows:
            yield Heading(heading)
            yield from steps.lay_owed(rows)
    yield from steps.find_gaps(late)
    if agreements:
        yield Heading(_("Overdue agreements"))
        yield meetings.lay_agreements(scope, agreements)
