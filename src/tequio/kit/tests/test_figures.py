"""A figure says what it counts, of what, as of when and whether it is exact."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from fractions import Fraction
from itertools import product

import pytest
from django.utils import translation

from tequio.kit.bounds import Bounds, bound_count
from tequio.kit.figures import Figure, find_share, split_percent, write_percent

DAY = date(2027, 1, 5)


@pytest.mark.parametrize(
    ("figure", "said"),
    [
        (Figure(10, "hitos verificados", 32, DAY), "10 de 32 hitos verificados, al 5 de enero de 2027"),
        (Figure(1200, "personas"), "1,200 personas"),
        (Figure(0, "personas"), "0 personas"),
        (Figure(Decimal("2.5"), "horas"), "2.5 horas"),
        (Figure(None, "Asistentes", 40), "Asistentes: sin dato"),
        (Figure(bound_count(15, 5), "personas"), "11 a 19 personas"),
        (Figure(bound_count(None, 5), "personas"), "5 o menos personas"),
        (Figure(bound_count(15), "personas", 20), "15 de 20 personas"),
    ],
)
def test_a_figure_is_a_sentence(figure, said):
    with translation.override("es-mx"):
        assert str(figure) == said


@pytest.mark.parametrize(
    ("share", "said"),
    [
        (Fraction(0), "0 %"),
        (Fraction(1, 300), "<1 %"),
        (Fraction(5, 8), "63 %"),
        (Fraction(299, 300), ">99 %"),
        (Fraction(1), "100 %"),
        (Fraction(3, 2), "150 %"),
        (Bounds(Fraction(1, 3), Fraction(1, 2)), "33 a 50 %"),
        (Bounds(Fraction(999, 1000), 1), ">99 %"),
        (Bounds(1, 1), "100 %"),
        (find_share(0, 0), "sin dato"),
        (find_share(None, 8), "sin dato"),
    ],
)
def test_only_nothing_is_zero_and_only_all_is_a_hundred(share, said):
    with translation.override("es-mx"):
        assert write_percent(share).replace("\N{NO-BREAK SPACE}", " ") == said


def test_the_parts_of_a_whole_add_up():
    for parts in product(range(7), repeat=4):
        percents, whole = split_percent(parts), sum(parts)

        assert sum(percents) == (100 if whole else 0)
        assert all(abs(one * whole - 100 * part) < max(whole, 1) for one, part in zip(percents, parts, strict=True))
