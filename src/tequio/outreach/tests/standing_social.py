"""What reports of social networks add to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.outreach.actions import WORKFLOW
from tequio.outreach.tests import worlds_social as worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a draft, and a public report with doubts."""
    world.social_draft = worlds.draft(world, at)
    days = worlds.suite("Visitas de Instagram", {"2019-01-31": 40, "2019-02-01": 60})
    report = world.social_report = WORKFLOW.publish(item=worlds.draft(world, at, days), actor=world.coordination, at=at)
    world.social_source, world.social_figure = report.sources.all()[1].key, worlds.ORGANIC
    world.social_post, world.social_doubt = report.posts[0]["id"], report.doubts[0]["id"]
