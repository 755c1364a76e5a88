"""What whoever reviews a file says about who reads it."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.files.vocab import SCAN_FIELD, Sharing
from tequio.web.forms import RefusableForm


class SharingForm(RefusableForm):
    """Who may read a file, and why."""

    NEEDED = ("reason",)
    sharing = forms.ChoiceField(label=_("Who may read it"), choices=Sharing.choices, widget=forms.RadioSelect)
    reason = forms.CharField(
        label=_("Why"),
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text=_(
            "Needed to show the whole file, for example: “They are the telephones of public offices.” Only roles with"
            " access to the file read it."
        ),
    )

    def __init__(self, *args: Any, has_part: bool, is_unclean: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        asked: Any = self.fields["sharing"]
        if is_unclean:
            asked.choices = [(Sharing.NONE.value, Sharing.NONE.label)]
        elif not has_part:
            asked.choices = [one for one in Sharing.choices if one[0] != Sharing.PART]


class ScanReviewForm(RefusableForm):
    """Whether a scan or photo shows personal data."""

    shows_personal_data = forms.TypedChoiceField(**SCAN_FIELD, widget=forms.RadioSelect)
