"""The exercises of a draft as one form."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext as _

from tequio.drafting.exercises.models import Solution
from tequio.drafting.exercises.queries import Exercise, fingerprint
from tequio.kit.policy import Refused
from tequio.web.forms import RefusableForm


class SolutionsForm(RefusableForm):
    """A box for each exercise. `seen` remembers what stood in them, as `anchor:fingerprint` between spaces."""

    seen = forms.CharField(widget=forms.HiddenInput, required=False)

    def __init__(self, data: QueryDict | None, *, exercises: Sequence[Exercise], kept: Mapping[str, Solution]) -> None:
        texts = {one.anchor: kept[one.anchor].text if one.anchor in kept else "" for one in exercises}
        self.standing = {anchor: fingerprint(text) for anchor, text in texts.items()}
        super().__init__(data if data is None else data.copy(), initial=texts | {"seen": _join_seen(self.standing)})
        for one in exercises:
            box = forms.CharField(label=f"{one.number}. {one.text}", required=False, widget=forms.Textarea({"rows": 4}))
            box.is_needed = True  # type: ignore[attr-defined]
            if one.anchor in kept and kept[one.anchor].asked != one.text:
                said = _("When it was answered, this exercise said: “%(text)s”")
                box.help_text = said % {"text": kept[one.anchor].asked}
            self.fields[one.anchor] = box
        self.boxes = [(one, self[one.anchor]) for one in exercises]

    @property
    def arguments(self) -> dict[str, Any]:
        """The answers that were sent, and what stood in their boxes."""
        answers = {anchor: self.cleaned_data[anchor] for anchor in self.standing if anchor in self.data}
        return {"answers": answers, "seen": self._read_seen()}

    def _read_seen(self) -> dict[str, str]:
        return dict(one.partition(":")[::2] for one in self.cleaned_data["seen"].split())

    def refuse(self, refusal: Refused) -> None:
        """Show a refusal; a colleague's answer that it quotes counts as seen."""
        super().refuse(refusal)
        if refusal.field in self.standing:
            seen = self._read_seen() | {refusal.field: self.standing[refusal.field]}
            self.data["seen"] = _join_seen(seen)  # type: ignore[index]


def _join_seen(seen: Mapping[str, str]) -> str:
    return " ".join(f"{anchor}:{mark}" for anchor, mark in seen.items())
