"""A site whose PostgreSQL stops or freezes: pages say so at once, files are served, and all goes on when it is back."""

from __future__ import annotations

import re
import signal
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import requests

from tests import postgres
from tests.cli.installation import POSTGRES, Installation
from tests.cli.test_commands import OPTIONS
from tests.cli.test_serve import BEATS, children, serving
from tests.waiting import HANG, until

pytestmark = [
    pytest.mark.slow,
    pytest.mark.usefixtures("the_database"),
    pytest.mark.skipif(not POSTGRES, reason="PostgreSQL has a turn of its own"),
]

AT_ONCE = 1.0


@pytest.fixture(scope="module")
def server() -> Iterator[postgres.Server]:
    """A PostgreSQL that may be stopped."""
    with postgres.server() as made:
        yield made


def ask(address: str) -> tuple[int, float]:
    """Return how a page answers, and after how many seconds."""
    began = time.monotonic()
    return requests.get(address, timeout=HANG).status_code, time.monotonic() - began


def soonest(address: str) -> float:
    """Return how soon a page says that the database is away: the best of several, for the machine may be busy."""
    answers = [ask(address) for _each in range(5)]
    assert {status for status, _took in answers} == {503}
    return min(took for _status, took in answers)


@pytest.mark.soak
def test_a_site_says_at_once_that_its_database_is_away_and_recovers_by_itself(
    tmp_path: Path, server: postgres.Server
) -> None:
    place = Installation(tmp_path / "home", server.url)
    place.run("init", *OPTIONS)
    with serving(place) as (process, site):
        page = until(lambda: requests.get(f"{site}/nl/", timeout=HANG).text)
        style = re.search(r'href="(/static/[^"]+\.css)"', page)
        assert style
        before = until(lambda: len(found := children(process)) == 3 and found)

        for leave, come_back in (
            (server.stop, server.start),
            (lambda: server.signal(signal.SIGSTOP), lambda: server.signal(signal.SIGCONT)),
        ):
            leave()
            try:
                assert ask(f"{site}/nl/")[0] == 503
                assert soonest(f"{site}/nl/") < AT_ONCE
                assert ask(site + style[1])[0] == 200
            finally:
                come_back()
            until(lambda: ask(f"{site}/nl/")[0] == 200)

        back = time.time()
        assert until(lambda: place.tell(BEATS.format(at=back)) == "True\n")
        assert children(process)["web"] == before["web"]
