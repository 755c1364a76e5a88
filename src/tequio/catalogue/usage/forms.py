"""What anybody tells of a reuse."""

from __future__ import annotations

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.usage.vocab import LONGEST_ADDRESS, Kind
from tequio.catalogue.vocab import LONGEST_LINE
from tequio.web.forms import PublicForm


class ReuseForm(PublicForm):
    """Something that was made with a dataset."""

    title = forms.CharField(label=_("What it is called"), max_length=LONGEST_LINE)
    url = forms.URLField(label=_("Where it can be seen"), assume_scheme="https", max_length=LONGEST_ADDRESS)
    kind = forms.ChoiceField(label=_("What it is"), choices=Kind.choices, widget=forms.RadioSelect)
