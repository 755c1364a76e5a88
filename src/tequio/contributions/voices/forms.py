"""What an author erases, and what an office writes down for somebody."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.contributions.models import Contribution
from tequio.contributions.vocab import LONGEST_NAME, LONGEST_SOURCE, LONGEST_TEXT, OPEN_KINDS, Channel, Kind, Passage
from tequio.web.forms import PublicForm, RefusableForm

ALL = "all"


class EraseVoiceForm(RefusableForm):
    """Erase one of one's contributions to a review, or all."""

    which = forms.ChoiceField(label=_("From which contribution?"))
    what = forms.ChoiceField(
        label=_("What do you want to erase?"),
        choices=[
            ("name", _("My name and my email address; the text may stay")),
            (ALL, _("Everything: also the text and the files")),
        ],
        widget=forms.RadioSelect,
    )

    def __init__(self, *args: Any, among: Sequence[Contribution], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.among = among
        each = [(one.public_id, Truncator(one.text).chars(60)) for one in among]
        choices = each if len(each) == 1 else [("", _("Choose one")), *each, (ALL, _("From all of them"))]
        self.fields["which"].choices = choices  # type: ignore[attr-defined]

    @property
    def to_erase(self) -> list[Contribution]:
        """The contributions to erase from."""
        return [one for one in self.among if self.cleaned_data["which"] in (ALL, one.public_id)]


class EnterForm(PublicForm):
    """Write down what somebody said elsewhere. `earlier` is the link that was handed over just before."""

    earlier = forms.CharField(required=False, widget=forms.HiddenInput)
    is_same = forms.BooleanField(label=_("The same person as before said this"), required=False)
    channel = forms.ChoiceField(
        label=_("Where was it said?"),
        choices=[(one.value, one.label) for one in Channel if one != Channel.WEB],
        widget=forms.RadioSelect,
    )
    source = forms.CharField(
        label=_("Which table, group or letter"),
        required=False,
        max_length=LONGEST_SOURCE,
        help_text=_("Such as “Table 2, Linares”. It is public: name no person here."),
    )
    said_on = forms.DateField(
        label=_("On which day"),
        required=False,
        help_text=_("If it was not today. What was said in time is not marked as late."),
        widget=forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d"),
    )
    kind = forms.ChoiceField(
        label=_("Kind of contribution"),
        choices=[(one.value, one.label) for one in OPEN_KINDS],
        initial=Kind.COMMENT,
        widget=forms.RadioSelect,
    )
    passage = forms.ChoiceField(label=_("About which passage"), required=False)
    text = forms.CharField(
        label=_("What they said"),
        widget=forms.Textarea(attrs={"rows": 6}),
        max_length=LONGEST_TEXT * 2,  # the action counts characters as the page does
        help_text=_("In their own words. It is published at once: leave out personal data."),
    )
    name = forms.CharField(
        label=_("Their name or a pseudonym"),
        required=False,
        max_length=LONGEST_NAME,
        help_text=_("Only if they agreed that it be public."),
        widget=forms.TextInput(attrs={"autocomplete": "off"}),
    )
    email = forms.EmailField(
        label=_("Their email"),
        required=False,
        help_text=_("Only if they want the answer by email. It is never shown."),
        widget=forms.EmailInput(attrs={"autocomplete": "off"}),
    )

    def __init__(self, *args: Any, passages: Sequence[Passage], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        choices = [("", _("The text as a whole")), *((one.urn, one.label) for one in passages)]
        self.fields["passage"].choices = choices  # type: ignore[attr-defined]
        if not passages:
            del self.fields["passage"]
        if not self["earlier"].value():
            del self.fields["is_same"]

    @property
    def arguments(self) -> dict[str, Any]:
        """What was said."""
        return {name: value for name, value in self.cleaned_data.items() if name not in ("earlier", "is_same")}

    @property
    def same_link(self) -> str:
        """The secret of the earlier link, if the same person goes on."""
        return str(self.cleaned_data["earlier"]) if self.cleaned_data.get("is_same") else ""
