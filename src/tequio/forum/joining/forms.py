"""What people write about calls to civil society."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence import queries as letters
from tequio.forum.joining.models import Appeal
from tequio.forum.joining.vocab import LONGEST_LINE, LONGEST_NOTE, LONGEST_TEXT, MOST_SIGNATORIES
from tequio.kit.actor import Actor
from tequio.web.fields import DayInput, NumberField, list_box
from tequio.web.forms import RefusableForm, TrappedForm, reason_field


class JoiningForm(RefusableForm):
    """A form whose action takes what was written as `values`, and beside them what it is done with."""

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written."""
        said = dict(self.cleaned_data)
        apart: dict[str, Any] = {
            name: said.pop(name) for name in ("revision", "reason", "letter", "unit") if name in said
        }
        return {"values": said, **apart}


class AppealForm(JoiningForm):
    """What a call says."""

    title = forms.CharField(label=_("Title"), max_length=LONGEST_LINE)
    text = forms.CharField(
        label=_("Who is called, and to do what"), widget=forms.Textarea(attrs={"rows": 8}), max_length=LONGEST_TEXT
    )
    legal_basis = forms.CharField(label=_("Legal basis"), widget=list_box(2), max_length=LONGEST_NOTE, required=False)
    closes_on = forms.DateField(
        label=_("Last day of its form"), help_text=_("Without one, it stays open."), widget=DayInput(), required=False
    )

    def __init__(self, data: Any = None, *, appeal: Appeal | None = None) -> None:
        super().__init__(data)
        if appeal:
            self.initial = {name: getattr(appeal, name) for name in self.fields}
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=appeal.revision)
        if appeal and appeal.is_public:
            self.fields["reason"] = reason_field()


class LineForm(JoiningForm):
    """A line of the public register."""

    applicant = forms.CharField(
        label=_("Organisation or group"),
        help_text=_("Its name is published. Not the name of a person."),
        max_length=LONGEST_LINE,
    )
    signatories = NumberField(label=_("How many people sign"), is_whole=True, min_value=1, max_value=MOST_SIGNATORIES)
    legal_basis = forms.CharField(label=_("Legal basis"), widget=list_box(2), max_length=LONGEST_NOTE, required=False)


class LetterLineForm(LineForm):
    """A line of the register that came by a letter."""

    letter: Any = forms.ModelChoiceField(None, label=_("The letter by which it came"), empty_label=_("Choose one…"))
    field_order = ["letter"]

    def __init__(self, data: Any, *, appeal: Appeal, actor: Actor) -> None:
        super().__init__(data)
        self.fields["letter"].queryset = letters.offer_letters(actor, appeal.body.jurisdiction)  # type: ignore[attr-defined]


class InterestForm(TrappedForm, LineForm):
    """What a group sends."""

    UNSCREENED = ("message", "contact")

    message = forms.CharField(
        label=_("How you would like to take part"),
        help_text=_("This is never published."),
        widget=forms.Textarea(attrs={"rows": 4}),
        max_length=LONGEST_NOTE,
        required=False,
    )
    contact = forms.CharField(
        label=_("Whom to write to"), help_text=_("This is never published."), max_length=LONGEST_LINE, required=False
    )
    email = forms.EmailField(label=_("E-mail for the answer"), help_text=_("This is never published."), max_length=254)


class AnswerLetterForm(JoiningForm):
    """The letter that answers an expression of interest."""

    unit: Any = forms.ModelChoiceField(None, label=_("Unit that gives the folio"), empty_label=None)
    subject = forms.CharField(label=_("Subject of the letter"))
    place = forms.CharField(label=_("Where it is written"), required=False)
    sender = forms.CharField(label=_("Who sends it"), widget=list_box(2))
    addressee = forms.CharField(label=_("To whom it is addressed"), widget=list_box(2))
    text = forms.CharField(label=_("What the letter says"), widget=forms.Textarea(attrs={"rows": 9}))

    def __init__(self, data: Any, *, actor: Actor, initial: dict[str, Any]) -> None:
        super().__init__(data, initial=initial)
        self.fields["unit"].queryset = letters.units_of(actor)  # type: ignore[attr-defined]
