"""The form that says up to which day a past plan has information."""

from __future__ import annotations

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.plans.forms.fields import Plain
from tequio.web.fields import DayInput


class ReportingForm(Plain):
    """The day, and the documents that tell of the plan up to it."""

    SCREENED = ("source",)

    on = forms.DateField(
        label=_("There is information up to"),
        help_text=_("The date of the last report that you have. Leave it empty to follow the plan day by day again."),
        widget=DayInput,
        required=False,
    )
    source = forms.CharField(
        label=_("Which documents say so?"),
        help_text=_("Their titles and dates. This is published with the plan."),
        widget=forms.Textarea(attrs={"rows": 2}),
        max_length=500,
    )
