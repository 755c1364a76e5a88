"""Without JavaScript, one click withdraws nothing: the site asks first."""

from __future__ import annotations

from datetime import date, datetime

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from tequio.tracking import actions
from tequio.tracking.tests import worlds
from tests.browser import NARROW, Look, Visit

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_evidence_and_proposed_dates_go_at_the_second_step(at: datetime, client_of, visit: Visit) -> None:
    world = worlds.nuevo_leon(at)
    leaf = worlds.milestone(world.lab, "Convenios")
    piece = worlds.hand_in(leaf, world.liaison, at, kind="agreement")
    proposal = actions.propose_move(
        milestone=leaf, start=leaf.start, end=date(2023, 9, 1), reason="Se amplió.", actor=world.liaison, at=at
    )
    cookies = {name: one.value for name, one in client_of(world.liaison).cookies.items() if "session" in name}
    dates = reverse("tracking:milestone_dates", args=["nl", leaf.public_id, leaf.slug])

    for thing, path, first, warning, second in (
        (piece, leaf.get_absolute_url(), "Retirar la evidencia", "Nadie la revisará", "Retirar la evidencia"),
        (proposal, dates, "Retirar la propuesta", "No se puede deshacer", "Sí, retirar la propuesta"),
    ):
        page = visit(path, look=Look(NARROW), cookies=cookies, javascript=False)
        page.get_by_text(first, exact=True).press("Enter")
        expect(page.get_by_text(warning)).to_be_visible()
        thing.refresh_from_db()
        assert thing.state != "withdrawn"
        with page.expect_navigation():
            page.get_by_role("button", name=second).click()
        thing.refresh_from_db()
        assert thing.state == "withdrawn"
