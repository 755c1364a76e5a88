"""The progress of a thematic axis (R178): its indicator formats, its milestones, and what is missing."""

from __future__ import annotations

from collections.abc import Iterator

from django.utils.translation import gettext as _

from tequio.paper.writing import Heading, Items, Paragraph, table
from tequio.people.queries import Visitor
from tequio.reports.sections.accounts import steps
from tequio.reports.sections.accounts.days import look_back, read_days
from tequio.reports.sections.prose import (
    lay_prose,
    say_responsible,
    write_sentence,
)
from tequio.reports.sections.saying import (
    cite_page,
    join_lines,
    name_commitment,
    uses_part,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Proof, Scope, Told
from tequio.tracking import queries as tracking
from tequio.tracking.formats import queries as formats
from tequio.tracking.formats.models import FilledFormat, FormatEvidence
from tequio.tracking.formats.queries.formats import FilledRow
from tequio.tracking.queries.lists import public
from tequio.web.templatetags.tequio import day


def tell_facts(scope: Scope) -> Iterator[Told]:
    """Say which axis it is, so that the report can be read apart from the act that it is annexed to."""
    axis = scope.commitment
    if axis is None or not tracking.is_public(axis):
        return
    verdict = tracking.verdicts_of([axis], at=read_days(scope).until)[axis.pk]
    yield from lay_prose(
        _("The axis “%(title)s” is part of “%(plan)s”.") % {"title": name_commitment(axis), "plan": axis.plan.name},
        say_responsible(one.text for one in verdict.answerers),
    )
    if goals := tuple(filter(None, (axis.goal, *(f"{one.label} {one.text}".strip() for one in axis.goals.all())))):
        yield from (Paragraph(_("This is what it sets out to achieve:")), Items(goals))
    yield cite_page(axis, axis.title)


def tell_formats(scope: Scope) -> Iterator[Told]:
    """Tell each format that the axis sent: indicator by indicator, its answers and its evidence."""
    if not uses_part(scope, "formats"):
        return
    asked, others = _sort_formats(scope)
    if not asked:
        yield Paragraph(_("No indicator format of this axis belongs to the period."))
    for one in others:
        said = _("The format “%(label)s”, due on %(day)s, lies outside the days of this report.")
        yield Gap(said % {"label": one.label, "day": day(one.due_on)}, write_address(one.format.get_absolute_url()))
    for one in asked:
        if not one.response.submitted_at or not one.response.is_submitted:
            yield Paragraph(_say_unsent(one))
            continue
        yield Heading(one.label)
        said = _("%(who)s sent this format on %(sent)s; it was due on %(due)s.")
        sent = scope.place.day_of(one.response.submitted_at)
        yield Paragraph(write_sentence(said, who=one.institution.name, sent=sent, due=one.due_on))
        yield Proof(_("The formats as they were sent"), (Paragraph(_say_origin(one)),))
        for row in formats.indicator_rows(one, Visitor()):
            if row.is_asked:
                yield from _tell_indicator(one, row)


def tell_progress(scope: Scope) -> Iterator[Told]:
    """Tell how the milestones of the axis stood."""
    look = look_back(scope)
    for one in look.commitments:
        yield look.note
        yield from steps.tell_commitment(one, look.reasons)
        yield from steps.find_shots(one.evidence, read_days(scope).first).get(one.commitment.pk, ())


def tell_missing(scope: Scope) -> Iterator[Told]:
    """List the formats that were not sent, the indicators that nothing proves, and the milestones that were late."""
    look, lacking = look_back(scope), []
    for one in formats.missing_of(_sort_formats(scope)[0]) if uses_part(scope, "formats") else ():
        if one.section:
            said = _("%(label)s: the indicator “%(title)s” has no evidence.")
            lacking.append(said % {"label": one.filled.label, "title": one.section.title})
            yield Gap(lacking[-1], write_address(one.filled.get_absolute_url()))
        else:
            lacking.append(_say_unsent(one.filled))
            yield Gap(lacking[-1], write_address(one.filled.format.get_absolute_url()))
    said = _("The milestone “%(title)s” was due on %(day)s, and was not finished.")
    unreported = _("The milestone “%(title)s” is past its date (%(day)s), no report.")
    lacking += [
        write_sentence(unreported if row.is_late_unreported else said, title=row.milestone.short, day=row.ends_on)
        for row in look.rows
        if row.is_late
    ]
    if look.commitments:
        yield Figure("missing", _("What is missing"), str(len(lacking)), is_shown=False)
        yield Items(tuple(lacking)) if lacking else Paragraph(_("Nothing that was due is missing."))


def _sort_formats(scope: Scope) -> tuple[list[FilledFormat], list[FilledFormat]]:
    """Return the formats of the period, and the others. One of no period of the plan counts where it is due or sent."""
    days = read_days(scope)
    last = scope.last or days.last

    def belongs(one: FilledFormat) -> bool:
        if one.period:
            return one.period.starts_on <= last and days.first <= one.period.ends_on
        sent = one.response.submitted_at
        return days.first <= one.due_on <= last or bool(sent and days.since <= sent <= days.until)

    related = ("commitment__plan__jurisdiction", "institution", "format__plan__jurisdiction", "response__version")
    found = FilledFormat.objects.filter(public("commitment__"), commitment=scope.commitment)
    every = list(found.select_related("period", *related))
    return [one for one in every if belongs(one)], [one for one in every if not belongs(one)]


def _say_unsent(one: FilledFormat) -> str:
    said = _("%(who)s has not sent the format “%(label)s”; its last day: %(day)s.")
    return write_sentence(said, who=one.institution.name, label=one.label, day=one.due_on)


def _say_origin(one: FilledFormat) -> str:
    approved = one.format.approved_in
    return join_lines(
        one.label,
        write_address(one.get_absolute_url()),
        _("The format was approved in: %(session)s.") % {"session": approved.rstrip(".")} if approved else "",
        _("The answers are as they were sent; their evidence is that of the day of the data."),
        " ".join((_("Fingerprint of the answers (SHA-256):"), one.response.sha256)),
    )


def _tell_indicator(filled: FilledFormat, row: FilledRow) -> Iterator[Told]:
    yield Heading(": ".join(dict.fromkeys(filter(None, (row.section.heading, row.section.title)))) or _("Indicator"), 2)
    for text, answer in row.answers:
        if answer and answer.number is not None:
            yield Figure(f"{filled.public_id}-{answer.question.code}", text, answer.answer_text, is_shown=False)
    if cells := [(text, answer.answer_text if answer else "–") for text, answer in row.answers]:
        yield table((_("Question"), _("Information")), cells, (3, 2))
    proofs = [_cite_piece(one) for one in row.pieces]
    if row.is_waiting:
        proofs.append(_("Evidence was submitted, and is awaiting review."))
    yield Paragraph(join_lines(*proofs) or _("No evidence"), "note")


def _cite_piece(piece: FormatEvidence) -> str:
    return join_lines(
        _("Accepted evidence") + f": {piece.title} ({piece.credit})",
        piece.url or write_address(piece.get_absolute_url()),
    )
