"""What people write about absences."""

from __future__ import annotations

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.web.forms import RefusableForm


class JustificationForm(RefusableForm):
    """Why a seat missed a session; nothing takes back what was said."""

    reason = forms.CharField(
        label=_("Why it did not attend"),
        help_text=_("It is published: write nothing about anybody’s health. Empty: the absence is not justified."),
        widget=forms.Textarea(attrs={"rows": 3}),
        max_length=500,
        required=False,
    )
