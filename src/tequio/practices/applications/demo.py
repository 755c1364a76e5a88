"""How the demo tells a call and its applications: what `demo/calls/` says, by the actions that people would use."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from tequio.kit.actor import SYSTEM
from tequio.people.actions import open_account
from tequio.people.models import Institution
from tequio.people.queries import Visitor
from tequio.plans.models import ActionPlan
from tequio.practices.actions import WORKFLOW
from tequio.practices.applications import actions
from tequio.practices.applications.vocab import ApplicationState, AttachmentKind, Partner
from tequio.practices.vocab import Component


def tell_call(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Write a call and publish it."""
    place = plan.jurisdiction
    values = {**told, "convener": Institution.objects.listed().get(jurisdiction=place, short_name=told["convener"])}
    values |= {name: datetime.fromisoformat(told[name]) for name in ("opens_at", "closes_at")}
    values |= {name: date.fromisoformat(told[name]) for name in ("jury_by", "results_by", "began_from", "began_until")}
    WORKFLOW.publish(item=WORKFLOW.draft(jurisdiction=place, values=values, **who), **who)


def tell_application(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Let a new account send an application, and perhaps take it back."""
    account = open_account(email=f"postula@{told['site']}", password=None, actor=SYSTEM, at=who["at"])
    by = {**who, "actor": Visitor(account)}
    values = {**told, "began_on": date.fromisoformat(told["began_on"]), "allows_bank": True, "accepts_bases": True}
    values |= {"components": Component.values, "partners": [Partner.PUBLIC, Partner.CIVIL_SOCIETY]}
    by["application"] = actions.draft_application(
        call=plan.jurisdiction.practice_calls.latest("pk"), values=values, **by
    )
    actions.attach_evidence(
        kind=AttachmentKind.PORTAL, title=told["title"], url=f"https://{told['site']}/", has_consent=True, **by
    )
    actions.submit_application(**by)
    if told.get("is_withdrawn"):
        actions.withdraw_application(**by)


def tell_admissions(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Admit all that waits, but for the folios that have a reason against them."""
    for one in plan.jurisdiction.practice_calls.latest("pk").applications.filter(state=ApplicationState.SUBMITTED):
        against = told["rejected"].get(one.folio)
        actions.decide_admission(application=one, is_admitted=not against, reason=against or told["reason"], **who)


TELLERS = {"practice_call": tell_call, "application": tell_application, "admissions": tell_admissions}
