"""The form of an official account."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.outreach.models import Item
from tequio.web.forms import PublishableForm


class HandleForm(PublishableForm):
    """Its address follows from its name; that it is an institution's, only a person can say."""

    NEEDED = ("network",)

    is_institutional = forms.BooleanField(label=_("It is the institution's account, not that of a person in it"))

    def __init__(self, data: Any, *, item: Item) -> None:
        super().__init__(data, item=item)
        del self.fields["profile"]
        self.fields["network"].help_text = _("Needed unless you paste the link of the account.")
