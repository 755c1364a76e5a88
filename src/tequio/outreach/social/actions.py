"""Bringing and reviewing a report of social networks. It is published and withdrawn as every item is."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.kit import when
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.outreach import events, policies
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.social import document, queries, vocab
from tequio.outreach.social.imports.cells import mask_people
from tequio.outreach.social.merging import find_period
from tequio.outreach.social.models import SocialReport, SocialSource
from tequio.outreach.social.words import read_amount
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit

Sources = Sequence[tuple[str, vocab.Reading]]  # the name of each file, and what it says


@transaction.atomic
def import_report(
    *, jurisdiction: Jurisdiction, title: str, sources: Sources, period: Sequence[date] = (), actor: Actor, at: datetime
) -> SocialReport:
    """Make a private report of some files. Without a period, it has theirs. Raises Refused."""
    require(policies.can_keep_outreach(actor, jurisdiction))
    if not tidy(title):
        raise Refused("title", _("Write something here."))
    report = SocialReport(jurisdiction=jurisdiction, title=tidy(title), edits={vocab.PERIOD: list(map(str, period))})
    _set_period(report, [reading for _name, reading in sources])
    report.save()
    _keep_sources(report, sources)
    _save_report(report, "", actor, at)
    return report


@transaction.atomic
def add_sources(*, report: SocialReport, sources: Sources, reason: str = "", actor: Actor, at: datetime) -> None:
    """Add files to a report. One that says the same as another is there already."""
    report = report.lock_row()
    require(WORKFLOW.can_change(actor, report))
    _keep_sources(report, sources)
    _save_report(report, reason, actor, at)


@transaction.atomic
def remove_source(*, report: SocialReport, id: str, reason: str = "", actor: Actor, at: datetime) -> None:
    """Take a file out of a report, unless it is the last one."""
    report = report.lock_row()
    require(WORKFLOW.can_change(actor, report))
    SocialSource.objects.filter(report=report, key=id).delete()
    if not report.sources.exists():
        raise Refused(None, _("It is the only source of this report: add the right one first."))
    _save_report(report, reason, actor, at)


@transaction.atomic
def choose_period(
    *, report: SocialReport, period: Sequence[date], reason: str = "", actor: Actor, at: datetime
) -> None:
    """Say which days count; without any, those of its files."""
    report = report.lock_row()
    require(WORKFLOW.can_change(actor, report))
    report.edits[vocab.PERIOD] = list(map(str, period))
    _save_report(report, reason, actor, at)


@transaction.atomic
def correct_figure(*, report: SocialReport, id: str, value: str, reason: str = "", actor: Actor, at: datetime) -> None:
    """Put a typed number, or none, in the place of a figure. The number that was read undoes that."""
    report = report.lock_row()
    require(WORKFLOW.can_change(actor, report))
    read = _require_row(queries.list_read(queries.work_report(report)), id)["figure"]
    try:
        amount, margin = read_amount(value, read.metric) if value else ("", "")
    except ValueError:
        raise Refused("value", _("Write a number such as 61,870 or 20.9k. Only averages have decimals.")) from None
    report.edits[id] = None if (amount, margin) == (read.value, read.margin) else {"value": amount, "margin": margin}
    _save_report(report, reason, actor, at)


@transaction.atomic
def correct_post(
    *, report: SocialReport, id: str, day: date | None, text: str, reason: str = "", actor: Actor, at: datetime
) -> None:
    """Correct the day or the words of a post. Without words, nothing leads to it either."""
    report = report.lock_row()
    require(WORKFLOW.can_change(actor, report))
    _require_row(report.posts, id)
    report.edits[id] = {"day": str(day or ""), "text": mask_people(text)} | ({} if text else {"url": ""})
    _save_report(report, reason, actor, at)


@transaction.atomic
def answer_doubt(*, report: SocialReport, id: str, answer: str, reason: str = "", actor: Actor, at: datetime) -> None:
    """Explain a doubt, which stays beside its answer. Without words it is open again."""
    report = report.lock_row()
    require(WORKFLOW.can_change(actor, report))
    _require_row(report.doubts, id)
    report.edits[id] = tidy(answer)
    _save_report(report, reason, actor, at)


def _require_row(rows: Sequence[dict[str, Any]], id: str) -> dict[str, Any]:
    if not (found := queries.find_row(rows, id)):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    return found


def _keep_sources(report: SocialReport, sources: Sources) -> None:
    for name, reading in sources:
        packed = document.pack_reading(reading)
        kept = {
            "name": tidy(name)[: vocab.LONGEST_LINE],
            "reading": packed,
            "unread": reading.unread[: vocab.MOST_UNREAD],
            "unread_count": len(reading.unread),
            "unused": reading.unused,
        }
        SocialSource.objects.get_or_create(report=report, key=document.make_id(json.dumps(packed)), defaults=kept)


def _set_period(report: SocialReport, readings: Sequence[vocab.Reading]) -> None:
    period = list(map(date.fromisoformat, report.edits[vocab.PERIOD])) or find_period(readings)
    if not (period or report.pk):
        raise Refused("starts_on", _("The sources do not say which days they cover. Write the first and the last."))
    start, end = period or (report.starts_on, report.ends_on)
    if not 0 <= (end - start).days < vocab.MOST_DAYS or start.year < when.EARLIEST:
        raise Refused("ends_on", _("Choose a period that ends after it begins, and lasts ten years at most."))
    report.starts_on, report.ends_on = start, end


def _save_report(report: SocialReport, reason: str, actor: Actor, at: datetime) -> None:
    """Work a report out anew. Where that changes what everybody reads, it is a correction and needs its reason."""
    before, readings = report.public_data, queries.list_readings(report)
    if len(readings) > vocab.MOST_SOURCES or sum(len(one.figures) for one in readings) > vocab.MOST_FIGURES:
        raise Refused("uploads", _("This is too much for one report. Make one for each year or network."))
    _set_period(report, readings)
    worked = document.work_out(readings, report.starts_on, report.ends_on, report.edits)
    if not worked["read"]:
        raise Refused("starts_on", _("No figure of these sources falls within the period."))
    for name in ("figures", "posts", "sums", "doubts"):
        setattr(report, name, worked[name])
    if report.public_data != before:
        WORKFLOW.save_revision(report, reason, None, actor, at)
    else:
        report.save()
        audit(WORKFLOW.build_event(events.ItemDrafted, report), actor=actor, at=at)
