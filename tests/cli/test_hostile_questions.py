"""Hostile questions to a site that is served…"""

from __future__ import annotations

from pathlib import Path

import pytest

from benchmarks import siege
from tequio.lab.tests import hostile
from tequio.tables.query.tests import attacks
from tests.chance import IS_SOAK
from tests.cli.installation import Installation, installation

pytestmark = pytest.mark.slow

NEW = [one for one in hostile.KINDS if one.startswith("new: ")]
SAMPLE = ["cross joins", "read_text", "http", "COPY TO", "duckdb_databases", "repeat", *NEW[::2]]


def test_are_a_thousand_of_every_known_kind_and_twenty_new_ones() -> None:
    asked = siege.list_questions()

    assert len(asked) == 1000
    assert set(asked) >= {*attacks.ALL, *NEW}
    assert len(NEW) >= 20


@pytest.mark.one_database
def test_get_nothing_while_the_charts_of_another_are_drawn_right(tmp_path: Path, blank: Installation) -> None:
    names, published = (siege.list_questions(), siege.PUBLISHED) if IS_SOAK else (SAMPLE, 4)
    with installation(tmp_path, "besieged", like=blank) as site:
        filled = site.tell(f"from benchmarks import siege; siege.fill_site({published})")
        with siege.lay_siege(tmp_path, site.environment, filled, siege.SITE if IS_SOAK else siege.WEB) as laid:
            laid.run(names, pause=1.0)

    assert laid.faults == []
    assert len(laid.statuses) - laid.statuses.count(503) == len(names)
    assert {200, 400} <= set(laid.statuses)
