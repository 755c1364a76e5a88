"""A commitment as a whole: what it promised and who, how it ended, and what it delivered (R175)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.paper.writing import Heading, Paragraph, table
from tequio.plans.models import Commitment, Party, Share
from tequio.plans.vocab import PartyRole, Section
from tequio.reports.sections.closing.steps import prove_standing
from tequio.reports.sections.closing.wording import noon_of, of_commitment, say_pair
from tequio.reports.sections.prose import (
    lay_prose,
    quote_words,
    read_sentence,
    say_term,
    say_when,
    write_naming,
    write_sentence,
)
from tequio.reports.sections.saying import (
    cite_page,
    draw_loom,
    join_lines,
    name_milestone,
    say_figures,
    uses_part,
    weigh_progress,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Scope, Told
from tequio.tracking import queries as tracking
from tequio.tracking.evaluations.queries import published_evaluations
from tequio.tracking.links.queries import links_of, links_url
from tequio.tracking.vocab import Completion, Track


@of_commitment
def tell_presentation(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Say what was promised, in which plan, for when, and by whom."""
    plan = commitment.plan
    yield from lay_prose(
        write_naming(
            _("The commitment “%(title)s” is part of %(plan)s, in force %(when)s."),
            "plan",
            plan.name,
            title=commitment.title,
            when=say_when(plan.start, plan.end, plan.precision),
        ),
        _say_length(commitment),
        plan.forum and write_sentence(_("The plan is followed up by %(who)s."), who=plan.forum),
    )
    promise = (commitment.text or commitment.goal or commitment.summary).strip().removesuffix(".")
    said = _("This is what they committed to: %(words)s.") % {"words": quote_words(promise)}
    yield from lay_prose(said if promise else commitment.lede)
    yield cite_page(commitment, commitment.title)
    if parties := tracking.promise_of(commitment).parties:
        rows = [(_name_list(name, own), join_lines(*dict.fromkeys(map(_name_party, own)))) for name, own in parties]
        yield table((_("Its part"), _("Who")), rows, (2, 5))
    else:
        yield Gap(_("The commitment names no institution."), write_address(commitment.get_absolute_url()))


def _say_length(commitment: Commitment) -> str:
    days, months = (commitment.start, commitment.end, commitment.precision), commitment.months
    if not months:
        return say_term(*days)
    said = ngettext("It was planned for one month, %(when)s.", "It was planned for %(n)s months, %(when)s.", months)
    return said % {"n": months, "when": say_when(*days)}


def _name_list(name: str, parties: Sequence[Party | Share]) -> str:
    """The form calls its non-government list a lead, whatever role each party has in it."""
    roles = {one.role for one in parties if isinstance(one, Party) and one.section == Section.NONGOVERNMENT}
    return _("Non-government counterpart") if roles - {"", PartyRole.LEAD} else name


def _name_party(party: Party | Share) -> str:
    unit = party.unit if isinstance(party, Party) else ""
    role = f" ({party.get_role_display()})" if party.role else ""
    return ", ".join(filter(None, (party.name or str(party.institution or ""), unit))) + role


@of_commitment
def tell_outcome(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Say whether it was kept, what was reported and what verified, and what each side makes of it.

    What it achieved opens the report, but milestones that are past their date come before that. Where the
    government says that it is complete and nobody differs, its words go to the annex.
    """
    at = noon_of(scope)
    verdict = tracking.verdicts_of([commitment], at=at)[commitment.pk]
    (tracks,) = tracking.tracks_of([commitment], jurisdiction=scope.place)
    yield Paragraph(read_sentence(replace(verdict, names_all=True)))
    if not (rows := tracking.leaves_of(commitment, at=at)):
        yield Gap(_("The commitment has no milestones."), write_address(commitment.get_absolute_url()))
        return
    counts = (
        Figure("milestones", _("Milestones"), str(len(rows)), is_shown=False, rank=2),
        Figure("kept", _("Verified milestones"), str(verdict.kept), is_shown=False, rank=2),
        *(replace(one, rank=1) for one in weigh_progress(tracks.progress, is_shown=False)),
    )
    yield from counts
    yield prove_standing(Paragraph(say_figures(counts)), *draw_loom(tracking.loom(rows)))
    for key, label, count in (
        ("late", _("Overdue milestones"), verdict.late - verdict.unreported),
        ("unreported", _("Milestones past their date, no report"), verdict.unreported),
    ):
        yield Figure(key, label, str(count), is_shown=False, rank=9 if count else 0)
    for side in tracks.speaking_sides:
        reply = side.reply and say_pair(_("Reply"), side.reply.text)
        why = side.assessment and side.assessment.explanation
        is_claim = (side.track, side.completion) == (Track.GOVERNMENT, Completion.COMPLETE)
        if is_claim and not (reply or tracks.is_different):
            yield prove_standing(*lay_prose(_("It is reported as concluded."), why))
        else:
            yield from lay_prose(side.sentence, why, reply)
    for one in published_evaluations().filter(commitment=commitment).select_related("commitment__plan__jurisdiction"):
        if uses_part(scope, "evaluations"):
            yield from (Heading(one.title), Paragraph(one.findings), cite_page(one, one.title))


@of_commitment
def tell_deliverables(scope: Scope, commitment: Commitment) -> Iterator[Told]:
    """Set each milestone beside what it delivered, and name every address of the commitment that leads nowhere."""
    edit = write_address(reverse("plans:edit_deliverables", args=[scope.place.slug, commitment.public_id]))
    links = links_of(commitment.plan, Q(pk=commitment.pk))
    known = {(one.about, one.url): one for one in links if one.kind == "deliverable"}
    rows = []
    for one in commitment.deliverables.select_related("milestone"):
        link = known[str(one), one.url]
        what = join_lines(one.title, link.clickable_url, link.state.label if link.is_wrong else "")
        rows.append((one.step or (name_milestone(one.milestone) if one.milestone else ""), what))
    if rows:
        yield Figure("deliverables", _("Deliverables"), str(len(rows)), is_shown=False)
        yield table((_("Milestone"), _("What it delivered")), rows, (7, 4))
    else:
        yield Gap(_("Nobody has said what its milestones delivered."), edit)
    for link in links:
        if link.is_wrong:
            says = _("Link of “%(what)s”. %(state)s.") % {"what": link.about, "state": link.state.label}
            yield Gap(says, edit if link.kind == "deliverable" else write_address(links_url(commitment.plan)))
