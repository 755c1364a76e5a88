"""The form of an initiative."""

from __future__ import annotations

from typing import Any

from django import forms

from tequio.catalogue.queries.citing import name_version, offer_versions
from tequio.lab.forms import WorkForm


class InitiativeForm(WorkForm):
    """An initiative, with a box to tick for each dataset."""

    NEEDED = ("sources", "other_data")

    def build_field(self, name: str) -> forms.Field:
        """Offer the versions that it uses already, and the newest of each dataset."""
        field = super().build_field(name)
        field.required |= name == "summary"
        if name == "link":  # a browser's own check would refuse "www.…"
            field.widget = forms.TextInput(attrs=field.widget.attrs | {"inputmode": "url"})
        if name != "sources":
            return field
        offered = {
            one.urn: name_version(one) for one in (*self.item.list_versions(), *offer_versions(self.item.jurisdiction))
        }
        widget: Any = forms.CheckboxSelectMultiple if offered else forms.MultipleHiddenInput
        choices = sorted(offered.items(), key=lambda one: one[1])
        return forms.MultipleChoiceField(label=field.label, choices=choices, required=False, widget=widget)
