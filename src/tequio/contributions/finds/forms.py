"""What the coordination says of the data that were found in a contribution."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from tequio.tables.personal import prose
from tequio.web.forms import RefusableForm
from tequio.web.screening import mark_find


class MaskForm(RefusableForm):
    """A box for each datum that may be an office's."""

    def __init__(self, data: Any, *, finds: Sequence[prose.Find]) -> None:
        super().__init__(data)
        self.offered = {f"office-{mark_find(one)}": one for one in finds if one.kind in prose.OF_OFFICES}
        for name, one in self.offered.items():
            label = _("Do not mask %(datum)s: it is an office's, not a person's") % {"datum": one.text}
            self.fields[name] = forms.BooleanField(label=label, required=False)

    @property
    def arguments(self) -> dict[str, Any]:
        """The keys of what stays."""
        return {"left": {one.key for name, one in self.offered.items() if self.cleaned_data[name]}}
