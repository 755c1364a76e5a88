"""The little that a convener writes of a ruling: all else comes from the jury."""

from __future__ import annotations

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.practices.vocab import LONGEST_LINE
from tequio.web.fields import DayInput
from tequio.web.forms import RefusableForm


class FreezingForm(RefusableForm):
    """Where the act is issued."""

    city = forms.CharField(label=_("City in which the ruling is issued"), max_length=LONGEST_LINE)


class CeremonyForm(RefusableForm):
    """Where the diplomas are handed over."""

    ceremony = forms.CharField(label=_("Event of the ceremony"), max_length=LONGEST_LINE)
    ceremony_on = forms.DateField(label=_("Day of the ceremony"), widget=DayInput())
    venue = forms.CharField(label=_("Venue of the ceremony"), max_length=LONGEST_LINE)
