"""Who writes the report of a workshop."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.policies import can_report_gathering
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, no
from tequio.reports.policies import can_write_report
from tequio.reports.workshops.queries import find_report
from tequio.training.models import Workshop
from tequio.training.reporting.queries import report_of


def can_report_workshop(actor: Actor, workshop: Workshop, at: datetime) -> Decision:
    """Write and publish it: whoever runs the workshop, from its day on, and not while its report is withdrawn.

    One whose report was frozen as a PDF goes on with that one, whose facts cite its counts.
    """
    allowed = can_report_gathering(actor, workshop.gathering, at)
    if allowed and report_of(workshop):
        return no(_("Correct it in the report of its event."))
    report = find_report(workshop) if allowed else None
    return can_write_report(actor, report) if report else allowed
