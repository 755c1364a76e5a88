"""Publishing a report, version by version, and ending it."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import ngettext

from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.policy import Decision, require
from tequio.kit.reason import take_reason
from tequio.kit.versions import read_ahead
from tequio.people.actions import Workflow
from tequio.people.vocab import Publicity
from tequio.record.actions import record
from tequio.reports import events, policies
from tequio.reports.actions._locking import lock_report, show_details
from tequio.reports.models import Draft, Edition, Report
from tequio.reports.queries.documents import write_document
from tequio.reports.queries.obstacles import check_draft
from tequio.reports.queries.signed import read_signed


def publish_report(*, report: Report, reason: str = "", seen: str = "", actor: Actor, at: datetime) -> Report:
    """Publish the draft as it is; again, with a reason, as the next version. One that says the same is none.

    Raises Refused if it is no longer the draft that `seen` names, if the site tells something else by now, or if
    nobody read the words whose figures moved. The draft is judged before the transaction.
    """
    require(policies.can_write_report(actor, report))
    is_ready = read_ahead(lambda: check_draft(report.pk, seen, at))
    with transaction.atomic():
        report = lock_report(report)
        require(policies.can_write_report(actor, report))
        if not is_ready():
            return report
        draft, today = report.draft, report.jurisdiction.day_of(at)
        report.reason = take_reason(reason) if report.version else ""
        last = max(report.version, read_signed(report).newest)  # after a restore, the record may know later ones
        report.state, report.version, report.issued_on = Publicity.PUBLISHED, last + 1, today
        show_details(report)
        report.save()
        issued = {"version": report.version, "issued_on": today.isoformat(), "reason": report.reason}
        text, digest = encode_document(write_document(draft) | issued)
        Edition.objects.create(report=report, number=report.version, issued_on=today, reason=report.reason, text=text)
        why = hash_text(report.reason) if report.reason else ""
        under = (report.commitment or report.plan or report).urn
        fact = events.ReportPublished(**report.envelope, number=report.version, under=under, text=digest, why=why)
        record(fact, actor=actor, at=at)
    return report


class ReportWorkflow(Workflow[Report]):
    """How a report ends. It is begun and written by its own actions, and each publication is a numbered version."""

    model = Report
    drafted, deleted = events.ReportDrafted, events.ReportDeleted
    published, withdrawn = events.ReportPublished, events.ReportWithdrawn
    erases = True

    def can_keep(self, actor: Actor, item: Report) -> Decision:
        return policies.is_writer(actor, item)

    def publish(self, *, item: Report, revision: int | None = None, actor: Actor, at: datetime) -> Report:
        return publish_report(report=item, actor=actor, at=at)

    def describe_facts(self, item: Report) -> dict[str, Any]:
        above = item.commitment or item.plan
        return {"number": item.version, "under": above.urn if above else "", "title": hash_text(item.title)}

    def list_warnings(self, item: Report, step: str) -> Iterable[Any]:
        if step == "withdraw":
            n = item.editions.count()
            yield ngettext(
                "Its version and its draft are erased. The title stays.",
                "Its %(n)s versions and its draft are erased. The title stays.",
                n,
            ) % {"n": n}

    def prepare(self, item: Report, step: str, actor: Actor, at: datetime) -> None:
        Edition.objects.filter(report=item).delete()
        Draft.objects.filter(report=item).delete()


WORKFLOW = ReportWorkflow()
