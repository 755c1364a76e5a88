"""Publishing a report, version by version, and ending it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.files.actions import forget_file
from tequio.files.queries import examine_first, list_kept_pictures
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.versions import read_ahead
from tequio.people.actions import ErasableWorkflow
from tequio.people.vocab import Publicity
from tequio.record.actions import audit, record
from tequio.reports import events, policies
from tequio.reports.actions._locking import lock_report, show_details
from tequio.reports.models import Draft, Edition, Report
from tequio.reports.queries.documents import write_document
from tequio.reports.queries.obstacles import check_draft
from tequio.reports.queries.signed import Signed, read_signed
from tequio.tracking.actions import submit_evidence
from tequio.tracking.models import Evidence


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
        report.reason = take_reason(reason) if report.version else ""
        show_details(report)
        record(_keep_version(report, write_document(report.draft), read_signed(report), at), actor=actor, at=at)
    return report


@examine_first
@transaction.atomic
def hand_in_report(*, report: Report, piece: Mapping[str, Any], actor: Actor, at: datetime) -> Evidence:
    """Hand in the PDF of a version as evidence, and remember which file that was; `piece` is for `submit_evidence`."""
    report = lock_report(report)
    require(policies.can_write_report(actor, report))
    made = submit_evidence(**piece, actor=actor, at=at)
    if not made.file or made.file.original_id in report.proofs:
        return made
    report.proofs.append(made.file.original_id)
    report.save(update_fields=["proofs"])
    audit(events.ReportDrafted(**report.envelope, after={"proofs": report.proofs}), actor=actor, at=at)
    return made


def _keep_version(report: Report, document: Mapping[str, Any], signed: Signed, at: datetime) -> events.ReportPublished:
    """Save a document as the next version, and return its fact."""
    last, today = max(report.version, signed.newest), report.jurisdiction.day_of(at)  # a backup may lack later ones
    corrects = signed.taken_by if report.is_withdrawn else None
    report.state, report.version, report.issued_on = Publicity.PUBLISHED, last + 1, today
    report.save()
    issued = {"version": report.version, "issued_on": today.isoformat(), "reason": report.reason}
    text, digest = encode_document({**document, **issued})
    Edition.objects.create(report=report, number=report.version, issued_on=today, reason=report.reason, text=text)
    why, under = hash_text(report.reason) if report.reason else "", (report.commitment or report.plan or report).urn
    return events.ReportPublished(
        **report.envelope, number=report.version, under=under, text=digest, why=why, corrects=corrects
    )


class ReportWorkflow(ErasableWorkflow[Report]):
    """How a report ends and returns. Its own actions begin and write it, and each publication is a numbered version."""

    model = Report
    drafted, deleted = events.ReportDrafted, events.ReportDeleted
    published, withdrawn = events.ReportPublished, events.ReportWithdrawn
    erased = events.ReportErased
    restored = events.ReportPublished  # as its next version

    def can_keep(self, actor: Actor, item: Report) -> Decision:
        return policies.is_writer(actor, item)

    def publish(
        self,
        *,
        item: Report,
        values: Mapping[str, Any] | None = None,
        revision: int | None = None,
        actor: Actor,
        at: datetime,
    ) -> Report:
        return publish_report(report=item, actor=actor, at=at)

    def hash_words(self, item: Report) -> str:
        signed = read_signed(item)
        return signed.texts.get(signed.newest, "")

    def describe_facts(self, item: Report) -> dict[str, Any]:
        above = item.commitment or item.plan
        return {"number": item.version, "under": above.urn if above else "", "title": hash_text(item.title)}

    def check_return(self, item: Report, at: datetime) -> None:
        if any(one and one.state != Publicity.PUBLISHED for one in (item.plan, item.commitment)):
            raise Refused(None, _("Its plan or its commitment is not public: that has to return first."))
        if not read_signed(item).read_taken():
            said = _("Version %(n)s is missing, or is not the one that was signed.")
            raise Refused(None, said % {"n": item.version})

    def list_warnings(self, item: Report, step: str) -> Iterable[Any]:
        if step == "erase":
            n = item.editions.count()
            yield ngettext(
                "Its version and its draft are erased. The title stays.",
                "Its %(n)s versions and its draft are erased. The title stays.",
                n,
            ) % {"n": n}

    def prepare(self, item: Report, step: str, actor: Actor, at: datetime) -> None:
        if step == "withdraw":
            Draft.objects.filter(report=item).update(asked_at=None)  # nobody gathers its data any more
        else:
            Edition.objects.filter(report=item).delete()
            Draft.objects.filter(report=item).delete()
            for file in list_kept_pictures(item.urn):
                forget_file(file=file, tenant=item.jurisdiction.urn, actor=SYSTEM, at=at)

    @transaction.atomic
    def restore(self, *, item: Report, reason: str, actor: Actor, at: datetime) -> Report:
        """Bring all its versions back, and the newest once more: its reason says why it left and why it returns."""
        item = self.lock(item)
        require(self.can_request(actor, item, "restore"))
        if item.stands:
            return item
        self.check_return(item, at)
        item.returns, item.is_kept = item.withdrawals, False
        item.reason, signed = self.explain_return(item, take_reason(reason)), read_signed(item)
        record(_keep_version(item, item.editions.get(number=signed.newest).document, signed, at), actor=actor, at=at)
        return item


WORKFLOW = ReportWorkflow()
