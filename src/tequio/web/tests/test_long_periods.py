"""A last day that is unusually far is asked about, with the day that was probably meant."""

from __future__ import annotations

from datetime import date

import pytest
from django import forms

from tequio.web.forms import RefusableForm, question_long_period


class LastDayForm(RefusableForm):
    closes_on = forms.DateField()


@pytest.mark.parametrize(
    ("ends", "guesses"),
    [(None, True), (date(2027, 1, 11), True), (date(2027, 1, 12), False)],
)
def test_an_extension_is_not_offered_a_day_that_extends_nothing(ends: date | None, guesses: bool) -> None:
    form = LastDayForm({"closes_on": "2027-12-01"})

    question_long_period(form, since=date(2027, 1, 5), after=ends)

    assert "330 días" in form.non_field_errors()[0]
    assert form.errors.get("closes_on", []) == ["¿Quisiste decir el 12 de enero de 2027?"] * guesses
