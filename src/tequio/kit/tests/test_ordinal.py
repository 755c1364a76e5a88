"""Numbers as acts and spreadsheets write them."""

from __future__ import annotations

from tequio.kit import ordinal


def test_ordinals_are_written_as_acts_write_them():
    assert [ordinal.write_roman(n) for n in (4, 18, 49, 999)] == ["IV", "XVIII", "XLIX", "CMXCIX"]
    assert ordinal.write_ordinal(18, is_feminine=True) == "décima octava"
    assert [ordinal.write_ordinal(n) for n in (1, 9, 20, 103)] == ["primero", "noveno", "vigésimo", "centésimo tercero"]
    assert [ordinal.write_alphabetic(n) for n in (3, 26, 27)] == ["c", "z", "aa"]


def test_columns_are_called_as_in_a_spreadsheet():
    assert [ordinal.name_column(n) for n in (0, 1, 26, 27, 702, 703, 16_384)] == [
        "",
        "A",
        "Z",
        "AA",
        "ZZ",
        "AAA",
        "XFD",
    ]
