"""The upload of an XLSForm."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.questionnaires.exchange.vocab import MOST_BYTES
from tequio.web.forms import RefusableForm


class XlsformForm(RefusableForm):
    """A form that was made elsewhere."""

    upload = forms.FileField(
        label=_("XLSForm"),
        help_text=_("A workbook (.xlsx, .xls or .ods) with the sheets “survey” and “choices”."),
        widget=forms.FileInput(attrs={"accept": ".xlsx,.xls,.ods"}),
    )

    def clean_upload(self) -> Any:
        """Refuse what is larger than any form."""
        if self.cleaned_data["upload"].size > MOST_BYTES:
            said = _("It has more than %(most)s MB: leave only the sheets of the form, without pictures.")
            raise forms.ValidationError(said % {"most": MOST_BYTES // 1_000_000})
        return self.cleaned_data["upload"]
