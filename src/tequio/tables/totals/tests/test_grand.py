"""The grand total of a table…"""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tequio.tables.tests.reading_text import read, share_database

ROWS = "Norte,410¶Sur,470¶Gas,350¶Luz,220¶Agua,310"


@pytest.fixture(scope="module", autouse=True)
def _database() -> Iterator[None]:
    with share_database():
        yield


def compare(text: str) -> list[tuple[object, ...]]:
    found = read(text.replace("¶", "\n").encode()).findings
    return [(one.code, *one.values.values()) for one in found if "stated" in one.values]


@pytest.mark.parametrize(
    ("text", "told"),
    [
        (f"c,n¶{ROWS}¶Total,900", ("may-be-totals", "900", "1,760", "n")),
        (f"c,n¶{ROWS}¶Total,2500.50", ("total-not-reached", "2,500.50", "1,760", "n")),
        (
            "c,p,q,r,s,t¶a,11,25,37,41,53¶b,17,22,31,48,59¶c,14,29,33,46,52¶Total,42,76,101,135,112",
            ("may-be-totals", "112", "164", "t"),
        ),
    ],
)
def test_is_told_beside_the_sum_of_rows_that_are_far_from_it(text: str, told: tuple[str, ...]) -> None:
    assert compare(text) == [told]


@pytest.mark.parametrize(
    "text",
    [
        "c,año,n,tasa,sueldo¶a,2024,410,3,51¶b,2024,470,9,75¶c,2024,350,4,62¶Total,2024,1231,99,64",
        f"c,n¶{ROWS}¶Subtotal,530",
    ],
)
def test_raises_nothing_for_rounding_keys_rates_and_means(text: str) -> None:
    assert compare(text) == []
