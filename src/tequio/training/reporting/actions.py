"""Publishing the report of a workshop, and correcting it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.files import actions as files
from tequio.files.queries import open_incoming
from tequio.files.vocab import Licence
from tequio.gatherings import actions as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.policies import can_edit_gathering
from tequio.gatherings.queries import headcount
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import split_points, tidy
from tequio.record.actions import record
from tequio.training.reporting import events, exports, queries
from tequio.training.reporting.models import Report
from tequio.training.reporting.vocab import PDF


@transaction.atomic
def report_workshop(*, gathering: Gathering, told: Mapping[str, Any], actor: Actor, at: datetime) -> Report:
    """Publish what happened and freeze it as a PDF; again, with a reason, as the next version.

    `told` has credit, licence and the arguments of `report_gathering`, whose parties are the institutions that came.
    A report that would say the same is no new version.
    """
    require(can_edit_gathering(actor, gathering))
    said = dict(told)
    credit, licence = tidy(said.pop("credit")), said.pop("licence")
    if not credit:
        raise Refused("credit", _("Say whose work it is, in a few words."))
    if licence not in Licence.values:
        raise Refused("licence", _("Choose the licence."))
    if typed := said.get("minute", {}).get("parties"):
        names = queries.name_once(gathering.jurisdiction, split_points(typed))
        said["minute"] = {**said["minute"], "parties": "\n".join(names)}
    met = gatherings.report_gathering(gathering=gathering, **said, actor=actor, at=at)
    report = queries.report_of(met.workshop) or Report()
    report.workshop, report.credit, report.licence = met.workshop, credit, licence
    blocks = exports.lay_report(report)
    digest = hash_text(repr(blocks))
    if (digest, met.revision) == (report.digest, report.revision):
        return report
    report.reason = take_reason(said.get("reason", "")) if report.number else ""
    report.number += 1
    report.digest, report.revision, report.issued_on = digest, met.revision, met.jurisdiction.day_of(at)
    _freeze_pdf(report, exports.typeset_report(report, blocks), actor, at)
    fact = events.ReportIssued(
        tenant=met.jurisdiction.urn,
        subject=met.urn,
        number=report.number,
        people=headcount(met).total,
        institutions=queries.count_institutions(met.workshop),
        licence=licence,
        why=hash_text(report.reason) if report.reason else "",
        evidence=(report.pdf.proof,),
    )
    record(fact, actor=actor, at=at)
    return report


def _freeze_pdf(report: Report, pdf: bytes, actor: Actor, at: datetime) -> None:
    """Keep a version in the place of the last, which may hold what had to be corrected."""
    if old := report.pdf_id:
        report.earlier.append(old)
    with open_incoming() as made:
        made.write(pdf)
        made.settle()
        report.pdf = files.keep_bytes(path=made.path, sha256=made.sha256, media_type=PDF, actor=actor, at=at)
    report.save()
    if old:
        files.drop_bytes(hashes=[old], actor=actor, at=at)
