"""What jurors fill in while they score and deliberate."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.practices.applications.models import Application
from tequio.practices.juries.vocab import LONGEST_WORDS
from tequio.practices.models import Call
from tequio.practices.scoring.models import Scorecard
from tequio.web.forms import RefusableForm


def _ask_words(label: Any, help_text: Any, *, required: bool = False) -> forms.CharField:
    return forms.CharField(
        label=label,
        help_text=help_text,
        required=required,
        max_length=LONGEST_WORDS,
        widget=forms.Textarea(attrs={"rows": 3}),
    )


def _ask_why(*, required: bool = True) -> forms.CharField:
    return _ask_words(_("Why?"), _("It becomes public with the ruling, for ever. Name no person."), required=required)


class ScorecardForm(RefusableForm):
    """A mark for each criterion, and words. A draft may lack any of them; a revision has all, and says why."""

    def __init__(
        self, data: Any, rubric: Mapping[str, Any], card: Scorecard | None, *, revising: Sequence[int] = ()
    ) -> None:
        super().__init__(data)
        self.names = [f"c{number}" for number in range(1, len(rubric["criteria"]) + 1)]
        if card:
            self.initial = dict(zip(self.names, revising or card.marks, strict=True)) | {
                "for_applicant": card.for_applicant,
                "for_jury": card.for_jury,
            }
        scale = [(mark, mark) for mark in range(rubric["best_mark"] + 1)]
        for name, criterion in zip(self.names, rubric["criteria"], strict=True):
            self.fields[name] = forms.TypedChoiceField(
                label=_("%(name)s (weight %(weight)s)") % criterion,
                choices=scale,
                coerce=int,
                empty_value=None,
                required=bool(revising),
                widget=forms.RadioSelect,
            )
        self.fields["for_applicant"] = _ask_words(
            _("Reason for the applicant"),
            _("What is strong, and what could be better. They get it with the ruling, unsigned."),
        )
        for field in self.fields.values():
            field.is_needed = True  # type: ignore[attr-defined]
        if revising:
            self.fields["reason"] = _ask_why()
        else:
            self.fields["for_jury"] = _ask_words(
                _("Note to the jury"), _("Only the jurors who score it read this, once the ballots are open.")
            )

    @property
    def arguments(self) -> dict[str, Any]:
        """The marks in their order, and the words."""
        said = dict(self.cleaned_data)
        marks = [said.pop(name) for name in self.names]
        return {"marks": marks, **said}


class ClosingForm(RefusableForm):
    """What a closing leaves void."""

    def __init__(self, data: Any, call: Call) -> None:
        super().__init__(data)
        places = [(one, _("Prize %(number)s") % {"number": one}) for one in range(1, call.winners + 1)]
        self.fields["void_prizes"] = forms.TypedMultipleChoiceField(
            label=_("Prizes that stay void"),
            help_text=_("Nobody gets them. If the first is void, the best application gets the second."),
            choices=places,
            coerce=int,
            required=False,
            widget=forms.CheckboxSelectMultiple,
        )
        self.fields["void_mentions"] = forms.TypedChoiceField(
            label=_("Mentions that stay void"),
            choices=[(one, one) for one in range(call.mentions + 1)],
            coerce=int,
        )
        self.fields["reason"] = _ask_why(required=False)
        self.fields["reason"].label = _("Why? It is needed if something stays void")
        self.fields["reason"].is_needed = True  # type: ignore[attr-defined]


class LateClosingForm(RefusableForm):
    """Why a closing waits no longer."""

    reason = _ask_why()


class TieForm(RefusableForm):
    """The order of tied applications, unless lots give it."""

    def __init__(self, data: Any, tied: Sequence[Application], rank: int, *, by_lot: bool) -> None:
        super().__init__(data)
        self.urns = {one.public_id: one.urn for one in tied}
        choices = [("", _("Choose one…")), *((one.public_id, f"{one.folio} · {one}") for one in tied)]
        for position in () if by_lot else range(rank, rank + len(tied)):
            self.fields[f"p{position}"] = forms.ChoiceField(
                label=_("Position %(number)s") % {"number": position}, choices=choices
            )
        self.fields["reason"] = _ask_why()

    def clean(self) -> dict[str, Any]:
        """Return the order and its reason."""
        order = [self.urns[key] for name, key in self.cleaned_data.items() if name != "reason"]
        if len(set(order)) < len(order):
            raise forms.ValidationError(_("Give each position to a different application."))
        return {"order": order or list(self.urns.values()), "reason": self.cleaned_data.get("reason")}
