"""The reforms of rules."""

from __future__ import annotations

from typing import Any

from django.db.models import Prefetch, QuerySet

from tequio.forum.charter.models import Reform
from tequio.gatherings.models import Gathering


def reforms() -> QuerySet[Reform]:
    """Return every reform with its topics and meetings, the earliest meeting first."""
    meetings = Gathering.objects.select_related("jurisdiction").order_by("on", "pk")
    return Reform.objects.select_related("body__jurisdiction").prefetch_related(
        "topics", Prefetch("meetings", meetings)
    )


def describe_topics(reform: Reform) -> list[dict[str, str]]:
    """Return the topics of a reform as programs read them, in their order."""
    return [{"text": one.text, "proposal": one.proposal, "state": one.state} for one in reform.topics.all()]


def name_meetings(reform: Reform) -> list[str]:
    """Return the urns of a reform's meetings, in an order that no change of their days alters."""
    return sorted(one.urn for one in reform.meetings.all())


def reform_document(reform: Reform) -> dict[str, Any]:
    """Return the public text of a reform: what its facts cite."""
    return {
        "type": "reform",
        "id": reform.urn,
        "body": reform.body.urn,
        "title": reform.title,
        "considerations": reform.considerations,
        "state": reform.state,
        "meetings": name_meetings(reform),
        "topics": describe_topics(reform),
    }
