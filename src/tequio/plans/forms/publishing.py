"""What publishing a plan asks."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.plans.forms.fields import ReasonForm
from tequio.plans.models import Commitment


class PublishPlanForm(ReasonForm):
    """Which of its commitments become public with a plan."""

    commitments = forms.MultipleChoiceField(
        label=_("Publish with it"), required=False, widget=forms.CheckboxSelectMultiple
    )

    is_final_version = forms.BooleanField(
        label=_("This is its final version: it will no longer say “Draft for review”"),
        required=False,
        initial=True,
    )

    def __init__(
        self, data: Any = None, *, is_needed: bool, ready: Sequence[Commitment], asks_version: bool = False
    ) -> None:
        super().__init__(data, is_needed=is_needed)
        self._ready = ready
        self.fields["commitments"].choices = [(one.public_id, one.title) for one in ready]  # type: ignore[attr-defined]
        self.initial["commitments"] = [one.public_id for one in ready]
        if not ready:
            del self.fields["commitments"]
        if not asks_version:
            del self.fields["is_final_version"]

    @property
    def is_final(self) -> bool:
        """Whether somebody said that it is a draft no longer."""
        return bool(self.cleaned_data.get("is_final_version"))

    @property
    def chosen(self) -> list[Commitment]:
        """The commitments that were marked."""
        return [one for one in self._ready if one.public_id in self.cleaned_data.get("commitments", ())]
