"""Searching what was received, and saying what is a duplicate."""

from __future__ import annotations

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.questionnaires.keeping.vocab import Sort
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm


class ReceivedSearch(forms.Form):
    """Which of the responses."""

    q = forms.CharField(
        label=_("Name, institution or words of an answer"), max_length=200, required=False, widget=forms.SearchInput
    )
    ver = forms.ChoiceField(label=_("Which answers"), choices=Sort.choices, required=False)


class RepeatedForm(RefusableForm):
    """How often an answer has to be repeated to be merged unseen."""

    least = NumberField(
        is_whole=True,
        label=_("Merge what was sent at least this many times"),
        help_text=_("Two people who share a telephone may answer alike; ten hardly do."),
        min_value=2,
        initial=10,
    )
