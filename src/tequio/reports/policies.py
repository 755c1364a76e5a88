"""Who may write, publish and withdraw reports; and the reason when not."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.queries import manages
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Institution, Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.plans.models import Milestone
from tequio.reports.models import Report
from tequio.reports.vocab import Kind
from tequio.tracking.policies import can_submit_evidence
from tequio.training.models import Workshop
from tequio.training.policies import can_manage_workshop


def can_keep_reports(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Write, publish and withdraw any report: the coordination of the place."""
    if coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination writes this report."))


def can_write_reports(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Begin some kind of report: every office of the place."""
    if isinstance(actor, Officer) and actor.jurisdiction_id == jurisdiction.pk:
        return YES
    return no(_("Only those who have a role here can write reports."))


def can_choose_kind(actor: Actor, jurisdiction: Jurisdiction, kind: Kind) -> Decision:
    """Begin a kind of report: an institution tells of itself and of its milestones, the coordination of all."""
    is_own = kind.about in ("institution", "milestone")
    return (can_write_reports if is_own else can_keep_reports)(actor, jurisdiction)


def can_begin_report(actor: Actor, jurisdiction: Jurisdiction, about: Any) -> Decision:
    """Begin a report about one thing."""
    if coordinates(actor, jurisdiction):
        return YES
    if not (allowed := can_write_reports(actor, jurisdiction)):
        return allowed
    if isinstance(about, Workshop):
        return can_manage_workshop(actor, about)
    if isinstance(about, Milestone):
        return can_submit_evidence(actor, about)
    if isinstance(about, Institution) and isinstance(actor, Officer) and actor.institution_id == about.current_id:
        return YES
    return no(_("Only the coordination writes this report."))


def is_writer(actor: Actor, report: Report) -> Decision:
    """Answer for a report: the coordination, the offices of the institution that began it, and who runs workshops."""
    if report.workshop_id and manages(actor, report.jurisdiction_id):
        return YES
    if isinstance(actor, Officer) and report.author and actor.institution_id == report.author.current_id:
        return YES
    return can_keep_reports(actor, report.jurisdiction_id)


def can_write_report(actor: Actor, report: Report) -> Decision:
    """Change its draft and publish it, unless it was withdrawn."""
    return report.is_changeable and is_writer(actor, report)


def can_collect_data(actor: Actor, report: Report) -> Decision:
    """Update its data: whoever writes it, or the worker for them."""
    return YES if actor == SYSTEM and not report.is_withdrawn else can_write_report(actor, report)
