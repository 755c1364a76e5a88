"""When the file of a report that 0.2.0 wrote comes back…"""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.reports.exports import find_outside
from tequio.reports.tests import worlds


@pytest.mark.slow
@pytest.mark.parametrize(
    "line",
    [
        "Borrador: no se ha publicado. Datos al 12/06/2023, cuando el registro público tenía 1,204 hechos.",
        "Version 1, issued on 12/06/2023. Data of 12/06/2023, when the public record held 7 facts.",
        "CC BY 4.0: uso libre, citando la autoría https://creativecommons.org/licenses/by/4.0/",
    ],
)
def test_nobody_is_said_to_have_typed_the_stamp(small: SimpleNamespace, at: datetime, line: str) -> None:
    draft = worlds.begin(small, at, "small").draft
    returned: Any = SimpleNamespace(outside=[line, "Son 20."])

    assert find_outside(draft, returned) == ["Son 20."]
