"""The forms of a person about her data, and of the office that answers her."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.kit.personal import PersonalData
from tequio.people.models import Jurisdiction
from tequio.people.queries import places
from tequio.people.rights.models import RightsRequest
from tequio.people.rights.vocab import ANSWER_DAYS, EFFECT_DAYS, TEXT_LENGTH, Outcome, Right
from tequio.web.fields import DayInput, NumberField
from tequio.web.forms import PublicForm, RefusableForm, TrappedForm, ValuesForm


def _text_field(label: Any, help_text: Any) -> forms.CharField:
    widget = forms.Textarea(attrs={"rows": 5})
    return forms.CharField(label=label, help_text=help_text, max_length=TEXT_LENGTH, widget=widget)


class AddressForm(TrappedForm):
    """Where the link to one's data is sent."""

    email = forms.EmailField(
        label=_("Your email address"),
        help_text=_("The one that you wrote in the forms of this site."),
        max_length=254,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )


class CorrectionForm(ValuesForm, PublicForm):
    """The columns of an item that its owner may retype."""

    NEEDED = ("name",)
    UNSCREENED = ("contact",)
    SHOWS_SAVED = True

    def __init__(self, data: Any, *, kind: PersonalData, row: Any) -> None:
        super().__init__(data, initial={name: getattr(row, name) for name in kind.correctable})
        for name in kind.correctable:
            self.fields[name] = row._meta.get_field(name).formfield(label=kind.tables[0].columns[name], help_text="")


class RequestForm(RefusableForm):
    """What a person asks of a place."""

    jurisdiction = forms.ChoiceField(label=_("Which government do you ask?"))
    right = forms.ChoiceField(label=_("What do you ask for?"), choices=Right.choices, widget=forms.RadioSelect)
    text = _text_field(
        _("Which data, and where are they?"),
        _("Name the page or the document. To correct, write what is right; to oppose a use, say why. It is private."),
    )

    def __init__(self, data: Any, *, initial: dict[str, str]) -> None:
        super().__init__(data, initial=initial)
        self.places = {one.slug: one for one in places()}
        choices = sorted(((slug, one.name) for slug, one in self.places.items()), key=lambda one: one[1])
        self.fields["jurisdiction"].choices = [("", _("Choose one…")), *choices] if choices[1:] else choices  # type: ignore[attr-defined]

    def clean_jurisdiction(self) -> Jurisdiction:
        """Return the place."""
        return self.places[self.cleaned_data["jurisdiction"]]


class NoteForm(RefusableForm):
    """A request that came on paper, by mail or through another platform."""

    right = forms.ChoiceField(label=_("What is asked for?"), choices=Right.choices, widget=forms.RadioSelect)
    received_on = forms.DateField(label=_("Day on which it was received"), widget=DayInput)
    email = forms.EmailField(
        label=_("Email address of whoever asks"),
        help_text=_("The answer is sent there."),
        max_length=254,
        required=False,
    )
    text = _text_field(_("Which data, and where are they?"), _("Add its folio elsewhere, if it has one."))


class AnswerForm(RefusableForm):
    """The office's answer."""

    outcome = forms.ChoiceField(
        label=_("Decision"),
        choices=[one for one in Outcome.choices if one[0] != Outcome.AUTOMATIC],
        widget=forms.RadioSelect,
    )
    answer = _text_field(
        _("Answer"), _("Say what was done. For what is not granted, give the reason and its legal basis.")
    )
    answered_on = forms.DateField(label=_("Day on which the answer was handed over"), widget=DayInput, required=False)
    is_done = forms.BooleanField(label=_("What was granted is done already"), required=False)

    def __init__(self, data: Any, *, asked: RightsRequest) -> None:
        is_done = asked.outcome not in ("", Outcome.DENIED) and not asked.effect_due_on
        said = {"outcome": asked.outcome, "answer": asked.answer, "answered_on": asked.answered_on, "is_done": is_done}
        super().__init__(data, initial=said)
        left = _("There are %(n)s working days to do what is granted. Tick this if nothing is left to do.")
        self.fields["is_done"].help_text = left % {"n": EFFECT_DAYS}
        if asked.email:
            del self.fields["answered_on"]


class ExtensionForm(RefusableForm):
    """Why an answer takes longer."""

    reason = _text_field(_("Why?"), _("Whoever asked gets this by email, with the new deadline."))


class DaysForm(RefusableForm):
    """The deadline of a place's own law."""

    days = NumberField(label=_("Working days to answer"), is_whole=True, min_value=1, max_value=ANSWER_DAYS)
