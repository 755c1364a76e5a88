"""The forms of a work of any kind."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.lab.vocab import LONGEST_SUMMARY, Writer
from tequio.web.forms import PublicForm, PublishableForm, RefusableForm


class WorkForm(PublishableForm, PublicForm):
    """A work by the fields of its kind, and how its author wants to be named."""

    def __init__(self, data: Any, *, item: Any) -> None:
        super().__init__(data, item=item)
        self.is_official = item.WRITER is Writer.COORDINATION
        if item.WRITER is Writer.ANYBODY and "credit" not in self.KEPT:
            self.fields["credit"], self.initial["credit"] = self.build_field("credit"), item.credit
        self.order_fields([name for name in self.fields if name != "reason"])

    @property
    def arguments(self) -> dict[str, Any]:
        """What it says; a new one also takes what was not asked from the work that it was given."""
        said = super().arguments
        kept = {} if self.item.pk else {name: getattr(self.item, name, None) for name in self.KEPT}
        return said | {"values": kept | said["values"]}


class ObjectionForm(RefusableForm):
    """Why a work goes back."""

    reason = forms.CharField(
        label=_("What must change for it to be published?"),
        help_text=_("Only those who made it read this."),
        widget=forms.Textarea(attrs={"rows": 4}),
        max_length=LONGEST_SUMMARY,
    )


class StepForm(forms.Form):
    """Which button of a work was pressed, at which revision."""

    step = forms.CharField()
    revision = forms.IntegerField(widget=forms.HiddenInput)
