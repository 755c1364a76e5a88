"""What an institution says of the columns of a version."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Column, Version
from tequio.catalogue.vocab import COLUMN_WORDS, LONGEST_LINE, Role
from tequio.web.forms import RefusableForm, reason_field

_LONGEST_TEXT, _LONGEST_UNIT = 2000, 80


class ColumnsForm(RefusableForm):
    """The words of some columns. Only what was changed on this page is saved, so that two people undo nothing."""

    def __init__(self, data: Any, *, version: Version, columns: Sequence[Column]) -> None:
        super().__init__(data)
        self.columns = columns
        for column in columns:
            for word, field in _ask_words(column).items():
                field.initial, field.show_hidden_initial = getattr(column, word), True
                self.fields[f"{word}-{column.position}"] = field
        if version.is_public:
            self.fields["reason"] = reason_field()
            self.fields["reason"].required = False
            self.fields["reason"].is_needed = True  # type: ignore[attr-defined]

    def list_fields(self) -> list[list[forms.BoundField]]:
        """Return the fields of each column."""
        return [[self[f"{word}-{one.position}"] for word in COLUMN_WORDS] for one in self.columns]

    @property
    def arguments(self) -> dict[str, Any]:
        """The words that were changed, by the name of their column; and why."""
        changed = set(self.changed_data)
        words = {
            one.name: {
                word: self.cleaned_data[name] for word in COLUMN_WORDS if (name := f"{word}-{one.position}") in changed
            }
            for one in self.columns
        }
        return {"words": words, "reason": self.cleaned_data.get("reason", "")}


def _ask_words(column: Column) -> dict[str, forms.Field]:
    roles = [("", _("Nothing special")), *Role.choices]
    roles = [one for one in roles if (one[0] == Role.TOTAL) == (column.role == Role.TOTAL)]
    lines = forms.Textarea(attrs={"rows": 2})
    return {
        "title": forms.CharField(label=_("Title"), max_length=LONGEST_LINE, required=False),
        "description": forms.CharField(
            label=_("What it means"), max_length=_LONGEST_TEXT, required=False, widget=lines
        ),
        "unit": forms.CharField(label=_("Unit of measure"), max_length=_LONGEST_UNIT, required=False),
        "role": forms.ChoiceField(label=_("What it is for"), choices=roles, required=False),
    }
