"""What the coordination writes about a word that changed."""

from __future__ import annotations

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.people.forms.sources import SourcedForm
from tequio.web.fields import DayInput


class TermDayForm(SourcedForm):
    """A day, and the law that sets it."""

    since = forms.DateField(
        label=_("First day of the new name"),
        widget=DayInput,
        required=False,
        help_text=_("Leave it empty if the old name still holds here."),
    )
    field_order = ("since",)
