"""Amounts, periods and kinds of chart change exactly at their limits."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest
from django.utils import translation

from tequio.lab.plots.queries import amounts, periods, sentences
from tequio.lab.plots.queries.figures import keep_series, rank_categories, read_figures
from tequio.lab.plots.queries.kinds import is_scatter, keep_comparable, rank_kinds
from tequio.lab.plots.queries.territories import locate_rows
from tequio.lab.plots.vocab import Column, Kind
from tequio.lab.tests.sheets import COUNT, MEAN, make_sheet


def read(columns, rows, **more):
    return read_figures(make_sheet(columns, rows, **more))


def tell(columns, rows, **more):
    with translation.override("en"):
        return " ".join(sentences.tell_figures(read(columns, rows, **more)))


def test_long_amounts_lose_their_decimals_and_then_go_in_millions():
    with translation.override("en"):
        assert [amounts.write_briefly(n) for n in (9999.5, 10_000.4, 999_999, 1e6, -1e7, 1e9)] == [
            "9,999.5",
            "10,000",
            "999,999",
            "1.00 M",
            "−10.0 M",
            "1,000 M",
        ]
        assert [text for _at, text in amounts.Scale(0, 1e6, 5e5).list_ticks("$")] == ["0", "$0.5 M", "$1.0 M"]
    assert [amounts.read_amount(one) for one in (True, Decimal("NaN"), 1e150, 1e-150)] == [None, None, None, 0]
    assert [amounts.choose_scale([n, 100], from_zero=False).low for n in (75, 76, 100)] == [0, 75, 0]


@pytest.mark.parametrize(
    ("period", "cells", "labels"),
    [
        ("", ["2023-01-01", "2024-01-01"], ["2023", "2024"]),
        ("", ["2024-01-01", "2024-01-02"], ["01/01/2024", "02/01/2024"]),
        ("", ["2024-01-01"], ["01/01/2024"]),
        ("", ["2024-01-01 10:30:05", "2024-01-01 00:00"], ["01/01/2024 00:00", "01/01/2024 10:30:05"]),
        ("quarter", ["2024-03-31", "2024-04-01", "2024-12-31"], ["T1 2024", "T2 2024", "T4 2024"]),
    ],
)
def test_dates_are_named_by_their_period(period, cells, labels):
    assert read([Column("Fecha", period=period), COUNT], [(one, 1) for one in cells]).labels == labels


def test_ticks_fall_on_round_periods_within_the_axis():
    assert [one[1] for one in next(periods.offer_ticks(range(2001, 2015), "year"))] == [
        str(n) for n in range(2002, 2015, 2)
    ]
    assert [one[2] for one in next(periods.offer_ticks(range(2024 * 12 - 2, 2024 * 12 + 1), "month"))] == [
        "2023",
        "",
        "2024",
    ]


@pytest.mark.parametrize(
    ("years", "series", "kinds"),
    [
        (4, 1, "barras lineas areas"),
        (5, 1, "lineas barras areas"),
        (60, 1, "lineas barras areas"),
        (61, 1, "lineas areas"),
        (24, 2, "lineas barras areas multiples"),
        (25, 2, "lineas areas multiples"),
        (10, 5, "lineas areas multiples"),
        (10, 6, "multiples lineas areas"),
    ],
)
def test_few_periods_are_bars_and_many_series_are_panels(years, series, kinds):
    rows = [(1950 + n, name, n) for n in range(years) for name in "abcdef"[:series]]
    assert rank_kinds(read(["Año", "Tema", COUNT], rows), None) == kinds.split()


def test_losses_cut_answers_and_per_cents_are_never_piled():
    for column, value, is_cut in ((COUNT, -1, False), (COUNT, 1, True), (replace(COUNT, unit="%"), 1, False)):
        rows = [(year, name, value) for year in (2020, 2021) for name in "ab"]
        assert "areas" not in rank_kinds(read(["Año", "Tema", column], rows, is_cut=is_cut), None)


def test_amounts_share_a_scale_up_to_twenty_times():
    for most, count in ((20, 2), (21, 1)):
        figures = read(["Tema", COUNT, COUNT], [("a", 1, -most), ("b", 1, 1)])
        assert (len(keep_comparable(figures, Kind.BARS).series), is_scatter(figures)) == (count, count == 1)


def test_the_largest_are_kept_by_their_sum_or_else_by_their_peak():
    rows = [("a", "x", 4), ("a", "y", 4), ("b", "x", 5), ("b", "y", 1), ("c", "y", -6)]
    for column, series, labels in ((COUNT, "yx", "abc"), (MEAN, "yx", "bac")):
        figures = read(["Tema", "Vía", column], rows)
        assert ([one.name for one in figures.series], rank_categories(figures, 3).labels) == (
            list(series),
            list(labels),
        )
    assert (rank_categories(figures, 1).labels, rank_categories(figures, 3).notes) == (["c"], [])
    assert keep_series(figures, 1, sums_rest=True) is keep_series(figures, 2) is figures
    assert read(["Clave", "Tema", COUNT], [(1, "a", 1), (2, "b", 2)]).labels == ["a", "b"]


def test_a_map_needs_half_of_the_rows():
    for strange, is_found in (("ab", True), ("abc", False)):
        assert (
            bool(locate_rows(read(["Municipio", COUNT], [(one, 1) for one in ("Mina", "China", *strange)]), "19"))
            is is_found
        )


def test_a_change_or_a_share_is_told_only_if_it_has_a_size():
    ends = {0: False, 5: False, 20: True, 1005: False, 1020: True, 9999: True, 10_000: False}
    assert {end: "It ends" in tell(["Año", COUNT], [(2020, 1000), (2021, end)]) for end in ends} == ends
    assert "It rises" in tell(["Año", COUNT], enumerate((0, 0, 1), 2020))
    assert "does not change" in tell(["Año", COUNT], enumerate((1, 1), 2020))
    for values in ((5, 5, 0), (999, 1, 0)):
        assert tell(["Tema", COUNT], zip("abc", values, strict=True)).endswith(f"add up to {sum(values):,}.")
    gapped = [(2010, 1), (2011, 1), (2016, 1)]
    assert tell(["Año", COUNT], gapped).endswith("no data for 2012, 2013 and 2 more.")
    assert "no data" not in tell(["Año", COUNT], gapped, is_cut=True)
    assert "(2021): b has the highest amount: 3." in tell(
        ["Año", "Tema", COUNT], [(2020, "a", 9), (2020, "b", 1), (2021, "a", 2), (2021, "b", 3)]
    )
    assert [
        len(list(sentences.tell_scatter(read([COUNT, MEAN], [(n, n) for n in range(dots)])))) for dots in (7, 8)
    ] == [2, 3]


def test_days_and_hours_have_round_ticks_too():
    for period, step, count in (("day", 1, 7), ("moment", 3600, 5)):
        first = 738_886 * (86_400 if period == "moment" else 1)
        ticks = next(periods.offer_ticks(range(first, first + 14 * step, step), period))
        assert (len(ticks), ticks[0][0]) == (count, first)
