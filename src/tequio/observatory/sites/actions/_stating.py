"""Stating in the public record how a site stands."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.observatory.models import ObservedSite
from tequio.observatory.sites import events, queries
from tequio.record.actions import record


def state_verdict(*, site: ObservedSite, is_listed: bool = True, actor: Actor, at: datetime) -> None:
    """State how a site stands, or that it leaves the list."""
    named: dict[str, Any] = {"tenant": site.jurisdiction.urn, "subject": site.urn}
    if not is_listed:
        record(events.SiteRemoved(**named), actor=actor, at=at)
        return
    said: dict[str, Any] = {
        "standing": str(site.standing),
        "since": site.since,
        "address": hash_text(site.address),
        "findings": encode_document(queries.list_accusations(site))[1],
        "times_accused": site.changes.filter(queries.ACCUSING).count(),
    }
    record(events.SiteJudged(**named, **said), actor=actor, at=at)
