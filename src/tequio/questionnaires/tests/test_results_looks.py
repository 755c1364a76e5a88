"""The page of results on a narrow screen: its bars are drawn under the strict policy, and nothing sticks out."""

from __future__ import annotations

from datetime import datetime

import pytest

from tequio.people.tests import worlds as people
from tequio.questionnaires.tests.test_results import FEW, MOST, address
from tequio.questionnaires.tests.worlds_results import crowd, survey
from tests.browser import LOOKS, Visit, axe, overflow

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

# How much of its track each bar of the first chart fills: its solid part, and its faint one.
FILLED = """() => [...document.querySelector('.bars').querySelectorAll('svg')].map((one) =>
  [...one.children].map((part) => part.getBoundingClientRect().width / one.getBoundingClientRect().width))"""


def test_bars_are_as_long_as_their_share_and_a_withheld_one_has_no_length(
    visit: Visit, site: str, at: datetime
) -> None:
    version = survey(people.nuevo_leon(at), at, asks_profile=True)
    other = MOST | {"need": "bus", "trust": 2, "age": 52, "asked": False, "state": ["water:good", "bus:bad"]}
    crowd(version, at, [FEW] * 3 + [other] * 50, sex="men", channel="paper")
    crowd(version, at, [MOST] * 152, sex="women")

    page = visit(address(version), look=LOOKS[0])

    water, bus, *withheld = page.evaluate(FILLED)
    assert 0.70 < water[0] < 147 / 200 < water[1] < 0.79
    assert 0.22 < bus[0] < 50 / 200 < bus[1] < 0.28
    assert withheld == [[0], [0]]
    assert axe(page) == []
    assert overflow(page) <= 0
