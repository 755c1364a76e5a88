"""What reports say in the pages of others."""

from __future__ import annotations

from datetime import datetime
from functools import partial
from typing import Any

from tequio.gatherings import queries as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import Host, Panel
from tequio.kit.actor import Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.part import leads_on
from tequio.kit.requirement import standings
from tequio.tracking.queries.counts import counters
from tequio.tracking.vocab import NO_MILESTONE
from tequio.training import queries as training
from tequio.training.lists import TO_WORKSHOPS
from tequio.training.models import Workshop
from tequio.training.policies import can_manage_workshop
from tequio.training.reporting import actions, forms, queries
from tequio.training.reporting.lists import WORKSHOPS
from tequio.training.vocab import PART_CODE


def fill() -> None:
    """Speak in the slots below."""
    gatherings.hosts.add(host_workshop)
    training.panels.add(show_report)
    counters.add(queries.count_activities)
    standings.add(queries.judge_outreach)
    dictionaries.add(lambda: WORKSHOPS.fields)
    open_tables.add(lambda: [WORKSHOPS.open_table(part=PART_CODE)])


def host_workshop(gathering: Gathering) -> Host | None:
    """Let a workshop have one form, one report and one PDF, at the addresses of its gathering."""
    if not (workshop := training.workshop_of(gathering)):
        return None
    return Host(
        kind=workshop.get_activity_display(),
        listed=TO_WORKSHOPS.link(gathering.jurisdiction),
        edit_url=workshop.address("edit"),
        list_fields=partial(forms.list_report_fields, workshop),
        report=_publish_report,
        read_pdf=lambda: queries.read_pdf(workshop) or next(filter(None, training.report_files.ask(workshop)), None),
        find_report_form=partial(_find_report_form, workshop),
    )


def _find_report_form(workshop: Workshop) -> str:
    """Without the part of reports, or with a PDF that was frozen here, the gathering's own form stays."""
    url = next(filter(leads_on, training.report_forms.ask(workshop)), "")
    return url if url and not queries.report_of(workshop) else ""


def _publish_report(*, gathering: Gathering, actor: Actor, at: datetime, **told: Any) -> None:
    actions.report_workshop(gathering=gathering, told=told, actor=actor, at=at)


def show_report(workshop: Workshop, actor: Actor, at: datetime) -> Panel | None:
    """Give the figures of a reported workshop, its PDF, and what that proves."""
    del at
    if not (workshop.gathering.is_reported and (report := getattr(workshop, "report", None))):
        return None
    told = {
        "report": report,
        "figures": queries.list_figures(workshop),
        "pieces": queries.list_pieces(report, actor),
        "may_manage": (may_manage := can_manage_workshop(actor, workshop)),
        "obstacle": NO_MILESTONE if may_manage and not queries.milestones_to_prove(workshop).exists() else "",
    }
    return Panel(6, "training/reporting/_report.html", told)
