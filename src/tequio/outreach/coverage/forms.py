"""The form of an event in some area."""

from __future__ import annotations

from django import forms
from django.utils.translation import gettext as _

from tequio.kit.text import fold
from tequio.outreach.models import territory_of
from tequio.web.forms import PublishableForm


class OutingForm(PublishableForm):
    """Its area is chosen where the place has a map, and typed where it has none."""

    def build_field(self, name: str) -> forms.Field:
        """Offer the areas."""
        made = super().build_field(name)
        if name == "area" and (areas := territory_of(self.item.jurisdiction).areas):
            names = sorted((one.name for one in areas), key=fold)
            made.widget = forms.Select(
                {"translate": "no"}, choices=[("", _("Choose one…")), *((one, one) for one in names)]
            )
        return made
