"""How the demo tells the end of the transparency institutes: what `demo/succession/` says."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.people.actions import grant_office
from tequio.people.queries import institution_called, running_tenures_in
from tequio.plans.models import ActionPlan
from tequio.succession import actions


def tell_succession(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """End an institution, or announce its end; with `liaison`, its people are given that office in the successor."""
    body, today = institution_called(plan.jurisdiction, told["institution"]), plan.jurisdiction.day_of(who["at"])
    if body is None:
        raise LookupError(told["institution"])
    decree = {**told, "published_on": date.fromisoformat(told["published_on"])}
    if "sample" in told:
        decree["upload"] = SimpleUploadedFile("muestra.txt", told["sample"].encode(), content_type="text/plain")
    staying = [one.user for one in running_tenures_in(body, on=today)] if "liaison" in told else []
    day = today + timedelta(days=told.get("days_ahead", 0))
    made = actions.draft_succession(institution=body, ends_on=day, successors=told["successors"], decree=decree, **who)
    made = actions.WORKFLOW.publish(item=made, **who)
    for user in staying:
        grant_office(user=user, institution=made.successor, role="liaison", title=told["liaison"], **who)


TELLERS = {"succession": tell_succession}
