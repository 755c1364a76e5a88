"""Every change of a report."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import datetime
from decimal import Decimal

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.diagnostics.requests import events, policies
from tequio.diagnostics.requests.models import RequestReport, RequestTally
from tequio.diagnostics.requests.queries.counting import PeriodCount
from tequio.diagnostics.requests.queries.reports import write_text
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.text import tidy
from tequio.people.actions import Workflow
from tequio.people.models import Jurisdiction


class ReportWorkflow(Workflow[RequestReport]):
    """The life of a report; `save_report` and `set_staff` write it."""

    model = RequestReport
    drafted, deleted = events.RequestReportDrafted, events.RequestReportDeleted
    published, corrected = events.RequestReportPublished, events.RequestReportCorrected
    withdrawn = events.RequestReportWithdrawn

    def can_keep(self, actor: Actor, item: RequestReport) -> Decision:
        return policies.can_keep_requests(actor, item.jurisdiction_id)

    def hash_words(self, item: RequestReport) -> str:
        return write_text(item)[1]

    def list_warnings(self, item: RequestReport, step: str) -> Iterator[str]:
        if step == "publish":
            yield _(
                "Everybody will be able to read its figures, its topics and each topic's words. Each later change "
                "needs a reason."
            )


WORKFLOW = ReportWorkflow()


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
    report = WORKFLOW.lock(report) if report else RequestReport(jurisdiction=jurisdiction)
    require(WORKFLOW.can_change(actor, report))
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
    return WORKFLOW.save_revision(report, reason, None, actor, at, text=text)


@transaction.atomic
def set_staff(
    *, report: RequestReport, staff: Mapping[int, Decimal | None], reason: str = "", actor: Actor, at: datetime
) -> RequestReport:
    """Say how many people answered requests in the period of a report, by the key of each institution (R161)."""
    report = WORKFLOW.lock(report)
    require(WORKFLOW.can_change(actor, report))
    before, tallies = write_text(report)[1], list(report.tallies.filter(institution__in=list(staff)))
    for one in tallies:
        one.staff = staff[one.institution_id or 0]
    RequestTally.objects.bulk_update(tallies, ["staff"])
    if (text := write_text(report)[1]) == before:
        return report
    return WORKFLOW.save_revision(report, reason, None, actor, at, text=text)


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
