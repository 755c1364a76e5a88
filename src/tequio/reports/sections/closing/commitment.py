"""A commitment as a whole: what it promised and who, how it ended, and what it delivered (R175)."""

from __future__ import annotations

from collections.abc import Iterator

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.paper.writing import Heading, Items, Paragraph, table
from tequio.plans.models import Commitment, Party, Share
from tequio.reports.sections.closing.wording import lay_pairs, noon_of, of_commitment, point_to, say_pair, say_span
from tequio.reports.sections.saying import (
    draw_loom,
    join_lines,
    name_commitment,
    name_milestone,
    uses_part,
    weigh_progress,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Scope, Told
from tequio.tracking import queries as tracking
from tequio.tracking.evaluations.queries import published_evaluations
from tequio.tracking.links.queries import links_of, links_url


@of_commitment
def tell_presentation(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Say what was promised, in which plan, for when, and by whom."""
    plan = commitment.plan
    if commitment.lede:
        yield Paragraph(commitment.lede, "lede")
    yield from lay_pairs(
        (_("Commitment"), name_commitment(commitment)),
        (_("Action plan"), f"{plan.name} ({say_span(plan.start, plan.end, plan.precision)})"),
        (_("Who follows the plan"), plan.forum),
        (_("Period"), say_span(commitment.start, commitment.end, commitment.precision)),
    )
    promised = commitment.text or commitment.goal or commitment.summary
    yield from (Paragraph(one.strip()) for one in promised.split("\n\n") if one.strip())
    yield point_to(commitment.get_absolute_url())
    parties = tracking.promise_of(commitment).parties
    for heading, rows in parties:
        yield from (Heading(heading), Items(tuple(dict.fromkeys(map(_name_party, rows)))))
    if not parties:
        yield Gap(_("The commitment names no institution."), write_address(commitment.get_absolute_url()))


def _name_party(party: Party | Share) -> str:
    unit = party.unit if isinstance(party, Party) else ""
    role = f" ({party.get_role_display()})" if party.role else ""
    return ", ".join(filter(None, (party.name or str(party.institution or ""), unit))) + role


@of_commitment
def tell_outcome(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Say whether it was kept, what was reported and what verified, and what each side makes of it."""
    at = noon_of(scope)
    verdict = tracking.verdicts_of([commitment], at=at)[commitment.pk]
    (tracks,) = tracking.tracks_of([commitment], jurisdiction=scope.place)
    yield Paragraph(verdict.sentence, "lede")
    if not (rows := tracking.leaves_of(commitment, at=at)):
        yield Gap(_("The commitment has no milestones."), write_address(commitment.get_absolute_url()))
        return
    yield Figure("milestones", _("Milestones"), str(len(rows)))
    yield Figure("kept", _("Of them, verified"), str(verdict.kept))
    yield from weigh_progress(tracks.progress)
    yield Figure("late", _("Overdue"), str(verdict.late - verdict.unreported), is_shown=False)
    yield Figure("unreported", _("Past their date, no report"), str(verdict.unreported), is_shown=False)
    yield from draw_loom(tracking.loom(rows))
    yield Heading(_("What each side says"))
    said = [_describe_side(one) for one in tracks.speaking_sides]
    yield table((_("Who"), _("How far it got"), _("Why")), said, (2, 1.6, 5))
    for one in published_evaluations().filter(commitment=commitment).select_related("commitment__plan__jurisdiction"):
        if uses_part(scope, "evaluations"):
            yield from (Heading(one.title), Paragraph(one.findings), point_to(one.get_absolute_url()))


def _describe_side(side: tracking.Side) -> tuple[str, str, str]:
    reply = say_pair(_("Reply"), side.reply.text) if side.reply else ""
    why = side.assessment.explanation if side.assessment else ""
    return side.title, str(side.completion.label) if side.completion else "", join_lines(why, reply)


@of_commitment
def tell_deliverables(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Set each milestone beside what it delivered, and name every address of the commitment that leads nowhere."""
    edit = write_address(reverse("plans:edit_deliverables", args=[scope.place.slug, commitment.public_id]))
    links = links_of(commitment.plan, Q(pk=commitment.pk))
    known = {(one.about, one.url): one for one in links if one.kind == "deliverable"}
    rows = []
    for one in commitment.deliverables.select_related("milestone"):
        link = known[str(one), one.url]
        where = join_lines(link.clickable_url, link.state.label if link.is_wrong else "")
        rows.append((one.step or (name_milestone(one.milestone) if one.milestone else ""), one.title, where))
    if rows:
        yield Figure("deliverables", _("Deliverables"), str(len(rows)), is_shown=False)
        yield table((_("Milestone"), _("What it delivered"), _("Address")), rows, (4, 3, 4))
    else:
        yield Gap(_("Nobody has said what its milestones delivered."), edit)
    for link in links:
        if link.is_wrong:
            says = _("Link of “%(what)s”. %(state)s.") % {"what": link.about, "state": link.state.label}
            yield Gap(says, edit if link.kind == "deliverable" else write_address(links_url(commitment.plan)))
