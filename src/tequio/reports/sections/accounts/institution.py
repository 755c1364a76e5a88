"""The accountability of one institution: its steps, the questions that it was asked, its agreements and its data."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date
from typing import Any

from django.db.models import Count, Exists, Max, OuterRef, Q
from django.utils.translation import gettext as _

from tequio.agreements.pacts.models import PactParty
from tequio.agreements.pacts.queries.owing import judge_promise, promised_datasets
from tequio.agreements.pacts.vocab import PactState
from tequio.catalogue.queries.datasets import of_institution, published_datasets
from tequio.catalogue.queries.places import PART_CODE
from tequio.catalogue.vocab import Standing
from tequio.contributions.models import Answer, Contribution
from tequio.contributions.vocab import Origin, State
from tequio.forum.floor.models import Agreement
from tequio.forum.followup.vocab import OPEN
from tequio.paper.writing import Heading, Paragraph, table
from tequio.people.models import Institution
from tequio.people.queries import institution_and_merged
from tequio.reports.sections.accounts import meetings, steps
from tequio.reports.sections.accounts.days import Look, count_figure, look_back, read_days
from tequio.reports.sections.saying import (
    cite_page,
    draw_loom,
    join_lines,
    name_commitment,
    uses_part,
    write_address,
)
from tequio.reports.sections.telling import Scope, Told
from tequio.tracking.queries import LeafRow
from tequio.tracking.queries.questions import questions_to
from tequio.tracking.queries.word import OwedStep, Word, words_of
from tequio.tracking.vocab import Status
from tequio.web.loom import Row
from tequio.web.templatetags.tequio import day


def tell_word(scope: Scope) -> Iterator[Told]:
    """Tell for how many steps it answered at the end of the period, in which commitments, and how they stood."""
    if not (body := _find_listed(scope)):
        return
    word, look = _recall_word(scope, body)
    yield look.note
    yield Paragraph(f"{word.headline} {word.detail}", "lede")
    counted = (
        ("steps", _("Milestones it is responsible for"), word.steps),
        ("kept", _("Verified milestones"), word.kept_steps),
        ("late", _("Overdue milestones"), word.reported_late),
        ("unreported", _("Past their date, no report"), word.unreported_steps),
        ("unproven", _("Milestones without evidence"), word.unproven),
    )
    yield from (count_figure(key, label, len(own), is_shown=bool(word.steps)) for key, label, own in counted)
    yield from draw_loom([Row("", word.threads)])
    names = {one.commitment.pk: name_commitment(one.commitment) for one in look.commitments}
    rows = [
        (
            names[one.commitment.pk],
            one.commitment.plan.name,
            _("It leads") if one.is_lead else _("It takes part"),
            one.in_short,
        )
        for one in word.stakes
    ]
    if rows:
        yield table((_("Commitment"), _("Action plan"), _("Its part"), _("Its milestones")), rows, (3.4, 3, 1.4, 2.4))
    yield cite_page(body, body.name)


def tell_kept(scope: Scope) -> Iterator[Told]:
    """Tell the steps that were verified in the period, and all evidence of its steps that was accepted in it."""
    if not (body := _find_listed(scope)):
        return
    (word, look), days = _recall_word(scope, body), read_days(scope)
    kept = [row for row in _pick_rows(look, word.kept_steps) if row.since and row.since >= days.since]
    own = {one.pk for one in (*word.steps, *word.arrears)}
    every: list[Any] = [piece for one in look.commitments for piece in one.evidence if piece.milestone_id in own]
    pieces = [one for one in every if one.reviewed_at and one.reviewed_at >= days.since]
    yield count_figure("kept", _("Milestones verified in the period"), len(kept), is_shown=bool(kept))
    yield count_figure("pieces", _("Accepted items of evidence"), len(pieces), is_shown=bool(pieces))
    if kept:
        yield Heading(_("Verified milestones"))
        yield from steps.lay_owed(kept, names_who=False)
    elif word.steps:
        yield Paragraph(_("None of its milestones was verified in this period."))
    if pieces:
        yield from steps.prove_evidence(pieces)
        yield from (shot for own in steps.find_shots(pieces, days.first).values() for shot in own)


def tell_open(scope: Scope) -> Iterator[Told]:
    """Tell what was late, what waited for its review, and what it had inherited late."""
    if not (body := _find_listed(scope)):
        return
    word, look = _recall_word(scope, body)
    lists = (
        ("unreported", _("Past their date, no report"), [one for one in word.unreported_steps if not one.left_late]),
        ("late", _("Overdue milestones"), [one for one in word.reported_late if not one.left_late]),
        ("left", _("Already overdue at the succession"), [one for one in word.late if one.left_late]),
        ("arrears", _("Inherited overdue"), [one for one in word.arrears if one.status != Status.FINISHED]),
        ("claims", _("Reported, not verified"), [one for one in word.steps if one.is_claim]),
    )
    if word.steps and not any(own for _key, _heading, own in lists):
        yield Paragraph(_("Nothing that was due is missing."))
    for key, heading, own in lists:
        yield count_figure(key, heading, len(own), is_shown=False)
        if rows := _pick_rows(look, own):
            yield Heading(heading)
            yield from steps.lay_owed(rows, names_who=False)
    yield from steps.find_gaps(_pick_rows(look, word.late))


def tell_questions(scope: Scope) -> Iterator[Told]:
    """Count what it answered in the period, and what waited at its end. Words may be erased, so none are copied."""
    if not (body := _find_listed(scope)):
        return
    days = read_days(scope)
    commitments = [one.commitment for one in words_of([body], at=days.until)[body.pk].stakes]
    own = Answer.objects.filter(
        point__contribution=OuterRef("pk"), office__institution__in=institution_and_merged(body.pk)
    )
    said = Contribution.objects.without_error_reports().filter(
        Exists(own),
        thread__subject__in=[body.urn, *(one.urn for one in commitments)],
        state=State.SHOWN,
        origin__in=(Origin.SITE, Origin.ENTERED),
        submitted_at__lte=days.until,
        answered_at__gte=days.since,
    )
    settled: list[Any] = list(said.values_list("answered_at", "due_on"))
    in_time = [not due or scope.place.day_of(at) <= due for at, due in settled if at <= days.until]
    unanswered = (one.contribution for one in questions_to(body, commitments, at=days.until).waiting)
    waiting = [due for at, due in settled if at > days.until]
    waiting += [one.due_on for one in unanswered if one.submitted_at <= days.until]
    counted = (
        ("answered", _("Answered in the period"), len(in_time)),
        ("in-time", _("Answered in time"), sum(in_time)),
        ("waiting", _("Unanswered at its end"), len(waiting)),
        ("overdue", _("Unanswered and overdue"), sum(bool(due and due < days.judged_at.date()) for due in waiting)),
    )
    yield from (count_figure(*one, is_shown=bool(in_time or waiting)) for one in counted)
    if not in_time and not waiting:
        yield Paragraph(_("No question or comment waited for its answer in this period."))


def tell_agreements(scope: Scope) -> Iterator[Told]:
    """Tell the agreements of sessions that it had to see to in the period."""
    body = _find_listed(scope)
    if not body or not uses_part(scope, "forum"):
        return
    days = read_days(scope)
    own = meetings.recall_agreements(scope).filter(Agreement.answered_by(institution_and_merged(body.pk)))
    lately = Q(session__starts_at__gte=days.since) | Q(notes__at__range=(days.since, days.until))
    found = list(own.filter(Q(state__in=OPEN) | Q(pk__in=Agreement.objects.filter(lately).values("pk"))))
    yield count_figure("agreements", _("Agreements of sessions"), len(found), is_shown=False)
    yield (
        meetings.lay_agreements(scope, found) if found else Paragraph(_("No agreement of a session was in its charge."))
    )


def tell_datasets(scope: Scope) -> Iterator[Told]:
    """Tell the datasets that it had published, and those that it promised in an agreement."""
    body = _find_listed(scope)
    if body and uses_part(scope, PART_CODE):
        yield from _tell_published(scope, body)
    if body and uses_part(scope, "agreements"):
        yield from _tell_promised(scope, body)


def _find_listed(scope: Scope) -> Institution | None:
    """Return the institution, or the one that it was merged into; none that only drafts name."""
    body = scope.institution.current if scope.institution else None
    return body if body and body.is_listed else None


def _recall_word(scope: Scope, body: Institution) -> tuple[Word, Look]:
    """Return its word with each step as it stood; without plans that had not begun, and what it inherited later."""
    days = read_days(scope)
    word = words_of([body], at=days.until)[body.pk]
    begun = [one for one in word.stakes if one.commitment.plan.start <= days.last]
    look = look_back(scope, [one.commitment.pk for one in begun])
    rows = {row.milestone.pk: row for row in look.rows}

    def recall(owed: Iterable[OwedStep]) -> list[OwedStep]:
        own = (one for one in owed if not one.inherited or one.inherited.inheritance.since <= days.last)
        return [_recall_step(one, rows[one.pk], days.last) for one in own if one.pk in rows]

    stakes = [replace(one, steps=recall(one.steps), arrears=recall(one.arrears)) for one in begun]
    then = Word(
        [step for one in stakes for step in one.steps],
        arrears=[step for one in stakes for step in one.arrears],
        stakes=stakes,
        has_ended=bool(body.ended_on and body.ended_on <= days.last),
    )
    return then, look


def _recall_step(step: OwedStep, row: LeafRow, last: date) -> OwedStep:
    if step.left_late and step.left_late.inheritance.since <= last:
        return step
    then = step._replace(status=row.status, is_claim=row.is_claim, has_evidence=row.has_evidence, left_late=None)
    return then._replace(ends_on=row.ends_on, days_late=row.days_late, is_silent=not row.is_confirmed)


def _pick_rows(look: Look, owed: Iterable[OwedStep]) -> list[LeafRow]:
    keys = {one.pk for one in owed}
    return [row for row in look.rows if row.milestone.pk in keys]


def _tell_published(scope: Scope, body: Institution) -> Iterator[Told]:
    days = read_days(scope)
    by_then = Q(versions__standing=Standing.PUBLISHED, versions__published_at__lte=days.until)
    found = published_datasets().filter(of_institution(body.pk))
    counted: Any = found.annotate(
        newest=Max("versions__published_at", filter=by_then),
        fresh=Count("versions", filter=by_then & Q(versions__published_at__gte=days.since)),
    )
    datasets = list(counted.exclude(newest=None).order_by("pk"))
    yield count_figure("datasets", _("Published datasets"), len(datasets), is_shown=bool(datasets))
    fresh = _("Versions in the period")
    yield count_figure("versions", fresh, sum(one.fresh for one in datasets), is_shown=bool(datasets))
    rows = (
        (
            join_lines(one.title, write_address(one.get_absolute_url())),
            one.get_frequency_display(),
            str(one.fresh),
            day(scope.place.day_of(one.newest)),
        )
        for one in datasets
    )
    columns = (_("Dataset"), _("Frequency"), fresh, _("Last version"))
    yield table(columns, rows, (5.4, 1.6, 1.6, 1.6)) if datasets else Paragraph(_("It had published no dataset here."))


def _tell_promised(scope: Scope, body: Institution) -> Iterator[Told]:
    days = read_days(scope)
    own = PactParty.answered_by(institution_and_merged(body.pk), "party__")
    found = promised_datasets().filter(own, pact__signed_on__lte=days.last, pact__ends_on__gte=days.first)
    over = {PactState.AMENDED.value: str(PactState.AMENDED.label)}
    judged = (judge_promise(one, scope.today) for one in found.select_related("pact").order_by("pact_id", "pk"))
    rows = [
        (
            one.promise.title,
            str(one.promise.pact),
            str(one.delivery.label) if one.delivery else over.get(one.promise.pact.state, _("Its agreement is over")),
        )
        for one in judged
    ]
    if rows:
        yield Heading(_("Datasets that it promised"))
        yield table((_("Dataset"), _("Data agreement"), _("Status")), rows, (3, 3, 2))
        yield Paragraph(_("The status of each is that of the day of the data."), "note")
