"""A text that readers rated, and a programme whose beneficiaries answered."""

from __future__ import annotations

from datetime import timedelta

from tequio.consultations.clarity import actions as clarity
from tequio.consultations.deliveries import actions as deliveries
from tequio.people.queries import Visitor

YES = {"clear": "yes", "simple": "yes", "direct": "yes"}


def rated_survey(world, at, readers=10):
    by = {"actor": world.liaison, "at": at}
    survey = clarity.publish_survey(institution=world.liaison.office.institution, title="Gaceta", **by)
    for _ in range(readers):
        clarity.rate_clarity(survey=survey, ratings=YES, actor=Visitor(), at=at)
    return survey


def confirmed_programme(world, at, folios=12, answers=("whole",) * 10):
    by = {"actor": world.liaison, "at": at}
    said = {"title": "Calentadores solares", "support": "Un calentador", "closes_on": at.date() + timedelta(days=30)}
    programme = deliveries.publish_programme(institution=world.liaison.office.institution, **said, **by)
    deliveries.state_deliveries(programme=programme, folios=[f"F-{n:03}" for n in range(folios)], **by)
    for delivery, outcome in zip(programme.deliveries.all(), answers, strict=False):
        deliveries.confirm_delivery(delivery=delivery, outcome=outcome, actor=Visitor(), at=at)
    return programme
