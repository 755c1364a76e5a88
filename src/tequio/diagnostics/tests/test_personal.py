"""The register erases the address at which an institution is asked."""

from __future__ import annotations

from datetime import datetime
from typing import Any

import pytest

from tequio.diagnostics.tests import worlds
from tests.erasing import erase_items

pytestmark = pytest.mark.postgres


def test_the_address_goes_and_the_institution_is_still_asked(world: Any, at: datetime) -> None:
    area = worlds.asking(world, at, pasted="Archivo, zenaida@example.org\nAgua, agua@example.org")

    assert erase_items("diagnosis-addresses", "zenaida@example.org", at) == [area.diagnosis.title]

    assert list(area.recipients.values_list("name", "email"))[:2] == [("Archivo", ""), ("Agua", "agua@example.org")]
