"""The form by which a file is sent."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.uploads.queries.receiving import MB
from tequio.web.forms import RefusableForm


class FileForm(RefusableForm):
    """One file, of at most so many bytes: of a larger one the site has only counted the rest."""

    TOO_LARGE = _("Without JavaScript this page takes files of up to %(limit)s MB. Turn it on for a larger one.")

    file = forms.FileField(
        label=_("File with the data"),
        error_messages={
            "required": _("Choose a file."),
            "empty": _("The file is empty. Check that you chose the right one."),
        },
    )

    def __init__(self, *args: Any, most: int) -> None:
        super().__init__(*args)
        self.most = most

    def clean_file(self) -> Any:
        file = self.cleaned_data["file"]
        if file.size > self.most:
            raise forms.ValidationError(self.TOO_LARGE % {"limit": self.most // MB})
        return file
