"""Publishing a report, version by version, and ending it."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.versions import read_ahead
from tequio.people.actions import Workflow
from tequio.people.vocab import Publicity
from tequio.record.actions import record
from tequio.reports import events, policies
from tequio.reports.actions._locking import lock_report, show_details
from tequio.reports.models import Draft, Edition, Report
from tequio.reports.queries.collecting import collect_data, count_facts
from tequio.reports.queries.documents import is_news, mark_draft, write_document
from tequio.reports.queries.passages import find_moved, find_writable
from tequio.reports.queries.phases import keep_phases
from tequio.reports.queries.reports import find_edition
from tequio.reports.queries.signed import read_signed


def publish_report(*, report: Report, reason: str = "", seen: str = "", actor: Actor, at: datetime) -> Report:
    """Publish the draft as it is; again, with a reason, as the next version. One that says the same is none.

    Raises Refused if it is no longer the draft that `seen` names, if the site tells something else by now, or if
    nobody read the words whose figures moved. The draft is judged before the transaction.
    """
    require(policies.can_write_report(actor, report))
    is_ready = read_ahead(lambda: _is_ready(report.pk, seen, at))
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


def _is_ready(report: int, seen: str, at: datetime) -> bool:
    """Tell whether a report has a draft that says something new; raise Refused if that cannot be published."""
    draft = Draft.objects.select_related("report__jurisdiction").filter(report=report).first()
    if not draft or not is_news(draft, find_edition(draft.report)):
        return False
    if seen and seen != mark_draft(draft):
        raise Refused(None, _("The draft changed since you read it. Go back to it, read it, and publish from there."))
    today = draft.report.jurisdiction.day_of(at)
    is_fresh = (draft.data_on, draft.record_size) == (today, count_facts())
    if not draft.data_on or not (is_fresh or _tells_the_same(draft, today)):
        raise Refused(None, _("The data have changed. Go back to the draft, choose “Update the data”, and read it."))
    if moved := find_moved(draft):
        chapters = find_writable(draft)
        headings = "; ".join(chapters[key].heading for key in moved)
        raise Refused(
            None, _("Figures changed since this text was written: %(list)s. Read it first.") % {"list": headings}
        )
    if not write_document(draft)["parts"]:
        raise Refused(None, _("This report says nothing yet. Write a chapter first."))
    return True


def _tells_the_same(draft: Draft, today: date) -> bool:
    return bool(keep_phases(draft, collect_data(draft.report, draft.outline, today).data) == draft.data)
