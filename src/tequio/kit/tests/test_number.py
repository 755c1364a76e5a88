"""A number is read as the person who typed it meant it."""

from __future__ import annotations

from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.kit import number


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("3,5", "3.5"), ("3.5", "3.5"), (",5", "0.5"), ("0,125", "0.125"), ("1,234", "1234"), ("1.234", "1.234"),
        ("1,234.50", "1234.5"), ("1.234,50", "1234.5"), ("1.234.567", "1234567"), ("1 234,5", "1234.5"),
        ("1\u202f234.5", "1234.5"), ("1'250,000.00", "1250000"), ("$ 1,250.75", "1250.75"), ("-$5", "-5"),
        ("1234,567", "1234.567"), ("12,50", "12.5"), ("−3", "-3"), ("0007", "7"),
    ],
)  # fmt: skip
def test_a_number_is_read_as_mexico_writes_it(typed: str, meant: str) -> None:
    assert number.read(typed) == Decimal(meant)


@pytest.mark.slow
@pytest.mark.parametrize(
    "typed", ["", "tres", "3 5", "1,23,456", "1,234,5", "1.2.3", "12.345.6", "1e3", "NaN", "45%", "٣", ".", "9" * 41]
)
def test_what_is_no_number_is_refused(typed: str) -> None:
    with pytest.raises(ValueError, match="^"):
        number.read(typed)


@given(
    st.decimals(-(10**12), 10**12, places=2) | st.decimals(-(10**12), 10**12, places=4) | st.integers().map(Decimal),
    st.sampled_from([(",", "."), (".", ","), (" ", ","), (" ", "."), ("\u00a0", "."), ("", "."), ("", ",")]),
)
def test_however_it_is_written_it_is_the_same_number(value: Decimal, marks: tuple[str, str]) -> None:
    written = f"{value:,f}"
    if len(written) > number.LONGEST or (marks == (".", ",") and value == value.to_integral() and "." not in written):
        return  # 1.234 without decimals is the one that means something else
    swapped = written.translate({ord(","): marks[0], ord("."): marks[1]})

    assert number.read(swapped) == value


@pytest.mark.parametrize(
    ("text", "value", "rest"),
    [
        ("1 500 expedientes", "1500", " expedientes"), ("$1,200.50 pesos", "1200.5", " pesos"),
        ("6\u00a0000", "6000", ""), ("4 talleres en 2025", "4", " talleres en 2025"), ("27 de 32", "27", " de 32"),
        ("5. Talleres", "5", ". Talleres"), ("4 o más", "4", " o más"), (",5 metros", "0.5", " metros"),
        ("46.7 %", "46.7", " %"),
    ],
)  # fmt: skip
def test_the_longest_number_at_the_beginning_is_taken(text: str, value: str, rest: str) -> None:
    found, end = number.read_leading(text)

    assert (found, text[end:]) == (Decimal(value), rest)


@pytest.mark.parametrize(
    "text",
    [
        "12 a 15 talleres",
        "10-12",
        "10% – 12%",
        "3 mil",
        "2.5 millones",
        "12 15",
        "1,23,456",
        "3/4",
        "2a edición",
        "Uno 1",
    ],
)
def test_a_number_that_is_only_a_part_of_what_is_meant_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match="^"):
        number.read_leading(text)


def test_a_share_takes_its_sign() -> None:
    assert number.read("33,5 %", signs="%") == Decimal("33.5")
