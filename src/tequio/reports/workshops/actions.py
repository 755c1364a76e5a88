"""Writing the report of a workshop: its counts and its words are kept, read and published together."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.gatherings.actions import report_gathering
from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import LessonKind
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import split_points
from tequio.record.actions import audit
from tequio.reports import actions as reports
from tequio.reports.events import ReportDrafted
from tequio.reports.models import Draft
from tequio.reports.queries.passages import Moved, find_moved, find_writable, read_words
from tequio.reports.vocab import LONGEST_LINE
from tequio.reports.workshops import policies, queries
from tequio.reports.workshops.models import WorkshopDraft
from tequio.reports.workshops.vocab import CHAPTERS, KIND
from tequio.training.models import Workshop
from tequio.training.reporting.queries import name_once


@transaction.atomic
def save_draft(*, workshop: Workshop, values: Mapping[str, Any], seen: str = "", actor: Actor, at: datetime) -> None:
    """Keep some fields of the form, however unfinished. Raises Refused if somebody else saved since it was `seen`."""
    workshop = _lock_workshop(workshop)
    require(policies.can_report_workshop(actor, workshop, at))
    answers = queries.read_answers(workshop)
    said = answers.values | dict(values)
    typed = {name: said[name] for name, known in answers.known.items() if said[name] != known}
    if seen and seen != answers.mark and typed != answers.draft.typed:
        raise Refused("seen", _("Somebody else saved this meanwhile: look at it again before you save."))
    answers.draft.typed, answers.draft.preview = typed, {}
    answers.draft.save()
    audit(_trace_draft(workshop), actor=actor, at=at)


@transaction.atomic
def prepare_preview(*, workshop: Workshop, actor: Actor, at: datetime) -> None:
    """Keep the report as it would be published now. Raises Refused for whatever would refuse its publication.

    A report tells only what is public, so the counts are published to write it, and all of that is rolled back.
    """
    workshop = _lock_workshop(workshop)
    require(policies.can_report_workshop(actor, workshop, at))
    answers = queries.read_answers(workshop)
    with transaction.atomic():
        draft, moved = _write_report(answers, "…", actor, at)
        answers.draft.preview = queries.describe_preview(draft) | {"moved": [one._asdict() for one in moved]}
        transaction.set_rollback(True)
    answers.draft.save()
    audit(_trace_draft(workshop), actor=actor, at=at)


@transaction.atomic
def publish_draft(*, workshop: Workshop, reason: str = "", seen: str = "", actor: Actor, at: datetime) -> None:
    """Publish what happened and its report, or neither; again, with a reason, as the report's next version.

    Raises Refused if the report would say something else than the preview that was `seen`.
    """
    workshop = _lock_workshop(workshop)
    require(policies.can_report_workshop(actor, workshop, at))
    answers = queries.read_answers(workshop)
    if not answers.draft.pk:
        return
    draft, _moved = _write_report(answers, reason, actor, at)
    reports.publish_report(report=draft.report, reason=reason, seen=seen, actor=actor, at=at)
    answers.draft.delete()
    audit(_trace_draft(workshop), actor=actor, at=at)


@transaction.atomic
def discard_draft(*, workshop: Workshop, actor: Actor, at: datetime) -> None:
    """Forget what was typed and not published."""
    workshop = _lock_workshop(workshop)
    require(policies.can_report_workshop(actor, workshop, at))
    if not WorkshopDraft.objects.filter(workshop=workshop).delete()[0]:
        return
    audit(_trace_draft(workshop), actor=actor, at=at)


def _lock_workshop(workshop: Workshop) -> Workshop:
    met: Gathering = lock_row(Gathering.objects.select_related("jurisdiction"), workshop.gathering_id)
    return met.workshop


def _trace_draft(workshop: Workshop) -> ReportDrafted:
    return ReportDrafted(tenant=workshop.jurisdiction.urn, subject=workshop.urn)


def _write_report(answers: queries.Answers, reason: str, actor: Actor, at: datetime) -> tuple[Draft, list[Moved]]:
    """Publish what happened, and write the report's draft; return it, and the figures that its words still quote."""
    by: dict[str, Any] = {"actor": actor, "at": at}
    workshop, said = answers.workshop, answers.values
    _report_facts(answers, reason, by)
    details = {name: said[name] for name in ("credit", "licence")}
    if report := answers.report:
        reports.describe_report(report=report, details=details, **by)
        reports.renew_report(report=report, **by)
    else:
        details["title"] = Truncator(f"{workshop.get_activity_display()}: {workshop}").chars(LONGEST_LINE)
        about = _lock_workshop(workshop)  # as it is now: reported
        report = reports.begin_report(jurisdiction=workshop.jurisdiction, kind=KIND, about=about, details=details, **by)
    before = Draft.objects.get(report=report)
    moved = find_moved(before)
    for key in find_writable(before):
        was = read_words(before, key)
        if (text := said.get(key, was) if key in CHAPTERS else was) != was:
            moved.pop(key, None)
        if text or was:
            reports.write_passage(report=report, key=key, text=text, is_rich=True, **by)
    quoted = dict.fromkeys(one for some in moved.values() for one in some if one.is_quoted)
    return Draft.objects.get(report=report), list(quoted)


def _report_facts(answers: queries.Answers, reason: str, by: dict[str, Any]) -> None:
    met, said = answers.workshop.gathering, answers.values
    report_gathering(
        gathering=met,
        summary=said["summary"],
        attendance=[{"sector": sector, **row} for sector, row in (said["counts"] or answers.door).items()],
        moments=[{"title": one.title, "text": one.text} for one in met.moments.all()],
        lessons=_merge_lessons(met, split_points(said["recommendations"])),
        links=said["links"],
        minute={"parties": "\n".join(name_once(met.jurisdiction, split_points(said["parties"])))},
        revision=met.revision,
        reason=reason,
        **by,
    )


def _merge_lessons(met: Gathering, lines: list[str]) -> list[Mapping[str, Any]]:
    """Give each line its recommendation: the one that says the same, else the one that stood in its place.

    So a task survives a corrected typo, and where lines come or go it passes to no other words.
    """
    rows: list[Mapping[str, Any]] = list(met.lessons.values("pk", "kind", "text", "addressee"))
    old = [one for one in rows if one["kind"] == LessonKind.RECOMMENDATION]
    words = [" ".join(one["text"].split()) for one in old]
    if words == lines:
        return rows
    same, merged = dict(zip(words, old, strict=True)), [one for one in rows if one not in old]
    for place, line in enumerate(lines):
        is_reworded = len(old) == len(lines) and words[place] not in lines
        was = old[place] if is_reworded else {"kind": LessonKind.RECOMMENDATION}
        merged.append(same.pop(line) if line in same else {**was, "text": line})
    return merged
