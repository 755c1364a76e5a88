"""Every change of a report."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from decimal import Decimal

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.diagnostics.requests import events, policies
from tequio.diagnostics.requests.models import RequestReport, RequestTally
from tequio.diagnostics.requests.queries.counting import PeriodCount
from tequio.diagnostics.requests.queries.reports import every_report, write_text
from tequio.diagnostics.requests.vocab import ReportState
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit, record


@transaction.atomic
def save_report(
    *,
    jurisdiction: Jurisdiction,
    report: RequestReport | None = None,
    title: str,
    caveat: str = "",
    counted: PeriodCount | None,
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> RequestReport:
    """Draft a report of what `count_period` counted, or change one; without a count, its figures stay."""
    report = _lock_report(report) if report else RequestReport(jurisdiction=jurisdiction)
    require(policies.can_change_report(actor, report))
    before = write_text(report)[1] if report.pk else ""
    report.title, report.caveat = tidy(title), tidy(caveat)
    if not report.title:
        raise Refused("title", _("Write something here."))
    if counted:
        report.starts_on, report.ends_on, report.topics = counted.starts_on, counted.ends_on, counted.topics
    report.save()
    if counted:
        _replace_tallies(report, counted)
    if (text := write_text(report)[1]) == before:
        return report
    return _state_report(report, text, reason, actor, at)


@transaction.atomic
def set_staff(
    *, report: RequestReport, staff: Mapping[int, Decimal | None], reason: str = "", actor: Actor, at: datetime
) -> RequestReport:
    """Say how many people answered requests in the period of a report, by the key of each institution (R161)."""
    report = _lock_report(report)
    require(policies.can_change_report(actor, report))
    before, tallies = write_text(report)[1], list(report.tallies.filter(institution__in=list(staff)))
    for one in tallies:
        one.staff = staff[one.institution_id or 0]
    RequestTally.objects.bulk_update(tallies, ["staff"])
    if (text := write_text(report)[1]) == before:
        return report
    return _state_report(report, text, reason, actor, at)


@transaction.atomic
def publish_report(*, report: RequestReport, actor: Actor, at: datetime) -> RequestReport:
    """Make a report public, as it was counted. Once more changes nothing."""
    report = _lock_report(report)
    require(policies.can_change_report(actor, report))
    if report.is_public:
        return report
    report.state = ReportState.PUBLISHED
    report.save()
    fact = events.RequestReportPublished(tenant=report.jurisdiction.urn, subject=report.urn, text=write_text(report)[1])
    record(fact, actor=actor, at=at)
    return report


@transaction.atomic
def withdraw_report(*, report: RequestReport, reason: str, actor: Actor, at: datetime) -> RequestReport:
    """Take a report from the public list; its page stays, with the reason."""
    report = _lock_report(report)
    require(policies.can_withdraw_report(actor, report))
    report.state, report.reason = ReportState.WITHDRAWN, take_reason(reason)
    report.save()
    why = hash_text(report.reason)
    record(
        events.RequestReportWithdrawn(tenant=report.jurisdiction.urn, subject=report.urn, why=why), actor=actor, at=at
    )
    return report


@transaction.atomic
def delete_report(*, report: RequestReport, actor: Actor, at: datetime) -> None:
    """Delete a report that was never public; the requests stay."""
    report = _lock_report(report)
    require(policies.can_delete_report(actor, report))
    trace = events.RequestReportDeleted(
        tenant=report.jurisdiction.urn, subject=report.urn, before={"title": report.title}
    )
    report.delete()
    audit(trace, actor=actor, at=at)


def _lock_report(report: RequestReport) -> RequestReport:
    return lock_row(every_report(), report.pk)


def _replace_tallies(report: RequestReport, counted: PeriodCount) -> None:
    """Put new figures in place of the old; each institution keeps its staff."""
    if not counted.tallies[0].received:
        raise Refused(
            "starts_on",
            _("There are no imported requests on these dates. Choose other dates, or import the file for that period."),
        )
    staff = {one.institution_id: one.staff for one in report.tallies.all()}
    report.tallies.all().delete()
    for one in counted.tallies:
        one.pk, one.report, one.staff = None, report, staff.get(one.institution_id)
    RequestTally.objects.bulk_create(counted.tallies)


def _state_report(report: RequestReport, text: str, reason: str, actor: Actor, at: datetime) -> RequestReport:
    place = report.jurisdiction.urn
    if report.is_public:
        report.reason = take_reason(reason)
        report.save()
        fact = events.RequestReportCorrected(tenant=place, subject=report.urn, text=text, why=hash_text(report.reason))
        record(fact, actor=actor, at=at)
    else:
        audit(events.RequestReportDrafted(tenant=place, subject=report.urn), actor=actor, at=at)
    return report
