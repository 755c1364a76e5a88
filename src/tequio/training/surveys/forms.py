"""The last day of a survey and, before it opens, its questions."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.questionnaires.vocab import Kind
from tequio.training.surveys.vocab import LONGEST_QUESTION, OPEN_DAYS, QUESTIONS
from tequio.web.fields import DayInput
from tequio.web.forms import RefusableForm, question_long_period


class SurveyForm(RefusableForm):
    """A day, and a box for each of some questions."""

    closes_on = forms.DateField(label=_("Last day to answer"), widget=DayInput())

    def __init__(self, data: Any, *, closes_on: date, questions: Mapping[str, str], today: date | None = None) -> None:
        super().__init__(data, initial={"closes_on": closes_on, **questions})
        self.today = today
        for number, code in enumerate(questions, start=1):
            kind = QUESTIONS[code][0]
            self.fields[code] = forms.CharField(
                label=_("Question %(n)s") % {"n": number},
                help_text=_("From 1, not at all, to 5, very much") if kind == Kind.SCALE else kind.label,
                max_length=LONGEST_QUESTION,
            )

    def clean(self) -> None:
        """Ask about a survey that stays open unusually long."""
        question_long_period(self, since=self.today, usual=OPEN_DAYS)

    @property
    def arguments(self) -> dict[str, Any]:
        """The day, and the questions by their codes."""
        said = dict(self.cleaned_data)
        return {"closes_on": said.pop("closes_on"), "questions": said}
