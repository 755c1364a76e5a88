"""A range that is worked out from rounded counts holds the truth."""

from __future__ import annotations

from fractions import Fraction
from itertools import product

import pytest

from tequio.kit.bounds import Bounds, bound_count, bound_mean, bound_shares
from tequio.kit.share import whole_percent
from tequio.kit.suppression import round_count
from tests.chance import dice


@pytest.mark.parametrize(
    ("counts", "total", "least", "expected"),
    [
        ([15, None], 15, 5, (None, 73, 100)),
        ([5, 10], 15, 5, (None, 33, 60)),
        ([20, None], 20, 10, (None, 55, 100)),
        ([5000, 5000], 10_000, 5, (50, 49, 51)),
        ([11, 4], 15, 1, (73, 73, 74)),
        ([0, 15], 15, 1, (0, 0, 0)),
    ],
)
def test_a_per_cent_is_given_only_where_it_is_sure(
    counts: list[int | None], total: int, least: int, expected: tuple[int | None, int, int]
) -> None:
    share = bound_shares(counts, bound_count(total, least, total=total), least)[0]

    assert share
    assert (share.percent, share.percent_low, share.percent_high) == expected


@pytest.mark.slow
def test_whatever_the_rounding_drew() -> None:
    chance = dice(55)
    for _case in range(3000):
        least, secret = chance.choice([5, 5, 6, 10, 25]), str(chance.random())
        truths = [chance.randint(0, chance.choice([0, 6, 30, 2000])) for _cell in range(chance.randint(1, 7))]
        may_overlap = chance.random() < 0.3
        people = chance.randint(max(truths), sum(truths)) if may_overlap else sum(truths)
        if not (answered := round_count(people, secret, "#", least)):
            continue
        counts = [round_count(one, secret, str(cell), least) for cell, one in enumerate(truths)]
        whole = bound_count(answered, least, total=people + chance.choice([0, 1, 50]))
        for truth, share in zip(truths, bound_shares(counts, whole, least, may_overlap=may_overlap), strict=True):
            if share:
                assert 0 <= share.low <= Fraction(truth, people) <= share.high <= 1
                assert share.percent in (None, whole_percent(Fraction(truth, people)))
        if not may_overlap:
            mean = bound_mean({point: bound_count(one, least) for point, one in enumerate(counts, -2)}, whole)
            assert mean.low <= Fraction(sum(point * one for point, one in enumerate(truths, -2)), people) <= mean.high


def test_and_that_of_a_mean_is_no_wider_than_it_must_be() -> None:
    crowds = [one for one in product(range(6), range(6, 15), range(5, 10)) if 16 <= sum(one) <= 20]
    means = [Fraction(a + 2 * b + 3 * c, a + b + c) for a, b, c in crowds]

    found = bound_mean({1: bound_count(None, 5), 2: bound_count(10, 5), 3: bound_count(5, 5)}, Bounds(16, 20))

    assert found == Bounds(min(means), max(means))


def test_a_share_that_may_be_almost_anything_says_nothing() -> None:
    half, more = Bounds(Fraction(1, 2), 1), Bounds(Fraction(49, 100), 1)

    assert (half.if_narrow, more.if_narrow) == (half, None)
