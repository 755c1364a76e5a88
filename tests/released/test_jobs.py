"""The work that waited when a site was upgraded…"""

from __future__ import annotations

from collections import Counter
from pathlib import Path
from pkgutil import resolve_name
from typing import Any

import pytest

from tests.cli.installation import Installation, installation
from tests.released.conftest import ask, since
from tests.released.test_offers import refusals

pytestmark = [pytest.mark.slow, since("v2")]
# What `worker.py` said when the release itself did that work: what waited, and how many mails some people got.
WAITED = {"v2": {"jobs": 32, "deliveries": 555}}
MAILS = {"v2": {"a@red.example": 3, "invitada@nl.example": 1, "vecina1@nl.example": 4, "ciudadania@nl.example": 18}}


def test_finds_its_job_which_takes_what_it_took(offered: dict[str, Any]) -> None:
    found = {name: refusals(arguments, resolve_name(name).func) for name, arguments in offered["jobs"].items()}

    assert len(found) > 50
    assert {name: why for name, why in found.items() if why} == {}


@pytest.mark.one_database
def test_gets_done(release: str, upgraded: Installation, frozen: dict[str, Any], tmp_path: Path) -> None:
    with installation(tmp_path, "worked", like=upgraded) as copy:
        done = ask("worker.py", copy, frozen["at"])

    assert Counter(done["waited"]) >= Counter(WAITED[release])  # the upgrade may add its own
    assert done["left"] == []
    assert {to: done["recipients"].count(to) for to in MAILS[release]} == MAILS[release]
