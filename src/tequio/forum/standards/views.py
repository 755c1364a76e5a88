"""The minimum requirements, for people and for programs."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Any

from django.conf import settings
from django.http import HttpResponse
from django.views.decorators.http import require_safe

from tequio.forum.standards import queries
from tequio.forum.standards.vocab import LIGHTS, WARNING_DAYS
from tequio.kit.clock import now
from tequio.kit.event import json_value
from tequio.kit.part import keep_used
from tequio.kit.requirement import Light, Standing
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.page import page


@require_safe
def show_standards(request: Request) -> HttpResponse:
    """Show each requirement with its light and its evidence."""
    today = request.jurisdiction.day_of(now())
    found = queries.list_standings(request.jurisdiction, today)
    lights = [(replace(one, evidence=keep_used(one.evidence)), *LIGHTS[one.light]) for one in found]
    met = sum(one.light != Light.UNMET for one in found)
    return page(request, "forum/standards/standards.html", lights=lights, met=met, today=today, warning=WARNING_DAYS)


@require_safe
def download_standards(request: Request) -> HttpResponse:
    """Hand over the same as JSON."""
    today = request.jurisdiction.day_of(now())
    told = {
        "jurisdiction": request.jurisdiction.urn,
        "on": today,
        "warning_days": WARNING_DAYS,
        "requirements": [_describe_standing(one) for one in queries.list_standings(request.jurisdiction, today)],
    }
    return answer_file("json", "requisitos-minimos", json.dumps(json_value(told), ensure_ascii=False, indent=1) + "\n")


def _describe_standing(standing: Standing) -> dict[str, Any]:
    asked = standing.requirement
    return {
        **{name: str(getattr(asked, name)) for name in ("key", "code", "asks", "counted", "source", "source_url")},
        "is_confirmed": asked.is_confirmed,
        "times": asked.times or None,
        "months": asked.months or None,
        "light": standing.light.value,
        "says": str(standing.says),
        "due_on": standing.due,
        "notes": [str(one) for one in standing.notes],
        "evidence": [
            {"title": one.title, "url": settings.BASE_URL + one.url, "on": one.on} for one in standing.evidence
        ],
    }
