"""Worlds for tests of this room, built by calling actions."""

from __future__ import annotations

from datetime import datetime
from io import BytesIO
from types import SimpleNamespace
from typing import Any

from tequio.paper.pdf import read_pages
from tequio.reports import actions, exports
from tequio.reports.models import Report
from tequio.reports.queries.documents import write_document


def begin(world: SimpleNamespace, at: datetime, kind: str = "final", **more: Any) -> Report:
    """Begin a report as the coordination: the final one of the laboratory, unless told otherwise."""
    asked = {"about": world.lab, "actor": world.coordination} | more
    return actions.begin_report(jurisdiction=world.jurisdiction, kind=kind, at=at, **asked)


def write(world: SimpleNamespace, report: Report, at: datetime, **passages: str) -> Report:
    """Write some chapters."""
    for key, text in passages.items():
        report = actions.write_passage(report=report, key=key, text=text, is_rich=True, actor=world.coordination, at=at)
    return report


def publish(world: SimpleNamespace, report: Report, at: datetime, reason: str = "") -> Report:
    """Publish the next version."""
    return actions.publish_report(report=report, reason=reason, actor=world.coordination, at=at)


def draft_file(report: Report, shape: str = "pdf") -> bytes:
    """Return a file of the draft as it is now."""
    report = Report.objects.get(pk=report.pk)
    return exports.write_file(report, write_document(report.draft, with_prompts=shape != "pdf"), shape)


def read_pdf(pdf: bytes) -> str:
    """Return the words of a PDF."""
    return " ".join(" ".join(read_pages(BytesIO(pdf))).split())
