"""What every form has that states something by a law."""

from __future__ import annotations

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.people.vocab import LONGEST_SOURCE
from tequio.web.fields import list_box
from tequio.web.forms import RefusableForm


class SourcedForm(RefusableForm):
    """A source, and where it is read."""

    source = forms.CharField(
        label=_("Source"),
        max_length=LONGEST_SOURCE,
        widget=list_box(2),
        help_text=_("The law, decree or statute that says so, with its article. It is published."),
    )
    source_url = forms.URLField(
        label=_("Where it is read"), max_length=LONGEST_SOURCE, required=False, assume_scheme="https"
    )
