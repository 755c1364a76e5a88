"""What every change of a report begins with."""

from __future__ import annotations

from tequio.kit.locking import lock_row
from tequio.reports.models import Report
from tequio.reports.queries.documents import DETAILS


def lock_report(report: Report) -> Report:
    """Return it as it is now, and make others wait for this transaction; its draft is read after that."""
    found: Report = lock_row(Report.objects.select_related("jurisdiction"), report.pk)
    return found


def show_details(report: Report) -> None:
    """Let a report say of itself what its draft does."""
    for name in DETAILS:
        setattr(report, name, getattr(report.draft, name))
